// SPDX-License-Identifier: Apache-2.0
// See boot_links.hpp.
#include "daemon/execd/watches/boot_links.hpp"

#include <optional>

#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/message/gated_units.hpp"
#include "platform/process/durable_directory.hpp"
#include "platform/process/unit_files.hpp"
#include "platform/process/unit_links.hpp"

namespace duet::execd {

namespace {

Result<void> remove_link(const std::filesystem::path& link) {
  const auto directory = DUET_TRY(DurableDirectory::open(link.parent_path(), "."));
  return directory.remove(link.filename());
}

/// S01nginx becomes K01nginx, as with `update-rc.d disable`. Without a link, `systemctl enable` would fail later.
Result<void> disable_script_link(const std::filesystem::path& link) {
  const auto directory = DUET_TRY(DurableDirectory::open(link.parent_path(), "."));
  const std::string name = link.filename();
  return directory.rename(name, 'K' + name.substr(1));
}

}  // namespace

RemovedLinks remove_boot_links(const std::string& etc_directory, const UnitOwners& managed,
                               const units::UnitLookup& lookup) {
  RemovedLinks links;
  if (managed.empty()) return links;
  std::vector<std::string> directories = unit_directories();
  directories.front() = etc_directory + "/systemd/system";
  UnitOwners owners;
  for (const auto& [unit, resource] : managed) owners.emplace(own_unit_name(directories, unit), resource);
  const auto owner_of = [&](const std::string& unit) -> std::optional<ObjectId> {
    const auto found = owners.find(own_unit_name(directories, unit));
    return found == owners.end() ? std::nullopt : std::optional{found->second};
  };
  const auto note = [&](const ObjectId& resource, const std::filesystem::path& link, const Result<void>& done) {
    const std::string path = escape_line(link.string(), 1000);
    if (done) return links.removed.push_back({resource, path});
    links.failure = formatted("cannot remove {}: {}: {}", path, done.error().what, done.error().why);
  };
  // A managed unit loses its own links, so no boot goes through it.
  const units::UnitLookup unmanaged = [&](const std::string& unit) {
    return owner_of(unit) ? std::nullopt : lookup(unit);
  };
  for (const std::filesystem::path& link : starting_links(directories.front())) {
    const auto resource = owner_of(link.filename());
    if (resource && units::starts_at_boot(link.parent_path().stem(), unmanaged))
      note(*resource, link, remove_link(link));
  }
  for (const std::filesystem::path& link : starting_script_links(etc_directory)) {
    const std::string script = link.filename().string().substr(3);  // after "S01"
    if (const auto resource = owner_of(script_unit_name(script))) note(*resource, link, disable_script_link(link));
  }
  return links;
}

}  // namespace duet::execd
