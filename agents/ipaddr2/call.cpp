// SPDX-License-Identifier: Apache-2.0
// See call.hpp.
#include "agents/ipaddr2/call.hpp"

#include <fcntl.h>
#include <poll.h>
#include <sched.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <utility>

#include "platform/loop/unique_fd.hpp"

namespace duet::ipaddr2 {

void Call::note(const std::string& text) {
  errors_ += "IPaddr2(" + std::string{environment_.instance()} + "): " + text + '\n';
}

void Call::skip_after_failure() {
  if (has_turn() || !follows_->is_finished_ || std::exchange(is_finished_, true)) return;
  report_(std::nullopt, errors_);
}

void Call::finish(const OcfResult<void>& result) {
  if (std::exchange(is_finished_, true)) return;
  has_passed_turn_ = result.has_value();
  if (!result && !result.error().reason.empty()) errors_ += exit_reason_line(environment_, result.error().reason);
  report_(result ? OcfExit::success : result.error().code, errors_);
}

void finish_all(Calls calls, const OcfResult<void>& result) {
  for (Call& call : calls) call.finish(result);
}

std::unexpected<OcfFailure> failed(const Error& error) {
  const OcfExit code = error.code == Errc::not_permitted ? OcfExit::permission : OcfExit::generic;
  return ocf_fail(code, error.why.empty() ? error.what : error.what + ": " + error.why);
}

OcfResult<void> require_root() {
  if (geteuid() == 0) return {};
  return ocf_fail(OcfExit::permission, "this action needs root");
}

OcfResult<void> enter_namespace(const Target& target) {
  if (target.network_namespace.empty()) return {};
  const std::string path = "/run/netns/" + target.network_namespace;
  const UniqueFd fd{open(path.c_str(), O_RDONLY | O_CLOEXEC)};
  if (fd.get() < 0) return ocf_fail(OcfExit::installed, path + ": " + std::strerror(errno));
  if (setns(fd.get(), CLONE_NEWNET) == 0) return {};
  return ocf_fail(errno == EPERM ? OcfExit::permission : OcfExit::generic, path + ": " + std::strerror(errno));
}

void pause_for(Duration time) {
  poll(nullptr, 0, static_cast<int>(std::chrono::ceil<std::chrono::milliseconds>(time).count()));
}

}  // namespace duet::ipaddr2
