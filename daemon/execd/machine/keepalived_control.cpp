// SPDX-License-Identifier: Apache-2.0
// See keepalived_control.hpp. The record on the disk tells the way back, also after a crash or a boot.
#include "daemon/execd/machine/keepalived_control.hpp"

#include <fcntl.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <climits>
#include <csignal>
#include <filesystem>
#include <span>
#include <thread>

#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/codec/machine_codec.hpp"
#include "core/keepalived/permits.hpp"
#include "core/keepalived/stand_in.hpp"
#include "daemon/execd/machine/keepalived_setup.hpp"
#include "daemon/execd/runs/unit_operation.hpp"
#include "platform/clock/clock.hpp"
#include "platform/net/network.hpp"
#include "platform/process/durable_directory.hpp"
#include "platform/process/listing.hpp"
#include "platform/process/read_file.hpp"
#include "platform/process/run.hpp"

namespace duet::execd {

namespace {

using Stage = KeepalivedStage;
using Words = std::vector<std::string>;

constexpr const char* keepalived_unit = "keepalived.service";
constexpr const char* block_name = "zz-duet-take-over.conf";  // the packages remove it by this name
constexpr Duration keepalived_patience = 30s;

/// A mask would fail for a unit file in /etc, and would end the services that a notify script has started.
constexpr std::string_view block_text =
    "# Duet has replaced keepalived. To go back: duet cluster hand-back\n"
    "[Unit]\nConditionPathExists=!{}\n"
    "[Service]\nRestart=no\nKillMode=process\nSuccessExitStatus=SIGKILL\nExecStop=\nExecStopPost=\n";

Result<std::string> output_of_tool(const std::string& name, Words words) {
  words.insert(words.begin(), {"/usr/bin/env", name});  // distributions differ in where `ip` is
  const auto run = DUET_TRY(run_to_end({.command = words, .limit = 2min, .errors = StandardError::with_output}));
  std::string output{trimmed(run.output)};
  if (run.end.succeeded()) return output;
  return fail(Errc::backend, formatted("'{}' has failed", join(std::span{words}.subspan(1), " ")),
              escape_line(output, 400));
}

Result<void> systemctl(Words words) {
  return output_of_tool("systemctl", std::move(words)).transform([](const std::string&) {});
}

Result<std::string> keepalived_property(const std::string& name) {
  return output_of_tool("systemctl", {"show", "--value", "--property=" + name, keepalived_unit});
}

/// 0 if keepalived does not run.
Result<pid_t> keepalived_process() {
  return keepalived_property("MainPID").transform(
      [](const std::string& text) { return parse_between<pid_t>(text, 2, INT_MAX).value_or(0); });
}

/// Its children that run keepalived too, and no script.
std::vector<pid_t> keepalived_children(pid_t main) {
  std::vector<pid_t> children;
  std::error_code gone;
  for (const std::filesystem::path& process : paths_in("/proc")) {
    const auto pid = parse_number<pid_t>(process.filename().string());
    if (pid && std::filesystem::equivalent(process / "exe", formatted("/proc/{}/exe", main), gone) &&
        read_file(process / "status").value_or("").contains(formatted("\nPPid:\t{}\n", main))) {
      children.push_back(*pid);
    }
  }
  return children;
}

bool comes_true(Duration limit, const std::function<bool()>& condition) {
  for (const Instant end = boot_now() + limit; !condition(); std::this_thread::sleep_for(50ms)) {
    if (boot_now() > end) return false;
  }
  return true;
}

bool is_on_machine(const net::Network& network, const net::IpAddress& address) {
  return std::ranges::contains(network.addresses, address, &net::Address::address);
}

/// keepalived tells systemd of each reload, so the unit's last change of state is when it has read its files.
Result<std::string> file_edited_since_load(const keepalived::Conf& conf) {
  const std::string stamp = DUET_TRY(keepalived_property("StateChangeTimestampMonotonic"));
  const auto age = std::chrono::steady_clock::now().time_since_epoch() -
                   std::chrono::microseconds{parse_number<std::int64_t>(stamp).value_or(0)};
  const auto loaded = std::chrono::system_clock::now().time_since_epoch() - age;
  for (const keepalived::File& file : configuration_files(conf)) {
    struct stat found {};
    if (stat(file.path.c_str(), &found) != 0) continue;
    if (std::chrono::seconds{found.st_ctim.tv_sec} + std::chrono::nanoseconds{found.st_ctim.tv_nsec} > loaded) {
      return file.path;
    }
  }
  return "";
}

/// keepalived removes only routes that bear its protocol number, so one that Duet has added would stay for ever.
Result<void> give_route_to_keepalived(const keepalived::Route& route) {
  Words spec{route.destination};
  if (!route.device.empty()) spec.insert(spec.end(), {"dev", route.device});
  for (const std::string& parameter : route.parameters) {
    const std::string name = parameter.substr(0, parameter.find('='));
    spec.push_back(name == "gateway" ? "via" : name == "source" ? "src" : name);
    spec.push_back(parameter.substr(name.size() + 1));
  }
  const bool is_ipv6 = route.destination.contains(':');
  const auto ip_route = [&](const char* verb, const char* protocol) {
    Words words{is_ipv6 ? "-6" : "-4", "route", verb};
    words.append_range(spec);
    words.insert(words.end(), {"proto", protocol});
    return output_of_tool("ip", words);
  };
  if (ip_route("show", "boot").value_or("").empty()) return {};
  // IPv4's `replace` could hit another route to the same destination. IPv6 allows no second, equal route.
  DUET_TRY(ip_route(is_ipv6 ? "replace" : "prepend", "18"));
  if (!is_ipv6) DUET_TRY(ip_route("delete", "boot"));
  return {};
}

class KeepalivedSteps {
 public:
  KeepalivedSteps(const Settings& settings, KeepalivedRecord record, pid_t process)
      : settings_{settings}, record_{std::move(record)}, process_{process} {}

  Result<KeepalivedFacts> survey() {
    const std::string load_state = DUET_TRY(keepalived_property("LoadState"));
    KeepalivedFacts facts{record_.stage, load_state != "not-found", process_ != 0};
    if (const auto described = describe_conf(facts); !described) facts.fault = described.error();
    return facts;
  }

  Result<void> begin(const ControlKeepalived& order) {
    const auto conf = DUET_TRY(read_conf());
    if (!is_under_way()) {
      record_.was_enabled = DUET_TRY(keepalived_property("UnitFileState")) == "enabled";
      DUET_TRY(reach(Stage::begun));
    }
    return permit_keepalived_scripts(settings_, keepalived::permit_lines(conf, order.scripts), record_.path);
  }

  Result<void> block() {
    const auto drop_ins = DUET_TRY(drop_in_directory());
    DUET_TRY(drop_ins.write(block_name, formatted(block_text, drop_ins.path() + "/" + block_name), 0644));
    return systemctl({"disable", keepalived_unit});  // it also has systemd read the drop-in
  }

  /// The main process would start a killed child again, and a child that outlives it would remove the addresses.
  Result<void> halt() {
    const bool may_be_in_election = record_.stage == Stage::returning;
    if (process_ != 0) {
      const auto children = keepalived_children(process_);
      kill(process_, SIGSTOP);
      for (const pid_t child : children) kill(child, SIGKILL);
      kill(process_, SIGKILL);
    }
    DUET_TRY(systemctl({"stop", keepalived_unit}));
    if (may_be_in_election) DUET_TRY(remove_stand_ins());
    return reach(Stage::halted);
  }

  /// The mount gives keepalived the other configuration without a change of its file, and does not outlast a boot.
  Result<void> elect() {
    const auto conf = DUET_TRY(read_conf());
    const auto election = DUET_TRY(election_for(conf));
    DUET_TRY(reach(Stage::returning));
    DUET_TRY(unblock());
    DUET_TRY(give_routes(conf));
    DUET_TRY(replace_file(AT_FDCWD, election_path(), election.text));
    Result<void> done;
    if (mount(election_path().c_str(), record_.path.c_str(), nullptr, MS_BIND, nullptr) != 0) {
      done = fail(Errc::backend, "nothing can be mounted on " + record_.path, std::generic_category().message(errno));
    }
    if (done) done = systemctl({"start", keepalived_unit});
    if (done) done = await_result(election);
    uncover_conf();
    return done;
  }

  Result<void> restore() {
    if (!is_under_way()) return {};
    remove_drop_ins(settings_);  // of services that were added since; they switch off Restart=
    DUET_TRY(unblock());
    const auto conf = read_conf();
    if (conf && process_ != 0 && record_.stage == Stage::returning) DUET_TRY(reload(*conf));
    // Nothing may keep keepalived from starting.
    const auto given = conf ? give_routes(*conf) : Result<void>{};
    DUET_TRY(systemctl({"start", keepalived_unit}));
    DUET_TRY(given);
    DUET_TRY(permit_keepalived_scripts(settings_, {}, record_.path));
    return reach(Stage::returned);
  }

  [[nodiscard]] bool is_under_way() const {
    return record_.stage != Stage::untouched && record_.stage != Stage::returned;
  }

  /// Also after a crash of duet-execd in the election.
  void uncover_conf() const {
    std::error_code missing;
    if (std::filesystem::equivalent(election_path(), record_.path, missing)) umount2(record_.path.c_str(), MNT_DETACH);
    std::filesystem::remove(election_path(), missing);
  }

 private:
  [[nodiscard]] std::string election_path() const { return settings_.run_directory + "/keepalived-election.conf"; }

  Result<void> reach(Stage stage) {
    record_.stage = stage;
    return write_keepalived_record(settings_, record_);
  }

  [[nodiscard]] Result<DurableDirectory> drop_in_directory() const {
    return DurableDirectory::make(settings_.etc_directory + "/systemd/system", "keepalived.service.d", 0755);
  }

  Result<void> unblock() {
    const auto drop_ins = DUET_TRY(drop_in_directory());
    DUET_TRY(drop_ins.remove(block_name));
    rmdir(drop_ins.path().c_str());  // unless it has other files
    if (record_.was_enabled) return systemctl({"enable", keepalived_unit});
    return systemctl({"daemon-reload"});
  }

  /// Only the running process shows which file it has, whatever the unit and /etc/default/keepalived say now.
  Result<keepalived::Conf> read_conf() {
    if (process_ != 0 && !is_under_way()) {
      const std::string line = DUET_TRY(read_file(formatted("/proc/{}/cmdline", process_)));
      const auto words = split(line, '\0');
      const std::string usual = settings_.etc_directory + "/keepalived/keepalived.conf";
      const bool is_local = line.starts_with("/usr/local/") && access(("/usr/local" + usual).c_str(), F_OK) == 0;
      record_.path = is_local ? "/usr/local" + usual : usual;
      std::array<char, HOST_NAME_MAX + 1> host{};
      gethostname(host.data(), HOST_NAME_MAX);
      record_.config_id = host.data();
      DUET_TRY(take_keepalived_arguments({words.begin(), words.end()}, record_));
    }
    if (record_.path.empty()) return fail(Errc::not_found, "keepalived does not run");
    return read_own_keepalived_conf(record_);
  }

  Result<void> describe_conf(KeepalivedFacts& facts) {
    const auto conf = DUET_TRY(read_conf());
    const auto network = DUET_TRY(net::read_network());
    if (!is_under_way()) DUET_TRY(check_keepalived_scripts(conf));
    KeepalivedFacts described = facts;
    described.config_id = record_.config_id;
    for (const keepalived::File& file : without_passwords(conf)) {
      described.files.push_back({file.path, file.text, file.pattern, file.is_executable});
    }
    for (const keepalived::Address& address : conf.addresses()) {
      if (is_on_machine(network, address.ip)) described.held.push_back(address.ip.to_string());
    }
    if (process_ != 0) described.edited = DUET_TRY(file_edited_since_load(conf));
    if (encode(described).size() > transfer_size_max) {
      return fail(Errc::limit, formatted("keepalived's files have more than {} KiB", transfer_size_max / 1024), "",
                  "remove their comments, or use: duet import FILE");
    }
    facts = std::move(described);
    return {};
  }

  static Result<keepalived::Election> election_for(const keepalived::Conf& conf) {
    const auto network = DUET_TRY(net::read_network());
    return keepalived::plan_election(conf, [&](const net::IpAddress& ip) { return is_on_machine(network, ip); });
  }

  /// The loser has no sign of its own that the election is over, so both wait for its whole length.
  static Result<void> await_result(const keepalived::Election& election) {
    std::this_thread::sleep_for(std::clamp<Duration>(election.length, 2s, 2min));
    const bool is_decided = comes_true(keepalived_patience, [&] {
      const auto network = net::read_network().value_or({});
      // Instances on different interfaces can have the same stand-in.
      return std::ranges::all_of(election.stand_ins, [&](const keepalived::StandIn& one) {
        const auto wins = [&](const auto& other) { return other.is_won && other.address == one.address; };
        return std::ranges::count(network.addresses, one.address, &net::Address::address) ==
               std::ranges::count_if(election.stand_ins, wins);
      });
    });
    if (is_decided) return {};
    return fail(Errc::timeout, "keepalived has not become master where the addresses are", "",
                "journalctl -u keepalived");
  }

  static Result<std::vector<net::Address>> present_stand_ins(const keepalived::Conf& conf) {
    const auto election = DUET_TRY(election_for(conf));
    auto network = DUET_TRY(net::read_network());
    std::erase_if(network.addresses, [&](const net::Address& one) {
      return !std::ranges::contains(election.stand_ins, one.address, &keepalived::StandIn::address);
    });
    return network.addresses;
  }

  Result<void> remove_stand_ins() {
    const auto conf = DUET_TRY(read_conf());
    const auto left = DUET_TRY(present_stand_ins(conf));
    auto netlink = DUET_TRY(net::NetlinkSocket::open());
    for (const net::Address& address : left) DUET_TRY(net::remove_address(netlink, address));
    return {};
  }

  [[nodiscard]] Result<void> reload(const keepalived::Conf& conf) const {
    kill(process_, SIGHUP);
    const auto has_reloaded = [&] {
      const auto left = present_stand_ins(conf);
      return left && left->empty();
    };
    if (comes_true(keepalived_patience, has_reloaded)) return {};
    return fail(Errc::timeout, "keepalived has not loaded " + record_.path, "", "journalctl -u keepalived");
  }

  static Result<void> give_routes(const keepalived::Conf& conf) {
    for (const keepalived::Service& service : conf.services) {
      for (const keepalived::Instance& instance : service.instances) {
        for (const keepalived::Route& route : instance.routes) DUET_TRY(give_route_to_keepalived(route));
      }
    }
    return {};
  }

  const Settings& settings_;
  KeepalivedRecord record_;
  pid_t process_;
};

}  // namespace

Result<FileState> control_keepalived(const Settings& settings, const ControlKeepalived& order) {
  if (!settings.is_service) {
    return fail(Errc::refused, "this duet-execd leaves keepalived alone", "it was not started by systemd");
  }
  auto record = DUET_TRY(read_keepalived_record(settings));
  const pid_t process = DUET_TRY(keepalived_process());
  KeepalivedSteps steps{settings, std::move(record), process};
  steps.uncover_conf();
  if (order.verb == KeepalivedVerb::survey) {
    const Bytes facts = encode(DUET_TRY(steps.survey()));
    return FileState{.exists = true, .content = std::string(facts.begin(), facts.end())};
  }
  if (order.verb == KeepalivedVerb::begin) {
    DUET_TRY(steps.begin(order));
  } else if (order.verb == KeepalivedVerb::restore) {
    DUET_TRY(steps.restore());
  } else if (!steps.is_under_way()) {
    return fail(Errc::refused, "no take-over from keepalived has begun");
  } else {
    DUET_TRY(order.verb == KeepalivedVerb::block  ? steps.block()
             : order.verb == KeepalivedVerb::halt ? steps.halt()
                                                  : steps.elect());
  }
  return FileState{};
}

}  // namespace duet::execd
