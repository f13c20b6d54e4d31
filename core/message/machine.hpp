// SPDX-License-Identifier: Apache-2.0
// Orders from duet-admind to duet-execd about the machine itself, and what comes back (replication.md 9). Typed: no
// path to open, no command, and no unit to start.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "core/base/error.hpp"
#include "core/base/secret_text.hpp"
#include "core/base/time.hpp"
#include "core/message/planned_work.hpp"
#include "core/message/resource_survey.hpp"
#include "core/model/config/covered_files.hpp"
#include "core/model/ids.hpp"

namespace duet {

/// Each kind has one place, owner, mode and largest size on every machine; its content is checked before it is
/// installed (SEC-TLS 6, V15).
enum class FileKind : std::uint8_t {
  corosync_conf,  ///< /etc/corosync/corosync.conf, root 0644
  corosync_key,   ///< /etc/corosync/authkey, root 0400
  fence_key,      ///< /etc/cluster/fence_xvm.key, root 0600
  agent_secrets,  ///< /etc/cluster/duet-secrets, root 0600; lines are added (AddSecrets), never the file replaced
};

/// Largest content of a kind, in bytes. A corosync.conf of two nodes has 1 KiB; a hundred secrets of 512 bytes; keys:
/// the most that corosync and fence_xvm read.
[[nodiscard]] constexpr std::size_t file_size_max(FileKind kind) {
  return kind == FileKind::corosync_conf || kind == FileKind::agent_secrets ? 64 * 1024 : 4096;
}

struct NodeFile {
  FileKind kind{};
  SecretText content;  ///< raw bytes, not empty
};

/// Puts the files beside those in force, durable; nothing takes effect yet. Replaces whatever was staged before.
struct StageFiles {
  std::string change;           ///< id of the change: 32 lower-case hexadecimal digits
  std::vector<NodeFile> files;  ///< each kind at most once
};
/// The staged files of this change take effect, one rename each; corosync.conf last. What they replace is kept once.
/// Again after it has been done: done.
struct SwitchFiles {
  std::string change;
};
/// Forgets what is staged.
struct DropFiles {
  std::string change;
};
/// What is there now. Contents are told of corosync_conf only; of keys their SHA-256.
struct ReadFile {
  FileKind kind{};
};

/// A key with its content, for the other node of the cluster. duet-admind alone asks for it: no NodeRequest does.
struct ReadKey {
  FileKind kind{};  ///< not corosync_conf
};

/// Secrets that parameters of agents refer to: this machine keeps those that it has not yet, as far as there is room.
struct AddSecrets {
  SecretText lines;       ///< as in the file (core/agentapi/kept_secrets.hpp); the sender needs them
  SecretText spare = {};  ///< its whole file
  std::string held = {};  ///< references that must stay, one per line; only this machine's duet-admind sets it
};

enum class ClusterVerb : std::uint8_t {
  start,    ///< corosync, then duetd; answered when both say that they are ready
  stop,     ///< duetd (its resources leave first), then corosync
  kill,     ///< at once, whatever runs stays
  enable,   ///< at boot
  disable,  ///< not at boot
  destroy,  ///< stop, disable, then remove configuration, keys of corosync and duetd's state; one copy is kept aside
  // For the change between Pacemaker and Duet. corosync runs on.
  stop_pacemaker,  ///< also puts duetd's state aside, as `destroy` does: the next duetd must begin without resources
  start_pacemaker,
  enable_pacemaker,
  disable_pacemaker,
  stop_duetd,  ///< and disable it
};
struct ControlCluster {
  ClusterVerb verb{};
  /// Only with `destroy`, so never on a member: units to disable and stop afterwards, which the next cluster will
  /// manage.
  std::vector<std::string> units = {};
};
/// Through PAM, service "duet": the password is right and the account may be used (SEC-TLS 2b).
struct CheckPassword {
  std::string user;
  SecretText password;  ///< at most 512 bytes, as PAM takes them
};

/// Tests a server's configuration. Error invalid_config: it fails, with the first complaint; any other: not tested.
struct TestHaproxy {
  std::string unit = {};
};

/// Tries a service check until an attempt passes. Error invalid_config: it fails, with the reason; any other: it could
/// not be tried.
struct TryCheck {
  static constexpr Duration patience{10s};
  std::map<std::string, std::string> settings;  ///< check_settings(); a script is named as in readiness.conf
};

/// What a drill (`duet crash-test`) does to a machine.
enum class DrillFault : std::uint8_t {
  panic,      ///< of the kernel, by sysrq; refused in a container, where the host would die
  power_off,  ///< at once, as if the plug was pulled
  network,    ///< every packet is dropped, in and out
  freeze,     ///< corosync and duetd stand still
  corosync,   ///< killed
  duetd,      ///< killed
  resource,   ///< its processes are killed, or its address is removed
};
/// The order is answered first and carried out `fault_pause` later, so that the answer still gets out. What leaves the
/// machine up is undone `fault_limit` after that, by the machine itself.
struct CauseFault {
  DrillFault fault{};
  std::string resource;     ///< id, of DrillFault::resource; else empty
  bool sync = false;        ///< of panic and power_off: disks are written first
  bool only_check = false;  ///< answers what it would answer, and does nothing
  BootId boot = {};         ///< the life that is meant: no other machine of that name, and this one not once more
};
inline constexpr Duration fault_pause{200ms};
inline constexpr Duration fault_limit{60s};

enum class SbdVerb : std::uint8_t {
  read,     ///< the reply has the file of its settings
  check,    ///< refuses what `enable` would; the reply has the UUIDs of the disks, sorted, one per line
  enable,   ///< writes the settings, and has sbd start with corosync from now on
  disable,  ///< a running sbd goes on until corosync stops
  report,   ///< the reply has an encoded ExecReply: a Fitness, whose `sbd` is absent until the disks have been read
};
[[nodiscard]] constexpr bool changes_sbd(SbdVerb verb) {
  return verb == SbdVerb::enable || verb == SbdVerb::disable;
}
struct ControlSbd {
  SbdVerb verb{};
  std::map<std::string, std::string> variables = {};  ///< only what sbd::check_variables() accepts
  bool check_watchdog = true;
};

/// The steps of `cluster take-over` from keepalived and of `hand-back`, in their order. Each can be repeated.
enum class KeepalivedVerb : std::uint8_t {
  survey,   ///< the reply has encoded KeepalivedFacts
  begin,    ///< notes how it was started, and permits the scripts of this machine's own keepalived.conf
  block,    ///< keepalived runs on, but nothing can start it again
  halt,     ///< ends it so that it removes no address, tells its peer nothing and runs no script
  elect,    ///< starts it without addresses, routes and notify scripts; it becomes master where the addresses are
  restore,  ///< gives it its own configuration, and undoes `begin` and `block`
};
struct ControlKeepalived {
  KeepalivedVerb verb{};
  /// Of `begin`: the script names of both nodes. One that this machine's file lacks is permitted as /bin/true.
  std::vector<std::string> scripts = {};
};

using MachineOrderBody =
    std::variant<StageFiles, SwitchFiles, DropFiles, ReadFile, ControlCluster, CheckPassword, ReadKey, TestHaproxy,
                 AddSecrets, CauseFault, ControlSbd, ClientList, RebootMachine, ChangeFile, ReadReport, TryCheck,
                 SurveyFiles, AcceptConsent, SurveyResources, ControlKeepalived>;

struct MachineOrder {
  std::uint64_t number = 0;  ///< chosen by duet-admind, repeated in the reply; replies may come in any order
  MachineOrderBody body;
};

struct FileState {
  bool exists = false;
  SecretText content = {};  ///< of corosync_conf, and what ReadKey, ControlSbd, ChangeFile and ReadReport ask for
  std::string sha256 = {};  ///< 64 hexadecimal digits; empty if there is no file
  std::vector<std::string> digests = {};  ///< of ChangeFile: one for each file
  std::vector<RolloutDoubt> doubts = {};  ///< of ChangeFile
  std::string in_use = {};  ///< of ReadKey for agent_secrets: the references that duetd uses, one per line
  std::optional<FileSurvey> survey = {};   ///< of SurveyFiles
  std::vector<ResourceFault> faults = {};  ///< of SurveyResources
};

struct MachineReply {
  std::uint64_t number = 0;
  std::optional<Error> error;     ///< absent: done
  std::optional<FileState> file;  ///< of ReadFile, ReadKey, ControlSbd, ChangeFile, ReadReport and the surveys
};

}  // namespace duet
