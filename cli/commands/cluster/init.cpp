// SPDX-License-Identifier: Apache-2.0
// init: from two machines to a service that survives one of them. It only runs other commands and prints each before;
// all of them can be given again, so what was interrupted or refused goes on where it was.
#include <fmt/core.h>

#include <algorithm>

#include "cli/change/wait.hpp"
#include "cli/commands/cluster/administer.hpp"
#include "cli/commands/handlers.hpp"
#include "cli/commands/tables/table.hpp"
#include "cli/words/words.hpp"
#include "core/model/fence_cover.hpp"
#include "core/model/service_check.hpp"
#include "core/model/tickle.hpp"
#include "core/setup/corosync_conf.hpp"
#include "core/xvm/address.hpp"

namespace duet::cli {

namespace {

using Words = std::vector<std::string>;

constexpr const char* tickle_setting = "tickle-clients=true";

/// The host's name, without its domain if the peer is named without one. The full name stays where corosync.conf or
/// the fence map has it already.
std::string own_node_name(Shell& shell, const Invocation& call) {
  const std::string& full = shell.machine().host_name;
  bool keeps_domain = call.args[1].find('.') != std::string::npos;
  if (const auto map = parse_host_map(call.value("fence-map").value_or(""))) {
    keeps_domain = keeps_domain || std::ranges::count(*map, full, &HostMapEntry::node) > 0;
  }
  if (const auto conf = setup::read_conf(shell.machine().corosync_conf().value_or(""))) {
    keeps_domain = keeps_domain || std::ranges::count(setup::nodes_of(*conf), full, &setup::CorosyncNode::name) > 0;
  }
  return keeps_domain ? full : full.substr(0, full.find('.'));
}

void add_cluster(std::vector<Words>& steps, const Invocation& call, const std::string& self) {
  const std::string& peer = call.args[1];
  Words pairing{"cluster", "auth", peer};
  if (const auto code = call.value("token")) pairing.push_back("--token=" + *code);
  steps.push_back(std::move(pairing));
  Words setup{"cluster", "setup", call.args[0], self, peer, "--enable"};
  if (!call.has("no-start")) setup.insert(setup.end(), {"--start", "--wait=60"});
  steps.push_back(std::move(setup));
}

Outcome<void> add_fencing(std::vector<Words>& steps, const Invocation& call) {
  const auto map = call.value("fence-map");
  const auto host = call.value("fence-host");
  if (host && !map) return usage_failure("'--fence-host' needs '--fence-map'");
  if (host && !xvm::parse_address(*host)) {
    return usage_failure(fmt::format("{} is not an IP address", cited(*host)), "--fence-host=192.168.122.1");
  }
  if (!map) return {};
  steps.push_back({"stonith", "key", "distribute"});
  Words device{"stonith", "create", "vmfence", host ? "fence_virt" : "fence_xvm"};
  if (host) device.push_back("ipaddr=" + *host);
  device.insert(device.end(), {"pcmk_host_map=" + *map, "notice=yes", "op", "monitor", "interval=30s"});
  steps.push_back(std::move(device));
  return {};
}

/// "haproxy" of "haproxy.service"
std::string short_unit_name(const std::string& unit) {
  constexpr std::string_view suffix = ".service";
  return unit.ends_with(suffix) ? unit.substr(0, unit.size() - suffix.size()) : unit;
}

/// "web-80" of "web@80.service": a unit's name may have characters that a resource's id may not.
std::string unit_id(const std::string& unit) {
  std::string id = short_unit_name(unit);
  for (char& letter : id) {
    if (letter == '@' || letter == ':' || letter == '\\') letter = '-';
  }
  return id.find_first_of("0123456789.-") == 0 ? "unit-" + id : id;
}

Outcome<void> add_resources(std::vector<Words>& steps, const Invocation& call) {
  const std::string group = call.value("group").value_or("hagroup");
  if (const auto address = call.value("vip")) {
    const auto slash = address->find('/');
    if (slash == std::string::npos || slash == 0 || slash + 1 == address->size()) {
      return usage_failure(fmt::format("{} has no prefix length", cited(*address)), "--vip=192.168.122.100/24");
    }
    Words vip{"resource",
              "create",
              "VIP",
              call.has("on-both") ? "ocf:duet:IPaddr2" : "ocf:heartbeat:IPaddr2",
              "ip=" + address->substr(0, slash),
              "cidr_netmask=" + address->substr(slash + 1)};
    if (const auto nic = call.value("nic")) vip.push_back("nic=" + *nic);
    if (call.has("on-both")) vip.emplace_back("drain_ms=200");
    vip.insert(vip.end(), {"op", "monitor", "interval=30s", "meta", tickle_setting, "--group=" + group});
    steps.push_back(std::move(vip));
  }
  if (const auto unit = call.value("service")) {
    const std::string id = unit_id(*unit);
    Words service{"resource", "create", id, "systemd:" + short_unit_name(*unit), "op", "monitor", "interval=60s"};
    if (const auto url = call.value("check-url")) {
      const auto check = parse_check({{check_url_name, *url}});
      if (!check) return usage_failure(check.error().what, check.error().fix);
      service.insert(service.end(), {"meta", "check-url=" + *url});
    }
    service.push_back(call.has("on-both") ? "clone" : "--group=" + group);
    if (call.has("on-both")) {
      steps.insert(steps.end() - 1, std::move(service));  // before the address, which would refuse connections
      steps.push_back({"constraint", "colocation", "add", group, "with", id + "-clone"});
      steps.push_back({"constraint", "order", id + "-clone", "then", group});
    } else {
      steps.push_back(std::move(service));
    }
  }
  return {};
}

Outcome<std::vector<Words>> steps_of(Shell& shell, const Invocation& call) {
  const bool more = call.has("vip") || call.has("service") || call.has("fence-map");
  if (more && call.has("no-start")) {
    return usage_failure("fencing and resources need a running cluster", "leave out --no-start");
  }
  if (call.has("nic") && !call.has("vip")) return usage_failure("'--nic' needs '--vip'");
  if (call.has("check-url") && !call.has("service")) return usage_failure("'--check-url' needs '--service'");
  if (call.has("on-both") && !(call.has("service") && call.has("vip")))
    return usage_failure("'--on-both' needs '--service' and '--vip'");
  std::vector<Words> steps;
  add_cluster(steps, call, own_node_name(shell, call));
  if (auto good = add_fencing(steps, call); !good) return tl::unexpected(good.error());
  if (auto good = add_resources(steps, call); !good) return tl::unexpected(good.error());
  return steps;
}

std::string command_line(const Words& words) {
  Words quoted;
  for (const auto& word : words) quoted.push_back(shell_word(word));
  return "duet " + join(quoted, " ");
}

/// Leaves tickle-clients out beside an older node, and for an address that an older version has created, so that the
/// same command still works there.
void fit_to_cluster(Shell& shell, Words& step) {
  const auto setting = std::ranges::find(step, tickle_setting);
  if (setting == step.end()) return;
  const auto view = shell.view();
  if (!view) return;
  const Primitive* address = (*view)->effective.primitive("VIP");
  if (address != nullptr ? address->meta.contains(tickle_name) : (*view)->state.allows(Feature::tickled_clients))
    return;
  step.erase(setting - 1, setting + 1);
  shell.note(fmt::format("Once both nodes have this version: duet resource meta VIP {}\n", tickle_setting));
}

Outcome<Exit> run_step(Shell& shell, const Words& words) {
  auto call = parse(command_table(), words);
  if (!call) return tl::unexpected(call.error());
  return call->command->run(shell, *call);
}

}  // namespace

Outcome<Exit> init(Shell& shell, const Invocation& call) {
  if (shell.format == Format::json) {
    return usage_failure("'init' has no JSON output", "the commands that 'duet init --dry-run' prints support it");
  }
  auto steps = steps_of(shell, call);
  if (!steps) return tl::unexpected(steps.error());
  const auto limit = wait_limit(call);
  if (!limit) return tl::unexpected(limit.error());
  if (call.has("dry-run")) {
    std::string preview;
    for (const auto& step : *steps) preview += command_line(step) + "\n";
    return only_shown(shell, preview);
  }
  for (auto& step : *steps) {
    shell.forget_view();
    fit_to_cluster(shell, step);
    shell.note(command_line(step) + "\n");
    auto done = run_step(shell, step);
    if (done && *done == Exit::ok) continue;
    if (done) return done;
    Failure why = done.error();
    if (&step != &steps->front()) {
      why.detail.emplace_back("Completed steps are kept; run the same command again to continue.");
    }
    return failure(std::move(why));
  }
  if (const auto unit = call.value("service"); unit && !call.has("check-url")) {
    shell.note(
        fmt::format("To have {0} restarted when it hangs: duet resource meta {0} check-url=URL\n", unit_id(*unit)));
  }
  if (!call.has("fence-map")) {
    shell.warn("without a fence device no resource starts", "duet help fencing; duet stonith create --help");
    return Exit::ok;
  }
  Goal running;
  if (call.has("vip")) running.ids.emplace_back("VIP");
  if (const auto unit = call.value("service")) running.ids.push_back(unit_id(*unit));
  return call.has("wait") ? wait_for(shell, running, *limit) : Exit::ok;
}

}  // namespace duet::cli
