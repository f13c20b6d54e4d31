// SPDX-License-Identifier: Apache-2.0
// See pause.hpp. A pause by an administrator, an I/O error or a watchdog does not end by itself, and is no job.
#include "platform/virt/pause.hpp"

#include <libvirt/libvirt.h>

namespace duet::virt {

Pause judge_pause(int state, int reason, const std::optional<JobSeen>& job, bool has_saved_image) {
  if (state == VIR_DOMAIN_SHUTOFF) {
    if (has_saved_image) return Pause::job;
    return reason == VIR_DOMAIN_SHUTOFF_SAVED ? Pause::after_job : Pause::none;
  }
  if (state != VIR_DOMAIN_PAUSED) return Pause::none;
  switch (reason) {
    case VIR_DOMAIN_PAUSED_MIGRATION:
    case VIR_DOMAIN_PAUSED_SAVE:
    case VIR_DOMAIN_PAUSED_DUMP:
    case VIR_DOMAIN_PAUSED_SNAPSHOT:
      return Pause::job;
    case VIR_DOMAIN_PAUSED_STARTING_UP:
      return Pause::after_job;
    case VIR_DOMAIN_PAUSED_UNKNOWN:  // QEMU has stopped by itself, as it does at the end of a live snapshot
      if (!job) return Pause::unknown;
      return job->locked || (job->error == 0 && job->type != VIR_DOMAIN_JOB_NONE) ? Pause::job : Pause::none;
    default:
      return Pause::none;
  }
}

}  // namespace duet::virt
