// SPDX-License-Identifier: Apache-2.0
// Where duet-execd finds and keeps things. Fixed in an installation; tests give their own.
#pragma once

#include <string>

#include "core/agentapi/ocf_call.hpp"

namespace duet::execd {

inline constexpr const char* duetd_unit = "duetd.service";
inline constexpr const char* corosync_unit = "corosync.service";
inline constexpr const char* pacemaker_unit = "pacemaker.service";

struct Settings {
  std::string run_directory = "/run/duet";  ///< root's, 0755; "ops" is made below it with 0700
  std::string socket;                       ///< empty: the listening descriptor comes from systemd
  std::string admin_socket;                 ///< of duet-admind; empty: as `socket`
  std::string supervisor = "/usr/libexec/duet/duet-run";
  std::string ocf_directory = "/usr/lib/ocf/resource.d";
  std::string own_fence_directory = "/usr/libexec/duet";  ///< agents of Duet itself stand in for others of their name
  std::string tool_directory = default_tool_directory;
  std::string fence_directory = "/usr/sbin";
  std::string init_directory = "/etc/init.d";
  std::string drop_in_directory = "/run/systemd/system";
  std::string client_user = "duet";  ///< besides root
  std::string password_checker = "/usr/libexec/duet/duet-checkpw";
  std::string etc_directory = "/etc";      ///< corosync's and the fence key's directories are below it
  std::string lib_directory = "/var/lib";  ///< duetd's state and ours are below it
  std::string cgroup = "duet-ops";         ///< name of the directory of cgroups
  std::string sbd_pid_file = "/run/sbd.pid";
  std::string proc_directory = "/proc";
  std::string watchdog_directory = "/sys/class/watchdog";
  std::string trace;        ///< file for the checkers; empty: none
  bool foreground = false;  ///< log to stderr
  /// What a kernel panic is written to. main() names it, and only for a service of systemd: without it no drill harms
  /// this machine in any way, so that no test can.
  std::string sysrq_trigger = {};
  bool is_service = false;  ///< of systemd: only then does it mount file systems and look after systemd and corosync

  [[nodiscard]] std::string operations() const { return run_directory + "/ops"; }
  /// One file for each resource that was started here and not stopped since: see LastStarts.
  [[nodiscard]] std::string services() const { return run_directory + "/services"; }
};

}  // namespace duet::execd
