// SPDX-License-Identifier: Apache-2.0
// What a check or the forecast has found against a command. Neither reads an option: judge() applies those.
#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "cli/words/failure.hpp"

namespace duet::cli {

/// The id of an objection. guard.cpp has the names for --skip-check.
enum class Check : std::uint8_t {
  address,
  advice,  ///< of a warning that belongs to no check; it has no name, because it refuses nothing
  agent,
  confirmation,  ///< of a question; it has no name, because --yes answers it
  constraint,    ///< an edited line of a file would leave its old constraint in force
  device,        ///< the settings of a fence device
  dlm,
  last_device,
  member,  ///< the machine still belongs to a cluster
  outage,
  parameters,
  power_state,
  proof,  ///< the test of a fence device on the nodes; also --no-proof
  readiness,
  sbd,
  service,
  side_effect,
  stateless,
  unique,
  values,
};

/// The class of an objection.
enum class Weight : std::uint8_t {
  warning,      ///< only printed
  side_effect,  ///< not printed; --safe refuses
  move,         ///< the same, unless --no-strict is given
  doubt,        ///< a warning; --safe refuses
  question,     ///< a terminal asks, and a script needs --yes
  outage,       ///< refused with 107, unless --force is given without --safe
  flaw,         ///< refused with the exit code of its text, unless --force is given
  veto,         ///< like a flaw, but scripts for pcs answer a question with --force, so only --skip-check overrides it
};

struct Objection {
  Check check;
  Weight weight;
  Failure text;
  std::string answer = {};  ///< of a question: what is to be typed on a terminal
};

struct Objections : std::vector<Objection> {
  using vector::vector;
  void add(const Objections& more) { insert(end(), more.begin(), more.end()); }
  void flaw(Check check, Failure text) { push_back({check, Weight::flaw, std::move(text)}); }
  void warn(Check check, std::string what, std::string fix = {}) {
    push_back({check, Weight::warning, {.what = std::move(what), .fix = std::move(fix)}});
  }
};

/// The error of `result`, if it has one.
template <class T>
[[nodiscard]] Objections as_flaw(Check check, const Outcome<T>& result) {
  if (result) return {};
  return Objections{{check, Weight::flaw, result.error()}};
}

}  // namespace duet::cli
