// SPDX-License-Identifier: Apache-2.0
// S21: what an administrator is told is true. "Done" means that this very change is committed, after everything that
// was done before he asked; "failed" that it never is; "unchanged" is said of a configuration that has all of that.
// Requests carry "#NUMBER" in their words, the number of the client.

#include <algorithm>

#include "core/base/format.hpp"
#include "tests/checker/checkers.hpp"

namespace duet::checker {

namespace {

/// "update #3; standby #5 (given on n1 ...)": 3 and 5.
std::set<std::string> requests_in(std::string_view words) {
  std::set<std::string> all;
  for (auto at = words.find('#'); at != std::string_view::npos; at = words.find('#', at + 1)) {
    const auto end = words.find_first_not_of("0123456789", at + 1);
    all.insert(std::string{words.substr(at + 1, end == std::string_view::npos ? end : end - at - 1)});
  }
  return all;
}

std::string position_text(const TraceEvent& event) {
  return formatted("{}.{}", event.get("epoch"), event.get("index"));
}

class Promises final : public Checker {
 public:
  explicit Promises(const ClusterModel& model) : Checker{"S21"}, model_{model} {}

  void on(Duration now, const TraceEvent& event) override {
    const std::string client{event.get("client")};
    switch (event.kind) {
      case TraceKind::commit_durable:
        return durable(now, event);
      case TraceKind::boot:
        running_[event.node] = event.boot;
        return;
      case TraceKind::power_off:
        running_.erase(event.node);
        [[fallthrough]];
      case TraceKind::proc_exit:
      case TraceKind::fence_done:
      case TraceKind::fence_cancel:
        ordered_off_.erase(event.node);
        return;
      case TraceKind::fence_dispatch:
        ordered_off_[event.node] = event.get("target_boot");
        return;
      case TraceKind::admin_req:
        if (event.get("what") == "fence") to_fence_[client] = fenced_by(event);
        if (event.get("what") == "adopt" || event.get("what") == "confirm") newest_ = 0;  // another branch may count
        asked_[client] = newest_;
        return;
      case TraceKind::admin_resp:
        return answered(now, event, client);
      case TraceKind::store_load:  // what was done while the other node was down is gone with the disk
        if (!event.text.contains("damaged") || entries_to_[3 - event.node] >= newest_) return;
        asked_.clear();
        newest_ = 0;
        return;
      case TraceKind::evidence:  // both nodes may go on alone (O1): each has commits of its own
        if (!model_.lied_about(std::string{event.get("target_boot")})) return;
        branches_ = true;
        met_ = false;
        return;
      case TraceKind::join:
        met_ = met_ || event.get("step") == "snapshot";
        return;
      case TraceKind::expect:
        if (event.get("rule") != id()) return;
        evaluated();
        if (event.get("what") == "false") violated(now, formatted("not so: {}", event.get("why")));
        return;
      default:
        return;
    }
  }

 private:
  void durable(Duration now, const TraceEvent& event) {
    const std::string hash{event.get("hash")};
    if (event.get("step") == "entry") {
      entries_[hash] = requests_in(event.get("command"));
      entries_to_[event.node] = number(event, "index");
      for (const std::string& request : entries_[hash]) stored_.insert({request, position_text(event)});
    }
    if (event.get("step") != "committed") return;
    if (branches_ && met_ && model_.node(1).disk.committed == model_.node(2).disk.committed) {  // one chain again
      branches_ = false;
      asked_.clear();
      newest_ = 0;
    }
    for (const std::string& request : entries_[hash]) {
      committed_[request] = number(event, "index");
      if (refused_.contains(request)) {
        violated(now, formatted("request {} was answered with \"failed\", and is committed now", request));
      }
    }
  }

  using Machine = std::pair<NodeNumber, std::string>;  ///< and its boot; none: it is off

  [[nodiscard]] Machine fenced_by(const TraceEvent& event) const {
    const auto target = static_cast<NodeNumber>(number(event, "target"));
    // A request during a power-off shares its result, also if the machine has already come up again unheard.
    if (const auto order = ordered_off_.find(event.node); order != ordered_off_.end() && event.node != target)
      return {target, order->second};
    const auto boot = running_.find(target);
    return {target, boot == running_.end() ? "" : boot->second};
  }

  /// "Fenced" means that the boot of that time is over.
  void fenced(Duration now, const TraceEvent& event, const std::string& client) {
    const auto asked = to_fence_.find(client);
    if (asked == to_fence_.end() || event.get("result") != "ok" || event.text.contains("code")) return;
    evaluated();
    const auto& [target, boot] = asked->second;
    const auto still = running_.find(target);
    if (still == running_.end() || still->second != boot || model_.lied_about(boot)) return;
    violated(now, formatted("request {} is answered with \"done\", and n{} was not fenced", client, target));
  }

  void answered(Duration now, const TraceEvent& event, const std::string& client) {
    if (event.get("what") == "fence") fenced(now, event, client);
    if (event.get("what") != "edit") return;
    evaluated();
    if (event.get("result") == "failed") {
      refused_.insert(client);
      if (committed_.contains(client)) {
        violated(now, formatted("request {} is answered with \"failed\", and was committed", client));
      }
    }
    if (event.get("result") != "ok" || event.text.contains("local")) return;  // an emergency change is no commit (S3b)
    if (event.get("code") == "unchanged") return unchanged(now, client, number(event, "index"));
    if (!stored_.contains({client, position_text(event)})) {
      violated(now, formatted("request {} is answered with \"done\", and commit {} is not that request", client,
                              position_text(event)));
    }
    if (branches_) return;
    const std::uint64_t index = number(event, "index");
    if (index <= asked_[client]) {
      violated(now, formatted("request {} is commit {}, but commit {} was done before it was asked", client, index,
                              asked_[client]));
    }
    newest_ = std::max(newest_, index);
  }

  void unchanged(Duration now, const std::string& client, std::uint64_t index) {
    if (branches_ || index >= asked_[client]) return;
    violated(now, formatted("request {} is \"unchanged\" by commit {}, but commit {} was done before it was asked",
                            client, index, asked_[client]));
  }

  const ClusterModel& model_;
  std::map<std::string, std::set<std::string>> entries_;  ///< hash -> requests
  std::map<std::string, std::uint64_t> committed_;        ///< request -> index
  std::set<std::pair<std::string, std::string>> stored_;  ///< request, and position of an entry with it on some disk
  std::set<std::string> refused_;
  std::map<std::string, std::uint64_t> asked_;  ///< request -> newest commit that was acknowledged by then
  std::uint64_t newest_ = 0;
  bool branches_ = false;                           ///< because a fence device has lied
  bool met_ = false;                                ///< since then; apart they may both commit what both had prepared
  std::map<NodeNumber, std::uint64_t> entries_to_;  ///< index of the newest entry on each disk
  std::map<NodeNumber, std::string> running_;       ///< boots
  std::map<NodeNumber, std::string> ordered_off_;   ///< the boot that each node is powering off
  std::map<std::string, Machine> to_fence_;         ///< by request
};

}  // namespace

void add_promise_checker(Checkers& all, const ClusterModel& model) {
  all.push_back(std::make_unique<Promises>(model));
}

}  // namespace duet::checker
