// SPDX-License-Identifier: Apache-2.0
// What stands between our code and `new`, send() and recv().
#include "tests/integration/daemon/hardship.hpp"

#include <sys/socket.h>
#include <sys/time.h>

#include <algorithm>
#include <atomic>
#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <new>

namespace duet::test {

namespace {

std::atomic<std::int64_t> allocations_left{0};  // goes on below 0, where it never comes back from
std::atomic<bool> failure_is_fatal{false};
std::atomic<bool> interrupting{false};

/// Of `size` so many bytes are moved; 0: the call is interrupted.
std::size_t moved(std::size_t size) {
  static std::atomic<unsigned> calls{0};
  if (!interrupting) return size;
  errno = EINTR;
  return ++calls % 3 == 0 ? 0 : std::min<std::size_t>(size, 7);
}

}  // namespace

void fail_allocation(std::int64_t number, bool fatal) {
  failure_is_fatal = fatal;
  allocations_left = number;
}

void interrupt_everything() {
  struct sigaction action {};
  action.sa_handler = [](int) {};  // without SA_RESTART
  sigaction(SIGALRM, &action, nullptr);
  const itimerval often{{0, 500}, {0, 500}};
  setitimer(ITIMER_REAL, &often, nullptr);
  interrupting = true;
}

// The names are the linker's; _Znwm is operator new(std::size_t).
extern "C" {

void* __real__Znwm(std::size_t size);
ssize_t __real_send(int socket, const void* data, std::size_t size, int flags);
ssize_t __real_recv(int socket, void* data, std::size_t size, int flags);

void* __wrap__Znwm(std::size_t size) {
  if (--allocations_left != 0) return __real__Znwm(size);
  if (const std::new_handler handler = std::get_new_handler(); handler != nullptr) handler();  // as the real one does
  if (failure_is_fatal) std::abort();
  return __real__Znwm(size);
}

ssize_t __wrap_send(int socket, const void* data, std::size_t size, int flags) {
  const std::size_t part = moved(size);
  return part == 0 && size != 0 ? -1 : __real_send(socket, data, part, flags);
}

ssize_t __wrap_recv(int socket, void* data, std::size_t size, int flags) {
  const std::size_t part = moved(size);
  return part == 0 && size != 0 ? -1 : __real_recv(socket, data, part, flags);
}
}

}  // namespace duet::test
