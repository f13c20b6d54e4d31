// SPDX-License-Identifier: Apache-2.0
// What duet-checkpw says by its exit code. Whatever else it ends with is a no. Above the numbers of signals: a module
// that crashes must not look like an answer.
#pragma once

namespace duet::execd {

enum class Verdict : int {
  good = 0,
  wrong = 70,             ///< user or password; which one is not told
  account = 71,           ///< the password is right, but expired, or the account is expired or locked
  no_administrator = 72,  ///< the user is not in the group haclient; the password was not looked at
  no_answer = 73,         ///< PAM cannot be asked
};

/// Longest time for PAM with all its modules; then they are killed.
inline constexpr unsigned pam_seconds = 10;

}  // namespace duet::execd
