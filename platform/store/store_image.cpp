// SPDX-License-Identifier: Apache-2.0
// Row after row, with what is damaged named.
#include "platform/store/store_image.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include "core/base/format.hpp"
#include "core/base/limits.hpp"
#include "core/codec/config_codec.hpp"
#include "core/codec/ledger_codec.hpp"

namespace duet {
namespace {

/// Reads tables into typed records and collects what is wrong.
class Reader {
 public:
  Reader(Rows& rows, std::string& damage) : rows_{rows}, damage_{damage} {}

  template <class Record>
  Result<std::vector<Record>> all(Table table, Rows::Order order, RecordType type) {
    auto rows = DUET_TRY(rows_.read(table, order, damage_));
    std::vector<Record> records;
    for (const Row& row : rows) {
      if (auto record = one<Record>(table, row, type)) records.push_back(std::move(*record));
    }
    return records;
  }

  template <class Record>
  std::optional<Record> one(Table table, const Row& row, RecordType type) {
    auto record = decode_record(static_cast<std::uint16_t>(type), row.body);
    if (record) {
      if (auto* const wanted = std::get_if<Record>(&*record)) return std::move(*wanted);
    }
    damage_ += formatted("row {} of {} cannot be read: {}; ", row.sequence, to_string(table),
                         record ? "another kind of record" : record.error().why);
    return std::nullopt;
  }

 private:
  Rows& rows_;
  std::string& damage_;
};

/// Every committed entry must link to the one before it; a prepared one need not, because another may replace its
/// predecessor. What does not fit is left out with everything committed after it.
Result<void> read_entries(Rows& rows, Reader& reader, StoreImage& image) {
  const auto named = [](ConfigPosition position) { return formatted("commit {}.{}", position.epoch, position.index); };
  auto stored = DUET_TRY(rows.read(Table::entries, Rows::Order::by_key, image.damaged));
  std::vector<PackedEntry>& good = image.older;
  for (Row& row : stored) {
    const auto record = reader.one<StoreEntry>(Table::entries, std::exchange(row, {}), RecordType::entry);
    if (!record) continue;
    const ConfigEntry& entry = record->entry;
    if (const auto verified = verify_entry(entry); !verified) {
      image.damaged += named(entry.position) + " does not match its hash; ";
      continue;
    }
    const bool linked = good.empty() || good.back().head.hash == entry.previous_hash;
    if (!linked && entry.position <= image.committed) {
      image.damaged += named(entry.position) + " does not follow the one before it; ";
      break;
    }
    good.push_back(packed(entry));
  }
  const auto is_newest = [&](const PackedEntry& entry) { return entry.head.position == image.committed; };
  if (image.committed == ConfigPosition{} || std::ranges::any_of(good, is_newest)) return {};
  image.damaged += named(image.committed) + " is missing; ";
  image.committed = {};
  for (const PackedEntry& entry : good) image.committed = std::max(image.committed, entry.head.position);
  return {};
}

Result<void> unpack_newest(StoreImage& image) {
  for (std::size_t size = 0; !image.older.empty(); image.older.pop_back()) {
    size += image.older.back().whole.size();
    if (size > limits::history_page && image.older.back().head.position < image.committed) break;
    image.entries.push_back(DUET_TRY(decode_entry(image.older.back().whole)));
  }
  std::ranges::reverse(image.entries);
  return {};
}

Result<void> read_marks(Rows& rows, Reader& reader, LoadedImage& loaded) {
  StoreImage& image = loaded.image;
  auto marks = DUET_TRY(rows.read(Table::marks, Rows::Order::by_key, image.damaged));
  for (const Row& row : marks) {
    if (row.key == mark::committed) {
      if (const auto found = reader.one<StoreCommitted>(Table::marks, row, RecordType::committed)) {
        image.committed = found->position;
      }
    } else if (row.key == mark::solo) {
      if (const auto found = reader.one<StoreSolo>(Table::marks, row, RecordType::solo)) image.solo = *found;
    } else if (row.key == mark::fork) {
      if (const auto found = reader.one<StoreFork>(Table::marks, row, RecordType::fork)) image.fork = found->text;
    } else if (row.key.starts_with(mark::device)) {
      if (const auto found = reader.one<StoreDevice>(Table::marks, row, RecordType::device)) {
        image.verified_devices.push_back(found->device);
      }
    } else if (row.key.starts_with(mark::caused_fencing)) {
      if (const auto found = reader.one<StoreCausedFencing>(Table::marks, row, RecordType::caused_fencing)) {
        image.caused_fencing.push_back(*found);
      }
    } else if (row.key.starts_with(mark::attribute)) {
      if (auto found = reader.one<StoreAttribute>(Table::marks, row, RecordType::attribute)) {
        image.attributes.push_back(std::move(found->write));
      }
    } else if (row.key == mark::damaged) {
      loaded.known.assign(row.body.begin(), row.body.end());
    }
  }
  return {};
}

}  // namespace

std::string entry_key(ConfigPosition position) {
  return formatted("{:010}{}", position.epoch, entry_key_end(position));
}

std::string entry_key_end(ConfigPosition position) {
  return formatted(".{:020}", position.index);
}

Result<LoadedImage> read_image(Rows& rows) {
  LoadedImage loaded;
  StoreImage& image = loaded.image;
  Reader reader{rows, image.damaged};
  DUET_TRY(read_marks(rows, reader, loaded));
  DUET_TRY(read_entries(rows, reader, image));
  DUET_TRY(unpack_newest(image));
  image.joins = DUET_TRY(reader.all<StoreJoin>(Table::joins, Rows::Order::by_key, RecordType::join));
  auto evidence = DUET_TRY(reader.all<StoreEvidence>(Table::evidence, Rows::Order::by_age, RecordType::evidence));
  for (StoreEvidence& one : evidence) image.evidence.push_back(std::move(one.evidence));
  auto stops = DUET_TRY(reader.all<StoreStopFailed>(Table::stop_failed, Rows::Order::by_age, RecordType::stop_failed));
  image.stop_failed = std::move(stops);
  auto overrides =
      DUET_TRY(reader.all<StoreOverride>(Table::overrides, Rows::Order::by_age, RecordType::override_request));
  for (StoreOverride& one : overrides) image.overrides.push_back(std::move(one.request));
  auto events =
      DUET_TRY(reader.all<StoreFenceEvent>(Table::fence_events, Rows::Order::by_age, RecordType::fence_event));
  for (StoreFenceEvent& one : events) {
    image.fence_listings[one.event.id] = one.listing;
    image.fencing.push_back(std::move(one.event));
  }
  const auto content = DUET_TRY(rows.count_content());
  if (content != rows.state().content) image.damaged += "rows are missing or deleted rows have reappeared; ";
  return loaded;
}

std::vector<StoreRecord> records_of(const StoreImage& image) {
  std::vector<StoreRecord> records;
  for (const PackedEntry& older : image.older) {
    if (auto entry = decode_entry(older.whole)) records.emplace_back(StoreEntry{std::move(*entry)});
  }
  for (const ConfigEntry& entry : image.entries) records.emplace_back(StoreEntry{entry});
  if (image.committed != ConfigPosition{}) records.emplace_back(StoreCommitted{image.committed});
  if (image.solo.epoch != 0) records.emplace_back(image.solo);
  for (const StoreJoin& join : image.joins) records.emplace_back(join);
  for (const Evidence& evidence : image.evidence) records.emplace_back(StoreEvidence{evidence});
  for (const StoreStopFailed& stop : image.stop_failed) records.emplace_back(stop);
  for (const AdminRequest& request : image.overrides) records.emplace_back(StoreOverride{request});
  for (const FenceEvent& event : image.fencing) records.emplace_back(StoreFenceEvent{event, image.listing_of(event)});
  for (const ObjectId& device : image.verified_devices) records.emplace_back(StoreDevice{device, true});
  for (const StoreCausedFencing& one : image.caused_fencing) records.emplace_back(one);
  for (const AttributeWrite& write : image.attributes) records.emplace_back(StoreAttribute{write});
  if (image.fork) records.emplace_back(StoreFork{image.fork});
  return records;
}

}  // namespace duet
