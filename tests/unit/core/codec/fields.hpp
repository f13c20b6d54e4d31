// SPDX-License-Identifier: Apache-2.0
// Comparing messages field by field, for structs that have no operator== and to notice what a generator never varies.
// The number of fields of each struct is written down here: a field that is added to a message breaks this build until
// codec, generator and this list know it.
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <tuple>
#include <type_traits>
#include <typeindex>
#include <typeinfo>
#include <variant>
#include <vector>

#include "core/message/admind_state.hpp"
#include "core/message/alert.hpp"
#include "core/message/exec.hpp"
#include "core/message/ipc.hpp"
#include "core/message/ledger.hpp"
#include "core/message/machine.hpp"
#include "core/message/setup.hpp"
#include "core/message/stream.hpp"
#include "core/model/config/config_fields.hpp"

namespace duet::test {

template <class T>
inline constexpr std::size_t field_count = 0;
/// So a member that its list in config_fields.hpp lacks breaks this build, too.
template <field::Listed T>
inline constexpr std::size_t field_count<T> = std::tuple_size_v<decltype(field::Fields<T>::list)>;
#define DUET_FIELDS(type, count) \
  template <>                    \
  inline constexpr std::size_t field_count<type> = count
DUET_FIELDS(AgentRef, 3);
DUET_FIELDS(Operation, 7);
DUET_FIELDS(ClusterConfig, 15);
DUET_FIELDS(ConfigPosition, 2);
DUET_FIELDS(Unconfirmed, 3);
DUET_FIELDS(ConfigEntry, 8);
DUET_FIELDS(Incarnation, 2);
DUET_FIELDS(OpId, 3);
DUET_FIELDS(OpOutcome, 7);
DUET_FIELDS(PendingOp, 3);
DUET_FIELDS(FailureRecord, 4);
DUET_FIELDS(MayRun, 2);
DUET_FIELDS(ResourceOnNode, 27);
DUET_FIELDS(ResourceState, 9);
DUET_FIELDS(Evidence, 7);
DUET_FIELDS(Impairment, 4);
DUET_FIELDS(SbdDisk, 6);
DUET_FIELDS(SbdReport, 5);
DUET_FIELDS(ServiceNote, 5);
DUET_FIELDS(FileDigest, 3);
DUET_FIELDS(RolledOutFile, 4);
DUET_FIELDS(ExpiringCertificate, 3);
DUET_FIELDS(Readiness, 7);
DUET_FIELDS(DlmRequest, 2);
DUET_FIELDS(AddressReport, 2);
DUET_FIELDS(LongStop, 2);
DUET_FIELDS(Fitness, 11);
DUET_FIELDS(SplitRecord, 2);
DUET_FIELDS(NodeState, 15);
DUET_FIELDS(FenceEvent, 13);
DUET_FIELDS(PreparedEntry, 4);
DUET_FIELDS(DeviceSeen, 5);
DUET_FIELDS(DeviceState, 2);
DUET_FIELDS(ClusterState, 11);
DUET_FIELDS(GroupPlace, 3);
DUET_FIELDS(CreateResource, 2);
DUET_FIELDS(UpdateResource, 4);
DUET_FIELDS(RemoveOperation, 3);
DUET_FIELDS(DeleteObjects, 2);
DUET_FIELDS(GroupAdd, 2);
DUET_FIELDS(GroupRemove, 2);
DUET_FIELDS(AddLocation, 1);
DUET_FIELDS(AddColocation, 1);
DUET_FIELDS(AddOrder, 1);
DUET_FIELDS(DeleteConstraints, 1);
DUET_FIELDS(ClearResource, 2);
DUET_FIELDS(SetAttributes, 2);
DUET_FIELDS(SetNodeAttributes, 2);
DUET_FIELDS(CreateDevice, 1);
DUET_FIELDS(AddLevel, 1);
DUET_FIELDS(DeleteLevels, 3);
DUET_FIELDS(InitCluster, 2);
DUET_FIELDS(SetAlert, 1);
DUET_FIELDS(DeleteAlerts, 1);
DUET_FIELDS(CreateClone, 1);
DUET_FIELDS(RemoveClone, 1);
DUET_FIELDS(AddLocationRule, 1);
DUET_FIELDS(WriteAttribute, 3);
DUET_FIELDS(AttributeKey, 3);
DUET_FIELDS(AttributeStamp, 3);
DUET_FIELDS(AttributeWrite, 5);
DUET_FIELDS(AttributeState, 2);
DUET_FIELDS(AttributeStored, 2);
DUET_FIELDS(AttributeSettled, 1);
DUET_FIELDS(RoleLists, 3);
DUET_FIELDS(RoleStep, 3);
DUET_FIELDS(RoleChange, 2);
DUET_FIELDS(RoleChangeEnd, 2);
DUET_FIELDS(StoreAttribute, 2);
DUET_FIELDS(TestAlert, 1);
DUET_FIELDS(CheckAlertAgent, 1);
DUET_FIELDS(RunAlertAgent, 3);
DUET_FIELDS(AlertReply, 1);
DUET_FIELDS(MoveResource, 2);
DUET_FIELDS(CleanupResource, 4);
DUET_FIELDS(FenceNode, 2);
DUET_FIELDS(ConfirmFenced, 1);
DUET_FIELDS(FenceForDlm, 1);
DUET_FIELDS(AskPowerState, 1);
DUET_FIELDS(ClaimLeave, 1);
DUET_FIELDS(ClearFenceHistory, 1);
DUET_FIELDS(StopFencing, 2);
DUET_FIELDS(AdminRequest, 10);
DUET_FIELDS(Error, 5);
DUET_FIELDS(TryDevice, 1);
DUET_FIELDS(TrialFinding, 5);
DUET_FIELDS(AdminReply, 6);
DUET_FIELDS(ChainLink, 2);
DUET_FIELDS(Hello, 11);
DUET_FIELDS(SnapshotChunk, 6);
DUET_FIELDS(Snapshot, 3);
DUET_FIELDS(OutletTime, 2);
DUET_FIELDS(DelayReport, 4);
DUET_FIELDS(TurnReport, 2);
DUET_FIELDS(Tick, 12);
DUET_FIELDS(ReportedOp, 5);
DUET_FIELDS(ReportedFailures, 3);
DUET_FIELDS(JoinReport, 6);
DUET_FIELDS(JoinRecorded, 2);
DUET_FIELDS(Order, 9);
DUET_FIELDS(OpResult, 8);
DUET_FIELDS(Propose, 2);
DUET_FIELDS(ProposalChunk, 4);
DUET_FIELDS(Prepared, 4);
DUET_FIELDS(JoinRefused, 3);
DUET_FIELDS(FenceReport, 2);
DUET_FIELDS(FailureExpired, 3);
DUET_FIELDS(CleanLeave, 2);
DUET_FIELDS(LeaveRecorded, 2);
DUET_FIELDS(NodeLost, 2);
DUET_FIELDS(DeviceReport, 7);
DUET_FIELDS(TrialWanted, 2);
DUET_FIELDS(TrialReport, 3);
DUET_FIELDS(StreamMessage, 6);
DUET_FIELDS(StoreEntry, 1);
DUET_FIELDS(StoreCommitted, 1);
DUET_FIELDS(StoreAbandon, 1);
DUET_FIELDS(StoreJoin, 2);
DUET_FIELDS(StoreEvidence, 1);
DUET_FIELDS(StoreSolo, 4);
DUET_FIELDS(StoreStopFailed, 3);
DUET_FIELDS(StoreOverride, 1);
DUET_FIELDS(StoreFenceEvent, 2);
DUET_FIELDS(StoreDevice, 2);
DUET_FIELDS(StoreFork, 1);
DUET_FIELDS(StoreCausedFencing, 3);
DUET_FIELDS(ExecHello, 2);
DUET_FIELDS(RunAgent, 13);
DUET_FIELDS(CancelRun, 1);
DUET_FIELDS(AckResult, 1);
DUET_FIELDS(RunFenceAgent, 5);
DUET_FIELDS(WatchResource, 6);
DUET_FIELDS(UnwatchResource, 1);
DUET_FIELDS(ForgetResource, 2);
DUET_FIELDS(RebootNow, 1);
DUET_FIELDS(QueryMetadata, 2);
DUET_FIELDS(DeriveNoticeKey, 2);
DUET_FIELDS(RelyOnSbd, 1);
DUET_FIELDS(ReadinessSubject, 9);
DUET_FIELDS(ExamineReadiness, 3);
DUET_FIELDS(ManagedUnit, 3);
DUET_FIELDS(GateUnits, 2);
DUET_FIELDS(BootLinkRemoved, 2);
DUET_FIELDS(SurveyResources, 2);
DUET_FIELDS(ResourceFault, 4);
DUET_FIELDS(FloatingAddress, 3);
DUET_FIELDS(AskForAddresses, 5);
DUET_FIELDS(AnnounceAddresses, 1);
DUET_FIELDS(WantedTracker, 3);
DUET_FIELDS(RunTrackers, 1);
DUET_FIELDS(NotifyState, 6);
DUET_FIELDS(NotifyStates, 1);
DUET_FIELDS(ScriptReport, 1);
DUET_FIELDS(AddressHeard, 5);
DUET_FIELDS(AddressesHeard, 3);
DUET_FIELDS(KeptRun, 6);
DUET_FIELDS(ExecWelcome, 6);
DUET_FIELDS(RunBegun, 1);
DUET_FIELDS(RunEnded, 3);
DUET_FIELDS(ResourceHint, 3);
DUET_FIELDS(GetCluster, 2);
DUET_FIELDS(GetHistory, 3);
DUET_FIELDS(IpcRequest, 2);
DUET_FIELDS(FencingProgress, 7);
DUET_FIELDS(NodeHost, 4);
DUET_FIELDS(DeviceHealth, 6);
DUET_FIELDS(Finding, 7);
DUET_FIELDS(LinkFault, 4);
DUET_FIELDS(RetryTime, 3);
DUET_FIELDS(StopProgress, 4);
DUET_FIELDS(DelayStatus, 5);
DUET_FIELDS(ClusterView, 32);
DUET_FIELDS(HistoryItem, 6);
DUET_FIELDS(HistoryReply, 2);
DUET_FIELDS(GetEvents, 1);
DUET_FIELDS(EventFacts, 13);
DUET_FIELDS(ClusterEvent, 11);
DUET_FIELDS(EventsReply, 1);
DUET_FIELDS(IpcReply, 2);
DUET_FIELDS(NodeFile, 2);
DUET_FIELDS(StageFiles, 2);
DUET_FIELDS(SwitchFiles, 1);
DUET_FIELDS(DropFiles, 1);
DUET_FIELDS(ReadFile, 1);
DUET_FIELDS(ReadKey, 1);
DUET_FIELDS(ControlCluster, 2);
DUET_FIELDS(CheckPassword, 2);
DUET_FIELDS(AddSecrets, 3);
DUET_FIELDS(CauseFault, 5);
DUET_FIELDS(ControlSbd, 3);
DUET_FIELDS(ControlKeepalived, 2);
DUET_FIELDS(MachineOrder, 2);
DUET_FIELDS(RolloutDoubt, 4);
DUET_FIELDS(FileState, 8);
DUET_FIELDS(FilePlace, 4);
DUET_FIELDS(CoveredFile, 4);
DUET_FIELDS(FileSurvey, 4);
DUET_FIELDS(SupplyFile, 3);
DUET_FIELDS(AcceptConsent, 1);
DUET_FIELDS(MachineReply, 3);
DUET_FIELDS(KnownNode, 4);
DUET_FIELDS(PairByCode, 2);
DUET_FIELDS(PairByPassword, 3);
DUET_FIELDS(ExamineMachine, 6);
DUET_FIELDS(FetchFenceKey, 4);
DUET_FIELDS(FenceKey, 3);
DUET_FIELDS(DescribeNode, 2);
DUET_FIELDS(StageChange, 6);
DUET_FIELDS(SwitchChange, 1);
DUET_FIELDS(DropChange, 1);
DUET_FIELDS(AskChange, 1);
DUET_FIELDS(ForgetNode, 1);
DUET_FIELDS(AskDuetd, 1);
DUET_FIELDS(DuetdAnswer, 1);
DUET_FIELDS(NodeRequest, 3);
DUET_FIELDS(AddressFact, 3);
DUET_FIELDS(NameFact, 3);
DUET_FIELDS(UnitFact, 13);
DUET_FIELDS(OccupiedAddress, 2);
DUET_FIELDS(AgentFact, 3);
DUET_FIELDS(RingFact, 5);
DUET_FIELDS(CheckFact, 2);
DUET_FIELDS(Examination, 11);
DUET_FIELDS(NodeFacts, 10);
DUET_FIELDS(NodeReply, 3);
DUET_FIELDS(ChangeRecord, 3);
DUET_FIELDS(ChangeDecision, 2);
DUET_FIELDS(AdmindState, 4);
DUET_FIELDS(HostAddress, 3);
DUET_FIELDS(PairHosts, 6);
DUET_FIELDS(ForgetHosts, 1);
DUET_FIELDS(SetUpNode, 2);
DUET_FIELDS(SetUpCluster, 12);
DUET_FIELDS(ControlNodes, 4);
DUET_FIELDS(ChangeCorosync, 4);
DUET_FIELDS(DistributeFenceKey, 3);
DUET_FIELDS(DescribeNodes, 2);
DUET_FIELDS(KeepSecret, 2);
DUET_FIELDS(CauseFaultOn, 2);
DUET_FIELDS(AskDuetdOn, 2);
DUET_FIELDS(ControlSbdOn, 2);
DUET_FIELDS(ControlKeepalivedOn, 2);
DUET_FIELDS(CauseFact, 6);
DUET_FIELDS(MoveReason, 3);
DUET_FIELDS(MoveRecord, 10);
DUET_FIELDS(NodeLoss, 8);
DUET_FIELDS(OutageRecord, 20);
DUET_FIELDS(ClientList, 2);
DUET_FIELDS(ShareClients, 1);
DUET_FIELDS(PlannedJob, 9);
DUET_FIELDS(JobList, 1);
DUET_FIELDS(ControlJob, 3);
DUET_FIELDS(ControlJobOn, 2);
DUET_FIELDS(KeptJob, 3);
DUET_FIELDS(RebootMachine, 2);
DUET_FIELDS(RebootJob, 10);
DUET_FIELDS(ControlReboot, 2);
DUET_FIELDS(ControlRebootOn, 2);
DUET_FIELDS(ListedContent, 2);
DUET_FIELDS(ChangeFile, 7);
DUET_FIELDS(RollOutFile, 9);
DUET_FIELDS(TestHaproxy, 1);
DUET_FIELDS(TryCheck, 1);
DUET_FIELDS(ReadReport, 3);
DUET_FIELDS(ReadReportOn, 2);
DUET_FIELDS(SetupRequest, 2);
DUET_FIELDS(SetupProgress, 3);
DUET_FIELDS(NodeOutcome, 4);
DUET_FIELDS(SetupResult, 8);
DUET_FIELDS(SetupReply, 2);
#undef DUET_FIELDS

/// References to all fields. A wrong number in the list above does not compile here.
template <class T>
auto fields(const T& value) {
  static_assert(field_count<T> >= 1 && field_count<T> <= 32, "not in the list above");
#define DUET_TIE(count, ...)                 \
  if constexpr (field_count<T> == (count)) { \
    const auto& [__VA_ARGS__] = value;       \
    return std::tie(__VA_ARGS__);            \
  }
  DUET_TIE(1, a)
  DUET_TIE(2, a, b)
  DUET_TIE(3, a, b, c)
  DUET_TIE(4, a, b, c, d)
  DUET_TIE(5, a, b, c, d, e)
  DUET_TIE(6, a, b, c, d, e, f)
  DUET_TIE(7, a, b, c, d, e, f, g)
  DUET_TIE(8, a, b, c, d, e, f, g, h)
  DUET_TIE(9, a, b, c, d, e, f, g, h, i)
  DUET_TIE(10, a, b, c, d, e, f, g, h, i, j)
  DUET_TIE(11, a, b, c, d, e, f, g, h, i, j, k)
  DUET_TIE(12, a, b, c, d, e, f, g, h, i, j, k, l)
  DUET_TIE(13, a, b, c, d, e, f, g, h, i, j, k, l, m)
  DUET_TIE(14, a, b, c, d, e, f, g, h, i, j, k, l, m, n)
  DUET_TIE(15, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o)
  DUET_TIE(16, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p)
  DUET_TIE(17, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q)
  DUET_TIE(18, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r)
  DUET_TIE(19, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r, s)
  DUET_TIE(20, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r, s, t)
  DUET_TIE(21, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r, s, t, u)
  DUET_TIE(22, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r, s, t, u, v)
  DUET_TIE(23, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r, s, t, u, v, w)
  DUET_TIE(24, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r, s, t, u, v, w, x)
  DUET_TIE(25, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r, s, t, u, v, w, x, y)
  DUET_TIE(26, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r, s, t, u, v, w, x, y, z)
  DUET_TIE(27, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r, s, t, u, v, w, x, y, z, aa)
  DUET_TIE(28, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r, s, t, u, v, w, x, y, z, aa, ab)
  DUET_TIE(29, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r, s, t, u, v, w, x, y, z, aa, ab, ac)
  DUET_TIE(30, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r, s, t, u, v, w, x, y, z, aa, ab, ac, ad)
  DUET_TIE(32, a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, q, r, s, t, u, v, w, x, y, z, aa, ab, ac, ad, ae, af)
#undef DUET_TIE
}

template <class T>
bool same(const T& a, const T& b);
template <class T>
bool same(const std::optional<T>& a, const std::optional<T>& b);
template <class T>
bool same(const std::vector<T>& a, const std::vector<T>& b);
template <class K, class V>
bool same(const std::map<K, V>& a, const std::map<K, V>& b);
template <class... Ts>
bool same(const std::variant<Ts...>& a, const std::variant<Ts...>& b);

template <class T>
bool same(const std::optional<T>& a, const std::optional<T>& b) {
  return a.has_value() == b.has_value() && (!a || same(*a, *b));
}
template <class T>
bool same(const std::vector<T>& a, const std::vector<T>& b) {
  bool equal = a.size() == b.size();
  for (std::size_t i = 0; equal && i < a.size(); ++i) equal = same(a[i], b[i]);
  return equal;
}
template <class K, class V>
bool same(const std::map<K, V>& a, const std::map<K, V>& b) {
  if (a.size() != b.size()) return false;
  for (auto i = a.begin(), j = b.begin(); i != a.end(); ++i, ++j) {
    if (i->first != j->first || !same(i->second, j->second)) return false;
  }
  return true;
}
template <class... Ts>
bool same(const std::variant<Ts...>& a, const std::variant<Ts...>& b) {
  if (a.index() != b.index()) return false;
  return std::visit([&b](const auto& value) { return same(value, std::get<std::decay_t<decltype(value)>>(b)); }, a);
}
/// Everything is equal, at every depth.
template <class T>
bool same(const T& a, const T& b) {
  if constexpr (field_count < T >> 0) {
    const auto pairwise = [&]<std::size_t... I>(std::index_sequence<I...>) {
      const auto x = fields(a);
      const auto y = fields(b);
      return (same(std::get<I>(x), std::get<I>(y)) && ...);
    };
    return pairwise(std::make_index_sequence<field_count<T>>{});
  } else if constexpr (std::is_empty_v<T>) {
    return true;
  } else {
    return a == b;
  }
}

/// Remembers which fields have ever had another value than a default-constructed struct has.
class Variation {
 public:
  template <class T>
  void see(const T& value) {
    if constexpr (field_count < T >> 0) {
      see_fields(value, std::make_index_sequence<field_count<T>>{});
    }
  }
  template <class T>
  void see(const std::optional<T>& value) {
    if (value) see(*value);
  }
  template <class T>
  void see(const std::vector<T>& values) {
    for (const auto& value : values) see(value);
  }
  template <class K, class V>
  void see(const std::map<K, V>& values) {
    for (const auto& [key, value] : values) see(value);
  }
  template <class... Ts>
  void see(const std::variant<Ts...>& value) {
    std::visit([this](const auto& alternative) { this->see(alternative); }, value);
  }

  /// Names of types with a field that never varied (mangled; readable enough), with the field's number.
  [[nodiscard]] std::vector<std::string> never_varied() const {
    std::vector<std::string> out;
    for (const auto& [type, varied] : seen_) {
      for (std::size_t i = 0; i < varied.size(); ++i) {
        if (!varied[i]) out.push_back(std::string{type.name()} + " field " + std::to_string(i));
      }
    }
    return out;
  }

 private:
  template <class T, std::size_t... I>
  void see_fields(const T& value, std::index_sequence<I...>) {
    static const T plain{};
    std::vector<bool>& varied = seen_[std::type_index{typeid(T)}];
    varied.resize(field_count<T>);
    const auto now = fields(value);
    const auto before = fields(plain);
    ((varied[I] = varied[I] || !same(std::get<I>(now), std::get<I>(before))), ...);
    (see(std::get<I>(now)), ...);
  }

  std::map<std::type_index, std::vector<bool>> seen_;
};

}  // namespace duet::test
