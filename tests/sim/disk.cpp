// SPDX-License-Identifier: Apache-2.0
// From records to the image that a starting daemon finds.
#include "tests/sim/disk.hpp"

#include <algorithm>
#include <variant>

namespace duet::sim {

namespace {
constexpr std::size_t entries_kept = 100;  // ledger.hpp: at most the newest 100
}  // namespace

void StoreReducer::apply(const StoreRecord& record) {
  std::visit([this](const auto& one) { apply_one(one); }, record);
}

void StoreReducer::damage(std::uint64_t chance) {
  const std::uint64_t lost = chance % 4;
  if (lost == 0) image_ = StoreImage{};
  if (lost == 1) image_.joins.clear();
  if (lost == 2) image_.evidence.clear();
  image_.damaged = "row 1 of entries is damaged";
}

void StoreReducer::apply_one(const StoreEntry& record) {
  auto& entries = image_.entries;
  std::erase_if(entries, [&](const ConfigEntry& entry) { return entry.position.index == record.entry.position.index; });
  const auto place =
      std::lower_bound(entries.begin(), entries.end(), record.entry.position,
                       [](const ConfigEntry& entry, const ConfigPosition& at) { return entry.position < at; });
  entries.insert(place, record.entry);
  if (entries.size() > entries_kept) entries.erase(entries.begin());
}

void StoreReducer::apply_one(const StoreCommitted& record) {
  image_.committed = record.position;
  image_.damaged.clear();
}

void StoreReducer::apply_one(const StoreAbandon& record) {
  std::erase_if(image_.entries, [&](const ConfigEntry& entry) { return entry.position > record.above; });
  image_.committed = std::min(image_.committed, record.above);
}

void StoreReducer::apply_one(const StoreJoin& record) {
  // Evidence of before this join says nothing about what the boot runs from now on.
  std::erase_if(image_.evidence, [&](const Evidence& evidence) {
    return evidence.node == record.node && evidence.boot == record.incarnation.boot;
  });
  std::erase_if(image_.joins, [&](const StoreJoin& join) { return join.node == record.node; });
  image_.joins.push_back(record);
}

void StoreReducer::apply_one(const StoreEvidence& record) {
  std::erase_if(image_.evidence, [&](const Evidence& evidence) { return evidence.id == record.evidence.id; });
  image_.evidence.push_back(record.evidence);
}

void StoreReducer::apply_one(const StoreSolo& record) {
  image_.solo = record;
}

void StoreReducer::apply_one(const StoreStopFailed& record) {
  std::erase_if(image_.stop_failed, [&](const StoreStopFailed& mark) {
    return mark.resource == record.resource && mark.boot == record.boot;
  });
  if (record.failed) image_.stop_failed.push_back(record);
}

void StoreReducer::apply_one(const StoreOverride& record) {
  image_.overrides.push_back(record.request);
}

void StoreReducer::apply_one(const StoreClearOverrides&) {
  image_.overrides.clear();
}

void StoreReducer::apply_one(const StoreFenceEvent& record) {
  std::erase_if(image_.fencing, [&](const FenceEvent& event) { return event.id == record.event.id; });
  image_.fencing.push_back(record.event);
  image_.fence_listings[record.event.id] = record.listing;
}

void StoreReducer::apply_one(const StoreDevice& record) {
  std::erase(image_.verified_devices, record.device);
  if (record.verified) image_.verified_devices.push_back(record.device);
}

void StoreReducer::apply_one(const StoreFork& record) {
  image_.fork = record.text;
}

void StoreReducer::apply_one(const StoreCausedFencing& record) {
  std::erase_if(image_.caused_fencing, [&](const StoreCausedFencing& one) {
    return one.resource == record.resource && one.node == record.node;
  });
  if (record.set) image_.caused_fencing.push_back(record);
}

void StoreReducer::apply_one(const StoreAttribute& record) {
  std::erase_if(image_.attributes, [&](const AttributeWrite& one) { return one.key == record.write.key; });
  if (record.keep) image_.attributes.push_back(record.write);
}

bool has_all_of(const StoreImage& one, const StoreImage& other) {
  const auto newest = [&](const ConfigEntry& entry) { return entry.position == other.committed; };
  const auto last = std::find_if(other.entries.begin(), other.entries.end(), newest);
  return last == other.entries.end() ||
         std::any_of(one.entries.begin(), one.entries.end(), [&](const ConfigEntry& entry) {
           return entry.hash == last->hash && !(one.committed < entry.position);
         });
}

}  // namespace duet::sim
