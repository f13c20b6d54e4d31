// SPDX-License-Identifier: Apache-2.0
// Facts that the wire and the store carry inside a text, because the first release reads and writes them only there.
// The codec turns them into typed fields, and no other code looks into these texts.
#pragma once

#include <charconv>
#include <string_view>

#include "core/model/state/state.hpp"

namespace duet::v1 {

/// The `error` of a Prepared that means Prepared::removed.
inline constexpr const char* removed_entry_text = "it is struck off";

/// The `detail` of a healthy DeviceSeen that means DeviceSeen::refuted.
inline constexpr const char* refuted_device_text = "it has reported a running node as off";

/// The `detail` of a FenceEvent that means FenceEvent::verified.
inline constexpr const char* power_off_text = "verified off";
inline constexpr const char* fabric_off_text = "verified off at the fabric; the machine may still run";

/// What a file system lacks, from the `why` of an Impairment. The sentences are those of DiskWatch and of the store.
[[nodiscard]] inline Shortage shortage_in(std::string_view why) {
  if (why.ends_with(" free inodes")) return Shortage::inodes;
  const bool is_full = why.ends_with(" is almost full") || why.contains(" is full");
  return is_full ? Shortage::space : Shortage::none;
}

/// An evidence id begins with 'E', whereas the id of a fencing operation begins with a node id.
[[nodiscard]] inline bool is_evidence_id(std::string_view id) {
  return id.starts_with('E');
}

/// The id is KIND-NODE-BOOT-START-SERIAL. Any other form gives an unknown author.
[[nodiscard]] inline RecordAuthor author_in_evidence_id(std::string_view id) {
  const std::size_t dash = id.find('-');
  if (dash == std::string_view::npos) return {};
  std::uint32_t node = 0;
  const auto [end, error] = std::from_chars(id.data() + dash + 1, id.data() + id.size(), node);
  const std::string_view rest = id.substr(static_cast<std::size_t>(end - id.data()));
  constexpr std::size_t digits = RecordAuthor::boot_digits;
  if (error != std::errc{} || rest.size() < digits + 2 || rest.front() != '-' || rest[digits + 1] != '-') return {};
  return {NodeId{node}, std::string{rest.substr(1, digits)}};
}

}  // namespace duet::v1
