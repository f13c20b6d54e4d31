// SPDX-License-Identifier: Apache-2.0
// S23: between two cleanups, a resource whose stop has failed has each node fenced at most once, and is not started on
// that node while the other one is known to be able to run it: it has started it, and nothing has befallen it since.
// Exempt: the fencing node has lost its duetd, or its store, before the ledger had the cause.

#include <map>
#include <set>

#include "core/base/format.hpp"
#include "tests/checker/checkers.hpp"

namespace duet::checker {

namespace {

/// A request is answered within 30 s (L8), so one of that age may still take effect.
constexpr Duration request_lasts = 31s;

class OneFencingPerResource final : public Checker {
 public:
  OneFencingPerResource() : Checker{"S23"} {}

  /// A short run may see no stop fail.
  [[nodiscard]] bool needs_whole_runs() const override { return true; }

  void on(Duration now, const TraceEvent& event) override {
    const Place place{std::string{event.get("resource")}, event.node};
    follow_ability(event, place);
    switch (event.kind) {
      case TraceKind::op_end:
        if (says_stopped(event)) {
          failed_stops_[event.boot].erase(place.first);
        } else if (event.get("action") == "stop" && event.get("status") != "voided") {
          failed_stops_[event.boot].insert(place.first);
        }
        return;
      case TraceKind::op_begin:
        return before_operation(now, event, place);
      case TraceKind::fence_done:
        return after_fencing(now, event);
      case TraceKind::admin_req:
        return forgive(now, event);
      default:
        return follow_ledger(event);
    }
  }

 private:
  struct Charge {
    NodeNumber fencer = 0;
    bool durable = false;
  };

  /// Tracks which node can run which resource. Any failure counts, because groups and colocations propagate its ban.
  void follow_ability(const TraceEvent& event, const Place& place) {
    const bool has_ended = event.kind == TraceKind::op_end;
    const bool is_good = event.get("status") == "done" && (event.get("rc") == "0" || event.get("rc") == "8");
    if (has_ended && is_good && event.get("action") == "start" && !failed_on_.contains(event.node)) able_.insert(place);
    const bool is_recurring = event.kind == TraceKind::exec_end && event.get("action") == "monitor";
    const bool has_failed = (has_ended || is_recurring) && !is_good && !says_stopped(event);
    const bool is_leaving = event.kind == TraceKind::msg_send && event.get("body") == "leave_wanted";
    if (has_failed) failed_on_.insert(event.node);
    if (event.kind == TraceKind::admin_req && event.get("what") == "action") failed_on_.clear();
    const auto befalls = [this](NodeNumber node) {
      std::erase_if(able_, [node](const Place& one) { return one.second == node; });
    };
    if (has_failed || is_leaving || event.kind == TraceKind::proc_exit || event.kind == TraceKind::power_off ||
        event.kind == TraceKind::clean_leave)
      befalls(event.node);
    if (event.kind == TraceKind::fence_cause) befalls(3 - event.node);
    // The effect of a delayed fault concerns one node, whose exit or power-off follows in the trace.
    if (event.kind == TraceKind::fault && event.get("fault") != "delayed-effect") able_.clear();
  }

  void before_operation(Duration now, const TraceEvent& event, const Place& place) {
    const auto charge = charged_.find(place);
    if (charge == charged_.end()) return;
    evaluated();
    // A node cannot know why it was fenced until it has joined its peer again.
    if (event.get("action") == "start" && event.get("mode") == "normal" && informed_.contains(event.node) &&
        able_.contains({place.first, 3 - event.node})) {
      violated(now, formatted("n{} starts {}, which had it fenced", event.node, place.first));
    }
  }

  void after_fencing(Duration now, const TraceEvent& event) {
    if (event.get("result") != "ok" || event.get("cause_kind") != "stop_failed") return;
    evaluated();
    const auto target = static_cast<NodeNumber>(number(event, "target"));
    const std::set<std::string>& failed = failed_stops_[std::string{event.get("target_boot")}];
    std::set<std::string> fresh;
    for (const std::string& resource : failed) {
      if (!charged_.contains({resource, target})) fresh.insert(resource);
    }
    if (fresh.empty() && !failed.empty()) {
      violated(now, formatted("n{} is fenced a second time for {}", target, *failed.begin()));
    }
    // If several stops failed, the fencing node may have known of only one, so no resource is charged.
    if (fresh.size() == 1 && now > forgiven_until_) charged_[{*fresh.begin(), target}] = {event.node, false};
    informed_.erase(target);
  }

  /// Clears the charges after a cleanup, or after a change that may delete the resource or make it unmanaged.
  void forgive(Duration now, const TraceEvent& request) {
    if (request.get("what") == "fence") return;
    charged_.clear();
    forgiven_until_ = now + request_lasts;
  }

  void follow_ledger(const TraceEvent& event) {
    if (event.kind == TraceKind::commit_durable && event.get("step") == "caused_fencing") {
      const auto target = static_cast<NodeNumber>(number(event, "target"));
      const auto charge = charged_.find({std::string{event.get("resource")}, target});
      if (charge != charged_.end() && charge->second.fencer == event.node) charge->second.durable = true;
    }
    if (event.kind == TraceKind::join && event.get("step") == "joined" && number(event, "member") != event.node) {
      informed_.insert(1);
      informed_.insert(2);
    }
    if (event.kind != TraceKind::store_load) return;
    informed_.erase(event.node);
    const bool damaged = event.text.contains("damaged");
    std::erase_if(charged_, [&](const auto& item) {
      return item.second.fencer == event.node && (damaged || !item.second.durable);
    });
  }

  std::map<std::string, std::set<std::string>> failed_stops_;  ///< by boot
  std::map<Place, Charge> charged_;
  std::set<Place> able_;
  std::set<NodeNumber> failed_on_;  ///< nodes with a failure since the last cleanup
  std::set<NodeNumber> informed_;
  Duration forgiven_until_{-1};
};

}  // namespace

void add_cause_checker(Checkers& all) {
  all.push_back(std::make_unique<OneFencingPerResource>());
}

}  // namespace duet::checker
