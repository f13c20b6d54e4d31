// SPDX-License-Identifier: Apache-2.0
// See notify_calls.hpp.
#include "daemon/execd/scripts/notify_calls.hpp"

#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <map>

#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "platform/listed/script.hpp"
#include "platform/process/listing.hpp"
#include "platform/process/read_file.hpp"
#include "platform/process/write_file.hpp"

namespace duet::execd {

namespace {

constexpr std::size_t words_of_state = 9;
constexpr std::size_t failure_length = 400;

/// No id has a colon.
std::string failure_path(const std::string& directory, const ObjectId& resource) {
  return formatted("{}/{}:failure", directory, resource);
}

void tell_journal(const std::string& line) {
  static_cast<void>(write_fully(STDERR_FILENO, line + '\n'));
}

class NotifyCalls {
 public:
  NotifyCalls(std::string directory, const std::string& list_path)
      : directory_{std::move(directory)}, list_{read_readiness_list(list_path)} {}

  void begin(const NotifyStates& order) {
    for (const std::string& name : names_in(directory_)) {
      if (!std::ranges::contains(order.states, name.substr(0, name.find(':')), &NotifyState::resource))
        unlink((directory_ + '/' + name).c_str());
    }
    for (const NotifyState& one : order.states) {
      const bool is_new = !one.state.empty() && record_state(one);
      if (is_new || one.forgets_failure) unlink(failure_path(directory_, one.resource).c_str());
      if (is_new && !one.script.empty()) start(one, one.script, {});
      if (is_new && !one.any.empty()) start(one, one.any, one.arguments);
    }
  }

  void await_ends() {
    siginfo_t info{};
    while (!calls_.empty() && waitid(P_ALL, 0, &info, WEXITED) == 0) {
      const auto call = calls_.extract(info.si_pid);
      const ProcessEnd end{info.si_code == CLD_EXITED ? Ending::exited : Ending::signalled, info.si_status};
      if (call && !end.succeeded()) record_failure(call.mapped(), "the script " + ending_text(end));
    }
  }

 private:
  struct Call {
    ObjectId resource;
    std::string state;
    std::string script;
  };

  /// False if that is the last state. The record is a symbolic link, which needs no space in a full /run.
  [[nodiscard]] bool record_state(const NotifyState& one) const {
    const std::string path = directory_ + '/' + one.resource;
    std::error_code error;
    if (std::filesystem::read_symlink(path, error) == one.state) return false;
    std::filesystem::remove(path, error);
    std::filesystem::create_symlink(one.state, path, error);
    if (error) tell_journal(formatted("{}: {}; its notify scripts may be called again", path, error.message()));
    return true;
  }

  void start(const NotifyState& one, const std::string& name, const std::vector<std::string>& arguments) {
    const Call call{one.resource, one.state, name};
    tell_journal(formatted("{}: starting the notify script {} for {}", one.resource, name, one.state));
    const auto child = spawn_script(name, arguments);
    if (!child) return record_failure(call, child.error().what);
    calls_.emplace(child->pid, call);
  }

  [[nodiscard]] Result<Child> spawn_script(const std::string& name, const std::vector<std::string>& arguments) const {
    auto script = DUET_TRY(listed_script(list_, "notify:" + name));
    const auto runnable = DUET_TRY(prepare_script(script));
    script.command.append_range(arguments);
    return spawn({runnable.program,
                  script.command,
                  runnable.environment,
                  {{1, STDERR_FILENO}, {2, STDERR_FILENO}},
                  true,
                  runnable.account});
  }

  void record_failure(const Call& call, const std::string& why) const {
    const std::string text =
        escape_line(formatted("the notify script {} for {} failed: {}", call.script, call.state, why), failure_length);
    tell_journal(formatted("{}: {}", call.resource, text));
    static_cast<void>(replace_file(AT_FDCWD, failure_path(directory_, call.resource), text));
  }

  std::string directory_;
  Result<ReadinessList> list_;
  std::map<pid_t, Call> calls_;
};

}  // namespace

std::vector<std::string> notify_arguments(const NotifyStates& order) {
  std::vector<std::string> words;
  for (const NotifyState& one : order.states) {
    std::vector<std::string> own{one.resource, one.state, one.script, one.any, one.forgets_failure ? "cleanup" : ""};
    own.append_range(one.arguments);
    own.resize(words_of_state);
    words.append_range(own);
  }
  return words;
}

std::optional<NotifyStates> read_notify_arguments(std::span<const std::string> words) {
  if (words.size() % words_of_state != 0) return std::nullopt;
  NotifyStates order;
  for (; !words.empty(); words = words.subspan(words_of_state)) {
    order.states.push_back({words[0],
                            words[1],
                            words[2],
                            words[3],
                            {words.begin() + 5, words.begin() + words_of_state},
                            !words[4].empty()});
  }
  return order;
}

void make_notify_calls(const std::string& directory, const std::string& list_path, const NotifyStates& order,
                       const std::function<void()>& begun) {
  NotifyCalls calls{directory, list_path};
  mkdir(directory.c_str(), 0700);
  // The duet-notify of an earlier duet-execd may not have started its scripts yet.
  UniqueFd lock{open(directory.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC)};
  flock(lock.get(), LOCK_EX);
  calls.begin(order);
  lock.reset();
  begun();
  calls.await_ends();
}

std::string notify_failure(const std::string& directory, const ObjectId& resource) {
  return read_file(failure_path(directory, resource)).value_or("");
}

}  // namespace duet::execd
