// SPDX-License-Identifier: Apache-2.0
// See own_job.hpp. One question while the daemon ends: no need for UnitManager, which lives on the loop.
#include "platform/units/own_job.hpp"

#include <systemd/sd-bus.h>

#include <cstdint>
#include <cstdlib>
#include <memory>
#include <string_view>

#include "platform/units/blocking_bus.hpp"

namespace duet::units {

namespace {

constexpr const char* manager = "org.freedesktop.systemd1";
constexpr std::uint64_t patience = 150'000;  // microseconds, for each of two questions

template <auto Unref>
struct Release {
  template <class T>
  void operator()(T* pointer) const noexcept {
    Unref(pointer);
  }
};

}  // namespace

bool is_being_restarted(const std::string& service) {
  const std::string unit = "/org/freedesktop/systemd1/unit/" + service + "_2eservice";
  const std::unique_ptr<sd_bus, Release<sd_bus_close_unref>> bus{open_blocking_bus(patience)};
  if (!bus) return false;
  sd_bus_message* answer = nullptr;
  if (sd_bus_get_property(bus.get(), manager, unit.c_str(), "org.freedesktop.systemd1.Unit", "Job", nullptr, &answer,
                          "(uo)") < 0) {
    return false;
  }
  const std::unique_ptr<sd_bus_message, Release<sd_bus_message_unref>> job{answer};
  std::uint32_t id = 0;
  const char* path = nullptr;
  if (sd_bus_message_read(job.get(), "(uo)", &id, &path) < 0 || id == 0) return false;
  char* kind = nullptr;
  if (sd_bus_get_property_string(bus.get(), manager, path, "org.freedesktop.systemd1.Job", "JobType", nullptr, &kind) <
      0) {
    return false;
  }
  const std::unique_ptr<char, Release<std::free>> owned{kind};
  return std::string_view{kind} == "restart";
}

}  // namespace duet::units
