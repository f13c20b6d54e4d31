// SPDX-License-Identifier: Apache-2.0
// S15: a message that cannot be read changes nothing. S17: nothing is done together with a duetd of another major
// version, or of a release below the floor.

#include <algorithm>

#include "core/base/format.hpp"
#include "tests/checker/checkers.hpp"

namespace duet::checker {

namespace {

constexpr Duration window = 10s;    // SEC-CPG 4: the third one in this time
constexpr std::size_t blocks = 3;   // blocks its sender, which is an effect
constexpr Duration under_way = 2s;  // what was said before the version changed

class UnreadableInput final : public Checker {
 public:
  UnreadableInput() : Checker{"S15"} {}

  void on(Duration now, const TraceEvent& event) override {
    if (event.kind == TraceKind::proc_start && event.get("process") == "duetd") lately_.erase(event.node);
    if (event.kind != TraceKind::msg_reject || !event.text.contains("unreadable")) return;
    evaluated();
    auto& lately = lately_[event.node];
    std::erase_if(lately, [&](Duration at) { return now - at > window; });
    lately.push_back(now);
    if (lately.size() >= blocks || event.get("effect") == "none") return;
    violated(now, formatted("a message of n{} that n{} could not read has changed its state", event.get("from"),
                            event.node));
  }

 private:
  std::map<NodeNumber, std::vector<Duration>> lately_;
};

class OtherVersion final : public Checker {
 public:
  OtherVersion() : Checker{"S17"} {}

  void on(Duration now, const TraceEvent& event) override {
    if (event.kind == TraceKind::proc_start && event.get("process") == "duetd") {
      if (event.get("version") != version_[event.node]) changed_ = now;
      version_[event.node] = event.get("version");
    }
    if (event.kind == TraceKind::msg_send) sent_by_[origin(event)] = version_[event.node];
    if (event.kind == TraceKind::commit_propose && version_[1] == version_[2]) proposed_.emplace(event.get("hash"));
    if (version_[1] == version_[2] || now - changed_ < under_way) return;
    evaluated();
    const bool joins =
        event.kind == TraceKind::join && event.get("step") == "joined" && number(event, "member") != event.node;
    // The messages of a release below the floor can be read; the core drops them only after they are traced.
    const bool unreadable = version_[1] == "next" || version_[2] == "next";
    // A slow network may still deliver the consent of the duetd before.
    const bool commits = event.kind == TraceKind::commit_ack && event.get("mode") == "joined" &&
                         !(unreadable && proposed_.contains(std::string{event.get("hash")}));
    const bool obeys = unreadable && event.kind == TraceKind::msg_recv && number(event, "sender") != event.node &&
                       !is_of_own_version(event);
    if (!joins && !commits && !obeys) return;
    violated(now, formatted("n{} goes along with a duetd of a version that it must refuse ({})", event.node,
                            to_string(event.kind)));
  }

 private:
  using Origin = std::pair<std::string, std::uint64_t>;  ///< boot and stream epoch
  static Origin origin(const TraceEvent& event) {
    return {std::string{event.get("sender_boot")}, number(event, "epoch")};
  }
  /// A corosync that stood still passes on what the duetd before the upgrade had said.
  bool is_of_own_version(const TraceEvent& message) {
    const auto sent = sent_by_.find(origin(message));
    return sent != sent_by_.end() && sent->second == version_[message.node];
  }

  std::map<NodeNumber, std::string> version_;  ///< empty: one that can join
  std::map<Origin, std::string> sent_by_;
  std::set<std::string> proposed_;  ///< the hashes of what nodes of one version have proposed
  Duration changed_{0};
};

}  // namespace

void add_refusal_checkers(Checkers& all) {
  all.push_back(std::make_unique<UnreadableInput>());
  all.push_back(std::make_unique<OtherVersion>());
}

}  // namespace duet::checker
