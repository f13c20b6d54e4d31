// SPDX-License-Identifier: Apache-2.0
// `duet cluster start|stop|kill|enable|disable|destroy`: all nodes at once, since each waits for the other.

#include "core/base/format.hpp"
#include "daemon/admind/commands.hpp"
#include "daemon/admind/common/time_limits.hpp"

namespace duet::admind {
namespace {

struct Wording {
  const char* begins;   ///< said before; nullptr: nothing
  const char* ended;    ///< said of each node that has done it
  const char* failure;  ///< "1 of 2 nodes could not be ..."
};

const Wording& wording_of(ClusterVerb verb) {
  static const Wording start{"Starting Cluster...", nullptr, "started"};
  static const Wording stop{"Stopping Cluster (duetd)...", "Stopping Cluster (corosync)...", "stopped"};
  static const Wording kill{nullptr, nullptr, "killed"};
  static const Wording enable{nullptr, "Cluster Enabled", "enabled"};
  static const Wording disable{nullptr, "Cluster Disabled", "disabled"};
  static const Wording destroy{nullptr, "Successfully destroyed cluster", "cleared"};
  static const Wording stop_pacemaker{"Stopping Pacemaker...", nullptr, "made to stop Pacemaker"};
  static const Wording start_pacemaker{"Starting Pacemaker...", nullptr, "made to start Pacemaker"};
  static const Wording enable_pacemaker{nullptr, "Pacemaker Enabled", "made to start Pacemaker at boot"};
  static const Wording disable_pacemaker{nullptr, "Pacemaker Disabled", "kept from starting Pacemaker at boot"};
  static const Wording stop_duetd{"Stopping duetd...", nullptr, "made to stop duetd"};
  switch (verb) {
    case ClusterVerb::start:
      return start;
    case ClusterVerb::stop:
      return stop;
    case ClusterVerb::kill:
      return kill;
    case ClusterVerb::enable:
      return enable;
    case ClusterVerb::disable:
      return disable;
    case ClusterVerb::destroy:
      return destroy;
    case ClusterVerb::stop_pacemaker:
      return stop_pacemaker;
    case ClusterVerb::start_pacemaker:
      return start_pacemaker;
    case ClusterVerb::enable_pacemaker:
      return enable_pacemaker;
    case ClusterVerb::disable_pacemaker:
      return disable_pacemaker;
    case ClusterVerb::stop_duetd:
      return stop_duetd;
  }
  return start;
}

}  // namespace

SetupResult control_nodes(const Tools& tools, const ControlNodes& wanted) {
  const auto names = names_or_cluster(tools.nodes, wanted.names, wanted.all);
  if (!names) return failed(names.error());
  // Once this node has lost its corosync.conf, `--all` could not be repeated.
  if (wanted.verb == ClusterVerb::destroy && names->size() > 1) {
    if (const auto paired = check_paired(tools, *names); !paired) return failed(paired.error());
  }
  const Wording& wording = wording_of(wanted.verb);
  if (wording.begins != nullptr) {
    for (const std::string& name : *names) tools.progress.say({name, wording.begins});
  }
  SetupResult result;
  ask_all(tools.nodes, *names, ControlCluster{wanted.verb, wanted.units}, limit_of(wanted.verb),
          [&](const std::string& name, const auto& answer) {
            if (answer && wording.ended != nullptr) tools.progress.say({name, wording.ended});
            result.nodes.push_back({name, answer ? std::nullopt : std::optional{answer.error()}, {}, {}});
          });
  result.error = sum_up(result.nodes, formatted("could not be {}", wording.failure));
  return result;
}

}  // namespace duet::admind
