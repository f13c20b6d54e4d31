// SPDX-License-Identifier: Apache-2.0
// Making machines known to each other: by the one-time code of `duet token`, or by the password of an administrator.
// The password travels only to a machine whose fingerprint was confirmed.
#include "cli/commands/cluster/pairing.hpp"

#include <algorithm>

#include "cli/change/change.hpp"
#include "cli/commands/cluster/administer.hpp"
#include "cli/commands/cluster/consent.hpp"
#include "cli/commands/handlers.hpp"
#include "cli/render/setup_json.hpp"
#include "cli/render/simple_json.hpp"
#include "cli/shell/secret_input.hpp"
#include "cli/shell/secret_parameters.hpp"
#include "cli/words/arguments.hpp"
#include "cli/words/words.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"

namespace duet::cli {

namespace {

/// Splits "ADDRESS:PORT"; an IPv6 address with a port stands in brackets, as everywhere.
Outcome<void> take_address(HostAddress& host, const std::string& typed) {
  std::string port;
  if (typed.starts_with('[')) {
    const auto end = typed.find(']');
    if (end == std::string::npos) return usage_failure(formatted("{} has no ']'", cited(typed)), "[ADDRESS]:PORT");
    host.address = typed.substr(1, end - 1);
    port = typed.substr(end + 1);
    if (!port.empty() && !port.starts_with(':')) {
      return usage_failure(formatted("{} is not an address", cited(typed)));
    }
  } else if (std::count(typed.begin(), typed.end(), ':') == 1) {
    host.address = typed.substr(0, typed.find(':'));
    port = typed.substr(typed.find(':'));
  } else {
    host.address = typed;
  }
  if (port.empty()) return {};
  const auto number = parse_port(port.substr(1));
  if (!number) {
    return usage_failure(formatted("{} is not a port", cited(port.substr(1))), "1 to 65535; the default is 2224");
  }
  host.port = *number;
  return {};
}

/// "server4", "server4:2225" as pcs 0.9 has it, "server4 addr=192.168.122.14:2225" as pcs since 0.10.
Outcome<std::vector<HostAddress>> parse_hosts(const std::vector<std::string>& words) {
  std::vector<HostAddress> hosts;
  for (const auto& word : words) {
    const auto option = name_value(word);
    if (option && (option->first != "addr" || hosts.empty())) {
      return usage_failure(formatted("{} is not a host name", cited(word)),
                           "duet host auth server4 addr=192.168.122.14");
    }
    if (option) {
      DUET_TRY(take_address(hosts.back(), option->second));
      continue;
    }
    HostAddress host;
    DUET_TRY(take_address(host, word));
    host.name = std::move(host.address);
    host.address.clear();
    hosts.push_back(std::move(host));
  }
  return hosts;
}

/// 64 hexadecimal digits from what people copy: "SHA256:3F:2A:...".
std::string plain_fingerprint(std::string text) {
  if (text.starts_with("SHA256:") || text.starts_with("sha256:")) text.erase(0, 7);
  std::erase_if(text, [](char c) { return c == ':' || c == ' '; });
  std::transform(text.begin(), text.end(), text.begin(),
                 [](char c) { return c >= 'A' && c <= 'F' ? static_cast<char>(c - 'A' + 'a') : c; });
  return text;
}

/// The keys of those hosts that the text has, each on a line that may end with a comment.
std::vector<std::string> keys_in(std::string_view text, const std::vector<NodeOutcome>& hosts) {
  std::vector<std::string> keys;
  for (const std::string_view line : split(text, '\n')) {
    std::string key{line.substr(0, line.find('#'))};
    std::erase_if(key, [](unsigned char c) { return c <= ' ' || c > '~'; });
    key = plain_fingerprint(std::move(key));
    if (!key.empty() && std::ranges::contains(hosts, key, &NodeOutcome::fingerprint)) keys.push_back(std::move(key));
  }
  return keys;
}

/// In groups that an eye can compare.
std::string readable_fingerprint(std::string_view digits) {
  constexpr std::size_t group = 8;
  std::string text = "SHA256:";
  for (std::size_t at = 0; at < digits.size(); at += group) {
    if (at > 0) text += ':';
    text += digits.substr(at, group);
  }
  return text;
}

Failure unconfirmed(const NodeOutcome& node) {
  return {.code = Exit::dangerous,
          .what = formatted("the key of {} is not confirmed, nothing was sent", node.node),
          .why = formatted("it presents the key {}", readable_fingerprint(node.fingerprint)),
          .fix = formatted("'duet token' on {} shows its key and a code: --token=CODE, --fingerprint=KEY, or the key "
                           "as a line of /etc/duet/trusted-keys",
                           node.node),
          .subject = node.node};
}

/// Asks once about each machine that nobody has vouched for, as ssh does. This machine itself needs no question.
Outcome<void> confirm_keys(Shell& shell, const std::vector<NodeOutcome>& unpaired, PairHosts& request) {
  for (const auto& node : unpaired) {
    if (node.error && node.error->code == Errc::not_permitted) continue;
    if (request.first_use) {
      shell.note(formatted("{}: trusting {}\n", node.node, readable_fingerprint(node.fingerprint)));
      request.fingerprints.push_back(node.fingerprint);
      continue;
    }
    const auto& known = request.fingerprints;
    if (std::ranges::contains(known, node.fingerprint)) continue;
    if (!shell.machine().input_is_terminal) return failure(unconfirmed(node));
    shell.note(
        formatted("{0} presents the key {1}\n"
                  "  It must match the key that 'duet token' shows on {0}\n"
                  "Trust it and send the password (yes/no)? ",
                  node.node, readable_fingerprint(node.fingerprint)));
    const auto answer = shell.machine().read_line(false);
    if (!answer || *answer != "yes") return failure(unconfirmed(node));
    request.fingerprints.push_back(node.fingerprint);
  }
  return {};
}

Outcome<void> ask_for_password(Shell& shell, const Invocation& call, PairHosts& request) {
  request.user = call.value("username").value_or("");
  if (request.user.empty()) {
    shell.note("Username: ");
    const auto line = shell.machine().read_line(false);
    if (!line || line->empty()) return failure({.what = "no user name was given", .fix = "-u hacluster"});
    request.user = *line;
  }
  const std::string typed = call.value("password").value_or("-");
  const std::string forms = "-p @/root/ha.pw  or  -p -";
  auto password = DUET_TRY(typed == "-" || typed.starts_with('@') ? read_secret(shell, "Password", typed, forms)
                                                                  : literal_secret(shell, typed, forms));
  DUET_TRY(check_storable("Password", password));
  request.password = std::move(password);
  return {};
}

/// `--token=CODE`, or `-` and `@FILE`: these keep it out of the list of processes, where every user could take it and
/// be faster.
Outcome<std::string> pairing_code(Shell& shell, const std::string& typed) {
  if (typed != "-" && !typed.starts_with('@')) return typed;
  auto code = read_secret(shell, "Code", typed, "");
  if (code && code->empty()) return failure({.what = "no code was given", .fix = "'duet token' on the other node"});
  return code;
}

Outcome<void> add_credentials(Shell& shell, const Invocation& call, const std::vector<NodeOutcome>& unpaired,
                              PairHosts& request) {
  if (const auto typed = call.value("token")) {
    request.code = DUET_TRY(pairing_code(shell, *typed));
    return {};
  }
  request.first_use = call.has("accept-new");
  for (const auto& [name, value] : call.options) {
    if (name == "fingerprint") request.fingerprints.push_back(plain_fingerprint(value));
  }
  const std::string trusted = shell.machine().trusted_keys ? shell.machine().trusted_keys() : "";
  for (std::string& key : keys_in(trusted, unpaired)) request.fingerprints.push_back(std::move(key));
  DUET_TRY(confirm_keys(shell, unpaired, request));
  return ask_for_password(shell, call, request);
}

/// Even a pairing without credentials stores addresses. So a dry run only asks who answers already, and meets no key.
Outcome<SetupResult> try_pairing(Shell& shell, const Invocation& call, PairHosts& request) {
  DescribeNodes question;
  for (const HostAddress& host : request.hosts) question.names.push_back(host.name);
  auto asked = order_anyway(shell, question);
  if (!asked || !failure_of(*asked)) return asked;
  DUET_TRY(add_credentials(shell, call, {}, request));
  return SetupResult{};
}

/// Those of `hosts` that are named, or with the name alone where the request had named none.
std::vector<HostAddress> only_these(const std::vector<HostAddress>& hosts, const std::vector<NodeOutcome>& nodes) {
  std::vector<HostAddress> left;
  for (const auto& node : nodes) {
    const auto found =
        std::find_if(hosts.begin(), hosts.end(), [&](const HostAddress& host) { return host.name == node.node; });
    left.push_back(found == hosts.end() ? HostAddress{node.node, "", 0} : *found);
  }
  return left;
}

/// Outcomes of hosts that are not paired yet, taken out of the answer.
std::vector<NodeOutcome> take_unpaired(SetupResult& asked) {
  std::vector<NodeOutcome> unpaired;
  std::vector<NodeOutcome> others;
  for (auto& node : asked.nodes) {
    const bool own = node.error && node.error->code == Errc::not_permitted;
    const bool stranger = node.error && node.error->code == Errc::dangerous;
    (own || stranger ? unpaired : others).push_back(std::move(node));
  }
  asked.nodes = std::move(others);
  if (!unpaired.empty()) asked.error.reset();
  return unpaired;
}

}  // namespace

Outcome<SetupResult> pair_hosts(Shell& shell, const Invocation& call, bool code_consents) {
  auto hosts = DUET_TRY(parse_hosts(call.args));
  if (call.value("token") == "") {
    return usage_failure("'--token' needs a code", "'duet token' on the other node prints one");
  }
  PairHosts request;
  request.hosts = hosts;
  if (call.has("dry-run")) return try_pairing(shell, call, request);
  auto asked = DUET_TRY(order_anyway(shell, request));
  const std::vector<NodeOutcome> unpaired = take_unpaired(asked);
  // Who does not answer is told before anybody types a password.
  if (auto wrong = failure_of(asked)) return failure(std::move(*wrong));
  if (unpaired.empty()) return asked;
  request.hosts = only_these(hosts, unpaired);
  DUET_TRY(add_credentials(shell, call, unpaired, request));
  auto paired = order(shell, std::move(request));
  if (paired && code_consents && call.has("token")) consent_after_pairing(shell);
  return paired;
}

Outcome<Exit> cluster_auth(Shell& shell, const Invocation& call) {
  auto result = DUET_TRY(pair_hosts(shell, call, true));
  if (call.has("dry-run")) {
    return only_shown(shell, formatted("Authorize {}\n", call.args.empty() ? "all nodes" : join(call.args, ", ")));
  }
  return ordered(shell, result);
}

Outcome<Exit> host_deauth(Shell& shell, const Invocation& call) {
  if (call.has("dry-run")) {
    return only_shown(shell, formatted("Forget {}\n", call.args.empty() ? "all hosts" : join(call.args, ", ")));
  }
  return carry_out(shell, ForgetHosts{call.args});
}

Outcome<Exit> token(Shell& shell, const Invocation& /*call*/) {
  auto result = DUET_TRY(order(shell, MakePairingCode{}));
  const std::string fingerprint = result.hosts.empty() ? "" : result.hosts.front().fingerprint;
  consent_with_code(shell, result.text);
  if (shell.format == Format::json) {
    const Attributes values{{"code", result.text}, {"host", shell.machine().host_name}, {"fingerprint", fingerprint}};
    shell.out(names_json("duet.token/1", "token", values));
    return Exit::ok;
  }
  shell.out(result.text + "\n");
  shell.note(formatted(
      "Valid for 10 minutes and one use. On the other node, give it to 'duet init' as --token, or only pair:\n"
      "  duet cluster auth {} --token={}\n",
      shell.machine().host_name, result.text));
  if (!fingerprint.empty()) shell.note(formatted("This node's key: {}\n", readable_fingerprint(fingerprint)));
  return Exit::ok;
}

Outcome<Exit> pcsd_status(Shell& shell, const Invocation& call) {
  auto result = DUET_TRY(order_anyway(shell, DescribeNodes{call.args}));
  if (result.error && result.nodes.empty()) return failure(to_failure(*result.error));
  if (auto known = order(shell, ListHosts{})) {
    for (auto& node : result.nodes) {
      for (const auto& host : known->hosts) {
        if (host.name == node.node) node.fingerprint = host.fingerprint;
      }
    }
  }
  const bool all = std::none_of(result.nodes.begin(), result.nodes.end(), [](const auto& n) { return n.error; });
  if (shell.format == Format::json) {
    for (auto& node : result.nodes) {
      if (node.error) node.error->what = failure_of(*node.error).what;
    }
    shell.out(hosts_json(result));
    return all ? Exit::ok : Exit::failed;
  }
  for (const auto& node : result.nodes) {
    shell.out(formatted("  {}: {}\n", node.node, node.error ? "Offline" : "Online"));
    if (node.error) shell.note(failure_text(failure_of(*node.error), shell.verbose));
    if (!call.has("full")) continue;
    if (!node.fingerprint.empty()) shell.out(formatted("    key: {}\n", readable_fingerprint(node.fingerprint)));
    if (node.facts) shell.out(formatted("    version: {}\n", escape_line(node.facts->version)));
  }
  constexpr Exit not_authorized_in_pcs{2};
  return all ? Exit::ok : shell.machine().as_pcs ? not_authorized_in_pcs : Exit::failed;
}

Outcome<Exit> not_needed(Shell& shell, const Invocation& call) {
  if (shell.format == Format::json) return unchanged(shell);
  const bool local = call.words == "client local-auth";
  if (call.words == "cluster cib-upgrade") {
    shell.note("'cluster cib-upgrade' is not needed: every version of the CIB is read as it is\n");
    return Exit::ok;
  }
  shell.note(formatted(
      "'{}' is not needed: {}\n", call.words,
      local ? "local users are identified by their system account" : "keys are pinned when nodes are authorized"));
  return Exit::ok;
}

}  // namespace duet::cli
