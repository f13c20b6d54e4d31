// SPDX-License-Identifier: Apache-2.0
// Orders about the machine itself, one by one. Whoever sends them is duet-admind, which speaks with the network: what
// it asks root for is checked here as if a stranger had written it.
#include "core/codec/machine_wire.hpp"

#include <algorithm>

#include "core/base/limits.hpp"
#include "core/codec/config_wire.hpp"
#include "core/codec/exec_wire.hpp"
#include "core/model/config/scripts.hpp"
#include "core/model/options/service_check.hpp"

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
static_assert(to_wire(duet::KeepalivedVerb::restore) == KEEPALIVED_VERB_RESTORE &&
              to_wire(duet::KeepalivedStage::returned) == KEEPALIVED_STAGE_RETURNED);

namespace {

constexpr std::size_t sbd_variables_max = 16;
constexpr std::size_t sbd_value_max = 1024;  // three paths
constexpr as::List keepalived_list{4096};
constexpr as::Bytes keepalived_path{4096};
constexpr as::Bytes secret_lines{file_size_max(duet::FileKind::agent_secrets)};

}  // namespace

void check_files(Check& check, const std::vector<duet::NodeFile>& files) {
  if (files.empty()) check.refuse("files", {}, "a list of files: it is empty");
  for (auto file = files.begin(); file != files.end(); ++file) {
    const auto same = [&](const duet::NodeFile& other) { return other.kind == file->kind; };
    if (std::any_of(files.begin(), file, same)) check.refuse("files", {}, "a list with each kind at most once");
  }
}

DUET_SECRET_MESSAGE(NodeFile) {
  DUET_FIELD(kind);
  DUET_FIELD(content, as::Bytes{file_size_max(value.kind)});
  if constexpr (pass == Pass::take) {
    if (wire.content().empty()) check.refuse("content", {}, "the content of a file: it is empty");
  }
}

DUET_SECRET_MESSAGE(StageFiles) {
  DUET_FIELD(change, as::change);
  DUET_FIELD(files, file_list);
  if constexpr (pass == Pass::take) check_files(check, value.files);
}

DUET_MESSAGE(SwitchFiles) {
  DUET_FIELD(change, as::change);
}

DUET_MESSAGE(DropFiles) {
  DUET_FIELD(change, as::change);
}

DUET_MESSAGE(ReadFile) {
  DUET_FIELD(kind);
}

DUET_MESSAGE(ControlCluster) {
  DUET_FIELD(verb);
  DUET_FIELD(units, unit_list(value.verb), as::unit_name);
}

DUET_SECRET_MESSAGE(CheckPassword) {
  DUET_FIELD(user, as::name);
  DUET_FIELD(password, as::Password{});
  if constexpr (pass == Pass::take) {
    if (wire.password().empty()) check.refuse("password", {}, "a password: it is empty");
  }
}

DUET_MESSAGE(ReadKey) {
  DUET_FIELD(kind);
  if constexpr (pass == Pass::take) {
    if (value.kind == duet::FileKind::corosync_conf) check.refuse("kind", "corosync_conf", "a key");
  }
}

DUET_MESSAGE(TestHaproxy) {
  DUET_FIELD(unit, as::or_empty(as::unit_name));
}

DUET_MESSAGE(TryCheck) {
  DUET_FIELD(settings);
  if constexpr (pass == Pass::take) {
    // The settings become the environment of a program that root starts.
    for (const auto& [name, text] : value.settings) {
      if (is_tracker_test(value.settings) && is_only_of_trackers(name)) continue;  // these do not
      if (check_option(name) == nullptr) check.refuse("settings", name, "a setting of a service check");
    }
  }
}

DUET_SECRET_MESSAGE(AddSecrets) {
  DUET_FIELD(lines, secret_lines);
  DUET_FIELD(spare, secret_lines);
  DUET_FIELD(held, secret_lines);
}

DUET_MESSAGE(CauseFault) {
  DUET_FIELD(fault);
  if (pass == Pass::put || value.fault == duet::DrillFault::resource) {
    DUET_FIELD(resource, as::id);
  } else if constexpr (pass == Pass::take) {
    if (!wire.resource().empty())
      check.refuse("resource", wire.resource(), "nothing: this fault is none of a resource");
  }
  DUET_FIELD(sync);
  DUET_FIELD(only_check);
  DUET_FIELD(boot, as::digest);
}

DUET_MESSAGE(ControlSbd) {
  DUET_FIELD(verb);
  if constexpr (pass == Pass::put) {
    for (const auto& [name, text] : value.variables) {
      SbdVariable& out = *wire.add_variables();
      out.set_name(name);
      out.set_value(text);
    }
  } else {
    if (!check.within("variables", static_cast<std::size_t>(wire.variables_size()), sbd_variables_max)) return;
    for (const SbdVariable& variable : wire.variables()) {
      std::string name;
      check.name("name", variable.name(), name);
      check.text("value", variable.value(), sbd_value_max, value.variables[name]);
    }
  }
  DUET_FIELD(check_watchdog);
}

DUET_MESSAGE(ControlKeepalived) {
  DUET_FIELD(verb);
  DUET_FIELD(scripts, keepalived_list, as::Text{});
}

DUET_MESSAGE(KeepalivedFile) {
  DUET_FIELD(path, keepalived_path);
  DUET_FIELD(text, as::Bytes{transfer_size_max});
  DUET_FIELD(pattern, keepalived_path);
  DUET_FIELD(is_executable);
}

DUET_MESSAGE(KeepalivedFacts) {
  DUET_FIELD(stage);
  DUET_FIELD(installed);
  DUET_FIELD(running);
  DUET_FIELD(config_id, keepalived_path);
  DUET_FIELD(files, keepalived_list);
  DUET_FIELD(fault);
  DUET_FIELD(held, keepalived_list, as::name);
  DUET_FIELD(edited, keepalived_path);
}

DUET_SECRET_MESSAGE(FileState) {
  DUET_FIELD(exists);
  DUET_FIELD(content, as::Bytes{transfer_size_max});
  DUET_FIELD(sha256, as::or_empty(as::digest));
  DUET_FIELD(doubts, as::List{duet::RolloutDoubt::doubts_max});
  DUET_FIELD(digests, as::List{duet::ListedContent::files_max}, as::or_empty(as::digest));
  DUET_FIELD(in_use, secret_lines);
  DUET_FIELD(survey);
  DUET_FIELD(faults, as::List{duet::SurveyResources::faults_max});
}

DUET_SECRET_MESSAGE(MachineOrder) {
  DUET_FIELD(number);
  one_of<pass>(check, wire, value.body, "body", "an order that is known here", DUET_CASE(stage_files, StageFiles),
               DUET_CASE(switch_files, SwitchFiles), DUET_CASE(drop_files, DropFiles), DUET_CASE(read_file, ReadFile),
               DUET_CASE(control_cluster, ControlCluster), DUET_CASE(check_password, CheckPassword),
               DUET_CASE(read_key, ReadKey), DUET_CASE(test_haproxy, TestHaproxy), DUET_CASE(add_secrets, AddSecrets),
               DUET_CASE(cause_fault, CauseFault), DUET_CASE(control_sbd, ControlSbd),
               DUET_CASE(client_list, ClientList), DUET_CASE(reboot_machine, RebootMachine),
               DUET_CASE(change_file, ChangeFile), DUET_CASE(read_report, ReadReport), DUET_CASE(try_check, TryCheck),
               DUET_CASE(survey_files, SurveyFiles), DUET_CASE(accept_consent, AcceptConsent),
               DUET_CASE(survey_resources, SurveyResources), DUET_CASE(control_keepalived, ControlKeepalived));
}

DUET_SECRET_MESSAGE(MachineReply) {
  DUET_FIELD(number);
  DUET_FIELD(error);
  DUET_FIELD(file);
}

}  // namespace duet::v1
