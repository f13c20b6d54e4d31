// SPDX-License-Identifier: Apache-2.0
// See trust.hpp.
#include "core/node/base/trust.hpp"

#include <algorithm>

#include "core/base/invariant.hpp"
#include "core/base/limits.hpp"
#include "core/base/mutant.hpp"
#include "core/replica/membership.hpp"

namespace duet::node {

namespace {

constexpr std::size_t incarnations_remembered = 8;  ///< more than can start while a message is on its way

}  // namespace

bool MessageFilter::admit(const StreamMessage& message) {
  const auto has_sender = [&](const std::vector<Node>& nodes) {
    return std::ranges::contains(nodes, message.sender, &Node::id);
  };
  if (message.sender != self() && !has_sender(config_.committed().nodes) && !has_sender(step_.identity().nodes)) {
    reject(message, "a node that does not belong to this cluster");
    return false;
  }
  const bool passes = (mutant::active("M17") && std::holds_alternative<Order>(message.body)) ||
                      (mutant::active("PM2") && std::holds_alternative<OpResult>(message.body));
  if (!is_duplicate(message) || passes) return true;
  reject(message, "a message that has come already");
  return false;
}

/// Tracked for each incarnation, so that a copy from an earlier one does not erase how far the current one is.
bool MessageFilter::is_duplicate(const StreamMessage& message) {
  std::vector<Newest>& known = newest_[message.sender];
  const auto last = std::ranges::find(known, message.incarnation, &Newest::incarnation);
  if (last != known.end() && message.sequence <= last->sequence) return true;
  if (last != known.end()) known.erase(last);
  if (known.size() == incarnations_remembered) known.erase(known.begin());
  known.push_back({message.incarnation, message.sequence});
  return false;
}

bool MessageFilter::is_current(const StreamMessage& message) {
  const char* reason = reason_to_reject(message);
  if (reason != nullptr) reject(message, reason);
  return reason == nullptr;
}

const char* MessageFilter::reason_to_reject(const StreamMessage& message) {
  const NodeState& sender = state_.node(message.sender);
  const bool from_peer = message.sender != self();
  if (blocked_.contains(message.sender)) return "the sender is blocked";
  if (channel_.is_solo() && from_peer) return "the sender is down by evidence";
  // These two have no common epoch with this node.
  if (std::holds_alternative<Hello>(message.body) || std::holds_alternative<JoinRefused>(message.body)) {
    return message.ring == view_.ring() && view_.in_group(message.sender) ? nullptr : "hello of another view";
  }
  if (channel_.awaits_hellos()) {
    if (from_peer) return "the sender has not said hello in this view";
    // In a new ring of the same two nodes the peer still counts as a member, and it rejects this message.
    const bool changes_state = !std::holds_alternative<Tick>(message.body) && !mutant::active("PM12");
    if (changes_state && present_nodes(state_).size() > 1) return "the other node has not said hello in this view";
  }
  if (mutant::active("PM1")) return nullptr;
  if (message.incarnation != sender.incarnation) return "an incarnation that is not current";
  if (sender.evidence && sender.evidence->boot == message.incarnation.boot) return "the sender is down by evidence";
  return message.epoch == state_.stream_epoch ? nullptr : "an older stream epoch";
}

void MessageFilter::reject(const StreamMessage& message, const std::string& why) {
  const bool operation = std::holds_alternative<Order>(message.body) || std::holds_alternative<OpResult>(message.body);
  step_.trace(
      TraceKind::msg_reject,
      {{"from", std::to_string(message.sender.get())}, {"of", operation ? "operation" : "other"}, {"why", why}});
}

bool MessageFilter::count_unreadable(NodeId sender) {
  if (sender == self() || blocked_.contains(sender)) return false;
  auto& times = unreadable_[sender];
  std::erase_if(times, [this](Instant at) { return now() - at > limits::refused_window; });
  times.push_back(now());
  return times.size() >= limits::refused_messages;
}

bool MessageFilter::had_unreadable_in_this_view(NodeId sender) const {
  const auto times = unreadable_.find(sender);
  return times != unreadable_.end() && times->second.back() >= view_.group_changed_at();
}

void MessageFilter::block(NodeId node, Block block) {
  step_.log(Level::error, block.text);
  unreadable_.erase(node);
  blocked_.insert_or_assign(node, std::move(block));
  step_.status_changed();
}

ViewChanged MessageFilter::without_blocked(const ViewChanged& view) {
  const auto is_gone = [&](const auto& item) {
    return !std::ranges::contains(view.members, item.first) ||
           std::ranges::contains(view.left, item.first, &ViewChanged::Left::node) ||
           std::ranges::contains(view.joined, item.first);
  };
  // Its silence was this node's choice until now, so a duetd that is being restarted gets its full time.
  if (std::erase_if(blocked_, is_gone) > 0) peer_.restart_absence();
  std::erase_if(unreadable_, is_gone);
  ViewChanged filtered = view;
  std::erase_if(filtered.members, [this](NodeId node) { return blocked_.contains(node); });
  return filtered;
}

void MessageFilter::unblock_all() {
  blocked_.clear();
  unreadable_.clear();
}

bool MessageFilter::lifts_block(const StreamMessage& message) const {
  const auto found = blocked_.find(message.sender);
  return std::holds_alternative<Hello>(message.body) && found != blocked_.end() && found->second.by == message.sender;
}

void MessageFilter::check() const {
  for (const auto& [node, block] : blocked_) DUET_INVARIANT(!view_.in_group(node));
  for (const auto& [node, times] : unreadable_) DUET_INVARIANT(!times.empty() && !blocked_.contains(node));
}

}  // namespace duet::node
