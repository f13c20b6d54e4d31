// SPDX-License-Identifier: Apache-2.0
// How duet-execd has one process of Duet's address agent carry out the same action for many resources:
//
//     IPaddr2 batch ACTION RESULT_FILE < CALLS
//
// Each call is the environment that the agent would get for that resource alone. The agent appends each result to the
// file as soon as it has it.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace duet {

/// A meta attribute of a start or stop: the resource whose same action must have succeeded first.
inline constexpr const char* follows_address_name = "follows_address";

/// Each variable ends with a NUL, and each call with a second one.
void append_batch_call(std::string& calls, const std::vector<std::string>& environment);
/// The variables of each complete call, followed by a null pointer. They point into `calls`.
[[nodiscard]] std::vector<std::vector<const char*>> split_batch_calls(const std::string& calls);

struct BatchResult {
  std::size_t call = 0;          ///< its position among the calls
  std::optional<unsigned> code;  ///< the exit code; none: nothing was done, because the call that it follows has failed
  std::string errors;            ///< what the agent would have written to standard error
  friend bool operator==(const BatchResult&, const BatchResult&) = default;
};

/// "CALL CODE ERRORS" and a NUL; CODE is "-" if there is none.
[[nodiscard]] std::string encode_batch_result(const BatchResult& result);
/// Leaves out what is malformed or not yet complete.
[[nodiscard]] std::vector<BatchResult> parse_batch_results(std::string_view text);

}  // namespace duet
