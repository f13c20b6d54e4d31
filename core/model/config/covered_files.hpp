// SPDX-License-Identifier: Apache-2.0
// The files that a node compares, and that roll-outs may write (0057-consent.md). Each node has its own
// places. The configuration and the peer only give names, which lead to a path within one of these places, or nowhere.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "core/model/config/config.hpp"

namespace duet {

/// The numbers of these enumerations are on the wire.
enum class PlaceKind : std::uint8_t {
  line,      ///< of readiness.conf; it wins over the others
  packaged,  ///< the directory of a packaged server
  typed,     ///< a file or directory that root has named in a consent
  keys,      ///< the directory of fence keys; only a new node gets files there, and none is replaced
};
struct FilePlace {
  static constexpr std::size_t path_length = 4096;
  std::string name;  ///< of the line; otherwise the base name
  std::string path;
  PlaceKind kind = PlaceKind::line;
  bool writable = false;  ///< root has consented, or the line says `replaceable`
};
using FilePlaces = std::vector<FilePlace>;

enum class EntryKind : std::uint8_t {
  plain,
  directory,
  other,  ///< a link, a program, a special file, or a file whose name cannot be sent
};
struct CoveredFile {
  static constexpr std::size_t name_length = 200;  ///< the name of a replaced file's copy adds a number and a digest
  std::string name;
  std::string digest = {};  ///< as the nodes compare it; empty: it cannot be compared
  EntryKind kind = EntryKind::plain;
  bool is_shared = false;  ///< a user other than root can read it
};
/// What a node has in its places.
struct FileSurvey {
  static constexpr std::size_t places_max = 256;
  static constexpr std::size_t files_max = 1000;
  FilePlaces places = {};
  std::vector<CoveredFile> files = {};
  bool is_cut = false;           ///< there are more
  std::string list_digest = {};  ///< of readiness.conf; empty: there is none
};

/// A name of readiness.conf, or that of a place followed by the way to a file within it: "nginx/conf.d/site.conf".
[[nodiscard]] bool is_file_name(std::string_view name);
/// Whether `path` is `place`, or lies below it. Both are normal.
[[nodiscard]] bool lies_in(std::string_view path, std::string_view place);
/// Empty if the name has no place.
[[nodiscard]] std::string path_of_name(const FilePlaces& places, std::string_view name);
/// The name of the line that has this path, or else its name within a place. Empty if no place covers it.
[[nodiscard]] std::string name_of_path(const FilePlaces& places, std::string_view path);

/// The place that is named after the resource's server or unit; null if there is none.
[[nodiscard]] const FilePlace* home_of(const FilePlaces& places, const AgentRef& agent);
/// The path of a name in a resource's ready-files: that of a place, or else a base name in its home. Empty if neither.
[[nodiscard]] std::string path_of_ready_file(const FilePlaces& places, const AgentRef& agent, std::string_view name);
/// The name in these ready-files that stands for the path, or for a directory above it. Empty if there is none.
[[nodiscard]] std::string ready_file_for(const FilePlaces& places, const AgentRef& agent, const Attributes& meta,
                                         std::string_view path);

/// Those of the resources that read the file. They are those whose ready-files cover it; if none does, and the name
/// leads through a directory, they are those whose home that is. `meta` is the member with the meta attributes.
template <class Resource>
[[nodiscard]] std::vector<ObjectId> readers_of(const FilePlaces& places, std::string_view name, std::string_view path,
                                               const std::vector<Resource>& resources, ObjectId Resource::*id,
                                               Attributes Resource::*meta) {
  std::vector<ObjectId> naming;
  std::vector<ObjectId> at_home;
  for (const Resource& resource : resources) {
    if (!ready_file_for(places, resource.agent, resource.*meta, path).empty()) naming.push_back(resource.*id);
    const FilePlace* home = home_of(places, resource.agent);
    if (home != nullptr && lies_in(path, home->path)) at_home.push_back(resource.*id);
  }
  return naming.empty() && name.contains('/') ? at_home : naming;
}

}  // namespace duet
