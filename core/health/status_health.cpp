// SPDX-License-Identifier: Apache-2.0
// The word after "Health:" and its reasons: DOWN if something that should serve does not, WARNING if it serves and the
// next failure is not covered, UNKNOWN if this node cannot tell. person_needed.hpp has the exception.

#include <algorithm>
#include <set>

#include "core/base/duration_text.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/health/agent_reports.hpp"
#include "core/health/clones.hpp"
#include "core/health/file_reports.hpp"
#include "core/health/person_needed.hpp"
#include "core/health/script_reports.hpp"
#include "core/health/serving.hpp"
#include "core/health/status_parts.hpp"
#include "core/message/cut_off.hpp"
#include "core/message/silent_host.hpp"
#include "core/model/config/fence_cover.hpp"
#include "core/model/config/members.hpp"
#include "core/model/config/stateless.hpp"
#include "core/model/options/options.hpp"
#include "core/model/reports/finding_traits.hpp"
#include "core/policy/crash_loop.hpp"

namespace duet {

namespace {

constexpr std::size_t clause_length = 160;
constexpr std::size_t quoting_clause_length = 300;  ///< a service's log line names its error only after a long prefix

Why stopped_why(const ClusterView& view, const Plan& plan, std::string_view id) {
  const auto step = std::find_if(plan.operations.begin(), plan.operations.end(), [&](const PlannedOp& op) {
    return op.resource == id && !op.ready && !op.waits_for.empty();
  });
  const Why lost{Reason::node_unclean, lost_node_clause(view)};
  // A stateless service does not wait for the fencing, but for its address.
  const auto placed = plan.placement.find(ObjectId{id});
  if (placed != plan.placement.end() && placed->second.why.reason == Reason::address_in_use) return placed->second.why;
  if (step != plan.operations.end()) {
    const Why& wait = step->waits_for.front();
    return lost.text.empty() || wait.reason == Reason::address_in_use ? wait : lost;
  }
  if (placed == plan.placement.end()) return lost;
  const PlacementDecision& decision = placed->second;
  if (!decision.node) return decision.why;
  if (!lost.text.empty()) return lost;
  for (const auto& [node, why] : decision.instances) {
    const ResourceOnNode* instance = view.state.find(id, node);
    if (!decision.includes(node) || (instance != nullptr && instance->activity == Activity::running)) continue;
    if (instance == nullptr || instance->fail_count() == 0)
      return {Reason::instance, formatted("it is being started on {}", view.effective.node_name(node))};
    return {Reason::recover, formatted("it is being restarted on {} after a failure", view.effective.node_name(node))};
  }
  for (const auto& [node, why] : decision.instances) {
    if (!decision.includes(node)) return why;
  }
  // Why it stays on its node does not explain why it is not running there.
  const ResourceOnNode* on = view.state.find(id, *decision.node);
  if (on != nullptr && ((decision.why.reason == Reason::active && on->fail_count() > 0) || is_crash_looping(*on))) {
    return {Reason::recover,
            formatted("it is being restarted on {} after a failure", view.effective.node_name(*decision.node))};
  }
  return decision.why;
}

class Judge {
 public:
  Judge(const ClusterView& view, const Plan& plan, StatusModel& model) : view_{view}, plan_{plan}, model_{model} {}

  void run() {
    fitness(Ability::execute, Ability::join);
    knowledge();
    doubles();
    services();
    if (auto call = call_for_person(view_, plan_, model_)) add(std::move(*call));
    add_all(unserved_reasons(view_, model_));
    if (view_.state.fork) add({Code::config_forked, Severity::error, "", "", *view_.state.fork, end_of_fork()});
    address_conflicts();
    unfenced_takeovers();
    last_resorts();
    nodes();
    locks();
    switches();
    corosync();
    fencing();
    fitness(Ability::fence, Ability::keep_stopped);  // after the devices, whose own errors say more
    crash_loops();
    add_all(agent_reports(view_));
    add_all(script_reports(view_));
    barred();
    for (const Finding& lag : lagging_files(view_)) {
      if (!std::ranges::contains(model_.reasons, lag.text, &Finding::text)) add(lag);  // both nodes report a conflict
    }
    add_all(unready_reasons(view_));
    for (const AdminRequest& request : view_.overrides) {
      add({Code::emergency_override, Severity::warning, "", view_.node_name,
           formatted("emergency override on {}: {}", view_.node_name, request.command), "", request.command});
    }
    for (const Finding& warning : view_.warnings) {
      // The overrides are told one by one above; their number adds nothing.
      if (warning.code != Code::emergency_override) add(warning);
    }
    if (view_.committed.unconfirmed) unconfirmed(*view_.committed.unconfirmed);
    // Any other reason would be told again by this one, which also costs two more plans.
    if (std::ranges::all_of(model_.reasons, is_beside_placement)) add_all(uncovered_reasons(view_));
    add_all(expiring_certificates(view_));
    finish();
  }

 private:
  void add(Finding reason) {
    const auto is_same = [&](const Finding& earlier) { return reason.repeats(earlier); };
    if (std::ranges::any_of(model_.reasons, is_same)) return;
    reason.text = abridge_line(reason.text, 400);
    model_.reasons.push_back(std::move(reason));
  }

  void add_all(const std::vector<Finding>& reasons) {
    for (const Finding& reason : reasons) add(reason);
  }

  /// Warns of each resource that runs on a node that was fenced because of that resource. The warning precedes the
  /// advice to bring the other node back, because without a cleanup the resource would then move to that node.
  void last_resorts() {
    for (const auto& [id, resource] : view_.state.resources) {
      for (const auto& [node, on] : resource.on) {
        if (!on.caused_fencing || on.activity != Activity::running) continue;
        add({Code::resource_last_resort, Severity::warning, id, view_.effective.node_name(node),
             formatted("{} runs on {} although it has had that node fenced", id, view_.effective.node_name(node)),
             "fix the cause; then, which can move it: duet resource cleanup " + id});
      }
    }
  }

  void locks() {
    for (const auto& [id, asker] : view_.state.nodes) {
      if (asker.membership == Membership::absent || !asker.fitness.dlm) continue;
      if (std::ranges::contains(plan_.fences, id, &FenceDemand::target)) continue;
      for (const Node& lost : view_.effective.nodes) {
        if (lost.id == id) continue;
        add({Code::dlm_blocked, Severity::error, "", view_.effective.node_name(id),
             formatted("DLM on {} grants no lock until {} is fenced", view_.effective.node_name(id), lost.name),
             "duet stonith history; if no fencing is pending: duet stonith fence " + lost.name});
        return;  // if both nodes ask, one fencing is enough
      }
    }
  }

  void unconfirmed(const Unconfirmed& waits) {
    add({Code::commit_unconfirmed, Severity::warning, "", "",
         formatted("commit {} will be rolled back {} after it was made unless it is confirmed", waits.since.index,
                   format_duration(waits.within)),
         "duet confirm"});
  }

  void fitness(Ability first, Ability last) {
    for (const auto& node : model_.nodes) {
      for (const Impairment& one : node.fitness.impairments) {
        if (one.ability < first || one.ability > last) continue;
        if (one.ability == Ability::serve) continue;  // said of each service
        const bool unobserved = one.ability == Ability::execute && !one.imminent &&
                                std::ranges::any_of(view_.state.resources, [&](const auto& resource) {
                                  const ResourceOnNode* on = view_.state.find(resource.first, node.id);
                                  return on != nullptr && on->may_run;
                                });
        add({Code::node_impaired, unobserved ? Severity::unknown : Severity::warning,
             std::string{to_string(one.ability)}, node.name, impairment_text(node.name, one),
             formatted("on {}: {}", node.name, diagnosis_of(one))});
      }
    }
  }

  void unfenced_takeovers() {
    const auto lost = std::ranges::find(model_.nodes, true, &NodeStatus::unclean);
    if (lost == model_.nodes.end()) return;
    for (const auto& [id, resource] : view_.state.resources) {
      const ResourceOnNode* on = view_.state.find(id, view_.self);
      if (on == nullptr || !on->took_over || on->activity != Activity::running) continue;
      const ObjectId service = outermost(view_.effective, id);
      std::string text = view_.state.node(view_.self).split.started_alone
                             ? formatted(
                                   "{} runs on {}, which has started alone with the configuration that it last stored; "
                                   "{} may run it too",
                                   service, view_.node_name, lost->name)
                             : formatted("{} runs on {} beside {}, which has not been fenced and may run it too",
                                         service, view_.node_name, lost->name);
      add({Code::resource_unfenced, Severity::warning, service, view_.node_name, std::move(text),
           formatted("duet why {}", lost->name)});
    }
  }

  void address_conflicts() {
    const auto lost = std::ranges::find(model_.nodes, true, &NodeStatus::unclean);
    std::string fix = "remove the address from the machine with that hardware address";
    if (lost != model_.nodes.end() && has_stateless_marks(view_.effective))
      fix = formatted("if that machine is {0}, reconnect or fence it (duet why {0}); otherwise {1}", lost->name, fix);
    for (const auto& node : model_.nodes) {
      for (const ServiceNote& conflict : node.fitness.addresses.conflicts) {
        add({Code::address_conflict, Severity::warning, conflict.resource, node.name,
             formatted("{} on {}: {}", conflict.resource, node.name, conflict.text), fix});
      }
    }
  }

  /// Without corosync, executor or membership this node knows nothing about what runs.
  void knowledge() {
    if (!view_.corosync_connected) {
      add({Code::corosync_disconnected, Severity::unknown, "", view_.node_name,
           formatted("{} has no connection to corosync", view_.node_name), "systemctl status corosync"});
    }
    if (!view_.executor_connected) {
      add({Code::executor_disconnected, Severity::unknown, "", view_.node_name,
           formatted("duet-execd does not answer on {}", view_.node_name), "systemctl status duet-execd"});
    }
    if (view_.state.joined().empty() && view_.corosync_connected) {
      std::string text = formatted("{} is joining the cluster", view_.node_name);
      if (!view_.quorate && view_.waiting_for_all) {
        text = formatted("{} waits until both nodes have been seen once (wait_for_all)", view_.node_name);
      }
      add({Code::node_joining, Severity::unknown, "", view_.node_name, std::move(text),
           formatted("duet why {}", view_.node_name)});
    }
  }

  /// Active on both nodes: worse than not running.
  void doubles() {
    for (const auto& group : model_.resources) {
      for (const auto& item : group.items) {
        if (item.agent.starts_with("stonith:")) continue;  // its nodes are those on which its check fails
        if (item.nodes.size() < 2 || item.role == RunState::starting || item.role == RunState::stopping) continue;
        if (item.role == RunState::unknown) continue;  // no copy has been found, and services() says so
        // Clients reach only the copy that has the address, and the other one waits for its turn to stop.
        const auto stops_it = [&](const PlannedOp& op) { return op.resource == item.id && op.action == Action::stop; };
        const bool is_harmless = view_.state.resources.at(item.id).is_taken_over() &&
                                 view_.effective.primitive(item.id)->agent.address_parameter() == nullptr &&
                                 std::ranges::any_of(plan_.operations, stops_it);
        add({is_harmless ? Code::resource_unfenced : Code::resource_active_twice,
             is_harmless ? Severity::warning : Severity::error, item.id, "",
             formatted("{} is active on {} and {}", item.id, item.nodes[0], item.nodes[1]),
             formatted("duet why {}", item.id)});
      }
    }
  }

  /// One reason for each group or single resource; a group is named if its first failing member is its first member.
  void services() {
    for (std::size_t at = 0; at < model_.resources.size(); at += entries_at(model_, at).size()) {
      const GroupStatus& group = model_.resources[at];
      if (!group.clone.empty()) {
        add_all(clone_health(view_, plan_, entries_at(model_, at)));
        continue;
      }
      const auto item = std::find_if(group.items.begin(), group.items.end(), [](const ItemStatus& i) {
        return i.should_run && !i.active() && !i.agent.starts_with("stonith:");
      });
      if (item == group.items.end()) continue;
      const bool whole = !group.id.empty() && item == group.items.begin();
      const std::string name = whole ? group.id : item->id;
      const bool unsure = item->role == RunState::unknown && view_.state.joined().empty();
      if (unsure) continue;  // said once for the whole node
      add({inactive_code(*item), item->role == RunState::unknown ? Severity::unknown : Severity::error, name,
           item->first_node(), sentence(name, *item, next_retry(view_, item->id)), formatted("duet why {}", name)});
      const bool with_reason = !item->blocked && item->role != RunState::starting && item->role != RunState::stopping;
      if (with_reason && !item->reason.empty()) quoted_.insert(stopped_why(view_, plan_, item->id).reason);
    }
  }

  [[nodiscard]] static std::string sentence(const std::string& name, const ItemStatus& item, const std::string& retry) {
    const std::string where = item.nodes.empty() ? "" : " on " + item.nodes.front();
    if (item.role == RunState::starting) return formatted("{} is starting{}", name, where);
    if (item.role == RunState::stopping) return formatted("{} is stopping{}", name, where);
    const std::string what = item.role == RunState::failed ? formatted("{} failed{}", name, where)
                             : item.role == RunState::unknown
                                 ? formatted("{} is in an unknown state{}", name, where)
                                 : formatted("{} is not running{}", name, retry.empty() ? "" : " (next " + retry + ")");
    return item.reason.empty() ? what : formatted("{}: {}", what, escape_line(item.reason, quoting_clause_length));
  }

  /// One of two nodes gives way; the only one that is left needs the word that the other one is down.
  [[nodiscard]] std::string end_of_fork() const {
    if (const Finding* own = cut_off(view_)) return own->fix;
    for (const auto& [id, node] : view_.state.nodes) {
      const bool gone = id != view_.self && node.membership == Membership::absent;
      if (gone) return formatted("duet stonith confirm {}", view_.effective.node_name(id));
    }
    return "on the node whose changes are to be discarded: duet config adopt";
  }

  void nodes() {
    for (const auto& node : model_.nodes) {
      if (node.unclean) {
        if (quoted_.contains(Reason::node_unclean)) continue;
        add({Code::node_unclean, Severity::warning, "", node.name,
             formatted("{} {}", node.name, fencing_clause(view_, node.id)), formatted("duet why {}", node.name)});
      } else if (node.pending) {
        if (view_.state.joined().empty()) continue;  // said of the whole cluster
        for (const auto& other : model_.nodes) {
          if (other.id == node.id || !other.fitness.lacks(Ability::store)) continue;
          add({Code::node_joining, Severity::warning, "", node.name,
               formatted("{} is joining, which {} must store first", node.name, other.name),
               formatted("repair the disk of {0}, or give that node up: duet stonith fence {0}", other.name)});
        }
        add({Code::node_joining, Severity::warning, "", node.name, formatted("{} is joining", node.name),
             formatted("duet why {}", node.name)});
      } else if (!node.online) {
        if (!view_.corosync_connected) continue;  // only corosync could tell
        add({Code::node_offline, Severity::warning, "", node.name, formatted("{} is offline: no failover", node.name),
             formatted("duet why {}", node.name)});
      } else if (node.standby) {
        add({Code::node_standby, Severity::warning, "", node.name,
             formatted("{} is in standby: no failover", node.name), formatted("duet node unstandby {}", node.name)});
      } else if (node.maintenance) {
        add({Code::node_maintenance, Severity::warning, "", node.name,
             formatted("{} is in maintenance: nothing is started or stopped there", node.name),
             formatted("duet node unmaintenance {}", node.name)});
      } else if (node.leaving) {
        add({Code::node_leaving, Severity::warning, "", node.name, formatted("{} is leaving the cluster", node.name)});
      }
    }
    if (!view_.quorate && !view_.state.joined().empty()) {
      const auto missing = std::ranges::find(model_.nodes, false, &NodeStatus::online);
      const bool waits = view_.waiting_for_all && missing != model_.nodes.end();
      add({Code::no_quorum, Severity::warning, "", "",
           formatted("no quorum: {}{}",
                     waits && has_stateless_marks(view_.effective) ? "only stateless services are started"
                                                                   : "nothing new is started",
                     waits ? formatted(", because {} has booted alone", view_.node_name) : ""),
           waits ? "duet why " + missing->name : "duet quorum status"});
    }
  }

  void switches() {
    const ClusterOptions options = cluster_options(view_.effective);
    if (options.maintenance_mode) {
      const auto lost = std::ranges::find(model_.nodes, true, &NodeStatus::unclean);  // it holds changes back
      add({Code::maintenance_mode, Severity::warning, "", "", "maintenance-mode=true: nothing is started or stopped",
           lost != model_.nodes.end() ? "duet why " + lost->name : "duet property set maintenance-mode=false"});
    }
    if (options.stop_all_resources) {
      add({Code::stop_all_resources, Severity::warning, "", "", "stop-all-resources=true: everything is kept stopped",
           "duet property unset stop-all-resources"});
    }
  }

  void corosync() {
    for (std::size_t at = quoted_.contains(Reason::unsafe) ? 1 : 0; at < view_.unsafe.size(); ++at) {
      Finding reason = view_.unsafe[at];
      reason.severity = Severity::warning;  // what runs keeps running
      add(std::move(reason));
    }
  }

  void fencing() {
    const ClusterOptions options = cluster_options(view_.effective);
    if (!options.stonith_enabled) {
      std::string unit = "the same resource";
      for (const auto& group : model_.resources) {
        if (group.items.empty() || group.items.front().agent.starts_with("stonith:")) continue;
        unit = group.id.empty() ? group.items.front().id : group.id;
        break;
      }
      add({Code::fencing_disabled, Severity::warning, "stonith-enabled", "",
           formatted("fencing is disabled: if the nodes lose contact, both may run {}", unit),
           "duet property set stonith-enabled=true"});
      return;
    }
    if (is_stateless_pair(view_.effective)) return;
    const char* const effect =
        has_stateless_marks(view_.effective) ? "only stateless services can be started" : "nothing can be started";
    // Without a network of its own, this node learns nothing from a host's silence.
    if (cut_off(view_) == nullptr) add_all(silent_host_findings(view_));
    for (const auto node : unverified_nodes(view_.effective, view_.state)) {
      add({Code::fence_node_unverified, Severity::warning, view_.effective.node_name(node), "",
           formatted("no fence device of {} has ever answered: {}", view_.effective.node_name(node), effect),
           "duet stonith status"});
    }
    for (const auto node : unlisted_nodes(view_.effective, view_.state)) {
      add({Code::fence_node_unlisted, Severity::warning, view_.effective.node_name(node), "",
           formatted("no fence device has {} in its list: {}", view_.effective.node_name(node), effect),
           "duet verify"});
    }
    for (const auto node : uncovered_nodes(view_.effective)) {
      if (view_.effective.devices.empty()) {
        if (quoted_.contains(Reason::no_fencing)) return;
        add({Code::no_fence_device, Severity::warning, "", "", formatted("no fence device: {}", effect),
             "duet stonith create --help"});
        return;
      }
      add({Code::fence_node_uncovered, Severity::warning, view_.effective.node_name(node), "",
           formatted("no fence device covers {}: {}", view_.effective.node_name(node), effect), "duet stonith config"});
    }
    for (const auto& group : model_.resources) {
      for (const auto& item : group.items) {
        if (!item.agent.starts_with("stonith:") || item.disabled) continue;
        if (item.role == RunState::started && device_proof(view_, item.id).waiting.empty()) continue;
        std::string text = formatted("fence device {}: {}", item.id, item.note);
        if (!item.reason.empty()) text += formatted(": {}", escape_line(item.reason, clause_length));
        add({item.failed ? Code::fence_device_failing : Code::fence_device_unchecked, Severity::warning, item.id, "",
             std::move(text), item.failed ? "duet stonith status" : ""});
      }
    }
  }

  /// Between two failures such a resource is Started, which alone would read as healthy.
  void crash_loops() {
    for (const auto& [id, resource] : view_.state.resources) {
      for (const auto& [node, on] : resource.on) {
        if (!is_crash_looping(on) || (resource.last_node != node && !resource.cloned)) continue;
        add({Code::resource_crash_loop, Severity::warning, id, view_.effective.node_name(node),
             formatted("{} keeps failing on {} right after its start ({} times in a row); restarts are delayed by {}",
                       id, view_.effective.node_name(node), on.quick_failures, format_duration(restart_delay(on))),
             formatted("duet why {}", id)});
      }
    }
  }

  /// Running resources that could not go to the other node although it is there.
  void barred() {
    for (const auto& group : model_.resources) {
      for (const auto& item : group.items) {
        const auto placed = plan_.placement.find(item.id);
        if (placed == plan_.placement.end() || !item.active() || !item.managed) continue;
        bool found = false;
        for (const auto& [id, verdict] : placed->second.verdicts) found = found || bar(group, item, id, verdict);
        if (found) break;  // one reason for a group
      }
    }
  }

  bool bar(const GroupStatus& group, const ItemStatus& item, NodeId id, const NodeVerdict& verdict) {
    const auto node =
        std::find_if(model_.nodes.begin(), model_.nodes.end(), [&](const NodeStatus& n) { return n.id == id; });
    if (verdict.allowed || verdict.why.empty() || node == model_.nodes.end()) return false;
    const bool free = node->online && !node->standby && !node->maintenance && !node->leaving;
    const bool here = std::ranges::contains(item.nodes, node->name);
    const ResourceOnNode* sibling = group.instance_node.empty() ? nullptr : view_.state.find(item.id, id);
    if (sibling != nullptr && sibling->activity == Activity::running) return false;
    if (verdict.why.front().reason == Reason::unfit) return false;  // said of the node
    // Who must be with another goes where that one goes: what bars it is told of the other.
    if (!free || here || verdict.why.front().reason == Reason::colocation) return false;
    if (std::ranges::all_of(verdict.why, [this](const Why& ban) {
          return ban.reason == Reason::colocation || ban.reason == Reason::tracker ||
                 follows_marker(view_.effective, ban);
        }))
      return false;
    const bool is_last_resort =
        std::ranges::all_of(verdict.why, [](const Why& ban) { return ban.reason == Reason::caused_fencing; });
    add({Code::resource_barred, Severity::warning, group.id.empty() ? item.id : group.id, node->name,
         formatted("{} {} on {}: {}", group.id.empty() ? item.id : group.id,
                   is_last_resort ? "would run only as the last resort" : "cannot run", node->name,
                   escape_line(verdict.why.front().text, quoting_clause_length)),
         formatted("duet why-not {} {}", item.id, node->name)});
    return true;
  }

  void finish() {
    std::ranges::stable_sort(model_.reasons, std::greater{}, &Finding::severity);
    model_.health = model_.reasons.empty() ? Health::ok : health_of(model_.reasons.front().severity);
    // These cause what is unknown or missing, and the status shows only the first reasons. The node's own fault leads.
    const bool is_host_the_cause =
        model_.health == Health::warning ||
        (model_.health == Health::unknown && std::ranges::contains(model_.nodes, true, &NodeStatus::unclean));
    for (const Code cause :
         {Code::fence_host_silent, Code::fencing_needs_person, Code::node_blocked, Code::node_cut_off}) {
      if (cause == Code::fence_host_silent && !is_host_the_cause) continue;
      const auto found = std::ranges::find(model_.reasons, cause, &Finding::code);
      if (found == model_.reasons.end()) continue;
      found->severity = model_.reasons.front().severity;
      std::rotate(model_.reasons.begin(), found, std::next(found));
    }
  }

  const ClusterView& view_;
  const Plan& plan_;
  StatusModel& model_;
  std::set<Reason> quoted_;  ///< causes that the reason of a service has told already
};

}  // namespace

Code inactive_code(const ItemStatus& item) {
  if (item.failed) return Code::resource_failed;
  if (item.role == RunState::starting) return Code::resource_starting;
  return item.role == RunState::unknown ? Code::resource_unknown : Code::resource_stopped;
}

std::string fencing_clause(const ClusterView& view, NodeId target) {
  const auto progress = std::find_if(view.fencing.begin(), view.fencing.end(),
                                     [&](const FencingProgress& p) { return p.target == target; });
  const ClusterOptions options = cluster_options(view.effective);
  if (progress == view.fencing.end()) {
    if (!options.stonith_enabled || is_stateless_pair(view.effective)) return "is unreachable";
    const NodeHost* host = cut_off(view) == nullptr ? silent_host_of(view, target) : nullptr;
    const bool is_alone = view.waiting_for_all && !view.quorate;
    return "is unreachable and not confirmed to be off" +
           (is_alone ? formatted(", and {} has booted alone", view.node_name) : "") +
           (host == nullptr ? "" : ": " + silent_host_text(host->address, view.effective.node_name(target)));
  }
  if (progress->attempts == 0 || progress->last_error.empty()) {
    const std::string state = progress->next_try_ms > 0
                                  ? "is unreachable; fencing starts in " + age_text(progress->next_try_ms + 999)
                                  : "is unreachable and is being fenced";
    return progress->step.empty() ? state : formatted("{} ({})", state, progress->step);
  }
  std::int64_t last = 0;
  for (const auto& event : view.state.fencing) {
    if (event.target == target) last = std::max(last, event.unix_ms);
  }
  const std::string when = last == 0 ? "last" : formatted("last {} ago", age_text(view.now_unix_ms - last));
  return formatted("is unreachable and could not be fenced ({} {}, {}: {})", progress->attempts,
                   progress->attempts == 1 ? "try" : "tries", when, escape_line(progress->last_error, clause_length));
}

std::string lost_node_clause(const ClusterView& view) {
  for (const auto& node : view.effective.nodes) {
    const auto state = view.state.nodes.find(node.id);
    if (state == view.state.nodes.end() || !state->second.unclean) continue;
    return formatted("{} {}", node.name, fencing_clause(view, node.id));
  }
  return {};
}

std::string stopped_reason(const ClusterView& view, const Plan& plan, std::string_view id) {
  return stopped_why(view, plan, id).text;
}

void judge_health(const ClusterView& view, const Plan& plan, StatusModel& model) {
  Judge{view, plan, model}.run();
}

}  // namespace duet
