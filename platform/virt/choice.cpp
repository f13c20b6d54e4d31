// SPDX-License-Identifier: Apache-2.0
// The copy that runs, or none and nobody who could not be asked.
#include "platform/virt/choice.hpp"

#include <algorithm>
#include <map>
#include <string>
#include <tuple>
#include <utility>

namespace duet::virt {

namespace {

bool active(const Domain& domain) {
  return domain.state != State::shut_off;
}

int part_in_migration(const Domain& domain) {
  if (domain.migration == Migration::none) return 0;
  return domain.migration == Migration::outgoing ? 2 : 1;
}

/// Of two active ones. What crashed executes nothing, and is no reason to call off what runs elsewhere. Else the guest
/// is where it is leaving from until that has ended, and only there it can be held back; what has no part in a
/// migration comes last: it may be what a migration was held back to.
bool runs_rather(const Domain& one, const Domain& than) {
  const auto weight = [](const Domain& domain) {
    return std::tuple{domain.state != State::crashed, part_in_migration(domain), domain.pause == Pause::none};
  };
  return weight(one) > weight(than);
}

/// Of two copies the active one; of two inactive ones that of the host that is asked about, else the one that says more
/// than "not here".
bool better(const Domain& one, const Domain& than, std::optional<std::size_t> own) {
  if (active(one) != active(than)) return active(one);
  if (active(one)) return runs_rather(one, than);
  if (own && (one.host == *own) != (than.host == *own)) return one.host == *own;
  if ((one.pause == Pause::job) != (than.pause == Pause::job)) return one.pause == Pause::job;
  return !one.migrated_away && than.migrated_away;
}

}  // namespace

Result<Domain> choose(std::string_view wanted, const std::vector<Result<Domain>>& answers,
                      std::optional<std::size_t> own) {
  const std::string what = "domain " + std::string{wanted};
  const Error* trouble = nullptr;
  const Domain* best = nullptr;
  for (const auto& answer : answers) {
    if (!answer) {
      if (answer.error().code != Errc::not_found && trouble == nullptr) trouble = &answer.error();
      continue;
    }
    if (best != nullptr && best->uuid != answer->uuid) {
      return fail(Errc::backend, what, "two hosts have different domains of this name", "use the UUID");
    }
    if (best != nullptr && active(*best) && active(*answer) &&
        part_in_migration(*best) + part_in_migration(*answer) == 0) {
      return fail(Errc::backend, what, "it is active on two hosts and is not migrating");
    }
    if (best == nullptr || better(*answer, *best, own)) best = &*answer;
  }
  // Whoever could not be asked may run what runs nowhere else.
  const bool runs = best != nullptr && active(*best) && best->state != State::crashed;
  if (trouble != nullptr && !runs) return std::unexpected{*trouble};
  if (best == nullptr) return fail(Errc::not_found, what, "not found on any hypervisor");
  // The receiving copy of a migration is paused throughout, and is chosen until the source reports its job.
  Domain chosen = *best;
  const auto is_running = [](const auto& answer) { return answer && answer->state == State::running; };
  if (std::ranges::any_of(answers, is_running)) chosen.pause = Pause::none;
  return chosen;
}

std::vector<Domain> one_of_each(std::vector<Domain> all) {
  std::map<std::string, std::size_t> best;
  for (std::size_t i = 0; i < all.size(); ++i) {
    const auto [known, is_new] = best.try_emplace(all[i].uuid, i);
    if (is_new) continue;
    if (better(all[i], all[known->second], std::nullopt)) known->second = i;
  }
  std::vector<Domain> kept;
  for (std::size_t i = 0; i < all.size(); ++i) {
    if (best.at(all[i].uuid) == i) kept.push_back(std::move(all[i]));
  }
  return kept;
}

}  // namespace duet::virt
