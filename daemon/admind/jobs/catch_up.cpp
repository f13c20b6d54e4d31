// SPDX-License-Identifier: Apache-2.0
// See catch_up.hpp.
#include "daemon/admind/jobs/catch_up.hpp"

#include <algorithm>
#include <ranges>
#include <utility>

#include "core/base/format.hpp"
#include "daemon/admind/common/new_id.hpp"
#include "daemon/admind/jobs/job_board.hpp"
#include "daemon/admind/jobs/roll_out.hpp"
#include "platform/listed/rolled_out.hpp"

namespace duet::admind {

namespace {

constexpr Duration retry_after_interruption = 2s;
/// For a consent that root may give, or a fault that someone may repair. These looks change nothing.
constexpr Duration retry_after_refusal = 15s;
/// An installation that keeps breaking off may itself be the cause.
constexpr int installations_max = 5;

bool is_interruption(const Error& error) {
  return is_away(error) || error.code == Errc::busy || error.code == Errc::unknown_result;
}

/// Two lines of readiness.conf may have different paths on purpose. 0.6.0 does not tell its paths.
bool is_same_place(const FileState& own, const FileState& theirs, std::size_t index) {
  if (!own.survey || !theirs.survey || index >= std::min(own.survey->places.size(), theirs.survey->places.size()))
    return true;
  const FilePlace& here = own.survey->places[index];
  const FilePlace& there = theirs.survey->places[index];
  return here.path == there.path || (here.kind == PlaceKind::line && there.kind == PlaceKind::line);
}

/// The verdict on one file by the digests alone. Lag::pending: it can be installed.
Lag lag_by_digests(const RolloutEntry& entry, const std::string& own, const std::string& theirs) {
  if (theirs == entry.digest) return Lag::none;
  const bool is_base = std::ranges::contains(entry.bases, theirs);
  if (theirs == own && !is_base) return Lag::none;  // an administrator has made them equal, or has deleted both
  if (entry.lag == Lag::failed) return Lag::failed;
  return theirs.empty() || is_base ? Lag::pending : Lag::conflict;
}

/// One attempt to deliver files that belong together.
class Delivery {
 public:
  Delivery(Nodes& nodes, const std::string& peer, RolloutEntries set, int& installations)
      : rollout_{nodes, nodes.self(), peer, no_change}, set_{std::move(set)}, installations_{installations} {}

  /// Returns the worst lag that remains.
  Result<Lag> run() {
    DUET_TRY(read_contents());
    DUET_TRY(judge());
    if (is_due()) {
      const std::string title = formatted("catch-up of {} with {}", rollout_.last, base_names(rollout_.files));
      const SetupResult result = run_as_job(rollout_.nodes, {PlannedJob::Kind::rollout, title}, [this] {
        const auto done = install();
        SetupResult outcome = done ? SetupResult{} : failed(done.error());
        outcome.text = done.value_or("");
        return outcome;
      });
      if (result.error && is_due()) return std::unexpected{*result.error};
    }
    for (std::size_t index = 0; index < set_.size(); ++index) {
      if (lags_[index] == set_[index].lag) continue;
      DUET_TRY(use_record(FileStep::note_lag, set_[index], lags_[index]));
    }
    return worst();
  }

 private:
  [[nodiscard]] Lag worst() const { return std::ranges::max(lags_); }
  /// A file that is no longer owed must first leave the set, or it would be overwritten with the others.
  [[nodiscard]] bool is_due() const { return std::ranges::count(lags_, Lag::pending) == std::ssize(lags_); }

  Result<FileState> use_record(FileStep step, const RolloutEntry& entry, Lag lag = Lag::none) {
    const ChangeFile order{.step = step, .change = entry.change, .name = entry.name, .lag = lag};
    return part_of<FileState>(ask_node(rollout_.nodes, rollout_.first, order), rollout_.first);
  }

  Result<void> read_contents() {
    rollout_.files.clear();
    for (const RolloutEntry& entry : set_) {
      rollout_.files.push_back({entry.name, DUET_TRY(use_record(FileStep::read_owed, entry)).content});
    }
    return {};
  }

  /// The test comes first, because it also tells whether that node has an unfinished roll-out, whose files may go.
  Result<void> judge() {
    const auto tested = rollout_.step(rollout_.last, FileStep::test);
    if (!tested && is_interruption(tested.error())) return std::unexpected{tested.error()};
    const Rollout look{rollout_.nodes, rollout_.first, rollout_.last, no_change, rollout_.files};
    const auto theirs = look.step(look.last, FileStep::drop);
    if (!theirs && (is_interruption(theirs.error()) || theirs.error().code == Errc::not_found))
      return std::unexpected{theirs.error()};
    const auto own = DUET_TRY(look.step(look.first, FileStep::drop));
    lags_.assign(set_.size(), Lag::refused);
    if (!theirs) return {};
    for (std::size_t index = 0; index < set_.size(); ++index) {
      if (is_same_place(own, *theirs, index))
        lags_[index] = lag_by_digests(set_[index], own.digests[index], theirs->digests[index]);
    }
    if (tested || !is_due()) return {};
    const bool is_refused = tested.error().code == Errc::refused || tested.error().code == Errc::not_permitted;
    std::ranges::replace(lags_, Lag::pending, is_refused ? Lag::refused : Lag::rejected);
    return {};
  }

  /// Another job may have run since the first look. Doubts stop nothing: the administrator has accepted the content.
  Result<std::string> install() {
    rollout_.change = new_id();
    DUET_TRY(read_contents());
    DUET_TRY(judge());
    if (!is_due()) return "nothing was changed";
    const auto installed = rollout_.step(rollout_.last, FileStep::install_last);
    if (installed || !is_interruption(installed.error()) || ++installations_ >= installations_max)
      std::ranges::replace(lags_, Lag::pending, installed ? Lag::none : Lag::failed);
    return installed.transform([](const FileState& state) { return std::string{state.content.view()}; });
  }

  Rollout rollout_;
  RolloutEntries set_;
  int& installations_;
  std::vector<Lag> lags_;  ///< one for each of set_
};

}  // namespace

Result<void> CatchUp::run(Nodes& nodes, const std::string& owed, Instant now) {
  // Each delivery changes the list, so a file whose test needed the delivered one is tried again at once.
  if (std::exchange(last_owed_, owed) == owed && now < next_try_) return last_result_;
  const std::string peer = DUET_TRY(peer_of(nodes));
  const RolloutEntries entries = parse_rollout_entries(owed);
  std::erase_if(installations_,
                [&](const auto& count) { return !std::ranges::contains(entries, count.first, &RolloutEntry::change); });
  last_result_ = {};
  const auto deliver = [&](const RolloutEntries& set) {
    const auto lag = Delivery{nodes, peer, set, installations_[set.front().change]}.run();
    if (!lag) last_result_ = std::unexpected{lag.error()};
    return lag;
  };
  RolloutEntries rejected;
  int rejected_sets = 0;
  for (const auto& part :
       entries | std::views::chunk_by([](auto&one, auto&next) { return one.change == next.change; })) {
    RolloutEntries set(part.begin(), part.end());
    const auto lag = deliver(set);
    if (!lag && is_interruption(lag.error())) break;
    if (lag != Lag::rejected) continue;
    for (RolloutEntry& entry : set) entry.lag = Lag::rejected;
    rejected.append_range(set);
    ++rejected_sets;
  }
  // Each may need the other, because the versions that have led from one to the next were replaced meanwhile.
  if (rejected_sets > 1 && fit_one_rollout(rejected)) static_cast<void>(deliver(rejected));
  next_try_ = now + (last_result_ ? retry_after_refusal : retry_after_interruption);
  return last_result_;
}

}  // namespace duet::admind
