// SPDX-License-Identifier: Apache-2.0
// cluster take-over: a running Pacemaker pair becomes a Duet pair. The resources are left alone throughout: Pacemaker
// is in maintenance before it stops, and Duet until its probes agree with what Pacemaker knew.
#include <fmt/core.h>

#include <algorithm>

#include "cli/change/change.hpp"
#include "cli/change/change_review.hpp"
#include "cli/change/declared.hpp"
#include "cli/change/object_checks.hpp"
#include "cli/commands/cluster/administer.hpp"
#include "cli/commands/diagnosis/outlook.hpp"
#include "cli/commands/handlers.hpp"
#include "cli/commands/pacemaker/hand_back.hpp"
#include "cli/formats/cib/status.hpp"
#include "core/admin/admin.hpp"
#include "core/base/escape.hpp"
#include "core/model/fence_cover.hpp"
#include "core/model/node_attributes.hpp"

namespace duet::cli {

namespace {

constexpr Duration takeover_patience = 3min;  // for each of: the join, and the probes with the checks of the devices

/// What Duet gets from Pacemaker.
struct Inheritance {
  ClusterView view;  ///< as duetd would see the cluster
  std::vector<AgentValue> values;
  std::vector<std::string> without_effect;
};

/// Removes what is no configuration: the record of this takeover, and what agents have written, which is returned.
std::vector<AgentValue> take_state_from_properties(XmlElement& root) {
  const auto before = cib_property(root, takeover_property);
  std::vector<AgentValue> values;
  const auto is_state = [&](const XmlElement& pair) {
    if (is_agents_property(pair["name"])) values.push_back({AttributeKind::cluster, "", pair["name"], pair["value"]});
    return is_agents_property(pair["name"]) || pair["name"] == takeover_property ||
           (pair["name"] == "maintenance-mode" && before && !parse_bool(*before).value_or(false));
  };
  for (XmlElement& configuration : root.children) {
    for (XmlElement& section : configuration.children) {
      if (section.name != "crm_config") continue;
      for (XmlElement& set : section.children) std::erase_if(set.children, is_state);
    }
  }
  return values;
}

/// An agent could not delete a promotion score that stayed in the configuration.
void take_scores_from_nodes(ClusterView& view) {
  for (Node& node : view.effective.nodes) {
    std::erase_if(node.attributes, [&](const auto& attribute) {
      if (!attribute.first.starts_with(promotion_score_name(""))) return false;
      merge_attribute(view.state,
                      {{AttributeKind::permanent, node.id, attribute.first}, attribute.second, {1, 1, node.id}});
      return true;
    });
  }
}

/// Error: with this configuration Duet would not leave everything as it is.
Outcome<void> check_at_rest(const ClusterView& view, const ClusterConfig& config, Simulation simulation) {
  add_outlook(view, config, view.state, {}, simulation);
  std::vector<std::string> steps;
  for (const Simulation::Step& step : simulation.steps) {
    steps.push_back(escape_line(fmt::format("{} {} on {}: {}", step.action, step.resource, step.node, step.why), 400));
  }
  for (const std::string& wait : simulation.waits) steps.push_back(escape_line(wait, 400));
  if (steps.empty()) return {};
  return failure({.what = "duet would not leave the resources as they are",
                  .detail = std::move(steps),
                  .fix = "clean up failures, or hold the resources in place with resource-stickiness or a constraint"});
}

Outcome<Inheritance> read_inheritance(Shell& shell) {
  auto root = Pacemaker{shell}.cib();
  if (!root) return tl::unexpected(root.error());
  if (online_in_cib(*root) != 2) {
    return failure({.what = "Pacemaker does not have both nodes online", .fix = "crm_mon -1"});
  }
  Inheritance found{.view = {}, .values = take_state_from_properties(*root), .without_effect = {}};
  const std::int64_t now = shell.machine().unix_ms();
  auto cib = read_cib(*root, {.unix_ms = now});
  if (!cib) return tl::unexpected(cib.error());
  review_cib(*cib);
  if (auto lost = cib->texts(Fate::unsupported); !lost.empty()) {
    return failure({.code = Exit::data,
                    .what = "a part of Pacemaker's configuration cannot be carried over",
                    .detail = std::move(lost),
                    .fix = "change or remove it in Pacemaker first"});
  }
  found.without_effect = cib->texts(Fate::no_effect);
  Simulation due;
  found.view = cib_view(*root, *cib, now, due);
  found.view.node_name = shell.machine().host_name;
  take_scores_from_nodes(found.view);
  for (AgentValue& value : agent_values(found.view)) found.values.push_back(std::move(value));
  if (auto calm = check_at_rest(found.view, found.view.effective, std::move(due)); !calm) {
    return tl::unexpected(calm.error());
  }
  return found;
}

class Takeover {
 public:
  Takeover(Shell& shell, const Invocation& call) : shell_{shell}, call_{call} {}

  /// Changes nothing.
  Outcome<void> check() {
    auto found = find_managers(shell_);
    if (!found) return tl::unexpected(found.error());
    managers_ = std::move(*found);
    for (const Managers& one : managers_) {
      if (one.pacemaker.active && !one.duetd.active) continue;
      return failure({.what = fmt::format(
                          fmt::runtime(one.duetd.active ? "duetd already runs on {}" : "Pacemaker does not run on {}"),
                          escape_line(one.node, 80)),
                      .why = "a takeover begins with Pacemaker on both nodes and duetd on neither",
                      .fix = "after an interrupted takeover: duet cluster hand-back"});
    }
    if (auto read = read_pacemaker(); !read) return read;
    for (const std::string& text : inherited_.without_effect) shell_.note("Note: " + text + "\n");
    ClusterView empty = inherited_.view;
    empty.effective = {};
    empty.effective.nodes = config().nodes;
    Invocation without_trials = call_;  // they need duetd
    without_trials.options.emplace_back("no-proof", "");
    if (auto good = review_change(shell_, call_, empty.effective, config()); !good) return good;
    return check_changed_objects(shell_, without_trials, empty, config());
  }

  Outcome<void> run() {
    Pacemaker pacemaker{shell_};
    shell_.note("Putting Pacemaker in maintenance...\n");
    auto done = pacemaker.suspend();
    if (done) done = pacemaker.wait_until_idle();
    if (done) done = read_pacemaker();  // only from now on nothing changes there
    if (done) done = control(ClusterVerb::stop_pacemaker);
    if (done) done = start_duetd();
    if (done) done = load();
    if (done) done = compare();
    if (done) done = switch_boot();
    if (done) done = set_maintenance(shell_, call_, cluster_options(config()).maintenance_mode);
    return done;
  }

  Outcome<void> take_back() {
    if (has_started_duetd_) {
      if (auto retired = retire_duetd(shell_, call_); !retired) return retired;
    }
    return restore_pacemaker(shell_, managers_, inherited_.values);
  }

  [[nodiscard]] std::string preview() const {
    std::string text;
    for (const Primitive& primitive : config().primitives) {
      const std::string place = place_name(config(), inherited_.view.state, primitive.id);
      text += fmt::format("{} stays {}\n", primitive.id, place.empty() ? "stopped" : "on " + place);
    }
    return text + "Stop Pacemaker and start duetd on all nodes\n";
  }

 private:
  [[nodiscard]] const ClusterConfig& config() const { return inherited_.view.effective; }

  Outcome<void> read_pacemaker() {
    return read_inheritance(shell_).map([this](Inheritance found) { inherited_ = std::move(found); });
  }

  Outcome<void> control(ClusterVerb verb, std::vector<std::string> nodes = {}) {
    const bool all = nodes.empty();
    return order(shell_, ControlNodes{verb, std::move(nodes), all}).map([](const SetupResult&) {});
  }

  /// `missing` says what a view lacks; nothing ends the wait.
  Outcome<const ClusterView*> await(const std::function<std::string(const ClusterView&)>& missing) {
    const Instant deadline = shell_.machine().now() + takeover_patience;
    for (Duration wait{0};; wait = 1s) {
      auto view = shell_.refresh(wait);
      const std::string lack = view ? missing(**view) : "";
      if (lack.empty()) return view;
      if (shell_.machine().now() >= deadline) return failure({.code = Exit::timeout, .what = escape_line(lack, 400)});
    }
  }

  Outcome<void> start_duetd() {
    has_started_duetd_ = true;
    if (auto started = control(ClusterVerb::start); !started) return started;
    const auto view = await([](const ClusterView& seen) {
      return seen.state.joined().size() == 2 || !seen.unsafe.empty() ? "" : "the nodes have not joined each other";
    });
    return view.map([](const ClusterView*) {});
  }

  /// The values come first: the agents read them in their probes, and may write newer ones.
  Outcome<void> load() {
    const auto view = shell_.view();
    if (!view) return tl::unexpected(view.error());
    const ClusterView now = **view;
    auto asked = completed_config(now.effective, config(), true);
    if (!asked) return tl::unexpected(asked.error());
    asked->properties["maintenance-mode"] = "true";
    if (auto good = check_changed_objects(shell_, call_, now, *asked); !good) return good;
    for (const AgentValue& value : inherited_.values) {
      const NodeId node = value.node.empty() ? NodeId{} : asked->node(value.node)->id;
      const WriteAttribute write{{value.kind, node, value.name}, value.value};
      if (auto sent = send_change(shell_, call_, ClusterAction{write}, false); !sent)
        return tl::unexpected(sent.error());
    }
    auto edits = edits_between(now.effective, *asked);
    if (!edits) return failure(to_failure(edits.error()));
    return send_change(shell_, call_, std::move(*edits), false).map([](const AdminReply&) {});
  }

  Outcome<void> compare() {
    shell_.note("Probing the resources...\n");
    const auto found = await([](const ClusterView& seen) -> std::string {
      for (const auto& [id, resource] : seen.state.resources) {
        const auto is_open = [](const auto& place) { return !place.second.probed || place.second.pending; };
        if (std::ranges::any_of(resource.on, is_open)) return id + " has not been probed on both nodes";
      }
      return fencing_missing(seen.effective, seen.state) ? fencing_findings(seen.effective, seen.state).front().text
                                                         : "";
    });
    if (!found) return tl::unexpected(found.error());
    const ClusterView& view = **found;
    if (!view.unsafe.empty()) return failure({.what = view.unsafe.front().text, .fix = view.unsafe.front().fix});
    for (const Primitive& primitive : config().primitives) {
      const std::string expected = place_name(config(), inherited_.view.state, primitive.id);
      const std::string actual = place_name(config(), view.state, primitive.id);
      if (actual == expected) continue;
      return failure({.what = fmt::format("{} is not where Pacemaker had it", primitive.id),
                      .why = fmt::format("Pacemaker: {}; duet's probes: {}", expected.empty() ? "stopped" : expected,
                                         actual.empty() ? "stopped" : actual),
                      .subject = primitive.id});
    }
    return check_at_rest(view, config(), {});
  }

  Outcome<void> switch_boot() {
    std::vector<std::string> nodes;
    for (const Managers& one : managers_) {
      if (one.pacemaker.enabled) nodes.push_back(one.node);
    }
    if (nodes.empty()) return {};
    if (auto disabled = control(ClusterVerb::disable_pacemaker, nodes); !disabled) return disabled;
    return control(ClusterVerb::enable, nodes);
  }

  Shell& shell_;
  const Invocation& call_;
  std::vector<Managers> managers_;
  Inheritance inherited_;
  bool has_started_duetd_ = false;
};

}  // namespace

Outcome<Exit> cluster_take_over(Shell& shell, const Invocation& call) {
  Takeover takeover{shell, call};
  if (auto ready = takeover.check(); !ready) return tl::unexpected(ready.error());
  if (call.has("dry-run")) return only_shown(shell, takeover.preview());
  if (auto sure = confirm(shell, "this replaces Pacemaker with duet on both nodes", "duet"); !sure) {
    return tl::unexpected(sure.error());
  }
  auto done = takeover.run();
  if (done) {
    shell.note("duet is in charge; no resource was restarted. To go back: duet cluster hand-back\n");
    return ordered(shell, {});
  }
  Failure failed = std::move(done.error());
  shell.note("The takeover has failed: " + failed.what + "\nGoing back to Pacemaker...\n");
  if (const auto back = takeover.take_back(); back) {
    failed.detail.emplace_back("Pacemaker is in charge again.");
  } else {
    failed.detail.push_back("The way back has failed too: " + back.error().what);
    failed.detail.insert(failed.detail.end(), back.error().detail.begin(), back.error().detail.end());
    failed.fix = "the resources run on, but nothing fails over; remove the cause, then: duet cluster hand-back";
  }
  return failure(std::move(failed));
}

}  // namespace duet::cli
