// SPDX-License-Identifier: Apache-2.0
// See password_check.hpp.
#include "daemon/execd/machine/password_check.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <csignal>
#include <utility>

#include "core/base/escape.hpp"
#include "daemon/execd/machine/check_password.hpp"
#include "platform/log/log.hpp"

namespace duet::execd {

namespace {

constexpr std::size_t at_once = 4;

/// A pipe that holds the password and ends. It is never in a file, nor in the arguments or the environment of a
/// process.
Result<UniqueFd> pipe_with(std::string_view password) {
  int ends[2];
  if (pipe2(ends, O_CLOEXEC) != 0) return fail(Errc::backend, "pipe");
  UniqueFd out{ends[0]};
  const UniqueFd in{ends[1]};
  // It fits: the codec lets 512 bytes in, a pipe holds at least 4096.
  if (write(in.get(), password.data(), password.size()) != static_cast<ssize_t>(password.size())) {
    return fail(Errc::backend, "pipe");
  }
  return out;
}

const char* reason_of(const ProcessEnd& end) {
  constexpr const char* no_verdict = "PAM gave no answer in time, or crashed";
  if (end.how != Ending::exited) return no_verdict;
  switch (static_cast<Verdict>(end.number)) {
    case Verdict::good:
      return "";
    case Verdict::wrong:
      return "user or password is wrong";
    case Verdict::account:
      return "the password or the account has expired or is locked";
    case Verdict::no_administrator:
      return "the user is not in the group haclient";
    case Verdict::no_answer:
      return "PAM failed; see the system log";
  }
  return no_verdict;
}

/// The reason is for our log: duet-admind tells strangers none.
std::unexpected<Error> cannot_check(const Error& error) {
  log::write(log::Level::error, "cannot check passwords: " + error.what);
  return fail(Errc::not_permitted, "the password cannot be checked", error.what);
}

}  // namespace

void PasswordCheck::ask(const CheckPassword& question, Done done) {
  if (questions_.size() >= at_once)
    return done(fail(Errc::busy, "too many passwords are being checked", "", "try again"));
  const auto password = pipe_with(question.password.view());
  SpawnRequest request{program_, {program_, question.user}, {"PATH=/usr/sbin:/usr/bin:/sbin:/bin", "LC_ALL=C"}, {}};
  if (password) request.descriptors = {{0, password->get()}};
  auto child = password ? spawn(request) : Result<Child>{std::unexpected{password.error()}};
  if (!child) return done(cannot_check(child.error()));
  const auto asked = std::make_shared<Question>(Question{std::move(*child), {}, nullptr});
  asked->limit = std::make_unique<Timer>(
      loop_, [raw = asked.get()] { static_cast<void>(send_signal(raw->child.pidfd, SIGKILL)); });
  auto watch = loop_.watch(asked->child.pidfd.get(), POLLIN,
                           [this, weak = std::weak_ptr{asked}, user = question.user, done](short) {
                             if (const auto held = weak.lock()) take_end(held, user, done);
                           });
  if (!watch) {
    static_cast<void>(send_signal(asked->child.pidfd, SIGKILL));
    return done(cannot_check(watch.error()));
  }
  asked->end = std::move(*watch);
  asked->limit->arm_in(std::chrono::seconds{pam_seconds});
  questions_.push_back(asked);
}

void PasswordCheck::take_end(const std::shared_ptr<Question>& question, const std::string& user, const Done& done) {
  // Before it is reaped its number is nobody else's.
  ::kill(-question->child.pid, SIGKILL);
  const auto end = reap(question->child.pidfd);
  if (!end) return;
  const Done tell = done;
  std::erase(questions_, question);
  question->end.reset();
  const std::string reason = reason_of(*end);
  log::write(reason.empty() ? log::Level::info : log::Level::warning,
             "password of " + escape_line(user, 64) + (reason.empty() ? " accepted" : " refused: " + reason));
  if (reason.empty()) return tell({});
  tell(fail(Errc::not_permitted, "the password is refused", reason));
}

}  // namespace duet::execd
