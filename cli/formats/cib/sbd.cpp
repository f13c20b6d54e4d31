// SPDX-License-Identifier: Apache-2.0
// sbd with disks in a CIB: the plug-in external/sbd, and the property that Pacemaker sets while the daemon runs.

#include "cli/formats/cib/reading.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/model/options/options.hpp"
#include "core/sbd/judgement.hpp"
#include "core/sbd/settings.hpp"

namespace duet::cli {

void replace_sbd_plugin(CibReading& reading, const XmlElement& element, FenceDevice& device) {
  if (device.agent != "external/sbd") return;
  device.agent = sbd_agent;
  reading.note(Fate::carried_over, element, "external/sbd becomes fence_sbd");
  Attributes& parameters = device.parameters;
  if (const auto disks = parameters.extract("sbd_device"); disks && !disks.mapped().empty()) {
    parameters["devices"] = formatted("{}", join(sbd::split_disks(disks.mapped(), ';'), ","));
  }
  if (const auto dump = parameters.extract("crashdump"); dump && parse_bool(dump.mapped()).value_or(true)) {
    reading.note(Fate::unsupported, element, "fence_sbd resets a node without a crash dump");
  }
  if (parameters.erase("timeout_bypass") > 0) {
    reading.note(Fate::no_effect, element, "timeout_bypass is left out: the timeout must exceed msgwait");
  }
}

void drop_have_watchdog(CibReading& reading, const XmlElement& section) {
  ClusterConfig& config = reading.cib.config;
  if (!sbd::is_configured(config) || config.properties.erase("have-watchdog") == 0) return;
  reading.note(Fate::no_effect, section, "have-watchdog is left out: duet checks sbd and its watchdog itself");
}

}  // namespace duet::cli
