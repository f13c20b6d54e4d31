// SPDX-License-Identifier: Apache-2.0
// Checks that sbd and the fence devices that need it match. Faults of a running sbd are reported as node fitness.

#include <algorithm>

#include "core/base/format.hpp"
#include "core/doctor/doctor.hpp"
#include "core/model/config/fence_cover.hpp"
#include "core/model/reports/finding_codes.hpp"
#include "core/sbd/margin.hpp"

namespace duet::doctor {

namespace {

void check_sbd_unit(const Machine& machine, const UnitFact& unit, const FenceDevice* device, Report& report) {
  if (device == nullptr) {
    if (!unit.active && !unit.enabled) return;
    report.warning({Code::sbd_unused}, Area::fence, machine.name,
                   "sbd can reset this node, but no fence device uses it",
                   "duet stonith create sbd fence_sbd; or: duet stonith sbd disable");
  } else if (!unit.installed) {
    report.error({Code::sbd_missing, device->id}, Area::fence, machine.name,
                 formatted("{} fences nothing without sbd, which is not installed", device->id),
                 "install the package sbd, then: duet stonith sbd enable device=DISK");
  } else if (!unit.enabled) {
    report.error({Code::sbd_missing, device->id}, Area::fence, machine.name,
                 formatted("{} fences nothing without sbd, which does not start with corosync", device->id),
                 "duet stonith sbd enable device=DISK");
  } else {
    report.passed(Area::fence, machine.name, "sbd starts with corosync");
  }
}

void check_sbd_margin(const ClusterView& view, NodeId target, Report& report) {
  const Duration missing = sbd::missing_margin(*view.state.node(target).fitness.sbd);
  if (missing == Duration{0}) return;
  report.passed(Area::fence, view.effective.node_name(target),
                formatted("sbd's msgwait is {} s too short for a watchdog that resets at its second expiry, such as "
                          "iTCO; Duet waits that much longer",
                          missing / 1s));
}

void check_sbd_disks(const ClusterView& view, const FenceDevice& device, Report& report) {
  for (const auto& [id, node] : view.state.nodes) {
    if (!node.fitness.sbd || (id != view.self && node.membership == Membership::absent)) continue;
    check_sbd_margin(view, id, report);
    for (const SbdDisk& disk : node.fitness.sbd->disks) {
      if (!disk.fault.empty()) continue;  // reported as an impairment
      report.passed(Area::fence, view.effective.node_name(id), formatted("sbd reads {}", disk.path));
    }
  }
  const auto& own = view.state.node(view.self).fitness.sbd;
  if (!own || own->disks.empty() || own->disks.size() == SbdReport::disks_max) return;
  report.hint({Code::sbd_few_disks, device.id}, Area::fence,
              own->disks.size() == 1 ? "sbd has one disk: if it fails, both nodes reset"
                                     : formatted("sbd has two disks: if either fails, {} cannot fence", device.id),
              "use three disks that fail independently");
}

}  // namespace

void check_sbd(const Facts& facts, Report& report) {
  if (!facts.view) return;
  const auto& devices = facts.view->effective.devices;
  const auto found = std::ranges::find_if(
      devices, [](const FenceDevice& device) { return device.agent == sbd_agent && device_enabled(device); });
  const FenceDevice* device = found == devices.end() ? nullptr : &*found;
  for (const Machine& machine : facts.machines) {
    if (!machine.facts || !machine.facts->examined) continue;
    for (const UnitFact& unit : machine.facts->examined->units) {
      if (unit.name == sbd_unit) check_sbd_unit(machine, unit, device, report);
    }
  }
  if (device != nullptr) check_sbd_disks(*facts.view, *device, report);
}

}  // namespace duet::doctor
