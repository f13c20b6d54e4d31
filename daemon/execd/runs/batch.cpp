// SPDX-License-Identifier: Apache-2.0
// See batch.hpp. Files of a batch, besides those of duet-run: "members" (a line "RUN PLACE" for each call) and
// "results" (written by the agent).
#include "daemon/execd/runs/batch.hpp"

#include <fcntl.h>

#include <sstream>

#include "core/agentapi/ocf_batch.hpp"
#include "core/agentapi/ocf_call.hpp"
#include "core/base/format.hpp"
#include "platform/clock/clock.hpp"
#include "platform/process/read_file.hpp"

namespace duet::execd {

namespace {

constexpr const char* members_file = "/members";
constexpr const char* results_file = "/results";
/// Only the results of a batch with a slow member wait for this. The others are read at the end of the process.
constexpr Duration results_pause = 20ms;

}  // namespace

Batch::Batch(Loop& loop, Places& places, Place place, Hooks hooks)
    : loop_{loop},
      places_{places},
      place_{std::move(place)},
      hooks_{std::move(hooks)},
      began_{boot_now()},
      next_look_{loop, [this] {
                   next_look_.arm_in(results_pause);
                   read_results();
                 }} {}

Result<void> Batch::start(const std::string& supervisor, AgentCommand command, std::vector<Member> members,
                          std::string calls) {
  members_ = std::move(members);
  is_reported_.resize(members_.size());
  std::string list;
  for (const Member& member : members_) list += formatted("{} {}\n", member.run, member.place);
  DUET_TRY(replace_file(AT_FDCWD, place_.directory + members_file, list));
  command.arguments = {"batch", command.arguments.front(), place_.directory + results_file};
  command.environment = plain_environment();
  command.input = std::move(calls);
  auto process = DUET_TRY(Supervised::start(loop_, supervisor, place_.directory, place_.cgroup, command,
                                            [this](const std::optional<RunResult>& result) { finish(result); }));
  process_ = std::move(process);
  next_look_.arm_in(results_pause);
  return {};
}

void Batch::adopt() {
  std::istringstream list{read_file(place_.directory + members_file).value_or("")};
  for (Member member; list >> member.run >> member.place;) members_.push_back(member);
  is_reported_.resize(members_.size());
  process_ = Supervised::adopt(loop_, place_.directory, [this](const std::optional<RunResult>& result) {
               finish(result);
             }).value();
  next_look_.arm_in(results_pause);
}

void Batch::read_results() {
  for (BatchResult& one : parse_batch_results(read_file(place_.directory + results_file).value_or(""))) {
    if (one.call >= members_.size() || is_reported_[one.call]) continue;
    is_reported_[one.call] = true;
    RunResult result;
    result.code = static_cast<int>(one.code.value_or(0));
    result.took_ms = (boot_now() - began_) / 1ms;
    result.ended_unix_ms = wall_now().unix_ms;
    result.err = std::move(one.errors);
    hooks_.reported(members_[one.call], one.code ? std::optional{std::move(result)} : std::nullopt);
  }
}

void Batch::finish(const std::optional<RunResult>& result) {
  next_look_.cancel();
  if (result) return end(result);
  // Without its supervisor the agent may still be at work.
  places_.kill(place_, [this](bool died) {
    RunResult undead;
    undead.how = How::timed_out;
    undead.ended_unix_ms = wall_now().unix_ms;
    undead.survivors = true;
    end(died ? std::nullopt : std::optional{undead});
  });
}

void Batch::end(const std::optional<RunResult>& result) {
  read_results();
  std::vector<Member> rest;
  for (std::size_t i = 0; i < members_.size(); ++i) {
    if (!is_reported_[i]) rest.push_back(members_[i]);
  }
  hooks_.ended(rest, result);
}

}  // namespace duet::execd
