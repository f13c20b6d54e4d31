// SPDX-License-Identifier: Apache-2.0
// See fitness.hpp.
#include "core/model/fitness.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <array>
#include <utility>

namespace duet {

namespace {

struct AbilityWords {
  std::string_view name;
  std::string_view verb;
  std::string_view diagnosis;
  std::string_view directories = {};  ///< instead of `diagnosis`, if the ability depends on file systems
};

constexpr std::array<AbilityWords, Fitness::abilities> ability_words{{
    {"execute", "monitor, start or stop resources", "systemctl status duet-execd"},
    {"start", "start resources", "", "/run"},
    {"reach_systemd", "reach systemd", "systemctl is-system-running"},
    {"store", "store changes", "", "/var/lib/duet"},
    {"join", "join the cluster", "", "/var/lib/duet /var/lib/corosync /dev/shm"},
    {"fence", "fence the other node", "duet stonith status"},
    {"unfence", "unfence itself", "duet stonith status"},
    {"check", "check a service", "duet resource config"},
    {"serve", "provide a service", "journalctl -e"},
    {"use_sbd", "use sbd", "duet stonith sbd status"},
    {"keep_stopped", "keep a resource stopped", "stop the program that adds it, then: duet resource refresh"},
}};

const AbilityWords& words_for(Ability ability) {
  return ability_words.at(static_cast<std::size_t>(ability));
}

}  // namespace

void Fitness::add(Impairment impairment) {
  const auto at = std::ranges::lower_bound(impairments, impairment.ability, {}, &Impairment::ability);
  if (at == impairments.end() || at->ability != impairment.ability) {
    impairments.insert(at, std::move(impairment));
  } else if (at->imminent && !impairment.imminent) {
    *at = std::move(impairment);
  }
}

void Fitness::add_all(const Fitness& other) {
  for (const Impairment& one : other.impairments) add(one);
}

const Impairment* Fitness::lack_of(Ability ability) const {
  const auto found = std::ranges::find(impairments, ability, &Impairment::ability);
  return found == impairments.end() || found->imminent ? nullptr : &*found;
}

const ServiceNote* Fitness::check_of(std::string_view resource) const {
  if (!checks) return nullptr;
  const auto found = std::ranges::find(*checks, resource, &ServiceNote::resource);
  return found == checks->end() ? nullptr : &*found;
}

std::string_view to_string(Ability ability) {
  return words_for(ability).name;
}

std::string impairment_text(std::string_view node, const Impairment& impairment) {
  return fmt::format("{} {} {}: {}", node, impairment.imminent ? "may soon be unable to" : "cannot",
                     words_for(impairment.ability).verb, impairment.why);
}

bool is_in_own_words(Ability ability) {
  using enum Ability;
  constexpr std::array own{execute, start, reach_systemd, store, join, fence, use_sbd, keep_stopped};
  return std::ranges::count(own, ability) > 0;
}

std::string diagnosis_of(const Impairment& impairment) {
  const AbilityWords& words = words_for(impairment.ability);
  if (impairment.why == rejected_corosync_conf) return "corosync -t";
  if (words.directories.empty()) return std::string{words.diagnosis};
  if (impairment.shortage == Shortage::none)
    return fmt::format("ls -ld {}; journalctl -e -p warning", words.directories);
  return fmt::format("df {} {}", impairment.shortage == Shortage::space ? "-h" : "-i", words.directories);
}

}  // namespace duet
