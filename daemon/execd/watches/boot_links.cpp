// SPDX-License-Identifier: Apache-2.0
// See boot_links.hpp.
#include "daemon/execd/watches/boot_links.hpp"

#include <map>
#include <utility>

#include "core/agentapi/agent_name.hpp"
#include "core/base/escape.hpp"
#include "platform/log/log.hpp"
#include "platform/loop/worker_pool.hpp"
#include "platform/process/durable_directory.hpp"
#include "platform/process/unit_files.hpp"
#include "platform/process/unit_links.hpp"

namespace duet::execd {

namespace {

/// Package scripts make the links without systemd, so no signal announces them.
constexpr Duration link_look_interval = 2s;

/// The pool is never destroyed, because a hung disk can block its thread forever.
WorkerPool& link_worker() {
  static auto* const worker = new WorkerPool{1, 4};
  return *worker;
}

/// The removal is synced, because the next boot may follow a fencing.
Result<void> remove_link(const std::filesystem::path& link) {
  const std::filesystem::path list = link.parent_path();
  const auto directory = DurableDirectory::open(list.parent_path(), list.filename());
  return directory ? directory->remove(link.filename()) : std::unexpected{directory.error()};
}

}  // namespace

/// One look at the administrator's unit directory. The links in /run end with the boot, and those in /usr belong to
/// packages.
struct BootLinks::Sweep {
  Sweep(const std::string& directory, const std::vector<ManagedUnit>& managed) {
    std::vector<std::string> directories = unit_directories();
    directories.front() = directory;
    std::map<std::string, ObjectId> resources;
    for (const ManagedUnit& one : managed) {
      if (const auto unit = unit_name(one.agent.type))
        resources.emplace(own_unit_name(directories, *unit), one.resource);
    }
    for (const std::filesystem::path& link : starting_links(directory)) {
      const auto found = resources.find(own_unit_name(directories, link.filename()));
      if (found == resources.end()) continue;
      const std::string path = escape_line(link.string(), 1000);
      if (const auto done = remove_link(link); done) {
        removed.push_back({found->second, path});
      } else {
        failure = "cannot remove " + path + ": " + done.error().what + ": " + done.error().why;
      }
    }
  }

  std::vector<BootLinkRemoved> removed;
  std::string failure;
};

BootLinks::BootLinks(Loop& loop, units::UnitManager& units, const Settings& settings, Removed removed)
    : loop_{loop}, units_{units}, settings_{settings}, removed_{std::move(removed)}, next_{loop, [this] { look(); }} {}

void BootLinks::set(std::vector<ManagedUnit> managed) {
  managed_ = std::make_shared<const std::vector<ManagedUnit>>(std::move(managed));
  look();
}

void BootLinks::clear() {
  if (next_.armed()) look();
  next_.cancel();
}

void BootLinks::look() {
  if (managed_->empty()) return next_.cancel();
  next_.arm_in(link_look_interval);
  // A look that finds no thread is made up for by the next one.
  static_cast<void>(link_worker().run([this, &loop = loop_, directory = settings_.etc_directory + "/systemd/system",
                                       wanted = std::weak_ptr{managed_}, life = std::weak_ptr{life_}] {
    const auto managed = wanted.lock();
    if (!managed) return;
    const Sweep sweep{directory, *managed};
    if (life.expired()) return;
    loop.post([this, life, sweep] {
      if (!life.expired()) take(sweep);
    });
  }));
}

void BootLinks::take(const Sweep& sweep) {
  // The readiness goes on warning of such a unit.
  if (std::exchange(failure_, sweep.failure) != sweep.failure && !failure_.empty())
    log::write(log::Level::warning, failure_);
  for (const BootLinkRemoved& one : sweep.removed) {
    log::write(log::Level::notice, one.resource + ": start at boot disabled: removed " + one.link);
    removed_(one);
  }
  // Until it reloads, systemd starts the unit with the target that wanted it.
  if (!sweep.removed.empty()) units_.reload([](const Result<void>&) {});
}

}  // namespace duet::execd
