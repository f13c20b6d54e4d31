// SPDX-License-Identifier: Apache-2.0
// See rollout_targets.hpp.
#include "cli/commands/cluster/rollout_targets.hpp"

#include <algorithm>
#include <filesystem>
#include <set>

#include "cli/words/words.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/model/state/readiness.hpp"
#include "platform/listed/consent.hpp"

namespace duet::cli {

namespace {

bool is_among_keys(const NodeSurvey& own, const std::string& path) {
  const std::string name = name_of_path(own.places, path);
  return std::ranges::any_of(own.places, [&](const FilePlace& place) {
    return place.kind == PlaceKind::keys && name.starts_with(place.name + '/');
  });
}

/// A link counts only if no plain file has its name, because nginx and Apache link to a site under the same name.
Outcome<std::string> path_by_base_name(const NodeSurvey& own, const std::string& word) {
  for (const EntryKind kind : {EntryKind::plain, EntryKind::other}) {
    std::vector<std::string> paths;
    for (const auto& [path, file] : own.by_path) {
      if (file.kind == kind && path.ends_with('/' + word) && !is_among_keys(own, path)) paths.push_back(path);
    }
    if (paths.size() == 1) return paths.front();
    if (paths.empty()) continue;
    return failure({.code = Exit::ambiguous,
                    .what = formatted("several files are called {}", cited(word)),
                    .fix = "name one by its path: " + join(paths, ", ")});
  }
  return std::string{};
}

Outcome<RolloutTarget> target_at(const NodeSurvey& own, const std::string& path) {
  if (std::string name = name_of_path(own.places, path); !name.empty() && !is_among_keys(own, path))
    return RolloutTarget{std::move(name), path, {}};
  const auto covers = [&](const FilePlace& place) {
    return (place.kind == PlaceKind::packaged || place.kind == PlaceKind::typed) && lies_in(path, place.path);
  };
  if (std::ranges::any_of(own.places, covers)) {
    return failure({.what = formatted("{} cannot be rolled out under this name", cited(path)),
                    .why = "a name has up to 200 printable ASCII characters, without blanks and %",
                    .fix = "rename the file"});
  }
  // Such a directory is a place whenever it exists, with or without a consent.
  for (const std::string& directory : packaged_directories("/etc")) {
    if (!lies_in(path, directory)) continue;
    return failure({.code = Exit::not_found,
                    .what = formatted("this node has no directory {}", directory),
                    .why = "its server is not installed here, or that name is a link",
                    .fix = "check the path, or install the server on both nodes"});
  }
  return failure({.code = Exit::not_found,
                  .what = formatted("no consent covers {}", cited(path)),
                  .why = "a roll-out lets the other node run code as root, so root chooses where it may write",
                  .fix = "as root on both nodes: duet consent give " + shell_word(path)});
}

Outcome<RolloutTarget> locate(const Outcome<NodeSurvey>& own, const std::string& word) {
  const bool has_slash = word.contains('/');
  if (!own && has_slash) return std::unexpected(own.error());
  if (!own) return RolloutTarget{word, "", {}};
  const std::string named = path_of_name(own->places, word);
  if (!has_slash && !named.empty()) return RolloutTarget{word, named, {}};
  std::error_code error;
  if (has_slash) return target_at(*own, named.empty() ? normal_path(std::filesystem::absolute(word, error)) : named);
  const auto path = DUET_TRY(path_by_base_name(*own, word));
  return path.empty() ? RolloutTarget{word, "", {}} : target_at(*own, path);
}

bool has_line_named(const NodeSurvey& survey, const std::string& name) {
  return std::ranges::any_of(
      survey.places, [&](const FilePlace& place) { return place.kind == PlaceKind::line && place.name == name; });
}

/// Where the node may write. duet-execd looks for a bare name without a place in all of its directories.
std::set<std::string> paths_meant(const NodeSurvey& survey, const std::string& name) {
  if (std::string path = path_of_name(survey.places, name); !path.empty()) return {std::move(path)};
  std::set<std::string> paths;
  for (const FilePlace& place : survey.places) {
    if (name.contains('/') || place.kind == PlaceKind::line || place.kind == PlaceKind::keys) continue;
    const std::string path = place.path + '/' + name;
    if (survey.is_cut || survey.find(path) != nullptr) paths.insert(path);
  }
  return paths;
}

std::string advice_without_reader(const ClusterConfig& config, const RolloutTarget& target) {
  if (target.path.empty()) return "name a new file by its path";
  std::vector<std::string> services;
  for (const Primitive& primitive : config.primitives) {
    if (primitive.agent.address_parameter() == nullptr) services.push_back(primitive.id);
  }
  std::string advice =
      "if its service is no resource yet, edit the file on both nodes, then add the service: duet help init";
  if (services.empty()) return advice;
  return formatted("{}; if {} reads it, add {} to that resource's ready-files", advice, join(services, " or "),
                   target.name.substr(0, target.name.find('/')));
}

Failure unread(const ClusterConfig& config, const RolloutTarget& target) {
  std::set<std::string> known;
  for (const Primitive& primitive : config.primitives) {
    if (const auto files = primitive.meta.find(ready_files_name); files != primitive.meta.end()) {
      for (const std::string& listed : listed_names(files->second)) known.insert(cited(listed));
    }
  }
  return {.code = Exit::not_found,
          .what = formatted("no resource has {} in its ready-files", cited(target.name)),
          .why = known.empty() ? "" : formatted("they have {}", join(known, ", ")),
          .fix = advice_without_reader(config, target)};
}

}  // namespace

Outcome<RolloutTarget> find_target(const Outcome<NodeSurvey>& own, const ClusterConfig& config,
                                   const std::string& word) {
  auto target = locate(own, word);
  if (!target) return target;
  if (own)
    target->readers =
        readers_of(own->places, target->name, target->path, config.primitives, &Primitive::id, &Primitive::meta);
  for (const Primitive& primitive : config.primitives) {
    if (target->path.empty() && names_file(primitive.meta, word)) target->readers.push_back(primitive.id);
  }
  if (target->readers.empty()) return failure(unread(config, *target));
  return target;
}

Outcome<void> check_same_file(const NodeSurvey& own, const NodeSurvey& theirs, const std::string& node,
                              const RolloutTarget& target, const std::string& word) {
  const bool has_lines = has_line_named(own, target.name) && has_line_named(theirs, target.name);
  if (target.path.empty() || (has_lines && word == target.name)) return {};
  std::set<std::string> others = paths_meant(theirs, target.name);
  others.erase(target.path);
  if (others.empty()) return {};
  return failure({.what = formatted("on {}, this would write {} instead of {}", node, escape_line(*others.begin(), 200),
                                    escape_line(target.path, 200)),
                  .why = formatted("that is what the name {} stands for there", cited(target.name)),
                  .fix = has_lines ? "if that is intended, name the line of readiness.conf: " + target.name
                                   : "give the same path in 'duet consent', or in readiness.conf, on both nodes"});
}

}  // namespace duet::cli
