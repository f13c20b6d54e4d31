// SPDX-License-Identifier: Apache-2.0
// cluster node rename: corosync.conf first, then one commit, then the proof of fencing. A failure undoes what was done.

#include <algorithm>

#include "cli/change/change.hpp"
#include "cli/change/checks/device_trial.hpp"
#include "cli/commands/cluster/administer.hpp"
#include "cli/commands/cluster/corosync_change.hpp"
#include "cli/commands/cluster/planned_job.hpp"
#include "cli/commands/configuration/show.hpp"
#include "cli/commands/fencing/sbd.hpp"
#include "cli/commands/handlers.hpp"
#include "cli/formats/config_text.hpp"
#include "cli/render/corosync_text.hpp"
#include "cli/shell/interrupt.hpp"
#include "cli/words/words.hpp"
#include "core/admin/admin.hpp"
#include "core/admin/node_names.hpp"
#include "core/base/digest.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/model/config/fence_cover.hpp"
#include "core/sbd/judgement.hpp"
#include "core/sbd/settings.hpp"
#include "core/setup/setup_check.hpp"

namespace duet::cli {

namespace {

constexpr Duration rename_limit = 15min;  ///< for two tests of slow fence devices

/// The node that has this name in the configuration, or else in corosync.conf.
Result<NodeId> node_to_rename(const ClusterConfig& config, const setup::ConfEntry& conf, const std::string& name) {
  if (const Node* node = config.node(name)) return node->id;
  std::vector<std::string> names;
  for (const setup::CorosyncNode& node : setup::nodes_of(conf)) {
    if (node.name == name) return NodeId{node.id};
    names.push_back(node.name);
  }
  return fail(Errc::not_found, formatted("{} is not a node of this cluster", cited(name)),
              "its nodes are " + join(names, " and "), did_you_mean(name, names));
}

Result<void> rename_entry(setup::ConfEntry& conf, NodeId node, const std::string& name) {
  DUET_TRY(setup::check_node_name(name));
  const auto nodes = setup::nodes_of(conf);
  const auto sections = setup::find_sections(conf, "nodelist.node");
  for (std::size_t i = 0; i < nodes.size(); ++i) {
    if (nodes[i].id == node.get()) {
      setup::set_option(*sections[i], "name", name);
    } else if (same_word(nodes[i].name, name)) {
      return fail(Errc::exists, "the other node is called " + nodes[i].name, "", "choose another name");
    }
  }
  return {};
}

std::vector<ConfigEdit> naming_edits(const ClusterConfig& config) {
  InitCluster names{config.name, {}};
  for (const Node& node : config.nodes) names.nodes.push_back({node.id, node.name, {}});
  return {names};
}

class NodeRename {
 public:
  NodeRename(Shell& shell, const Invocation& call, ClusterView view, LoadedConf conf)
      : shell_{shell}, call_{call}, view_{std::move(view)}, conf_{std::move(conf)} {}

  Outcome<Exit> run() {
    if (const auto planned = plan(); !planned) return failure(to_failure(planned.error()));
    if (new_conf_.empty() && after_ == view_.effective) return unchanged(shell_);
    DUET_TRY(check_nodes());
    const auto tried = DUET_TRY(send_change(shell_, call_, naming_edits(after_), true));
    warn_of_old_name();
    if (call_.has("dry-run")) {
      DUET_TRY(prove_fencing(view_.effective));
      return only_shown(shell_, changes_text() + tried.preview);
    }
    const PlannedJob job{PlannedJob::Kind::corosync_change,
                         formatted("rename of {} to {}", call_.args[0], call_.args[1])};
    return run_planned_job(shell_, "", job, rename_limit, [this](const std::string& id) {
      job_ = id;
      return rename();
    });
  }

 private:
  Outcome<Exit> rename() {
    DUET_TRY(prove_fencing(view_.effective));
    const HeldInterrupt held;
    if (auto done = apply(); !done) {
      const bool undone = done.error().code != Exit::unknown_result && undo();
      done.error().detail.emplace_back(undone ? "The node keeps its name."
                                              : "The rename may be incomplete: repeat the command to finish it.");
      return std::unexpected(done.error());
    }
    shell_.note(formatted("{} is now called {}\n", call_.args[0], call_.args[1]));
    return ordered(shell_, {});
  }

  Result<void> plan() {
    node_ = DUET_TRY(node_to_rename(view_.effective, conf_.tree, call_.args[0]));
    setup::ConfEntry tree = conf_.tree;
    DUET_TRY(rename_entry(tree, node_, call_.args[1]));
    const auto text = DUET_TRY(setup::write_conf(tree));
    if (tree != conf_.tree) new_conf_ = text;
    after_ = DUET_TRY(with_node_name(view_.effective, node_, call_.args[1]));
    return {};
  }

  Outcome<void> check_nodes() {
    if (view_.committed.unconfirmed) return failure(to_failure(rename_on_trial()));
    for (const Node& node : view_.effective.nodes) {
      if (view_.state.node(node.id).membership == Membership::joined) continue;
      return failure({.what = node.name + " is not online",
                      .why = "a rename changes both nodes, and tests fencing from both",
                      .fix = "duet cluster start --all --wait"});
    }
    if (!sbd::is_configured(view_.effective)) return {};
    const auto file = DUET_TRY(ask_sbd(shell_, call_.args[new_conf_.empty() ? 1 : 0], {SbdVerb::read}));
    if ((' ' + sbd::parse_variables(file)["SBD_OPTS"]).contains(" -n")) return {};
    return failure({.what = formatted("sbd on {} takes the name of its slot from the host name", call_.args[0]),
                    .why = "under another host name it would no longer read the slot that fences it",
                    .fix = "fix the slot's name first: duet stonith sbd enable device=DISK..."});
  }

  /// Warns of parameters and attributes that contain the old name. They are kept: only the agents know their meaning.
  void warn_of_old_name() {
    const std::string& name = call_.args[0];
    for (const Primitive& resource : after_.primitives) {
      for (const auto& [parameter, value] : resource.parameters) {
        if (!mentions_node(value, name)) continue;
        shell_.warn(
            formatted("the parameter {} of {} still names {}", parameter, resource.id, name),
            formatted("if it means the node: duet resource update {} {}=...", resource.id, shell_word(parameter)));
      }
    }
    for (const auto& [key, attribute] : view_.state.attributes) {
      if (!mentions_node(attribute.newest.value.value_or(""), name)) continue;
      shell_.warn(formatted("the attribute {}, which an agent wrote, still names {}", cited(key.name), name));
    }
  }

  [[nodiscard]] std::string changes_text() const {
    std::string text = formatted("Rename {} to {}\n", call_.args[0], call_.args[1]);
    if (!new_conf_.empty()) text += changed_lines(conf_.text, new_conf_);
    return text + shown_difference(shell_, view_.effective, after_);
  }

  Outcome<void> prove_fencing(const ClusterConfig& config) {
    if (is_skipped(call_, Check::proof)) return {};
    for (const FenceDevice& device : config.devices) {
      if (!device_covers(device, *config.node(node_))) continue;
      auto proven = trial_result(shell_, ask_nodes(shell_, call_, device), config, device);
      if (proven) continue;
      proven.error().detail.emplace_back("To rename the node without a test of its fence devices: --no-proof");
      return proven;
    }
    return {};
  }

  Outcome<void> apply() {
    if (!new_conf_.empty()) {
      DUET_TRY(order(shell_, ChangeCorosync{.conf = new_conf_, .based_on = conf_.digest, .job = job_}));
      conf_changed_ = true;
    }
    if (after_ == view_.effective) return {};
    const auto reply = DUET_TRY(send_change(shell_, call_, naming_edits(after_), false, {}, view_.committed.position));
    committed_ = !reply.error;
    shell_.forget_view();
    return prove_fencing(after_);
  }

  bool undo() {
    if (committed_) {
      // Restoring only the old name would leave behind the host maps that the rename added.
      std::vector<ConfigEdit> edits = naming_edits(view_.effective);
      const auto rest = edits_between(apply_edits(after_, edits, true).value_or(after_), view_.effective);
      if (rest) edits.append_range(*rest);
      if (!send_change(shell_, call_, edits, false)) return false;
    }
    return !conf_changed_ ||
           order(shell_,
                 ChangeCorosync{.conf = conf_.text, .based_on = to_hex(sha256(as_bytes(new_conf_))), .job = job_});
  }

  Shell& shell_;
  const Invocation& call_;
  ClusterView view_;  ///< from before the rename
  LoadedConf conf_;   ///< from before the rename
  NodeId node_;
  ClusterConfig after_;
  std::string new_conf_;  ///< empty: corosync.conf has the name already
  std::string job_;
  bool conf_changed_ = false;
  bool committed_ = false;
};

}  // namespace

Outcome<Exit> node_rename(Shell& shell, const Invocation& call) {
  DUET_TRY(refuse_beside_job(shell));
  auto conf = DUET_TRY(load_conf(shell, call));
  const auto view = DUET_TRY(shell.view());
  return NodeRename{shell, call, *view, std::move(conf)}.run();
}

Outcome<Exit> node_rename_corosync(Shell& shell, const Invocation& call) {
  auto done = change_conf(shell, call, [&](setup::ConfEntry& conf) -> Result<void> {
    const auto node = DUET_TRY(node_to_rename({}, conf, call.args[0]));
    return rename_entry(conf, node, call.args[1]);
  });
  if (done && !call.has("dry-run")) {
    shell.note(formatted("Next, while both nodes run: duet cluster node rename {} {}\n", call.args[0], call.args[1]));
  }
  return done;
}

}  // namespace duet::cli
