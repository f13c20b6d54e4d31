// SPDX-License-Identifier: Apache-2.0
// Two programs for dlm_controld, the daemon of the kernel's lock manager (0051-dlm.md). The OCF resource
// agent controld starts, stops and monitors the daemon. The daemon runs dlm_stonith to have a lost node fenced.

#include <algorithm>
#include <limits>
#include <sstream>

#include "agents/tools/tool.hpp"
#include "core/agentapi/dlm_settings.hpp"
#include "core/agentapi/ocf_call.hpp"
#include "core/base/format.hpp"
#include "core/model/config/dlm.hpp"
#include "platform/process/dlm_daemon.hpp"
#include "platform/process/read_file.hpp"

namespace duet::tools {

namespace {

constexpr unsigned any_number = std::numeric_limits<unsigned>::max();
constexpr int program_not_found = 127;

Reply run_dlm_program(Cluster& cluster, std::vector<std::string> words) {
  const std::string path = formatted("PATH={}:/usr/sbin:/usr/bin:/sbin:/bin", default_tool_directory);
  words.insert(words.begin(), {"env", "-i", path});
  return cluster.execute("/usr/bin/env", std::move(words));
}

/// Returns whether the newest membership of any lockspace has the node.
bool is_in_a_lockspace(Cluster& cluster, NodeId node) {
  std::istringstream lines{run_dlm_program(cluster, {"dlm_tool", "ls"}).out};
  bool is_member = false;
  for (std::string line; std::getline(lines, line);) {
    if (line.starts_with("name") && is_member) break;
    if (line.starts_with("members") || line.starts_with("new members"))
      is_member = (line + " ").contains(formatted(" {} ", node.get()));
  }
  return is_member;
}

/// A node that has rejoined after a split fails a second time when it is fenced. A lockspace that notices this failure
/// after the fence program's success waits for ever. The wait is limited because fabric fencing leaves a node running.
void wait_until_lockspaces_lose(Cluster& cluster, NodeId node) {
  for (const Instant limit = cluster.now() + 2min; cluster.now() < limit && is_in_a_lockspace(cluster, node);)
    cluster.pause();
}

class DlmAgent {
 public:
  DlmAgent(const Call& call, Cluster& cluster)
      : call_{call},
        cluster_{cluster},
        // A start or stop fails at 80 % of its timeout, so that it can report why before duet-execd kills it.
        deadline_{cluster.now() + 800us * parse_ocf_number(parameter("CRM_meta_timeout"), any_number).value_or(90000)} {
  }

  [[nodiscard]] OcfResult<void> validate() const {
    if (parse_ocf_boolean(parameter("allow_stonith_disabled", "false")) != false)
      return ocf_fail(OcfExit::configured, "allow_stonith_disabled is not supported: DLM needs fencing");
    if (!parameter("daemon", "dlm_controld").ends_with("dlm_controld"))
      return ocf_fail(OcfExit::configured, "the parameter daemon must name dlm_controld");
    const std::string fault = read_dlm_settings("", parameter("args")).fault;
    if (!fault.empty()) return ocf_fail(OcfExit::configured, fault);
    return {};
  }

  /// A hung dlm_controld makes `dlm_tool status`, and so the monitor, time out. An error of dlm_tool itself is no
  /// failure of the daemon: with on-fail=fence, a broken dlm_tool would have a healthy node powered off.
  OcfResult<void> monitor() {
    const DlmDaemon daemon = find_dlm_daemon(call_.root);
    if (daemon.pid.empty() && !daemon.lockspace.empty()) return abandoned(daemon);
    const int status = run({"dlm_tool", daemon.pid.empty() ? "-V" : "status"}).exit_code;
    if (status == program_not_found && daemon.pid.empty())
      return ocf_fail(OcfExit::installed, "DLM is not installed (package dlm-controld or dlm)");
    const bool is_probe = parameter("CRM_meta_interval", "0") == "0";
    if (daemon.pid.empty() || (is_probe && is_to_be_replaced(daemon))) return ocf_fail(OcfExit::not_running, "");
    return {};
  }

  OcfResult<void> start() {
    DUET_TRY(validate());
    DlmSettings settings = read_dlm_settings(read_file(call_.root + dlm_conf_path).value_or(""), parameter("args"));
    if (!settings.fault.empty()) return ocf_fail(OcfExit::args, settings.fault);
    if (run({"corosync-cmapctl", "-g", "quorum.device.model"}).out.starts_with("quorum.device.model"))
      return ocf_fail(OcfExit::args, dlm_quorum_device_fault);
    if (const DlmDaemon daemon = find_dlm_daemon(call_.root); daemon.pid.empty() || is_to_be_replaced(daemon)) {
      DUET_TRY(stop());
      if (run({"modprobe", "dlm"}).exit_code != 0) return ocf_fail(OcfExit::installed, "this kernel has no module dlm");
      if (run({"mountpoint", "-q", "/sys/kernel/config"}).exit_code != 0)
        run({"mount", "-t", "configfs", "configfs", "/sys/kernel/config"});
      settings.arguments.insert(settings.arguments.begin(), parameter("daemon", "dlm_controld"));
      if (run(settings.arguments).exit_code != 0) return ocf_fail(OcfExit::generic, "");
    }
    for (;; cluster_.pause()) {
      const std::string obstacle = start_obstacle();
      if (obstacle.empty()) return {};
      if (cluster_.now() >= deadline_) return ocf_fail(OcfExit::generic, obstacle);
    }
  }

  /// dlm_controld ignores SIGTERM while it has a lockspace, and SIGKILL would have this node fenced.
  OcfResult<void> stop() {
    for (;; cluster_.pause()) {
      const DlmDaemon daemon = find_dlm_daemon(call_.root);
      if (daemon.pid.empty()) return daemon.lockspace.empty() ? OcfResult<void>{} : abandoned(daemon);
      if (cluster_.now() >= deadline_) {
        return ocf_fail(OcfExit::generic, daemon.lockspace.empty()
                                              ? "dlm_controld does not end"
                                              : formatted("the lockspace {} is still in use", daemon.lockspace));
      }
      if (daemon.lockspace.empty()) run({"kill", "-TERM", daemon.pid});
    }
  }

 private:
  /// A dlm_controld started by dlm.service would call Pacemaker's fence program.
  static bool is_to_be_replaced(const DlmDaemon& daemon) { return !daemon.started_by_duet && daemon.lockspace.empty(); }

  static OcfResult<void> abandoned(const DlmDaemon& daemon) {
    return ocf_fail(OcfExit::generic, formatted("dlm_controld has ended and left the lockspace {} in the kernel; "
                                                "only a reboot of this node clears that",
                                                daemon.lockspace));
  }

  /// Returns why the start must still wait. The wait replaces DLM's startup fencing: a dlm_controld that has not met
  /// the other node's would take all locks, although that node may hold them.
  std::string start_obstacle() {
    const auto view = cluster_.view();
    if (!view) return failed(view.error()).error;
    const std::string status = "\n" + run({"dlm_tool", "status"}).out;
    const auto is_member = [&](NodeId id) { return status.contains(formatted("\nnode {} M ", id.get())); };
    if (!is_member(view->self)) return "dlm_controld has not started; see journalctl -t dlm_controld";
    for (const Node& node : view->effective.nodes) {
      if (!is_member(node.id) && boot_with_dlm(view->effective, view->state, node.id))
        return formatted("{} may hold locks, but its dlm_controld does not answer", node.name);
    }
    return {};
  }

  [[nodiscard]] std::string parameter(std::string_view name, std::string_view otherwise = "") const {
    return std::string{call_.environment.parameter(name).value_or(otherwise)};
  }

  Reply run(std::vector<std::string> words) { return run_dlm_program(cluster_, std::move(words)); }

  const Call& call_;
  Cluster& cluster_;
  Instant deadline_;
};

OcfResult<void> run_dlm_action(DlmAgent agent, std::string_view action) {
  if (action == "start") return agent.start();
  if (action == "stop") return agent.stop();
  if (action == "monitor") return agent.monitor();
  if (action == "validate-all") return agent.validate();
  return ocf_fail(OcfExit::unimplemented, "the actions are start, stop, monitor, validate-all and meta-data");
}

}  // namespace

Reply controld(const Call& call, Cluster& cluster) {
  const auto done = run_dlm_action({call, cluster}, call.arguments.size() == 1 ? call.arguments.front() : "");
  if (done) return {};
  return {.exit_code = static_cast<int>(done.error().code), .exit_reason = done.error().reason};
}

/// The input's `fail_time` is not read: it is a wall-clock time, and duetd knows which boot ran DLM.
Reply dlm_stonith(const Call& call, Cluster& cluster) {
  const std::string input = "\n" + call.input;
  const std::string rest = input.substr(std::min(input.find("\nnode="), input.size()));
  const auto id = rest.empty() ? std::nullopt : parse_ocf_number(rest.substr(6, rest.find('\n', 1) - 6), any_number);
  if (!call.arguments.empty() || id.value_or(0) == 0 || input.contains("\naction="))
    return {exit_usage, {}, "only dlm_controld calls this program, with node=ID on standard input"};
  for (;; cluster.pause()) {
    const auto fenced = cluster.fence_for_dlm(NodeId{*id});
    if (fenced) {
      wait_until_lockspaces_lose(cluster, NodeId{*id});
      return {};
    }
    if (fenced.error().code != Errc::not_found) continue;
    cluster.pause();  // dlm_controld calls again at once
    return failed(fenced.error());
  }
}

}  // namespace duet::tools
