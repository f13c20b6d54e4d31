// SPDX-License-Identifier: Apache-2.0
// See fitness.hpp.
#include "core/model/state/fitness.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <utility>

#include "core/base/digest.hpp"
#include "core/base/format.hpp"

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

// The lowest bits of a brief check. They are on the wire.
constexpr std::uint64_t brief_passed = 1;
constexpr std::uint64_t brief_failing = 2;
constexpr std::uint64_t brief_mute = 4;
constexpr std::uint64_t brief_uncheckable = 8;
constexpr std::uint64_t brief_flags = 15;

/// With these, an abridged report is smaller than the largest one that is not.
constexpr std::size_t abridged_reasons = 32;

std::uint64_t brief_key(std::string_view resource) {
  QuickDigest digest;
  digest.add(resource);
  return digest.value() & ~brief_flags;
}

bool has_brief_flag(const std::vector<std::uint64_t>& briefs, std::string_view resource, std::uint64_t flag) {
  if (briefs.empty()) return false;
  const std::uint64_t key = brief_key(resource);
  const auto found = std::ranges::lower_bound(briefs, key);
  return found != briefs.end() && (*found & ~brief_flags) == key && (*found & flag) != 0;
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

void Fitness::copy_checks(const Fitness& other) {
  checks = other.checks;
  mute = other.mute;
  uncheckable = other.uncheckable;
  brief_checks = other.brief_checks;
}

void Fitness::abridge_checks() {
  if (std::max({checks.size(), mute.size(), uncheckable.size()}) <= checks_max) return;
  std::map<std::uint64_t, std::uint64_t> flags;
  for (const ServiceNote& check : checks)
    flags[brief_key(check.resource)] |= check.text.empty() ? brief_passed : brief_failing;
  for (const ObjectId& id : std::exchange(mute, {})) flags[brief_key(id)] |= brief_mute;
  for (const ObjectId& id : std::exchange(uncheckable, {})) flags[brief_key(id)] |= brief_uncheckable;
  for (const auto& [key, set] : flags) brief_checks.push_back(key | set);
  std::erase_if(checks, [](const ServiceNote& check) { return check.text.empty(); });
  checks.resize(std::min(checks.size(), abridged_reasons));
}

std::optional<std::string_view> Fitness::check_of(std::string_view resource) const {
  const auto found = std::ranges::find(checks, resource, &ServiceNote::resource);
  if (found != checks.end()) return found->text;
  if (has_brief_flag(brief_checks, resource, brief_passed)) return "";
  if (has_brief_flag(brief_checks, resource, brief_failing)) return "its check does not pass";
  return std::nullopt;
}

bool Fitness::is_mute(std::string_view resource) const {
  return std::ranges::contains(mute, resource) || has_brief_flag(brief_checks, resource, brief_mute);
}

bool Fitness::is_uncheckable(std::string_view resource) const {
  return std::ranges::contains(uncheckable, resource) || has_brief_flag(brief_checks, resource, brief_uncheckable);
}

std::string_view to_string(Ability ability) {
  return words_for(ability).name;
}

std::string impairment_text(std::string_view node, const Impairment& impairment) {
  return formatted("{} {} {}: {}", node, impairment.imminent ? "may soon be unable to" : "cannot",
                   words_for(impairment.ability).verb, impairment.why);
}

Sentence reason_of(const Impairment& impairment) {
  using enum Ability;
  constexpr std::array own{execute, start, reach_systemd, store, join, fence, use_sbd, keep_stopped};
  return std::ranges::contains(own, impairment.ability) ? vouched(impairment.why) : impairment.why;
}

std::string diagnosis_of(const Impairment& impairment) {
  const AbilityWords& words = words_for(impairment.ability);
  if (impairment.why == rejected_corosync_conf) return "corosync -t";
  if (words.directories.empty()) return std::string{words.diagnosis};
  if (impairment.shortage == Shortage::none) return formatted("ls -ld {}; journalctl -e -p warning", words.directories);
  return formatted("df {} {}", impairment.shortage == Shortage::space ? "-h" : "-i", words.directories);
}

}  // namespace duet
