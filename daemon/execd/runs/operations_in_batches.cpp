// SPDX-License-Identifier: Apache-2.0
// The part of Operations that runs addresses in batches. Each operation keeps its own place, order and result; only the
// process is shared. An operation that a batch cannot carry out runs alone, like that of any other agent.
#include <unistd.h>

#include <algorithm>

#include "core/agentapi/ocf_batch.hpp"
#include "core/base/format.hpp"
#include "core/model/reports/outcome_text.hpp"
#include "daemon/execd/runs/operations.hpp"
#include "daemon/execd/runs/run_protocol.hpp"
#include "platform/log/log.hpp"

namespace duet::execd {

namespace {

std::string entry_of(const Attributes& attributes, const char* name) {
  return attributes.contains(name) ? attributes.at(name) : std::string{};
}

}  // namespace

bool Operations::may_share_process(const RunAgent& order) const {
  const bool fits = order.action == Action::start || order.action == Action::stop || only_looks(order);
  const AgentRef agent = starts_.in_force(order).agent;
  return fits && agent.standard == "ocf" && runs_own_address_agent(agent, settings_);
}

void Operations::gather(const Operation& operation, bool alone) {
  const RunAgent order = starts_.in_force(operation.order);
  std::string kind = formatted("{} {} {} {}", agent_action(order.action), order.timeout.count(), alone ? order.run : 0,
                               entry_of(order.parameters, "network_namespace"));
  if (only_looks(order)) return queue_.add({order.run, {}, {}, std::move(kind)});
  queue_.add({order.run, order.resource, entry_of(order.meta, follows_address_name), std::move(kind)});
}

void Operations::skip(Operation& operation) {
  const std::string first = entry_of(operation.order.meta, follows_address_name);
  conclude(operation, voided_outcome(formatted("the {} of {}, which comes first, has not succeeded",
                                               to_string(operation.order.action), first)));
}

void Operations::launch_alone(Operation& operation) {
  places_.enclose(operation.place);
  begin_agent(operation);
}

void Operations::launch(const std::vector<std::uint64_t>& runs) {
  std::vector<Batch::Member> members;
  std::optional<AgentCommand> shared;
  std::string calls;
  for (const std::uint64_t run : runs) {
    Operation& operation = operations_.at(run);
    if (queue_.is_doomed(run)) {
      skip(operation);
    } else if (is_late(operation.order)) {
      conclude(operation, voided_outcome("the request expired while it waited for other addresses"));
    } else if (runs.size() == 1) {
      launch_alone(operation);
    } else if (auto command = agent_command(starts_.in_force(operation.order), Carrier::agent, settings_);
               !command || queue_.is_behind_held(run)) {
      gather(operation, !command);
    } else {
      members.push_back({run, operation.place.name});
      append_batch_call(calls, command->environment);
      shared = std::move(*command);
    }
  }
  if (members.empty()) return;
  auto place = places_.make(Batch::place_kind, members.front().run);
  const auto batch = place ? make_batch(*place) : nullptr;
  const auto started = batch ? batch->start(settings_.supervisor, std::move(*shared), members, std::move(calls))
                             : Result<void>{std::unexpected{place.error()}};
  if (!started) log::write(log::Level::warning, "addresses run one by one: " + started.error().what);
  if (!started && batch) discard_batch(*place);
  for (const Batch::Member& member : members) {
    Operation& operation = operations_.at(member.run);
    if (started) operation.batch = batch;
    if (!started) gather(operation, true);
  }
}

std::shared_ptr<Batch> Operations::make_batch(const Place& place) {
  const auto reported = [this](const Batch::Member& member, std::optional<RunResult> result) {
    Operation* const operation = open_operation(member);
    if (operation != nullptr) result ? settle(*operation, std::move(*result)) : skip(*operation);
  };
  const auto ended = [this, place](const std::vector<Batch::Member>& rest, const std::optional<RunResult>& result) {
    for (const Batch::Member& member : rest) {
      if (Operation* const operation = open_operation(member)) outlast_batch(*operation, place, result);
    }
    discard_batch(place);
  };
  return batches_[place.name] = std::make_shared<Batch>(loop_, places_, place, Batch::Hooks{reported, ended});
}

void Operations::discard_batch(const Place& place) {
  places_.discard(place);
  loop_.post([ended = std::move(batches_.extract(place.name).mapped())] {});  // it may be the caller
}

void Operations::adopt_batch(const Place& place) {
  make_batch(place)->adopt();
}

bool Operations::rejoin_batch(Operation& operation) {
  if (access((operation.place.directory + '/' + run::lock_file).c_str(), F_OK) == 0) return false;  // it runs alone
  for (const auto& [name, batch] : batches_) {
    if (std::ranges::contains(batch->members(), operation.place.name, &Batch::Member::place)) operation.batch = batch;
  }
  return operation.batch != nullptr;
}

/// Null if the member has ended, or has left the batch.
Operations::Operation* Operations::open_operation(const Batch::Member& member) {
  const auto found = operations_.find(member.run);
  const bool is_open = found != operations_.end() && found->second.batch && found->second.place.name == member.place;
  return is_open ? &found->second : nullptr;
}

/// The process has ended without a result for this operation.
void Operations::outlast_batch(Operation& operation, const Place& place, const std::optional<RunResult>& result) {
  const RunAgent& order = operation.order;
  operation.batch.reset();
  if (result && result->survivors && order.action == Action::start) starts_.note_undead(order.resource, place.cgroup);
  if (result && (result->how == How::timed_out || result->survivors)) return settle(operation, *result);
  if (operation.cancelled) return conclude(operation, cancelled_outcome());
  // Nothing says that this operation is to blame, so it is repeated. A start that may be half done cannot be voided.
  if (order.action == Action::start) {
    const bool is_interrupted = !result || result->how == How::cancelled;
    if (is_late(order) && is_interrupted) return conclude(operation, unknown_outcome());
    if (is_late(order)) return conclude(operation, lost_outcome());
    return launch_alone(operation);
  }
  gather(operation, true);
}

/// A monitor changes nothing, so it can end before its batch does.
void Operations::cancel_in_batch(Operation& operation) {
  const std::shared_ptr<Batch> batch = operation.batch;
  const bool looks = only_looks(operation.order);
  if (looks) conclude(operation, cancelled_outcome());
  const auto is_open = [this](const Batch::Member& member) { return open_operation(member) != nullptr; };
  if (!looks || std::ranges::none_of(batch->members(), is_open)) batch->cancel();
}

}  // namespace duet::execd
