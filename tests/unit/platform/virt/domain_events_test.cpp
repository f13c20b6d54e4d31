// SPDX-License-Identifier: Apache-2.0
// Which of libvirt's events mean that a machine has ended.
#include "platform/virt/domain_events.hpp"

#include <libvirt/libvirt.h>

#include "tests/catch.hpp"

namespace duet::virt {

TEST_CASE("domain events: a machine that has ended is told from one that may go on", "[virt]") {
  CHECK(end_of(VIR_DOMAIN_EVENT_CRASHED, VIR_DOMAIN_EVENT_CRASHED_PANICKED) == End::panicked);
  CHECK(end_of(VIR_DOMAIN_EVENT_STOPPED, VIR_DOMAIN_EVENT_STOPPED_CRASHED) == End::crashed);
  CHECK(end_of(VIR_DOMAIN_EVENT_STOPPED, VIR_DOMAIN_EVENT_STOPPED_FAILED) == End::crashed);
  CHECK(end_of(VIR_DOMAIN_EVENT_STOPPED, VIR_DOMAIN_EVENT_STOPPED_DESTROYED) == End::switched_off);
  CHECK(end_of(VIR_DOMAIN_EVENT_STOPPED, VIR_DOMAIN_EVENT_STOPPED_SHUTDOWN) == End::shut_down);
  for (const int detail : std::initializer_list<int>{VIR_DOMAIN_EVENT_STOPPED_MIGRATED, VIR_DOMAIN_EVENT_STOPPED_SAVED,
                                                     VIR_DOMAIN_EVENT_STOPPED_FROM_SNAPSHOT, 99}) {
    CHECK_FALSE(end_of(VIR_DOMAIN_EVENT_STOPPED, detail));
  }
  for (const int event : {VIR_DOMAIN_EVENT_DEFINED, VIR_DOMAIN_EVENT_STARTED, VIR_DOMAIN_EVENT_SUSPENDED,
                          VIR_DOMAIN_EVENT_SHUTDOWN, VIR_DOMAIN_EVENT_PMSUSPENDED}) {
    CHECK_FALSE(end_of(event, 0));
  }
}

TEST_CASE("domain events: each step of a migration or save raises a doubt, and no step of a panic does", "[virt]") {
  CHECK(may_move(VIR_DOMAIN_EVENT_STARTED, VIR_DOMAIN_EVENT_STARTED_MIGRATED));
  CHECK(may_move(VIR_DOMAIN_EVENT_SUSPENDED, VIR_DOMAIN_EVENT_SUSPENDED_MIGRATED));
  CHECK(may_move(VIR_DOMAIN_EVENT_SUSPENDED, VIR_DOMAIN_EVENT_SUSPENDED_POSTCOPY));
  CHECK(may_move(VIR_DOMAIN_EVENT_RESUMED, VIR_DOMAIN_EVENT_RESUMED_POSTCOPY));
  CHECK(may_move(VIR_DOMAIN_EVENT_STOPPED, VIR_DOMAIN_EVENT_STOPPED_MIGRATED));
  CHECK(may_move(VIR_DOMAIN_EVENT_STOPPED, VIR_DOMAIN_EVENT_STOPPED_SAVED));
  CHECK_FALSE(may_move(VIR_DOMAIN_EVENT_UNDEFINED, VIR_DOMAIN_EVENT_UNDEFINED_REMOVED));
  CHECK_FALSE(may_move(VIR_DOMAIN_EVENT_SUSPENDED, VIR_DOMAIN_EVENT_SUSPENDED_PAUSED));
  CHECK_FALSE(may_move(VIR_DOMAIN_EVENT_CRASHED, VIR_DOMAIN_EVENT_CRASHED_PANICKED));
  CHECK_FALSE(may_move(VIR_DOMAIN_EVENT_STOPPED, VIR_DOMAIN_EVENT_STOPPED_CRASHED));
}

}  // namespace duet::virt
