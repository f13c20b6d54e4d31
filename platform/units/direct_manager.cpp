// SPDX-License-Identifier: Apache-2.0
// See direct_manager.hpp.
#include "platform/units/direct_manager.hpp"

#include <systemd/sd-bus.h>

#include <cstdint>
#include <cstdlib>

#include "platform/units/blocking_bus.hpp"

namespace duet::units {

namespace {

constexpr const char* direct_destination = "org.freedesktop.systemd1";
constexpr const char* direct_unit_interface = "org.freedesktop.systemd1.Unit";
constexpr std::uint64_t direct_timeout_us = 2'000'000;

std::string copy_and_free(char* text) {
  std::string copy = text == nullptr ? "" : text;
  std::free(text);
  return copy;
}

std::string encoded_unit_path(const char* unit) {
  char* path = nullptr;
  sd_bus_path_encode("/org/freedesktop/systemd1/unit", unit, &path);
  return copy_and_free(path);
}

std::string direct_property(sd_bus* bus, const std::string& path, const char* interface, const char* name) {
  char* value = nullptr;
  if (bus != nullptr)
    sd_bus_get_property_string(bus, direct_destination, path.c_str(), interface, name, nullptr, &value);
  return copy_and_free(value);
}

}  // namespace

DirectManager::DirectManager() {
  if (sd_bus_new(&bus_) < 0) return;
  const bool started = sd_bus_set_address(bus_, "unix:path=/run/systemd/private") >= 0 && sd_bus_start(bus_) >= 0;
  bus_ = started ? await_handshake(bus_, direct_timeout_us) : sd_bus_close_unref(bus_);
}

DirectManager::~DirectManager() {
  sd_bus_close_unref(bus_);
}

std::string DirectManager::property(const char* unit, const char* name) const {
  return direct_property(bus_, encoded_unit_path(unit), direct_unit_interface, name);
}

std::string DirectManager::job_type(const char* unit) const {
  sd_bus_message* answer = nullptr;
  if (bus_ == nullptr || sd_bus_get_property(bus_, direct_destination, encoded_unit_path(unit).c_str(),
                                             direct_unit_interface, "Job", nullptr, &answer, "(uo)") < 0) {
    return {};
  }
  std::uint32_t id = 0;
  const char* path = nullptr;
  const bool exists = sd_bus_message_read(answer, "(uo)", &id, &path) >= 0 && id != 0;
  std::string type = exists ? direct_property(bus_, path, "org.freedesktop.systemd1.Job", "JobType") : "";
  sd_bus_message_unref(answer);
  return type;
}

void DirectManager::queue(const char* method, const char* unit, const char* mode) const {
  if (bus_ == nullptr) return;
  sd_bus_call_method(bus_, direct_destination, "/org/freedesktop/systemd1", "org.freedesktop.systemd1.Manager", method,
                     nullptr, nullptr, "ss", unit, mode);
}

}  // namespace duet::units
