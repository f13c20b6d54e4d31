// SPDX-License-Identifier: Apache-2.0
// How each message is made up. Small lists: the sizes at the bounds have tests of their own.
#include "tests/unit/core/codec/generate.hpp"

#include <algorithm>
#include <utility>

#include "core/model/config/config_fields.hpp"
#include "core/model/reports/finding_codes.hpp"
#include "core/model/text.hpp"

namespace duet::test {

// SplitMix64: the same numbers everywhere, which the distributions of the standard library do not promise.
std::uint64_t Generator::next() {
  state_ += 0x9E3779B97F4A7C15ULL;
  std::uint64_t z = state_;
  z = (z ^ (z >> 30)) * 0xBF58476D1CE4E5B9ULL;
  z = (z ^ (z >> 27)) * 0x94D049BB133111EBULL;
  return z ^ (z >> 31);
}

std::string Generator::id() {
  constexpr std::string_view first = "abcXYZ_";
  constexpr std::string_view rest = "abcxyzABC019_.-";
  std::string out{first[below(first.size())]};
  for (std::uint64_t n = below(20); n > 0; --n) out.push_back(rest[below(rest.size())]);
  return out;
}

std::string Generator::text() {
  constexpr std::string_view pieces[] = {"stopped",     " ",  "Grüße", "日本",      "\n",
                                         "it's \"so\"", "\t", "100 %", "\U0001F980"};
  std::string out;
  for (std::uint64_t n = below(6); n > 0; --n) out += pieces[below(std::size(pieces))];
  return out;
}

std::string Generator::name() {
  constexpr std::string_view pieces[] = {"op", "é", " ", "-", "x1", "@"};
  std::string out = "n";
  for (std::uint64_t n = below(5); n > 0; --n) out += pieces[below(std::size(pieces))];
  return out;
}

std::string Generator::digest() {
  std::string out;
  for (int i = 0; i < 64; ++i) out.push_back("0123456789abcdef"[below(16)]);
  return out;
}

Attributes Generator::attributes() {
  Attributes out;
  for (std::uint64_t n = below(4); n > 0; --n) out[name()] = text();
  return out;
}

AgentRef Generator::agent() {
  switch (below(3)) {
    case 0:
      return {.standard = "ocf", .provider = "heartbeat", .type = "IPaddr2"};
    case 1:
      return {.standard = "systemd", .provider = "", .type = "getty@tty1"};
    default:
      return {.standard = "lsb", .provider = "", .type = "haproxy"};
  }
}

Operation Generator::operation() {
  Operation out;
  out.action = name();
  out.interval = duration();
  out.timeout = maybe<Duration>([this] { return duration(); });
  out.on_fail = maybe<OnFail>([this] { return pick<OnFail>(); });
  out.enabled = flip();
  out.start_delay = duration();
  out.extra = attributes();
  return out;
}

template <class Format, class Value>
void Generator::fill([[maybe_unused]] Format format, Value& out) {
  if constexpr (std::is_same_v<Format, field::NodeName>) {
    out = "server" + std::to_string(below(100)) + ".example";
  } else if constexpr (std::is_same_v<Format, field::FenceAgentName>) {
    out = "fence_xvm";
  } else if constexpr (std::is_same_v<Value, NodeId>) {
    out = node();
  } else if constexpr (std::is_same_v<Format, field::Agent>) {
    out = agent();
  } else if constexpr (std::is_same_v<Format, field::Points>) {
    out = score();
  } else if constexpr (std::is_same_v<Format, field::Time>) {
    out = duration();
  } else if constexpr (std::is_same_v<Format, field::Word> || std::is_same_v<Format, field::LaterWord>) {
    out = pick<Value>();
  } else if constexpr (std::is_same_v<Format, field::Flag>) {
    out = flip();
  } else if constexpr (std::is_same_v<Format, field::Number>) {
    out = format.lowest + static_cast<std::uint32_t>(below(format.highest - format.lowest + 1));
  } else if constexpr (std::is_same_v<Format, field::Ids>) {
    out = ids();
  } else if constexpr (std::is_same_v<Format, field::Pairs>) {
    out = attributes();
  } else if constexpr (std::is_same_v<Format, field::List>) {
    out = list<Operation>(3, [this] { return operation(); });
  } else {
    out = id();
  }
}

template <class Struct>
Struct Generator::listed() {
  Struct out{};
  field::for_each<Struct>([&](const auto& of) { this->fill(of.format, out.*of.member); });
  if constexpr (std::is_same_v<Struct, Group>) out.members.push_back(id());
  return out;
}

ClusterConfig Generator::config() {
  ClusterConfig out;
  out.name = name();
  out.nodes = list<Node>(2, [this] { return listed<Node>(); });
  std::sort(out.nodes.begin(), out.nodes.end(), [](const Node& a, const Node& b) { return a.id < b.id; });
  if (out.nodes.size() == 2 && out.nodes[0].id == out.nodes[1].id) out.nodes.pop_back();
  out.properties = attributes();
  out.resource_defaults = attributes();
  out.operation_defaults = attributes();
  out.primitives = list<Primitive>(3, [this] { return listed<Primitive>(); });
  out.groups = list<Group>(2, [this] { return listed<Group>(); });
  out.locations = list<LocationConstraint>(2, [this] { return listed<LocationConstraint>(); });
  out.colocations = list<ColocationConstraint>(2, [this] { return listed<ColocationConstraint>(); });
  out.orders = list<OrderConstraint>(2, [this] { return listed<OrderConstraint>(); });
  out.devices = list<FenceDevice>(2, [this] { return listed<FenceDevice>(); });
  out.levels = list<FenceLevel>(2, [this] { return listed<FenceLevel>(); });
  out.clones = list<Clone>(2, [this] { return listed<Clone>(); });
  out.rules = list<LocationRule>(2, [this] { return listed<LocationRule>(); });
  if (flip()) out.alerts = {alert()};
  return out;
}

Alert Generator::alert() {
  const auto few = [this] { return flip() ? Attributes{{id(), name()}} : Attributes{}; };
  return {id(),  name(), name(),
          few(), few(),  list<AlertRecipient>(2, [&] { return AlertRecipient{id(), name(), name(), few(), few()}; })};
}

ConfigEntry Generator::entry() {
  ConfigEntry out;
  out.position = position();
  out.previous_hash = flip() ? digest() : "";
  out.hash = digest();
  out.author = "root@server1";
  out.command = text();
  out.unix_ms = wall_time();
  out.config = config();
  out.unconfirmed = maybe<Unconfirmed>([this] { return Unconfirmed{position(), duration(), config()}; });
  return out;
}

OpOutcome Generator::outcome() {
  OpOutcome out;
  out.status = pick<OpStatus>();
  out.exit_code = static_cast<std::int32_t>(below(257)) - 1;
  out.reason = text();
  out.unix_ms = wall_time();
  out.took_ms = milliseconds();
  out.other_parameters = flip();
  out.of_hang = flip();
  return out;
}

ResourceOnNode Generator::on_node() {
  ResourceOnNode out;
  out.activity = pick<Activity>();
  out.probed = flip();
  out.pending = maybe<PendingOp>([this] { return PendingOp{op_id(), pick<Action>(), text()}; });
  out.highest_op = maybe_op_id();
  out.may_run = maybe<MayRun>([this] { return MayRun{boot(), maybe_op_id()}; });
  out.stop_failed = flip();
  out.hard_ban = flip();
  out.needs_stop = flip();
  out.failures = failure_records();
  out.unavailable = maybe<OpOutcome>([this] { return outcome(); });
  out.caused_fencing = flip();
  out.quick_failures = u32();
  out.promotion = static_cast<Promotion>(below(3));
  out.may_be_promoted = flip();
  out.departure = static_cast<Departure>(below(3));
  out.transit = static_cast<Transit>(below(4));
  out.reload_refused = flip();
  out.unanswered_starts = u32();
  out.inconclusive_probes = u32();
  out.retries = u32();
  out.failback_due = flip();
  out.outdated_parameters = u32();
  out.sibling_ran = flip();
  out.hearing = static_cast<Hearing>(below(6));
  out.waived = flip();
  out.took_over = flip();
  out.recovers_from_hang = flip();
  return out;
}

RoleStep Generator::role_step() {
  return {{node_list(), node_list(), {node_list(), node_list(), node_list(), node_list()}},
          static_cast<Phase>(below(4)),
          static_cast<Stage>(below(3))};
}

AttributeKey Generator::attribute_key() {
  const auto kind = static_cast<AttributeKind>(below(4));
  return {kind, kind == AttributeKind::cluster ? NodeId{} : node(), name()};
}

AttributeWrite Generator::attribute_write() {
  return {attribute_key(), maybe<std::string>([this] { return text(); }), attribute_stamp(), boot(), duration()};
}

std::vector<FailureRecord> Generator::failure_records() {
  return list<FailureRecord>(2, [this] {
    return FailureRecord{pick<Action>(), duration(), static_cast<std::int32_t>(below(1'000'001)), outcome()};
  });
}

Evidence Generator::evidence() {
  Evidence out;
  out.kind = pick<EvidenceKind>();
  out.node = node();
  out.boot = boot();
  out.id = id();
  if (flip()) {
    out.author = RecordAuthor::of(node(), BootId{digest()});
    out.id = "E3-" + std::to_string(out.author.node.get()) + "-" + out.author.boot + "-1-7";
  }
  out.detail = text();
  out.left_running = ids();
  return out;
}

Fitness Generator::fitness() {
  Fitness out;
  while (flip()) {
    const bool is_full = flip();
    out.add({static_cast<Ability>(below(Fitness::abilities)), is_full ? "/run is full" : id(), flip(),
             is_full ? Shortage::space : Shortage::none});
  }
  const auto disk = [this] { return SbdDisk{id(), id(), id(), id(), u32(), u32()}; };
  out.sbd = maybe<SbdReport>([&] { return SbdReport{flip(), id(), id(), u32(), list<SbdDisk>(3, disk)}; });
  const auto notes = [this] {
    return list<ServiceNote>(3, [this] { return ServiceNote{id(), id(), id(), flip(), flip()}; });
  };
  const auto file = [this] { return FileDigest{id(), id(), digest()}; };
  if (flip()) out.mute = {id()};
  if (flip()) out.uncheckable = {id()};
  out.checks = notes();
  out.readiness = maybe<Readiness>([&] {
    return Readiness{u32(),
                     notes(),
                     notes(),
                     list<FileDigest>(3, file),
                     notes(),
                     {RolledOutFile{id(), id() + "/a", digest(), static_cast<Lag>(below(6))}},
                     {ExpiringCertificate{id(), id(), u32()}}};
  });
  out.addresses = {list<std::uint64_t>(3, [this] { return u64(); }), notes()};
  out.dlm = maybe<DlmRequest>([this] { return DlmRequest{boot(), flip()}; });
  out.long_stops = list<LongStop>(3, [this] { return LongStop{id(), u32()}; });
  if (flip()) out.hung = {id()};
  out.brief_checks = list<std::uint64_t>(3, [this] { return u64(); });
  return out;
}

NodeState Generator::node_state() {
  NodeState out;
  out.membership = pick<Membership>();
  out.incarnation = incarnation();
  out.unclean = flip();
  out.in_corosync = flip();
  out.leaving = flip();
  out.reported = flip();
  out.awaits_unfencing = flip();
  out.fitness = fitness();
  if (flip()) out.provisional_standby = flip();
  out.in_ledger = flip();
  out.join_acks = list<NodeId>(2, [this] { return node(); });
  out.joined_at = u64();
  out.evidence = maybe<Evidence>([this] { return evidence(); });
  out.why = text();
  out.split = {flip(), flip()};
  return out;
}

FenceEvent Generator::fence_event() {
  FenceEvent out;
  out.manual = flip();
  out.id = (out.manual ? "E6-" : "1-") + id();
  out.target = node();
  out.by = flip() ? node() : NodeId{};
  out.boot = boot();
  out.cause = pick<CauseKind>();
  out.action = pick<FenceAction>();
  out.outcome = pick<FenceOutcome>();
  out.device = text();
  out.verified = static_cast<Verified>(below(3));
  out.detail = out.verified == Verified::nothing ? text() : "verified off";
  if (out.verified == Verified::fabric_off) out.detail += " at the fabric; the machine may still run";
  out.attempts = u32();
  out.unix_ms = wall_time();
  return out;
}

TrialFinding Generator::trial_finding() {
  return {node(), static_cast<TrialFault>(below(static_cast<std::uint64_t>(TrialFault::other_machine) + 1)),
          flip() ? name() : std::string{}, text(), text()};
}

DeviceSeen Generator::device_seen() {
  if (below(4) == 0) return {true, u64(), "", {}, true};
  return {flip(), u64(), text(),
          maybe<std::vector<NodeId>>([this] { return list<NodeId>(2, [this] { return node(); }); })};
}

ClusterState Generator::state() {
  ClusterState out;
  out.stream_epoch = u32();
  out.join_counter = u64();
  out.solo = flip();
  out.level = static_cast<std::uint16_t>(below(5));
  for (std::uint64_t n = below(3); n > 0; --n) out.nodes[node()] = node_state();
  for (std::uint64_t n = below(4); n > 0; --n) {
    ResourceState& resource = out.resources[id()];
    for (std::uint64_t m = below(3); m > 0; --m) resource.on[node()] = on_node();
    resource.fatal = flip();
    resource.unproven = flip();
    resource.preferred = maybe<NodeId>([this] { return node(); });
    resource.last_node = maybe<NodeId>([this] { return node(); });
    resource.cloned = flip();
    resource.successor = maybe<NodeId>([this] { return node(); });
    resource.last_promoted = maybe<NodeId>([this] { return node(); });
    resource.change = maybe<RoleChange>([this] { return RoleChange{role_step(), node_list()}; });
  }
  for (std::uint64_t n = below(3); n > 0; --n) {
    const AttributeWrite write = attribute_write();
    out.attributes[write.key] = {write, maybe<std::string>([this] { return text(); })};
  }
  out.fencing = list<FenceEvent>(2, [this] { return fence_event(); });
  out.prepared = maybe<PreparedEntry>([this] {
    return PreparedEntry{entry(), node(), u64(), list<NodeId>(2, [this] { return node(); })};
  });
  out.fork = maybe<std::string>([this] { return text(); });
  for (std::uint64_t n = below(3); n > 0; --n) {
    DeviceState& device = out.devices[id()];
    device.verified = flip();
    for (std::uint64_t m = below(3); m > 0; --m) device.seen[node()] = device_seen();
  }
  return out;
}

GroupPlace Generator::place() {
  GroupPlace out;
  out.group = id();
  out.before = maybe<ObjectId>([this] { return id(); });
  out.after = maybe<ObjectId>([this] { return id(); });
  return out;
}

ConfigEdit Generator::edit(std::size_t index) {
  switch (index % std::variant_size_v<ConfigEdit>) {
    case 0:
      return CreateResource{listed<Primitive>(), maybe<GroupPlace>([this] { return place(); })};
    case 1:
      return UpdateResource{id(), attributes(), attributes(), list<Operation>(2, [this] { return operation(); })};
    case 2:
      return RemoveOperation{id(), name(), maybe<Duration>([this] { return duration(); })};
    case 3:
      return DeleteObjects{ids(), flip()};
    case 4:
      return GroupAdd{place(), ids()};
    case 5:
      return GroupRemove{id(), ids()};
    case 6:
      return AddLocation{listed<LocationConstraint>()};
    case 7:
      return AddColocation{listed<ColocationConstraint>()};
    case 8:
      return AddOrder{listed<OrderConstraint>()};
    case 9:
      return DeleteConstraints{ids()};
    case 10:
      return ClearResource{id(), maybe<NodeId>([this] { return node(); })};
    case 11:
      return SetAttributes{pick<AttributeScope>(), attributes()};
    case 12:
      return SetNodeAttributes{list<NodeId>(2, [this] { return node(); }), attributes()};
    case 13:
      return CreateDevice{listed<FenceDevice>()};
    case 14:
      return AddLevel{listed<FenceLevel>()};
    case 15:
      return DeleteLevels{maybe<NodeId>([this] { return node(); }),
                          maybe<std::uint32_t>([this] { return 1 + static_cast<std::uint32_t>(below(9)); }), ids()};
    case 17:
      return SetAlert{alert()};
    case 18:
      return DeleteAlerts{ids()};
    case 19:
      return CreateClone{listed<Clone>()};
    case 20:
      return RemoveClone{id()};
    case 21:
      return AddLocationRule{listed<LocationRule>()};
    default:
      return InitCluster{name(), {{NodeId{1}, "server1", attributes()}, {NodeId{4}, "server4", {}}}};
  }
}

ClusterAction Generator::action(std::size_t index) {
  switch (index % std::variant_size_v<ClusterAction>) {
    case 0:
      return MoveResource{id(), node()};
    case 1:
      return CleanupResource{maybe<ObjectId>([this] { return id(); }), maybe<NodeId>([this] { return node(); }), flip(),
                             flip()};
    case 2:
      return FenceNode{node(), pick<FenceAction>()};
    case 3:
      return ConfirmFenced{node()};
    case 4:
      return ClearFenceHistory{maybe<NodeId>([this] { return node(); })};
    case 5:
      return StopFencing{node(), boot()};
    case 6:
      return GiveUpBranch{};
    case 8:
      return WriteAttribute{attribute_key(), maybe<std::string>([this] { return text(); }), duration()};
    case 9:
      return RenewReadiness{};
    case 10:
      return FenceForDlm{node()};
    case 11:
      return AskPowerState{node()};
    case 12:
      return ClaimLeave{node()};
    default:
      return TryDevice{listed<FenceDevice>()};
  }
}

AdminRequest Generator::request() {
  AdminRequest out;
  out.author = "root@server1";
  out.command = text();
  out.unix_ms = wall_time();
  out.dry_run = flip();
  out.stops_first = flip();
  out.confirmed = flip();
  out.based_on = maybe<ConfigPosition>([this] { return position(); });
  out.confirm_within = maybe<Duration>([this] { return duration(); });
  out.verdict = static_cast<Verdict>(below(3));
  if (flip()) {
    out.body = list<ConfigEdit>(4, [this] { return edit(below(1000)); });
  } else {
    out.body = action(below(1000));
  }
  return out;
}

AdminReply Generator::reply() {
  AdminReply out;
  out.error = maybe<Error>([this] { return Error{pick<Errc>(), text(), text(), text(), message_id()}; });
  out.position = position();
  out.notes = list<std::string>(3, [this] { return text(); });
  out.preview = text();
  out.trial = list<TrialFinding>(2, [this] { return trial_finding(); });
  out.emergency = flip();
  return out;
}

Snapshot Generator::snapshot() {
  Snapshot out;
  out.entries = list<ConfigEntry>(3, [this] { return entry(); });
  out.solo_base = position();
  out.state = state();
  return out;
}

Hello Generator::hello() {
  const auto link = [this] { return ChainLink{position(), digest()}; };
  Hello out;
  out.major = static_cast<std::uint16_t>(1 + below(65535));
  out.minor = static_cast<std::uint16_t>(below(65536));
  out.node_name = "server4";
  out.has_state = flip();
  out.joined_at = u64();
  out.stream_epoch = u32();
  out.committed = link();
  out.prepared = maybe<ChainLink>(link);
  out.solo_base = position();
  out.split = {flip(), flip()};
  out.evidence_against_you = maybe<Evidence>([this] { return evidence(); });
  return out;
}

SnapshotChunk Generator::chunk() {
  SnapshotChunk out;
  out.donor = node();
  out.snapshot = u64();
  out.offset = static_cast<std::uint32_t>(below(1000));
  out.sha256 = digest();
  for (std::uint64_t n = 1 + below(200); n > 0; --n) out.data.push_back(static_cast<std::uint8_t>(next()));
  out.total = out.offset + static_cast<std::uint32_t>(out.data.size() + below(1000));
  return out;
}

StreamMessage Generator::stream(std::size_t index) {
  StreamMessage out;
  out.sender = node();
  out.incarnation = incarnation();
  out.sequence = u64();
  out.epoch = u32();
  out.ring = u64();
  const auto ran = [this] {
    return ReportedOp{id(), maybe_op_id(), pick<Action>(), flip(), maybe<OpOutcome>([this] { return outcome(); })};
  };
  const auto failed = [this] { return ReportedFailures{id(), failure_records(), flip()}; };
  switch (index % std::variant_size_v<StreamBody>) {
    case 0:
      out.body = hello();
      break;
    case 1:
      out.body = chunk();
      break;
    case 2:
      out.body = Tick{u64(),  node(),    u64(),     next(), u32(), list<Sentence>(2, [this] { return name(); }),
                      flip(), fitness(), {outage()}};
      std::get<Tick>(out.body).joined_for_ms = u32();
      std::get<Tick>(out.body).turn = {TurnState::promised, u64()};
      std::get<Tick>(out.body).delay = {{{u64(), u32() % OutletTime::longest_ms}}, u32(), u32(), u32()};
      break;
    case 3:
      out.body = JoinReport{list<ReportedOp>(3, ran), ids(), flip(), list<ReportedFailures>(2, failed), ids(), ids()};
      break;
    case 4:
      out.body = JoinRecorded{node(), incarnation()};
      break;
    case 5:
      out.body = Order{op_id(), id(), node(), pick<Action>(), position(), text()};
      std::get<Order>(out.body).step = maybe<RoleStep>([this] { return role_step(); });
      for (const auto field : {&Order::move, &Order::cause})
        std::get<Order>(out.body).*field = maybe<MoveReason>([this] { return move_record().reason; });
      break;
    case 6:
      out.body = OpResult{maybe_op_id(), id(), pick<Action>(), duration(), maybe_op_id(), outcome(), flip(), flip()};
      break;
    case 7:
      out.body = Propose{u64(), request()};
      break;
    case 8:
      out.body = flip() ? Prepared{position(), digest(), text()} : Prepared{position(), digest(), "", true};
      break;
    case 9:
      out.body = FenceReport{fence_event(), flip()};
      break;
    case 10:
      out.body = FailureExpired{id(), node(), static_cast<FailureExpired::Cause>(below(5))};
      break;
    case 11:
      out.body = LeaveWanted{};
      break;
    case 12:
      out.body = CleanLeave{incarnation(), ids()};
      break;
    case 13:
      out.body = LeaveRecorded{node(), incarnation()};
      break;
    case 14:
      out.body = NodeLost{node(), incarnation()};
      break;
    case 15:
      out.body = JoinRefused{node(), text(), flip()};
      break;
    case 16:
      out.body = DeviceReport{id(), device_seen(), milliseconds(), flip(), text(), flip() ? "fd00::21" : "", flip()};
      break;
    case 17:
      out.body = TrialWanted{u64(), listed<FenceDevice>()};
      break;
    case 19:
      out.body = RoleChangeEnd{id(), node_list()};
      break;
    case 20:
      out.body = attribute_write();
      break;
    case 21:
      out.body = AttributeStored{attribute_key(), attribute_stamp()};
      break;
    case 22:
      out.body = AttributeSettled{name()};
      break;
    case 23: {
      const SnapshotChunk part = chunk();
      out.body = ProposalChunk{u64(), part.offset, part.total, part.data};
      break;
    }
    default:
      out.body = TrialReport{node(), u64(), trial_finding()};
      break;
  }
  return out;
}

StoreRecord Generator::record(std::size_t index) {
  switch (index % std::variant_size_v<StoreRecord>) {
    case 0:
      return StoreEntry{entry()};
    case 1:
      return StoreCommitted{position()};
    case 2:
      return StoreAbandon{position()};
    case 3:
      return StoreJoin{node(), incarnation()};
    case 4:
      return StoreEvidence{evidence()};
    case 5:
      return StoreSolo{u32(), position(), boot(), name()};
    case 6:
      return StoreStopFailed{id(), boot(), flip()};
    case 7:
      return StoreOverride{request()};
    case 8:
      return StoreClearOverrides{};
    case 9:
      return StoreFenceEvent{fence_event(), static_cast<FenceListing>(below(3))};
    case 10:
      return StoreDevice{id(), flip()};
    case 11:
      return StoreFork{maybe<std::string>([this] { return text(); })};
    case 13:
      return StoreAttribute{attribute_write(), flip()};
    default:
      return StoreCausedFencing{id(), node(), flip()};
  }
}

RunAgent Generator::run_agent() {
  RunAgent out;
  out.run = 1 + (u64() >> 1);
  out.op = maybe_op_id();
  out.resource = id();
  out.agent = agent();
  out.action = pick<Action>();
  out.interval = duration();
  out.check_level = u32();
  out.parameters = attributes();
  out.meta = attributes();
  out.node_name = "server1";
  out.timeout = duration();
  out.not_after = maybe<Instant>([this] { return Instant{duration()}; });
  out.follows_unit = flip();
  return out;
}

ExecRequest Generator::exec_request(std::size_t index) {
  const std::uint64_t run = 1 + (u64() >> 1);
  switch (index % std::variant_size_v<ExecRequest>) {
    case 0:
      return ExecHello{static_cast<std::uint16_t>(1 + below(65535)), u32()};
    case 1:
      return run_agent();
    case 2:
      return CancelRun{run};
    case 3:
      return AckResult{run};
    case 4:
      return RunFenceAgent{run, "fence_xvm", "off", attributes(), duration()};
    case 5:
      return WatchResource{id(), agent(), attributes(), attributes(), flip(), u32()};
    case 6:
      return UnwatchResource{id()};
    case 7:
      return ForgetResource{id(), agent()};
    case 8:
      return RebootNow{text()};
    case 9:
      return QueryMetadata{run, agent()};
    case 10:
      return DeriveNoticeKey{run, "/" + name()};
    case 12:
      return ExamineReadiness{
          u32(),
          list<ReadinessSubject>(3,
                                 [this] {
                                   return ReadinessSubject{
                                       id(),   agent(), attributes(), attributes(),
                                       flip(), flip(),  flip(),       list<std::string>(3, [this] { return id(); }),
                                       flip()};
                                 }),
          fitness().readiness};
    case 13:
      return GateUnits{list<ManagedUnit>(3,
                                         [this] {
                                           return ManagedUnit{id(), agent(), attributes()};
                                         }),
                       list<ManagedUnit>(3, [this] {
                         return ManagedUnit{id(), agent(), attributes()};
                       })};
    case 14:
      return AskForAddresses{u64(),
                             list<FloatingAddress>(3,
                                                   [this] {
                                                     return FloatingAddress{id(), text(), text()};
                                                   }),
                             resource_survey(), flip(), list<std::uint64_t>(3, [this] { return u64(); })};
    case 15:
      return AnnounceAddresses{list<FloatingAddress>(3, [this] { return FloatingAddress{id(), text(), text()}; })};
    case 16:
      return RunTrackers{list<WantedTracker>(3, [this] { return WantedTracker{name(), attributes(), text()}; })};
    case 17:
      return NotifyStates{
          list<NotifyState>(3, [this] { return NotifyState{id(), name(), name(), name(), {name()}, flip()}; })};
    default:
      return RelyOnSbd{flip()};
  }
}

KeptRun Generator::kept_run() {
  KeptRun out;
  out.run = 1 + (u64() >> 1);
  out.op = maybe_op_id();
  out.resource = id();
  out.action = pick<Action>();
  out.interval = duration();
  out.outcome = maybe<OpOutcome>([this] { return outcome(); });
  return out;
}

ExecReply Generator::exec_reply(std::size_t index) {
  switch (index % std::variant_size_v<ExecReply>) {
    case 0:
      return ExecWelcome{static_cast<std::uint16_t>(1 + below(65535)),
                         BootId{digest()},
                         u32(),
                         list<KeptRun>(3, [this] { return kept_run(); }),
                         flip() ? name() : std::string{},
                         flip()};
    case 1:
      return RunBegun{1 + (u64() >> 1)};
    case 2:
      return RunEnded{1 + (u64() >> 1), outcome(), std::string{"raw \xFF\x00 bytes", 11}};
    case 3:
      return ResourceHint{id(), text(), flip()};
    case 5:
      return BootLinkRemoved{id(), text()};
    case 6:
      return AddressesHeard{u64(),
                            list<AddressHeard>(3,
                                               [this] {
                                                 return AddressHeard{id(),
                                                                     static_cast<Hearing>(below(5)),
                                                                     text(),
                                                                     static_cast<InterfaceFault>(below(3)),
                                                                     {u64()}};
                                               }),
                            resource_faults()};
    case 7:
      return ScriptReport{attributes()};
    default:
      return fitness();
  }
}

}  // namespace duet::test
