// SPDX-License-Identifier: Apache-2.0
// cluster take-over from keepalived. keepalived stays in charge until Duet has found the addresses and would leave them
// where they are. So most failures end the command before it has touched keepalived.

#include <algorithm>

#include "cli/change/change.hpp"
#include "cli/change/checks/change_review.hpp"
#include "cli/change/checks/object_checks.hpp"
#include "cli/commands/cluster/administer.hpp"
#include "cli/commands/configuration/command_file.hpp"
#include "cli/commands/diagnosis/outlook.hpp"
#include "cli/commands/keepalived/pair.hpp"
#include "cli/commands/pacemaker/hand_back.hpp"
#include "cli/commands/pacemaker/inheritance.hpp"
#include "cli/formats/keepalived/conversion.hpp"
#include "cli/shell/interrupt.hpp"
#include "cli/shell/waiting.hpp"
#include "core/admin/admin.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/doctor/doctor.hpp"
#include "core/keepalived/permits.hpp"
#include "core/model/options/option_names.hpp"
#include "core/model/state/script_state.hpp"

namespace duet::cli {

namespace {

constexpr Duration adoption_patience = 2min;  // for each of: the join, and the probes with the trackers' verdicts
constexpr const char* new_cluster_name = "duet";

std::vector<std::string> holders_of(const KeepalivedPair& pair, const net::IpAddress& address) {
  std::vector<std::string> names;
  for (const KeepalivedNode& node : pair) {
    if (std::ranges::contains(node.held, address.to_string())) names.push_back(node.name);
  }
  return names;
}

Outcome<void> check_one_holder(const KeepalivedPair& pair, const net::IpAddress& address) {
  const std::size_t holders = holders_of(pair, address).size();
  if (holders == 1) return {};
  return failure({.what = formatted("{} is on {}", address.to_string(), holders == 0 ? "no node" : "both nodes"),
                  .why = holders == 0 ? "keepalived is in FAULT there, or has only just started"
                                      : "the two keepalived do not hear each other, or it is a fixed address too",
                  .fix = "a take-over needs a pair that works; on both nodes: journalctl -u keepalived"});
}

/// What the view lacks before Duet can tell what it would do; empty if nothing.
std::string unknown_to_duet(const ClusterView& view) {
  if (std::string open = missing_probe(view); !open.empty()) return open;
  for (const Tracker& tracker : trackers_of(view.effective)) {
    for (const Node& node : view.effective.nodes) {
      const TrackerVerdict verdict = verdict_on(view.state, tracker, node.id);
      const bool is_known = verdict.kind == TrackerVerdict::Kind::passes ||
                            (verdict.kind == TrackerVerdict::Kind::fails && verdict.why != initial_failure);
      if (!is_known) return verdict_sentence(tracker, verdict, node.name);
    }
  }
  return {};
}

class KeepalivedTakeover {
 public:
  KeepalivedTakeover(Shell& shell, const Invocation& call, KeepalivedPair pair)
      : shell_{shell}, call_{call}, pair_{std::move(pair)} {}

  /// Changes nothing.
  Outcome<void> check() {
    std::vector<keepalived::Conf> confs;
    for (const KeepalivedNode& node : pair_) {
      DUET_TRY(check_running(node));
      confs.push_back(DUET_TRY(node.conf()));
      begin_.scripts.append_range(keepalived::script_names(confs.back()));
    }
    imported_ = convert_keepalived(confs[0], confs[1]);
    if (imported_.loses_something()) {
      return failure({.code = Exit::data,
                      .what = "a part of keepalived's configuration cannot be carried over",
                      .detail = imported_.texts(keepalived::Fate::lost),
                      .fix = "change or remove it, and reload keepalived; or move by hand, with: duet import FILE"});
    }
    for (const keepalived::Address& address : confs[0].addresses()) DUET_TRY(check_one_holder(pair_, address.ip));
    DUET_TRY(check_cluster());
    ClusterConfig bare;
    bare.name = new_cluster_name;
    bare.nodes = {{NodeId{1}, pair_[0].name, {}}, {NodeId{2}, pair_[1].name, {}}};
    DUET_TRY(imported_config(bare));
    for (const std::string& text : imported_.texts(keepalived::Fate::differs)) shell_.remark(text);
    return {};
  }

  [[nodiscard]] const std::string& commands() const { return imported_.commands; }

  Outcome<void> run() {
    const HeldInterrupt interrupt;
    DUET_TRY(order_keepalived(shell_, pair_, begin_));
    if (!has_cluster()) DUET_TRY(order(shell_, set_up(false)));
    DUET_TRY(start_cluster());
    DUET_TRY(load());
    shell_.note("Probing the resources...\n");
    DUET_TRY(await(unknown_to_duet));
    DUET_TRY(compare());
    DUET_TRY(control_managers(shell_, ClusterVerb::enable));
    shell_.note("Ending keepalived...\n");
    DUET_TRY(halt_keepalived(shell_, pair_));
    DUET_TRY(compare());  // keepalived may have moved an address in its last moment
    may_be_released_ = true;
    return set_held(shell_, call_, false);
  }

  Outcome<void> go_back() {
    if (may_be_released_) DUET_TRY(set_held(shell_, call_, true));
    return return_to_keepalived(shell_, names_of_pair(pair_));
  }

 private:
  Outcome<void> check_running(const KeepalivedNode& node) {
    if (!node.running) {
      return failure({.what = "keepalived does not run on " + node.name,
                      .why = "a take-over begins with keepalived.service running on both nodes",
                      .fix = "there: systemctl start keepalived"});
    }
    if (node.edited.empty()) return {};
    const Failure edited{
        .what = formatted("{}: {} has changed since keepalived has read it", node.name, escape_line(node.edited, 200)),
        .why = "duet would not get the configuration that is in force",
        .fix = "there: systemctl reload keepalived; to use the file as it is: --force"};
    return judge(shell_, call_, {{Check::values, Weight::flaw, edited}});
  }

  [[nodiscard]] bool has_cluster() const { return !pair_[0].cluster.empty() || !pair_[1].cluster.empty(); }

  [[nodiscard]] SetUpCluster set_up(bool dry_run) const {
    SetUpCluster request;
    request.name = new_cluster_name;
    request.nodes = {{pair_[0].name, {}}, {pair_[1].name, {}}};
    request.dry_run = dry_run;
    return request;
  }

  /// The way back stops the cluster, so it must have no resources but those of an earlier take-over.
  Outcome<void> check_cluster() {
    if (pair_[0].cluster != pair_[1].cluster) {
      return failure({.what = formatted("{} and {} are not in the same cluster", pair_[0].name, pair_[1].name),
                      .fix = "on a node whose cluster is no longer needed: duet cluster destroy"});
    }
    if (!has_cluster()) {
      const auto tried = DUET_TRY(shell_.setup(set_up(true), {.progress = [](const SetupProgress&) {}}));
      auto wrong = failure_of(tried);
      return wrong ? failure(std::move(*wrong)) : Outcome<void>{};
    }
    if (const auto view = shell_.view()) return check_vacant((*view)->effective);
    if (was_tried() || !has_duet_state(shell_)) return {};
    return failure({.what = formatted("the cluster {} is stopped, so its resources are unknown", pair_[0].cluster),
                    .fix = "duet cluster start --all; or, if it is no longer needed: duet cluster destroy --all"});
  }

  [[nodiscard]] bool was_tried() const { return pair_[0].stage != KeepalivedStage::untouched; }

  [[nodiscard]] Outcome<void> check_vacant(const ClusterConfig& config) const {
    if (config.primitives.empty() || (was_tried() && is_held(config))) return {};
    return failure({.what = formatted("the cluster {} has resources already", config.name),
                    .why = "a take-over puts the whole cluster in maintenance, and its way back stops it",
                    .fix = "add keepalived's addresses by hand, with: duet import FILE"});
  }

  /// The resources of an earlier take-over are replaced, and a standby ends, because keepalived knows none. Fence
  /// devices, alerts and properties stay.
  Outcome<ClusterConfig> imported_config(ClusterConfig base) {
    for (Node& node : base.nodes) node.attributes.erase(standby_name);
    base.primitives.clear();
    base.groups.clear();
    base.clones.clear();
    base.locations.clear();
    base.colocations.clear();
    base.orders.clear();
    base.rules.clear();
    return DUET_TRY(declared_by_commands(shell_, base, commands(), false, {})).config;
  }

  Outcome<void> await(const std::function<std::string(const ClusterView&)>& missing) {
    std::string lack;
    for (Waiting wait{shell_, adoption_patience}; wait.again();) {
      const auto view = DUET_TRY(shell_.refresh(lack.empty() ? 0s : 1s));
      if (HeldInterrupt::came()) return failure({.code = Exit::interrupted, .what = "interrupted"});
      if (!view->unsafe.empty()) return failure({.what = view->unsafe.front().text, .fix = view->unsafe.front().fix});
      lack = missing(*view);
      if (lack.empty()) return {};
    }
    return failure({.code = Exit::timeout, .what = escape_line(lack, 400)});
  }

  Outcome<void> start_cluster() {
    DUET_TRY(control_managers(shell_, ClusterVerb::start));
    return await([](const ClusterView& view) {
      return view.state.joined().size() == 2 ? "" : "the nodes have not joined each other";
    });
  }

  Outcome<void> load() {
    const ClusterView now = *DUET_TRY(shell_.view());
    DUET_TRY(check_vacant(now.effective));
    auto asked = DUET_TRY(imported_config(now.effective));
    for (const auto& [name, value] : holding_properties(true)) asked.properties[name] = value;
    DUET_TRY(review_change(shell_, call_, now.effective, asked));
    DUET_TRY(check_changed_objects(shell_, call_, now, asked));
    auto edits = DUET_TRY(edits_between(now.effective, asked).transform_error(to_failure));
    if (!edits.empty()) DUET_TRY(send_change(shell_, call_, std::move(edits), false));
    if (now.effective.primitives.empty() || now.effective.primitives == asked.primitives) return {};
    // duetd has found the addresses under their earlier parameters, and would restart them for the new ones.
    for (const ClusterVerb verb : {ClusterVerb::stop_duetd, ClusterVerb::stop})
      DUET_TRY(control_managers(shell_, verb));
    shell_.forget_view();
    return start_cluster();
  }

  /// Duet's probes must agree with the machines, and Duet must have nothing to do once it is no longer held.
  Outcome<void> compare() {
    for (KeepalivedNode& node : pair_) node = DUET_TRY(survey_keepalived(shell_, node.name));
    const ClusterView view = *DUET_TRY(shell_.refresh(Duration{0}));
    ClusterConfig released = view.effective;
    for (const auto& property : holding_properties(true)) released.properties.erase(property.first);
    for (const Primitive& primitive : released.primitives) {
      const auto address = doctor::floating_address(primitive);
      if (!address) continue;
      DUET_TRY(check_one_holder(pair_, *address));
      const std::string holder = holders_of(pair_, *address).front();
      if (place_name(released, view.state, primitive.id) == holder) continue;
      return failure({.what = formatted("{} is on {}, where duet has not found it", address->to_string(), holder),
                      .why = "keepalived has moved it meanwhile, or its prefix or interface is not that of the file",
                      .subject = primitive.id});
    }
    auto rests = check_at_rest(view, released, {});
    if (!rests) rests.error().fix = "make the services and the tracking scripts work on both nodes, and try again";
    return rests;
  }

  Shell& shell_;
  const Invocation& call_;
  KeepalivedPair pair_;
  KeepalivedImport imported_;
  ControlKeepalived begin_{KeepalivedVerb::begin};
  bool may_be_released_ = false;  ///< the last step can take effect although it fails
};

/// Whether an earlier take-over has been completed, where it has left its traces on `pair`.
Outcome<bool> is_taken_over(Shell& shell, const KeepalivedPair& pair) {
  if (!std::ranges::contains(pair, KeepalivedStage::halted, &KeepalivedNode::stage)) return false;
  const auto view = shell.view();
  if (view) return !is_held((*view)->effective);
  return failure({.what = "an earlier take-over has ended keepalived, and duetd does not run now",
                  .fix = "to go on with duet: duet cluster start --all; to go back: duet cluster hand-back"});
}

Outcome<Exit> take_pair_over(Shell& shell, const Invocation& call, KeepalivedPair pair) {
  if (DUET_TRY(is_taken_over(shell, pair))) {
    shell.note("duet is in charge already\n");
    return unchanged(shell);
  }
  const auto ask = [&] { return confirm(shell, call, "this replaces keepalived with duet on both nodes", "duet"); };
  const bool repeats = std::ranges::any_of(pair, &KeepalivedNode::is_under_way);
  if (repeats) {
    DUET_TRY(ask());
    if (call.has("dry-run")) return only_shown(shell, "Undo the interrupted takeover, and begin again\n");
    shell.note("Undoing the interrupted takeover...\n");
    DUET_TRY(return_to_keepalived(shell, names_of_pair(pair)));
    pair = DUET_TRY(find_keepalived_pair(shell));
  }
  KeepalivedTakeover takeover{shell, call, std::move(pair)};
  DUET_TRY(takeover.check());
  if (call.has("dry-run")) return only_shown(shell, takeover.commands());
  if (!repeats) DUET_TRY(ask());
  auto done = takeover.run();
  if (done) {
    shell.note("keepalived has been replaced; no address has moved. To go back: duet cluster hand-back\n");
    return ordered(shell, {});
  }
  return failure(undo_takeover(shell, std::move(done.error()), "keepalived", "the addresses may not fail over",
                               [&] { return takeover.go_back(); }));
}

}  // namespace

Outcome<Exit> take_over_keepalived(Shell& shell, const Invocation& call) {
  return with_keepalived_pair(shell, "take-over from keepalived",
                              [&](KeepalivedPair pair) { return take_pair_over(shell, call, std::move(pair)); });
}

}  // namespace duet::cli
