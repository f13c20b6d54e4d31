// SPDX-License-Identifier: Apache-2.0
// Orders about the machine itself, one by one. Whoever sends them is duet-admind, which speaks with the network: what
// it asks root for is checked here as if a stranger had written it.
#include "core/codec/machine_wire.hpp"

#include <algorithm>

#include "core/base/limits.hpp"
#include "core/codec/config_wire.hpp"

namespace duet::v1 {

static_assert(to_wire(duet::FileKind::corosync_conf) == FILE_KIND_COROSYNC_CONF &&
              to_wire(duet::FileKind::corosync_key) == FILE_KIND_COROSYNC_KEY &&
              to_wire(duet::FileKind::fence_key) == FILE_KIND_FENCE_KEY &&
              to_wire(duet::FileKind::agent_secrets) == FILE_KIND_AGENT_SECRETS);
static_assert(to_wire(duet::ClusterVerb::start) == CLUSTER_VERB_START &&
              to_wire(duet::ClusterVerb::stop) == CLUSTER_VERB_STOP &&
              to_wire(duet::ClusterVerb::kill) == CLUSTER_VERB_KILL &&
              to_wire(duet::ClusterVerb::enable) == CLUSTER_VERB_ENABLE &&
              to_wire(duet::ClusterVerb::disable) == CLUSTER_VERB_DISABLE &&
              to_wire(duet::ClusterVerb::destroy) == CLUSTER_VERB_DESTROY &&
              to_wire(duet::ClusterVerb::stop_pacemaker) == CLUSTER_VERB_STOP_PACEMAKER &&
              to_wire(duet::ClusterVerb::stop_duetd) == CLUSTER_VERB_STOP_DUETD);
static_assert(to_wire(duet::DrillFault::panic) == DRILL_FAULT_PANIC &&
              to_wire(duet::DrillFault::power_off) == DRILL_FAULT_POWER_OFF &&
              to_wire(duet::DrillFault::network) == DRILL_FAULT_NETWORK &&
              to_wire(duet::DrillFault::freeze) == DRILL_FAULT_FREEZE &&
              to_wire(duet::DrillFault::corosync) == DRILL_FAULT_COROSYNC &&
              to_wire(duet::DrillFault::duetd) == DRILL_FAULT_DUETD &&
              to_wire(duet::DrillFault::resource) == DRILL_FAULT_RESOURCE);
static_assert(to_wire(duet::SbdVerb::read) == SBD_VERB_READ && to_wire(duet::SbdVerb::report) == SBD_VERB_REPORT);

namespace {

constexpr std::size_t file_kinds = 3;
constexpr std::size_t change_digits = 32;
constexpr std::size_t password_max = 512;  // PAM_MAX_RESP_SIZE
constexpr std::size_t sbd_variables_max = 16;
constexpr std::size_t sbd_value_max = 1024;  // three paths

struct PutOrder {
  MachineOrder& wire;

  void operator()(const duet::StageFiles& value) const {
    wire.mutable_stage_files()->set_change(value.change);
    put_list(*wire.mutable_stage_files()->mutable_files(), value.files);
  }
  void operator()(const duet::SwitchFiles& value) const { wire.mutable_switch_files()->set_change(value.change); }
  void operator()(const duet::DropFiles& value) const { wire.mutable_drop_files()->set_change(value.change); }
  void operator()(const duet::ReadFile& value) const { put(*wire.mutable_read_file(), value); }
  void operator()(const duet::ControlCluster& value) const { put(*wire.mutable_control_cluster(), value); }
  void operator()(const duet::CheckPassword& value) const {
    wire.mutable_check_password()->set_user(value.user);
    put_secret(*wire.mutable_check_password()->mutable_password(), value.password);
  }
  void operator()(const duet::ReadKey& value) const { wire.mutable_read_key()->set_kind(to_wire(value.kind)); }
  void operator()(const duet::TestHaproxy& value) const { wire.mutable_test_haproxy()->set_unit(value.unit); }
  void operator()(const duet::AddSecrets& value) const { put(*wire.mutable_add_secrets(), value); }
  void operator()(const duet::CauseFault& value) const { put(*wire.mutable_cause_fault(), value); }
  void operator()(const duet::ControlSbd& value) const { put(*wire.mutable_control_sbd(), value); }
  void operator()(const duet::ClientList& value) const { put(*wire.mutable_client_list(), value); }
  void operator()(const duet::RebootMachine& value) const { put(*wire.mutable_reboot_machine(), value); }
  void operator()(const duet::ChangeFile& value) const { put(*wire.mutable_change_file(), value); }
  void operator()(const duet::ReadReport& value) const { put(*wire.mutable_read_report(), value); }
};

void take(Check& check, const StageFiles& wire, duet::StageFiles& value) {
  take_change(check, wire.change(), value.change);
  take_files(check, wire.files(), value.files);
}

void take(Check& check, const SwitchFiles& wire, duet::SwitchFiles& value) {
  take_change(check, wire.change(), value.change);
}

void take(Check& check, const DropFiles& wire, duet::DropFiles& value) {
  take_change(check, wire.change(), value.change);
}

void take(Check& check, const CheckPassword& wire, duet::CheckPassword& value) {
  check.name("user", wire.user(), value.user);
  const std::string& password = wire.password();
  if (!check.within("password", password.size(), password_max)) return;
  // Its bytes are in no refusal.
  if (password.empty() || password.find('\0') != std::string::npos) {
    return check.refuse("password", "<hidden>", "a password: it is empty or has a NUL");
  }
  value.password = password;
}

void take(Check& check, const ReadKey& wire, duet::ReadKey& value) {
  take_enum(check, "kind", wire.kind(), value.kind);
  if (value.kind == duet::FileKind::corosync_conf) check.refuse("kind", "corosync_conf", "a key");
}

template <class Value, class Wire>
void take_as(Check& check, const char* field, const Wire& wire, duet::MachineOrderBody& out) {
  const Check::Scope scope{check, field};
  take(check, wire, out.emplace<Value>());
}

}  // namespace

void take_change(Check& check, const std::string& wire, std::string& out) {
  const auto is_digit = [](char c) { return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'f'); };
  if (wire.size() != change_digits || !std::all_of(wire.begin(), wire.end(), is_digit)) {
    return check.refuse("change", wire, "32 lower-case hexadecimal digits");
  }
  out = wire;
}

void take_files(Check& check, const Repeated<NodeFile>& wire, std::vector<duet::NodeFile>& out) {
  if (wire.empty()) return check.refuse("files", {}, "a list of files: it is empty");
  take_list(check, "files", wire, file_kinds, out);
  for (auto file = out.begin(); file != out.end(); ++file) {
    const auto same = [&](const duet::NodeFile& other) { return other.kind == file->kind; };
    if (std::any_of(out.begin(), file, same)) check.refuse("files", {}, "a list with each kind at most once");
  }
}

void put_secret(std::string& wire, const SecretText& value) {
  wire.assign(value.view());
}

void put(NodeFile& wire, const duet::NodeFile& value) {
  wire.set_kind(to_wire(value.kind));
  put_secret(*wire.mutable_content(), value.content);
}

void take(Check& check, const NodeFile& wire, duet::NodeFile& value) {
  take_enum(check, "kind", wire.kind(), value.kind);
  if (wire.content().empty()) return check.refuse("content", {}, "the content of a file: it is empty");
  if (check.within("content", wire.content().size(), file_size_max(value.kind))) value.content = wire.content();
}

void put(ReadFile& wire, const duet::ReadFile& value) {
  wire.set_kind(to_wire(value.kind));
}

void take(Check& check, const ReadFile& wire, duet::ReadFile& value) {
  take_enum(check, "kind", wire.kind(), value.kind);
}

void put(AddSecrets& wire, const duet::AddSecrets& value) {
  put_secret(*wire.mutable_lines(), value.lines);
}

void take(Check& check, const AddSecrets& wire, duet::AddSecrets& value) {
  if (check.within("lines", wire.lines().size(), file_size_max(duet::FileKind::agent_secrets))) {
    value.lines = wire.lines();
  }
}

void take_units(Check& check, const Repeated<std::string>& wire, duet::ClusterVerb verb,
                std::vector<std::string>& out) {
  const std::size_t most = verb == duet::ClusterVerb::destroy ? limits::resources : 0;
  if (!check.within("units", static_cast<std::size_t>(wire.size()), most)) return;
  for (const std::string& unit : wire) take_unit_name(check, "units", unit, out.emplace_back());
}

void put(ControlCluster& wire, const duet::ControlCluster& value) {
  wire.set_verb(to_wire(value.verb));
  put_names(*wire.mutable_units(), value.units);
}

void take(Check& check, const ControlCluster& wire, duet::ControlCluster& value) {
  take_enum(check, "verb", wire.verb(), value.verb);
  take_units(check, wire.units(), value.verb, value.units);
}

void put(CauseFault& wire, const duet::CauseFault& value) {
  wire.set_fault(to_wire(value.fault));
  wire.set_resource(value.resource);
  wire.set_sync(value.sync);
  wire.set_only_check(value.only_check);
  wire.set_boot(value.boot.get());
}

void take(Check& check, const CauseFault& wire, duet::CauseFault& value) {
  take_enum(check, "fault", wire.fault(), value.fault);
  if (value.fault == duet::DrillFault::resource) {
    check.id("resource", wire.resource(), value.resource);
  } else if (!wire.resource().empty()) {
    check.refuse("resource", wire.resource(), "nothing: this fault is none of a resource");
  }
  value.sync = wire.sync();
  value.only_check = wire.only_check();
  std::string boot;
  check.digest("boot", wire.boot(), boot);
  value.boot = BootId{boot};
}

void put(ControlSbd& wire, const duet::ControlSbd& value) {
  wire.set_verb(to_wire(value.verb));
  for (const auto& [name, text] : value.variables) {
    SbdVariable& out = *wire.add_variables();
    out.set_name(name);
    out.set_value(text);
  }
  wire.set_check_watchdog(value.check_watchdog);
}

void take(Check& check, const ControlSbd& wire, duet::ControlSbd& value) {
  take_enum(check, "verb", wire.verb(), value.verb);
  if (!check.within("variables", static_cast<std::size_t>(wire.variables_size()), sbd_variables_max)) return;
  for (const SbdVariable& variable : wire.variables()) {
    std::string name;
    check.name("name", variable.name(), name);
    check.text("value", variable.value(), sbd_value_max, value.variables[name]);
  }
  value.check_watchdog = wire.check_watchdog();
}

void put(FileState& wire, const duet::FileState& value) {
  wire.set_exists(value.exists);
  put_secret(*wire.mutable_content(), value.content);
  wire.set_sha256(value.sha256);
  for (const std::string& digest : value.digests) wire.add_digests(digest);
  put_list(*wire.mutable_doubts(), value.doubts);
}

void take(Check& check, const FileState& wire, duet::FileState& value) {
  value.exists = wire.exists();
  if (check.within("content", wire.content().size(), transfer_size_max)) {
    value.content = wire.content();
  }
  check.digest_or_empty("sha256", wire.sha256(), value.sha256);
  take_list(check, "doubts", wire.doubts(), duet::RolloutDoubt::doubts_max, value.doubts);
  if (!check.within("digests", static_cast<std::size_t>(wire.digests_size()), duet::ListedContent::files_max)) return;
  for (const std::string& digest : wire.digests())
    check.digest_or_empty("digests", digest, value.digests.emplace_back());
}

void put(MachineOrder& wire, const duet::MachineOrder& value) {
  wire.set_number(value.number);
  std::visit(PutOrder{wire}, value.body);
}

void take(Check& check, const MachineOrder& wire, duet::MachineOrder& value) {
  value.number = wire.number();
  switch (wire.body_case()) {
    case MachineOrder::kStageFiles:
      return take_as<duet::StageFiles>(check, "stage_files", wire.stage_files(), value.body);
    case MachineOrder::kSwitchFiles:
      return take_as<duet::SwitchFiles>(check, "switch_files", wire.switch_files(), value.body);
    case MachineOrder::kDropFiles:
      return take_as<duet::DropFiles>(check, "drop_files", wire.drop_files(), value.body);
    case MachineOrder::kReadFile:
      return take_as<duet::ReadFile>(check, "read_file", wire.read_file(), value.body);
    case MachineOrder::kControlCluster:
      return take_as<duet::ControlCluster>(check, "control_cluster", wire.control_cluster(), value.body);
    case MachineOrder::kCheckPassword:
      return take_as<duet::CheckPassword>(check, "check_password", wire.check_password(), value.body);
    case MachineOrder::kReadKey:
      return take_as<duet::ReadKey>(check, "read_key", wire.read_key(), value.body);
    case MachineOrder::kTestHaproxy:
      value.body = duet::TestHaproxy{};
      if (wire.test_haproxy().unit().empty()) return;
      return take_unit_name(check, "unit", wire.test_haproxy().unit(), std::get<duet::TestHaproxy>(value.body).unit);
    case MachineOrder::kAddSecrets:
      return take_as<duet::AddSecrets>(check, "add_secrets", wire.add_secrets(), value.body);
    case MachineOrder::kCauseFault:
      return take_as<duet::CauseFault>(check, "cause_fault", wire.cause_fault(), value.body);
    case MachineOrder::kControlSbd:
      return take_as<duet::ControlSbd>(check, "control_sbd", wire.control_sbd(), value.body);
    case MachineOrder::kClientList:
      return take_as<duet::ClientList>(check, "client_list", wire.client_list(), value.body);
    case MachineOrder::kRebootMachine:
      return take_as<duet::RebootMachine>(check, "reboot_machine", wire.reboot_machine(), value.body);
    case MachineOrder::kChangeFile:
      return take_as<duet::ChangeFile>(check, "change_file", wire.change_file(), value.body);
    case MachineOrder::kReadReport:
      return take_as<duet::ReadReport>(check, "read_report", wire.read_report(), value.body);
    case MachineOrder::BODY_NOT_SET:
      return check.refuse("body", {}, "an order that is known here");
  }
}

void wipe(MachineOrder& wire) {
  if (wire.has_check_password()) duet::wipe(*wire.mutable_check_password()->mutable_password());
  if (wire.has_change_file()) wipe_contents(*wire.mutable_change_file());
  if (wire.has_add_secrets()) duet::wipe(*wire.mutable_add_secrets()->mutable_lines());
  if (!wire.has_stage_files()) return;
  for (NodeFile& file : *wire.mutable_stage_files()->mutable_files()) duet::wipe(*file.mutable_content());
}

void wipe(MachineReply& wire) {
  if (wire.has_file()) duet::wipe(*wire.mutable_file()->mutable_content());
}

void put(MachineReply& wire, const duet::MachineReply& value) {
  wire.set_number(value.number);
  if (value.error) put(*wire.mutable_error(), *value.error);
  if (value.file) put(*wire.mutable_file(), *value.file);
}

void take(Check& check, const MachineReply& wire, duet::MachineReply& value) {
  value.number = wire.number();
  if (wire.has_error()) take_part(check, "error", wire.error(), value.error.emplace());
  if (wire.has_file()) take_part(check, "file", wire.file(), value.file.emplace());
}

}  // namespace duet::v1
