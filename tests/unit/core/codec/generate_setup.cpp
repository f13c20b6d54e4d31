// SPDX-License-Identifier: Apache-2.0
// Random but valid messages of the administration channel: between nodes, and with the command line.
#include "tests/unit/core/codec/generate.hpp"

namespace duet::test {

KnownNode Generator::known_node() {
  return {"server" + std::to_string(below(100)), names(), port(), digest()};
}

NodeFacts Generator::node_facts() {
  NodeFacts out;
  out.name = name();
  out.version = "0.2.0";
  out.unix_ms = wall_time();
  out.addresses = list<AddressFact>(3, [this] { return AddressFact{name(), "192.0.2.1/24", u32()}; });
  out.names = list<NameFact>(2, [this] { return NameFact{name(), names(), flip() ? name() : std::string{}}; });
  out.cluster = flip() ? name() : std::string{};
  out.corosync_conf_sha256 = flip() ? digest() : std::string{};
  out.cluster_runs = flip();
  out.free_bytes = u64();
  out.examined = maybe<Examination>([this] {
    return Examination{list<UnitFact>(3,
                                      [this] {
                                        return UnitFact{"a@1.service", flip(),  flip(), flip(),  text(),
                                                        flip(),        text(),  flip(), names(), names(),
                                                        names(),       names(), u32()};
                                      }),
                       list<OccupiedAddress>(2,
                                             [this] {
                                               return OccupiedAddress{name(), name()};
                                             }),
                       flip() ? digest() : std::string{}, flip(), list<AgentFact>(2, [this] {
                         return AgentFact{name(), flip(), text()};
                       })};
  });
  if (out.examined) out.examined->interfaces = names();
  if (out.examined) out.examined->checks = {{flip(), text()}};
  if (out.examined) out.examined->files = file_state().survey;
  if (out.examined) out.examined->faults = resource_faults();
  if (out.examined) out.examined->files_fault = text();
  if (out.examined && flip()) out.examined->ring = RingFact{name(), names(), names(), digest(), flip()};
  return out;
}

ExamineMachine Generator::examine() {
  return {list<std::string>(3, [] { return std::string{"haproxy.service"}; }),
          names(),
          names(),
          {TryCheck{{{"check-script", name()}}}},
          flip(),
          resource_survey()};
}

NodeRequest Generator::node_request(std::size_t index) {
  const auto body = [&]() -> NodeRequestBody {
    switch (index % std::variant_size_v<NodeRequestBody>) {
      case 0:
        return PairByCode{known_node(), digest().substr(0, 32)};
      case 1:
        return PairByPassword{known_node(), name(), text()};
      case 2:
        return DescribeNode{names(), maybe<ExamineMachine>([this] { return examine(); })};
      case 3:
        return StageChange{change(), members(), node_files(), list<KnownNode>(2, [this] { return known_node(); }),
                           flip(),   digest()};
      case 4:
        return SwitchChange{change()};
      case 5:
        return DropChange{change()};
      case 6:
        return AskChange{change()};
      case 7:
        return ForgetNode{digest()};
      case 8:
        return ReadFile{static_cast<FileKind>(below(3))};
      case 9:
        if (flip()) return ControlCluster{ClusterVerb::destroy, {"a.service"}};
        return ControlCluster{static_cast<ClusterVerb>(below(11))};
      case 10:
        return FetchFenceKey{name(), digest().substr(0, 32), flip(), flip()};
      case 11:
        return AddSecrets{text(), text(), text()};
      case 12:
        return CauseFault{cause_fault()};
      case 14:
        return control_sbd();
      case 15:
        return ShareClients{{client_list(), client_list()}};
      case 16:
        return reboot_machine();
      case 17:
        return control_reboot();
      case 18:
        return change_file();
      case 19:
        return ReadReport{u32(), u32(), u32()};
      case 20:
        return JobList{{planned_job(), planned_job()}};
      case 21:
        return control_job();
      case 22:
        return control_keepalived();
      default:
        return AskDuetd{text()};
    }
  };
  return {u64(), flip() ? name() : std::string{}, body()};
}

NodeReply Generator::node_reply(std::size_t index) {
  NodeReply out{u64(), maybe<Error>([this] { return error(); }), {}};
  switch (index % std::variant_size_v<NodeReplyBody>) {
    case 0:
      break;
    case 1:
      out.body = known_node();
      break;
    case 2:
      out.body = PairByCode{known_node(), digest().substr(0, 32)};
      break;
    case 3:
      out.body = node_facts();
      break;
    case 4:
      out.body = static_cast<ChangeFate>(below(3));
      break;
    case 5:
      out.body = file_state();
      break;
    case 6:
      out.body = FenceKey{digest().substr(0, 32), text(), name()};
      break;
    case 8:
      out.body = control_reboot().job;
      break;
    case 9:
      out.body = JobList{{planned_job()}};
      break;
    default:
      out.body = DuetdAnswer{text()};
      break;
  }
  return out;
}

std::vector<std::string> Generator::members() {
  return list<std::string>(
      2, [this] { return name(); }, 1);
}

AdmindState Generator::admind_state() {
  const auto nodes = [this] { return list<KnownNode>(2, [this] { return known_node(); }); };
  AdmindState out;
  out.nodes = nodes();
  out.record.staged = maybe<StageChange>([&] { return StageChange{change(), members(), {}, nodes(), flip()}; });
  out.record.destroyed = flip();
  if (flip()) out.record.switched = change();
  if (flip()) out.decision = {change(), names()};
  out.jobs = list<KeptJob>(2, [this] { return KeptJob{planned_job(), flip(), flip()}; });
  return out;
}

std::vector<std::pair<std::string, std::string>> Generator::typed_options() {
  return list<std::pair<std::string, std::string>>(3, [this] {
    return std::pair{name(), flip() ? name() : std::string{}};
  });
}

SetupRequest Generator::setup_request(std::size_t index) {
  const auto set_up = [this] {
    SetUpCluster out;
    out.name = name();
    out.transport = name();
    for (auto* options : {&out.transport_options, &out.compression, &out.crypto, &out.totem, &out.quorum}) {
      *options = typed_options();
    }
    out.overwrite = flip();
    out.dry_run = flip();
    out.keep_names = flip();
    out.nodes = list<SetUpNode>(2, [this] { return SetUpNode{name(), names()}; });
    for (std::uint64_t n = below(3); n > 0; --n) out.links.push_back(typed_options());
    return out;
  };
  const auto pair = [this] {
    return PairHosts{list<HostAddress>(2,
                                       [this] {
                                         return HostAddress{name(), name(), port()};
                                       }),
                     text(),
                     name(),
                     text(),
                     list<std::string>(2, [this] { return digest(); }),
                     flip()};
  };
  switch (index % std::variant_size_v<SetupRequestBody>) {
    case 0:
      return {u64(), MakePairingCode{}};
    case 1:
      return {u64(), pair()};
    case 2:
      return {u64(), ForgetHosts{names()}};
    case 3:
      return {u64(), ListHosts{}};
    case 4:
      return {u64(), set_up()};
    case 5:
      if (flip()) return {u64(), ControlNodes{ClusterVerb::destroy, names(), false, {"a.service"}}};
      return {u64(), ControlNodes{static_cast<ClusterVerb>(below(11)), names(), flip()}};
    case 6:
      return {u64(), ChangeCorosync{text(), flip() ? digest() : std::string{}, flip(), change()}};
    case 7:
      return {u64(), DistributeFenceKey{flip() ? name() : std::string{}, flip(), name()}};
    case 8:
      return {u64(), DescribeNodes{names(), maybe<ExamineMachine>([this] { return examine(); })}};
    case 9:
      return {u64(), ReloadCorosync{}};
    case 10:
      return {u64(), UnblockQuorum{}};
    case 11:
      return {u64(), KeepSecret{"p" + text(), id()}};
    case 12:
      return {u64(), CauseFaultOn{name(), cause_fault()}};
    case 14:
      return {u64(), ControlSbdOn{name(), control_sbd()}};
    case 15:
      return {u64(), ControlRebootOn{name(), control_reboot()}};
    case 16:
      return {u64(),
              RollOutFile{id(), text(), name(), name(), flip(), {ListedContent{id(), text()}}, flip(), flip(), {id()}}};
    case 17:
      return {u64(), ReadReportOn{name(), ReadReport{u32(), u32(), u32()}}};
    case 18:
      return {u64(), ControlJobOn{name(), control_job()}};
    case 19:
      return {u64(), SupplyFile{name(), id(), text()}};
    case 20:
      return {u64(), ControlKeepalivedOn{{name()}, control_keepalived()}};
    default:
      return {u64(), AskDuetdOn{name(), AskDuetd{text()}}};
  }
}

SetupReply Generator::setup_reply(std::size_t index) {
  if (index % std::variant_size_v<decltype(SetupReply::body)> == 0) {
    return {u64(), SetupProgress{flip() ? name() : std::string{}, text(), flip()}};
  }
  const auto outcome = [this] {
    return NodeOutcome{name(), maybe<Error>([this] { return error(); }),
                       maybe<NodeFacts>([this] { return node_facts(); }), flip() ? digest() : std::string{}};
  };
  return {u64(), SetupResult{maybe<Error>([this] { return error(); }), list<Error>(2, [this] { return error(); }),
                             text(), list<NodeOutcome>(2, outcome), list<KnownNode>(2, [this] { return known_node(); }),
                             text(), maybe<RebootJob>([this] { return control_reboot().job; }), text()}};
}

}  // namespace duet::test
