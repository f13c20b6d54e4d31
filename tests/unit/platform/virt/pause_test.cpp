// SPDX-License-Identifier: Apache-2.0
// Which of libvirt's states are a pause for a job.
#include "platform/virt/pause.hpp"

#include <libvirt/libvirt.h>

#include "tests/catch.hpp"

namespace duet::virt {

TEST_CASE("pause: only what ends by itself is a job", "[virt]") {
  for (const int reason :
       {VIR_DOMAIN_PAUSED_SAVE, VIR_DOMAIN_PAUSED_DUMP, VIR_DOMAIN_PAUSED_SNAPSHOT, VIR_DOMAIN_PAUSED_MIGRATION}) {
    CHECK(judge_pause(VIR_DOMAIN_PAUSED, reason, {}, false) == Pause::job);
    CHECK(judge_pause(VIR_DOMAIN_RUNNING, reason, {}, false) == Pause::none);
  }
  for (const int reason :
       {VIR_DOMAIN_PAUSED_USER, VIR_DOMAIN_PAUSED_IOERROR, VIR_DOMAIN_PAUSED_WATCHDOG, VIR_DOMAIN_PAUSED_CRASHED}) {
    CHECK(judge_pause(VIR_DOMAIN_PAUSED, reason, {}, false) == Pause::none);
  }
  CHECK(judge_pause(VIR_DOMAIN_SHUTOFF, VIR_DOMAIN_SHUTOFF_UNKNOWN, {}, true) == Pause::job);
  CHECK(judge_pause(VIR_DOMAIN_SHUTOFF, VIR_DOMAIN_SHUTOFF_SAVED, {}, false) == Pause::after_job);
}

TEST_CASE("pause: without a reason, the job decides", "[virt]") {
  const auto with = [](const std::optional<JobSeen>& job) {
    return judge_pause(VIR_DOMAIN_PAUSED, VIR_DOMAIN_PAUSED_UNKNOWN, job, false);
  };
  CHECK(with(std::nullopt) == Pause::unknown);
  CHECK(with(JobSeen{.type = VIR_DOMAIN_JOB_NONE}) == Pause::none);
  CHECK(with(JobSeen{.type = VIR_DOMAIN_JOB_UNBOUNDED}) == Pause::job);
}

}  // namespace duet::virt
