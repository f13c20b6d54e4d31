// SPDX-License-Identifier: Apache-2.0
// The base scenarios, what goes wrong there, and the order of the combinations.
#include "tests/sim/enumerate.hpp"

#include <algorithm>
#include <array>
#include <numeric>
#include <utility>

#include "core/base/invariant.hpp"
#include "tests/checker/model.hpp"

namespace duet::sim {

namespace {

constexpr Duration begin = 62s;          // of what each base scenario is about: the cluster has just been set up
constexpr Duration follow_up = 20s;      // after a fault: a fenced node is back
constexpr std::uint64_t next_max = 128;  // steps of that time at which one more fault is tried
constexpr std::uint64_t share = 8;       // combinations in a row that differ in their last fault only

struct Base {
  const char* name;
  Duration length;
  std::vector<Fault> steps;
};

Fault command(const char* node, const char* words) {
  return Fault{"command", node, begin, 0ms, 0, words};
}

/// B1 both up, B2 both booting, B3 a node has just died, B4 a commit, B5 a standby, B6 a clean shutdown of one node.
std::vector<Base> bases() {
  return {{"B1", 1s, {}},
          {"B2", 9s, {Fault{"power-loss-both", "both", begin, 1s, 1, {}}}},
          {"B3", 9s, {Fault{"power-loss", "n1", begin, 60s, 1, {}}}},
          {"B4", 400ms, {command("n1", "update r2 7")}},
          {"B5", 2s, {command("n2", "standby n1")}},
          {"B6", 3s, {Fault{"stop-duetd", "n1", begin, 20s, 1, {}}}}};
}

/// A group of three.
Plan undisturbed(const Base& base) {
  Plan plan = *parse_plan("seed 21\nsmall\noption resources 3\noption group 1\noption safety_s 0\n");
  plan.faults = base.steps;
  return plan;
}

/// The core dozen of invariants.md section 7.
bool is_of_the_dozen(const FaultKind& kind) {
  static constexpr std::array<std::string_view, 12> dozen{"F01", "F02", "F05", "F06", "F09", "F12",
                                                          "F14", "F20", "F24", "F31", "F36", "F40"};
  return std::find(dozen.begin(), dozen.end(), kind.table) != dozen.end();
}

/// Every kind of fault once for each of its targets, with one usual length.
std::vector<Fault> faults(bool only_dozen) {
  std::vector<Fault> all;
  for (const FaultKind& kind : fault_kinds()) {
    if (!is_accident(kind) || (only_dozen && !is_of_the_dozen(kind))) continue;
    const Duration length = std::clamp(Duration{8s}, kind.shortest, kind.longest);
    std::vector<std::string> targets{std::string{kind.target}};
    if (kind.target == "node") targets = {"n1", "n2"};
    if (kind.target == "device") targets = {kind.name == "fence-partial" ? "d2" : "d1"};
    for (const std::string& target : targets) {
      all.push_back(
          Fault{std::string{kind.name}, target, 0ms, std::chrono::floor<std::chrono::milliseconds>(length), 0, {}});
    }
  }
  return all;
}

/// That long after the last fault all is repaired, and must become well.
Plan with(Plan plan, Fault fault, Duration at) {
  fault.at = at;
  fault.salt = static_cast<std::uint64_t>(at / 1ms);  // what it draws, which agent and which code, differs by the step
  if (fault.kind == "fence-partial") plan.options["topology"] = 4;  // the first supply is switched off, the second not
  plan.options["safety_s"] = (at + follow_up - 60s) / 1s + 1;
  plan.faults.push_back(std::move(fault));
  return plan;
}

/// A permutation of 0 .. count-1 whose neighbours are far from each other.
std::uint64_t scattered(std::uint64_t index, std::uint64_t count) {
  std::uint64_t stride = count * 5 / 8 + 1;
  while (std::gcd(stride, count) != 1) ++stride;
  return index % count * stride % count;
}

}  // namespace

Enumeration::Enumeration(std::size_t faults) : faults_{faults}, kinds_{sim::faults(faults > 2)}, branches_(faults - 1) {
  DUET_INVARIANT(faults >= 1 && faults <= 3);
  for (const Base& base : bases()) {
    bases_.push_back(undisturbed(base));
    courses_.push_back(course(bases_.back(), begin, begin + base.length + follow_up));
    for (const Step& step : courses_.back()) {
      if (step.at <= begin + base.length) firsts_.push_back({bases_.size() - 1, step.at});
    }
    if (base.steps.empty()) firsts_.push_back({bases_.size() - 1, begin});
  }
}

std::uint64_t Enumeration::size() const {
  return size(faults_);
}

std::uint64_t Enumeration::size(std::size_t faults) const {
  return faults == 1 ? firsts_.size() * kinds_.size() : size(faults - 1) * next_max * kinds_.size();
}

std::optional<Plan> Enumeration::plan(std::uint64_t number) {
  DUET_INVARIANT(number >= 1 && number <= size());
  return plan_of(faults_, number - 1);
}

/// Pass after pass over all branches: each time they get a few more of what can follow them.
std::optional<Plan> Enumeration::plan_of(std::size_t faults, std::uint64_t index) {
  if (faults == 1) {
    return with(bases_[first(index).base], kinds_[scattered(index, size(1)) % kinds_.size()], first(index).at);
  }
  const std::uint64_t branches = size(faults - 1);
  const std::uint64_t pass = index / share / branches;
  const Branch& before = branch(faults - 1, index / share % branches);
  const std::uint64_t all = before.next.size() * kinds_.size();
  const std::uint64_t own = pass * share + index % share;
  if (own >= all) return std::nullopt;
  const std::uint64_t chosen = scattered(before.index * share + own, all);
  return with(*before.plan, kinds_[chosen % kinds_.size()], before.next[chosen / kinds_.size()]);
}

const Enumeration::First& Enumeration::first(std::uint64_t index) const {
  return firsts_[scattered(index, size(1)) / kinds_.size()];
}

const Enumeration::Branch& Enumeration::branch(std::size_t faults, std::uint64_t index) {
  Branch& branch = branches_[faults - 1];
  if (branch.plan && branch.index == index) return branch;
  branch = Branch{index, plan_of(faults, index), {}, {}};
  if (!branch.plan) return branch;
  look_ahead(branch, faults, faults == 1 ? courses_[first(index).base] : branches_[faults - 2].course);
  return branch;
}

/// Visited states are left out: as long as all goes on as it would without the newest fault, one more finds what it
/// finds when the newest comes right before it, and that is a combination of its own.
void Enumeration::look_ahead(Branch& branch, std::size_t faults, const std::vector<Step>& before) const {
  const Fault& newest = branch.plan->faults.back();
  branch.course = course(*branch.plan, begin, newest.at + follow_up * (faults_ - faults));
  for (const Step& step : branch.course) {
    if (step.at <= newest.at || step.at > newest.at + follow_up) continue;
    const bool visited = std::find(before.begin(), before.end(), step) != before.end();
    // The cluster's state does not show how many steps remain until a delayed fault takes effect.
    if (branch.next.empty() || checker::is_delayed_fault(newest.kind) || !visited) branch.next.push_back(step.at);
  }
  DUET_INVARIANT(!branch.next.empty());
  if (branch.next.size() > next_max) branch.next.resize(next_max);
}

}  // namespace duet::sim
