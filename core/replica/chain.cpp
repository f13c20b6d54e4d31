// SPDX-License-Identifier: Apache-2.0
// The chain of commits. Entries are verified by hash before they are taken, whoever sent them.
#include "core/replica/chain.hpp"

#include <algorithm>
#include <limits>

#include "core/base/invariant.hpp"
#include "core/base/limits.hpp"
#include "core/base/mutant.hpp"
#include "core/codec/config_codec.hpp"

namespace duet {

namespace {

constexpr std::size_t entries_kept = 100;

ConfigEntry seal(ConfigEntry entry) {
  entry.hash = entry_hash(entry);
  return entry;
}

}  // namespace

ConfigChain::ConfigChain(const StoreImage& stored, ClusterConfig genesis) : entries_{stored.older} {
  // The epoch of a damaged store would outrank the only good copy (S3f).
  if (stored.damaged.empty()) solo_base_ = {stored.solo.epoch, stored.solo.base.index};
  for (const ConfigEntry& entry : stored.entries) {
    if (entry.position <= stored.committed) append(entry);
  }
  if (entries_.empty()) {
    ConfigEntry first;
    first.position = {1, 1};
    first.author = "duet";
    first.command = "first configuration, from corosync's node list";
    first.config = std::move(genesis);
    append(seal(std::move(first)));
  }
}

std::uint32_t ConfigChain::epoch() const {
  return std::max(committed().position.epoch, solo_base_.epoch);
}

ConfigEntry ConfigChain::next(ClusterConfig config, const AdminRequest& request,
                              std::optional<ClusterConfig> fallback) const {
  ConfigEntry entry;
  entry.position = {epoch(), committed().position.index + 1};
  entry.previous_hash = committed().hash;
  entry.author = request.author;
  entry.command = request.command;
  entry.unix_ms = request.unix_ms;
  entry.config = std::move(config);
  entry.unconfirmed = unconfirmed_after(request);
  if (entry.unconfirmed && fallback) entry.unconfirmed->before = std::move(*fallback);
  return seal(std::move(entry));
}

/// Changes on trial wait together: one answer is about all of them, and one place is gone back to.
std::optional<Unconfirmed> ConfigChain::unconfirmed_after(const AdminRequest& request) const {
  const auto& before = committed().unconfirmed;
  if (request.verdict != Verdict::none) return std::nullopt;
  if (!request.confirm_within) return before;
  return Unconfirmed{
      {epoch(), committed().position.index + 1}, *request.confirm_within, before ? before->before : committed().config};
}

bool ConfigChain::follows(const ConfigEntry& entry) const {
  return entry.previous_hash == committed().hash && entry.position.index == committed().position.index + 1 &&
         entry.position.epoch >= committed().position.epoch && entry.hash == entry_hash(entry);
}

void ConfigChain::commit(ConfigEntry entry) {
  DUET_INVARIANT(follows(entry));
  append(std::move(entry));
}

void ConfigChain::open_solo(const StoreSolo& record) {
  DUET_INVARIANT(record.epoch > epoch());
  solo_base_ = {record.epoch, record.base.index};
}

ChainRelation ConfigChain::relation_to(const ChainLink& joiner) const {
  if (joiner.position.index <= 1 || mutant::active("M11")) return ChainRelation::prefix;
  const auto same = std::find_if(entries_.begin(), entries_.end(), [&](const PackedEntry& entry) {
    return entry.head.position.index == joiner.position.index;
  });
  // Older than everything that is kept: its hash cannot be compared any more, and it is far behind.
  if (same == entries_.end() && joiner.position.index < entries_.front().head.position.index)
    return ChainRelation::prefix;
  if (same == entries_.end() || same->head.hash != joiner.hash) return ChainRelation::fork;
  return ChainRelation::prefix;
}

std::vector<ConfigEntry> ConfigChain::missing_after(const ChainLink& joiner) const {
  std::vector<ConfigEntry> missing{committed_};
  std::size_t size = entries_.back().whole.size();
  for (auto older = std::next(entries_.rbegin()); older != entries_.rend(); ++older) {
    const bool known = older->head.position.index <= joiner.position.index && joiner.position.index > 1;
    size += older->whole.size();
    if (known || size > limits::snapshot_history) break;
    auto entry = decode_entry(older->whole);
    if (!entry) break;
    missing.push_back(std::move(*entry));
  }
  std::reverse(missing.begin(), missing.end());
  return missing;
}

std::vector<StoreRecord> ConfigChain::adopt(const std::vector<ConfigEntry>& entries, ConfigPosition solo_base,
                                            Tail tail) {
  std::vector<StoreRecord> records;
  DUET_INVARIANT(!entries.empty());
  const bool replaces = committed().hash != entries.front().hash && committed().hash != entries.front().previous_hash;
  // Of a branch that is replaced nothing stays, the number of its epoch neither. One that was given up may be no more
  // than that number: no other joiner is ahead of its donor.
  const bool ahead = solo_base_.epoch > std::max(solo_base.epoch, entries.back().position.epoch);
  if (solo_base > solo_base_ || replaces || ahead) {
    solo_base_ = solo_base;
    records.emplace_back(solo_base_record());
  }
  if (tail == Tail::abandon) records.emplace_back(StoreAbandon{replaces ? ConfigPosition{} : committed().position});
  if (replaces) entries_.clear();
  for (const ConfigEntry& entry : entries) {
    if (!entries_.empty() && entry.position <= committed().position) continue;
    append(entry);
    records.emplace_back(StoreEntry{entry});
  }
  records.emplace_back(StoreCommitted{committed().position});
  return records;
}

void ConfigChain::append(ConfigEntry entry) {
  entries_.push_back(packed(entry));
  committed_ = std::move(entry);
  if (entries_.size() > entries_kept) entries_.erase(entries_.begin(), entries_.end() - entries_kept);
}

std::optional<ConfigEntry> prepared_tail(const StoreImage& stored, const ConfigChain& chain) {
  const auto next = std::find_if(stored.entries.begin(), stored.entries.end(),
                                 [&](const ConfigEntry& entry) { return chain.follows(entry); });
  if (next == stored.entries.end()) return std::nullopt;
  return *next;
}

DonorRank donor_rank(const Hello& hello) {
  auto epoch = std::max(hello.committed.position.epoch, hello.solo_base.epoch);
  if (mutant::active("PM3") && hello.prepared) epoch = std::numeric_limits<std::uint32_t>::max();
  auto index = hello.committed.position.index;
  // A prepared entry of an epoch that was overtaken by a solo epoch is no rank: it cannot have been acknowledged.
  if (hello.prepared && hello.prepared->position.epoch == epoch)
    index = std::max(index, hello.prepared->position.index);
  return {epoch, index, hello.committed.position.index};
}

bool overtakes_empty_epoch(const Hello& one, const Hello& other) {
  const ConfigPosition& own = one.committed.position;
  const ConfigPosition& others = other.committed.position;
  return other.solo_base.epoch > donor_rank(one).epoch && others.epoch <= own.epoch && others.index < own.index;
}

}  // namespace duet
