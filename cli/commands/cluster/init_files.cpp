// SPDX-License-Identifier: Apache-2.0
// See init_files.hpp.
#include "cli/commands/cluster/init_files.hpp"

#include <algorithm>
#include <array>
#include <set>

#include "cli/commands/cluster/surveys.hpp"
#include "cli/words/words.hpp"
#include "core/base/format.hpp"
#include "core/model/state/readiness.hpp"

namespace duet::cli {

namespace {

/// What administrators and package managers leave beside a file, often on one node only.
bool is_backup(std::string_view name) {
  const auto has = [&](std::string_view mark) { return name.contains(mark); };
  return std::ranges::any_of(std::array{".bak", ".orig", ".old", ".save", ".dpkg-", ".ucf-", ".rpmnew", ".rpmsave"},
                             has);
}

/// The entries of the service's home on either node, configurations first.
std::vector<std::string> names_at_home(const std::array<NodeSurvey, 2>& nodes, const AgentRef& agent) {
  std::set<std::string> names;
  for (const NodeSurvey& node : nodes) {
    const FilePlace* home = home_of(node.places, agent);
    for (const CoveredFile& file : node.files) {
      if (home == nullptr || !file.name.starts_with(home->name + '/') || file.digest.empty()) continue;
      const std::string name = file.name.substr(home->name.size() + 1);
      if (!name.contains('/') && !is_backup(name)) names.insert(name);
    }
  }
  std::vector<std::string> sorted{names.begin(), names.end()};
  std::stable_partition(sorted.begin(), sorted.end(),
                        [](const auto& name) { return name.ends_with(".cfg") || name.ends_with(".conf"); });
  return sorted;
}

std::string digest_of_name(const NodeSurvey& node, const AgentRef& agent, const std::string& name) {
  const CoveredFile* file = node.find(path_of_ready_file(node.places, agent, name));
  return file == nullptr ? "" : file->digest;
}

/// Whether the name belongs to another resource, by a line of readiness.conf.
bool is_taken(const NodeSurvey& own, const ClusterConfig& config, const Primitive& service, const std::string& name) {
  const auto has_it = [&](const Primitive& other) { return other.id != service.id && names_file(other.meta, name); };
  return !path_of_name(own.places, name).empty() && std::ranges::any_of(config.primitives, has_it);
}

void plan_comparison(const std::array<NodeSurvey, 2>& nodes, const ClusterConfig& config, const Primitive& service,
                     InitPlan& plan) {
  const auto set = service.meta.find(ready_files_name);
  std::vector<std::string> names = listed_names(set == service.meta.end() ? "" : set->second);
  const std::size_t known = names.size();
  std::vector<std::string> differing;
  std::vector<std::string> left_out;
  const FilePlaces& places = nodes[0].places;
  for (const std::string& name : names_at_home(nodes, service.agent)) {
    const std::string path = path_of_ready_file(places, service.agent, name);
    if (!ready_file_for(places, service.agent, service.meta, path).empty()) continue;
    const std::string digest = digest_of_name(nodes[0], service.agent, name);
    if (digest.empty() || digest != digest_of_name(nodes[1], service.agent, name)) {
      differing.push_back(name);
    } else {
      const bool fits =
          is_list_name(name) && names.size() < ready_files_max && !is_taken(nodes[0], config, service, name);
      (fits ? names : left_out).push_back(name);
    }
  }
  if (!differing.empty()) {
    plan.notes.push_back(formatted(
        "These files of {} differ between the nodes, so they are not compared: {}.\n"
        "If that is not on purpose, roll out the right version, and repeat this command: duet rollout PATH PATH",
        service.id, join(differing, ", ")));
  }
  if (!left_out.empty()) {
    plan.notes.push_back(formatted("These files of {} are not compared, for their number or their names: {}.",
                                   service.id, join(left_out, ", ")));
  }
  if (names.size() == known) return;
  const std::string value = join(names, ",");
  plan.steps.push_back({{"resource", "meta", service.id, formatted("{}={}", ready_files_name, value)},
                        UpdateResource{service.id, {}, {{ready_files_name, value}}, {}}});
}

std::vector<Primitive> services_meant(const Invocation& call, const ClusterConfig& config, const InitPlan& plan) {
  const auto unit = call.value("service");
  if (!unit) return call.has("vip") ? std::vector<Primitive>{} : config.primitives;
  if (const Primitive* known = config.primitive(plan.named.back())) return {*known};
  Primitive created;
  created.id = plan.named.back();
  created.agent = {"systemd", "", *unit};
  return {created};
}

}  // namespace

void plan_files(Shell& shell, const Invocation& call, const ClusterView& view, InitPlan& plan) {
  const ClusterConfig& config = view.effective;
  std::vector<Primitive> services = services_meant(call, config, plan);
  if (!shell.machine().file_root || config.nodes.size() != 2 || services.empty()) return;
  std::array<std::string, 2> names{config.nodes[0].name, config.nodes[1].name};
  if (config.nodes[0].id != view.self) std::swap(names[0], names[1]);
  std::array<NodeSurvey, 2> nodes;
  for (std::size_t index = 0; index < nodes.size(); ++index) {
    auto survey = survey_of(shell, names.at(index));
    if (!survey) {
      plan.notes.push_back(
          formatted("No further files are compared until you repeat this command: {}.", survey.error().what));
      return;
    }
    nodes.at(index) = std::move(*survey);
    std::erase_if(services, [&](const Primitive& one) { return home_of(nodes[0].places, one.agent) == nullptr; });
    if (services.empty()) return;
  }
  for (const Primitive& service : services) plan_comparison(nodes, config, service, plan);
  for (std::size_t index = 0; index < nodes.size(); ++index) {
    const auto lacks_consent = [&](const Primitive& service) {
      const FilePlace* home = home_of(nodes.at(index).places, service.agent);
      return home != nullptr && !home->writable;
    };
    if (std::ranges::none_of(services, lacks_consent)) continue;
    plan.notes.push_back(
        formatted("To allow roll-outs, which let the other node run code as root, run as root on {}: duet consent give",
                  names.at(index)));
  }
}

}  // namespace duet::cli
