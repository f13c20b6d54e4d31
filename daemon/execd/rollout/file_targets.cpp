// SPDX-License-Identifier: Apache-2.0
// See file_targets.hpp.
#include "daemon/execd/rollout/file_targets.hpp"

#include <algorithm>

#include "core/base/format.hpp"
#include "core/base/shell_word.hpp"
#include "daemon/execd/rollout/file_swap.hpp"
#include "platform/listed/consent.hpp"
#include "platform/listed/survey.hpp"

namespace duet::execd {

namespace {

/// The first consent that covers the path; null if there is none.
const FilePlace* consent_for(const FilePlaces& places, const std::string& path) {
  const auto found = std::ranges::find_if(places, [&](const FilePlace& place) {
    return place.kind != PlaceKind::line && place.writable && lies_in(path, place.path);
  });
  return found == places.end() ? nullptr : &*found;
}

bool has_private_key(std::string_view content) {
  return content.contains("PRIVATE KEY-----");
}

/// The other node has a line for this name, and this one has none. Empty unless exactly one place has such a file.
std::string path_of_base_name(const FilePlaces& places, const std::string& name) {
  std::set<std::string> paths;
  for (const FilePlace& place : places) {
    if (place.kind == PlaceKind::line || place.kind == PlaceKind::keys) continue;
    const std::string path = path_of_name(places, place.name + '/' + name);
    if (std::error_code error; std::filesystem::exists(path, error)) paths.insert(path);
  }
  return paths.size() == 1 ? *paths.begin() : "";
}

Result<void> check_permission(const ReadinessList& list, const std::string& list_path, const std::string& name,
                              bool with_keys) {
  if (list.replaceable.contains(name)) return {};
  const std::string path = normal_path(list.files.at(name));
  const auto line = std::ranges::find_if(
      list.places, [&](const FilePlace& place) { return place.kind == PlaceKind::line && place.path == path; });
  if (line != list.places.end()) {
    return fail(Errc::refused, formatted("{} does not allow the file {} to be replaced", list_path, line->name), "",
                formatted("it needs this line on both nodes: file {} {} replaceable", line->name, path));
  }
  const FilePlace* consent = consent_for(list.places, path);
  if (consent != nullptr && (with_keys || consent->kind != PlaceKind::keys)) return {};
  const auto is_packaged = [&](const FilePlace& one) {
    return one.kind == PlaceKind::packaged && lies_in(path, one.path);
  };
  return fail(Errc::refused, "root has not consented to roll-outs of " + path,
              "they let the other node run code as root",
              "as root on that node: duet consent give" +
                  (std::ranges::any_of(list.places, is_packaged) ? "" : ' ' + shell_word(path)));
}

}  // namespace

void add_target(ReadinessList& list, const std::string& name, const std::string& path) {
  if (!list.files.try_emplace(name, path).second) return;
  for (const FilePlace& place : list.places) {
    if (place.kind != PlaceKind::line || place.path != path || !place.writable) continue;
    list.replaceable.insert(name);
    if (list.reloads.contains(place.name)) list.reloads.try_emplace(name, list.reloads.at(place.name));
  }
}

Result<ReadinessList> list_naming(const std::string& list_path, const std::vector<std::string>& names) {
  auto list = read_list_and_places(list_path);
  if (!list) return list;
  std::set<std::string> paths;
  for (const std::string& name : names) {
    std::string path = path_of_name(list->places, name);
    if (path.empty() && !name.contains('/')) path = path_of_base_name(list->places, name);
    if (path.empty()) {
      return fail(Errc::refused, formatted("neither a consent nor {} covers the file {}", list_path, name), "",
                  "install the service on that node, or as root there: duet consent give PATH");
    }
    add_target(*list, name, path);
    if (!paths.insert(path).second)
      return fail(Errc::refused, "the roll-out has two contents for " + path, "", "name each file once");
  }
  return list;
}

Result<ReadinessList> list_allowing(const std::string& list_path, const std::vector<std::string>& names,
                                    bool with_keys) {
  auto list = DUET_TRY(list_naming(list_path, names));
  for (const std::string& name : names) {
    DUET_TRY(check_permission(list, list_path, name, with_keys));
  }
  return list;
}

Result<void> check_readers(const std::string& path, std::string_view content) {
  std::error_code unknown;
  const auto mode = std::filesystem::status(path, unknown).permissions();
  if (!has_private_key(content) || (mode & std::filesystem::perms::others_read) == std::filesystem::perms::none)
    return {};
  const auto present = read_without_links(path).transform([](std::string text) { return SecretText{std::move(text)}; });
  if (!present || has_private_key(present->view())) return {};
  return fail(Errc::refused, formatted("all users can read {}, and the new content has a private key", path), "",
              formatted("on both nodes: chmod o-r {}", shell_word(path)));
}

Result<void> check_target(const ReadinessList& list, const ListedContent& file) {
  const std::string& path = list.files.at(file.name);
  const bool has_line = list.replaceable.contains(file.name);
  const FilePlace* consent = consent_for(list.places, normal_path(path));
  const bool is_key = !has_line && consent != nullptr && consent->kind == PlaceKind::keys;
  auto present = (has_line ? read_without_links(path) : read_plain_file(path)).transform([](std::string content) {
    return SecretText{std::move(content)};
  });
  const bool is_new = !present && present.error().code == Errc::not_found && consent != nullptr;
  if (!present && !is_new) {
    present.error().why = has_line ? "a line allows a roll-out to replace only a file that exists, and follows no link"
                                   : "a roll-out writes only plain files: no link, no program, and through no link";
    present.error().fix = "on both nodes, give the service a plain file, and roll that out by its real path";
    return std::unexpected{present.error()};
  }
  const auto missing = missing_directories(std::filesystem::path{normal_path(path)}.parent_path());
  if (!missing.empty() && consent_for(list.places, missing.front()) == nullptr) {
    return fail(Errc::refused, formatted("the directory {} does not exist", missing.front().string()),
                "a roll-out makes directories only within the consent", "create it on that node");
  }
  // duet-execd takes other files beside the fence key for steps of its own changes.
  if (is_key && (present || file.name.contains("duet-")))
    return fail(Errc::refused, path + " is never replaced in this way", "", "copy it yourself");
  if (!is_key && (!has_line || is_new) && is_program(file.content.view())) {
    return fail(Errc::refused, "the new " + path + " is a program", "a consent covers no programs",
                "copy it to both nodes yourself");
  }
  return {};
}

}  // namespace duet::execd
