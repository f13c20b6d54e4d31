// SPDX-License-Identifier: Apache-2.0
// See roles_wire.hpp.
#include "core/codec/roles_wire.hpp"

#include "core/base/limits.hpp"

namespace duet::v1 {

namespace {

void put_node_list(google::protobuf::RepeatedField<std::uint32_t>& wire, const NodeList& nodes) {
  for (const NodeId node : nodes) wire.Add(node.get());
}

}  // namespace

void put(RoleStep& wire, const duet::RoleStep& value) {
  put_node_list(*wire.mutable_active(), value.lists.active);
  put_node_list(*wire.mutable_promoted(), value.lists.promoted);
  put_node_list(*wire.mutable_demote(), value.lists.of(Phase::demote));
  put_node_list(*wire.mutable_stop(), value.lists.of(Phase::stop));
  put_node_list(*wire.mutable_start(), value.lists.of(Phase::start));
  put_node_list(*wire.mutable_promote(), value.lists.of(Phase::promote));
  wire.set_phase(static_cast<std::uint32_t>(value.phase));
  wire.set_stage(static_cast<std::uint32_t>(value.stage));
}

void take(Check& check, const RoleStep& wire, duet::RoleStep& value) {
  take_nodes(check, "active", wire.active(), limits::nodes, value.lists.active);
  take_nodes(check, "promoted", wire.promoted(), limits::nodes, value.lists.promoted);
  take_nodes(check, "demote", wire.demote(), limits::nodes, value.lists.of(Phase::demote));
  take_nodes(check, "stop", wire.stop(), limits::nodes, value.lists.of(Phase::stop));
  take_nodes(check, "start", wire.start(), limits::nodes, value.lists.of(Phase::start));
  take_nodes(check, "promote", wire.promote(), limits::nodes, value.lists.of(Phase::promote));
  take_choice(check, "phase", wire.phase(), Phase::promote, value.phase);
  take_choice(check, "stage", wire.stage(), Stage::post, value.stage);
}

void put(RoleChange& wire, const duet::RoleChange& value) {
  put(*wire.mutable_step(), value.step);
  put_node_list(*wire.mutable_ordered(), value.ordered);
}

void take(Check& check, const RoleChange& wire, duet::RoleChange& value) {
  take_part(check, "step", wire.step(), value.step);
  take_nodes(check, "ordered", wire.ordered(), limits::nodes, value.ordered);
}

void put(RoleChangeEnd& wire, const duet::RoleChangeEnd& value) {
  wire.set_resource(value.resource);
  put_node_list(*wire.mutable_reported(), value.reported);
}

void take(Check& check, const RoleChangeEnd& wire, duet::RoleChangeEnd& value) {
  check.id("resource", wire.resource(), value.resource);
  take_nodes(check, "reported", wire.reported(), limits::nodes, value.reported);
}

void put(AttributeKey& wire, const duet::AttributeKey& value) {
  wire.set_kind(static_cast<std::uint32_t>(value.kind));
  wire.set_node(value.node.get());
  wire.set_name(value.name);
}

void take(Check& check, const AttributeKey& wire, duet::AttributeKey& value) {
  take_choice(check, "kind", wire.kind(), AttributeKind::cluster, value.kind);
  if (value.kind != AttributeKind::cluster) {
    check.node("node", wire.node(), value.node);
  } else if (wire.node() != 0) {
    check.refuse("node", std::to_string(wire.node()), "0, as it must be for an attribute of the cluster");
  }
  check.name("name", wire.name(), value.name);
}

void put(AttributeStamp& wire, const duet::AttributeStamp& value) {
  wire.set_epoch(value.epoch);
  wire.set_clock(value.clock);
  wire.set_writer(value.writer.get());
}

void take(Check& check, const AttributeStamp& wire, duet::AttributeStamp& value) {
  value.epoch = wire.epoch();
  value.clock = wire.clock();
  check.node("writer", wire.writer(), value.writer);
}

void put(AttributeWrite& wire, const duet::AttributeWrite& value) {
  put(*wire.mutable_key(), value.key);
  if (value.value) wire.set_value(*value.value);
  put(*wire.mutable_stamp(), value.stamp);
  wire.set_boot(value.boot.get());
  wire.set_delay_ns(value.delay.count());
}

void take(Check& check, const AttributeWrite& wire, duet::AttributeWrite& value) {
  take_part(check, "key", wire.key(), value.key);
  if (wire.has_value()) check.text("value", wire.value(), limits::attribute_value_length, value.value.emplace());
  take_part(check, "stamp", wire.stamp(), value.stamp);
  check.boot("boot", wire.boot(), value.boot);
  check.duration("delay", wire.delay_ns(), value.delay);
}

void put_attribute_table(Repeated<AttributeState>& wire, const AttributeTable& values) {
  for (const auto& [key, attribute] : values) {
    AttributeState& element = *wire.Add();
    put(*element.mutable_newest(), attribute.newest);
    if (attribute.in_force) element.set_in_force(*attribute.in_force);
  }
}

void take_attribute_table(Check& check, const Repeated<AttributeState>& wire, AttributeTable& out) {
  const auto size = static_cast<std::size_t>(wire.size());
  // Allow twice the limit, because each node may have reached it during a partition.
  if (!check.within("attributes", size, 2 * limits::attributes)) return;
  for (std::size_t i = 0; i < size; ++i) {
    const Check::Scope scope{check, "attributes", i};
    const AttributeState& element = wire.Get(static_cast<int>(i));
    duet::AttributeState attribute;
    take_part(check, "newest", element.newest(), attribute.newest);
    if (element.has_in_force()) {
      check.text("in_force", element.in_force(), limits::attribute_value_length, attribute.in_force.emplace());
    }
    const duet::AttributeKey key = attribute.newest.key;
    if (!out.empty() && key <= out.rbegin()->first) {
      check.refuse("key", key.name, "after the key before it: elements are ascending");
    }
    out.emplace_hint(out.end(), key, std::move(attribute));
  }
}

}  // namespace duet::v1
