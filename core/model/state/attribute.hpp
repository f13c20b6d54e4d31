// SPDX-License-Identifier: Apache-2.0
// The attributes that agents write. They are not part of the configuration: each is a register whose newest write wins,
// so a node can write while its peer is unreachable (docs/internals/protocol/replication.md).
#pragma once

#include <compare>
#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "core/base/time.hpp"
#include "core/model/ids.hpp"

namespace duet {

/// The numbers are on disk and on the wire: append only.
enum class AttributeKind : std::uint8_t {
  permanent,
  transient,  ///< ends with the boot of its node
  hidden,     ///< attrd_updater --private: transient, and not seen by rules
  cluster,    ///< permanent and cluster-wide
};

[[nodiscard]] constexpr bool ends_with_boot(AttributeKind kind) {
  return kind == AttributeKind::transient || kind == AttributeKind::hidden;
}

struct AttributeKey {
  AttributeKind kind{};
  NodeId node;  ///< 0 if and only if the kind is `cluster`
  std::string name;
  friend auto operator<=>(const AttributeKey&, const AttributeKey&) = default;
};

/// The greater stamp wins.
struct AttributeStamp {
  std::uint32_t epoch = 0;  ///< the writer's solo epoch, so that the survivor of a fencing beats its target
  std::uint64_t clock = 0;  ///< greater than that of every write known to the writer; 0: no write
  NodeId writer;            ///< the lower id wins
  friend bool operator==(const AttributeStamp&, const AttributeStamp&) = default;
  friend std::strong_ordering operator<=>(const AttributeStamp& a, const AttributeStamp& b) {
    if (a.epoch != b.epoch) return a.epoch <=> b.epoch;
    return a.clock != b.clock ? a.clock <=> b.clock : b.writer <=> a.writer;
  }
};

struct AttributeWrite {
  AttributeKey key;
  std::optional<std::string> value;  ///< empty: deleted
  AttributeStamp stamp = {};
  BootId boot = {};   ///< the boot of `key.node`, if the attribute ends with that boot
  Duration delay{0};  ///< dampening: the policy sees the value only after this time without another change
  friend bool operator==(const AttributeWrite&, const AttributeWrite&) = default;
};

struct AttributeState {
  AttributeWrite newest;
  std::optional<std::string> in_force;  ///< what the policy sees; differs from `newest.value` while that is dampened
  friend bool operator==(const AttributeState&, const AttributeState&) = default;
};

using AttributeTable = std::map<AttributeKey, AttributeState>;

}  // namespace duet
