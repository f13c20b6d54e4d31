// SPDX-License-Identifier: Apache-2.0
// See crash_loop.hpp.
#include "daemon/duetd/crash_loop.hpp"

#include <algorithm>
#include <utility>

#include "core/base/limits.hpp"

namespace duet {

namespace {

constexpr std::uint32_t quick_attempts = 5;
/// Each attempt interrupts the peer with a join. During this pause the peer can restart its own resources.
constexpr Duration attempt_pause = 3s;

}  // namespace

CrashLoop::CrashLoop(RunRecord record) : record_{std::move(record)} {
  const Bytes stored = record_.load();
  ByteReader in{stored};
  attempts_ = in.get_le<std::uint32_t>();
  for (Instant* at : {&first_attempt_, &last_attempt_, &out_until_}) {
    *at = Instant{Duration{static_cast<std::int64_t>(in.get_le<std::uint64_t>())}};
  }
}

Duration CrashLoop::wait(Instant now) const {
  return std::max(out_until_ - now, attempts_ > quick_attempts ? attempt_pause : Duration{0});
}

void CrashLoop::begin_attempt(Instant now) {
  // After a longer gap the last process has lived for long, or the peer has had its chance to fence.
  if (now - last_attempt_ > 2 * limits::peer_silence) attempts_ = 0;
  if (attempts_++ == 0) first_attempt_ = now;
  last_attempt_ = now;
  store();
}

void CrashLoop::met_peer(Instant now, Duration time_to_fence) {
  if (attempts_ > quick_attempts && last_attempt_ - first_attempt_ >= limits::peer_silence) {
    stay_out_until(now + time_to_fence);
  }
}

void CrashLoop::clear() {
  attempts_ = 0;
  stay_out_until({});
}

void CrashLoop::stay_out_until(Instant end) {
  out_until_ = end;
  store();
}

void CrashLoop::store() {
  ByteWriter out;
  out.put_le(attempts_);
  for (const Instant at : {first_attempt_, last_attempt_, out_until_}) {
    out.put_le(static_cast<std::uint64_t>(at.since_origin().count()));
  }
  record_.store(out.bytes());
}

}  // namespace duet
