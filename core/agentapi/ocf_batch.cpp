// SPDX-License-Identifier: Apache-2.0
// See ocf_batch.hpp.
#include "core/agentapi/ocf_batch.hpp"

#include <algorithm>
#include <limits>

#include "core/agentapi/ocf_agent.hpp"

namespace duet {

namespace {

std::optional<BatchResult> parse_batch_result(std::string_view record) {
  const std::size_t first = record.find(' ');
  const std::size_t second = record.find(' ', first + 1);
  if (second == std::string_view::npos) return std::nullopt;
  const auto call = parse_ocf_number(record.substr(0, first), std::numeric_limits<int>::max());
  const std::string_view word = record.substr(first + 1, second - first - 1);
  const auto code = parse_ocf_number(word, 255);
  if (!call || (!code && word != "-")) return std::nullopt;
  return BatchResult{*call, code, std::string{record.substr(second + 1)}};
}

}  // namespace

void append_batch_call(std::string& calls, const std::vector<std::string>& environment) {
  for (const std::string& variable : environment) calls += variable + '\0';
  calls += '\0';
}

std::vector<std::vector<const char*>> split_batch_calls(const std::string& calls) {
  std::vector<std::vector<const char*>> all(1);
  for (std::size_t at = 0, end = 0; (end = calls.find('\0', at)) != std::string::npos; at = end + 1) {
    all.back().push_back(end == at ? nullptr : &calls[at]);
    if (end == at) all.emplace_back();
  }
  all.pop_back();
  return all;
}

std::string encode_batch_result(const BatchResult& result) {
  std::string errors = result.errors;
  std::erase(errors, '\0');
  return std::to_string(result.call) + ' ' + (result.code ? std::to_string(*result.code) : "-") + ' ' + errors + '\0';
}

std::vector<BatchResult> parse_batch_results(std::string_view text) {
  std::vector<BatchResult> results;
  for (std::size_t at = 0, end = 0; (end = text.find('\0', at)) != std::string_view::npos; at = end + 1) {
    if (auto result = parse_batch_result(text.substr(at, end - at))) results.push_back(std::move(*result));
  }
  return results;
}

}  // namespace duet
