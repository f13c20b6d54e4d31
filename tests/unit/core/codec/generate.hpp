// SPDX-License-Identifier: Apache-2.0
// Random but valid messages, from a seed: equal seeds give equal messages on every machine.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/message/admind_state.hpp"
#include "core/message/exec.hpp"
#include "core/message/ipc.hpp"
#include "core/message/ledger.hpp"
#include "core/message/machine.hpp"
#include "core/message/setup.hpp"
#include "core/message/stream.hpp"
#include "core/model/text.hpp"

namespace duet::test {

class Generator {
 public:
  explicit Generator(std::uint64_t seed) : state_{seed} {}

  /// 0 <= result < bound.
  std::uint64_t below(std::uint64_t bound) { return next() % bound; }
  std::uint64_t next();
  bool flip() { return below(2) == 0; }

  ClusterConfig config();
  Alert alert();
  ConfigEntry entry();
  ClusterState state();
  AdminRequest request();
  AdminReply reply();
  Snapshot snapshot();
  /// Alternative `index` of the variant; all of them in turn make the whole.
  StreamMessage stream(std::size_t index);
  StoreRecord record(std::size_t index);
  ExecRequest exec_request(std::size_t index);
  ExecReply exec_reply(std::size_t index);
  IpcRequest ipc_request(std::size_t index);
  IpcReply ipc_reply(std::size_t index);
  CauseFault cause_fault();
  ControlSbd control_sbd();
  ControlKeepalived control_keepalived() { return {static_cast<KeepalivedVerb>(below(6)), {id()}}; }
  MoveRecord move_record();
  OutageRecord outage();
  ClientList client_list();
  RebootMachine reboot_machine();
  ControlReboot control_reboot();
  PlannedJob planned_job();
  ControlJob control_job();
  ChangeFile change_file();
  MachineOrder machine_order(std::size_t index);
  MachineReply machine_reply();
  NodeRequest node_request(std::size_t index);
  NodeReply node_reply(std::size_t index);
  AdmindState admind_state();
  SetupRequest setup_request(std::size_t index);
  SetupReply setup_reply(std::size_t index);

 private:
  template <class T, class Make>
  std::optional<T> maybe(Make make) {
    if (flip()) return std::nullopt;
    return std::optional<T>{make()};
  }
  template <class T, class Make>
  std::vector<T> list(std::uint64_t max, Make make, std::uint64_t min = 0) {
    std::vector<T> out;
    for (std::uint64_t n = min + below(max - min + 1); n > 0; --n) out.push_back(make());
    return out;
  }
  template <class Enum>
  Enum pick();

  std::uint32_t u32() { return static_cast<std::uint32_t>(next() >> (32 + below(31))); }
  std::uint64_t u64() { return next() >> below(63); }
  std::int64_t wall_time() { return static_cast<std::int64_t>(below(253'402'300'799'999)); }
  std::int64_t milliseconds() { return static_cast<std::int64_t>(below(1'000'000'000)); }
  std::string id();
  std::string text();
  std::string name();
  std::string digest();
  BootId boot() { return flip() ? BootId{digest()} : BootId{}; }
  NodeId node() { return NodeId{1 + (u32() >> 1)}; }
  Duration duration() { return Duration{static_cast<std::int64_t>(below(315'532'800'000'000'000))}; }
  Score score() { return Score{static_cast<std::int64_t>(below(2'000'001)) - 1'000'000}; }
  std::vector<ObjectId> ids() {
    return list<ObjectId>(3, [this] { return id(); });
  }
  Attributes attributes();

  AgentRef agent();
  Operation operation();
  /// A struct of core/model/config/config_fields.hpp.
  template <class Struct>
  Struct listed();
  template <class Format, class Value>
  void fill(Format format, Value& out);
  ConfigPosition position() { return {.epoch = u32(), .index = u64()}; }
  Incarnation incarnation() { return {.boot = boot(), .start = u32()}; }
  OpId op_id() { return {.epoch = u32(), .sequence = 1 + (u32() >> 1), .giver = node()}; }
  OpId maybe_op_id() { return flip() ? op_id() : OpId{}; }
  OpOutcome outcome();
  Fitness fitness();
  ResourceOnNode on_node();
  std::vector<FailureRecord> failure_records();
  Evidence evidence();
  NodeList node_list() {
    return list<NodeId>(2, [this] { return node(); });
  }
  RoleStep role_step();
  AttributeKey attribute_key();
  AttributeStamp attribute_stamp() { return {u32(), u64(), node()}; }
  AttributeWrite attribute_write();
  NodeState node_state();
  FenceEvent fence_event();
  GroupPlace place();
  ConfigEdit edit(std::size_t index);
  ClusterAction action(std::size_t index);
  RunAgent run_agent();
  KeptRun kept_run();
  DeviceSeen device_seen();
  TrialFinding trial_finding();
  ClusterView view();
  ClusterEvent event();
  HistoryItem history_item();
  std::string change();
  std::vector<NodeFile> node_files();
  FileState file_state();
  SurveyResources resource_survey() {
    return {{ReadinessSubject{id(), agent(), attributes(), attributes(), flip(), flip(), flip(), {id()}, flip()}},
            {id()}};
  }
  std::vector<ResourceFault> resource_faults() {
    return list<ResourceFault>(3, [this] {
      return ResourceFault{id(), static_cast<ResourceFault::Kind>(below(4)), name(), flip() ? id() : ""};
    });
  }
  std::vector<std::string> names() {
    return list<std::string>(3, [this] { return name(); });
  }
  std::vector<std::string> members();
  MessageId message_id() { return static_cast<MessageId>(below(2) == 0 ? 0 : 8 + below(4)); }
  Error error() { return {static_cast<Errc>(below(19)), text(), text(), text(), message_id()}; }
  std::uint16_t port() { return static_cast<std::uint16_t>(1 + below(65535)); }
  KnownNode known_node();
  NodeFacts node_facts();
  ExamineMachine examine();
  std::vector<std::pair<std::string, std::string>> typed_options();
  Hello hello();
  SnapshotChunk chunk();

  std::uint64_t state_;
};

template <class Enum>
Enum Generator::pick() {
  if constexpr (std::is_same_v<Enum, AttributeScope>) {
    return static_cast<Enum>(below(3));
  } else if constexpr (std::is_same_v<Enum, Errc>) {
    return static_cast<Enum>(below(static_cast<std::uint64_t>(Errc::storage) + 1));
  } else {
    return enum_values<Enum>[below(enum_values<Enum>.size())];
  }
}

}  // namespace duet::test
