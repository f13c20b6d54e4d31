// SPDX-License-Identifier: Apache-2.0
// Reading the properties of systemd's objects from a message. Functions that return int give a negative errno on
// failure.
#pragma once

#include <systemd/sd-bus.h>

#include <string>
#include <string_view>
#include <vector>

#include "platform/units/unit_condition.hpp"

namespace duet::units {

inline int read_text(sd_bus_message* message, std::string& out) {
  const char* text = nullptr;
  const int rc = sd_bus_message_read(message, "v", "s", &text);
  if (rc >= 0 && text != nullptr) out = text;
  return rc;
}

/// Leaves out the triggering conditions (prefix "|").
inline int read_conditions(sd_bus_message* message, std::vector<UnitCondition>& out) {
  int rc = sd_bus_message_enter_container(message, 'v', "a(sbbsi)");
  if (rc >= 0) rc = sd_bus_message_enter_container(message, 'a', "(sbbsi)");
  const char* name = nullptr;
  const char* value = nullptr;
  int is_alternative = 0;
  int is_negated = 0;
  while (rc >= 0 &&
         (rc = sd_bus_message_read(message, "(sbbsi)", &name, &is_alternative, &is_negated, &value, nullptr)) > 0) {
    if (is_alternative == 0) out.push_back({name, value, is_negated != 0});
  }
  if (rc >= 0) rc = sd_bus_message_exit_container(message);
  return rc < 0 ? rc : sd_bus_message_exit_container(message);
}

/// Appends a list of texts.
inline int read_names(sd_bus_message* message, std::vector<std::string>& out) {
  int rc = sd_bus_message_enter_container(message, 'v', "as");
  if (rc >= 0) rc = sd_bus_message_enter_container(message, 'a', "s");
  if (rc < 0) return rc;
  const char* name = nullptr;
  while ((rc = sd_bus_message_read(message, "s", &name)) > 0) out.emplace_back(name);
  if (rc >= 0) rc = sd_bus_message_exit_container(message);
  return rc < 0 ? rc : sd_bus_message_exit_container(message);
}

/// Reads an a{sv} dictionary. `take` gets each name, and must read or skip its value.
template <class Take>
bool read_dictionary(sd_bus_message* message, Take take) {
  if (sd_bus_message_enter_container(message, 'a', "{sv}") < 0) return false;
  int rc = 0;
  while ((rc = sd_bus_message_enter_container(message, 'e', "sv")) > 0) {
    const char* name = nullptr;
    if (sd_bus_message_read(message, "s", &name) < 0 || take(message, name) < 0 ||
        sd_bus_message_exit_container(message) < 0) {
      return false;
    }
  }
  return rc >= 0 && sd_bus_message_exit_container(message) >= 0;
}

/// Whether this property lists units that are stopped together with the unit: its parts.
inline bool names_parts(std::string_view property) {
  return property == "ConsistsOf" || property == "BoundBy" || property == "PropagatesStopTo";
}

/// Mount, socket and swap units call the property TimeoutUSec.
inline bool names_stop_timeout(std::string_view property) {
  return property == "TimeoutStopUSec" || property == "TimeoutUSec";
}

}  // namespace duet::units
