// SPDX-License-Identifier: Apache-2.0
// Inputs, messages and records as text.
#include "core/node/driver_trace.hpp"

#include <algorithm>

#include "core/base/concat.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/message/run_event.hpp"
#include "core/model/config/clone.hpp"
#include "core/model/config/fence_cover.hpp"
#include "core/model/config/group_order.hpp"
#include "core/model/config/members.hpp"
#include "core/model/config/own_address.hpp"
#include "core/model/config/stateless.hpp"
#include "core/model/options/options.hpp"
#include "core/model/options/without_effect.hpp"
#include "core/node/node_core.hpp"

namespace duet {

namespace {

std::string list(const std::vector<NodeId>& nodes) {
  std::string text;
  for (const NodeId node : nodes) text += formatted("{}{}", text.empty() ? "" : ",", node.get());
  return text;
}

std::string_view reason_text(LeaveReason reason) {
  switch (reason) {
    case LeaveReason::leave:
      return "leave";
    case LeaveReason::node_down:
      return "node_down";
    case LeaveReason::process_down:
      return "process_down";
  }
  return "?";
}

TraceText body_text(const Order& order) {
  return {{"body", "order"},
          {"resource", order.resource},
          {"action", std::string{to_string(order.action)}},
          {"target", formatted("{}", order.node.get())},
          {"op", op_text(order.id)},
          {"why", order.why}};
}

TraceText body_text(const OpResult& result) {
  return {{"body", "op_result"},
          {"resource", result.resource},
          {"action", std::string{to_string(result.action)}},
          {"op", op_text(result.id)},
          {"highest", op_text(result.highest)},
          {"interval_ms", formatted("{}", result.interval / 1ms)},
          {"status", std::string{to_string(result.outcome.status)}},
          {"rc", formatted("{}", result.outcome.exit_code)}};
}

TraceText body_text(const SnapshotChunk& chunk) {
  if (chunk.offset != 0) return {};
  return {{"body", "snapshot"}, {"donor", formatted("{}", chunk.donor.get())}};
}

TraceText body_text(const JoinReport& report) {
  return {{"body", "join_report"}, {"operations", formatted("{}", report.operations.size())}};
}

template <class Body>
TraceText body_text(const Body&) {
  return {};
}

/// "resource@node;" where a location says -INFINITY, of the resource or of its group; where it is not named at all, if
/// resources run only where they are allowed to (symmetric-cluster=false).
std::string banned_text(const ClusterConfig& config) {
  const bool opt_in = !cluster_options(config).symmetric_cluster;
  std::string text;
  for (const Primitive& primitive : config.primitives) {
    for (const Node& node : config.nodes) {
      bool named = false;
      bool banned = false;
      for (const LocationConstraint& one : config.locations) {
        const bool mine = std::ranges::contains(primitives_of(config, one.resource), primitive.id);
        if (!mine || one.node != node.id || one.role != ResourceRole::started) continue;
        named = true;
        banned = banned || one.score.is_minus_infinity();
      }
      if (banned || (opt_in && !named)) text += formatted("{}@{};", primitive.id, node.id.get());
    }
  }
  return text;
}

/// "device:node,node;" with the nodes that it covers.
std::string devices_text(const ClusterConfig& config) {
  std::string text;
  for (const FenceDevice& device : config.devices) {
    text += device.id + ":";
    for (const Node& node : config.nodes) {
      if (device_covers(device, node)) text += formatted("{},", node.id.get());
    }
    text += ";";
  }
  return text;
}

/// The cloned primitives, and "first>then;" for what must start after a promotion or after a clone. Empty without
/// clones.
TraceText clones_text(const ClusterConfig& config) {
  TraceText text;
  for (const Clone& clone : config.clones) {
    for (const ObjectId& id : primitives_of(config, clone.id)) {
      const CloneOptions options = clone_options(config, clone);
      text["clones"] += id + ",";
      if (options.promotable && options.promoted_max == 1) text["promoted_once"] += id + ",";
    }
  }
  for (const OrderConstraint& order : config.orders) {
    const bool binds =
        order.kind == OrderKind::mandatory && order.symmetrical && order.then_action == OrderAction::start;
    const bool of_role = order.first_action == OrderAction::promote && config.clone_around(order.then) == nullptr;
    const bool of_clone = order.first_action == OrderAction::start && config.clone_around(order.first) != nullptr;
    if (!binds || (!of_role && !of_clone)) continue;
    for (const ObjectId& first : primitives_of(config, order.first)) {
      for (const ObjectId& then : primitives_of(config, order.then)) {
        text[of_role ? "after_promotion" : "after_clone"] += formatted("{}>{};", first, then);
      }
    }
  }
  return text;
}

/// What a begin is judged by: groups, orders, bans, fence devices.
TraceText rules_text(const ClusterConfig& config) {
  std::string groups;
  std::string runs;
  for (const Group& group : config.groups) {
    if (!is_ordered(group)) continue;
    for (const std::vector<ObjectId>& run : address_runs(config, group)) runs += join(run, ",") + ";";
    for (const ObjectId& member : group.members) groups += member + ",";
    groups += ";";
  }
  std::string orders;
  for (const OrderConstraint& order : config.orders) {
    const bool plain = order.kind == OrderKind::mandatory && order.symmetrical &&
                       order.first_action == OrderAction::start && order.then_action == OrderAction::start;
    if (!plain || config.clone_around(order.first) != nullptr || repeats_group(config, order)) continue;
    for (const ObjectId& first : primitives_of(config, order.first)) {
      for (const ObjectId& then : primitives_of(config, order.then)) orders += formatted("{}>{};", first, then);
    }
  }
  std::string nodes;
  for (const Node& node : config.nodes) nodes += formatted("{},", node.id.get());
  const ClusterOptions options = cluster_options(config);
  TraceText text{{"groups", groups},
                 {"orders", orders},
                 {"banned", banned_text(config)},
                 {"nodes", nodes},
                 {"devices", devices_text(config)},
                 {"no_quorum", options.no_quorum_policy == NoQuorumPolicy::ignore ? "ignore" : ""},
                 {"stonith", options.stonith_enabled ? "yes" : "no"}};
  if (!runs.empty()) text["address_runs"] = runs;
  text.merge(clones_text(config));
  for (const StatelessService& service : stateless_services(config))
    text["stateless"] += formatted("{}>{};", join(service.members, ","), join(service.addresses, ","));
  for (const UnfencedService& service : unfenced_services(config)) {
    if (!service.is_marked && service.is_harmless_twice) text["unfenced"] += join(service.addresses, ",") + ",";
  }
  if (const auto clones = stateless_clones(config); !clones.empty()) text["stateless_clones"] = join(clones, ",");
  return text;
}

TraceEvent view_event(const ViewChanged& view) {
  TraceEvent event;
  event.kind = TraceKind::view;
  event.text = {{"members", list(view.members)}, {"ring", formatted("{}", view.ring)}};
  if (!view.joined.empty()) event.text["joined"] = list(view.joined);
  for (const ViewChanged::Left& left : view.left) {
    event.text["left"] = formatted("{}", left.node.get());
    event.text["reason"] = std::string{reason_text(left.reason)};
  }
  return event;
}

TraceEvent quorum_event(const QuorumChanged& quorum) {
  TraceEvent event;
  event.kind = TraceKind::view;
  event.text = {{"corosync", list(quorum.members)}, {"quorate", quorum.quorate ? "yes" : "no"}};
  if (quorum.waiting_for_all) event.text["waits_for_all"] = "yes";
  return event;
}

}  // namespace

std::optional<TraceEvent> input_event(const Event& event) {
  if (const auto* view = std::get_if<ViewChanged>(&event)) return view_event(*view);
  if (const auto* quorum = std::get_if<QuorumChanged>(&event)) return quorum_event(*quorum);
  if (std::holds_alternative<StreamClosed>(event)) {
    return TraceEvent{TraceKind::view, 0, {}, 0, {{"members", ""}, {"ring", "0"}}};
  }
  if (const auto* delivered = std::get_if<Delivered>(&event)) {
    return message_event(TraceKind::msg_recv, delivered->message);
  }
  return std::nullopt;
}

TraceEvent request_event(std::uint64_t client, const AdminRequest& request) {
  TraceEvent event{TraceKind::admin_req, 0, {}, 0, {{"client", formatted("{}", client)}, {"what", "action"}}};
  event.text["command"] = request.command;
  const auto* const action = std::get_if<ClusterAction>(&request.body);
  if (action == nullptr) {
    event.text["what"] = request.dry_run ? "preview" : "edit";
    return event;
  }
  const auto about = [&](const char* what, NodeId target) {
    event.text["what"] = what;
    event.text["target"] = formatted("{}", target.get());
  };
  if (const auto* const fence = std::get_if<FenceNode>(action)) about("fence", fence->target);
  if (const auto* const confirm = std::get_if<ConfirmFenced>(action)) about("confirm", confirm->target);
  if (const auto* const dlm = std::get_if<FenceForDlm>(action)) about("dlm", dlm->target);
  if (std::holds_alternative<GiveUpBranch>(*action)) event.text["what"] = "adopt";
  return event;
}

TraceEvent answer_event(std::uint64_t client, std::string what, const AdminReply& reply) {
  TraceEvent event{TraceKind::admin_resp, 0, {}, 0, {{"client", formatted("{}", client)}, {"what", std::move(what)}}};
  event.text["result"] = "ok";
  if (reply.error) {
    event.text["error"] = reply.error->what;
    event.text["code"] = std::string{to_string(reply.error->code)};
    if (reply.error->code != Errc::unchanged) event.text["result"] = "failed";
    if (reply.error->code == Errc::unknown_result) event.text["result"] = "unknown";
  }
  if (event.get("result") == "ok" && reply.position != ConfigPosition{}) {
    event.text["epoch"] = formatted("{}", reply.position.epoch);
    event.text["index"] = formatted("{}", reply.position.index);
  }
  if (reply.emergency) event.text["local"] = "yes";
  return event;
}

std::optional<TraceEvent> digest_event(const Event& event, const NodeCore& core) {
  const auto* delivered = std::get_if<Delivered>(&event);
  if (delivered == nullptr || !std::holds_alternative<Tick>(delivered->message.body)) return std::nullopt;
  const ClusterState& state = core.state();
  if (state.joined().size() != 2) return std::nullopt;
  const StreamMessage& message = delivered->message;
  // A later life of duetd in the same boot numbers its messages anew.
  const std::string place = concat(std::string_view{message.incarnation.boot.get()}.substr(0, 8), '.',
                                   message.incarnation.start, '/', message.sequence);
  return TraceEvent{TraceKind::digest,
                    0,
                    {},
                    0,
                    {{"place", place},
                     {"epoch", std::to_string(state.stream_epoch)},
                     {"digest", formatted("{:016x}", core.state_digest())}}};
}

TraceEvent StoreTrace::loaded(const StoreImage& image) {
  TraceEvent event;
  event.kind = TraceKind::store_load;
  for (const ConfigEntry& entry : image.entries) hashes_[entry.position] = entry.hash;
  const std::string hash = hashes_[image.committed];
  event.text = {{"epoch", formatted("{}", image.committed.epoch)},
                {"index", formatted("{}", image.committed.index)},
                {"hash", hash}};
  if (!image.damaged.empty()) event.text["damaged"] = image.damaged;
  return event;
}

std::optional<TraceEvent> StoreTrace::durable(const StoreRecord& record) {
  TraceEvent event;
  event.kind = TraceKind::commit_durable;
  const auto at = [&](const ConfigPosition& position) {
    event.text["epoch"] = formatted("{}", position.epoch);
    event.text["index"] = formatted("{}", position.index);
  };
  if (const auto* entry = std::get_if<StoreEntry>(&record)) {
    at(entry->entry.position);
    hashes_[entry->entry.position] = entry->entry.hash;
    event.text["step"] = "entry";
    event.text["hash"] = entry->entry.hash;
    event.text["previous_hash"] = entry->entry.previous_hash;
    event.text["command"] = entry->entry.command;
    event.text.merge(rules_text(entry->entry.config));
    return event;
  }
  if (const auto* committed = std::get_if<StoreCommitted>(&record)) {
    at(committed->position);
    event.text["step"] = "committed";
    event.text["hash"] = hashes_[committed->position];
    return event;
  }
  if (const auto* solo = std::get_if<StoreSolo>(&record)) {
    at(solo->base);
    event.text["step"] = "solo";
    event.text["solo_epoch"] = formatted("{}", solo->epoch);
    return event;
  }
  if (const auto* abandon = std::get_if<StoreAbandon>(&record)) {
    at(abandon->above);
    event.text["step"] = "abandon";
    return event;
  }
  if (const auto* evidence = std::get_if<StoreEvidence>(&record)) {
    event.text = {{"step", "evidence"}, {"id", evidence->evidence.id}, {"target_boot", evidence->evidence.boot.get()}};
    return event;
  }
  if (const auto* join = std::get_if<StoreJoin>(&record)) {
    event.text = {
        {"step", "join"}, {"target", formatted("{}", join->node.get())}, {"target_boot", join->incarnation.boot.get()}};
    return event;
  }
  if (const auto* mark = std::get_if<StoreStopFailed>(&record)) {
    event.text = {{"step", "stop_failed"},
                  {"resource", mark->resource},
                  {"failed", mark->failed ? "yes" : "no"},
                  {"target_boot", mark->boot.get()}};
    return event;
  }
  if (const auto* mark = std::get_if<StoreCausedFencing>(&record)) {
    event.text = {{"step", mark->set ? "caused_fencing" : "clear_caused_fencing"},
                  {"resource", mark->resource},
                  {"target", formatted("{}", mark->node.get())}};
    return event;
  }
  if (const auto* fork = std::get_if<StoreFork>(&record)) {
    event.text["step"] = fork->text ? "fork" : "clear_fork";
    return event;
  }
  if (std::holds_alternative<StoreOverride>(record) || std::holds_alternative<StoreClearOverrides>(record)) {
    event.text["step"] = std::holds_alternative<StoreOverride>(record) ? "override" : "clear_overrides";
    return event;
  }
  return std::nullopt;
}

TraceEvent config_event(const ConfigEntry& entry) {
  const ClusterConfig& config = entry.config;
  const auto each_pair = [&](const ColocationConstraint& one) {
    std::string text;
    for (const ObjectId& resource : primitives_of(config, one.resource)) {
      for (const ObjectId& with : primitives_of(config, one.with)) text += formatted("{}>{};", resource, with);
    }
    return text;
  };
  std::string together;
  std::string apart;
  for (const ColocationConstraint& one : config.colocations) {
    if (repeats_group(config, one)) continue;
    if (one.score.is_infinity() && one.role == ResourceRole::started) together += each_pair(one);
    if (one.score.is_minus_infinity() && one.role == ResourceRole::started && one.with_role == ResourceRole::started)
      apart += each_pair(one);
  }
  for (const Group& group : config.groups) {
    if (is_ordered(group)) continue;
    const std::vector<ObjectId> members = chained_members(config, group);
    for (std::size_t i = 1; i < members.size(); ++i) together += formatted("{}>{};", members[i], members[i - 1]);
  }
  std::string unmanaged;
  std::string fences;
  std::string blocks;
  std::string tolerant;
  for (const Primitive& primitive : config.primitives) {
    const ResourceOptions options = resource_options(config, primitive);
    if (!options.managed || options.maintenance) unmanaged += primitive.id + ",";
    if (options.multiple_active == MultipleActive::block) blocks += primitive.id + "/multiple-active,";
    for (const Operation& operation : primitive.operations) {
      const bool stays = operation.on_fail == OnFail::ignore || operation.on_fail == OnFail::block;
      if (stays) tolerant += primitive.id + ",";
      if (operation.on_fail == OnFail::block) blocks += formatted("{}/{},", primitive.id, operation.action);
      if (operation.on_fail == OnFail::fence) fences += formatted("{}/{},", primitive.id, operation.action);
    }
  }
  std::string maintenance;
  for (const Node& node : config.nodes) {
    if (node_options(node).maintenance) maintenance += formatted("{},", node.id.get());
  }
  const ClusterOptions options = cluster_options(config);
  TraceEvent event;
  event.kind = TraceKind::config;
  event.text = {{"together", together},
                {"apart", apart},
                {"tolerant", tolerant},
                {"hash", entry.hash},
                {"unmanaged", unmanaged},
                {"blocks", blocks},
                {"fences", fences},
                {"maintenance", maintenance},
                {"maintenance_mode", options.maintenance_mode ? "yes" : "no"},
                {"startup_wait_ms", formatted("{}", options.startup_fence_wait / 1ms)}};
  event.text.merge(rules_text(config));
  return event;
}

std::optional<TraceEvent> message_event(TraceKind kind, const StreamMessage& message) {
  if (std::holds_alternative<Tick>(message.body)) return std::nullopt;  // as most are
  TraceEvent event;
  event.kind = kind;
  event.text = std::visit([](const auto& body) { return body_text(body); }, message.body);
  if (event.text.empty()) return std::nullopt;
  event.text["sender"] = formatted("{}", message.sender.get());
  event.text["sender_boot"] = message.incarnation.boot.get();
  event.text["ring"] = formatted("{}", message.ring);
  event.text["epoch"] = formatted("{}", message.epoch);
  return event;
}

}  // namespace duet
