// SPDX-License-Identifier: Apache-2.0
// See rolled_out.hpp. A content is written before the list that names it, and removed after that list.
#include "platform/listed/rolled_out.hpp"

#include <algorithm>
#include <filesystem>
#include <mutex>
#include <ranges>
#include <utility>

#include "core/base/digest.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/message/planned_work.hpp"
#include "core/model/config/covered_files.hpp"
#include "platform/process/durable_directory.hpp"
#include "platform/process/listing.hpp"

namespace duet {

namespace {

constexpr const char* record_home = "duet-execd";
constexpr const char* record_list = "rolled-out";
constexpr const char* owed_folder = "owed";
constexpr std::size_t record_list_max = 4UL * 1024 * 1024;
constexpr std::size_t owed_words = 5;
/// The first bases are from before the roll-out; the others have been owed since, and may have arrived.
constexpr std::ptrdiff_t first_bases = 3;
constexpr std::size_t bases_max = 32;

void add_base(RolloutEntry& entry, const std::string& digest) {
  if (digest.empty() || std::ranges::contains(entry.bases, digest)) return;
  if (entry.bases.size() >= bases_max) entry.bases.erase(entry.bases.begin() + first_bases);
  entry.bases.push_back(digest);
}

/// Removes the entry, or makes an empty one.
RolloutEntry take_entry(RolloutEntries& entries, const std::string& name) {
  const auto found = std::ranges::find(entries, name, &RolloutEntry::name);
  if (found == entries.end()) return {name};
  RolloutEntry entry = *found;
  entries.erase(found);
  return entry;
}

RolloutEntry* find_owed(RolloutEntries& entries, const std::string& change, const std::string& name) {
  const auto found = std::ranges::find(entries, name, &RolloutEntry::name);
  return found != entries.end() && found->is_owed() && found->change == change ? &*found : nullptr;
}

std::size_t size_of_all(const RolloutEntries& entries) {
  return std::ranges::fold_left(entries | std::views::transform(&RolloutEntry::size), 0UZ, std::plus{});
}

/// A key must still arrive with its certificate after that alone has been renewed. So the files that were rolled out
/// together with one of `set` join it, as far as they fit.
void join_earlier_sets(RolloutEntries& entries, RolloutEntries& set, const std::vector<std::string>& changes) {
  for (const std::string& earlier : changes) {
    RolloutEntries both = set;
    for (const RolloutEntry& entry : entries) {
      if (entry.change == earlier) both.push_back(entry);
    }
    if (!fit_one_rollout(both)) continue;
    std::erase_if(entries, [&](const RolloutEntry& entry) { return entry.change == earlier; });
    set = std::move(both);
  }
}

void remove_unowed_contents(const std::string& home, const RolloutEntries& entries) {
  const auto folder = DurableDirectory::open(home, owed_folder);
  if (!folder) return;
  for (const auto& file : Listing{folder->path()}) {
    const std::string name = file.path().filename();
    if (std::ranges::none_of(entries, [&](const RolloutEntry& one) { return one.is_owed() && one.digest == name; }))
      static_cast<void>(folder->remove(name));  // or else after the next change
  }
}

}  // namespace

RolloutEntries parse_rollout_entries(std::string_view text) {
  RolloutEntries entries;
  for (const std::string_view line : split(text, '\n')) {
    const bool is_behind = line.starts_with('!');
    const std::vector<std::string> words = split_at_blanks(line.substr(is_behind ? 1 : 0));
    if (words.empty() || !is_file_name(words[0])) continue;
    RolloutEntry& entry = entries.emplace_back(RolloutEntry{words[0], words.size() > 1 ? words[1] : ""});
    entry.is_behind = is_behind;
    if (words.size() < owed_words) continue;
    const auto lag = parse_between<unsigned>(words[2], 1, std::to_underlying(Lag::conflict));
    entry.lag = lag ? static_cast<Lag>(*lag) : Lag::pending;
    entry.change = words[3];
    entry.size = parse_number<std::size_t>(words[4]).value_or(0);
    entry.bases.assign(words.begin() + owed_words, words.end());
  }
  return entries;
}

std::string rollout_entries_text(const RolloutEntries& entries) {
  std::string text;
  for (const RolloutEntry& entry : entries) {
    text += formatted("{}{} {}", entry.is_behind ? "!" : "", entry.name, entry.digest);
    if (entry.is_owed()) {
      text += formatted(" {} {} {} {}", unsigned{std::to_underlying(entry.lag)}, entry.change, entry.size,
                        join(entry.bases, " "));
    }
    text += '\n';
  }
  return text;
}

bool fit_one_rollout(const RolloutEntries& entries) {
  return entries.size() <= ListedContent::files_max && size_of_all(entries) <= transfer_size_max;
}

Result<RolloutEntries> RolloutRecord::read() const {
  const auto text = DurableDirectory::open(lib_directory_, record_home).and_then([](const DurableDirectory& home) {
    return home.read(record_list, record_list_max);
  });
  if (!text && text.error().code == Errc::not_found) return RolloutEntries{};
  return text.transform(parse_rollout_entries);
}

RolloutEntries RolloutRecord::entries() const {
  return read().value_or(RolloutEntries{});
}

Result<void> RolloutRecord::update(const std::function<Result<void>(RolloutEntries&)>& edit) const {
  static auto* const turn = new std::mutex;  // never taken down, as the threads that use it
  const std::lock_guard lock{*turn};
  const RolloutEntries before = DUET_TRY(read());
  RolloutEntries after = before;
  Result<void> done = edit(after);
  while (after.size() > entries_max) after.erase(std::ranges::find(after, false, &RolloutEntry::is_owed));
  if (done && after != before) {
    done = DurableDirectory::make(lib_directory_, record_home, 0700).and_then([&](const DurableDirectory& home) {
      return home.write(record_list, rollout_entries_text(after), 0600);
    });
  }
  remove_unowed_contents(lib_directory_ + '/' + record_home, done ? after : before);
  return done;
}

Result<void> RolloutRecord::note(const std::vector<WrittenFile>& files) const {
  return update([&](RolloutEntries& entries) -> Result<void> {
    for (const WrittenFile& file : files) {
      take_entry(entries, file.name);
      entries.push_back({file.name, file.digest});
    }
    return {};
  });
}

Result<void> RolloutRecord::owe(const std::string& change, const std::vector<WrittenFile>& files) const {
  return update([&](RolloutEntries& entries) -> Result<void> {
    RolloutEntries set;
    std::vector<std::string> earlier;
    for (const WrittenFile& file : files) {
      RolloutEntry& entry = set.emplace_back(take_entry(entries, file.name));
      add_base(entry, entry.digest);
      if (entry.is_owed()) {
        earlier.push_back(entry.change);
      } else {
        for (const std::string& base : file.bases) add_base(entry, base);
      }
      entry.digest = file.digest;
      entry.is_behind = false;
      entry.size = file.content.view().size();
    }
    join_earlier_sets(entries, set, earlier);
    for (RolloutEntry& entry : set) {
      entry.lag = Lag::pending;
      entry.change = change;
    }
    entries.append_range(set);
    if (std::cmp_greater(std::ranges::count_if(entries, &RolloutEntry::is_owed), owed_files_max) ||
        size_of_all(entries) > owed_size_max) {
      return fail(Errc::limit, "the other node would be behind with more than 256 files or 16 MiB", "",
                  "bring it back, and repeat the command once it has caught up: duet status");
    }
    const auto home = DUET_TRY(DurableDirectory::make(lib_directory_, record_home, 0700));
    const auto folder = DUET_TRY(DurableDirectory::make(home.path(), owed_folder, 0700));
    for (const WrittenFile& file : files) {
      DUET_TRY(folder.write(file.digest, file.content.view(), 0600));
    }
    return {};
  });
}

Result<SecretText> RolloutRecord::content(const std::string& change, const std::string& name) const {
  RolloutEntries entries = DUET_TRY(read());
  const RolloutEntry* const entry = find_owed(entries, change, name);
  if (entry == nullptr) return fail(Errc::not_found, formatted("that roll-out of {} is no longer recorded", name));
  const auto folder = DUET_TRY(DurableDirectory::open(lib_directory_ + '/' + record_home, owed_folder));
  SecretText content{DUET_TRY(folder.read(entry->digest, transfer_size_max))};
  if (to_hex(sha256(as_bytes(content.view()))) == entry->digest) return content;
  return fail(Errc::storage, formatted("the recorded content of {} is damaged", name));
}

Result<void> RolloutRecord::set_lag(const std::string& change, const std::string& name, Lag lag) const {
  return update([&](RolloutEntries& entries) -> Result<void> {
    RolloutEntry* const entry = find_owed(entries, change, name);
    if (entry != nullptr) entry->lag = lag;
    if (entry != nullptr && lag == Lag::none) *entry = RolloutEntry{name, entry->digest};
    return {};
  });
}

Result<void> RolloutRecord::follow(const std::vector<std::string>& learnt, const std::vector<std::string>& gone,
                                   const std::optional<std::vector<std::string>>& behind) const {
  if (learnt.empty() && gone.empty() && !behind) return {};
  return update([&](RolloutEntries& entries) -> Result<void> {
    std::erase_if(entries,
                  [&](const RolloutEntry& one) { return !one.is_owed() && std::ranges::contains(gone, one.name); });
    for (const std::string& name : learnt) {
      if (!std::ranges::contains(entries, name, &RolloutEntry::name)) entries.push_back({name});
    }
    if (!behind) return {};
    for (RolloutEntry& entry : entries) entry.is_behind = std::ranges::contains(*behind, entry.name);
    return {};
  });
}

Result<void> RolloutRecord::clear() const {
  return update([](RolloutEntries& entries) -> Result<void> {
    entries.clear();
    return {};
  });
}

}  // namespace duet
