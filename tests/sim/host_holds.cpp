// SPDX-License-Identifier: Apache-2.0
// See host_holds.hpp.
#include "tests/sim/host_holds.hpp"

namespace duet::sim {

namespace {

net::IpAddress address_of(int node) {
  const std::array<std::uint8_t, 4> bytes{192, 0, 2, static_cast<std::uint8_t>(node + 1)};
  return {net::Family::ipv4, bytes};
}

}  // namespace

SimHolds::SimHolds(const Scheduler& scheduler, const Plan& plan)
    : scheduler_{scheduler}, one_host_{plan.option("serial_host") != 0} {
  restart();
}

void SimHolds::restart() {
  hosts_.assign(2, fencehost::Holds{fencehost::pause_hold_default});
  turns_ = {};
}

void SimHolds::observe(int node, fencehost::Activity activity) {
  look();
  activities_.at(static_cast<std::size_t>(node)) = activity;
  if (activity == fencehost::Activity::off) ++runs_.at(static_cast<std::size_t>(node));
  look();
}

/// Updates each host's view of its machine, because a host forgets a pause only when it observes the machine.
void SimHolds::look() {
  for (const int node : {0, 1})
    host_of(node).observe(std::to_string(node), activities_.at(static_cast<std::size_t>(node)),
                          Instant{scheduler_.now()});
}

void SimHolds::asked(int requester, int target) {
  look();
  host_of(target).asked(std::to_string(target), fencehost::common_lane, address_of(requester));
}

xvm::Answer SimHolds::turn(int about, const xvm::TurnQuestion& question) {
  const auto index = static_cast<std::size_t>(about);
  if (activities_.at(index) == fencehost::Activity::off) return xvm::Answer::off;
  const bool runs = activities_.at(index) == fencehost::Activity::active;
  return turns_.at(index).decide({}, runs ? std::optional{runs_.at(index)} : std::nullopt, question,
                                 Instant{scheduler_.now()});
}

fencehost::Hold SimHolds::decide(int requester, int target) {
  look();
  if (activities_.at(static_cast<std::size_t>(target)) == fencehost::Activity::off) return fencehost::Hold::none;
  return host_of(target).decide(std::to_string(target), fencehost::common_lane, address_of(requester),
                                Instant{scheduler_.now()});
}

}  // namespace duet::sim
