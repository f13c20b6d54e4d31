// SPDX-License-Identifier: Apache-2.0
// Random but valid orders about the machine, and replies.
#include "tests/unit/core/codec/generate.hpp"

namespace duet::test {

std::string Generator::change() {
  return digest().substr(0, 32);
}

std::vector<NodeFile> Generator::node_files() {
  std::vector<NodeFile> out;
  const std::uint64_t first = below(3);
  for (std::uint64_t i = 0, count = 1 + below(3); i < count; ++i) {
    out.push_back({static_cast<FileKind>((first + i) % 3), std::string("\0\xFF", 2) + text()});
  }
  return out;
}

FileState Generator::file_state() {
  return {flip(),
          flip() ? text() : std::string{},
          flip() ? digest() : std::string{},
          {digest()},
          {RolloutDoubt{text(), id(), id(), flip()}},
          text(),
          maybe<FileSurvey>([this] {
            return FileSurvey{{FilePlace{id(), text(), static_cast<PlaceKind>(below(4)), flip()}},
                              {CoveredFile{id() + "/a/b", digest(), static_cast<EntryKind>(below(3)), flip()}},
                              flip(),
                              digest()};
          }),
          resource_faults()};
}

CauseFault Generator::cause_fault() {
  const auto fault = static_cast<DrillFault>(below(7));
  return {fault, fault == DrillFault::resource ? id() : std::string{}, flip(), flip(), BootId{digest()}};
}

ControlSbd Generator::control_sbd() {
  return {static_cast<SbdVerb>(below(5)), {{id(), id()}, {id(), ""}}, flip()};
}

OutageRecord Generator::outage() {
  const auto reason = [this] { return move_record().reason; };
  const auto loss = [this] {
    return NodeLoss{name(), pick<CauseKind>(), id(), static_cast<NodeLoss::End>(below(6)), u32(), u32(), flip(), u32()};
  };
  return {u32(),
          reason(),
          maybe<NodeLoss>(loss),
          node(),
          flip() ? id() : "",
          name(),
          name(),
          flip() ? name() : "",
          maybe<MoveReason>(reason),
          u32(),
          u32(),
          flip(),
          static_cast<OutageRecord::State>(below(4)),
          u64(),
          u32(),
          u32(),
          u32(),
          u32(),
          u32(),
          flip()};
}

MoveRecord Generator::move_record() {
  const auto fact = [this] {
    return CauseFact{static_cast<CauseFact::Kind>(below(13)), id(), name(), id(), id(), u32()};
  };
  return {u64(),  id(),
          node(), name(),
          name(), {static_cast<MoveCause>(below(5)), id(), list<CauseFact>(2, fact)},
          u32(),  maybe<std::int64_t>([this] { return u32(); }),
          flip(), flip()};
}

ClientList Generator::client_list() {
  return {digest().substr(0, flip() ? 4 : 16), digest().substr(0, 40)};
}

RebootMachine Generator::reboot_machine() {
  return {static_cast<RebootStep>(below(3)), BootId{digest()}};
}

ControlReboot Generator::control_reboot() {
  return {static_cast<RebootVerb>(below(4)),
          {static_cast<RebootState>(below(4)),
           digest().substr(0, 32),
           BootId{digest()},
           BootId{digest()},
           flip(),
           duration(),
           {text()},
           machine_reply().error,
           duration(),
           flip()}};
}

PlannedJob Generator::planned_job() {
  return {static_cast<PlannedJob::Kind>(below(4)),
          text(),
          change(),
          name(),
          static_cast<PlannedJob::State>(below(5)),
          wall_time(),
          wall_time(),
          text(),
          machine_reply().error};
}

ControlJob Generator::control_job() {
  return {static_cast<ControlJob::Verb>(below(3)), planned_job(), duration()};
}

ChangeFile Generator::change_file() {
  return {static_cast<FileStep>(below(10)), digest().substr(0, 32), id(), text(), {ListedContent{id(), text()}}, {id()},
          static_cast<Lag>(below(6))};
}

MachineOrder Generator::machine_order(std::size_t index) {
  switch (index % std::variant_size_v<MachineOrderBody>) {
    case 0:
      return {u64(), StageFiles{change(), node_files()}};
    case 1:
      return {u64(), SwitchFiles{change()}};
    case 2:
      return {u64(), DropFiles{change()}};
    case 3:
      return {u64(), ReadFile{static_cast<FileKind>(below(4))}};
    case 4:
      if (flip()) return {u64(), ControlCluster{ClusterVerb::destroy, {"a.socket", "a.service"}}};
      return {u64(), ControlCluster{static_cast<ClusterVerb>(below(11))}};
    case 6:
      return {u64(), ReadKey{static_cast<FileKind>(1 + below(2))}};
    case 7:
      return {u64(), TestHaproxy{flip() ? "a@1.service" : ""}};
    case 8:
      return {u64(), AddSecrets{text(), text(), text()}};
    case 9:
      return {u64(), cause_fault()};
    case 10:
      return {u64(), control_sbd()};
    case 11:
      return {u64(), client_list()};
    case 12:
      return {u64(), reboot_machine()};
    case 13:
      return {u64(), change_file()};
    case 14:
      return {u64(), ReadReport{u32(), u32(), u32()}};
    case 15:
      return {u64(), TryCheck{{{"check-url", name()}}}};
    case 16:
      return {u64(), SurveyFiles{}};
    case 17:
      return {u64(), AcceptConsent{digest()}};
    case 18:
      return {u64(), resource_survey()};
    case 19:
      return {u64(), control_keepalived()};
    default:
      return {u64(), CheckPassword{name(), "p" + text()}};
  }
}

MachineReply Generator::machine_reply() {
  return {u64(), maybe<Error>([this] {
            return Error{static_cast<Errc>(below(19)), text(), text(), text(), message_id()};
          }),
          maybe<FileState>([this] { return file_state(); })};
}

}  // namespace duet::test
