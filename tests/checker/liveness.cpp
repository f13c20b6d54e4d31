// SPDX-License-Identifier: Apache-2.0
// L1, L3 - L7, L10 - L12, L14: whoever drives the run (simulator, lab script) says with an `expect` event at which
// moment a bound is over and what must be true then; the checker compares with the truth of the trace.

#include <algorithm>
#include <optional>

#include "core/base/format.hpp"
#include "tests/checker/checkers.hpp"

namespace duet::checker {

namespace {

constexpr Duration answer_bound = 31s;  // L8: 30 s, and the way there and back
constexpr Duration fence_bound = 700s;  // the administrator waits for the fencing itself

class Bound final : public Checker {
 public:
  Bound(std::string rule, const ClusterModel& model) : Checker{std::move(rule)}, model_{model} {}

  void on(Duration now, const TraceEvent& event) override {
    watch(now, event);
    if (event.kind != TraceKind::expect || event.get("rule") != id()) return;
    evaluated();
    const std::string_view what = event.get("what");
    if (what == "running") return running(now, event);
    if (what == "stopped") return stopped(now, event);
    if (what == "joined") return joined(now);
    if (what == "same_config") return same_config(now);
    if (what == "quiet") return quiet(now, event);
    if (what == "idle") return idle(now);
    if (what == "false") return violated(now, formatted("not so: {}", event.get("why")));
    if (what != "true") violated(now, formatted("nobody knows how to check \"{}\"", what));
  }

 private:
  void watch(Duration now, const TraceEvent& event) {
    const auto resource = [&] { return std::string{event.get("resource")}; };
    switch (event.kind) {
      case TraceKind::truth_up:
        change_ = {now, resource(), "came up on", event.node};
        return;
      case TraceKind::truth_down:
        change_ = {now, resource(), "went down on", event.node};
        return;
      case TraceKind::fence_dispatch:
        change_ = {now, "a fencing", "was begun by", event.node};
        return;
      case TraceKind::exec_begin:
        if (event.get("interval_ms").empty()) open_.insert({event.node, resource()});
        return;
      case TraceKind::exec_end:
        if (event.get("interval_ms").empty()) open_.erase({event.node, resource()});
        return;
      case TraceKind::boot:
        std::erase_if(open_, [&](const auto& entry) { return entry.first == event.node; });
        return;
      default:
        return;
    }
  }

  void running(Duration now, const TraceEvent& event) {
    const std::string resource{event.get("resource")};
    const auto count = std::ranges::count_if(split(event.get("nodes"), ','), [&](const std::string& node) {
      return model_.is_up(resource, static_cast<NodeNumber>(std::stoul(node)));
    });
    const std::uint64_t wanted = event.text.contains("instances") ? number(event, "instances") : 1;
    if (static_cast<std::uint64_t>(count) == wanted) return;
    violated(now, formatted("{} should run on {} of n{}, it runs on {}", resource, wanted, event.get("nodes"), count));
  }

  void stopped(Duration now, const TraceEvent& event) {
    const std::string resource{event.get("resource")};
    for (const NodeNumber node : {1U, 2U}) {
      if (model_.is_up(resource, node))
        return violated(now, formatted("{} should be stopped, it is up on n{}", resource, node));
    }
  }

  /// The join of one of them, the later one, is complete on both, in the view that both are in.
  void joined(Duration now) {
    for (const NodeNumber node : {1U, 2U}) {
      if (!model_.node(node).daemon) return violated(now, formatted("n{} has no daemon", node));
      if (model_.node(node).view.size() != 2) return violated(now, formatted("n{} is alone in its view", node));
    }
    const auto complete = [&](NodeNumber member) {
      return std::all_of(std::begin(both_), std::end(both_), [&](NodeNumber node) {
        const auto& done = model_.node(node).joined;
        const auto found = done.find(member);
        return found != done.end() && found->second == model_.node(member).boot;
      });
    };
    if (!complete(1) && !complete(2)) violated(now, "neither node has joined the other");
  }

  void idle(Duration now) {
    if (open_.empty()) return;
    violated(now, formatted("an operation of {} still runs on n{}", open_.begin()->second, open_.begin()->first));
  }

  void same_config(Duration now) {
    const std::string& first = model_.node(1).disk.committed;
    if (first.empty() || first != model_.node(2).disk.committed)
      violated(now, "the nodes have not the same configuration");
  }

  void quiet(Duration now, const TraceEvent& event) {
    const Duration since{static_cast<std::int64_t>(number(event, "since_ns"))};
    if (!change_ || change_->at < since) return;
    violated(now,
             formatted("nothing should have happened, but {} {} n{}", change_->subject, change_->what, change_->node));
  }

  struct Change {
    Duration at;
    std::string subject;
    std::string_view what;
    NodeNumber node;
  };
  static constexpr NodeNumber both_[] = {1, 2};
  const ClusterModel& model_;
  std::optional<Change> change_;  ///< the newest
  std::set<std::pair<NodeNumber, std::string>> open_;
};

/// L8: every request is answered in time, unless the node was stopped meanwhile. A duetd that stands still answers
/// afterwards, or its watchdog ends it.
class Answered final : public Checker {
 public:
  Answered() : Checker{"L8"} {}

  [[nodiscard]] bool wants_digests() const override { return true; }
  void on(Duration now, const TraceEvent& event) override {
    if (event.kind == TraceKind::expect && event.get("rule") == id()) {
      evaluated();
      if (event.get("what") == "false") violated(now, formatted("not so: {}", event.get("why")));
    }
    if (event.kind == TraceKind::pause || event.kind == TraceKind::power_off) {
      std::erase_if(open_, [&](const auto& entry) { return entry.second.node == event.node; });
    }
    if (event.kind == TraceKind::fault && event.get("fault") == "stall-duetd") {
      const NodeNumber stalled = event.get("target") == "n2" ? 2 : 1;
      stalled_until_[stalled] = std::min<Duration>(now + watchdog, fault_end(now, event));
      for (auto& [id, question] : open_) {
        if (question.node == stalled) question.until += watchdog;
      }
    }
    if (event.kind == TraceKind::admin_req) {
      const Duration bound = event.get("what") == "fence" ? fence_bound : answer_bound;
      const Duration heard = std::max(now, stalled_until_[event.node]);
      open_[std::string{event.get("client")}] = Question{event.node, heard + bound, std::string{event.get("command")}};
    }
    if (event.kind == TraceKind::admin_resp) {
      evaluated();
      open_.erase(std::string{event.get("client")});
    }
    for (const auto& [id, question] : open_) {
      if (now > question.until)
        return violated(now, formatted("no answer to \"{}\" on n{}", question.command, question.node));
    }
  }

 private:
  struct Question {
    NodeNumber node = 0;
    Duration until{0};
    std::string command;
  };
  static constexpr Duration watchdog = 10s;
  std::map<std::string, Question> open_;
  std::map<NodeNumber, Duration> stalled_until_;
};

}  // namespace

void add_liveness_checkers(Checkers& all, const ClusterModel& model) {
  for (const char* rule : {"L1", "L3", "L4", "L5", "L6", "L7", "L10", "L11", "L12", "L14"}) {
    all.push_back(std::make_unique<Bound>(rule, model));
  }
  all.push_back(std::make_unique<Answered>());
}

}  // namespace duet::checker
