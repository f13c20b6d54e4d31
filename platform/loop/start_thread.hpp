// SPDX-License-Identifier: Apache-2.0
// Starts a thread, and handles the failure when the system cannot create one.
#pragma once

#include <system_error>
#include <thread>
#include <utility>

namespace duet {

/// The result is not joinable if processes or memory are used up. `work` has not run then.
template <class Work>
[[nodiscard]] std::thread start_thread(Work work) {
  try {
    return std::thread{std::move(work)};
  } catch (const std::system_error&) {
    return {};
  }
}

/// Runs `work` in a detached thread. False if no thread can be started.
template <class Work>
[[nodiscard]] bool start_detached(Work work) {
  std::thread thread = start_thread(std::move(work));
  if (!thread.joinable()) return false;
  thread.detach();
  return true;
}

}  // namespace duet
