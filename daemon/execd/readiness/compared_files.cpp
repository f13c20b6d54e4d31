// SPDX-License-Identifier: Apache-2.0
// See compared_files.hpp.
#include "daemon/execd/readiness/compared_files.hpp"

#include <algorithm>
#include <filesystem>
#include <map>
#include <set>

#include "core/base/digest.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "platform/tls/validity.hpp"

namespace duet::execd {

namespace {

/// The share of Readiness::rolled_out for owed files, in all and for one resource. One is enough to refuse a move.
constexpr std::size_t lags_max = 16;
constexpr std::ptrdiff_t lags_of_resource_max = 4;
constexpr std::size_t compared_names_max = Readiness::rolled_out_max - lags_max;

using ReadName = std::pair<ObjectId, std::string>;  ///< a resource, and a file that it reads

void drop_names_within_others(std::set<ReadName>& names) {
  std::erase_if(names, [&](const ReadName& one) {
    for (std::size_t at = one.second.find('/'); at != std::string::npos; at = one.second.find('/', at + 1)) {
      if (names.contains({one.first, one.second.substr(0, at)})) return true;
    }
    return false;
  });
}

/// A heartbeat has no room for hundreds of certificates, so the fullest directories are compared as a whole.
void fold_into_directories(std::set<ReadName>& names) {
  for (drop_names_within_others(names); names.size() > compared_names_max; drop_names_within_others(names)) {
    std::map<ReadName, int> counts;
    for (const auto& [resource, name] : names) {
      if (name.contains('/')) ++counts[{resource, name.substr(0, name.rfind('/'))}];
    }
    if (counts.empty()) return;
    const auto rank = [](const auto& one) { return std::pair{one.second, one.first.second.size()}; };
    names.insert(std::ranges::max_element(counts, {}, rank)->first);
  }
}

bool is_absent(const std::string& path) {
  std::error_code error;
  return std::filesystem::symlink_status(path, error).type() == std::filesystem::file_type::not_found;
}

class RolledOutExaminer {
 public:
  RolledOutExaminer(const RolledOutQuestion& question, Readiness& found, RecordNews& news)
      : asked_{question}, found_{found}, news_{news} {}

  std::vector<ServiceNote> run() {
    for (const RolloutEntry& entry : asked_.entries) entry.is_owed() ? report_lag(entry) : choose(entry.name);
    for (const RolledOutFile& file : asked_.peer.value_or(Readiness{}).rolled_out) {
      if (file.digest.empty() || std::ranges::contains(asked_.entries, file.name, &RolloutEntry::name)) continue;
      choose(file.name);
      if (const std::string path = path_of(file.name); !path.empty() && !is_absent(path))
        news_.learnt.push_back(file.name);
    }
    asked_.peer ? note_own_lags() : report_own_lags();
    fold_into_directories(chosen_);
    for (const auto& [resource, name] : chosen_) compare(resource, name);
    return std::move(doubts_);
  }

 private:
  [[nodiscard]] std::string path_of(const std::string& name) const { return path_of_name(asked_.places, name); }

  [[nodiscard]] std::vector<const ReadinessSubject*> readers(const std::string& name) const {
    std::vector<const ReadinessSubject*> found;
    // With the slash, a resource also reads its home as a whole.
    for (const ObjectId& id : readers_of(asked_.places, name + '/', path_of(name), asked_.subjects,
                                         &ReadinessSubject::resource, &ReadinessSubject::settings))
      found.push_back(&*std::ranges::find(asked_.subjects, id, &ReadinessSubject::resource));
    return found;
  }

  [[nodiscard]] bool has_peer_got(const std::string& name) const {
    return asked_.peer && std::ranges::any_of(asked_.peer->rolled_out, [&](const RolledOutFile& file) {
             return file.name == name && !file.digest.empty();
           });
  }

  void note_own_lags() {
    std::vector<std::string> behind;
    for (const RolledOutFile& file : asked_.peer->rolled_out) {
      if (file.lag != Lag::none && file.lag != Lag::conflict) behind.push_back(file.name);
    }
    if (behind.empty() && std::ranges::none_of(asked_.entries, &RolloutEntry::is_behind)) return;
    news_.learnt.append_range(behind);
    news_.behind = std::move(behind);
  }

  /// The node that is ahead reports the lag while it is there. Without it, clients may get the old file.
  void report_own_lags() {
    for (const RolloutEntry& entry : asked_.entries) {
      if (!entry.is_behind) continue;
      for (const ReadinessSubject* reader : readers(entry.name)) {
        doubts_.push_back(
            {reader->resource,
             formatted("it is behind with the roll-out of {}, which only the other node has", entry.name)});
      }
    }
  }

  void report_lag(const RolloutEntry& entry) {
    // A file that only waits for another one of its roll-out has nothing to add.
    const bool is_held = entry.lag == Lag::pending && std::ranges::any_of(asked_.entries, [&](const RolloutEntry& one) {
                           return one.change == entry.change && one.lag != Lag::pending;
                         });
    std::vector<RolledOutFile>& lags = found_.rolled_out;
    for (const ReadinessSubject* reader : readers(entry.name)) {
      if (asked_.is_compared(*reader, path_of(entry.name)))
        static_cast<void>(read_compared(reader->resource, path_of(entry.name), asked_.now, found_.expiring));
      if (!is_held && lags.size() < lags_max &&
          std::ranges::count(lags, reader->resource, &RolledOutFile::resource) < lags_of_resource_max)
        lags.push_back({reader->resource, entry.name, "", entry.lag});
    }
  }

  void choose(const std::string& name) {
    const std::string path = path_of(name);
    for (const ReadinessSubject* reader : readers(name)) {
      if (!asked_.is_compared(*reader, path)) continue;
      if (asked_.peer && is_absent(path) && !has_peer_got(name)) return news_.gone.push_back(name);
      if (ready_file_for(asked_.places, reader->agent, reader->settings, path).empty())
        chosen_.emplace(reader->resource, name);
    }
  }

  void compare(const ObjectId& resource, const std::string& name) {
    if (found_.rolled_out.size() >= Readiness::rolled_out_max)
      return doubts_.push_back({resource, formatted("the file {} is not compared: there are too many", name)});
    const std::string path = path_of(name);
    const auto content = read_compared(resource, path, asked_.now, found_.expiring);
    found_.rolled_out.push_back({resource, name, content ? to_hex(sha256(as_bytes(*content))) : ""});
    if (content) return;
    if (!is_absent(path)) {
      doubts_.push_back({resource, content.error().what});
    } else if (has_peer_got(name)) {
      doubts_.push_back({resource, formatted("the rolled-out file {} is missing", name)});
    }
  }

  const RolledOutQuestion& asked_;
  Readiness& found_;
  RecordNews& news_;
  std::set<ReadName> chosen_;
  std::vector<ServiceNote> doubts_;
};

}  // namespace

Result<std::string> read_compared(const ObjectId& resource, const std::string& path, WallTime now,
                                  std::vector<ExpiringCertificate>& expiring) {
  return read_listed(path, [&](const std::string& file, std::string_view content) {
    const auto validity = tls::validity_of(content, now);
    if (!validity || !validity->ends_soon(now) || std::ranges::contains(expiring, file, &ExpiringCertificate::path))
      return;
    const std::int64_t end = std::max<std::int64_t>(validity->until.unix_ms, 0);
    expiring.insert(std::ranges::upper_bound(expiring, end, {}, &ExpiringCertificate::expires_ms),
                    {resource, file, end});
    if (expiring.size() > Readiness::expiring_max) expiring.pop_back();
  });
}

std::vector<ServiceNote> examine_rolled_out(const RolledOutQuestion& question, Readiness& found, RecordNews& news) {
  return RolledOutExaminer{question, found, news}.run();
}

}  // namespace duet::execd
