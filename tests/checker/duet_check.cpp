// SPDX-License-Identifier: Apache-2.0
// duet-check FILE...: the simulator's checkers over what real nodes have traced. Exit status: 0 fine, 11 safety, 12
// liveness, 64 no trace.

#include <fstream>
#include <iostream>
#include <print>

#include "core/base/format.hpp"
#include "tests/checker/lab_trace.hpp"

namespace {

using namespace duet::checker;

constexpr int status_usage = 64;

int report(const Trace& trace) {
  std::string counts;
  int status = 0;
  for (const Judgement& checker : judge(trace)) {
    counts += duet::formatted(" {}={}", checker.id, checker.evaluations);
    for (const Violation& one : checker.violations) {
      std::print("{} at {:.3f}: {}\n", one.invariant, static_cast<double>(one.at.count()) / 1e9, one.text);
      if (status != status_safety) status = one.exit_status();
    }
  }
  std::print("{} events, evaluations:{}\n", trace.size(), counts);
  return status;
}

}  // namespace

int main(int argc, char** argv) {
  std::vector<Trace> files;
  for (int i = 1; i < argc; ++i) {
    std::ifstream file{argv[i]};
    auto trace = read_trace(file);
    if (!trace) {
      std::cerr << argv[i] << ": " << trace.error().what << ": " << trace.error().why << '\n';
      return status_usage;
    }
    files.push_back(std::move(*trace));
  }
  if (files.empty()) {
    std::cerr << "duet-check FILE...: what duetd, duet-execd and an observer wrote\n";
    return status_usage;
  }
  return report(merge_traces(files));
}
