// SPDX-License-Identifier: Apache-2.0
// setresuid(2), capabilities(7), seccomp(2).
#include "daemon/virtd/privileges.hpp"

#include <grp.h>
#include <linux/audit.h>
#include <linux/capability.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <pwd.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstddef>
#include <cstring>

namespace duet::virtd {

namespace {

Error rights_error(const std::string& what) {
  return Error{Errc::backend, what, std::strerror(errno)};
}

Result<passwd> find_user(const std::string& name) {
  errno = 0;
  const passwd* found = getpwnam(name.c_str());
  if (found == nullptr) {
    return fail(Errc::not_found, "user " + name, errno != 0 ? std::strerror(errno) : "there is no such user",
                "systemd-sysusers, or: useradd --system --no-create-home --shell /usr/sbin/nologin " + name);
  }
  return *found;
}

/// Needs a capability that goes with the user: first of all. Where there is none of it (EPERM) the set gives nothing to
/// a process that may gain no rights.
Result<void> empty_bounding_set() {
  for (unsigned long capability = 0; prctl(PR_CAPBSET_READ, capability, 0, 0, 0) >= 0; ++capability) {
    if (prctl(PR_CAPBSET_DROP, capability, 0, 0, 0) != 0 && errno != EPERM) {
      return std::unexpected{rights_error("capability bounding set")};
    }
  }
  return {};
}

/// Out of the ambient, inheritable, permitted and effective sets.
Result<void> drop_capabilities() {
  static_cast<void>(prctl(PR_CAP_AMBIENT, PR_CAP_AMBIENT_CLEAR_ALL, 0, 0, 0));
  __user_cap_header_struct header{_LINUX_CAPABILITY_VERSION_3, 0};
  std::array<__user_cap_data_struct, _LINUX_CAPABILITY_U32S_3> none{};
  if (syscall(SYS_capset, &header, none.data()) != 0) return std::unexpected{rights_error("capset")};
  return {};
}

Result<void> seal() {
  if (prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) != 0) return std::unexpected{rights_error("no new privileges")};
  if (prctl(PR_SET_DUMPABLE, 0, 0, 0, 0) != 0) return std::unexpected{rights_error("not dumpable")};
  return {};
}

}  // namespace

Result<void> become(const std::string& user) {
  const auto entry = DUET_TRY(find_user(user));
  if (entry.pw_uid == 0) return fail(Errc::refused, "user " + user, "it is root");
  if (setgroups(0, nullptr) != 0) return std::unexpected{rights_error("setgroups")};
  if (setresgid(entry.pw_gid, entry.pw_gid, entry.pw_gid) != 0) return std::unexpected{rights_error("setresgid")};
  DUET_TRY(empty_bounding_set());
  if (setresuid(entry.pw_uid, entry.pw_uid, entry.pw_uid) != 0) return std::unexpected{rights_error("setresuid")};
  DUET_TRY(drop_capabilities());
  if (setresuid(0, 0, 0) == 0) return fail(Errc::backend, "dropping root privileges", "the process could regain them");
  return seal();
}

Result<void> become_helper(const std::string& user) {
  DUET_TRY(empty_bounding_set());
  if (!user.empty()) {
    const auto entry = DUET_TRY(find_user(user));
    if (initgroups(user.c_str(), entry.pw_gid) != 0) return std::unexpected{rights_error("initgroups")};
    if (setresgid(entry.pw_gid, entry.pw_gid, entry.pw_gid) != 0) return std::unexpected{rights_error("setresgid")};
    if (setresuid(entry.pw_uid, entry.pw_uid, entry.pw_uid) != 0) return std::unexpected{rights_error("setresuid")};
  }
  DUET_TRY(drop_capabilities());
  return seal();
}

Result<void> only_local_sockets() {
#if defined(__x86_64__)
  constexpr std::uint32_t machine = AUDIT_ARCH_X86_64;
#elif defined(__aarch64__)
  constexpr std::uint32_t machine = AUDIT_ARCH_AARCH64;
#else
  constexpr std::uint32_t machine = 0;
#endif
  if (machine == 0) {
    return fail(Errc::refused, "cannot block network access for the helper", "not supported on this architecture");
  }
  // Calls of another machine's numbering (32-bit programs) are refused altogether. The x32 bit of x86-64 makes a number
  // that is none of ours; SYS_socket with it is refused by kernels without x32, which are all of Debian's.
  std::array<sock_filter, 8> code{{
      BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(seccomp_data, arch)),
      BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, machine, 1, 0),
      BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | EPERM),
      BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(seccomp_data, nr)),
      BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_socket, 0, 2),
      BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(seccomp_data, args)),
      BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, AF_UNIX, 0, 1),
      BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW),
  }};
  std::array<sock_filter, 9> whole{};
  std::copy(code.begin(), code.end(), whole.begin());
  whole[8] = BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | EAFNOSUPPORT);
  const sock_fprog filter{static_cast<unsigned short>(whole.size()), whole.data()};
  if (prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) != 0) return std::unexpected{rights_error("no new privileges")};
  if (prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &filter) != 0) return std::unexpected{rights_error("seccomp")};
  return {};
}

}  // namespace duet::virtd
