// SPDX-License-Identifier: Apache-2.0
// A cluster without a daemon for tests of the command line: a view that commands read and change, agents that answer
// from a table, streams that are kept.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <vector>

#include "cli/shell/screen.hpp"
#include "core/message/alert.hpp"
#include "core/message/ipc.hpp"
#include "core/message/setup.hpp"

namespace duet::cli::test {

inline constexpr NodeId server1{1};
inline constexpr NodeId server4{2};

/// What the fake duet-admind was asked, and says.
struct FakeAdmind {
  bool down = false;
  std::vector<SetupRequestBody> requests;  ///< but for KeepSecret and ControlJobOn
  std::vector<ControlJob> jobs;
  std::optional<Error> other_job;    ///< the answer to each of `jobs`
  std::vector<std::string> secrets;  ///< that it was to keep; "secret:000...1" refers to the second
  /// Answers a request; `say` prints one of its lines. Absent: everything is done in silence.
  std::function<SetupResult(const SetupRequestBody& request, const std::function<void(SetupProgress)>& say)> answer;
};

/// What the fake daemon knows and has been told.
struct FakeDaemon {
  ClusterView view;
  HistoryReply history;
  EventsReply events;
  /// Answers ClaimLeave, which is not in `requests`.
  std::function<AdminReply(ClusterView&)> claim_leave = [](ClusterView&) { return AdminReply{}; };
  std::vector<AdminRequest> requests;
  std::optional<Error> refuse;             ///< answer of every change
  std::optional<Error> refuse_in_advance;  ///< answer of the check before a stop, which is not in `requests`
  std::vector<std::string> notes;          ///< of every change
  std::vector<FenceDevice> tried;          ///< devices that it was asked to try; not in `requests`
  std::vector<TrialFinding> trial{{server1, TrialFault::none, "", "", ""}, {server4, TrialFault::none, "", "", ""}};
  AdminReply power_state;             ///< answer to AskPowerState, which is not in `requests`
  bool emergency = false;             ///< it can commit nothing, and would apply a change to itself alone
  std::vector<std::string> programs;  ///< that were run, with their arguments
  bool programs_work = false;
  bool down = false;          ///< no daemon is there
  bool lose_changes = false;  ///< the connection ends after a change was sent
  /// Called at each later question for the view: what the cluster did meanwhile.
  std::function<void(ClusterView&)> later;
  /// Called once, just before the next edits are applied: what another administrator did meanwhile.
  std::function<void(ClusterView&)> overtake;
  int questions = 0;
  FakeAdmind admind;
  std::vector<AlertResult> alert_results{{"ops", ""}};  ///< what duet-alertd answers
};

/// As duetd answers GetEvents.
[[nodiscard]] EventsReply events_after(EventsReply events, std::uint64_t number);

struct Printed {
  int code = 0;
  std::string out;
  std::string err;
};

struct Call {
  bool input_terminal = false;
  bool err_terminal = false;
  bool color = false;
  std::vector<std::string> input = {};          ///< lines on standard input
  std::vector<std::string> enabled_units = {};  ///< enabled at boot
  std::vector<std::string> stopped_units = {};  ///< of the others all run
  bool root = false;
  std::string corosync_conf = {};  ///< of this machine; empty: there is none
  std::string agent_secrets = {};  ///< the file
  std::string journal = {};        ///< what journalctl prints; other programs run
  std::string state_directory = {};
  /// What an agent answers, by its resource and action; absent: success.
  std::function<std::pair<int, std::string>(const std::map<std::string, std::string>&)> device = {};
  std::function<std::unique_ptr<Screen>()> screen = {};  ///< absent: there is no terminal
  bool as_pcs = false;
  std::string trusted_keys = {};  ///< the file
  Duration clock_step{0};         ///< passes whenever the command reads the clock
  std::string host_name = "server1";
  std::string rejected = {};  ///< a parameter or meta attribute with which validate-all fails
  std::optional<std::string> file_root = {};
  bool is_leaving = false;  ///< duetd-leave.service has a process
};

/// Runs `duet ARGUMENTS` against the fake daemon.
[[nodiscard]] Printed duet(FakeDaemon& daemon, const std::vector<std::string>& arguments, const Call& call = {});
/// The same from one line; blanks separate, '"' and "'" keep a word together.
[[nodiscard]] Printed duet(FakeDaemon& daemon, const std::string& line, const Call& call = {});
[[nodiscard]] std::vector<std::string> words_of(const std::string& line);

// ---- views ----------------------------------------------------------------------------------------------------------

/// Two nodes joined, nothing configured but the cluster's name.
[[nodiscard]] ClusterView empty_view();
/// The cluster of the tutorial: hagroup (VIP, haproxy) on server1, vmfence proven.
[[nodiscard]] ClusterView tutorial_view();
/// Named states for the golden files of the status.
[[nodiscard]] const std::map<std::string, std::function<ClusterView()>>& states();

/// Puts a resource on a node (running, probed, in its may-run set) and as stopped on the other.
void run_on(ClusterView& view, const ObjectId& id, NodeId node);
void stop_everywhere(ClusterView& view, const ObjectId& id);
[[nodiscard]] FailureRecord failure(Action action, Duration interval, std::int32_t count, std::int32_t exit_code,
                                    const std::string& reason);

/// What was asked: one edit of a change, or an action.
template <class Edit>
const Edit& edit_of(const FakeDaemon& daemon, std::size_t request = 0, std::size_t edit = 0) {
  return std::get<Edit>(std::get<std::vector<ConfigEdit>>(daemon.requests.at(request).body).at(edit));
}
/// What duet-admind was asked.
template <class Request>
const Request& setup_of(const FakeDaemon& daemon, std::size_t request = 0) {
  return std::get<Request>(daemon.admind.requests.at(request));
}
template <class Action>
const Action& action_of(const FakeDaemon& daemon, std::size_t request = 0) {
  return std::get<Action>(std::get<ClusterAction>(daemon.requests.at(request).body));
}

}  // namespace duet::cli::test
