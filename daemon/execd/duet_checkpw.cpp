// SPDX-License-Identifier: Apache-2.0
// duet-checkpw: whether a user is an administrator of the cluster, and only then, by PAM with service "duet", whether
// the password is right and the account may be used. A program of its own: only it loads libpam and the modules of the
// system, which may block or crash. duet-execd gives the user as the only argument and the password on stdin; the
// answer is the exit code (check_password.hpp).
#include <grp.h>
#include <pwd.h>
#include <security/pam_appl.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <vector>

#include "daemon/execd/machine/check_password.hpp"

namespace {

using duet::execd::Verdict;

constexpr const char* service = "duet";
constexpr const char* group = "haclient";

struct Password {
  std::array<char, PAM_MAX_RESP_SIZE + 1> text{};
  Password() { static_cast<void>(mlock(text.data(), text.size())); }
  Password(const Password&) = delete;
  Password& operator=(const Password&) = delete;
  ~Password() { explicit_bzero(text.data(), text.size()); }

  /// Everything on stdin; false if that is nothing, or more than PAM takes.
  bool read_all() {
    std::size_t size = 0;
    while (size < text.size()) {
      const ssize_t got = read(STDIN_FILENO, text.data() + size, text.size() - size);
      if (got < 0 && errno == EINTR) continue;
      if (got <= 0) return got == 0 && size > 0;
      size += static_cast<std::size_t>(got);
    }
    return false;
  }
};

void give_up(pam_response* responses, int count) {
  for (int i = 0; i < count; ++i) {
    if (responses[i].resp != nullptr) explicit_bzero(responses[i].resp, std::strlen(responses[i].resp));
    free(responses[i].resp);
  }
  free(responses);
}

/// Answers the question for a password. A module that wants to know something else gets no answer: nobody is there.
int converse(int count, const pam_message** messages, pam_response** out, void* data) noexcept {
  if (count <= 0 || count > PAM_MAX_NUM_MSG) return PAM_CONV_ERR;
  auto* const responses = static_cast<pam_response*>(calloc(static_cast<std::size_t>(count), sizeof(pam_response)));
  if (responses == nullptr) return PAM_BUF_ERR;
  for (int i = 0; i < count; ++i) {
    const int style = messages[i]->msg_style;
    if (style == PAM_TEXT_INFO || style == PAM_ERROR_MSG) continue;
    if (style == PAM_PROMPT_ECHO_OFF) responses[i].resp = strdup(static_cast<const Password*>(data)->text.data());
    if (responses[i].resp != nullptr) continue;
    give_up(responses, count);
    return PAM_CONV_ERR;
  }
  *out = responses;
  return PAM_SUCCESS;
}

bool is_administrator(const char* user) {
  const struct group* const wanted = getgrnam(group);
  if (wanted == nullptr) return false;
  const gid_t id = wanted->gr_gid;
  const passwd* const account = getpwnam(user);
  if (account == nullptr) return false;
  std::vector<gid_t> groups(64);
  int count = static_cast<int>(groups.size());
  if (getgrouplist(user, account->pw_gid, groups.data(), &count) < 0) {
    groups.resize(static_cast<std::size_t>(count));
    if (getgrouplist(user, account->pw_gid, groups.data(), &count) < 0) return false;
  }
  groups.resize(static_cast<std::size_t>(count));
  return std::ranges::contains(groups, id);
}

Verdict judge(pam_handle_t* pam) {
  switch (pam_authenticate(pam, PAM_SILENT | PAM_DISALLOW_NULL_AUTHTOK)) {
    case PAM_SUCCESS:
      break;
    case PAM_AUTH_ERR:
    case PAM_USER_UNKNOWN:
    case PAM_MAXTRIES:
    case PAM_PERM_DENIED:
      return Verdict::wrong;
    default:
      return Verdict::no_answer;
  }
  // A password that must be changed (PAM_NEW_AUTHTOK_REQD) does not open anything, either.
  if (pam_acct_mgmt(pam, PAM_SILENT | PAM_DISALLOW_NULL_AUTHTOK) != PAM_SUCCESS) return Verdict::account;
  // A module may have given the user another name.
  const void* user = nullptr;
  if (pam_get_item(pam, PAM_USER, &user) != PAM_SUCCESS || user == nullptr) return Verdict::no_answer;
  return is_administrator(static_cast<const char*>(user)) ? Verdict::good : Verdict::no_administrator;
}

}  // namespace

int main(int argc, char** argv) {
  constexpr rlimit no_core{0, 0};
  if (argc != 2 || prctl(PR_SET_DUMPABLE, 0) != 0 || setrlimit(RLIMIT_CORE, &no_core) != 0) {
    return static_cast<int>(Verdict::no_answer);
  }
  setsid();                             // what a module leaves behind is killed with this group
  alarm(duet::execd::pam_seconds + 5);  // should duet-execd have gone
  // Before anything looks at the password: strangers ask, and nothing may depend on that of an account like root.
  if (!is_administrator(argv[1])) return static_cast<int>(Verdict::no_administrator);
  Password password;
  if (!password.read_all()) return static_cast<int>(Verdict::wrong);
  const pam_conv conversation{converse, &password};
  pam_handle_t* pam = nullptr;
  if (pam_start(service, argv[1], &conversation, &pam) != PAM_SUCCESS) return static_cast<int>(Verdict::no_answer);
  const Verdict verdict = judge(pam);
  pam_end(pam, PAM_SUCCESS);
  return static_cast<int>(verdict);
}
