// SPDX-License-Identifier: Apache-2.0
// Assesses the observed state first, then the failures (trouble.cpp), then the consequences of both.
#include "core/policy/assessment.hpp"

#include "core/agentapi/ocf_agent.hpp"
#include "core/base/mutant.hpp"
#include "core/policy/failure.hpp"
#include "core/policy/starting.hpp"
#include "core/policy/trouble.hpp"
#include "core/policy/unfit_nodes.hpp"

namespace duet::policy {

namespace {

bool is_stopping(const ResourceOnNode& state) {
  return state.pending && local_effect(state.pending->action) == Action::stop;
}

Presence presence_of(const ResourceOnNode& state) {
  if (state.activity == Activity::failed) return Presence::failed;
  if (state.activity != Activity::running) return state.needs_stop ? Presence::leftover : Presence::stopped;
  return state.needs_stop || state.stop_failed || is_stopping(state) ? Presence::degraded : Presence::running;
}

bool may_reload(const Resource& resource, const ResourceOnNode& state) {
  return resource.options.reloads && state.activity == Activity::running && state.needs_stop && !state.reload_refused &&
         !state.stop_failed && !is_stopping(state);
}

void observe(const Resource& resource, const NodeInfo& node, const ResourceOnNode& state, Copy& copy) {
  copy.state = &state;
  if ((resource.unmanaged || node.maintenance) && !mutant::active("M24")) copy.control = Control::unmanaged;
  if (!node.live) return;
  copy.needs_reload = may_reload(resource, state);
  copy.presence = copy.needs_reload ? Presence::running : presence_of(state);
  if (state.pending) copy.in_progress = local_effect(state.pending->action);
  if (state.transit >= Transit::expected && !state.needs_stop) copy.in_progress = Action::start;
  copy.needs_probe = !state.probed || state.activity == Activity::unknown;
  copy.is_suspected = is_suspected_copy(*resource.state, node.id, resource.options.multiple_active);
  const bool left_alone = copy.is_unmanaged() && !state.stop_failed && !state.pending;
  copy.serves = copy.presence == Presence::running || (copy.presence == Presence::degraded && left_alone);
}

void locate(Assessment& facts, std::size_t i) {
  const Picture& picture = facts.picture;
  ResourceStatus& status = facts.resources[i];
  bool anywhere = false;
  bool on_member = false;
  for (std::size_t n = 0; n < facts.nodes.size(); ++n) {
    Copy& copy = facts.at(i, n);
    const bool moves_out = copy.state->transit == Transit::leaving;
    copy.is_current = (copy.occupies() && !moves_out && !copy.is_suspected) || copy.in_progress == Action::start;
    anywhere = anywhere || copy.is_current;
    on_member = on_member || (copy.is_current && picture.nodes[n].joined);
    status.is_active = status.is_active || copy.is_active();
    status.is_active_on_member = status.is_active_on_member || (copy.is_active() && picture.nodes[n].joined);
  }
  for (std::size_t n = 0; n < facts.nodes.size(); ++n) {
    Copy& copy = facts.at(i, n);
    if (!anywhere) copy.is_current = picture.resources[i].state->last_node == picture.nodes[n].id;
    // A stuck node could restart nothing.
    const bool hands_over = is_stuck(picture.nodes[n]) && has_taker(picture, i, n);
    const bool may_be_there = copy.is_active() || (copy.state->may_run && copy.is_current && !copy.state->waived);
    if (!on_member && !picture.nodes[n].joined && may_be_there && !hands_over) status.holder = n;
  }
}

std::optional<std::size_t> pinned_node(const Assessment& facts, std::size_t i) {
  std::optional<std::size_t> banned;  // a copy there must not pull its group away from the serving node
  for (std::size_t n = 0; n < facts.nodes.size(); ++n) {
    const Copy& copy = facts.at(i, n);
    if (!copy.is_manual() || !copy.is_active() || facts.nodes[n].to_be_fenced) continue;
    if (!copy.state->caused_fencing && copy.state->inconclusive_probes == 0) return n;
    if (!banned) banned = n;
  }
  if (banned) return banned;
  return facts.resources[i].nowhere ? std::nullopt : facts.resources[i].holder;
}

void conclude(Assessment& facts, std::size_t i) {
  ResourceStatus& status = facts.resources[i];
  status.is_manual = status.blocked || facts.picture.resources[i].unmanaged;
  for (std::size_t n = 0; n < facts.nodes.size(); ++n) {
    Copy& copy = facts.at(i, n);
    if (copy.is_unmanaged()) continue;
    if (facts.nodes[n].to_be_fenced) copy.control = Control::node_being_fenced;
    if (status.blocked) copy.control = Control::blocked;
  }
  status.pinned = pinned_node(facts, i);
  find_start_blockers(facts, i);
}

}  // namespace

bool Copy::is_recovering() const {
  return check == CheckState::awaited && std::ranges::any_of(state->failures, [](const FailureRecord& failure) {
           return failure.action == Action::monitor && failure.last.exit_code != static_cast<int>(OcfExit::not_running);
         });
}

bool Assessment::is_in_progress(std::size_t resource, Action action) const {
  for (std::size_t n = 0; n < nodes.size(); ++n) {
    if (at(resource, n).in_progress == action) return true;
  }
  return false;
}

Assessment assess(const Picture& picture) {
  Assessment facts{picture,
                   std::vector<NodeStatus>(picture.nodes.size()),
                   std::vector<ResourceStatus>(picture.resources.size()),
                   std::vector<Copy>(picture.resources.size() * picture.nodes.size()),
                   {}};
  for (std::size_t i = 0; i < picture.resources.size(); ++i) {
    const Resource& resource = picture.resources[i];
    for (std::size_t n = 0; n < picture.nodes.size(); ++n) {
      observe(resource, picture.nodes[n], *resource.on[n], facts.at(i, n));
    }
    if (resource.home && !resource.clone->promotable) {
      facts.at(i, *resource.home).check =
          check_state(picture.input.config, picture.input.state, *resource.primitive, picture.nodes[*resource.home].id);
    }
    locate(facts, i);
  }
  find_trouble(facts);
  for (std::size_t i = 0; i < picture.resources.size(); ++i) conclude(facts, i);
  return facts;
}

}  // namespace duet::policy
