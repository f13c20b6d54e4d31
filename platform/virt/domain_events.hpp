// SPDX-License-Identifier: Apache-2.0
// Tells at once that a domain has ended. For a process of its own: libvirt's event loop, once it is there, takes part
// in every call that the process makes (docs/internals/adr/0023-libvirt-client.md).
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>

namespace duet::virt {

enum class End : std::uint8_t { panicked, crashed, switched_off, shut_down };

struct DomainEnd {
  std::string name;
  std::string uuid;
  End how = End::crashed;
  bool stopped = false;  ///< false: the guest has crashed, but libvirt may keep or restart it
};

/// How a domain has ended, from libvirt's numbers of a lifecycle event; nullopt: it has not, or what it was doing may
/// go on, here (saved) or on another host (migrated).
[[nodiscard]] std::optional<End> end_of(int event, int detail);

/// Whether a domain may be arriving or leaving after that lifecycle event. A plain pause is no such event: one precedes
/// the end of a guest that has panicked.
[[nodiscard]] bool may_move(int event, int detail);

struct DomainListener {
  std::function<void()> connected;                        ///< no event is missed from now on
  std::function<void(const std::string& uuid)> may_move;  ///< also for each pass of a migration over the memory
  std::function<void(const DomainEnd&)> ended;
};

/// Connects to one hypervisor and reports its events in their order. Returns when the connection is lost, or cannot be
/// made. Once in a process.
void follow_domains(const std::string& uri, const DomainListener& listener);

}  // namespace duet::virt
