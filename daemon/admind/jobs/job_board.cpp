// SPDX-License-Identifier: Apache-2.0
// See job_board.hpp.
#include "daemon/admind/jobs/job_board.hpp"

#include <algorithm>
#include <thread>

#include "core/base/format.hpp"
#include "core/setup/version_floor.hpp"
#include "daemon/admind/commands.hpp"
#include "daemon/admind/common/new_id.hpp"
#include "platform/clock/clock.hpp"

namespace duet::admind {

namespace {

using JobState = PlannedJob::State;

/// Of each kind. One more copy is kept, so that none is forgotten and then taken for new.
constexpr int own_jobs_kept = 3;
/// Of two jobs that begin together, the one with the lower id looks again so often, until the other has withdrawn.
constexpr int contention_looks = 20;
constexpr Duration contention_pause = 50ms;
constexpr Duration command_job_limit = 30min;  ///< more than the limits of all steps of a roll-out

std::unexpected<Error> job_in_progress(const PlannedJob& job) {
  return fail(Errc::busy, formatted("the {} is in progress", job.title),
              formatted("{} has begun it, and only one planned job runs at a time", job.author),
              job.kind == PlannedJob::Kind::reboot
                  ? "follow it with 'duet node reboot --status', or end it with 'duet node reboot --cancel'"
                  : "repeat the command when that job has ended");
}

/// Why the other node has not sent its list. A node below the floor cannot read the request, so no job begins beside
/// it: it would skip checks that the steps rely on.
std::unexpected<Error> without_list(Nodes& nodes, const Error& error) {
  if (error.code != Errc::malformed) return std::unexpected{error};
  const std::string peer = nodes.peer();
  const auto facts = part_of<NodeFacts>(ask_node(nodes, peer, DescribeNode{}), peer);
  if (!facts || !setup::is_below_floor(facts->version)) return std::unexpected{on_node(peer, error)};
  return fail(Errc::refused, formatted("{} runs duet {}", peer, facts->version),
              formatted("this version works only beside {} or later", oldest_release), setup::floor_advice(peer));
}

}  // namespace

JobBoard::JobBoard(Memory& memory, Hooks hooks)
    : memory_{memory},
      hooks_{std::move(hooks)},
      jobs_{memory.state().jobs},
      copy_deadline_{hooks_.now() + PlannedJob::lease},
      is_shared_{jobs_.empty()} {
  for (KeptJob& kept : jobs_) {
    if (!kept.is_own || !kept.job.is_running()) continue;
    close(kept, JobState::interrupted,
          Error{Errc::unknown_result, "the duet-admind that ran the job has restarted", "", "duet status"});
  }
}

Result<JobList> JobBoard::control(Nodes& nodes, const ControlJob& request) {
  if (request.verb == ControlJob::Verb::check) return check(nodes, request.job.id).transform([] { return JobList{}; });
  if (request.verb == ControlJob::Verb::begin)
    return begin(nodes, request.job, request.limit).transform([](const PlannedJob& job) { return JobList{{job}}; });
  end(request.job);
  keep_up(nodes);
  return JobList{};
}

Result<void> JobBoard::check(Nodes& nodes, const std::string& id) {
  const auto is_rival = [&](const KeptJob& kept) { return kept.job.is_running() && kept.job.id != id; };
  std::unique_lock lock{mutex_};
  if (const auto rival = std::ranges::find_if(jobs_, is_rival); rival != jobs_.end() && !rival->is_own) {
    lock.unlock();
    static_cast<void>(share(nodes));  // the job may just have been interrupted, and its repair must not wait
    lock.lock();
  }
  expire();
  const auto rival = std::ranges::find_if(jobs_, is_rival);
  return rival == jobs_.end() ? Result<void>{} : job_in_progress(rival->job);
}

Result<PlannedJob> JobBoard::begin(Nodes& nodes, PlannedJob job, Duration limit) {
  job = {job.kind,       job.title,         job.id.empty() ? new_id() : job.id,
         nodes.author(), JobState::running, wall_now().unix_ms};
  DUET_TRY(check(nodes, job.id));
  std::unique_lock lock{mutex_};
  for (const KeptJob& kept : jobs_) {
    if (kept.is_own && kept.job.is_running()) return job_in_progress(kept.job);
    if (kept.job.id != job.id) continue;
    if (kept.is_own) return fail(Errc::exists, "this node has run that job already");
    job.author = kept.job.author;  // the other node hands the job over
  }
  jobs_.push_back({job, true});
  own_deadline_ = hooks_.now() + limit;
  lock.unlock();
  auto won = contend(nodes, job.id);
  if (!won && job.kind == PlannedJob::Kind::rollout && is_away(won.error())) won = {};  // that node catches up
  lock.lock();
  is_saved_ = false;
  if (!won) {
    std::erase_if(jobs_, [&](const KeptJob& kept) { return kept.is_own && kept.job.id == job.id; });
    is_shared_ = false;
  }
  lock.unlock();
  if (!won && won.error().code == Errc::busy) static_cast<void>(share(nodes));
  publish();
  return won.transform([&] { return job; });
}

Result<void> JobBoard::contend(Nodes& nodes, const std::string& id) {
  for (int look = 1;; ++look) {
    const auto theirs = share(nodes);
    if (!theirs) return without_list(nodes, theirs.error());
    const auto rival =
        std::ranges::find_if(theirs->jobs, [&](const PlannedJob& job) { return job.is_running() && job.id != id; });
    if (rival == theirs->jobs.end()) return {};
    if (rival->id < id || look == contention_looks) return job_in_progress(*rival);
    std::this_thread::sleep_for(contention_pause);
  }
}

void JobBoard::end(const PlannedJob& outcome) {
  const std::lock_guard lock{mutex_};
  KeptJob* const kept = find(outcome.id, true);
  if (kept == nullptr || !kept->job.is_running()) return;
  kept->job.summary = outcome.summary;
  const JobState failure = outcome.state == JobState::interrupted ? outcome.state : JobState::failed;
  close(*kept, outcome.error ? failure : JobState::succeeded, outcome.error);
}

JobList JobBoard::exchange(const JobList& theirs) {
  std::unique_lock lock{mutex_};
  const auto is_withdrawn = [&](const KeptJob& kept) {
    return !kept.is_own && kept.job.is_running() && !std::ranges::contains(theirs.jobs, kept.job.id, &PlannedJob::id);
  };
  if (std::erase_if(jobs_, is_withdrawn) > 0) is_saved_ = false;
  for (const PlannedJob& job : theirs.jobs) take_copy(job);
  copy_deadline_ = hooks_.now() + PlannedJob::lease;
  JobList own = own_jobs();
  const bool has_news = !is_saved_;
  lock.unlock();
  if (has_news) publish();
  return own;
}

Result<JobList> JobBoard::share(Nodes& nodes) {
  const std::string peer = nodes.peer();
  const std::lock_guard turn{sharing_};
  std::unique_lock lock{mutex_};
  is_shared_ = true;
  if (peer.empty()) return JobList{};
  const JobList own = own_jobs();
  lock.unlock();
  auto theirs = part_of<JobList>(ask_node(nodes, peer, own), peer);
  lock.lock();
  if (!theirs) {
    is_shared_ = false;
    return theirs;
  }
  // A reply can arrive after the request that withdraws its running job, so only its outcomes are kept.
  for (const PlannedJob& job : theirs->jobs) {
    if (!job.is_running()) take_copy(job);
  }
  return theirs;
}

void JobBoard::publish() {
  const std::lock_guard turn{publishing_};
  std::unique_lock lock{mutex_};
  expire();
  JobList news;
  trim();
  for (const KeptJob& kept : jobs_) {
    if (!kept.is_event && kept.job.kind != PlannedJob::Kind::replacement) news.jobs.push_back(kept.job);
  }
  lock.unlock();
  const bool is_told = hooks_.tell_duetd(news).has_value();
  lock.lock();
  for (KeptJob& kept : jobs_) {
    const auto is_same = [&](const PlannedJob& job) {
      return job.id == kept.job.id && job.state == kept.job.state && job.ended_ms == kept.job.ended_ms;
    };
    if (!is_told || kept.job.is_running() || std::ranges::none_of(news.jobs, is_same)) continue;
    kept.is_event = true;
    is_saved_ = false;
  }
  if (std::exchange(is_saved_, true)) return;
  trim();
  const std::vector<KeptJob> jobs = jobs_;
  lock.unlock();
  if (memory_.update([&](AdmindState& state) { state.jobs = jobs; })) return;
  lock.lock();
  is_saved_ = false;
}

bool JobBoard::has_work() const {
  const std::lock_guard lock{mutex_};
  return !is_shared_ || !is_saved_ || !std::ranges::all_of(jobs_, &KeptJob::is_event);
}

void JobBoard::keep_up(Nodes& nodes) {
  publish();
  std::unique_lock lock{mutex_};
  if (is_shared_ &&
      std::ranges::none_of(jobs_, [](const KeptJob& kept) { return kept.is_own && kept.job.is_running(); }))
    return;
  lock.unlock();
  static_cast<void>(share(nodes));  // a node that is away is told when it is back
}

Result<void> JobBoard::check_step(PlannedJob::Kind kind) const {
  const std::lock_guard lock{mutex_};
  for (const KeptJob& kept : jobs_) {
    const bool forms_cluster =
        kept.job.kind == PlannedJob::Kind::replacement && kind == PlannedJob::Kind::corosync_change;
    if (kept.is_own && kept.job.is_running() && kept.job.kind != kind && !forms_cluster)
      return job_in_progress(kept.job);
  }
  return {};
}

std::optional<KeptJob> JobBoard::newest(PlannedJob::Kind kind) const {
  const std::lock_guard lock{mutex_};
  const auto found =
      std::find_if(jobs_.rbegin(), jobs_.rend(), [&](const KeptJob& kept) { return kept.job.kind == kind; });
  return found == jobs_.rend() ? std::nullopt : std::optional{*found};
}

KeptJob* JobBoard::find(const std::string& id, bool is_own) {
  const auto found =
      std::ranges::find_if(jobs_, [&](const KeptJob& kept) { return kept.is_own == is_own && kept.job.id == id; });
  return found == jobs_.end() ? nullptr : &*found;
}

JobList JobBoard::own_jobs() const {
  JobList own;
  for (const KeptJob& kept : jobs_) {
    if (kept.is_own) own.jobs.push_back(kept.job);
  }
  return own;
}

void JobBoard::take_copy(const PlannedJob& job) {
  if (KeptJob* const known = find(job.id, false)) {
    if (known->job.state == job.state || !(known->job.is_running() || known->job.state == JobState::unheard)) return;
    *known = {job};
  } else {
    // Only a job that this node did not see running needs the clocks for its place.
    const auto is_later = [&](const KeptJob& kept) { return !job.is_running() && kept.job.began_ms > job.began_ms; };
    jobs_.insert(std::ranges::find_if(jobs_, is_later), KeptJob{job});
  }
  is_saved_ = false;
}

void JobBoard::close(KeptJob& kept, JobState state, std::optional<Error> error) {
  kept.job.state = state;
  kept.job.error = std::move(error);
  kept.job.ended_ms = wall_now().unix_ms;
  is_saved_ = false;
  if (kept.is_own) is_shared_ = false;
}

void JobBoard::expire() {
  for (KeptJob& kept : jobs_) {
    if (!kept.job.is_running() || hooks_.now() < (kept.is_own ? own_deadline_ : copy_deadline_)) continue;
    close(kept, kept.is_own ? JobState::interrupted : JobState::unheard,
          Error{Errc::unknown_result,
                kept.is_own ? "the job has expired" : "the node that ran the job no longer reports on it", "",
                "duet status"});
  }
}

void JobBoard::trim() {
  std::erase_if(jobs_, [](const KeptJob& kept) {
    return kept.job.kind == PlannedJob::Kind::replacement && !kept.job.is_running();
  });
  for (auto kept = jobs_.begin(); kept != jobs_.end();) {
    const auto later = std::count_if(kept + 1, jobs_.end(), [&](const KeptJob& other) {
      return other.is_own == kept->is_own && other.job.kind == kept->job.kind;
    });
    kept = later >= own_jobs_kept + (kept->is_own ? 0 : 1) ? jobs_.erase(kept) : kept + 1;
  }
}

SetupResult run_as_job(Nodes& nodes, PlannedJob job, const std::function<SetupResult()>& work) {
  job.id = new_id();
  const auto begun = ask_node(nodes, nodes.self(), ControlJob{ControlJob::Verb::begin, job, command_job_limit});
  if (!begun) return failed(begun.error());
  SetupResult result = work();
  job.summary = result.text;
  job.error = result.error;
  static_cast<void>(ask_node(nodes, nodes.self(), ControlJob{ControlJob::Verb::end, job}));
  return result;
}

SetupResult run_within_job(Nodes& nodes, const std::string& id, const std::function<SetupResult()>& work) {
  const auto idle = ask_node(nodes, nodes.self(), ControlJob{ControlJob::Verb::check, {.id = id}});
  return idle ? work() : failed(idle.error());
}

}  // namespace duet::admind
