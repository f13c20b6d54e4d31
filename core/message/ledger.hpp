// SPDX-License-Identifier: Apache-2.0
// What a node writes to its disk, and what it finds there when it starts.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "core/base/bytes.hpp"
#include "core/message/admin.hpp"
#include "core/model/config/config.hpp"
#include "core/model/state/state.hpp"

namespace duet {

/// Durable, not yet committed. Replaces an earlier prepared entry of the same index, in whichever epoch.
struct StoreEntry {
  ConfigEntry entry;
};
/// Every entry up to this one is committed.
struct StoreCommitted {
  ConfigPosition position;
};
/// A prepared or committed tail that lost: kept for people, no longer part of the chain.
struct StoreAbandon {
  ConfigPosition above;
};
/// This boot of a node has joined (join ledger); replaces the earlier boot of that node, and removes evidence against
/// this boot: it may run things again (it came back after a clean leave, say).
struct StoreJoin {
  NodeId node;
  Incarnation incarnation;
};
struct StoreEvidence {
  Evidence evidence;
};
/// A solo epoch was opened: commits continue as (epoch, base.index+1 ...). It goes on over a restart of duetd in the
/// boot that opened it, as long as the evidence that opened it stands.
struct StoreSolo {
  std::uint32_t epoch = 0;
  ConfigPosition base;
  BootId boot;           ///< the own boot that opened it; empty: the epoch was taken over from the other node
  std::string evidence;  ///< id of the Evidence that opened it; empty with `boot`
};
struct StoreStopFailed {
  ObjectId resource;
  BootId boot;
  bool failed = true;  ///< false: cleared by evidence
};
/// Emergency command given while the peer was lost (S3b): node-local until it can be committed.
struct StoreOverride {
  AdminRequest request;
};
struct StoreClearOverrides {};

/// The place of a stored fencing in the cluster's history. The numbers are on disk.
enum class FenceListing : std::uint8_t {
  shared,
  own,      ///< the other node may not know of it
  cleared,  ///< no longer listed; it still records what a device has claimed
};
/// Replaces the earlier record of that event.
struct StoreFenceEvent {
  FenceEvent event;
  FenceListing listing = FenceListing::shared;
};

/// S18: the fence device has been verified at least once; `verified` false: it was deleted.
struct StoreDevice {
  ObjectId device;
  bool verified = true;
};

/// S3d: the configurations have forked, and nobody has chosen yet.
struct StoreFork {
  std::optional<std::string> text;  ///< names both branches; none: the fork is over
};

/// S23: a failure of the resource had the node fenced; `set` false: it was cleaned up.
struct StoreCausedFencing {
  ObjectId resource;
  NodeId node;
  bool set = true;
};

/// Replaces the earlier write of that attribute.
struct StoreAttribute {
  AttributeWrite write;
  bool keep = true;  ///< false: its boot has ended
};

using StoreRecord = std::variant<StoreEntry, StoreCommitted, StoreAbandon, StoreJoin, StoreEvidence, StoreSolo,
                                 StoreStopFailed, StoreOverride, StoreClearOverrides, StoreFenceEvent, StoreDevice,
                                 StoreFork, StoreCausedFencing, StoreAttribute>;

/// A commit that is kept for the history. Decoded, a configuration takes about ten times the memory.
struct PackedEntry {
  ConfigEntry head;  ///< without the configurations
  Bytes whole;
  friend bool operator==(const PackedEntry&, const PackedEntry&) = default;
};

/// The content of the store at start, verified (digests and chain). `damaged` is never empty when something was wrong.
struct StoreImage {
  std::vector<ConfigEntry> entries;  ///< the chain, ascending, committed and prepared; at most the newest 100
  ConfigPosition committed;
  StoreSolo solo;                  ///< the newest; epoch 0 if there was none
  std::vector<StoreJoin> joins;    ///< one for each node
  std::vector<Evidence> evidence;  ///< newest last
  std::vector<StoreStopFailed> stop_failed;
  std::vector<AdminRequest> overrides;
  std::vector<FenceEvent> fencing;
  std::vector<ObjectId> verified_devices;  ///< ascending
  std::optional<std::string> fork;
  std::string damaged;
  std::vector<StoreCausedFencing> caused_fencing = {};
  std::vector<AttributeWrite> attributes = {};
  /// Commits before `entries`, ascending: those of a long history that exceed limits::history_page.
  std::vector<PackedEntry> older = {};
  std::map<std::string, FenceListing> fence_listings = {};  ///< by the id of the event; absent: shared

  [[nodiscard]] FenceListing listing_of(const FenceEvent& event) const {
    const auto found = fence_listings.find(event.id);
    return found == fence_listings.end() ? FenceListing::shared : found->second;
  }
};

}  // namespace duet
