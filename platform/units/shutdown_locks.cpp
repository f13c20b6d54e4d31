// SPDX-License-Identifier: Apache-2.0
// See shutdown_locks.hpp.
#include "platform/units/shutdown_locks.hpp"

#include <cerrno>
#include <memory>
#include <string>
#include <system_error>

#include "core/base/escape.hpp"
#include "platform/units/blocking_bus.hpp"

namespace duet::units {

namespace {

using LogindBus = std::unique_ptr<sd_bus, decltype(&sd_bus_close_unref)>;

LogindBus open_bus_for_logind() {
  constexpr std::uint64_t timeout_us = 5'000'000;
  return {open_blocking_bus(timeout_us), sd_bus_close_unref};
}

template <class... Arguments>
int call_logind(const LogindBus& bus, const char* method, sd_bus_message** reply, const char* types,
                Arguments... arguments) {
  if (!bus) return -ENOTCONN;
  return sd_bus_call_method(bus.get(), "org.freedesktop.login1", "/org/freedesktop/login1",
                            "org.freedesktop.login1.Manager", method, nullptr, reply, types, arguments...);
}

}  // namespace

Result<void> reboot_through_logind() {
  const int rc = call_logind(open_bus_for_logind(), "Reboot", nullptr, "b", /*interactive*/ 0);
  if (rc >= 0) return {};
  return fail(Errc::backend, "logind does not reboot the machine", std::generic_category().message(-rc),
              "on that node: journalctl -u systemd-logind");
}

Result<void> check_shutdown_locks() {
  const LogindBus bus = open_bus_for_logind();
  sd_bus_message* reply = nullptr;
  int rc = call_logind(bus, "ListInhibitors", &reply, "");
  const std::unique_ptr<sd_bus_message, decltype(&sd_bus_message_unref)> owner{reply, sd_bus_message_unref};
  if (rc >= 0) rc = sd_bus_message_enter_container(reply, 'a', "(ssssuu)");
  const char* what = nullptr;
  const char* who = nullptr;
  const char* why = nullptr;
  const char* mode = nullptr;
  std::uint32_t pid = 0;
  while (rc >= 0 && (rc = sd_bus_message_read(reply, "(ssssuu)", &what, &who, &why, &mode, nullptr, &pid)) > 0) {
    // systemd 257 calls "block-weak" what earlier versions call "block".
    if (!std::string_view{mode}.starts_with("block") || std::string_view{what}.find("shutdown") == std::string::npos)
      continue;
    return fail(Errc::busy, escape_line(who, 80) + " (process " + std::to_string(pid) + ") blocks a shutdown",
                escape_line(why, 200),
                "repeat the command when 'systemd-inhibit --list' on that node no longer shows the lock");
  }
  if (rc >= 0) return {};
  return fail(Errc::busy, "logind does not say whether a program blocks a shutdown", "",
              "on that node: systemctl restart systemd-logind");
}

}  // namespace duet::units
