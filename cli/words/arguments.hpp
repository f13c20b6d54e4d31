// SPDX-License-Identifier: Apache-2.0
// Arguments that stand for attributes and operations: `name=value`, `op monitor interval=30s`, `meta ...`.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "cli/words/failure.hpp"
#include "core/message/admin.hpp"

namespace duet::cli {

/// One `op ACTION name=value...` as typed.
struct OperationWords {
  std::string action;
  Attributes options;
};

/// `clone`, `promotable` or `master`, with the id and the options that follow it.
struct CloneWords {
  bool promotable = false;
  const char* suffix = "-clone";  ///< of the default id
  std::optional<std::string> id = {};
  Attributes meta = {};
};

struct ResourceWords {
  Attributes parameters;
  std::vector<OperationWords> operations;
  Attributes meta;
  std::optional<std::string> group;
  std::optional<std::string> before;
  std::optional<std::string> after;
  std::optional<CloneWords> clone;
};

/// What follows the id (and agent) of create and update.
[[nodiscard]] Outcome<ResourceWords> parse_resource_words(const std::vector<std::string>& words);

/// `name=` removes an option: nothing of it is stored.
void drop_empty(Attributes& attributes);

/// Only `name=value`. At least one unless `may_be_empty`.
[[nodiscard]] Outcome<Attributes> parse_attributes(const std::vector<std::string>& words, bool may_be_empty = false);

/// "30", "30s", "2min"; else a usage failure that names the option.
[[nodiscard]] Outcome<Duration> to_duration(std::string_view option, const std::string& text);

/// Errors: not an operation, unknown option, bad time, bad on-fail; exit 64. `monitor` without interval gets 60 s.
[[nodiscard]] Outcome<Operation> to_operation(const OperationWords& words);

/// It has role=Stopped: it checks that the resource does not run where it should not.
[[nodiscard]] bool watches_stopped(const Operation& operation);

/// Operation options as text, for display and for commands; without the action.
[[nodiscard]] std::vector<std::pair<std::string, std::string>> operation_options(const Operation& operation);

/// `node=N`, `operation=OP` style filters after optional ids; everything else is left in `rest`.
struct Filters {
  Attributes values;
  std::vector<std::string> rest;
};
[[nodiscard]] Outcome<Filters> take_filters(const std::vector<std::string>& words,
                                            const std::vector<std::string>& allowed);

/// "INFINITY", "-5"; exit 64 with the allowed form.
[[nodiscard]] Outcome<Score> to_score(std::string_view text);

/// The lifetime of a ban or move that ends at a time as Pacemaker writes it: "2026-01-31 12:00:00 +01:00", or with "T"
/// and "Z". 0 if it has ended; absent if `end` has another form.
[[nodiscard]] std::optional<Duration> lifetime_until(std::string end, std::int64_t now_ms);

}  // namespace duet::cli
