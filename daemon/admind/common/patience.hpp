// SPDX-License-Identifier: Apache-2.0
// Calls into libraries that may never return, as that of corosync. Whoever needs the answer waits for a bounded
// time; the thread of a call that hangs is left to itself, and there is a bound for those, too.
#pragma once

#include <atomic>
#include <chrono>
#include <future>
#include <memory>
#include <optional>
#include <utility>

#include "core/base/time.hpp"
#include "platform/loop/start_thread.hpp"

namespace duet::admind {

inline constexpr int hanging_calls_max = 16;

/// What `call` returns, or nothing if it does not within `limit`, or if too many others hang. `call` must own all that
/// it uses.
template <class Call>
[[nodiscard]] auto call_within(Duration limit, Call call) -> std::optional<decltype(call())> {
  static std::atomic<int> waiting{0};
  if (waiting.fetch_add(1) >= hanging_calls_max) {
    --waiting;
    return std::nullopt;
  }
  const auto promise = std::make_shared<std::promise<decltype(call())>>();
  auto answer = promise->get_future();
  const bool started = start_detached([promise, call = std::move(call)] {
    promise->set_value(call());
    --waiting;
  });
  if (!started) --waiting;
  if (!started || answer.wait_for(limit) != std::future_status::ready) return std::nullopt;
  return answer.get();
}

}  // namespace duet::admind
