// SPDX-License-Identifier: Apache-2.0
// S4: only for a cause that is still true. S7: a success is a success. S8: aimed at one boot.

#include <algorithm>
#include <optional>

#include "core/base/format.hpp"
#include "tests/checker/checkers.hpp"

namespace duet::checker {

namespace {

constexpr Duration observed_later = 1s;             // an observer's clock may start a little later
constexpr Duration silence = 30s - observed_later;  // S4(c)
constexpr Duration request_life = 600s;             // an administrator's request may have been tried for a while
constexpr Duration answer_life = 2s;                // S4(g): the device was asked now, not at some time
constexpr Duration told_within = 10s;               // a node hears of what another one has done, on a slow network too
/// A join may wait in a stream that has stalled. The other node knows of the stall when its next tick, sent within a
/// second by a timer that may be late, has been out for another one.
constexpr Duration stall_unseen = 2200ms;
constexpr Duration agent_killed_within = 200ms;

class TrueCause final : public Checker {
 public:
  explicit TrueCause(const ClusterModel& model) : Checker{"S4"}, model_{model} {}

  void on(Duration now, const TraceEvent& event) override {
    switch (event.kind) {
      case TraceKind::fence_cause:
        causes_[cause_key(event)] = std::string{event.get("target_boot")};
        return;
      case TraceKind::exec_end:
        if (event.get("status") != "voided" && event.get("status") != "cancelled") ended(now, event);
        return;
      case TraceKind::op_end:
        if (event.get("action") == "probe" && is_awaited(event)) end_failed_stop(now, event);
        return;
      case TraceKind::msg_recv:
        if (event.get("body") != "order" || target_of(event) != event.node) return;
        [[fallthrough]];
      case TraceKind::op_begin:
        if (event.get("action") == "probe") awaited_[event.boot][std::string{event.get("resource")}] = event.get("op");
        return;
      case TraceKind::dev_result:
        if (event.get("action") == "status")
          says_off_[event.boot] = {now, event.get("rc") == "2" && event.get("exact") != "no"};
        return;
      case TraceKind::config:
        configured(now, event);
        if (event.text.contains("startup_wait_ms"))
          startup_wait_ = std::chrono::milliseconds{number(event, "startup_wait_ms")};
        return;
      case TraceKind::pause:
        slept_[event.node] = now;
        return;
      case TraceKind::proc_exit:
        if (event.get("process") != "duetd") return;
        for (auto& [resource, probe] : awaited_[event.boot]) probe.clear();
        gone_[event.node] = silent_from(now, event.node);
        waiting_.erase(event.node);
        outside_.erase(event.node);
        return;
      case TraceKind::boot:
        outside_.erase(event.node);
        waiting_.erase(event.node);
        return;
      case TraceKind::view:
        if (!event.text.contains("members")) return;
        if (event.get("members").empty()) {
          outside_.try_emplace(event.node, now);
        } else {
          outside_.erase(event.node);
        }
        return;
      case TraceKind::admin_req:
        if (event.get("what") == "fence") {
          asked_[target_of(event)].push_back(now);
          if (target_of(event) != event.node) waiting_[event.node].emplace(event.get("client"));
        }
        if (event.get("what") == "dlm") dlm_asked_[event.boot] = now;
        return;
      case TraceKind::admin_resp:
        waiting_[event.node].erase(std::string{event.get("client")});
        return;
      case TraceKind::fence_done:
        if (event.get("result") == "ok" && event.get("cause_kind") == "administrator") answered(now, event);
        return;
      case TraceKind::power_off:
        return check_arrival(now, event);
      case TraceKind::join:  // a boot that left cleanly may come back: what was proved about it is over
        if (event.get("step") == "hello") returned_.insert(event.boot + std::string{event.get("member_boot")});
        return;
      case TraceKind::evidence:  // alone by evidence it multicasts nothing; a device may have lied
        returned_.erase(event.boot + std::string{event.get("target_boot")});
        dismissed_.try_emplace({event.boot, std::string{event.get("target_boot")}}, now);
        return;
      case TraceKind::fence_dispatch:
        return check(now, event);
      default:
        return;
    }
  }

 private:
  static const std::set<std::string_view>& closed_list() {
    static const std::set<std::string_view> kinds{"lost",    "stop_failed",   "silent", "resource_rule",
                                                  "startup", "administrator", "notice", "dlm"};
    return kinds;
  }

  void check(Duration now, const TraceEvent& event) {
    evaluated();
    const auto target = static_cast<NodeNumber>(number(event, "target"));
    const NodeModel& self = model_.node(event.node);
    const std::string_view kind = event.get("cause_kind");
    const auto wrong = [&](std::string_view what) {
      violated(now, formatted("n{} fences n{} ({}): {}", event.node, target, kind, what));
    };
    orders_for_loss_[event.node] = kind == "lost";
    const auto cause = causes_.find(cause_key(event));
    if (cause == causes_.end()) return wrong("no such cause");
    if (cause->second != event.get("target_boot")) return wrong("the cause names another boot");
    if (target == event.node) return wrong("itself");
    if (!closed_list().contains(kind)) return wrong("that is no reason to fence anybody");
    if (kind != "administrator" && !self.quorate) return wrong("without quorum");
    if (kind == "lost" && self.view.contains(target)) return wrong("it is in the view");
    const bool returned = returned_.contains(event.boot + cause->second);
    if (kind != "administrator" && !returned && model_.proved(event.node, target, cause->second)) {
      return wrong("it is known to be down");
    }
    const Duration heard = self.view.contains(target) ? now : self.with_peer_until;
    if (kind == "stop_failed" && !has_failed_stop(heard, cause->second))
      return wrong("no stop has failed in that boot");
    if (kind == "notice" && !says_off(now, event)) return wrong("its device does not say that it is off");
    if (kind == "resource_rule" && !failed_by_rule_.contains(std::string{event.get("target_boot")})) {
      return wrong("no operation with on-fail=fence has failed in that boot");
    }
    if (kind == "dlm" && !dlm_asks(heard, event.boot)) return wrong("DLM does not ask for it");
    if (kind == "silent" && !is_silent(now, target, event)) return wrong("its daemon was heard less than 30 s ago");
    if (kind == "startup" && now - self.quorate_changed < startup_wait_ - observed_later) {
      return wrong("too soon after quorum");
    }
    if (kind == "startup" && self.joined.contains(target)) return wrong("it is joined");
    if (kind == "administrator" && open_requests(now, target).empty()) return wrong("no administrator asked");
  }

  /// DLM's fencing request stays valid for 5 s after its last repetition, and corosync must then deliver its end.
  [[nodiscard]] bool dlm_asks(Duration at, const std::string& boot) const {
    return dlm_asked_.contains(boot) && at - dlm_asked_.at(boot) < 10s;
  }

  static NodeNumber target_of(const TraceEvent& event) { return static_cast<NodeNumber>(number(event, "target")); }

  std::vector<Duration>& open_requests(Duration now, NodeNumber target) {
    std::erase_if(asked_[target], [now](Duration at) { return now - at > request_life; });
    return asked_[target];
  }

  /// One request is good for one successful fencing.
  void answered(Duration now, const TraceEvent& done) {
    auto& open = open_requests(now, target_of(done));
    if (!open.empty()) open.erase(open.begin());
  }

  /// An agent that repeats its request must have been killed when the loss ended, unless an administrator waits for it.
  void check_arrival(Duration now, const TraceEvent& power_off) {
    const NodeNumber killer = 3 - power_off.node;
    if (number(power_off, "retried_ms") == 0 || !orders_for_loss_[killer] || !waiting_[killer].empty()) return;
    evaluated();
    const Duration arrived =
        now - std::chrono::milliseconds{number(power_off, "took_ms") - number(power_off, "retried_ms")};
    const NodeModel& self = model_.node(killer);
    if (self.view.contains(power_off.node) && arrived > self.view_at + agent_killed_within)
      violated(now, formatted("an order of n{} reaches its device after n{} has rejoined", killer, power_off.node));
  }

  void configured(Duration now, const TraceEvent& event) {
    for (auto& [rule, until] : rules_[event.node]) until = std::min(until, now + told_within);
    for (const std::string& rule : split(event.get("fences"), ',')) rules_[event.node][rule] = Duration::max();
  }

  [[nodiscard]] bool has_rule(Duration now, const std::string& rule) const {
    return std::ranges::any_of(rules_, [&](const auto& of_node) {
      const auto until = of_node.second.find(rule);
      return until != of_node.second.end() && now <= until->second;
    });
  }

  /// The device's own word, asked for before the first dispatch of this cause.
  [[nodiscard]] bool says_off(Duration now, const TraceEvent& event) {
    const auto& [at, off] = says_off_[event.boot];
    if (off && now - at <= answer_life) confirmed_.insert(cause_key(event));
    return confirmed_.contains(cause_key(event));
  }

  /// When that boot was last heard, or until a moment before. What has become of it behind a cut is not told.
  [[nodiscard]] bool has_failed_stop(Duration heard, const std::string& boot) const {
    const auto failed = failed_stops_.find(boot);
    if (failed == failed_stops_.end()) return false;
    return std::any_of(failed->second.begin(), failed->second.end(),
                       [&](const auto& stop) { return !stop.second || heard - *stop.second <= told_within; });
  }

  /// Nobody uses the result of a probe that has outlived its duetd, or that a later probe has replaced.
  [[nodiscard]] bool is_awaited(const TraceEvent& end) {
    const auto& probes = awaited_[end.boot];
    const auto latest = probes.find(std::string{end.get("resource")});
    return latest == probes.end() || latest->second == end.get("op");
  }

  void end_failed_stop(Duration now, const TraceEvent& end) {
    auto& stops = failed_stops_[end.boot];
    const auto stop = stops.find(std::string{end.get("resource")});
    if (stop != stops.end() && !stop->second && says_stopped(end)) stop->second = now;
  }

  /// Configured with on-fail=fence on either node, and not a success (7 is one for a probe only).
  void ended(Duration now, const TraceEvent& event) {
    const bool failed = event.get("status") != "done" || event.get("rc") != "0";
    if (event.get("action") != "probe") end_failed_stop(now, event);
    if (event.get("action") == "stop" && failed)
      failed_stops_[event.boot][std::string{event.get("resource")}] = std::nullopt;
    const std::string rule = formatted("{}/{}", event.get("resource"), event.get("action"));
    if (failed && has_rule(now, rule)) failed_by_rule_.insert(event.boot);
  }

  /// A duetd that ends as its machine wakes has said nothing since that fell asleep, and one that ends outside the
  /// process group nothing since it left.
  [[nodiscard]] Duration silent_from(Duration now, NodeNumber node) const {
    const auto slept = slept_.find(node);
    const bool wakes = slept != slept_.end() && now - model_.node(node).pause_changed < 100ms;
    const Duration since = wakes ? slept->second : now;
    const auto outside = outside_.find(node);
    return outside == outside_.end() ? since : std::min(since, outside->second);
  }

  [[nodiscard]] bool is_silent(Duration now, NodeNumber target, const TraceEvent& event) const {
    const NodeModel& peer = model_.node(target);
    if (model_.is_over(target, std::string{event.get("target_boot")})) return true;
    // Started a moment ago, and not in the view yet: nobody can have heard it.
    const auto gone = gone_.find(target);
    const bool unheard = now - peer.daemon_changed < stall_unseen && !model_.node(event.node).view.contains(target);
    if ((!peer.daemon || unheard) && gone != gone_.end() && now - gone->second >= silence) return true;
    const auto dismissed = dismissed_.find({peer.boot, event.boot});
    if (dismissed != dismissed_.end() && now - dismissed->second >= silence) return true;
    if (peer.paused && now - peer.pause_changed >= silence) return true;
    return !peer.daemon && now - peer.daemon_changed >= silence;
  }

  const ClusterModel& model_;
  std::map<std::string, std::map<std::string, std::string>> awaited_;  ///< by boot and resource: the latest probe
  Duration startup_wait_{120s};  ///< S4(e), unless the configuration has another one
  std::map<std::string, std::string> causes_;
  std::map<std::string, std::map<std::string, std::optional<Duration>>> failed_stops_;  ///< boot, resource: until when
  std::map<std::string, std::pair<Duration, bool>> says_off_;  ///< asker's boot: the last answer about the power state
  std::set<std::string> confirmed_;                            ///< causes of kind notice
  std::set<std::string> returned_;                             ///< who has heard a boot, and that boot
  std::map<NodeNumber, std::map<std::string, Duration>> rules_;  ///< "resource/action" with on-fail=fence: until when
  std::map<NodeNumber, bool> orders_for_loss_;                   ///< whether a node's last order was for a loss
  std::set<std::string> failed_by_rule_;
  std::map<std::pair<std::string, std::string>, Duration> dismissed_;  ///< boot that has evidence against a boot: since
  std::map<NodeNumber, std::vector<Duration>> asked_;
  std::map<NodeNumber, std::set<std::string>> waiting_;  ///< a node's clients that wait for the fencing of its peer
  std::map<std::string, Duration> dlm_asked_;            ///< by boot id: when DLM last asked for a fencing
  std::map<NodeNumber, Duration> gone_;                  ///< since when the last duetd that ended has been silent
  std::map<NodeNumber, Duration> slept_;                 ///< when the last pause began
  std::map<NodeNumber, Duration> outside_;  ///< since when the running duetd has been outside the process group
};

class RealSuccess final : public Checker {
 public:
  explicit RealSuccess(const ClusterModel& model) : Checker{"S7"}, model_{model} {}

  void on(Duration now, const TraceEvent& event) override {
    if (event.kind == TraceKind::fence_dispatch) {
      tries_[event.boot] = Try{cause_key(event), std::string{event.get("run")}, false, false};
    }
    if (event.kind == TraceKind::dev_result) answered(event);
    if (event.kind != TraceKind::fence_done || event.get("result") != "ok") return;
    evaluated();
    const auto target = static_cast<NodeNumber>(number(event, "target"));
    const std::string boot{event.get("target_boot")};
    if (!model_.is_over(target, boot) && !model_.lied_about(boot)) {
      violated(now, formatted("n{} calls the fencing of n{} a success, but that boot is running", event.node, target));
    } else if (const Try& last = tries_[event.boot]; last.cause != cause_key(event) || !last.done) {
      violated(now, formatted("n{} calls the fencing of n{} a success, but no device said so", event.node, target));
    } else if (!last.verified) {
      violated(now, formatted("n{} calls the fencing of n{} a success, but did not ask afterwards whether it is off",
                              event.node, target));
    }
  }

 private:
  /// The last order to a device. What an earlier one brings later is nobody's success.
  struct Try {
    std::string cause;
    std::string run;
    bool done = false;      ///< the agent of this run ended with 0
    bool verified = false;  ///< then the same device was asked, and said off
    std::string device = {};
    bool is_reset = false;
  };

  void answered(const TraceEvent& event) {
    Try& last = tries_[event.boot];
    if (event.get("action") == "status") {
      // Several supplies are asked once more at the end. One that no longer answers has not taken back its "off".
      if (event.get("rc") == "2" && event.get("device") == last.device) last.verified = last.done;
      if (event.get("rc") == "0" && !last.is_reset) last.verified = false;
    } else if (event.get("run") == last.run) {
      last.done = event.get("rc") == "0";
      last.device = event.get("device");
      // After a reset the machine is on again, so no query can confirm it. The boot must be over all the same.
      last.is_reset = event.get("action") == "reboot";
      if (last.is_reset) last.verified = last.done;
    }
  }

  const ClusterModel& model_;
  std::map<std::string, Try> tries_;  ///< by the boot that fences
};

class Aimed final : public Checker {
 public:
  explicit Aimed(const ClusterModel& model) : Checker{"S8"}, model_{model} {}

  void on(Duration now, const TraceEvent& event) override {
    if (event.kind == TraceKind::clean_leave) left_[event.boot] = {joining_.contains(event.boot)};
    if (event.kind == TraceKind::join) follow_join(event);
    const bool dispatched = event.kind == TraceKind::fence_dispatch;
    if (!dispatched && event.kind != TraceKind::fence_done && event.kind != TraceKind::evidence) return;
    const auto target = static_cast<NodeNumber>(number(event, "target"));
    const std::string boot{event.get("target_boot")};
    if (event.kind == TraceKind::fence_done && event.get("result") == "ok") fenced_.insert(boot);
    if (dispatched) {
      evaluated();
      const auto& joined = model_.node(event.node).joined;
      const auto now_in = joined.find(target);
      if (now_in != joined.end() && now_in->second != boot) {
        violated(now, formatted("n{} fences n{} for boot {}, but another boot of it is joined", event.node, target,
                                model_.age(target, boot)));
      }
      const auto& greeted = model_.node(event.node).greeted;
      const auto hello = greeted.find(target);
      if (hello != greeted.end() && model_.age(target, hello->second) > model_.age(target, boot)) {
        violated(now, formatted("n{} fences n{} for boot {}, and has heard a later one", event.node, target,
                                model_.age(target, boot)));
      }
    }
    if (event.kind == TraceKind::evidence && target != event.node) check(now, event, target, boot);
  }

 private:
  struct Leave {
    bool while_joining = false;          ///< the end of that join is no return; a later join has a hello of its own
    std::set<NodeNumber> rejoined = {};  ///< the nodes that have seen the boot join since
  };

  void follow_join(const TraceEvent& event) {
    const std::string boot{event.get("member_boot")};
    const auto left = left_.find(boot);
    if (event.get("step") == "hello") {
      joining_.insert(boot);
      if (left != left_.end()) left->second.while_joining = false;
    }
    if (event.get("step") != "joined") return;
    if (event.boot != boot) joining_.erase(boot);  // the boot can see the end first, and leave before its peer does
    if (left == left_.end() || left->second.while_joining) return;
    // A boot that joins alone starts nothing, and its peer cannot know of that join.
    left->second.rejoined.insert(event.node);
    if (left->second.rejoined.size() == 2) left_.erase(left);
  }

  /// What a record claims is true of exactly this boot.
  void check(Duration now, const TraceEvent& event, NodeNumber target, const std::string& boot) {
    evaluated();
    const std::string_view kind = event.get("evidence_kind");
    const auto wrong = [&](std::string_view what) {
      violated(now, formatted("n{} records {} against boot {} of n{}: {}", event.node, kind, model_.age(target, boot),
                              target, what));
    };
    if (kind == "E3" && !fenced_.contains(boot)) return wrong("no fencing of this boot has succeeded");
    if (kind == "E5" && !left_.contains(boot)) return wrong("this boot has not left cleanly since its last join");
    if (kind == "E7" && model_.recorded(event.node, target).contains(boot)) return wrong("its join is recorded");
    const bool must_be_over = kind == "E3" || kind == "E4" || kind == "E6";
    if (must_be_over && !model_.is_over(target, boot) && !model_.lied_about(boot)) wrong("this boot is running");
  }

  const ClusterModel& model_;
  std::set<std::string> fenced_;
  std::set<std::string> joining_;
  std::map<std::string, Leave> left_;  ///< by boot
};

}  // namespace

void add_fencing_checkers(Checkers& all, const ClusterModel& model) {
  all.push_back(std::make_unique<TrueCause>(model));
  all.push_back(std::make_unique<RealSuccess>(model));
  all.push_back(std::make_unique<Aimed>(model));
}

}  // namespace duet::checker
