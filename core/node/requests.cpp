// SPDX-License-Identifier: Apache-2.0
// Administrators' requests: what is answered here, and what goes through the stream.
#include <fmt/core.h>

#include <algorithm>

#include "core/admin/admin.hpp"
#include "core/base/limits.hpp"
#include "core/base/mutant.hpp"
#include "core/codec/stream_codec.hpp"
#include "core/model/fence_cover.hpp"
#include "core/model/members.hpp"
#include "core/node/impl.hpp"
#include "core/policy/failure.hpp"
#include "core/policy/starting.hpp"

namespace duet {

namespace {

constexpr Duration answer_within = 30s;  ///< L8

/// What the first release takes for a mistake: it would refuse the commit that this node prepares.
std::optional<Error> too_new_for_first_release(const ClusterConfig& config, const std::vector<ConfigEdit>& edits) {
  const auto of_alert = [](const ConfigEdit& edit) {
    return std::holds_alternative<SetAlert>(edit) || std::holds_alternative<DeleteAlerts>(edit);
  };
  if (std::ranges::any_of(edits, of_alert)) {
    return Error{Errc::refused, "the other node cannot handle alerts", "it runs an older version of duet",
                 "upgrade the other node first"};
  }
  if (config.properties.contains("power-state-check")) {
    return Error{Errc::refused, "the other node does not know the property power-state-check",
                 "it runs an older version of duet", "upgrade the other node first"};
  }
  for (const Primitive& primitive : config.primitives) {
    if (primitive.agent.type.find_first_of("\\:") == std::string::npos) continue;
    return Error{Errc::refused, fmt::format("the other node cannot handle the unit name of {}", primitive.id),
                 "its version of duet accepts no backslash or colon there", "upgrade the other node first"};
  }
  return std::nullopt;
}

}  // namespace

void NodeCore::Impl::handle(const AdminAsked& event) {
  if (me_.boot.get().empty()) {
    answer_error(event.client, {Errc::busy, "this node is starting: duet-execd is not connected yet", {}, "try again"});
    return;
  }
  if (const auto* edits = std::get_if<std::vector<ConfigEdit>>(&event.request.body)) {
    ask_edit(event.client, event.request, *edits);
  } else {
    ask_action(event.client, event.request, std::get<ClusterAction>(event.request.body));
  }
}

void NodeCore::Impl::ask_edit(std::uint64_t client, const AdminRequest& request, const std::vector<ConfigEdit>& edits) {
  auto obstacle = commit_obstacle();
  if (!obstacle && !can_send()) {
    obstacle = Error{Errc::no_quorum, "there is no connection to corosync", {}, "systemctl start corosync"};
  }
  // A mistake is told here already, even when no commit is possible. But the other node may have acknowledged what is
  // only prepared here, or more if this one was away: so "unchanged" goes the way of a change (S21).
  // A dry run meets the same refusals, but shows a change that needs --yes instead of asking for it.
  const auto edited = request.dry_run ? apply_edits(effective_, edits, true)
                                      : changed_by(request, effective_, chain_.committed().unconfirmed);
  if (request.dry_run && !edited) return answer_error(client, edited.error());
  const bool mistake = !edited && edited.error().code != Errc::unchanged;
  if (mistake && (obstacle || !state_.prepared)) return answer_error(client, edited.error());
  if (auto error = state_.first_release_rules ? too_new_for_first_release(edited.value_or(ClusterConfig{}), edits)
                                              : std::nullopt) {
    return answer_error(client, std::move(*error));
  }
  if (encode(StreamMessage{identity_.id, me_, 1, 1, 1, Propose{1, request}}).size() > stream_message_max) {
    return answer_error(client, {Errc::limit, "the change is too large for one commit", "at most 64 KiB", "split it"});
  }
  if (!obstacle && request.dry_run) {
    auto running = running_obstacle(*edited);
    return running ? answer_error(client, std::move(*running)) : dry_run(client, edits);
  }
  if (!obstacle) return propose_for(client, request);
  if (!try_override(client, request, edited ? *edited : effective_)) answer_error(client, std::move(*obstacle));
}

void NodeCore::Impl::dry_run(std::uint64_t client, const std::vector<ConfigEdit>& edits) {
  auto edited = apply_edits(effective_, edits, true);
  if (!edited) return answer_error(client, edited.error());
  AdminReply reply;
  reply.position = chain_.committed().position;
  reply.preview = preview(effective_, *edited, state_, quorate_);
  answer(client, std::move(reply));
}

void NodeCore::Impl::propose_for(std::uint64_t client, const AdminRequest& request) {
  Client entry;
  entry.client = client;
  entry.request = request;
  entry.deadline = now_ + answer_within;
  clients_.emplace(++request_number_, std::move(entry));
}

void NodeCore::Impl::maintain_clients() {
  for (auto item = clients_.begin(); item != clients_.end();) {
    Client& client = item->second;
    if (now_ >= client.deadline) {
      const Client late = client;
      const auto number = item->first;
      item = clients_.erase(item);
      if (late.client == 0) {
        if (late.in_flight) overrides_in_flight_ = 0;
        continue;
      }
      const bool sent = late.in_flight || late.accepted;
      log(Level::warning, fmt::format("request {} was not answered in time", number));
      answer_error(late.client,
                   sent ? Error{Errc::unknown_result, "result unknown: the change was sent, but not confirmed",
                                "the other node did not confirm it in time", "duet history"}
                        : Error{Errc::timeout, "the change could not be sent in time, nothing was changed", {}, {}});
      continue;
    }
    const bool edit = std::holds_alternative<std::vector<ConfigEdit>>(client.request.body);
    const bool turn = !client.in_flight && !client.accepted && !syncing_ && !awaiting_hellos_;
    if (turn && !(edit && state_.prepared)) {
      if (auto obstacle = edit ? commit_obstacle() : std::nullopt; obstacle && client.client != 0) {
        const auto number = client.client;
        item = clients_.erase(item);
        answer_error(number, std::move(*obstacle));
        continue;
      }
      // Emergency changes were acknowledged before it was asked: it must not overtake them (S21).
      const bool waits = edit && client.client != 0 && !overrides_.empty();
      if (!waits) client.in_flight = send(Propose{item->first, client.request});
    }
    wake_at(client.deadline);
    ++item;
  }
}

void NodeCore::Impl::give_up_proposals() {
  for (auto item = clients_.begin(); item != clients_.end();) {
    const Client client = item->second;
    if (client.client == 0 || !client.in_flight || client.accepted) {
      ++item;
      continue;
    }
    item = clients_.erase(item);
    answer_error(client.client, {Errc::unknown_result, "result unknown: the change was sent, but not confirmed",
                                 "the other node became unreachable in the meantime", "duet history"});
  }
}

void NodeCore::Impl::answer(std::uint64_t client, AdminReply reply) {
  if (client != 0) out_.emplace_back(Answer{client, std::move(reply)});
}

void NodeCore::Impl::answer_error(std::uint64_t client, Error error) {
  answer(client, AdminReply{std::move(error), chain_.committed().position, {}, {}});
}

void NodeCore::Impl::answer_request(NodeId origin, std::uint64_t request, AdminReply reply) {
  if (origin != identity_.id) return;
  const auto found = clients_.find(request);
  if (found == clients_.end()) return;
  // Our own overrides stay until they are a commit. A disk that is full now is tried again in a moment.
  if (found->second.client == 0 && reply.error && reply.error->code == Errc::storage) {
    found->second.deadline = now_ + write_retry;
    std::erase_if(clients_, [&](const auto& item) {  // changes that wait behind them would fare no better
      const Client& waiting = item.second;
      const bool edit = std::holds_alternative<std::vector<ConfigEdit>>(waiting.request.body);
      if (!edit || waiting.client == 0 || waiting.in_flight || waiting.accepted) return false;
      answer_error(waiting.client, *reply.error);
      return true;
    });
    return;
  }
  const Client client = found->second;
  clients_.erase(found);
  if (client.client == 0) {  // our own overrides, now committed or refused
    if (reply.error && reply.error->code != Errc::unchanged) {
      log(Level::error, "an emergency change could not be committed: " + reply.error->what);
    }
    // Those that were given since it was proposed stay, and get their turn.
    const auto done = std::min(client.overrides, overrides_.size());
    overrides_.erase(overrides_.begin(), overrides_.begin() + static_cast<std::ptrdiff_t>(done));
    overrides_in_flight_ = 0;
    store_overrides();
    refresh_effective();
    configuration_changed();
    return;
  }
  answer(client.client, std::move(reply));
}

/// Resources that may be running and would be gone, or be something else: nobody could stop them any more.
std::vector<ObjectId> NodeCore::Impl::running_without(const ClusterConfig& after) const {
  std::vector<ObjectId> running;
  for (const Primitive& now : chain_.committed().config.primitives) {
    const auto resource = state_.resources.find(now.id);
    if (!policy::is_deleted_by(after, now) || resource == state_.resources.end()) continue;
    const auto& on = resource->second.on;
    const bool may_run = std::any_of(
        on.begin(), on.end(), [&](const auto& item) { return prevents_deletion(resource->second, item.second); });
    if (may_run) running.push_back(now.id);
  }
  return running;
}

/// What is running is not deleted: first it is stopped, by the command line or by hand.
std::optional<Error> NodeCore::Impl::running_obstacle(const ClusterConfig& after) const {
  const std::vector<ObjectId> running = running_without(after);
  if (running.empty()) return std::nullopt;
  const ObjectId& id = running.front();
  for (const auto& [node, on] : state_.resources.at(id).on) {
    if (!prevents_deletion(state_.resources.at(id), on)) continue;
    const std::string what = fmt::format("'{}' may be running on {}", id, effective_.node_name(node));
    if (on.stop_failed) {
      return Error{Errc::refused, what, "its stop failed there", fmt::format("duet resource cleanup {}", id)};
    }
    return Error{Errc::refused, what, "it must be stopped first", fmt::format("duet resource disable {} --wait", id)};
  }
  return std::nullopt;
}

void NodeCore::Impl::ask_action(std::uint64_t client, const AdminRequest& request, const ClusterAction& action) {
  if (request.dry_run) {
    return answer_error(client,
                        {Errc::refused, "an action has no dry run in the daemon", {}, "duet why, duet --dry-run"});
  }
  if (const auto* trial = std::get_if<TryDevice>(&action)) return ask_trial(client, *trial);
  if (const auto* confirm = std::get_if<ConfirmFenced>(&action)) return confirm_fenced(client, confirm->target);
  if (const auto* stop = std::get_if<StopFencing>(&action)) return stop_fencing(client, request, stop->target);
  if (std::holds_alternative<GiveUpBranch>(action)) return give_up_branch(client, request);
  if (const auto* move = std::get_if<MoveResource>(&action)) {
    auto obstacle = move_obstacle(effective_, state_, *move, may_decide());
    if (obstacle) return answer_error(client, std::move(*obstacle));
  }
  if (const auto* fence = std::get_if<FenceNode>(&action)) {
    const Node* target = effective_.node(fence->target);
    if (target == nullptr) return answer_error(client, {Errc::not_found, "there is no such node", {}, {}});
    if (!node_covered(effective_, *target, state_)) {
      return answer_error(client, {Errc::refused,
                                   fmt::format("no fence device covers {}", target->name),
                                   {},
                                   "duet stonith create ID AGENT pcmk_host_map=\"NODE:PLUG;NODE:PLUG\""});
    }
  }
  if (!can_send()) {
    return answer_error(client,
                        {Errc::no_quorum, "there is no connection to corosync", {}, "systemctl start corosync"});
  }
  propose_for(client, request);
}

void NodeCore::Impl::apply_action(NodeId origin, const Propose& body, const ClusterAction& action) {
  AdminReply reply;
  reply.position = chain_.committed().position;
  tell_request(origin, body.body);
  if (const auto* move = std::get_if<MoveResource>(&action)) {
    const auto members = primitives_of(chain_.committed().config, move->id);
    if (members.empty()) reply.error = Error{Errc::not_found, fmt::format("'{}' does not exist", move->id), {}, {}};
    const auto is_disabled = [&](const ObjectId& id) {
      const Primitive* member = chain_.committed().config.primitive(id);
      return member != nullptr && resource_options(chain_.committed().config, *member).stopped;
    };
    for (const ObjectId& id : members) {
      // Where it runs already there is nothing to wish for: kept, the wish would take it back after a fail-over.
      const ResourceOnNode* on = state_.find(id, move->target);
      const bool there = on != nullptr && on->activity == Activity::running;
      // Nor for a member that is disabled alone: enabled later, it would draw its group there once more.
      const bool idle = is_disabled(id) && !std::all_of(members.begin(), members.end(), is_disabled);
      state_.resources[id].preferred = there || idle ? std::nullopt : std::optional{move->target};
    }
  } else if (const auto* cleanup = std::get_if<CleanupResource>(&action)) {
    if (cleanup->id && primitives_of(chain_.committed().config, *cleanup->id).empty()) {
      reply.error = Error{Errc::not_found, fmt::format("'{}' does not exist", *cleanup->id), {}, {}};
    } else {
      clean_up(*cleanup);
    }
  } else if (const auto* fence = std::get_if<FenceNode>(&action)) {
    const Node* target = effective_.node(fence->target);
    const Instant until = now_ + (target == nullptr ? answer_within : fence_request_limit(effective_, *target));
    if (fence->target == identity_.id) fence_asked_until_ = until;
    const auto client = clients_.find(body.request);
    if (origin == identity_.id && client != clients_.end()) {
      client->second.accepted = true;
      client->second.fences = fence->target;
      client->second.deadline = until;
    }
    if (fence->target != identity_.id) {
      admin_fence_ = AdminFence{fence->target, fence->action, state_.nodes[fence->target].incarnation.boot, until};
      resume_fencing();
      fencer_.retry_now(now_);
    }
    return;
  } else if (const auto* clear = std::get_if<ClearFenceHistory>(&action)) {
    std::erase_if(state_.fencing,
                  [&](const FenceEvent& event) { return !clear->target || event.target == *clear->target; });
  }
  answer_request(origin, body.request, std::move(reply));
}

/// Failures are forgotten and the resource is looked at again; what the new probe finds decides. A failed stop is not
/// forgotten by this: only the probe can show that nothing runs (S2).
void NodeCore::Impl::clean_up(const CleanupResource& request) {
  if (request.refresh && !request.id && request.node.value_or(identity_.id) == identity_.id) orphans_.clear();
  std::vector<ObjectId> chosen;
  if (request.id) {
    const ClusterConfig& config = chain_.committed().config;
    chosen = request.strict ? primitives_of(config, *request.id) : with_its_group(config, *request.id);
  }
  for (auto& [id, resource] : state_.resources) {
    if (request.id && std::ranges::count(chosen, id) == 0) continue;
    resource.fatal = false;
    for (auto& [node, on] : resource.on) {
      if (request.node && *request.node != node) continue;
      on.caused_fencing = false;
      on.quick_failures = 0;
      const bool failed = !on.failures.empty() || on.hard_ban || on.stop_failed || on.unavailable;
      if (!failed && !request.refresh) continue;
      on.failures.clear();
      on.hard_ban = false;
      if (mutant::active("M35") && on.stop_failed) {
        on = ResourceOnNode{};
        on.activity = Activity::stopped;
        on.probed = true;
        continue;
      }
      if (!on.pending && state_.nodes[node].membership != Membership::absent) on.probed = false;
    }
  }
}

}  // namespace duet
