// SPDX-License-Identifier: Apache-2.0
// Reading of the agent's options: both forms end in the same setters, so both have the same names, ranges and errors.
#include "core/xvm/agent_options.hpp"

#include <algorithm>

#include "core/base/concat.hpp"
#include "core/base/escape.hpp"
#include "core/base/text.hpp"

namespace duet::xvm {

namespace {

constexpr std::array<AgentParameter, 18> parameters{{
    {"debug", 'd', false, "boolean", "", "Print debug output on standard error; give it twice or as 2 for more detail"},
    {"ip_family", 'i', true, "string", "auto", "IP family: auto, ipv4 or ipv6"},
    {"multicast_address", 'a', true, "string", "",
     "Multicast group of the host (225.0.0.12 or ff05::3:1 if not set), or the address of one host"},
    {"ipport", 'p', true, "string", "1229", "UDP port of the host"},
    {"retrans", 'r', true, "string", "20", "Tenths of a second until a request is sent again"},
    {"auth", 'C', true, "string", "sha256", "Authentication of the callback: none, sha1, sha256 or sha512"},
    {"hash", 'c', true, "string", "sha256", "Signature of the request: none, sha1, sha256 or sha512"},
    {"key_file", 'k', true, "string", default_key_file, "File with the key that host and nodes share"},
    {"plug", 'n', true, "string", "", "Name or UUID of the domain (virtual machine, container)", true, "port"},
    {"port", 'H', true, "string", "", "The same as plug", true, "", true},
    {"use_uuid", 'u', false, "string", "0", "Treat the domain as a UUID; hosts also detect this automatically"},
    {"action", 'o', true, "string", "reboot",
     "Action: null, on, off, reboot, metadata, status, monitor, list, list-status or validate-all"},
    {"timeout", 't', true, "string", "30", "Seconds to wait for the host to call back, and for each of its answers"},
    {"delay", 'w', true, "string", "0", "Seconds to wait before the action; not for status, monitor and list"},
    {"domain", 0, true, "string", "", "The same as plug", false, "", true},
    {"callback_port", 'l', true, "string", "",
     "TCP port on which the host calls back (ipport if not set); 0 for any free port"},
    {"report_hold", 'R', false, "boolean", "0",
     "Exit with 4 instead of waiting while the host holds a power-off; duetd sets this itself"},
    {turn_parameter, 0, true, "string", "", "With status: ask the host for the turn to fence; duetd sets this itself"},
}};

constexpr AgentParameter as_for_xvm(std::string_view name) {
  return *std::ranges::find(parameters, name, &AgentParameter::name);
}

// ipaddr and vsock have no default here: their presence selects the mode.
constexpr std::array<AgentParameter, 18> virt_parameters{{
    as_for_xvm("debug"),
    {"serial_device", 'D', true, "string", "/dev/ttyS1", "Serial device; needs the original fence_virt"},
    {"serial_params", 'P', true, "string", "115200,8N1", "Settings of the serial line; needs the original fence_virt"},
    {"channel_address", 'A', true, "string", "10.0.2.179", "Address of the VM channel; needs the original fence_virt"},
    {"ipport", 'p', true, "string", "1229", "TCP port of the host"},
    as_for_xvm("plug"),
    as_for_xvm("port"),
    as_for_xvm("action"),
    {"timeout", 't', true, "string", "30", "Seconds to wait for each answer of the host"},
    {"ipaddr", 'T', true, "string", "", "IPv4 or IPv6 address of the host; selects TCP"},
    {"vsock", 'S', false, "integer", "", "Context id of the host; selects vsock, and needs the original fence_virt"},
    {"auth", 'C', true, "string", "sha256", "Authentication of the connection: none, sha1, sha256 or sha512"},
    as_for_xvm("hash"),
    as_for_xvm("key_file"),
    as_for_xvm("delay"),
    as_for_xvm("domain"),
    as_for_xvm("report_hold"),
    as_for_xvm(turn_parameter),
}};

std::string quoted_option(std::string_view text) {
  return "'" + escape_line(text, 200) + "'";
}

/// A number as C writes it: 30, 0x1e, 036. Nothing before or behind it.
std::optional<unsigned> c_number(std::string_view text, unsigned min, unsigned max) {
  int base = 10;
  if (text.size() > 2 && text[0] == '0' && ascii_lower(text[1]) == 'x') {
    base = 16;
    text.remove_prefix(2);
  } else if (text.size() > 1 && text[0] == '0') {
    base = 8;
    text.remove_prefix(1);
  }
  const auto value = parse_number<unsigned>(text, base);
  return value >= min && value <= max ? value : std::nullopt;
}

constexpr unsigned day = 86'400;

/// Collects settings from either source, in order; the last one wins, but for the domain.
class Reader {
 public:
  explicit Reader(Agent agent) { call_.options.agent = agent; }
  [[nodiscard]] Agent agent() const { return call_.options.agent; }
  void set(std::string_view key, std::optional<std::string_view> value);
  void error(std::string text) { call_.errors.push_back(std::move(text)); }
  void warn(std::string text) { call_.warnings.push_back(std::move(text)); }
  void set_kind(AgentCall::Kind kind) { call_.kind = kind; }
  [[nodiscard]] AgentCall finish();

 private:
  void set_domain(std::string_view key, std::string_view value);
  void set_debug(std::optional<std::string_view> value);
  void set_family(std::string_view value);
  void set_group(std::string_view value);
  void set_host(std::string_view value);
  void set_action(std::string_view value);
  void set_avoided(std::string_view value);
  void set_type(HashType& field, std::string_view key, std::string_view value);
  template <class Number>
  void set_number(Number& field, std::string_view key, std::string_view value, unsigned min, unsigned max);
  void settle_family();

  AgentCall call_;
  std::string domain_key_;
  std::optional<net::Family> family_;
  std::optional<net::IpAddress> group_;
  bool has_ipaddr_ = false;
  bool has_vsock_ = false;
};

template <class Number>
void Reader::set_number(Number& field, std::string_view key, std::string_view value, unsigned min, unsigned max) {
  const auto number = c_number(value, min, max);
  if (!number)
    return error(concat("Invalid ", key, ": ", quoted_option(value), " (a number from ", min, " to ", max, ")"));
  field = static_cast<Number>(*number);
}

void Reader::set_type(HashType& field, std::string_view key, std::string_view value) {
  const auto type = parse_hash_type(value);
  if (!type) return error(concat("Unsupported ", key, ": ", quoted_option(value), " (none, sha1, sha256, sha512)"));
  field = *type;
}

void Reader::set_domain(std::string_view key, std::string_view value) {
  if (value.empty() || value.size() > domain_length_max || value.find('\0') != std::string_view::npos) {
    return error(concat("Invalid domain name: ", quoted_option(value), " in ", key, " (1 to 63 characters)"));
  }
  std::string& domain = call_.options.domain;
  if (!domain_key_.empty() && domain != value) {
    // Pacemaker sends plug beside a configured port. Equal ones are one; of two different ones none is to be guessed.
    return error(concat("Two different domains: ", domain_key_, "=", quoted_option(domain), " and ", key, "=",
                        quoted_option(value)));
  }
  domain = value;
  domain_key_ = key;
}

void Reader::set_debug(std::optional<std::string_view> value) {
  int& debug = call_.options.debug;
  const auto number = value ? c_number(*value, 0, 100) : std::optional{static_cast<unsigned>(debug) + 1};
  // Other agents take a file name here, and nobody's fencing shall fail for that.
  if (!number) return warn("debug is not a number: " + quoted_option(*value));
  debug = static_cast<int>(*number);
}

void Reader::set_family(std::string_view value) {
  if (same_word(value, "auto")) {
    family_.reset();
  } else if (same_word(value, "ipv4")) {
    family_ = net::Family::ipv4;
  } else if (same_word(value, "ipv6")) {
    family_ = net::Family::ipv6;
  } else {
    error(concat("Unsupported family: ", quoted_option(value), " (auto, ipv4, ipv6)"));
  }
}

void Reader::set_group(std::string_view value) {
  group_ = net::parse_address(value);
  if (!group_ || group_->is_unspecified()) error("Not an IP address: multicast_address " + quoted_option(value));
}

void Reader::set_host(std::string_view value) {
  has_ipaddr_ = true;
  group_ = net::parse_address(value);
  if (!group_ || group_->is_unspecified() || group_->is_multicast()) {
    error("Not the IP address of a host: ipaddr " + quoted_option(value));
  }
}

void Reader::set_action(std::string_view value) {
  for (const Action action : all_actions) {
    if (same_word(value, to_string(action))) {
      call_.options.action = action;
      return;
    }
  }
  error("Unsupported operation: " + quoted_option(value));
}

void Reader::set_avoided(std::string_view value) {
  while (!value.empty()) {
    const std::string_view word = value.substr(0, value.find(','));
    value.remove_prefix(std::min(value.size(), word.size() + 1));
    const auto address = net::parse_address(word);
    if (!address) return error(concat("Invalid address in ", avoid_parameter, ": ", quoted_option(word)));
    call_.options.avoided.push_back(*address);
  }
}

void Reader::set(std::string_view key, std::optional<std::string_view> value) {
  AgentOptions& options = call_.options;
  if (key == "debug") return set_debug(value);
  if (key == "use_uuid") {
    options.use_uuid = !value || c_number(*value, 1, 100).has_value();  // no value means yes, as with -u
    return;
  }
  if (key == "report_hold") return set_number(options.report_hold, key, value.value_or("1"), 0, 1);
  if (key == "vsock") {
    has_vsock_ = true;
    return;
  }
  if (!value) return error(concat(key, " has no value"));
  if (key == "ipaddr") return set_host(*value);
  if (key == turn_parameter) {
    options.turn = parse_turn_question(*value);
    if (!options.turn)
      error(concat("Invalid turn ", quoted_option(*value), ": it is ready:N, own:N or peer:N, in seconds"));
    return;
  }
  if (key == avoid_parameter) return set_avoided(*value);
  if (key == "serial_device" || key == "serial_params" || key == "channel_address") {
    return warn(concat(key, " has no effect with ipaddr"));
  }
  if (key == "plug" || key == "port" || key == "domain") return set_domain(key, *value);
  if (key == "ip_family") return set_family(*value);
  if (key == "multicast_address") return set_group(*value);
  if (key == "ipport") return set_number(options.port, "port", *value, 1, 65'535);
  if (key == "callback_port") return set_number(options.callback_port.emplace(), key, *value, 0, 65'535);
  if (key == "retrans") return set_number(options.retrans, key, *value, 1, day * 10);
  if (key == "timeout") return set_number(options.timeout, key, *value, 1, day);
  if (key == "delay") return set_number(options.delay, key, *value, 0, day);
  if (key == "auth") return set_type(options.auth, "authentication", *value);
  if (key == "hash") return set_type(options.hash, "hash", *value);
  if (key == "action") return set_action(*value);
  options.key_file = *value;  // key_file is the last of the table
}

void Reader::settle_family() {
  AgentOptions& options = call_.options;
  options.default_group = !group_;
  if (group_ && family_ && group_->family() != *family_) {
    error(concat("multicast_address ", group_->to_string(), " does not match ip_family"));
  }
  options.family = family_ ? *family_ : group_ ? group_->family() : net::Family::ipv4;
  options.group = group_ ? *group_ : *net::parse_address(default_group(options.family));
}

AgentCall Reader::finish() {
  settle_family();
  const AgentOptions& options = call_.options;
  if (options.key_file.empty()) error("key_file has no value");
  if (needs_domain(options.action) && options.domain.empty() && domain_key_.empty()) error("No domain specified!");
  const bool other_mode = agent() == Agent::fence_virt && (has_vsock_ || !has_ipaddr_);
  if (other_mode && call_.kind == AgentCall::Kind::run && options.action != Action::metadata) {
    call_.kind = AgentCall::Kind::other_mode;
  }
  return std::move(call_);
}

const AgentParameter* by_letter(Agent agent, char letter) {
  const auto known = agent_parameters(agent);
  const auto found = std::find_if(known.begin(), known.end(),
                                  [&](const AgentParameter& p) { return p.letter != 0 && p.letter == letter; });
  return found == known.end() ? nullptr : &*found;
}

std::optional<std::string_view> by_key(Agent agent, std::string_view key) {
  if (same_word(key, "option")) return "action";
  if (key.starts_with(avoid_parameter)) return avoid_parameter;
  for (const AgentParameter& parameter : agent_parameters(agent)) {
    if (same_word(key, parameter.name)) return parameter.name;
  }
  return std::nullopt;
}

/// Reads one argument that begins with '-'; may take the next one as its value. Returns how many were used.
std::size_t read_letters(Reader& reader, std::string_view letters, std::optional<std::string_view> next) {
  for (std::size_t i = 1; i < letters.size(); ++i) {
    const char letter = letters[i];
    if (letter == 'h' || letter == '?' || letter == 'V') {
      reader.set_kind(letter == 'V' ? AgentCall::Kind::version : AgentCall::Kind::help);
      continue;
    }
    const AgentParameter* const parameter = by_letter(reader.agent(), letter);
    if (parameter == nullptr) {
      reader.error(concat("Unknown option: ", quoted_option(std::string{"-"} + letter)));
      continue;
    }
    if (!parameter->takes_value) {
      reader.set(parameter->name, std::nullopt);
      continue;
    }
    if (i + 1 < letters.size()) {
      reader.set(parameter->name, letters.substr(i + 1));
      return 1;
    }
    if (!next) reader.error(concat("Option -", letter, " needs a value"));
    if (next) reader.set(parameter->name, *next);
    return 2;
  }
  return 1;
}

void read_line(Reader& reader, std::string_view line) {
  const std::size_t begin = line.find_first_not_of(" \t");
  if (line.starts_with('#') || begin == std::string_view::npos) return;
  line.remove_prefix(begin);
  line = line.substr(0, line.find_first_of(" \t\r"));  // as the original: what follows a space is not part of it
  if (line.empty()) return;
  const std::size_t equals = line.find('=');
  const std::string_view key = line.substr(0, equals);
  for (const std::string_view ignored : {"agent", "self", "nodename"}) {
    if (same_word(key, ignored)) return;
  }
  const auto name = by_key(reader.agent(), key);
  if (!name) return reader.warn("Parse error: Ignoring unknown option " + quoted_option(key));
  reader.set(*name, equals == std::string_view::npos ? std::nullopt : std::optional{line.substr(equals + 1)});
}

}  // namespace

std::string_view to_string(Agent agent) {
  return agent == Agent::fence_xvm ? "fence_xvm" : "fence_virt";
}

std::string_view to_string(Action action) {
  switch (action) {
    case Action::null:
      return "null";
    case Action::on:
      return "on";
    case Action::off:
      return "off";
    case Action::reboot:
      return "reboot";
    case Action::metadata:
      return "metadata";
    case Action::status:
      return "status";
    case Action::monitor:
      return "monitor";
    case Action::list:
      return "list";
    case Action::list_status:
      return "list-status";
    case Action::validate_all:
      return "validate-all";
  }
  return "unknown";
}

std::optional<Operation> operation_of(Action action) {
  switch (action) {
    case Action::null:
      return Operation::null;
    case Action::on:
      return Operation::on;
    case Action::off:
      return Operation::off;
    case Action::reboot:
      return Operation::reboot;
    case Action::status:
      return Operation::status;
    case Action::monitor:
      return Operation::monitor;
    case Action::list:
    case Action::list_status:
      return Operation::list;
    case Action::metadata:
    case Action::validate_all:
      return std::nullopt;
  }
  return std::nullopt;
}

bool needs_domain(Action action) {
  switch (action) {
    case Action::metadata:
    case Action::monitor:
    case Action::list:
    case Action::list_status:
      return false;
    case Action::null:
    case Action::on:
    case Action::off:
    case Action::reboot:
    case Action::status:
    case Action::validate_all:
      return true;
  }
  return true;
}

unsigned attempts(const AgentOptions& options) {
  return std::max(1U, options.timeout * 10 / options.retrans);
}

AgentCall read_arguments(std::span<const std::string_view> arguments, Agent agent) {
  Reader reader{agent};
  std::size_t at = 0;
  while (at < arguments.size()) {
    const std::string_view argument = arguments[at];
    const auto next = at + 1 < arguments.size() ? std::optional{arguments[at + 1]} : std::nullopt;
    if (argument == "--help" || argument == "--version") {
      reader.set_kind(argument == "--help" ? AgentCall::Kind::help : AgentCall::Kind::version);
      ++at;
    } else if (argument.size() > 1 && argument[0] == '-') {
      at += read_letters(reader, argument, next);
    } else {
      reader.error("Not an option: " + quoted_option(argument));
      ++at;
    }
  }
  return reader.finish();
}

AgentCall read_stdin(std::string_view text, Agent agent) {
  Reader reader{agent};
  if (text.size() > stdin_max) reader.error(concat("More than ", stdin_max, " bytes on standard input"));
  text = text.substr(0, stdin_max);
  while (!text.empty()) {
    const std::size_t end = text.find('\n');
    read_line(reader, text.substr(0, end));
    text.remove_prefix(end == std::string_view::npos ? text.size() : end + 1);
  }
  return reader.finish();
}

std::span<const AgentParameter> agent_parameters(Agent agent) {
  return agent == Agent::fence_xvm ? parameters : virt_parameters;
}

}  // namespace duet::xvm
