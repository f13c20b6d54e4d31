// SPDX-License-Identifier: Apache-2.0
// init: from two machines to a service that survives one of them. It does only what is missing, and first prints the
// equivalent commands. So it can be repeated, to resume after a failure or to extend the cluster.

#include <algorithm>
#include <array>

#include "cli/change/waiting/services.hpp"
#include "cli/change/waiting/wait.hpp"
#include "cli/commands/cluster/administer.hpp"
#include "cli/commands/cluster/init_files.hpp"
#include "cli/commands/cluster/init_map.hpp"
#include "cli/commands/cluster/init_on_both.hpp"
#include "cli/commands/cluster/init_plan.hpp"
#include "cli/commands/handlers.hpp"
#include "cli/commands/resources/resource_create.hpp"
#include "cli/commands/tables/table.hpp"
#include "cli/render/preview.hpp"
#include "cli/words/lookup.hpp"
#include "cli/words/words.hpp"
#include "core/admin/admin.hpp"
#include "core/base/format.hpp"
#include "core/base/ip_address.hpp"
#include "core/base/text.hpp"
#include "core/model/config/fence_cover.hpp"
#include "core/model/config/stateless.hpp"
#include "core/model/options/options.hpp"
#include "core/setup/corosync_conf.hpp"

namespace duet::cli {

namespace {

using Words = std::vector<std::string>;

/// The host's name, without its domain if the peer is named without one. The full name stays where corosync.conf or
/// the fence map has it already.
std::string own_node_name(Shell& shell, const Invocation& call) {
  const std::string& full = shell.machine().host_name;
  bool keeps_domain = call.args[1].find('.') != std::string::npos;
  if (const auto map = parse_host_map(call.value("fence-map").value_or(""))) {
    keeps_domain = keeps_domain || std::ranges::contains(*map, full, &HostMapEntry::node);
  }
  if (const auto conf = setup::read_conf(shell.machine().corosync_conf().value_or(""))) {
    keeps_domain = keeps_domain || std::ranges::contains(setup::nodes_of(*conf), full, &setup::CorosyncNode::name);
  }
  return keeps_domain ? full : full.substr(0, full.find('.'));
}

Outcome<void> check_init_options(Shell& shell, const Invocation& call) {
  if (shell.format == Format::json) {
    return usage_failure("'init' has no JSON output", "the commands that 'duet init --dry-run' prints support it");
  }
  const bool has_resource = call.has("vip") || call.has("service");
  if ((has_resource || call.has("fence-map")) && call.has("no-start")) {
    return usage_failure("fencing and resources need a running cluster", "leave out --no-start");
  }
  if (call.has("wait") && call.has("no-start")) return usage_failure("'--wait' cannot be combined with '--no-start'");
  if (call.has("stateless") && !has_resource) return usage_failure("'--stateless' needs '--vip' or '--service'");
  for (const auto& [option, needed] : {std::pair{"nic", "vip"},
                                       {"check-url", "service"},
                                       {"on-both", "service"},
                                       {"fence-host", "fence-map"},
                                       {"no-proof", "fence-map"}}) {
    if (call.has(option) && !call.has(needed)) return usage_failure(formatted("'--{}' needs '--{}'", option, needed));
  }
  if (const auto host = call.value("fence-host"); host && !net::parse_address(*host)) {
    return usage_failure(formatted("{} is not an IP address", cited(*host)), "--fence-host=192.168.122.1");
  }
  if (call.has("group") && !has_resource) shell.warn("--group has no effect without --vip or --service");
  return {};
}

/// The view of the named cluster if its set-up is complete; otherwise a view without nodes. A complete set-up is not
/// repeated, because that would start a node that was stopped on purpose, and object to a corosync.conf edited since.
Outcome<ClusterView> formed_cluster(Shell& shell, const Invocation& call) {
  const auto found = shell.view();
  if (!found && found.error().code != Exit::not_running && !call.has("dry-run")) return std::unexpected(found.error());
  if (!found) {
    const auto conf = setup::read_conf(shell.machine().corosync_conf().value_or(""));
    if (call.has("dry-run") && conf && !setup::cluster_of(*conf).empty()) {
      shell.warn(found.error().what + ", so these are the commands for an empty cluster", found.error().fix);
    }
    return ClusterView{};
  }
  const ClusterView& view = **found;
  const ClusterConfig& config = view.effective;
  const auto peer = std::ranges::find_if(config.nodes, [&](const Node& node) { return node.id != view.self; });
  if (peer == config.nodes.end()) return ClusterView{};
  const bool is_started = view.state.joined().size() == 2 && shell.machine().unit_enabled("duetd.service");
  if (!is_started && config.primitives.empty()) return ClusterView{};
  if (config.name == call.args[0] && peer->name == call.args[1]) {
    if (view.state.node(peer->id).membership != Membership::joined) {
      shell.warn(peer->name + " is not online, so nothing is checked there", "duet cluster start " + peer->name);
    }
    return view;
  }
  const Failure member{
      .code = Exit::dangerous,
      .what = formatted("this node is in cluster {} with {}", config.name, peer->name),
      .fix = formatted("to extend it, begin the command with: duet init {} {}", shell_word(config.name), peer->name)};
  DUET_TRY(judge(shell, call, {{Check::member, Weight::flaw, member}}));
  return ClusterView{};  // `cluster setup` then replaces the cluster
}

/// The device of --fence-map, unless the cluster has it.
std::optional<FenceDevice> missing_device(const Invocation& call, const ClusterConfig& config) {
  const auto map = call.value("fence-map");
  if (!map) return std::nullopt;
  const auto host = call.value("fence-host");
  FenceDevice asked{"vmfence", host ? "fence_virt" : "fence_xvm", {{"pcmk_host_map", *map}}, {}, {}};
  if (host) asked.parameters["ipaddr"] = *host;
  const auto is_asked = [&](const FenceDevice& known) {
    return known.agent == asked.agent && std::ranges::includes(known.parameters, asked.parameters);
  };
  return std::ranges::any_of(config.devices, is_asked) ? std::nullopt : std::optional{asked};
}

Outcome<void> check_new_device(Shell& shell, const Invocation& call, const ClusterView& formed) {
  const auto device = missing_device(call, formed.effective);
  if (!device) return {};
  const bool is_formed = !formed.effective.nodes.empty();
  const std::array nodes{is_formed ? formed.node_name : own_node_name(shell, call), call.args[1]};
  DUET_TRY(check_fence_map(shell, call, *device, nodes));
  return is_formed ? Outcome<void>{} : try_fence_map(shell, call, *device, nodes);
}

void add_fencing(std::vector<Words>& steps, const Invocation& call, const ClusterConfig& config) {
  const auto asked = missing_device(call, config);
  if (!asked) return;
  if (config.device(asked->id) == nullptr) steps.push_back({"stonith", "key", "distribute"});
  Words device{"stonith", "create", asked->id, asked->agent};
  for (const auto& [name, value] : asked->parameters) device.push_back(formatted("{}={}", name, value));
  device.insert(device.end(), {"notice=yes", "op", "monitor", "interval=30s"});
  if (call.has("no-proof")) device.emplace_back("--no-proof");
  steps.push_back(std::move(device));
}

/// The commands that come before the resources. `config` has no nodes if the cluster is yet to be formed.
std::vector<Words> forming_steps(Shell& shell, const Invocation& call, const ClusterConfig& config) {
  std::vector<Words> steps;
  const std::string& peer = call.args[1];
  if (config.nodes.empty()) {
    Words setup{"cluster", "setup", call.args[0], own_node_name(shell, call), peer, "--enable"};
    if (!call.has("no-start")) setup.insert(setup.end(), {"--start", "--wait=60"});
    steps.push_back(std::move(setup));
  }
  add_fencing(steps, call, config);
  Words pairing{"cluster", "auth", peer};
  if (const auto code = call.value("token")) pairing.push_back("--token=" + *code);
  if (!steps.empty() || call.has("token")) steps.insert(steps.begin(), std::move(pairing));
  return steps;
}

std::string command_line(const Words& words) {
  Words quoted;
  for (const auto& word : words) quoted.push_back(shell_word(word));
  return "duet " + join(quoted, " ") + "\n";
}

std::string command_lines(const std::vector<Words>& forming, const InitPlan& plan) {
  std::string text;
  for (const Words& step : forming) text += command_line(step);
  for (const InitStep& step : plan.steps) text += command_line(step.words);
  return text;
}

/// The errors of a step advise --skip-check, so the step inherits that option.
Outcome<Invocation> parse_step(const Invocation& call, Words words) {
  for (const auto& [name, value] : call.options) {
    if (name == "skip-check") words.push_back("--skip-check=" + value);
  }
  return parse(command_table(), words);
}

std::unexpected<Failure> resumable(Failure why) {
  why.detail.emplace_back("Completed steps are kept; run the same command again to continue.");
  return failure(std::move(why));
}

/// Leaves out what the nodes say of their progress, unless the step fails.
Outcome<Exit> run_tersely(Shell& shell, const Invocation& step) {
  Outcome<Exit> done = Exit::ok;
  const std::string said = shell.record([&] { done = step.command->run(shell, step); });
  for (const std::string_view line : split(said, '\n')) {
    if (!done || line.starts_with("Warning:") || line.starts_with("  Fix:")) shell.note(formatted("{}\n", line));
  }
  return done;
}

Outcome<Exit> run_forming(Shell& shell, const Invocation& call, const std::vector<Words>& steps) {
  for (const Words& words : steps) {
    const auto step = DUET_TRY(parse_step(call, words));
    // The pairing may ask for a password, and its line has the code.
    const bool is_pairing = step.words == "cluster auth";
    if (!is_pairing) shell.note(command_line(words));
    auto done = is_pairing || shell.verbose ? step.command->run(shell, step) : run_tersely(shell, step);
    if (done && !shell.verbose && step.words == "cluster setup")
      print_progress(shell, {"", "Cluster has been successfully set up."});
    shell.forget_view();
    if (!done && &words != &steps.front()) return resumable(done.error());
    if (!done || *done != Exit::ok) return done;
  }
  return Exit::ok;
}

/// The dry run of the first step after the pairing. Later steps cannot be tried, because they need its result.
Outcome<Exit> try_first_step(Shell& shell, const Invocation& call, const std::vector<Words>& steps) {
  if (steps.size() < 2) return Exit::ok;
  Words first = steps[1];
  first.emplace_back("--dry-run");
  Outcome<Exit> tried = Exit::ok;
  static_cast<void>(shell.record([&] { tried = run_forming(shell, call, {first}); }));  // init shows the command itself
  return tried;
}

/// The plan as one commit that has passed the client's checks.
Outcome<Change> checked_change(Shell& shell, const Invocation& call, const ClusterView& view, const InitPlan& plan) {
  std::vector<ConfigEdit> edits;
  for (const InitStep& step : plan.steps) {
    if (step.edit) {
      edits.push_back(*step.edit);
      continue;
    }
    const auto create = DUET_TRY(parse_step(call, step.words));
    const auto more = DUET_TRY(creation_edits(shell, create, edits));
    edits.append_range(more);
  }
  const auto after = apply_edits(view.effective, edits);
  if (!after) return failure(to_failure(after.error()));
  DUET_TRY(review_result(shell, call, view, *after));
  if (cluster_options(*after).maintenance_mode) {
    shell.warn("this takes effect when maintenance mode ends", "duet property set maintenance-mode=false");
  }
  return Change{.body = std::move(edits), .based_on = view.committed.position, .reviewed = true};
}

/// The call for submit(): without --wait, which init() handles, and without the pairing code, which may still be valid
/// when someone reads the history.
Invocation for_the_commit(Invocation call) {
  std::erase_if(call.options, [](const auto& option) { return option.first == "wait" || option.first == "token"; });
  call.typed = "init " + join(call.args, " ");
  for (const auto& [name, value] : call.options) {
    call.typed += " " + on_one_line(shell_word(formatted("--{}{}{}", name, value.empty() ? "" : "=", value)));
  }
  return call;
}

/// Says what the cluster lacks of the resources and what will follow, and commits that. Returns the plan.
Outcome<InitPlan> commit_resources(Shell& shell, const Invocation& call, Duration limit) {
  const auto view = shell.view();
  if (!view && !call.has("vip") && !call.has("service")) return InitPlan{};
  DUET_TRY(view);
  auto plan = plan_init(call, **view);
  if (plan) plan_files(shell, call, **view, *plan);
  if (!plan || plan->steps.empty()) return plan;
  shell.note("As one change:\n" + command_lines({}, *plan));
  auto change = DUET_TRY(checked_change(shell, call, **view, *plan));
  if (!(*view)->effective.primitives.empty())
    shell.note(preview_text(**view, foresee(**view, {.edits = std::get<std::vector<ConfigEdit>>(change.body)})));
  const ClusterView before = **view;
  DUET_TRY(submit(shell, call, change));
  if (plan->converted.empty()) return plan;
  DUET_TRY(await_second_instance(shell, plan->converted, before, limit));
  return plan;
}

bool lacks_fence_device(Shell& shell) {
  shell.forget_view();
  const auto view = shell.view();
  if (!view) return true;
  const ClusterConfig& config = (*view)->effective;
  return config.devices.empty() && cluster_options(config).stonith_enabled && !is_stateless_pair(config);
}

}  // namespace

Outcome<Exit> init(Shell& shell, const Invocation& call) {
  DUET_TRY(check_init_options(shell, call));
  const auto limit = DUET_TRY(wait_limit(call));
  const auto formed = DUET_TRY(formed_cluster(shell, call));
  DUET_TRY(check_new_device(shell, call, formed));
  const auto forming = forming_steps(shell, call, formed.effective);
  auto plan = plan_init(call, formed);
  if (!plan) return std::unexpected(plan.error());
  if (call.has("dry-run") && !formed.effective.nodes.empty()) {
    DUET_TRY(try_first_step(shell, call, forming));
    plan_files(shell, call, formed, *plan);
  }
  // Resources that the cluster would refuse are refused before the first step.
  if (!formed.effective.nodes.empty() && !plan->steps.empty() && (call.has("dry-run") || !forming.empty())) {
    auto change = DUET_TRY(checked_change(shell, call, formed, *plan));
    if (call.has("dry-run")) {
      shell.out(command_lines(forming, *plan));
      return submit(shell, call, change);
    }
  }
  if (call.has("dry-run")) return only_shown(shell, command_lines(forming, *plan));
  if (auto done = run_forming(shell, call, forming); !done || *done != Exit::ok) return done;
  plan = commit_resources(shell, for_the_commit(call), limit);
  if (!plan) return forming.empty() ? failure(plan.error()) : resumable(plan.error());
  if (forming.empty() && plan->steps.empty()) shell.note("unchanged\n");
  for (const std::string& note : plan->notes) shell.note(note + "\n");
  if (lacks_fence_device(shell)) {
    shell.warn("without a fence device only stateless services start",
               "add the device that suits your machines: duet help fencing");
    return Exit::ok;
  }
  if (!call.has("wait")) return Exit::ok;
  const Instant began = shell.machine().now();
  if (auto done = wait_for(shell, {.ids = plan->named}, limit); !done || !call.has("check-url")) return done;
  DUET_TRY(await_checks(shell, plan->named, limit - (shell.machine().now() - began)));
  return Exit::ok;
}

}  // namespace duet::cli
