// SPDX-License-Identifier: Apache-2.0
// See shared_port.hpp. The file is sparse, with a record for each port of each network namespace.
#include "agents/fence_xvm/shared_port.hpp"

#include <fcntl.h>
#include <sys/socket.h>
#include <unistd.h>

#include <cerrno>
#include <tuple>
#include <type_traits>

namespace duet::xvm {

namespace {

constexpr std::uint64_t record_bytes = 256;
// Primes. They bound the apparent size of the file; ports that get the same slot share their turns.
constexpr std::uint64_t port_slots = 1'000'003;
constexpr std::uint64_t namespace_stride = 65'537;

/// The namespace cookie, or 0 before Linux 5.14. Namespaces that share /run then share locks, which only costs time.
std::uint64_t network_namespace() {
  const UniqueFd socket{::socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0)};
  std::uint64_t cookie = 0;
  socklen_t length = sizeof cookie;
  return ::getsockopt(socket.get(), SOL_SOCKET, SO_NETNS_COOKIE, &cookie, &length) == 0 ? cookie : 0;
}

struct flock byte_lock(off_t byte, short type) {
  struct flock range {};
  range.l_type = type;
  range.l_whence = SEEK_SET;
  range.l_start = byte;
  range.l_len = 1;
  return range;
}

}  // namespace

SharedPort::SharedPort(std::uint16_t port, const char* path)
    : file_{::open(path, O_RDWR | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0600)},
      turn_{static_cast<off_t>(record_bytes * ((network_namespace() * namespace_stride + port) % port_slots))},
      waiting_{turn_ + 1} {}

/// Returns false only if another agent holds the lock: a file error must not prevent fencing.
bool SharedPort::lock(off_t byte, short type) {
  auto range = byte_lock(byte, type);
  return ::fcntl(file_.get(), F_OFD_SETLK, &range) == 0 || errno != EAGAIN;
}

bool SharedPort::take_turn() {
  const bool taken = lock(turn_, F_WRLCK);
  lock(waiting_, taken ? F_UNLCK : F_RDLCK);
  return taken;
}

void SharedPort::leave() {
  lock(turn_, F_UNLCK);
  lock(waiting_, F_UNLCK);
}

bool SharedPort::others_wait() const {
  auto range = byte_lock(waiting_, F_WRLCK);
  return ::fcntl(file_.get(), F_OFD_GETLK, &range) == 0 && range.l_type != F_UNLCK;
}

OpenRequests SharedPort::load() const {
  OpenRequests requests;
  return ::pread(file_.get(), &requests, sizeof requests, turn_) == sizeof requests ? requests : OpenRequests{};
}

void SharedPort::store(const OpenRequests& requests) {
  static_assert(std::is_trivially_copyable_v<OpenRequests> && sizeof requests <= record_bytes);
  std::ignore = ::pwrite(file_.get(), &requests, sizeof requests, turn_);
}

}  // namespace duet::xvm
