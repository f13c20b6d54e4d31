// SPDX-License-Identifier: Apache-2.0
// A real duet-execd with directories of its own, and the client that duetd would be.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "core/message/exec.hpp"
#include "platform/ipc/client.hpp"
#include "platform/process/child.hpp"
#include "tests/waiting.hpp"

namespace duet::test {

/// Everything that duet-execd needs below one directory in /run: agents must lie where only root can write.
class Executor {
 public:
  Executor();
  Executor(const Executor&) = delete;
  Executor& operator=(const Executor&) = delete;
  ~Executor();

  /// Stands in for duet-run at the next start(): the body of a script.
  void install_supervisor(const std::string& body);
  /// Starts the process, with this library preloaded; returns once its socket is there.
  void start(const std::string& preloaded = {});
  /// SIGTERM or SIGKILL, and waits for its end.
  void stop(int signal);
  [[nodiscard]] pid_t pid() const { return process_->pid; }
  [[nodiscard]] const std::string& directory() const { return directory_; }
  [[nodiscard]] std::string socket() const { return directory_ + "/socket"; }
  /// Where duet-admind would give its orders. Its etc and lib are below directory(), its checkpw is to be installed.
  [[nodiscard]] std::string admin_socket() const { return directory_ + "/admin-socket"; }

  /// Installs an executable script; `body` follows "#!/bin/bash". `where` is one of ocf/PROVIDER, sbin, init.d.
  void install(const std::string& where, const std::string& name, const std::string& body) const;
  /// As if duet-admind had given it (core/agentapi/kept_secrets.hpp).
  void keep_secret(const std::string& reference, const std::string& value) const;
  /// Takes away the directory in which it makes cgroups; nothing may run.
  void remove_cgroups() const;
  /// Skips the test case unless the executor can make cgroups of version 2. To be called before start().
  void skip_without_cgroups() const;
  /// Path of a scratch file that agents may use; its name is in their scripts.
  [[nodiscard]] std::string scratch(const std::string& name) const { return directory_ + "/scratch/" + name; }

 private:
  std::string directory_;
  std::string cgroup_;
  std::string supervisor_ = DUET_RUN;
  std::optional<Child> process_;
};

/// A connection as duetd has it.
class Client {
 public:
  explicit Client(const Executor& executor);

  void send(const ExecRequest& request);
  /// The next reply that `wanted` takes; others are kept for later waits.
  ExecReply wait_for(const std::function<bool(const ExecReply&)>& wanted);
  RunEnded wait_for_end(std::uint64_t run);
  void wait_for_begin(std::uint64_t run);
  /// Sends and waits for the end.
  RunEnded run(const RunAgent& order);
  /// True if nothing arrives in that time.
  bool is_silent(Duration time);

  ExecWelcome welcome;

 private:
  std::optional<ipc::Client> connection_;
  std::vector<ExecReply> kept_;
};

/// For agents that end by themselves, and longer than any test waits for one that does not: whoever has to wait for
/// that one's end fails.
inline constexpr Duration long_timeout = 2 * patience;

/// An order for ocf:test:TYPE, resource "r", with that time-out.
[[nodiscard]] RunAgent order(std::uint64_t run, const std::string& type, Action action);

[[nodiscard]] bool is_alive(pid_t pid);
/// Number in a file, 0 if it is not there (yet).
[[nodiscard]] long number_in(const std::string& file);

}  // namespace duet::test
