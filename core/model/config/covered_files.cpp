// SPDX-License-Identifier: Apache-2.0
// See covered_files.hpp.
#include "core/model/config/covered_files.hpp"

#include <algorithm>

#include "core/base/text.hpp"
#include "core/model/config/known_agents.hpp"
#include "core/model/state/readiness.hpp"

namespace duet {

namespace {

/// Blanks separate the names of an unfinished roll-out, and % stands for a slash in the name of a replaced file.
bool is_name_part(std::string_view part) {
  return !part.empty() && part != "." && part != ".." && !part.starts_with(".duet-") &&
         std::ranges::all_of(part, [](char c) { return c > ' ' && c <= '~' && c != '%'; });
}

const FilePlace* place_named(const FilePlaces& places, std::string_view name, bool is_line) {
  const auto found = std::ranges::find_if(
      places, [&](const FilePlace& place) { return place.name == name && (place.kind == PlaceKind::line) == is_line; });
  return found == places.end() ? nullptr : &*found;
}

}  // namespace

bool is_file_name(std::string_view name) {
  const std::size_t slash = name.find('/');
  if (!is_list_name(name.substr(0, slash)) || name.size() > CoveredFile::name_length) return false;
  for (std::size_t at = slash; at != std::string_view::npos;) {
    const std::size_t next = name.find('/', at + 1);
    if (!is_name_part(name.substr(0, next).substr(at + 1))) return false;
    at = next;
  }
  return true;
}

bool lies_in(std::string_view path, std::string_view place) {
  return !place.empty() && path.starts_with(place) && (path.size() == place.size() || path[place.size()] == '/');
}

std::string path_of_name(const FilePlaces& places, std::string_view name) {
  if (!is_file_name(name)) return {};
  if (const FilePlace* line = place_named(places, name, true)) return line->path;
  const std::string_view first = name.substr(0, name.find('/'));
  const FilePlace* place = place_named(places, first, false);
  if (place == nullptr || (place->kind == PlaceKind::keys && first == name)) return {};
  return place->path + std::string{name.substr(first.size())};
}

std::string name_of_path(const FilePlaces& places, std::string_view path) {
  const FilePlace* best = nullptr;
  const auto rank = [&](const FilePlace& place) { return std::pair{place.kind == PlaceKind::line, place.writable}; };
  for (const FilePlace& place : places) {
    const bool covers = place.kind == PlaceKind::line ? place.path == path : lies_in(path, place.path);
    if (covers && (best == nullptr || rank(place) > rank(*best))) best = &place;
  }
  if (best == nullptr) return {};
  std::string name = best->name + std::string{path.substr(best->path.size())};
  return path_of_name(places, name) == path ? name : "";
}

const FilePlace* home_of(const FilePlaces& places, const AgentRef& agent) {
  const AgentTraits& traits = traits_of(agent);
  std::vector<std::string> names{agent.type.substr(0, agent.type.find_first_of(".@"))};
  if (traits.kind == AgentKind::web_server) names = split_at_blanks(traits.units);
  for (const std::string& name : names) {
    if (const FilePlace* place = place_named(places, name, false); place != nullptr && place->kind != PlaceKind::keys)
      return place;
  }
  return nullptr;
}

std::string path_of_ready_file(const FilePlaces& places, const AgentRef& agent, std::string_view name) {
  if (std::string path = path_of_name(places, name); !path.empty()) return path;
  const FilePlace* home = home_of(places, agent);
  return home == nullptr ? "" : path_of_name(places, home->name + '/' + std::string{name});
}

std::string ready_file_for(const FilePlaces& places, const AgentRef& agent, const Attributes& meta,
                           std::string_view path) {
  const auto files = meta.find(ready_files_name);
  if (files == meta.end()) return {};
  const bool has_line = std::ranges::any_of(
      places, [&](const FilePlace& place) { return place.kind == PlaceKind::line && place.path == path; });
  for (const std::string& name : listed_names(files->second)) {
    const std::string named = path_of_ready_file(places, agent, name);
    // The line of a directory only compares it. A file in it that has its own line is read by those that name that.
    if (has_line && place_named(places, name, true) != nullptr ? path == named : lies_in(path, named)) return name;
  }
  return {};
}

}  // namespace duet
