// SPDX-License-Identifier: Apache-2.0
// stonith key: the file that fence_xvm and its host share. Needs no daemon, and prints no key.

#include <algorithm>
#include <nlohmann/json.hpp>

#include "cli/change/checks/host_groups.hpp"
#include "cli/change/guard/guard.hpp"
#include "cli/commands/cluster/administer.hpp"
#include "cli/commands/diagnosis/hosts.hpp"
#include "cli/commands/handlers.hpp"
#include "cli/grammar/parse.hpp"
#include "cli/render/result_json.hpp"
#include "cli/render/simple_json.hpp"
#include "cli/shell/key_file.hpp"
#include "cli/shell/shell.hpp"
#include "cli/words/words.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/model/config/virt_agent.hpp"
#include "core/xvm/request.hpp"
#include "status/json_text.hpp"

namespace duet::cli {

namespace {

Outcome<std::string> key_path(const Invocation& call) {
  std::string path = call.args.empty() ? std::string{xvm::default_key_file} : call.args[0];
  if (path.empty() || path.back() == '/' || path.find('\0') != std::string::npos) {
    return usage_failure(formatted("'{}' is not a valid file name", escape_line(path, 200)),
                         formatted("give a path, or omit it to use {}", xvm::default_key_file));
  }
  return path;
}

void show(Shell& shell, const std::string& path, const KeyFacts& facts) {
  if (shell.format == Format::json) {
    shell.out(fence_key_json(path, facts.bytes, facts.fingerprint));
    return;
  }
  shell.out(formatted("{}: {} bytes, fingerprint {}\n", escape_line(path, 200), facts.bytes, facts.fingerprint));
}

}  // namespace

Outcome<Exit> stonith_key_generate(Shell& shell, const Invocation& call) {
  auto path = DUET_TRY(key_path(call));
  if (call.has("dry-run")) {
    DUET_TRY(check_key_path(path, shell.force));
    AdminReply shown;
    shown.preview = formatted("Write {} random bytes to {}, mode 0600{}\n", new_key_bytes, escape_line(path, 200),
                              shell.force ? ", replacing any existing file" : "");
    const bool json = shell.format == Format::json;
    shell.out(json ? result_json({.changed = false, .dry_run = true, .reply = shown}) : shown.preview);
    return Exit::ok;
  }
  auto facts = DUET_TRY(make_key_file(path, shell.force));
  show(shell, path, facts);
  shell.note(
      formatted("The other node and the fence host need the same key:\n"
                "  duet stonith key distribute FENCE-HOST\n"
                "or copy it manually to the key_file named in the host's fence_virt.conf:\n"
                "  scp -p {0} root@FENCE-HOST:{0}\n",
                shell_word(path)));
  return Exit::ok;
}

Outcome<Exit> stonith_key_digest(Shell& shell, const Invocation& call) {
  auto path = DUET_TRY(key_path(call));
  auto facts = DUET_TRY(read_key_facts(path));
  show(shell, path, facts);
  return Exit::ok;
}

namespace {

Outcome<void> check_host_names(const std::vector<std::string>& hosts) {
  if (hosts.size() < 2) return {};
  if (hosts[0] == hosts[1])
    return usage_failure(formatted("{} is named twice", cited(hosts[0])), "name each host once");
  for (const std::string& host : hosts) {
    if (host.empty() || host.find_first_of(" \t\n") != std::string::npos) {
      return usage_failure(formatted("{} is not a host name", cited(host)));
    }
  }
  return {};
}

/// `config` with only the devices that reach a host with the key that these commands manage.
ClusterConfig with_key_users(ClusterConfig config) {
  std::erase_if(config.devices, [](const FenceDevice& device) {
    return !may_reach_duet_virtd(device) ||
           device_parameter(device, "key_file", xvm::default_key_file) != xvm::default_key_file;
  });
  return config;
}

/// A host that does not get the new key can no longer fence, so one host is enough only if it runs both nodes.
Outcome<void> check_one_host(Shell& shell, const Invocation& call) {
  const auto view = shell.view();
  const ClusterConfig config = view ? with_key_users((*view)->effective) : ClusterConfig{};
  const auto is_fenced = [&](const Node& node) {
    return std::ranges::any_of(config.devices, [&](const FenceDevice& device) { return device_covers(device, node); });
  };
  if (view && !std::ranges::all_of(config.nodes, is_fenced)) return {};
  const doctor::NodeHosts hosts = ask_for_hosts(shell, call, config);
  if (hosts.common()) return {};
  const Failure risk{
      .code = Exit::dangerous,
      .what = hosts.are_separate() ? "the nodes run on two hosts" : "no test shows that both nodes run on one host",
      .why = "a host that does not get the new key can no longer fence",
      .fix = hosts.are_separate()
                 ? "duet stonith key rotate HOST1 HOST2; to copy the key to the other host yourself, add --force"
                 : "duet stonith test; if there is only one host, add --force"};
  return judge(shell, call, {{Check::device, Weight::flaw, risk}});
}

/// The machines to which a host limits the key: from --fence-map, else from the devices. Empty if neither has a map.
Outcome<std::string> domains_to_offer(Shell& shell, const Invocation& call) {
  if (const auto text = call.value("fence-map")) {
    const auto map = parse_host_map(*text);
    if (!map) return usage_failure(map.error().what, map.error().fix);
    if (map->empty()) return usage_failure("the map names no node", "--fence-map=\"NODE:VM;NODE2:VM2\"");
    return host_domains(shell, *map);
  }
  const auto view = shell.view();
  const ClusterConfig config = view ? with_key_users((*view)->effective) : ClusterConfig{};
  std::vector<HostMapEntry> map;
  for (const FenceDevice& device : config.devices) add_machines(map, config, device);
  return host_domains(shell, map).value_or("");  // a host that is set up needs none, and a new one asks for them
}

std::string after_offer(bool renew, bool several) {
  if (!several) {
    return renew ? "The nodes change to the new key when the host accepts it."
                 : "The host and the other node then receive the key.";
  }
  return renew ? "The nodes change to the new key when both hosts accept it; the last command removes the old one."
               : "Both hosts and the other node then have the key.";
}

/// The nodes wait for the hosts: those accept the key first, and nothing is without fencing meanwhile. The first of two
/// hosts comes back to learn that it can forget the old key.
Outcome<Exit> offer_key(Shell& shell, const Invocation& call, bool renew) {
  const auto domains = DUET_TRY(domains_to_offer(shell, call));
  std::vector<std::string> hosts = call.args;
  const bool several = hosts.size() > 1;
  if (several && renew) hosts.push_back(hosts.front());
  auto offered = DUET_TRY(order(shell, DistributeFenceKey{join(hosts, " "), renew, domains}));
  const auto codes = split(offered.text, ' ');
  if (several && codes.size() != hosts.size()) {
    return failure({.what = "the running duet-admind serves only one host", .fix = "systemctl restart duet-admind"});
  }
  std::vector<std::string> own = offered.hosts.empty() ? std::vector<std::string>{} : offered.hosts.front().addresses;
  std::erase_if(own, [&](const std::string& address) { return is_floating_address(shell, address); });
  const std::string from = own.empty() ? shell.machine().host_name : join(own, ",");
  nlohmann::ordered_json offers = nlohmann::ordered_json::array();
  std::string text;
  for (std::size_t i = 0; i < hosts.size(); ++i) {
    const std::string command = formatted("duet-virtd setup --from={} --token={}", shell_word(from),
                                          several ? codes[i] : std::string_view{offered.text});
    offers.push_back({{"host", hosts[i]}, {"command", command}});
    text += several ? formatted("{}  # on {}\n", command, escape_line(hosts[i], 64)) : command + "\n";
  }
  if (shell.format == Format::json) {
    shell.out(json_text({{"schema", "duet.fencekey-offer/1"}, {"offer", offers.front()}, {"offers", offers}}));
    return Exit::ok;
  }
  shell.out(text);
  const std::string run = several ? "these commands in this order" : "this command on " + escape_line(hosts[0], 64);
  shell.note(formatted("Run {} as root within 10 minutes. {}\n", run, after_offer(renew, several)));
  if (domains.empty()) {
    shell.note(
        "A host without a configuration must also know the pair's virtual machines: add --domains=NODE:VM,NODE2:VM2 "
        "there, or repeat this command with --fence-map.\n");
  }
  return Exit::ok;
}

}  // namespace

Outcome<Exit> stonith_key_distribute(Shell& shell, const Invocation& call) {
  DUET_TRY(check_host_names(call.args));
  if (call.args.empty() && call.has("fence-map")) {
    return usage_failure("'--fence-map' is for a fence host", "duet stonith key distribute HOST --fence-map=MAP");
  }
  if (call.has("dry-run")) {
    const std::string others = call.args.empty() ? "" : " and " + escape_line(join(call.args, ", "), 130);
    return only_shown(shell, formatted("Copy {} to the other node{}\n", xvm::default_key_file, others));
  }
  if (!call.args.empty()) return offer_key(shell, call, false);
  return carry_out(shell, DistributeFenceKey{});
}

Outcome<Exit> stonith_key_rotate(Shell& shell, const Invocation& call) {
  DUET_TRY(check_host_names(call.args));
  DUET_TRY(call.args.size() == 1 ? check_one_host(shell, call) : Outcome<void>{});
  if (call.has("dry-run")) {
    return only_shown(shell, formatted("Replace {} on {} and both nodes\n", xvm::default_key_file,
                                       escape_line(join(call.args, ", "), 130)));
  }
  return offer_key(shell, call, true);
}

}  // namespace duet::cli
