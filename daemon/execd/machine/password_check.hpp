// SPDX-License-Identifier: Apache-2.0
// PasswordCheck: asks PAM about a user and his password, in a process of its own (SEC-TLS 2b, V17).
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "core/message/machine.hpp"
#include "platform/loop/loop.hpp"
#include "platform/process/child.hpp"

namespace duet::execd {

class PasswordCheck {
 public:
  using Done = std::function<void(const Result<void>&)>;
  /// `program` is duet-checkpw.
  PasswordCheck(Loop& loop, std::string program) : loop_{loop}, program_{std::move(program)} {}
  PasswordCheck(const PasswordCheck&) = delete;
  PasswordCheck& operator=(const PasswordCheck&) = delete;

  /// Good only if PAM says so within 10 s, about password and account, and the user is an administrator of the
  /// cluster. Errors: not_permitted (else), busy (four are being asked about already).
  void ask(const CheckPassword& question, Done done);

 private:
  struct Question {
    Child child;
    FdWatch end;
    std::unique_ptr<Timer> limit;
  };
  void take_end(const std::shared_ptr<Question>& question, const std::string& user, const Done& done);

  Loop& loop_;
  std::string program_;
  std::vector<std::shared_ptr<Question>> questions_;
};

}  // namespace duet::execd
