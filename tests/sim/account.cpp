// SPDX-License-Identifier: Apache-2.0
// See account.hpp.
#include "tests/sim/account.hpp"

#include <algorithm>
#include <map>
#include <ranges>

#include "core/base/format.hpp"
#include "core/base/invariant.hpp"
#include "core/model/config/clone.hpp"
#include "core/model/config/members.hpp"
#include "core/model/config/stateless.hpp"
#include "status/incidents.hpp"
#include "tests/sim/reader_check.hpp"
#include "tests/sim/world.hpp"

namespace duet::sim {

namespace {

constexpr std::size_t incidents_compared = 8;
constexpr std::int64_t record_on_its_way_ms = 3000;

/// With a wall clock of noise the times of the records mean nothing.
void trace_account(World& world, NodeId node, TraceText text) {
  if (world.plan.option("clock") == 0) world.record({TraceKind::account, node.get(), {}, 0, std::move(text)});
}

/// The newest stored incidents, as `duet events --incidents` lists them. Nothing while a record may be on its way.
std::optional<std::vector<std::string>> stored_incidents(World& world, int index) {
  std::vector<ClusterEvent> events = world.node(index).duetd()->core().events(0);
  std::erase_if(events, [](const ClusterEvent& event) { return !event.facts->outage; });
  const std::int64_t now_ms = World::first_wall_ms + world.scheduler.now() / 1ms;
  if (!events.empty() && events.back().unix_ms > now_ms - record_on_its_way_ms) return std::nullopt;
  ClusterView view;
  view.self = world.node(index).id();
  std::vector<std::string> entries;
  for (const cli::Incident& incident : cli::incidents_in(events, view) | std::views::take(incidents_compared))
    entries.push_back(cli::incident_entry(incident));
  entries.resize(incidents_compared);
  return entries;
}

/// Aborts if a reader's cause would lack words of Duet, or have the simulated agent's.
void judge_for_readers(const OutageRecord& outage) {
  const auto hide = [](std::string_view quoted) {
    const bool is_of_agent = quoted.contains(agent_complaint()) || quoted.contains("...");
    if (!is_of_agent) invariant_failed(formatted("readers miss: {}", quoted).c_str(), __FILE__, __LINE__);
    return std::string{};
  };
  const std::string shown = outage_text(retold(outage, {hide, [](std::string_view) { return std::string{}; }}));
  if (shown.contains(agent_complaint())) invariant_failed(("readers get: " + shown).c_str(), __FILE__, __LINE__);
}

}  // namespace

void trace_services(World& world, const ClusterConfig& config) {
  std::map<ObjectId, std::string> needs;
  std::string disabled;
  std::string tolerant;
  std::string left_alone;
  for (const Primitive& primitive : config.primitives) {
    const ObjectId service = outermost(config, primitive.id);
    const ResourceOptions options = resource_options(config, primitive);
    needs[service] += (is_promotable(config, primitive.id) ? checker::promoted_role(primitive.id) : primitive.id) + ',';
    if (options.stopped || options.unpromoted || cluster_options(config).stop_all_resources) disabled += service + ',';
    if (std::ranges::contains(primitive.operations, OnFail::ignore, &Operation::on_fail)) tolerant += service + ',';
    if (is_partly_left_alone(config, cluster_options(config), {primitive.id})) left_alone += service + ',';
  }
  for (const ColocationConstraint& tie : config.colocations) {
    if (!tie.score.is_infinity() || config.clone(tie.with) == nullptr || is_promotable(config, tie.with)) continue;
    const ObjectId service = outermost(config, tie.resource);
    if (config.clone(service) != nullptr) continue;
    needs[service] += needs[tie.with];
    if (tolerant.contains(tie.with + ',')) tolerant += service + ',';
    if (left_alone.contains(tie.with + ',')) left_alone += service + ',';
  }
  std::string services;
  for (const auto& [service, members] : needs) services += formatted("{}>{};", service, members);
  trace_account(world, {},
                {{"what", "services"},
                 {"services", services},
                 {"disabled", disabled},
                 {"tolerant", tolerant},
                 {"left_alone", left_alone}});
}

void trace_outage(World& world, NodeId teller, const OutageRecord& outage) {
  judge_for_readers(outage);
  if (outage.service.empty() || outage.down_ms < World::first_wall_ms) return;
  constexpr std::array states{"down", "served", "stopped", "unknown"};
  const auto text = [](auto number) { return std::to_string(number); };
  const NodeLoss loss = outage.loss.value_or(NodeLoss{});
  trace_account(world, teller,
                {{"what", "record"},
                 {"service", outage.service},
                 {"state", outage.is_withdrawn ? "withdrawn" : states.at(std::to_underlying(outage.state))},
                 {"down_ms", text(outage.down_ms - World::first_wall_ms)},
                 {"lasted_ms", text(outage.lasted_ms)},
                 {"unseen_ms", text(outage.unseen_ms)},
                 {"earlier_ms", text(outage.earlier_ms)},
                 {"began_unseen", outage.began_unseen ? "yes" : "no"},
                 {"cause", std::string{to_string(outage.cause.cause)}},
                 {"lost", !outage.loss                         ? ""
                          : loss.node == world.naming.nodes[0] ? "1"
                                                               : "2"},
                 {"failed_starts", text(outage.failed_starts)},
                 {"failed_fencings", text(loss.failed_fencings)},
                 {"text", outage_text(outage)}});
}

void trace_accounts(World& world) {
  if (world.scheduler.stopped() || world.node(0).duetd() == nullptr || world.node(1).duetd() == nullptr) return;
  const WallTime wall{World::first_wall_ms + world.scheduler.now() / 1ms};
  for (const int index : {0, 1}) {
    SimNode& node = world.node(index);
    for (const OutageRecord& outage : node.duetd()->core().view(node.clock(), wall).outages)
      trace_outage(world, node.id(), outage);
  }
  TraceText text{{"what", "rest"}};
  const auto first = stored_incidents(world, 0);
  const auto second = stored_incidents(world, 1);
  if (first && second) {
    const auto [here, there] = std::ranges::mismatch(*first, *second);
    if (here != first->end()) text["difference"] = formatted("n1 has\n{}n2 has\n{}", *here, *there);
  }
  trace_account(world, {}, std::move(text));
}

}  // namespace duet::sim
