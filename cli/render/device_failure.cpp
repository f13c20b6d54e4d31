// SPDX-License-Identifier: Apache-2.0
// See device_failure.hpp.
#include "cli/render/device_failure.hpp"

#include <algorithm>
#include <array>
#include <cstdint>
#include <ranges>

#include "cli/words/words.hpp"
#include "core/agentapi/fence_error.hpp"
#include "core/base/escape.hpp"
#include "core/base/firewall_ports.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/fencing/device.hpp"
#include "core/message/silent_host.hpp"
#include "core/model/config/virt_agent.hpp"
#include "core/xvm/agent_options.hpp"
#include "core/xvm/host_address.hpp"
#include "core/xvm/request.hpp"

namespace duet::cli {

namespace {

constexpr std::size_t line_shown = 300;

std::string shown(std::string_view text) {
  return escape_line(text, 64);
}

/// What stands between two texts; empty if it is not there.
std::string between(std::string_view text, std::string_view before, std::string_view after) {
  const auto begin = text.find(before);
  if (begin == std::string_view::npos) return {};
  const std::string_view rest = text.substr(begin + before.size());
  return std::string{rest.substr(0, rest.find(after))};
}

/// What fence_xvm's error output says. Fields that the output does not contain are empty.
struct XvmDiagnosis {
  enum class Kind : std::uint8_t {
    other,
    no_callback,
    callback_dropped,
    no_connection,
    rejected,
    wrong_key,
    unknown_domain
  };
  Kind kind = Kind::other;
  std::string seconds_waited;
  std::string callback_port;
  std::string host;
  std::string visible_domains;
};

/// Besides host_sign_in(), the only code that reads fence_xvm's text. An agent has no other channel for its reason, and
/// the output may come from fence-virt or from an older Duet on the peer, so agents/fence_xvm/diagnosis.cpp must keep
/// these phrases.
XvmDiagnosis parse_xvm_output(std::string_view output) {
  using Kind = XvmDiagnosis::Kind;
  const auto says = [&](std::string_view phrase) { return output.contains(phrase); };
  XvmDiagnosis diagnosis;
  if (says("drops that connection")) {
    diagnosis.kind = Kind::callback_dropped;
    diagnosis.callback_port = between(output, "called back to TCP port ", ",");
  } else if (says("Timed out waiting for response")) {
    diagnosis.kind = Kind::no_callback;
    diagnosis.seconds_waited = between(output, "No host called back within ", " s.");
  } else if (says("Unable to connect to the host") || says("Unable to connect to fence_virtd host")) {
    diagnosis.kind = Kind::no_connection;
  } else if (says("is in none of its groups")) {
    diagnosis.kind = Kind::rejected;
  } else if (says("Invalid response to challenge")) {
    diagnosis.kind = Kind::wrong_key;
  } else if (says("knows no domain")) {
    diagnosis.kind = Kind::unknown_domain;
    diagnosis.host = between(output, "The host ", " knows no domain");
    diagnosis.visible_domains = between(output, "It shows this node: ", ". Names are");
  }
  return diagnosis;
}

std::vector<std::string> lines_of(std::string_view said) {
  std::vector<std::string> lines;
  for (const auto line : split(said, '\n')) {
    if (line.find_first_not_of(" \t\r") != std::string_view::npos) lines.push_back(escape_line(line, line_shown));
  }
  return lines;
}

/// One kind of failure, with the nodes that found it.
struct Trouble {
  const FenceDevice& device;
  const TrialFinding& finding;
  std::string where;  ///< "server1", "server1 and server4"
  std::string reporter;
  bool works_elsewhere = false;  ///< the other node has tested it, and found no fault
  bool for_commit = false;       ///< the device is about to be committed, which could be done without a proof
  bool has_worked = false;       ///< a host has answered it with these settings

  [[nodiscard]] std::string fix(std::string cure) const {
    return for_commit ? std::move(cure) + "; to skip this test: --no-proof" : cure;
  }
  [[nodiscard]] std::string value(const char* name, std::string_view usual) const {
    const auto found = device.parameters.find(name);
    return found == device.parameters.end() ? std::string{usual} : found->second;
  }
};

std::string opening(std::string_view service, std::string_view protocol, std::string_view port,
                    std::string_view zone = {}) {
  return firewall::open_command(service, protocol, parse_number<std::uint16_t>(port).value_or(xvm::default_port), zone);
}

/// E12: silence. The agent's lines say what it tried; which node heard nothing tells where to look.
Failure nobody_answered(const Trouble& trouble, const std::string& limit) {
  // A host that answers one node is running, and ignores requests that are signed with another key.
  // Doctor compares the keys itself.
  const std::string keys = trouble.works_elsewhere && trouble.for_commit
                               ? "if the keys differ, on the node that was answered: duet stonith key distribute; else "
                               : "";
  return {
      .id = "E12",
      .what = formatted("{}: no host answered on {}:{} within {} s", trouble.device.id,
                        shown(trouble.value("multicast_address", xvm::default_group(net::Family::ipv4))),
                        shown(trouble.value("ipport", std::to_string(xvm::default_port))), limit.empty() ? "4" : limit),
      .detail = lines_of(trouble.finding.said),
      .why = formatted(
          "{} received no answer{}", trouble.where,
          trouble.works_elsewhere ? "; the other node did, so compare their keys and their networks to the host" : ""),
      .fix = trouble.fix(
          keys + "on the host: duet-virtd --check; with firewalld there: " +
          opening(firewall::host_service, "udp", trouble.value("ipport", ""), "libvirt") +
          (trouble.has_worked ? "" : "; if another firewall is in between, set callback_port to an open TCP port"))};
}

/// `port` is a free one, not the wanted one, with callback_port=0 or after the agent has refused a callback.
Failure callback_dropped(const Trouble& trouble, const std::string& port) {
  std::string wanted = shown(trouble.value("callback_port", "0"));
  if (wanted == "0") wanted = shown(trouble.value("ipport", std::to_string(xvm::default_port)));
  const std::string allow = formatted("on {}: allow TCP port {} from the host", trouble.where, wanted);
  const std::string update = formatted("callback_port={} on {}", wanted, trouble.device.id);
  return {
      .id = "E12",
      .what = formatted("{}: the host's callback does not reach {}", trouble.device.id, trouble.where),
      .detail = lines_of(trouble.finding.said),
      .why = formatted("a firewall on {} drops connections to TCP port {}", trouble.reporter, shown(port)),
      .fix = trouble.fix(allow + (port == wanted ? ", or set callback_port to an open port" : ", and set " + update) +
                         "; with firewalld: " + opening(firewall::node_service, "tcp", wanted))};
}

Failure no_connection(const Trouble& trouble) {
  const std::string port = shown(trouble.value("ipport", std::to_string(xvm::default_port)));
  return {.id = "E12",
          .what = formatted("{}: no connection to TCP port {} of the host {}", trouble.device.id, port,
                            shown(trouble.value("ipaddr", ""))),
          .detail = lines_of(trouble.finding.said),
          .why = formatted("{} could not connect{}", trouble.where,
                           trouble.works_elsewhere ? "; the other node could, so check the network to the host" : ""),
          .fix = trouble.fix(formatted("on the host: duet-virtd setup --listener=tcp, and allow TCP port {}", port))};
}

Failure request_rejected(const Trouble& trouble) {
  return {.id = "E13",
          .what = formatted("{}: the host rejects the requests of {}", trouble.device.id, trouble.where),
          .detail = lines_of(trouble.finding.said),
          .why = "its key or hash type differs, or its groups lack the node's address; its log says which",
          .fix = trouble.fix("duet stonith key distribute HOST")};
}

Failure other_key(const Trouble& trouble) {
  return {.id = "E13",
          .what = formatted("{}: a host answered, but the key differs", trouble.device.id),
          .detail = lines_of(trouble.finding.said),
          .why = formatted("the key or hash type on {} differs from the host's", trouble.where),
          .fix = trouble.fix("duet stonith key distribute HOST")};
}

Failure no_such_machine(const Trouble& trouble, const std::string& host, const std::string& has) {
  const std::string plug =
      trouble.finding.plug.empty() ? "of the cluster's nodes" : formatted("'{}'", shown(trouble.finding.plug));
  std::string cure = "correct pcmk_host_map=\"NODE:VM;NODE2:VM2\" (names are case-sensitive)";
  if (trouble.device.agent == "fence_virt") cure += ", or ipaddr if the VM is on another host";
  if (trouble.device.agent == "fence_xvm") cure += "; if the VM is on another host, that one does not answer";
  return {.id = "E14",
          .what = formatted("{}: {} has no VM {}", trouble.device.id,
                            host.empty() ? "the device" : "host " + shown(host), plug),
          .why = has.empty() ? formatted("no VM is visible to {}", trouble.where)
                             : formatted("it has: {}", escape_line(has, line_shown)),
          .fix = trouble.fix(std::move(cure))};
}

/// E16: what the map says is proven wrong.
Failure wrong_map(const Trouble& trouble) {
  const TrialFinding& finding = trouble.finding;
  const std::string claim = formatted("map says {} is VM {}", finding.target, shown(finding.plug));
  if (finding.fault == TrialFault::alive_but_off) {
    return {.id = "E16",
            .what = formatted("{}, but {} is off and {} is in the cluster", claim, shown(finding.plug), finding.target),
            .why = "fencing would power off the wrong machine, or none",
            .fix = formatted("give {} its own VM in pcmk_host_map", finding.target)};
  }
  const auto identity = lines_of(finding.said);
  const std::string uuid = identity.empty() ? "" : formatted("UUID {}", identity[0]);
  if (finding.target != trouble.reporter) {
    return {.id = "E16",
            .what = formatted("{}, but {} is {} ({})", claim, shown(finding.plug), trouble.reporter, uuid),
            .fix = "swap the entries"};
  }
  const std::string own = identity.size() > 1 ? identity[1] : "";
  return {.id = "E16",
          .what = formatted("{}, but {} is VM {} ({})", claim, finding.target, own, uuid),
          .fix = formatted("\"{}:{}\" in pcmk_host_map", finding.target, own)};
}

Failure no_agent(const Trouble& trouble) {
  return {.id = "E02",
          .what = formatted("agent {} is not installed on {}", shown(trouble.device.agent), trouble.where),
          .fix = trouble.fix("install it there")};
}

/// Any other agent: its own words.
Failure no_answer(const Trouble& trouble) {
  const TrialFinding& finding = trouble.finding;
  auto lines = lines_of(finding.said);
  const bool error_comes_first = is_virt_agent(trouble.device.agent) && !lines.empty();  // hints or options follow
  std::string why = error_comes_first ? lines[0] : escape_line(fence_agent_error(finding.said), line_shown);
  if (why.empty()) why = "its agent printed no error message";
  std::erase_if(lines, [&](const std::string& line) {
    return line.ends_with(why) || (!error_comes_first && fence_agent_error(line).empty());
  });
  const std::string what = finding.target.empty()
                               ? "no answer"
                               : formatted("no power state of {} ({})", finding.target, shown(finding.plug));
  return {.what = formatted("{}: {} on {}{}", trouble.device.id, what, trouble.where,
                            trouble.for_commit ? "; nothing is changed" : ""),
          .detail = std::move(lines),
          .why = std::move(why),
          .fix = trouble.fix("check the device and its parameters")};
}

Failure words_for(const Trouble& trouble) {
  switch (trouble.finding.fault) {
    case TrialFault::no_agent:
      return no_agent(trouble);
    case TrialFault::unknown_plug:
      return no_such_machine(trouble, "", trouble.finding.said);
    case TrialFault::alive_but_off:
    case TrialFault::other_machine:
      return wrong_map(trouble);
    case TrialFault::none:
    case TrialFault::not_tried:
    case TrialFault::no_answer:
    case TrialFault::no_power_state:
      break;
  }
  const XvmDiagnosis diagnosis = parse_xvm_output(trouble.finding.said);
  switch (diagnosis.kind) {
    case XvmDiagnosis::Kind::no_callback:
      return nobody_answered(trouble, diagnosis.seconds_waited);
    case XvmDiagnosis::Kind::callback_dropped:
      return callback_dropped(trouble, diagnosis.callback_port);
    case XvmDiagnosis::Kind::no_connection:
      return no_connection(trouble);
    case XvmDiagnosis::Kind::rejected:
      return request_rejected(trouble);
    case XvmDiagnosis::Kind::wrong_key:
      return other_key(trouble);
    case XvmDiagnosis::Kind::unknown_domain:
      return no_such_machine(trouble, diagnosis.host, diagnosis.visible_domains);
    case XvmDiagnosis::Kind::other:
      break;
  }
  return no_answer(trouble);
}

/// Names the host that has answered for the machine before, if the failure is that it no longer does.
Failure with_silent_host(Failure failed, const Trouble& trouble, const ClusterConfig& config,
                         const std::vector<NodeHost>& hosts) {
  const TrialFinding& finding = trouble.finding;
  const auto is_asked = [&](const NodeHost& one) {
    return finding.target.empty() || finding.target == config.node_name(one.node);
  };
  const auto host = std::ranges::find_if(hosts, is_asked);
  if (host == hosts.end()) return failed;
  // fence_virtd reports a machine that it does not know as off, and the list does not show who has answered.
  const bool is_unlisted = finding.fault == TrialFault::unknown_plug;
  const xvm::HostSign sign =
      is_unlisted ? xvm::HostSign::others_answer : xvm::host_sign_in(finding.said, host->address);
  if (sign != xvm::HostSign::others_answer && (sign != xvm::HostSign::nobody_answers || trouble.works_elsewhere))
    return failed;
  std::vector<std::string> names;
  for (const Node& node : config.nodes) {
    const auto runs_it = [&](const NodeHost& one) { return one.node == node.id && one.address == host->address; };
    if (std::ranges::any_of(hosts, runs_it)) names.push_back(node.name);
  }
  if (sign == xvm::HostSign::nobody_answers) {
    failed.why = formatted("{}; {}", failed.what.substr(trouble.device.id.size() + 2), failed.why);
  } else {
    failed.id = "E12";
    failed.why = is_unlisted && !host->silent
                     ? formatted("or it no longer has the VM '{}'", shown(finding.plug))
                     : formatted("it has answered for the VM '{}' before", shown(finding.plug));
    if (trouble.works_elsewhere) failed.why += formatted("; only {} gets no answer", trouble.where);
  }
  if (sign == xvm::HostSign::others_answer || failed.id != "E12")
    failed.fix = trouble.fix("on the host: duet-virtd --check");
  failed.what = formatted("{}: {}", trouble.device.id, silent_host_text(host->address, join(names, " and ")));
  failed.fix = "check that host's power and network; " + failed.fix;
  return failed;
}

/// The one that says most: a proof against the map before silence.
int weight(TrialFault fault) {
  constexpr std::array<TrialFault, 6> order{TrialFault::no_answer,     TrialFault::no_power_state,
                                            TrialFault::unknown_plug,  TrialFault::no_agent,
                                            TrialFault::alive_but_off, TrialFault::other_machine};
  const auto* const found = std::find(order.begin(), order.end(), fault);
  return found == order.end() ? 0 : static_cast<int>(found - order.begin()) + 1;
}

}  // namespace

std::vector<NodeHost> proven_hosts(const ClusterView& view, const FenceDevice& device) {
  const FenceDevice* configured = view.effective.device(device.id);
  if (configured == nullptr) return {};
  const auto outlets = [&](const FenceDevice& settings, const Node& node) {
    return device_steps(view.effective, settings, node) | std::views::transform(outlet_digest) |
           std::ranges::to<std::vector>();
  };
  const auto is_asked_alike = [&](const Node& node) { return outlets(*configured, node) == outlets(device, node); };
  if (!std::ranges::all_of(view.effective.nodes, is_asked_alike)) return {};
  std::vector<NodeHost> hosts = view.hosts;
  std::erase_if(hosts, [&](const NodeHost& host) { return host.device != device.id; });
  return hosts;
}

std::optional<Failure> worst_of(const std::vector<TrialFinding>& findings, const ClusterConfig& config,
                                const FenceDevice& device, bool for_commit, const std::vector<NodeHost>& hosts) {
  const TrialFinding* worst = nullptr;
  for (const TrialFinding& finding : findings) {
    const int weighs = weight(finding.fault);
    if (weighs > (worst == nullptr ? 0 : weight(worst->fault))) worst = &finding;
  }
  if (worst == nullptr) return std::nullopt;
  std::vector<std::string> where;
  for (const TrialFinding& finding : findings) {
    if (finding.fault == worst->fault) where.push_back(config.node_name(finding.node));
  }
  const Trouble trouble{device,
                        *worst,
                        join(where, " and "),
                        config.node_name(worst->node),
                        std::ranges::contains(findings, TrialFault::none, &TrialFinding::fault),
                        for_commit,
                        !hosts.empty()};
  Failure failed = with_silent_host(words_for(trouble), trouble, config, hosts);
  failed.subject = device.id;
  return failed;
}

}  // namespace duet::cli
