// SPDX-License-Identifier: Apache-2.0
// One connection in libvirt's own event loop, in one thread. No call is made once it is followed: what ADR 23 tells of
// cannot happen, so that a keep-alive is harmless here, and it is what notices a host that is gone.
#include "platform/virt/domain_events.hpp"

#include <libvirt/libvirt.h>
#include <libvirt/virterror.h>

#include <memory>

namespace duet::virt {

namespace {

constexpr int keep_alive_seconds = 5;
constexpr unsigned keep_alive_count = 3;
constexpr int look_milliseconds = 1000;  ///< libvirt does not tell of every connection that it has given up

struct Following {
  const DomainListener& listener;
  virConnectPtr connection = nullptr;
  bool lost = false;
};

void lifecycle(virConnectPtr /*connection*/, virDomainPtr domain, int event, int detail, void* opaque) {
  const auto how = end_of(event, detail);
  const char* name = virDomainGetName(domain);
  char uuid[VIR_UUID_STRING_BUFLEN] = {};
  if (name == nullptr || virDomainGetUUIDString(domain, uuid) != 0) return;
  const DomainListener& listener = static_cast<Following*>(opaque)->listener;
  if (may_move(event, detail)) listener.may_move(uuid);
  if (how) listener.ended({name, uuid, *how, event == VIR_DOMAIN_EVENT_STOPPED});
}

void migration_pass(virConnectPtr /*connection*/, virDomainPtr domain, int /*number*/, void* opaque) {
  char uuid[VIR_UUID_STRING_BUFLEN] = {};
  if (virDomainGetUUIDString(domain, uuid) == 0) static_cast<Following*>(opaque)->listener.may_move(uuid);
}

void look(int /*timer*/, void* opaque) {
  auto* const following = static_cast<Following*>(opaque);
  following->lost = following->lost || virConnectIsAlive(following->connection) != 1;
}

/// libvirt casts a callback back to the type of its event. Its own macro for this draws a warning.
template <class Callback>
virConnectDomainEventGenericCallback as_generic(Callback* callback) {
  return reinterpret_cast<virConnectDomainEventGenericCallback>(reinterpret_cast<void (*)()>(callback));
}

}  // namespace

std::optional<End> end_of(int event, int detail) {
  if (event == VIR_DOMAIN_EVENT_CRASHED)
    return detail == VIR_DOMAIN_EVENT_CRASHED_PANICKED ? End::panicked : End::crashed;
  if (event != VIR_DOMAIN_EVENT_STOPPED) return std::nullopt;
  switch (detail) {
    case VIR_DOMAIN_EVENT_STOPPED_SHUTDOWN:
      return End::shut_down;
    case VIR_DOMAIN_EVENT_STOPPED_DESTROYED:
      return End::switched_off;
    case VIR_DOMAIN_EVENT_STOPPED_CRASHED:
    case VIR_DOMAIN_EVENT_STOPPED_FAILED:
      return End::crashed;
    default:
      return std::nullopt;
  }
}

bool may_move(int event, int detail) {
  if (event == VIR_DOMAIN_EVENT_STOPPED) return !end_of(event, detail);
  if (event == VIR_DOMAIN_EVENT_RESUMED) return detail != VIR_DOMAIN_EVENT_RESUMED_UNPAUSED;
  if (event == VIR_DOMAIN_EVENT_SUSPENDED) {
    return detail != VIR_DOMAIN_EVENT_SUSPENDED_PAUSED && detail != VIR_DOMAIN_EVENT_SUSPENDED_IOERROR &&
           detail != VIR_DOMAIN_EVENT_SUSPENDED_WATCHDOG;
  }
  return event == VIR_DOMAIN_EVENT_STARTED;
}

void follow_domains(const std::string& uri, const DomainListener& listener) {
  virSetErrorFunc(nullptr, [](void*, virErrorPtr) noexcept {});  // else libvirt prints on stderr
  if (virEventRegisterDefaultImpl() != 0) return;
  const std::unique_ptr<virConnect, void (*)(virConnectPtr)> connection{
      virConnectOpen(uri.c_str()), [](virConnectPtr p) { static_cast<void>(virConnectClose(p)); }};
  if (!connection) return;
  Following following{listener, connection.get()};
  // A driver without a wire has no keep-alive, and needs none.
  static_cast<void>(virConnectSetKeepAlive(connection.get(), keep_alive_seconds, keep_alive_count));
  const int registered = virConnectDomainEventRegisterAny(connection.get(), nullptr, VIR_DOMAIN_EVENT_ID_LIFECYCLE,
                                                          as_generic(lifecycle), &following, nullptr);
  if (registered < 0 || virEventAddTimeout(look_milliseconds, look, &following, nullptr) < 0) return;
  // Only this event shows the migration of a domain that was paused before.
  if (virConnectDomainEventRegisterAny(connection.get(), nullptr, VIR_DOMAIN_EVENT_ID_MIGRATION_ITERATION,
                                       as_generic(migration_pass), &following, nullptr) < 0) {
    return;
  }
  listener.connected();
  while (!following.lost && virEventRunDefaultImpl() == 0) {
  }
}

}  // namespace duet::virt
