// SPDX-License-Identifier: Apache-2.0
// Fitness: what a node that is alive cannot do, and why. Each node judges itself and tells its peer.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/model/sbd_report.hpp"

namespace duet {

/// The numbers are on the wire.
enum class Ability : std::uint8_t {
  execute,  ///< without it, not even a monitor runs
  start,    ///< agents and services need space in /run
  reach_systemd,
  store,
  join,
  fence,
  unfence,
  check,  ///< the TCP or HTTP check of a resource
  serve,  ///< that check has not passed yet
  use_sbd,
  keep_stopped,  ///< another program has added the address of a resource
};

struct Impairment {
  Ability ability{};
  std::string why;
  bool imminent = false;  ///< only a warning: the node still has the ability
  friend bool operator==(const Impairment&, const Impairment&) = default;
};

struct Fitness {
  /// It travels with each heartbeat, which must stay small.
  static constexpr std::size_t why_length = 160;
  static constexpr std::size_t abilities = static_cast<std::size_t>(Ability::keep_stopped) + 1;

  std::vector<Impairment> impairments = {};  ///< at most one for each ability, in their order
  std::optional<SbdReport> sbd = {};         ///< absent: not known, or the node has no use for sbd

  /// The first reason for an ability is kept, unless it is only a warning and this one is not.
  void add(Impairment impairment);
  void add_all(const Fitness& other);
  /// Null if the node has the ability.
  [[nodiscard]] const Impairment* lack_of(Ability ability) const;
  [[nodiscard]] bool lacks(Ability ability) const { return lack_of(ability) != nullptr; }
  friend bool operator==(const Fitness&, const Fitness&) = default;
};

/// The enumerator's name, for programs.
[[nodiscard]] std::string_view to_string(Ability ability);
/// "server1 cannot store changes: /var/lib/duet is full"
[[nodiscard]] std::string impairment_text(std::string_view node, const Impairment& impairment);
/// The command that shows the cause, to be run on the impaired node.
[[nodiscard]] std::string diagnosis_of(const Impairment& impairment);

}  // namespace duet
