// SPDX-License-Identifier: Apache-2.0
// cluster take-over: a running Pacemaker pair becomes a Duet pair. The resources are left alone throughout: Pacemaker
// is in maintenance before it stops, and Duet until its probes agree with what Pacemaker knew.

#include <algorithm>

#include "cli/change/change.hpp"
#include "cli/change/checks/change_review.hpp"
#include "cli/change/checks/object_checks.hpp"
#include "cli/change/declared/declared.hpp"
#include "cli/commands/cluster/administer.hpp"
#include "cli/commands/diagnosis/outlook.hpp"
#include "cli/commands/handlers.hpp"
#include "cli/commands/keepalived/replacement.hpp"
#include "cli/commands/pacemaker/hand_back.hpp"
#include "cli/commands/pacemaker/inheritance.hpp"
#include "cli/shell/waiting.hpp"
#include "core/admin/admin.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/model/config/fence_cover.hpp"

namespace duet::cli {

namespace {

constexpr Duration takeover_patience = 3min;  // for each of: the join, and the probes with the checks of the devices

enum class TakeoverStage : std::uint8_t { not_begun, interrupted, finished };

/// Fails if neither manager is in charge and going back to Pacemaker could discard a configuration of Duet.
Outcome<TakeoverStage> takeover_stage(Shell& shell) {
  const auto managers = DUET_TRY(find_managers(shell));
  const auto cib = Pacemaker{shell}.last_cib();
  if (!cib || !cib_property(*cib, takeover_property)) return TakeoverStage::not_begun;
  if (!has_duet_state(shell) || std::ranges::all_of(managers, &Managers::has_only_pacemaker)) {
    return TakeoverStage::interrupted;
  }
  const auto view = shell.refresh(Duration{0});
  if (!view) {
    return failure({.what = "an earlier takeover has started duetd, which does not run now",
                    .fix = "to go on with duet: duet cluster start --all; to go back: duet cluster hand-back"});
  }
  const ConfigEntry& last = (*view)->committed;
  const bool is_held = cluster_options(last.config).maintenance_mode;
  const bool was_held = parse_bool(*cib_property(*cib, takeover_property)).value_or(false);
  const bool is_switched = std::ranges::none_of(managers, [](const Managers& one) { return one.pacemaker.enabled; });
  const bool is_own = last.command.contains("take-over");
  if (last.position.index <= 1 || (is_own && is_held && !(was_held && is_switched))) return TakeoverStage::interrupted;
  if (is_held) shell.warn("duet is in maintenance, so nothing fails over", "duet property set maintenance-mode=false");
  return TakeoverStage::finished;
}

class Takeover {
 public:
  Takeover(Shell& shell, const Invocation& call) : shell_{shell}, call_{call} {}

  /// Checks the preconditions of the takeover without changing the cluster.
  Outcome<void> check() {
    managers_ = DUET_TRY(find_managers(shell_));
    for (const Managers& one : managers_) {
      if (one.has_only_pacemaker()) continue;
      return failure({.what = (one.duetd.active ? "duetd already runs on " : "Pacemaker does not run on ") +
                              escape_line(one.node, 80),
                      .why = "a takeover begins with Pacemaker on both nodes and duetd on neither",
                      .fix = "on both nodes: systemctl status pacemaker duetd"});
    }
    DUET_TRY(read_pacemaker());
    for (const std::string& text : inherited_.without_effect) shell_.note("Note: " + text + "\n");
    ClusterView empty = inherited_.view;
    empty.effective = {};
    empty.effective.nodes = config().nodes;
    Invocation without_trials = call_;  // device tests need duetd
    without_trials.options.emplace_back("no-proof", "");
    DUET_TRY(review_change(shell_, call_, empty.effective, config()));
    return check_changed_objects(shell_, without_trials, empty, config());
  }

  Outcome<void> run() {
    Pacemaker pacemaker{shell_};
    shell_.note("Putting Pacemaker in maintenance...\n");
    auto done = pacemaker.suspend();
    if (done) done = pacemaker.wait_until_idle();
    if (done) done = read_pacemaker();  // read again: only now is Pacemaker's state stable
    if (done) done = pacemaker.write(handover_record({nodes_at_boot(), inherited_.values}));
    if (done) done = control_managers(shell_, ClusterVerb::stop_pacemaker);
    if (done) done = start_duetd();
    if (done) done = load();
    if (done) done = compare();
    if (done) done = switch_boot();
    if (done) done = pacemaker.store({AttributeKind::cluster, "", handover_property, ""});
    if (done) done = set_maintenance(shell_, call_, cluster_options(config()).maintenance_mode);
    return done;
  }

  [[nodiscard]] std::string preview() const {
    std::string text;
    for (const Primitive& primitive : config().primitives) {
      const std::string place = place_name(config(), inherited_.view.state, primitive.id);
      text += formatted("{} stays {}\n", primitive.id, place.empty() ? "stopped" : "on " + place);
    }
    return text + "Stop Pacemaker and start duetd on all nodes\nTest the fence devices, and probe the resources\n";
  }

 private:
  [[nodiscard]] const ClusterConfig& config() const { return inherited_.view.effective; }

  Outcome<void> read_pacemaker() {
    return read_inheritance(shell_, call_).transform([this](Inheritance found) { inherited_ = std::move(found); });
  }

  [[nodiscard]] std::vector<std::string> nodes_at_boot() const {
    std::vector<std::string> nodes;
    for (const Managers& one : managers_) {
      if (one.pacemaker.enabled) nodes.push_back(one.node);
    }
    return nodes;
  }

  /// Waits until `missing`, which describes what a view still lacks, returns an empty string.
  Outcome<const ClusterView*> await(const std::function<std::string(const ClusterView&)>& missing) {
    std::string lack;
    for (Waiting wait{shell_, takeover_patience}; wait.again();) {
      auto view = shell_.refresh(lack.empty() ? 0s : 1s);
      lack = view ? missing(**view) : "";
      if (lack.empty()) return view;
    }
    return failure({.code = Exit::timeout, .what = escape_line(lack, 400)});
  }

  Outcome<void> start_duetd() {
    DUET_TRY(control_managers(shell_, ClusterVerb::start));
    const auto view = await([](const ClusterView& seen) {
      return seen.state.joined().size() == 2 || !seen.unsafe.empty() ? "" : "the nodes have not joined each other";
    });
    return view.transform([](const ClusterView*) {});
  }

  /// Loads the agents' values before the configuration: the agents read them in their probes and may write newer ones.
  Outcome<void> load() {
    const auto view = DUET_TRY(shell_.view());
    const ClusterView now = *view;
    auto asked = DUET_TRY(completed_config(now.effective, config()));
    asked.properties["maintenance-mode"] = "true";
    DUET_TRY(check_changed_objects(shell_, call_, now, asked));
    for (const AgentValue& value : inherited_.values) {
      const NodeId node = value.node.empty() ? NodeId{} : asked.node(value.node)->id;
      const WriteAttribute write{{value.kind, node, value.name}, value.value};
      DUET_TRY(send_change(shell_, call_, ClusterAction{write}, false));
    }
    auto edits = edits_between(now.effective, asked);
    if (!edits) return failure(to_failure(edits.error()));
    return send_change(shell_, call_, std::move(*edits), false).transform([](const AdminReply&) {});
  }

  Outcome<void> compare() {
    shell_.note("Probing the resources...\n");
    const auto found = DUET_TRY(await([](const ClusterView& seen) -> std::string {
      if (std::string open = missing_probe(seen); !open.empty()) return open;
      return fencing_missing(seen.effective, seen.state) ? fencing_findings(seen.effective, seen.state).front().text
                                                         : "";
    }));
    const ClusterView& view = *found;
    if (!view.unsafe.empty()) return failure({.what = view.unsafe.front().text, .fix = view.unsafe.front().fix});
    for (const Primitive& primitive : config().primitives) {
      const std::string expected = place_name(config(), inherited_.view.state, primitive.id);
      const std::string actual = place_name(config(), view.state, primitive.id);
      if (actual == expected) continue;
      return failure({.what = formatted("{} is not where Pacemaker had it", primitive.id),
                      .why = formatted("Pacemaker: {}; duet's probes: {}", expected.empty() ? "stopped" : expected,
                                       actual.empty() ? "stopped" : actual),
                      .subject = primitive.id});
    }
    return check_at_rest(view, config(), {});
  }

  Outcome<void> switch_boot() {
    const std::vector<std::string> nodes = nodes_at_boot();
    if (nodes.empty()) return {};
    DUET_TRY(control_managers(shell_, ClusterVerb::disable_pacemaker, nodes));
    return control_managers(shell_, ClusterVerb::enable, nodes);
  }

  Shell& shell_;
  const Invocation& call_;
  std::vector<Managers> managers_;
  Inheritance inherited_;
};

}  // namespace

Outcome<Exit> cluster_take_over(Shell& shell, const Invocation& call) {
  if (replaces_keepalived(shell)) return take_over_keepalived(shell, call);
  const auto stage = DUET_TRY(takeover_stage(shell));
  if (stage == TakeoverStage::finished) {
    shell.note("duet is in charge already\n");
    return unchanged(shell);
  }
  const bool repeats = stage == TakeoverStage::interrupted;
  Takeover takeover{shell, call};
  auto ready = repeats ? Outcome<void>{} : takeover.check();
  if (ready) ready = confirm(shell, call, "this replaces Pacemaker with duet on both nodes", "duet");
  if (ready && call.has("dry-run")) {
    return only_shown(shell, repeats ? "Undo the interrupted takeover, and begin again\n" : takeover.preview());
  }
  if (ready && repeats) {
    shell.note("Undoing the interrupted takeover...\n");
    ready = return_to_pacemaker(shell, call);
    if (ready) ready = takeover.check();
  }
  DUET_TRY(ready);
  auto done = takeover.run();
  if (done) {
    shell.note("duet is in charge; no resource was restarted. To go back: duet cluster hand-back\n");
    return ordered(shell, {});
  }
  return failure(undo_takeover(shell, std::move(done.error()), "Pacemaker",
                               "the resources run on, but nothing fails over",
                               [&] { return return_to_pacemaker(shell, call); }));
}

}  // namespace duet::cli
