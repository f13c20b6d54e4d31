// SPDX-License-Identifier: Apache-2.0
// See surveys.hpp.
#include "cli/commands/cluster/surveys.hpp"

#include "cli/commands/cluster/administer.hpp"
#include "core/base/format.hpp"

namespace duet::cli {

const CoveredFile* NodeSurvey::find(const std::string& path) const {
  const auto found = by_path.find(path);
  return found == by_path.end() ? nullptr : &found->second;
}

Outcome<NodeSurvey> survey_of(Shell& shell, const std::string& node) {
  const auto result =
      DUET_TRY(order(shell, DescribeNodes{{node}, ExamineMachine{.units = {}, .vacant = {}, .files = true}}));
  const bool is_examined = !result.nodes.empty() && result.nodes[0].facts && result.nodes[0].facts->examined;
  const Examination examined = is_examined ? *result.nodes[0].facts->examined : Examination{};
  if (!examined.files_fault.empty()) return failure({.what = formatted("{}: {}", node, examined.files_fault)});
  if (!examined.files) {
    const bool has_error = !result.nodes.empty() && result.nodes[0].error;
    const Failure cause = has_error ? to_failure(*result.nodes[0].error) : Failure{.what = {}};
    return failure(
        {.code = cause.code, .what = node + " has not described its files", .why = cause.what, .fix = cause.fix});
  }
  NodeSurvey survey{*examined.files};
  for (const CoveredFile& file : survey.files) survey.by_path.emplace(path_of_name(survey.places, file.name), file);
  return survey;
}

}  // namespace duet::cli
