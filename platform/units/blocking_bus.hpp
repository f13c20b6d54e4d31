// SPDX-License-Identifier: Apache-2.0
// The system bus for callers that wait for their answers.
#pragma once

#include <systemd/sd-bus.h>

#include <cstdint>

namespace duet::units {

/// Null if the bus is silent for a second. The timeout of a call does not cover the handshake, for which sd-bus would
/// wait 90 s.
inline sd_bus* await_handshake(sd_bus* bus, std::uint64_t call_timeout_us) {
  constexpr std::uint64_t silence_us = 1'000'000;
  sd_bus_set_method_call_timeout(bus, call_timeout_us);
  while (sd_bus_is_ready(bus) <= 0) {
    const int processed = sd_bus_process(bus, nullptr);
    if (processed < 0 || (processed == 0 && sd_bus_wait(bus, silence_us) <= 0)) return sd_bus_close_unref(bus);
  }
  return bus;
}

inline sd_bus* open_blocking_bus(std::uint64_t call_timeout_us) {
  sd_bus* bus = nullptr;
  return sd_bus_open_system(&bus) < 0 ? nullptr : await_handshake(bus, call_timeout_us);
}

}  // namespace duet::units
