// SPDX-License-Identifier: Apache-2.0
// DomainEnds: remembers the transient domains that have ended by themselves, because libvirt forgets them at once.
// libvirt also reports the end of a migration's copy while the guest runs on elsewhere. So an end counts only if the
// domain was seen running on that host outside any migration, and no event has put that in doubt since.
#pragma once

#include <array>
#include <deque>
#include <map>
#include <mutex>
#include <optional>
#include <set>

#include "core/base/time.hpp"
#include "core/fencehost/permissions.hpp"
#include "platform/virt/hypervisor.hpp"

namespace duet::virtd {

/// How long a transient domain that has ended here is known to be off: for the retries and the status of one fencing.
/// Later it may run on another host.
inline constexpr Duration gone_for = 60s;
inline constexpr std::size_t gone_max = 1024;  ///< such domains are remembered; the oldest go first

/// The follower sends these bytes straight to the helper. The parser reads the network, so it must not supply evidence.
struct DomainReport {
  enum class Kind : std::uint32_t {
    gap,  ///< earlier events may have been missed
    doubt,
    end,
  };
  Instant at{};
  Kind kind = Kind::gap;
  std::uint32_t host = 0;
  std::array<char, 40> uuid{};  ///< ends with a zero

  [[nodiscard]] static DomainReport of(Kind what, std::size_t uri_index, std::string_view domain, Instant now);
};

/// One thread calls note() and look(); any may call find().
class DomainEnds {
 public:
  DomainEnds(virt::Hypervisor& hypervisor, const fencehost::Permissions& permissions)
      : hypervisor_{hypervisor}, permissions_{permissions} {}

  void note(const DomainReport& report);
  /// Asks the hypervisor about the domains that are in doubt. Returns whether some still are.
  bool look();
  [[nodiscard]] std::optional<virt::Domain> find(std::string_view name_or_uuid, Instant now);

 private:
  struct End {
    virt::Domain domain;
    Instant at;
  };
  [[nodiscard]] bool settle(const std::string& uuid);

  virt::Hypervisor& hypervisor_;
  const fencehost::Permissions& permissions_;
  bool needs_list_ = false;
  std::set<std::string> doubted_;
  std::map<std::string, virt::Domain> running_;
  std::mutex mutex_;
  std::deque<End> ends_;  ///< oldest first; guarded by the mutex
};

}  // namespace duet::virtd
