// SPDX-License-Identifier: Apache-2.0
// See request_table.hpp.
#include "core/node/config/request_table.hpp"

#include "core/base/digest.hpp"
#include "core/base/format.hpp"
#include "core/base/invariant.hpp"
#include "core/node/config/large_proposals.hpp"
#include "core/node/config/provisional_standby.hpp"
#include "core/replica/membership.hpp"

namespace duet::node {

namespace {

Error unknown_result(const char* why) {
  return {Errc::unknown_result, "result unknown: the change was sent, but not confirmed", why, "duet history"};
}

}  // namespace

RequestTable::Waiting* RequestTable::find(std::uint64_t number) {
  const auto found = waiting_.find(number);
  return found == waiting_.end() ? nullptr : &found->second;
}

void RequestTable::add(ClientId client, const AdminRequest& request) {
  waiting_.emplace(take_number(), Waiting{client, request, now() + answer_within, false, false, {}, {}});
}

bool RequestTable::may_propose_unattended() const {
  return acting_coordinator(state_) == self() && may_commit();
}

void RequestTable::propose_unattended(std::string command, std::vector<ConfigEdit> edits, Verdict verdict) {
  AdminRequest request;
  request.author = formatted("duetd@{}", step_.identity().name);
  request.command = std::move(command);
  request.unix_ms = step_.wall().unix_ms;
  request.body = std::move(edits);
  request.verdict = verdict;
  request.based_on = config_.entry().position;
  propose(take_number(), request);
}

bool RequestTable::propose(std::uint64_t number, const AdminRequest& request) {
  if (!channel_.can_send()) return false;
  auto messages = messages_for({number, request});
  if (!messages) {  // a client's request has been checked for this
    step_.log(Level::warning, messages.error().what);
    return false;
  }
  for (StreamBody& message : *messages) channel_.send(std::move(message));
  return true;
}

void RequestTable::poll() {
  for (auto item = waiting_.begin(); item != waiting_.end();) {
    item = advance(item->first, item->second) ? waiting_.erase(item) : std::next(item);
  }
}

bool RequestTable::advance(std::uint64_t number, Waiting& waiting) {
  const bool under_way = waiting.sent || waiting.accepted;
  if (now() >= waiting.deadline) {
    step_.log(Level::warning, formatted("request {} was not answered in time", number));
    answer_error(waiting.client,
                 under_way ? unknown_result("the other node did not confirm it in time")
                           : Error{Errc::timeout, "the change could not be sent in time, nothing was changed", {}, {}});
    return true;
  }
  const bool edit = waiting.is_edit();
  if (config_.overrides().empty() && is_provisional(state_, waiting.request)) {
    // Send the request even if it has been prepared: its own write may have revealed the disk fault.
    const bool due = waiting.accepted ? !waiting.repeated : !waiting.sent;
    if (due && !channel_.is_merging() && propose(number, waiting.request)) {
      waiting.sent = true;
      waiting.repeated = waiting.accepted;
    }
  } else if (!under_way && !channel_.is_merging() && !(edit && state_.prepared)) {
    if (auto obstacle = edit ? config_.commit_obstacle() : std::nullopt) {
      answer_error(waiting.client, std::move(*obstacle));
      return true;
    }
    // Emergency changes were acknowledged before this request, so it must not overtake them (S21).
    const bool overtakes = edit && (!config_.overrides().empty() || follows_provisional(state_, waiting.request));
    waiting.sent = !overtakes && propose(number, waiting.request);
  }
  step_.wake_at(waiting.deadline);
  return false;
}

void RequestTable::defer(std::uint64_t number) {
  if (Waiting* waiting = find(number)) waiting->sent = false;
}

void RequestTable::accept(std::uint64_t number) {
  if (Waiting* waiting = find(number)) {
    waiting->accepted = true;
    waiting->request.based_on.reset();  // it has held, and would keep a standby from becoming provisional
  }
}

void RequestTable::await_fencing(std::uint64_t number, NodeId target, Instant until) {
  if (Waiting* waiting = find(number)) {
    waiting->accepted = true;
    waiting->fences = target;
    waiting->deadline = until;
  }
}

void RequestTable::finish(std::uint64_t number, AdminReply reply) {
  if (const auto item = waiting_.extract(number)) answer(item.mapped().client, std::move(reply));
}

void RequestTable::await_removal(std::uint64_t number, Withdrawn withdrawn) {
  if (Waiting* waiting = find(number)) waiting->withdrawn = std::move(withdrawn);
}

void RequestTable::entry_removed(NodeId node, const std::string& hash) {
  for (auto& [number, waiting] : waiting_) {
    if (waiting.repeated || !waiting.withdrawn || waiting.withdrawn->hash != hash) continue;
    waiting.withdrawn->holders.erase(node);
    if (waiting.withdrawn->holders.empty()) return finish(number, {waiting.withdrawn->error, {}, {}, {}});
  }
}

void RequestTable::fencing_ended(const FenceEvent& event) {
  AdminReply reply;
  if (event.outcome == FenceOutcome::failed) {
    reply.error = Error{Errc::refused, formatted("fencing {} failed", name_of(event.target)), event.detail,
                        "to see whether Duet tries again: duet why " + name_of(event.target)};
  }
  std::erase_if(waiting_, [&](const auto& item) {
    const bool ends = item.second.fences == event.target;
    if (ends) answer(item.second.client, reply);
    return ends;
  });
}

void RequestTable::refuse_unsent_edits(const Error& error) {
  std::erase_if(waiting_, [&](const auto& item) {
    const bool ends = item.second.is_edit() && !item.second.sent && !item.second.accepted;
    if (ends) answer_error(item.second.client, error);
    return ends;
  });
}

void RequestTable::give_up_sent() {
  std::erase_if(waiting_, [this](const auto& item) {
    const auto* action = std::get_if<ClusterAction>(&item.second.request.body);
    const auto* fence = std::get_if<FenceNode>(action);
    const bool is_for_this_node = fence != nullptr && fence->target != self();
    const bool ends = item.second.sent && !item.second.accepted && !is_for_this_node;
    if (ends) answer_error(item.second.client, unknown_result("the other node became unreachable in the meantime"));
    return ends;
  });
}

/// Each incarnation uses its own request numbers, so an earlier one's prepared entry or device test answers no client.
void RequestTable::on_boot_known() {
  QuickDigest incarnation;
  incarnation.add(step_.incarnation().boot.get());
  incarnation.add(step_.incarnation().start);
  last_number_ = incarnation.value() << 32U;
}

void RequestTable::on_new_epoch() {
  for (auto& [number, waiting] : waiting_) waiting.sent = false;
}

void RequestTable::check() const {
  for (const auto& [number, waiting] : waiting_) {
    DUET_INVARIANT(number <= last_number_ && (!waiting.fences || (waiting.accepted && !waiting.is_edit())));
  }
}

}  // namespace duet::node
