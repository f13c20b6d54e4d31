// SPDX-License-Identifier: Apache-2.0
// See node_files.hpp.
#include "daemon/execd/common/node_files.hpp"

#include <sys/stat.h>

#include <array>
#include <filesystem>
#include <system_error>

#include "core/base/digest.hpp"
#include "core/base/text.hpp"
#include "core/base/wipe.hpp"
#include "core/setup/corosync_conf.hpp"
#include "core/setup/setup_check.hpp"
#include "daemon/execd/common/file_check.hpp"
#include "daemon/execd/common/key_privacy.hpp"
#include "platform/listed/rolled_out.hpp"
#include "platform/process/listing.hpp"

namespace duet::execd {

namespace {

struct KeptFile {
  FileKind kind{};
  const char* directory = nullptr;  ///< below /etc
  const char* name = nullptr;
  mode_t mode = 0;
};

/// In the order in which they are switched.
constexpr std::array kept_places{KeptFile{FileKind::agent_secrets, "cluster", "duet-secrets", 0600},
                                 KeptFile{FileKind::fence_key, "cluster", "fence_xvm.key", 0600},
                                 KeptFile{FileKind::corosync_key, "corosync", "authkey", 0400},
                                 KeptFile{FileKind::corosync_conf, "corosync", "corosync.conf", 0644}};

const KeptFile& place_of(FileKind kind) {
  for (const KeptFile& place : kept_places) {
    if (place.kind == kind) return place;
  }
  return kept_places.back();  // not reached: each kind has one, and the codec lets no other number in
}

constexpr const char* own_directory = "duet-execd";
constexpr const char* state_directory = "duet";
constexpr const char* state_kept = "duet-previous";  ///< in our own directory
constexpr std::size_t change_size = 32;

std::string staged_name(const KeptFile& place) {
  return std::string{place.name} + ".duet-staged";
}

std::string previous_name(const KeptFile& place) {
  return std::string{place.name} + ".duet-previous";
}

bool is_missing(const Error& error) {
  return error.code == Errc::not_found;
}

/// Without any, there is nothing to keep that could take the place of an earlier copy.
bool holds_files(const std::string& directory) {
  for (const auto& entry : Listing{directory}) {
    if (entry.path().filename() != "lost+found") return true;  // of a disk of its own
  }
  return false;
}

/// The file may come from a node of another distribution. Only the usual directories are made, whatever it names.
Result<void> make_log_directory(const std::filesystem::path& logs, const NodeFile& file) {
  if (file.kind != FileKind::corosync_conf) return {};
  const auto conf = setup::read_conf(file.content.view());
  const std::string* log = conf ? setup::find_option(*conf, "logging.logfile") : nullptr;
  for (const std::string_view name : setup::log_directories) {
    if (log == nullptr || !log->starts_with("/var/log/" + std::string{name} + '/')) continue;
    std::error_code error;
    std::filesystem::create_directories(logs / name, error);
    if (error) return fail(Errc::storage, "cannot create " + (logs / name).string(), error.message());
  }
  return {};
}

/// Calls `act` with the directory of each place; one that does not exist holds no file of ours.
template <class Act>
Result<void> for_each_place(const std::string& etc, Act act) {
  for (const KeptFile& place : kept_places) {
    const auto directory = DurableDirectory::open(etc, place.directory);
    if (!directory && is_missing(directory.error())) continue;
    if (!directory) return std::unexpected{directory.error()};
    DUET_TRY(act(*directory, place));
  }
  return {};
}

}  // namespace

Result<DurableDirectory> NodeFiles::own() const {
  return DurableDirectory::make(lib_, own_directory, 0700);
}

Result<void> NodeFiles::finish() const {
  const auto own_files = DurableDirectory::open(lib_, own_directory);
  if (!own_files && is_missing(own_files.error())) return {};
  if (!own_files) return std::unexpected{own_files.error()};
  if (own_files->has("switching")) {
    DUET_TRY(finish_switch(*own_files));
  }
  if (own_files->has("destroying")) return finish_destroy(*own_files);
  return {};
}

Result<BootId> NodeFiles::rejoin_note() const {
  constexpr std::size_t longest = 128;
  const auto text = DurableDirectory::open(lib_, own_directory).and_then([](const DurableDirectory& own_files) {
    return own_files.read("rejoin", longest);
  });
  if (!text && !is_missing(text.error())) return std::unexpected{text.error()};
  return BootId{text.value_or("")};
}

Result<void> NodeFiles::set_rejoin_note(const BootId& boot) const {
  const auto own_files = DUET_TRY(own());
  return boot == BootId{} ? own_files.remove("rejoin") : own_files.write("rejoin", boot.get(), 0600);
}

Result<void> NodeFiles::remove_staged() const {
  return for_each_place(etc_, [](const DurableDirectory& directory, const KeptFile& place) {
    return directory.remove(staged_name(place));
  });
}

Result<void> NodeFiles::stage(const StageFiles& order) const {
  for (const NodeFile& file : order.files) {
    DUET_TRY(check_content(file));
  }
  for (const NodeFile& file : order.files) {
    DUET_TRY(make_log_directory(std::filesystem::path{lib_}.parent_path() / "log", file));
  }
  DUET_TRY(finish());
  const auto own_files = DUET_TRY(own());
  // First the record goes, and it comes back last: while there is one, its files are complete.
  DUET_TRY(own_files.remove("staged"));
  // Whoever stages a change once more wants its new files, and not to hear that it is in force.
  Result<void> done = own_files.read("switched", change_size).value_or("") == order.change
                          ? own_files.remove("switched")
                          : Result<void>{};
  if (done) done = remove_staged();
  for (const NodeFile& file : order.files) {
    if (!done) break;
    const KeptFile& place = place_of(file.kind);
    const auto directory = DurableDirectory::make(etc_, place.directory, 0755);
    done = directory ? directory->write(staged_name(place), file.content.view(), place.mode)
                     : Result<void>{std::unexpected{directory.error()}};
  }
  if (done) done = own_files.write("staged", order.change, 0600);
  if (!done) static_cast<void>(remove_staged());
  return done;
}

Result<void> NodeFiles::switch_over(const std::string& change) const {
  DUET_TRY(finish());
  const auto own_files = DUET_TRY(own());
  if (own_files.read("switched", change_size).value_or("") == change) return {};
  if (own_files.read("staged", change_size).value_or("") != change) {
    return fail(Errc::not_found, "the change cannot take effect", "its files are not staged on this machine",
                "run the command again");
  }
  DUET_TRY(keep_previous());
  // From here on there is no way back.
  DUET_TRY(own_files.rename("staged", "switching"));
  return finish_switch(own_files);
}

Result<void> NodeFiles::keep_previous() const {
  return for_each_place(etc_, [](const DurableDirectory& directory, const KeptFile& place) -> Result<void> {
    if (!directory.has(staged_name(place))) return {};
    // The previous version is a link to the present file, and so has its mode.
    if ((place.mode & S_IROTH) == 0) close_key(directory.path() + '/' + place.name);
    return directory.keep(place.name, previous_name(place));
  });
}

Result<void> NodeFiles::finish_switch(const DurableDirectory& own_files) const {
  const auto switched =
      for_each_place(etc_, [](const DurableDirectory& directory, const KeptFile& place) -> Result<void> {
        if (!directory.has(staged_name(place))) return {};  // not part of the change, or done
        return directory.rename(staged_name(place), place.name);
      });
  return switched ? own_files.rename("switching", "switched") : switched;
}

Result<void> NodeFiles::drop(const std::string& change) const {
  DUET_TRY(finish());
  const auto own_files = DUET_TRY(own());
  if (own_files.read("switched", change_size).value_or("") == change) {
    return fail(Errc::refused, "the change cannot be dropped", "it is already in effect");
  }
  if (own_files.read("staged", change_size).value_or("") != change) return {};
  DUET_TRY(own_files.remove("staged"));
  return remove_staged();
}

Result<FileState> NodeFiles::read(FileKind kind, bool with_key) const {
  const KeptFile& place = place_of(kind);
  const auto directory = DurableDirectory::open(etc_, place.directory);
  auto content = directory ? directory->read(place.name, file_size_max(kind))
                           : Result<std::string>{std::unexpected{directory.error()}};
  if (!content && is_missing(content.error())) return FileState{};
  if (!content) return std::unexpected{content.error()};
  FileState state{true, {}, to_hex(sha256(as_bytes(*content)))};
  if (with_key || kind == FileKind::corosync_conf) {
    state.content = std::move(*content);
  } else {
    wipe(*content);
  }
  return state;
}

Result<void> NodeFiles::add_secrets(const AddSecrets& order, const AskSecretUse& ask_use) const {
  const auto kept = DUET_TRY(read(FileKind::agent_secrets, true));
  const OfferedSecrets offer{order.lines.view(), order.spare.view(), references_in(order.held)};
  const auto added =
      DUET_TRY(duet::add_secrets(kept.content.view(), offer, file_size_max(FileKind::agent_secrets), ask_use));
  if (added.file != kept.content) {
    const KeptFile& place = place_of(FileKind::agent_secrets);
    const auto directory = DUET_TRY(DurableDirectory::make(etc_, place.directory, 0755));
    DUET_TRY(directory.write(place.name, added.file.view(), place.mode));
  }
  if (added.lack) return std::unexpected{*added.lack};
  return {};
}

Result<void> NodeFiles::drop_kept_state(const DurableDirectory& own_files) const {
  if (holds_files(lib_ + '/' + state_directory)) {
    std::error_code error;
    std::filesystem::remove_all(own_files.path() + '/' + state_kept, error);
    if (error) return fail(Errc::storage, "cannot remove " + own_files.path() + '/' + state_kept, error.message());
  }
  return {};
}

Result<void> NodeFiles::keep_state(const DurableDirectory& own_files) const {
  const auto state = DurableDirectory::open(lib_, state_directory);
  if (!state && !is_missing(state.error())) return std::unexpected{state.error()};
  if (state) {
    const auto kept = DUET_TRY(DurableDirectory::make(own_files.path(), state_kept, 0700));
    DUET_TRY(state->move_all(kept));
  }
  return RolloutRecord{lib_}.clear();
}

Result<void> NodeFiles::retire_state() const {
  const auto own_files = DUET_TRY(own());
  DUET_TRY(drop_kept_state(own_files));
  return keep_state(own_files);
}

Result<void> NodeFiles::destroy() const {
  DUET_TRY(finish());
  const auto own_files = DUET_TRY(own());
  DUET_TRY(drop_kept_state(own_files));
  DUET_TRY(own_files.write("destroying", "", 0600));
  return finish_destroy(own_files);
}

Result<void> NodeFiles::finish_destroy(const DurableDirectory& own_files) const {
  // The other way round than a switch: without corosync.conf nothing starts with half of the rest.
  for (const FileKind kind : {FileKind::corosync_conf, FileKind::corosync_key, FileKind::agent_secrets}) {
    const KeptFile& place = place_of(kind);
    const auto directory = DurableDirectory::open(etc_, place.directory);
    if (!directory && is_missing(directory.error())) continue;
    if (!directory) return std::unexpected{directory.error()};
    if (!directory->has(place.name)) continue;
    DUET_TRY(directory->rename(place.name, previous_name(place)));
  }
  DUET_TRY(keep_state(own_files));
  DUET_TRY(own_files.remove("switched"));
  return own_files.remove("destroying");
}

}  // namespace duet::execd
