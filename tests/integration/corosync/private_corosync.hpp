// SPDX-License-Identifier: Apache-2.0
// A corosync of the test's own: node 7 of two, the other one never comes; in network and mount namespaces that the test
// process made for itself. It never meets the machine's corosync, because libqb's abstract sockets belong to the
// network namespace.
#pragma once

#include <sys/types.h>

#include <string>

namespace duet::test {

/// Moves this process into new namespaces with private /run, /dev/shm and /tmp, once. Skips the test if that is not
/// allowed, or if this machine has no corosync (installed, named by DUET_TEST_COROSYNC, or in the lab's cache).
void enter_sandbox();

class PrivateCorosync {
 public:
  /// Node 7 of two, the other one never comes.
  PrivateCorosync();
  /// With this `nodelist { ... }` of corosync.conf.
  explicit PrivateCorosync(const std::string& nodelist);
  ~PrivateCorosync() { kill(); }
  PrivateCorosync(const PrivateCorosync&) = delete;
  PrivateCorosync& operator=(const PrivateCorosync&) = delete;

  void start();
  /// SIGKILL, and waits for its end.
  void kill();
  void pause();
  void resume();

 private:
  std::string configuration_;
  pid_t pid_ = -1;
};

/// The detached threads of an earlier test's session may still run. A child would wait for ever for a lock of theirs.
pid_t fork_without_threads();

}  // namespace duet::test
