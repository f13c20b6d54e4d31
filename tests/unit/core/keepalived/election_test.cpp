// SPDX-License-Identifier: Apache-2.0
// The imported scores against VRRP's rule, for every combination of some priorities, weights and preemption.
#include "cli/formats/keepalived/shared_service.hpp"
#include "tests/catch.hpp"

namespace duet::keepalived {

namespace {

Service service_with(int priority, bool preempts, int weight, bool is_reversed) {
  Service service{{}, "web"};
  service.instances.push_back({.place = {}, .name = "web", .priority = priority, .preempts = preempts});
  service.instances[0].addresses.push_back({});
  if (weight != 0)
    service.trackers.push_back({.place = {}, .name = "up", .weight = weight, .is_reversed = is_reversed});
  return service;
}

/// From the tables of keepalived.conf(5) and duet-scripts(7), which agree.
int effect_of(const Service& service, bool passes) {
  if (service.trackers.empty()) return 0;
  const Tracker& tracker = service.trackers[0];
  return passes != (tracker.weight > 0) ? 0 : tracker.is_reversed ? -tracker.weight : tracker.weight;
}

void check_election(const std::array<Service, 2>& own) {
  Findings findings;
  const cli::ServiceVersions versions{&own[0], &own[1]};
  const Service shared = cli::shared_service(versions, {"a", "b"}, findings);
  const cli::Election election = cli::election_of(shared, versions, {"a", "b"}, findings);
  for (unsigned state = 0; state < 8; ++state) {
    const std::size_t master = state >> 2U;
    const std::size_t backup = 1 - master;
    // A node whose file lacks the script has /bin/true.
    const auto passes = [&](std::size_t n) { return own.at(n).trackers.empty() || (state >> n & 1U) != 0; };
    const auto priority = [&](std::size_t n) {
      return own.at(n).instances[0].priority + effect_of(own.at(n), passes(n));
    };
    const auto score = [&](std::size_t n) { return election.scores.at(n) + effect_of(shared, passes(n)); };
    INFO("state " << state);
    CHECK((!election.never_returns && score(backup) > score(master) + election.stickiness) ==
          (own.at(backup).instances[0].preempts && priority(backup) > priority(master)));
    CHECK(score(backup) >= 0);
  }
}

}  // namespace

TEST_CASE("keepalived.conf: the address moves exactly when the backup would preempt", "[keepalived]") {
  const int priority = GENERATE(10, 99, 100, 101, 120, 150);
  const int weight = GENERATE(0, 1, 2, 20, 21, -1, -2, -20, -21, -120);
  for (unsigned flags = 0; flags < 16; ++flags) {
    INFO("priority " << priority << ", weight " << weight << ", flags " << flags);
    const auto flag = [&](unsigned bit) { return (flags >> bit & 1U) != 0; };
    check_election(
        {service_with(priority, flag(0), weight, flag(2)), service_with(100, flag(1), flag(3) ? weight : 0, flag(2))});
  }
}

}  // namespace duet::keepalived
