// SPDX-License-Identifier: Apache-2.0
// What a starting daemon finds on its disk after a number of transactions. A torn transaction does not exist (SQLite's
// promise, replication.md 10): the previous content is found. When they become durable is SimNode's affair.
#pragma once

#include "core/message/ledger.hpp"

namespace duet::sim {

/// Content of a store after a number of transactions: the same reduction that the real store does when it loads.
class StoreReducer {
 public:
  void apply(const StoreRecord& record);
  [[nodiscard]] const StoreImage& image() const { return image_; }
  /// What the real store does with a file that does not pass its checks: it is set aside, and a new one begun, which
  /// says so until a configuration is committed again. What can still be read is taken over: by `chance` nothing, all,
  /// or all but one of the tables.
  void damage(std::uint64_t chance);

 private:
  void apply_one(const StoreEntry& record);
  void apply_one(const StoreCommitted& record);
  void apply_one(const StoreAbandon& record);
  void apply_one(const StoreJoin& record);
  void apply_one(const StoreEvidence& record);
  void apply_one(const StoreSolo& record);
  void apply_one(const StoreStopFailed& record);
  void apply_one(const StoreOverride& record);
  void apply_one(const StoreClearOverrides& record);
  void apply_one(const StoreFenceEvent& record);
  void apply_one(const StoreDevice& record);
  void apply_one(const StoreFork& record);
  void apply_one(const StoreCausedFencing& record);
  void apply_one(const StoreAttribute& record);
  StoreImage image_;
};

/// Everything that was committed on `other` is on the disk of `one`.
[[nodiscard]] bool has_all_of(const StoreImage& one, const StoreImage& other);

}  // namespace duet::sim
