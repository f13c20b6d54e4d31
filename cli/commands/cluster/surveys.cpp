// SPDX-License-Identifier: Apache-2.0
// See surveys.hpp.
#include "cli/commands/cluster/surveys.hpp"

#include "cli/commands/cluster/administer.hpp"
#include "core/base/format.hpp"
#include "core/model/state/readiness.hpp"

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
  if (!examined.files) return failure({.what = node + " has not described its files"});
  NodeSurvey survey{*examined.files};
  for (const CoveredFile& file : survey.files) survey.by_path.emplace(path_of_name(survey.places, file.name), file);
  return survey;
}

std::string ready_name_of(const FilePlaces& places, const AgentRef& agent, const std::string& path) {
  const FilePlace* home = home_of(places, agent);
  if (home == nullptr || path == home->path || !lies_in(path, home->path)) return {};
  const std::string below = path.substr(home->path.size() + 1);
  std::string name = below.substr(0, below.find('/'));
  return is_list_name(name) && lies_in(path, path_of_ready_file(places, agent, name)) ? name : "";
}

}  // namespace duet::cli
