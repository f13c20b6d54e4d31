// SPDX-License-Identifier: Apache-2.0
// Swarm options and faults from a seed, and the text form of a plan.
#include "tests/sim/plan.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <sstream>

#include "core/base/format.hpp"
#include "core/base/invariant.hpp"
#include "core/base/text.hpp"
#include "tests/sim/rng.hpp"
#include "tests/sim/versions.hpp"

namespace duet::sim {

namespace {

using std::chrono::duration_cast;
using std::chrono::milliseconds;

/// Options of the cluster: sizes, latencies and ways in which the parts behave all through a run.
void draw_options(Plan& plan, Rng& rng) {
  auto& o = plan.options;
  const bool fast = rng.chance(1, 3);
  o["token_ms"] = fast ? 1000 : 3000;
  o["consensus_ms"] = fast ? 1200 : 3600;
  o["detect_skew_ms"] = rng.chance(1, 3) ? rng.range(0, 2000) : 0;  // n2 notices a loss so much later (F40)
  o["resources"] = rng.range(1, 6);
  o["group"] = rng.chance(2, 3) ? 1 : 0;
  o["constraints"] = rng.range(0, 3);
  o["stickiness"] = rng.chance(1, 2) ? 100 : 0;
  o["topology"] = rng.range(1, 4);  // 1 one device for both, 2 one for each, 3 two levels, 4 two devices in one level
  o["serial_host"] = rng.range(0, 1);   // the host drops requests of nodes that are off meanwhile
  o["priority"] = rng.range(0, 1);      // resources carry priorities
  o["fence_ms"] = rng.range(30, 1000);  // time of one power action; off + status + status stay below F_max
  o["agent_ms"] = rng.chance(1, 4) ? rng.range(500, 3000) : rng.range(2, 200);
  o["disk_ms"] = rng.chance(1, 4) ? rng.range(10, 60) : rng.range(1, 8);
  o["net_us"] = rng.chance(1, 4) ? rng.range(2000, 20000) : rng.range(50, 1000);
  o["boot_ms"] = rng.range(2000, 20000);
  o["monitor_s"] = rng.range(5, 60);
  o["merge_left_joined"] = rng.range(0, 1);    // a quick return shows the node in `left` and `joined` of one change
  o["duplicates"] = rng.chance(1, 4) ? 1 : 0;  // some messages are delivered twice
  o["admin"] = rng.chance(2, 3) ? rng.range(1, 30) : 0;
  o["faults"] = rng.chance(1, 10) ? 0 : rng.range(1, 24);
  o["safety_s"] = rng.range(500, 900);
  o["virtual_s"] = 1800;
  Rng rules{plan.seed, "rules"};
  o["on_fail"] = rules.chance(1, 4) ? 1 : 0;    // operations with on-fail=fence, block, stop, ...
  o["managed"] = rules.chance(3, 4) ? 1 : 0;    // 0: the administrator uses maintenance and is-managed=false
  o["stonith"] = rules.chance(15, 16) ? 1 : 0;  // 0: stonith-enabled=false
}

std::string draw_target(std::string_view what, Rng& rng) {
  if (what == "node") return rng.chance(1, 2) ? "n1" : "n2";
  if (what == "device") return rng.chance(1, 2) ? "d1" : "d2";
  return std::string{what};
}

/// A length between the bounds; short ones are as likely as long ones (logarithmic by halving the range).
Duration draw_length(const FaultKind& kind, Rng& rng) {
  Duration longest = kind.longest;
  while (longest > 2 * kind.shortest && longest > 2ms && rng.chance(1, 2)) longest /= 2;
  return std::chrono::floor<milliseconds>(rng.between(kind.shortest, std::max(longest, kind.shortest)));
}

constexpr Duration safety_begin = 60s;

Duration safety_end(const Plan& plan) {
  return safety_begin + std::chrono::seconds{plan.option("safety_s")};
}

/// So many faults of the kinds that have a weight; half of the kinds do not exist in this run.
void draw_faults(Plan& plan, Rng& rng, std::int64_t count, std::uint32_t FaultKind::*weight) {
  std::vector<const FaultKind*> kinds;
  std::uint32_t total = 0;
  for (const FaultKind& kind : fault_kinds()) {
    if (kind.*weight == 0 || rng.chance(1, 2)) continue;
    kinds.push_back(&kind);
    total += kind.*weight;
  }
  const Duration end = safety_end(plan);
  const bool dense = rng.chance(1, 3);  // faults come in clusters: what one leaves behind meets the next
  Duration at = safety_begin;
  for (std::int64_t i = 0; i < count && total != 0; ++i) {
    std::uint64_t pick = rng.below(total);
    const FaultKind* kind = kinds.front();
    for (const FaultKind* each : kinds) {
      kind = each;
      if (pick < each->*weight) break;
      pick -= each->*weight;
    }
    at = dense && rng.chance(2, 3) ? at + rng.between(0ms, 12s) : rng.between(safety_begin, end);
    at = std::chrono::floor<milliseconds>(std::min(at, end));
    plan.faults.push_back(Fault{
        std::string{kind->name}, draw_target(kind->target, rng), at, draw_length(*kind, rng), rng.below(1000000), {}});
  }
}

/// Steps of the administrator, at any time.
void draw_steps(Plan& plan, Rng& rng, const char* kind, std::int64_t count) {
  for (std::int64_t i = 0; i < count; ++i) {
    const Duration when = std::chrono::floor<milliseconds>(rng.between(safety_begin, safety_end(plan)));
    plan.faults.push_back(Fault{kind, draw_target("node", rng), when, 0ms, rng.below(1000000), {}});
  }
}

/// In half of the runs the administrator changes more than resources and nodes.
void draw_changes(Plan& plan) {
  Rng rng{plan.seed, "changes"};
  plan.options["changes"] = rng.chance(1, 2) ? rng.range(1, 20) : 0;
  draw_steps(plan, rng, "change", plan.option("changes"));
}

/// What was added later is drawn from a stream of its own: earlier seeds keep their faults.
void draw_further(Plan& plan) {
  Rng rng{plan.seed, "further"};
  auto& o = plan.options;
  o["further"] = rng.chance(1, 2) ? rng.range(1, 8) : 0;
  o["words"] = rng.chance(1, 2) ? rng.range(1, 12) : 0;
  o["hints"] = rng.chance(3, 4) ? 1 : 0;   // 0: nobody tells duetd that a resource has died
  o["listed"] = rng.chance(1, 6) ? 1 : 0;  // fence devices without a map: asked for their machines
  o["forks"] = rng.chance(1, 12) ? 1 : 0;  // the administrator confirms from nodes that have missed changes
  o["rings"] = 1;    // 0: a new ring with the same members is no view, as when the older plans of the corpus were found
  o["salvage"] = 1;  // 0: nothing is saved of a damaged store
  o["clock"] = 0;    // 1: every reading of the wall clock is noise (S13)
  o["liveness"] = 1;  // 0: the run ends when all is well after the faults
  for (const char* name : {"clones", "notify", "permanent_scores", "migration", "dlm", "known_web"})
    o[name] = 0;  // see with_clones()
  // So many of the first resources are addresses of Duet's agent, which start and stop together in the group.
  Rng addresses{plan.seed, "addresses"};
  o["addresses"] = addresses.chance(1, 3) ? addresses.range(2, 4) : 0;
  o["stateless"] = o["service_net"] = o["paused_kernel_answers"] = 0;  // see with_stateless()
  o["turns"] = 0;                                                      // see with_turns()
  draw_faults(plan, rng, o["further"], &FaultKind::further);
  draw_steps(plan, rng, "word", o["words"]);
}

void draw_some(Plan& plan, const FaultKind& kind, Rng& rng) {
  for (std::int64_t i = rng.range(1, 3); i > 0; --i) {
    const Duration at = std::chrono::floor<milliseconds>(rng.between(safety_begin, safety_end(plan)));
    plan.faults.push_back(Fault{
        std::string{kind.name}, draw_target(kind.target, rng), at, draw_length(kind, rng), rng.below(1000000), {}});
  }
}

/// The newest kinds: each has a stream of its own, so that the next one changes no draw of any other.
void draw_newest(Plan& plan) {
  for (const FaultKind& kind : fault_kinds()) {
    if (kind.one_in == 0) continue;
    Rng rng{plan.seed, kind.name};
    if (rng.chance(1, kind.one_in)) draw_some(plan, kind, rng);
  }
}

const FaultKind& kind_named(std::string_view name) {
  return *std::ranges::find(fault_kinds(), name, &FaultKind::name);
}

/// In a quarter of the runs somebody works by hand, under maintenance.
void draw_handiwork(Plan& plan) {
  Rng rng{plan.seed, "by-hand"};
  if (rng.chance(1, 4)) draw_some(plan, kind_named("by-hand"), rng);
}

/// Each in a sixth of the runs, and once: two at a time would be a cut.
void draw_bad_paths(Plan& plan) {
  for (const char* name : {"flap-one-link", "lose-large"}) {
    Rng rng{plan.seed, name};
    if (!rng.chance(1, 6)) continue;
    const Duration at = std::chrono::floor<milliseconds>(rng.between(safety_begin, safety_end(plan)));
    plan.faults.push_back(Fault{name, "link", at, draw_length(kind_named(name), rng), rng.below(1000000), {}});
  }
}

/// In half of the runs the host tells that a machine has ended, and others say so, too.
void draw_notices(Plan& plan) {
  Rng rng{plan.seed, "host-notices"};
  plan.options["notices"] = rng.chance(1, 2) ? 1 : 0;
  draw_steps(plan, rng, "false-notice", plan.option("notices") * rng.range(0, 12));
}

/// What shortens a takeover: corosync's consensus, the query of the power state, and the proof of a common host.
void draw_shortcuts(Plan& plan) {
  Rng rng{plan.seed, "shortcuts"};
  plan.options["power_check"] = rng.chance(7, 8) ? 1 : 0;
  plan.options["host_proof"] = rng.chance(3, 4) ? plan.option("notices") : 0;
  if (rng.chance(2, 3)) plan.options["consensus_ms"] = 300;
  // 1: the host is no duet-virtd. 2: it also says "off" of running machines, which two supplies could not survive.
  const bool inexact = plan.option("notices") == 0 && rng.chance(1, 2);
  plan.options["inexact_off"] = inexact ? rng.range(1, plan.option("topology") == 4 ? 1 : 2) : 0;
}

/// In a quarter of the runs the administrator replaces the fence key.
void draw_key_changes(Plan& plan) {
  Rng rng{plan.seed, "rotate-key"};
  if (rng.chance(1, 4)) draw_steps(plan, rng, "rotate-key", rng.range(3, 12));
}

/// In an eighth of the runs each node begins with any minor from the floor to a made-up next one. Most of the older
/// nodes are upgraded.
void draw_versions(Plan& plan) {
  Rng rng{plan.seed, "versions"};
  const bool mixed = rng.chance(1, 8);
  for (const char* name : {"minor_n1", "minor_n2"})
    plan.options[name] = mixed ? rng.range(oldest_minor, made_up_minor) : stream_minor;
  if (!mixed) return;
  for (const char* node : {"n1", "n2"}) {
    if (rng.chance(1, 4)) continue;
    draw_steps(plan, rng, "upgrade", 1);
    plan.faults.back().target = node;
  }
  draw_steps(plan, rng, "newer-feature", rng.range(1, 4));
}

/// What only some pairs have, and the faults that belong to it.
void draw_equipment(Plan& plan) {
  Rng rng{plan.seed, "equipment"};
  auto& o = plan.options;
  const auto one_in = [&](std::uint64_t runs) { return rng.chance(1, runs); };
  o["sbd"] = one_in(2) && plan.option("topology") == 3 ? 1 : 0;
  o["fitness"] = one_in(4) ? 1 : plan.option("sbd");
  o["lone_start"] = one_in(5) ? 1 : 0;
  o["vote_ms"] = one_in(8) ? rng.range(100, 15000) : 0;  // so long a quorum device takes to vote
  o["survivor"] = 0;  // for plans that are written by hand: this node must run everything when the faults end
  if (plan.option("fitness") != 0) draw_some(plan, kind_named("run-full"), rng);
  for (const char* name : {"sbd-ends", "sbd-disks"}) {
    if (one_in(2) && plan.option("sbd") != 0) draw_some(plan, kind_named(name), rng);
  }
  // A host's pause would stop the watchdog too, which sbd cannot make up for.
  if (one_in(4) && plan.option("sbd") == 0) draw_some(plan, kind_named("job-pause"), rng);
  o["second_expiry"] = one_in(2) ? plan.option("sbd") : 0;  // the watchdogs reset only then
}

/// In half of the runs the fence agents repeat their requests. In half of those a switch fails, so that the nodes reach
/// neither each other nor a device; its ports return within seconds of each other.
void draw_switch_outage(Plan& plan) {
  constexpr Duration longest = 60s;
  Rng rng{plan.seed, "switch-outage"};
  plan.options["agent_retries"] = rng.range(0, 1);
  if (plan.option("agent_retries") == 0 || rng.chance(1, 2)) return;
  const Duration at = std::chrono::floor<milliseconds>(rng.between(safety_begin, safety_end(plan) - 2 * longest));
  const Duration length = rng.between(3s, rng.chance(1, 2) ? 15s : longest);
  const auto cut = [&](const char* kind, const char* target, Duration later) {
    const Duration lasts = std::chrono::floor<milliseconds>(length + rng.between(0ms, later));
    plan.faults.push_back(Fault{kind, target, at, lasts, rng.below(1000000), {}});
  };
  cut("cut-link", "link", 3s);
  for (const char* node : {"n1", "n2"}) cut("fence-net-cut", node, 1s);
}

/// Few cuts meet a device that fails, so retries and later levels would hardly ever race. In a third of the runs one
/// does, and something else happens to a node at about that time.
void draw_troubled_split(Plan& plan) {
  constexpr Duration lasts = 60s;
  constexpr Duration lead = 10s;
  Rng rng{plan.seed, "troubled-split"};
  if (!rng.chance(1, 3)) return;
  const auto add = [&](const char* kind, const std::string& target, Duration at, Duration shortest, Duration longest) {
    const Duration length = std::chrono::floor<milliseconds>(rng.between(shortest, longest));
    plan.faults.push_back(Fault{kind, target, std::chrono::floor<milliseconds>(at), length, rng.below(1000000), {}});
  };
  const Duration cut = rng.between(safety_begin + lead, safety_end(plan) - lasts);
  add("cut-link", "link", cut, lasts / 2, lasts);
  const char* failure = rng.chance(3, 4) ? "fence-fail" : "fence-host-down";
  add(failure, "d1", cut - lead, lead, lasts - lead);
  if (rng.chance(1, 2)) add(failure, "d2", cut - lead, lead, lasts - lead);
  const std::array troubles{"kill-execd", "kill-duetd", "stop-duetd", "break-cpg",
                            plan.option("sbd") != 0 ? "sbd-ends" : "job-pause"};
  const char* trouble = troubles.at(rng.below(troubles.size()));
  const std::string node = draw_target("node", rng);
  add(trouble, node, cut + rng.between(-lead, 2 * lead), 200ms, 15s);
}

/// In an eighth of the runs a power-off takes longer than the default delay allows, and an administrator's fencing
/// shows that. One cut falls about when the fenced node returns and the nodes agree on a delay, and another later.
void draw_slow_device(Plan& plan) {
  Rng rng{plan.seed, "slow-device"};
  const std::int64_t supplies = plan.option("topology") == 4 ? 2 : 1;
  plan.options["slow_off_ms"] = rng.chance(1, 8) ? rng.range(2500, 12000) / supplies : 0;
  if (plan.option("slow_off_ms") == 0) return;
  const auto cut = [&](Duration at) {
    const Duration length = std::chrono::floor<milliseconds>(rng.between(5s, 60s));
    plan.faults.push_back(Fault{"cut-link", "link", std::chrono::floor<milliseconds>(at), length, 0, {}});
  };
  const bool first = rng.chance(1, 2);
  plan.faults.push_back(Fault{"command", first ? "n1" : "n2", safety_begin, 0ms, 0, first ? "fence n2" : "fence n1"});
  const Duration back =
      safety_begin + supplies * (plan.ms("slow_off_ms") + 3 * plan.ms("fence_ms")) + plan.ms("boot_ms");
  if (rng.chance(1, 2)) cut(std::min(back + rng.between(0s, 5s), safety_end(plan)));
  cut(rng.between(safety_begin, safety_end(plan)));
}

/// In a third of the runs a node reboots while the duetd of its peer is stopped. In half of those that duetd starts at
/// about the time of the question for its farewell, and either daemon or the link may fail then.
void draw_stopped_peer(Plan& plan) {
  constexpr Duration lasts = 60s;
  Rng rng{plan.seed, "stopped-peer"};
  // How long the answer of the peer's duet-admind takes; 0: it is too old to have one.
  plan.options["admind_ms"] = rng.chance(1, 8) ? 0 : rng.range(1, rng.chance(1, 2) ? 20 : 4000);
  plan.options["admind_lossy"] = rng.chance(1, 3) ? 1 : 0;  // 1: questions get lost, and answers come up to 7 s later
  if (!rng.chance(1, 3)) return;
  const auto add = [&](const char* kind, const std::string& target, Duration at, Duration length) {
    plan.faults.push_back(Fault{kind,
                                target,
                                std::chrono::floor<milliseconds>(at),
                                std::chrono::floor<milliseconds>(length),
                                rng.below(1000000),
                                {}});
  };
  const std::string stopped = draw_target("node", rng);
  const Duration stop = rng.between(safety_begin, safety_end(plan) - lasts);
  const Duration reboot = stop + rng.between(0s, 15s);
  const Duration up = reboot + rng.between(300ms, 2500ms);
  const auto near_question = [&] { return up + rng.between(0s, 8s); };
  add("stop-duetd", stopped, stop, rng.chance(1, 2) ? lasts : std::max<Duration>(1s, near_question() - stop));
  add("reboot", stopped == "n1" ? "n2" : "n1", reboot, up - reboot);
  if (rng.chance(1, 3)) add("cut-link", "link", near_question(), lasts / 2);
  const std::string troubled = draw_target("node", rng);
  if (rng.chance(1, 3)) add("kill-duetd", troubled, near_question(), 2s);
  if (rng.chance(1, 4)) add("disk-slow", troubled, up, 15s);
}

const FaultKind& any_accident(Rng& rng) {
  for (;;) {
    const FaultKind& kind = fault_kinds()[rng.below(fault_kinds().size())];
    if (is_accident(kind)) return kind;
  }
}

/// A join takes a moment, and few faults fall into it by chance. In a third of the runs one node or both boot to slow
/// probes, and accidents follow closely; a third of them are cuts.
void draw_slow_join(Plan& plan) {
  constexpr Duration lasts = 40s;  // from the boot on: time for a fencing, and for the join after it
  constexpr Duration outage = 1s;
  Rng rng{plan.seed, "slow-join"};
  if (!rng.chance(1, 3)) return;
  const auto add = [&](std::string_view kind, std::string_view what, Duration at, Duration length) {
    const std::string target = draw_target(what, rng);
    plan.faults.push_back(
        Fault{std::string{kind}, target, std::chrono::floor<milliseconds>(at), length, rng.below(1000000), {}});
  };
  const Duration down = outage + plan.ms("boot_ms");
  const Duration up = rng.between(safety_begin + down, safety_end(plan) - lasts);
  const bool both = rng.chance(1, 2);
  add(both ? "power-loss-both" : "power-loss", both ? "both" : "node", up - down, outage);
  for (const char* node : {"n1", "n2"}) add("probe-slow", node, up, lasts);
  for (std::int64_t i = rng.range(1, 6); i > 0; --i) {
    const Duration within = rng.chance(1, 2) ? lasts / 4 : lasts;
    const Duration at = up + rng.between(0ms, within);
    const FaultKind& kind = rng.chance(1, 3) ? kind_named("cut-link") : any_accident(rng);
    add(kind.name, kind.target, at, std::min(draw_length(kind, rng), lasts));
  }
}

Plan in_order(Plan plan) {
  std::ranges::stable_sort(plan.faults, {}, &Fault::at);
  return plan;
}

/// All but what needs its own pace.
Plan draw_scattered(std::uint64_t seed) {
  Plan plan;
  plan.seed = seed;
  Rng options{seed, "options"};
  draw_options(plan, options);
  Rng faults{seed, "faults"};
  draw_faults(plan, faults, plan.option("faults"), &FaultKind::weight);
  draw_steps(plan, faults, "admin", plan.option("admin"));
  draw_changes(plan);
  draw_further(plan);
  draw_newest(plan);
  draw_notices(plan);
  draw_shortcuts(plan);
  draw_key_changes(plan);
  draw_handiwork(plan);
  draw_versions(plan);
  draw_bad_paths(plan);
  draw_equipment(plan);
  draw_switch_outage(plan);
  return in_order(std::move(plan));
}

void switch_further_off(Plan& plan) {
  for (const char* name : {"further", "words", "listed", "forks", "notices", "salvage", "power_check", "host_proof"}) {
    plan.options[name] = 0;
  }
  for (const char* name : {"sbd", "fitness", "lone_start", "vote_ms", "agent_retries"}) plan.options[name] = 0;
  plan.options["slow_off_ms"] = plan.options["second_expiry"] = 0;
  plan.options["admind_ms"] = plan.options["admind_lossy"] = 0;
  plan.options["hints"] = 1;
  plan.options["minor_n1"] = plan.options["minor_n2"] = stream_minor;
  plan.options["inexact_off"] = plan.options["addresses"] = 0;
  plan.options["consensus_ms"] = plan.option("token_ms") * 6 / 5;  // corosync's default
}

/// One resource, one device for both nodes, quick machines; only latencies are left to chance. Ends when all is well
/// again after the faults.
const std::map<std::string, std::int64_t>& small_cluster() {
  static const std::map<std::string, std::int64_t> options{
      {"resources", 1},  {"group", 0},     {"constraints", 0},     {"stickiness", 100}, {"topology", 1},
      {"priority", 0},   {"on_fail", 0},   {"managed", 1},         {"stonith", 1},      {"token_ms", 1000},
      {"duplicates", 0}, {"disk_ms", 5},   {"consensus_ms", 1200}, {"agent_ms", 50},    {"net_us", 300},
      {"fence_ms", 100}, {"safety_s", 75}, {"detect_skew_ms", 0},  {"boot_ms", 2000},   {"liveness", 0}};
  return options;
}

std::string seconds_text(Duration duration) {
  const auto ms = duration_cast<milliseconds>(duration).count();
  return formatted("{}.{:03}s", ms / 1000, ms % 1000);
}

template <class Number>
bool parse_number(std::string_view text, Number& number) {
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  return error == std::errc{} && end == text.data() + text.size();
}

/// "12.345s" with exactly three decimals, as seconds_text() writes it.
bool parse_seconds(std::string_view text, Duration& duration) {
  const auto dot = text.find('.');
  std::int64_t whole = 0;
  std::int64_t milli = 0;
  if (dot == std::string_view::npos || text.size() != dot + 5 || text.back() != 's') return false;
  if (!parse_number(text.substr(0, dot), whole) || !parse_number(text.substr(dot + 1, 3), milli)) return false;
  duration = milliseconds{whole * 1000 + milli};
  return true;
}

bool parse_fault(std::istringstream& words, Plan& plan) {
  Fault fault;
  std::string at;
  std::string length;
  if (!(words >> at >> fault.kind >> fault.target >> length >> fault.salt)) return false;
  const auto known = [&](const FaultKind& kind) { return kind.name == fault.kind; };
  if (std::none_of(fault_kinds().begin(), fault_kinds().end(), known)) return false;
  if (!parse_seconds(at, fault.at) || !parse_seconds(length, fault.length)) return false;
  for (std::string word; words >> word;) fault.words += (fault.words.empty() ? "" : " ") + word;
  if ((fault.kind == "command") == fault.words.empty()) return false;
  plan.faults.push_back(std::move(fault));
  return true;
}

bool parse_line(const std::string& line, Plan& plan) {
  std::istringstream words{line};
  std::string word;
  if (!(words >> word) || word.front() == '#') return true;
  if (word == "seed") {
    std::uint64_t seed = 0;
    if (!(words >> seed)) return false;
    plan = draw_plan(seed);
    plan.faults.clear();
    switch_further_off(plan);
    return true;
  }
  if (word == "small" && !plan.options.empty()) {
    for (const auto& [name, value] : small_cluster()) plan.options[name] = value;
    return true;
  }
  if (word == "option") {
    std::string name;
    std::int64_t value = 0;
    if (!(words >> name >> value) || !plan.options.contains(name)) return false;
    plan.options[name] = value;
    return true;
  }
  return word == "fault" && parse_fault(words, plan);
}

}  // namespace

std::int64_t Plan::option(std::string_view name) const {
  const auto found = options.find(std::string{name});
  DUET_INVARIANT(found != options.end());
  return found->second;
}

const std::vector<FaultKind>& fault_kinds() {
  static const std::vector<FaultKind> kinds{
      {"power-loss", "F01", "node", 1s, 200s, 3},
      {"power-loss-both", "F02", "both", 1s, 30s, 1},
      {"reboot", "F03", "node", 300ms, 2500ms, 2},
      {"freeze", "F04", "node", 1ms, 600s, 3},
      {"cut-link", "F05", "link", 10ms, 400s, 4},
      {"cut-one-way", "F06", "node", 10ms, 120s, 2},
      {"flap", "F08", "link", 2s, 40s, 1},
      {"kill-duetd", "F14", "node", 200ms, 2s, 4},
      {"stop-duetd", "F14", "node", 1s, 60s, 2},
      {"kill-corosync", "F17", "node", 300ms, 60s, 2},
      {"stop-corosync", "F17", "node", 300ms, 60s, 1},
      {"break-cpg", "F17", "node", 10ms, 3s, 2},
      {"crash-mid-step", "F20", "node", 200ms, 2s, 3},
      {"power-mid-step", "F20", "node", 1s, 60s, 2},
      {"kill-execd", "F21", "node", 100ms, 3s, 2},
      {"kill-agent", "F21", "node", 1s, 30s, 2},
      {"agent-fail", "F22", "node", 1s, 120s, 3},
      {"agent-hang", "F23", "node", 1s, 60s, 2},
      {"stop-fail", "F24", "node", 5s, 120s, 3},
      {"resource-dies", "F22", "node", 1ms, 1ms, 3},
      {"probe-slow", "F30", "node", 1s, 60s, 1},
      {"probe-fail", "F30", "node", 1s, 60s, 1},
      {"duplicate", "F10", "link", 1s, 60s, 2},
      {"fence-fail", "F31", "device", 1s, 120s, 2},
      {"fence-hang", "F32", "device", 1s, 120s, 2},
      {"fence-slow", "F32", "device", 1s, 120s, 2},
      {"fence-done-but-failed", "F33", "device", 1s, 120s, 2},
      {"fence-partial", "F34", "device", 1s, 120s, 1},
      {"fence-host-down", "F36", "device", 1s, 300s, 2},
      {"fence-net-cut", "F36", "node", 1s, 300s, 2},
      {"fence-race", "F40", "link", 8s, 60s, 2},
      {"heal-in-delay", "F41", "link", 2s, 12s, 2},
      {"disk-slow", "F45", "node", 1s, 30s, 1},
      {"disk-full", "F44", "node", 1s, 30s, 1},
      {"fence-lies", "F35", "device", 1s, 120s, 0, 1},
      {"stall-duetd", "F15", "node", 100ms, 120s, 0, 3},
      {"stall-corosync", "F18", "node", 500ms, 60s, 0, 3},
      {"slow-net", "F11", "link", 1s, 60s, 0, 3},
      {"blind-monitor", "F29", "node", 5s, 120s, 0, 2},
      {"clock-step", "F42", "node", 0ms, 0ms, 0, 2},
      {"disk-damage", "F47", "node", 200ms, 20s, 0, 2},
      {"shutdown", "F59", "node", 1s, 120s, 0, 3},
      {"link-down", "F07", "link", 50ms, 700ms, 0, 0, 8},
      {"packet-loss", "F09", "link", 1s, 60s, 0, 0, 8},
      {"damage-messages", "F12", "link", 1s, 20s, 0, 0, 12},
      {"narrow-link", "F13", "link", 5s, 120s, 0, 0, 8},
      {"crash-loop", "F16", "node", 10s, 300s, 0, 0, 12},
      {"kill-daemons", "F27", "node", 200ms, 2s, 0, 0, 12},
      {"fence-host-dies", "F37", "device", 100ms, 5s, 0, 0, 8},
      {"clock-strobe", "F43", "node", 4ms, 262s, 0, 0, 12},
      {"disk-broken", "F45", "node", 1s, 30s, 0, 0, 8},
      {"power-mid-write", "F46", "node", 1s, 60s, 0, 0, 8},
      {"memory-short", "F48", "node", 5s, 60s, 0, 0, 12},
      {"no-processes", "F49", "node", 1s, 30s, 0, 0, 12},
      {"busy", "F50", "node", 10s, 600s, 0, 0, 8},
      {"conflict", "F53", "link", 5s, 60s, 0, 0, 8},
      {"next-version", "F54", "node", 2s, 120s, 0, 0, 12},
      {"agent-broken", "F24", "both", 60s, 600s, 0, 0, 6},
      {"flap-one-link", "F07", "link", 5s, 60s, 0},
      {"lose-large", "F09", "link", 10s, 120s, 0},
      {"job-pause", "F04", "node", 1s, 60s, 0},
      {"run-full", "F44", "node", 1s, 120s, 0},
      {"sbd-ends", "F31", "node", 5s, 200s, 0},
      {"sbd-disks", "F45", "node", 1s, 60s, 0},
      {"false-notice", "F39", "node", 0ms, 0ms, 0},
      {"rotate-key", "F55", "node", 0ms, 0ms, 0},
      {"upgrade", "F54", "node", 0ms, 0ms, 0},
      {"newer-feature", "F54", "node", 0ms, 0ms, 0},
      {"by-hand", "F52", "node", 2s, 30s, 0},
      {"admin", "F52", "node", 0ms, 0ms, 0},
      {"change", "F52", "node", 0ms, 0ms, 0},
      {"word", "F52", "node", 0ms, 0ms, 0},
      {"turns-lost", "F36", "node", 1s, 30s, 0},    // drawn only by with_turns()
      {"below-floor", "F54", "node", 0ms, 0ms, 0},  // never drawn: a release that is too old, until its upgrade
      {"command", "F52", "node", 0ms, 0ms, 0},      // never drawn: written into plans by hand, with its words
      {"canary", "", "node", 0ms, 0ms, 0},          // never drawn: a mistake that the checkers must find
  };
  return kinds;
}

bool is_accident(const FaultKind& kind) {
  return kind.weight != 0 || kind.further != 0 || kind.one_in != 0;
}

bool is_drawn(const FaultKind& kind) {
  return kind.name != "below-floor" && kind.name != "command" && kind.name != "canary" && kind.name != "turns-lost";
}

Plan draw_plan(std::uint64_t seed) {
  Plan plan = draw_scattered(seed);
  draw_slow_join(plan);
  draw_troubled_split(plan);
  draw_slow_device(plan);
  draw_stopped_peer(plan);
  return in_order(std::move(plan));
}

Plan draw_storm(std::uint64_t seed) {
  constexpr int denser = 6;
  constexpr Duration long_enough = 15s;  // to be noticed and fenced
  Plan plan = draw_scattered(seed);
  for (Fault& fault : plan.faults) {
    fault.at = safety_begin + std::chrono::floor<milliseconds>((fault.at - safety_begin) / denser);
    if (fault.length <= long_enough) continue;
    fault.length = long_enough + std::chrono::floor<milliseconds>((fault.length - long_enough) / denser);
  }
  plan.options["safety_s"] = plan.option("safety_s") / denser + 1;
  plan.options["liveness"] = 0;
  draw_slow_join(plan);
  draw_troubled_split(plan);
  draw_slow_device(plan);
  draw_stopped_peer(plan);
  return in_order(std::move(plan));
}

namespace {

/// The steps that the manual asks for, timed to meet a fault. Without the first one, the removal is refused unless a
/// fault has stopped an instance.
void draw_clone_removal(Plan& plan) {
  Rng rng{plan.seed, "clone removal"};
  if (plan.faults.empty() || !rng.chance(1, 3)) return;
  const Duration end = safety_begin + std::chrono::seconds{plan.option("safety_s")};
  Duration at = std::max<Duration>(safety_begin, plan.faults[rng.below(plan.faults.size())].at - 10s);
  const auto say = [&](const char* words) {
    at += std::chrono::floor<milliseconds>(rng.between(1ms, 10s));
    if (at < end) plan.faults.push_back({"command", formatted("n{}", rng.range(1, 2)), at, 0ms, 0, words});
  };
  const bool promotable = rng.chance(1, 2);
  if (rng.chance(3, 4)) say(promotable ? "disable db" : "meta web-clone clone-max 1");
  for (int tries = 0; tries < 3; ++tries) say(promotable ? "unclone db-clone" : "unclone web-clone");
  if (promotable) say("enable db");
}

}  // namespace

Plan with_clones(Plan plan) {
  Rng rng{plan.seed, "clones"};
  plan.options["clones"] = 1;
  plan.options["notify"] = rng.range(0, 1);
  plan.options["permanent_scores"] = rng.range(0, 1);
  plan.options["migration"] = rng.range(0, 1);
  plan.options["known_web"] = Rng{plan.seed, "known-web"}.range(0, 1);  // 1: `web` may restart without a fencing (S1c)
  plan.options["resources"] = std::min<std::int64_t>(plan.option("resources"), 2);
  draw_clone_removal(plan);
  if (plan.option("migration") == 0) return in_order(std::move(plan));
  // Few faults would hit a migration by chance.
  for (const Fault& fault : std::vector{plan.faults}) {
    const Duration lead = std::chrono::floor<milliseconds>(rng.between(1ms, plan.ms("agent_ms") * 2));
    if (fault.at - lead < safety_begin) continue;
    const auto resource = rng.range(1, plan.option("resources"));  // compilers differ in the order of arguments
    const std::string words = formatted("move r{} n{}", resource, rng.range(1, 2));
    plan.faults.push_back({"command", formatted("n{}", rng.range(1, 2)), fault.at - lead, 0ms, 0, words});
  }
  return in_order(std::move(plan));
}

std::string to_text(const Plan& plan) {
  std::string text = formatted("# duet-sim plan: fault TIME KIND TARGET LENGTH SALT [WORDS]\nseed {}\n", plan.seed);
  for (const auto& [name, value] : plan.options) text += formatted("option {} {}\n", name, value);
  for (const Fault& fault : plan.faults) {
    text += formatted("fault {} {} {} {} {}{}{}\n", seconds_text(fault.at), fault.kind, fault.target,
                      seconds_text(fault.length), fault.salt, fault.words.empty() ? "" : " ", fault.words);
  }
  return text;
}

Result<Plan> parse_plan(std::string_view text) {
  Plan plan;
  std::istringstream lines{std::string{text}};
  std::string line;
  while (std::getline(lines, line)) {
    if (!parse_line(line, plan)) return fail(Errc::invalid_argument, formatted("plan: cannot read \"{}\"", line));
  }
  if (plan.options.empty()) return fail(Errc::invalid_argument, "plan: it has no line \"seed N\"");
  return plan;
}

Plan with_stateless(Plan plan) {
  Rng rng{plan.seed, "stateless"};
  if (rng.chance(1, 3)) plan = with_clones(std::move(plan));
  plan.options["stateless"] = rng.range(1, 3);
  plan.options["service_net"] = rng.range(0, 2);
  plan.options["resources"] = std::min<std::int64_t>(plan.option("resources"), 2);
  // Losses that no device can answer, at some of which the service is moving or a duetd restarts.
  for (std::int64_t i = rng.range(1, 3); i > 0; --i) {
    const auto add = [&](const char* kind, std::string target, Duration at, Duration length, std::string words = {}) {
      plan.faults.push_back({kind, std::move(target), std::chrono::floor<milliseconds>(at),
                             std::chrono::floor<milliseconds>(length), rng.below(1000000), std::move(words)});
    };
    const Duration at = rng.between(safety_begin + 5s, safety_end(plan) - 60s);
    const Duration length = rng.between(3s, 40s);
    const bool dies = rng.chance(1, 4);
    add(dies ? "power-loss" : "cut-link", dies ? draw_target("node", rng) : "link", at, length);
    for (const char* node : {"n1", "n2"}) add("fence-net-cut", node, at, length + rng.between(0ms, 15s));
    const std::string node = draw_target("node", rng);
    if (rng.chance(1, 3)) add("command", node, at - rng.between(1ms, plan.ms("agent_ms") * 3), 0ms, "move s " + node);
    if (rng.chance(1, 3)) add("kill-duetd", node, at + rng.between(0ms, length), 200ms);
    if (rng.chance(1, 3)) add("resource-dies", node, at + rng.between(0ms, length), 1ms);
  }
  Rng more{plan.seed, "stateless network"};
  if (more.chance(2, 5)) plan.options["service_net"] = more.range(3, 4);
  plan.options["paused_kernel_answers"] = more.range(0, 1);
  // A node that boots alone, beside a peer that is off or cut off, and a freeze that no device ends.
  const Duration at = std::chrono::floor<milliseconds>(more.between(safety_begin + 5s, safety_end(plan) - 60s));
  const std::string node = draw_target("node", more);
  const auto add = [&](const char* kind, const std::string& target, Duration length) {
    plan.faults.push_back({kind, target, at, length, more.below(1000000), {}});
  };
  const std::int64_t kind = more.range(0, 3);
  if (kind == 1 || kind == 2) add("power-loss", node, 2s);
  if (kind == 1) add("power-loss", node == "n1" ? "n2" : "n1", 40s);
  if (kind == 2) add("cut-link", "link", 40s);
  if (kind == 3) add("freeze", node, 40s);
  for (const char* each : {"n1", "n2"}) {
    if (kind != 0) add("fence-net-cut", each, 45s);
  }
  return in_order(std::move(plan));
}

Plan with_turns(Plan plan) {
  Rng rng{plan.seed, "turns"};
  if (rng.chance(1, 4)) plan = with_clones(std::move(plan));
  plan.options["turns"] = rng.chance(1, 8) ? 3 : rng.range(1, 2);
  plan.options["stonith"] = 1;
  if (rng.chance(3, 4)) plan.options["serial_host"] = 0;
  // Losses at which something happens to the turn, to its host, or to a node that holds it.
  for (std::int64_t i = rng.range(2, 5); i > 0; --i) {
    const Duration at = rng.between(safety_begin + 20s, safety_end(plan) - 60s);
    const Duration loss = at + plan.ms("token_ms") + plan.ms("consensus_ms");
    const auto add = [&](const char* kind, const char* target, Duration begin, Duration length) {
      plan.faults.push_back({kind,
                             draw_target(target, rng),
                             std::chrono::floor<milliseconds>(begin),
                             std::chrono::floor<milliseconds>(length),
                             rng.below(1000000),
                             {}});
    };
    const bool freezes = rng.chance(1, 5);
    add(freezes ? "freeze" : "cut-link", freezes ? "node" : "link", at, rng.between(3s, 60s));
    const auto near_loss = [&] { return rng.between(at, loss + 2s); };
    if (rng.chance(1, 2)) add("turns-lost", "node", rng.between(at - 14s, loss), rng.between(1s, 30s));
    if (rng.chance(1, 5)) add("fence-net-cut", "node", near_loss(), rng.between(1s, 20s));
    if (rng.chance(1, 5)) add("fence-host-dies", "device", near_loss(), rng.between(100ms, 1s));
    if (rng.chance(1, 5))
      add("job-pause", "node", near_loss(), rng.between(20ms, 1s));  // every other one is a migration
    if (rng.chance(1, 5)) add("kill-duetd", "node", near_loss(), 200ms);
    if (rng.chance(1, 8)) add("stall-duetd", "node", near_loss(), rng.between(100ms, 4s));
    if (rng.chance(1, 8)) add("stop-fail", "node", at - 5s, 10s);
  }
  return in_order(std::move(plan));
}

Plan with_dlm(Plan plan) {
  Rng rng{plan.seed, "dlm"};
  plan.options["clones"] = plan.options["dlm"] = plan.options["resources"] = 1;
  plan.options["stonith"] = 1;
  plan.options["forks"] = 0;
  // With these faults a node that runs can count as off, or DLM can run outside the cluster (O1 to O3).
  constexpr auto outside = std::to_array<std::string_view>({"fence-lies", "by-hand", "blind-monitor"});
  std::erase_if(plan.faults, [&](const Fault& fault) { return std::ranges::count(outside, fault.kind) > 0; });
  // Splits that heal before either node can fence.
  for (std::int64_t i = rng.range(1, 3); i > 0; --i) {
    const Duration at = std::chrono::floor<milliseconds>(rng.between(safety_begin, safety_end(plan) - 60s));
    const Duration length = std::chrono::floor<milliseconds>(rng.between(3s, 20s));
    plan.faults.push_back(Fault{"cut-link", "link", at, length, rng.below(1000000), {}});
    for (const char* node : {"n1", "n2"}) {
      const Duration longer = std::chrono::floor<milliseconds>(length + rng.between(0ms, 15s));
      plan.faults.push_back(Fault{"fence-net-cut", node, at, longer, rng.below(1000000), {}});
    }
  }
  return in_order(std::move(plan));
}

}  // namespace duet::sim
