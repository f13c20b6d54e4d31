// SPDX-License-Identifier: Apache-2.0
// One overload for each alternative of StoreRecord.
#include "platform/store/record_writer.hpp"

#include "core/base/digest.hpp"
#include "core/base/format.hpp"
#include "core/base/limits.hpp"
#include "core/base/text.hpp"
#include "core/codec/ledger_codec.hpp"
#include "platform/store/store_file.hpp"
#include "platform/store/store_image.hpp"

namespace duet {
namespace {

class RecordWriter {
 public:
  RecordWriter(Rows& rows, const StoreRecord& record) : rows_{rows}, record_{record} {}

  /// One of an older epoch that could not be struck off would stand in the chain once this one is committed.
  Result<void> operator()(const StoreEntry& record) {
    const ConfigPosition position = record.entry.position;
    DUET_TRY(rows_.erase_keys_ending(Table::entries, entry_key_end(position)));
    return put(Table::entries, entry_key(position));
  }

  Result<void> operator()(const StoreCommitted&) {
    DUET_TRY(put(Table::marks, mark::committed));
    // Here is a configuration that both nodes, or the evidence, vouch for: what an earlier damage took is replaced.
    DUET_TRY(rows_.erase(Table::marks, mark::damaged));
    return rows_.keep_newest(Table::entries, StoreFile::history, Rows::Order::by_key);
  }

  Result<void> operator()(const StoreAbandon& record) {
    std::string damage;
    auto entries = DUET_TRY(rows_.read(Table::entries, Rows::Order::by_key, damage));
    const std::string above = entry_key(record.above);
    for (const Row& row : entries) {
      if (row.key <= above) continue;
      DUET_TRY(rows_.put(Table::abandoned, formatted("{}/{}", row.key, row.sequence), row.body));
      DUET_TRY(rows_.erase(Table::entries, row.key));
    }
    return rows_.keep_newest(Table::abandoned, StoreFile::history, Rows::Order::by_age);
  }

  Result<void> operator()(const StoreJoin& record) {
    // Evidence of before this join says nothing about what the boot runs from now on.
    const auto prefix = formatted("{}/{}/", record.node.get(), record.incarnation.boot.get());
    std::string damage;
    auto evidence = DUET_TRY(rows_.read(Table::evidence, Rows::Order::by_key, damage));
    for (const Row& row : evidence) {
      if (!row.key.starts_with(prefix)) continue;
      DUET_TRY(rows_.erase(Table::evidence, row.key));
    }
    return put(Table::joins, formatted("{:010}", record.node.get()));
  }

  Result<void> operator()(const StoreEvidence& record) {
    const Evidence& evidence = record.evidence;
    DUET_TRY(put(Table::evidence, formatted("{}/{}/{}", evidence.node.get(), evidence.boot.get(), evidence.id)));
    return rows_.keep_newest(Table::evidence, StoreFile::evidence_kept, Rows::Order::by_age);
  }

  Result<void> operator()(const StoreSolo&) { return put(Table::marks, mark::solo); }

  Result<void> operator()(const StoreStopFailed& record) {
    const std::string key = formatted("{}/{}", record.boot.get(), record.resource);
    return record.failed ? put(Table::stop_failed, key) : rows_.erase(Table::stop_failed, key);
  }

  Result<void> operator()(const StoreOverride&) {
    const Bytes body = encode(record_);
    return rows_.put(Table::overrides, to_hex(sha256(body)), body);
  }

  Result<void> operator()(const StoreClearOverrides&) {
    return rows_.keep_newest(Table::overrides, 0, Rows::Order::by_age);
  }

  Result<void> operator()(const StoreFenceEvent& record) {
    DUET_TRY(put(Table::fence_events, record.event.id));
    return rows_.keep_newest(Table::fence_events, limits::fencing_history, Rows::Order::by_age);
  }

  Result<void> operator()(const StoreDevice& record) {
    const std::string key = mark::device + record.device;
    return record.verified ? put(Table::marks, key) : rows_.erase(Table::marks, key);
  }

  Result<void> operator()(const StoreCausedFencing& record) {
    const std::string key = formatted("{}{}/{}", mark::caused_fencing, record.node.get(), record.resource);
    return record.set ? put(Table::marks, key) : rows_.erase(Table::marks, key);
  }

  Result<void> operator()(const StoreAttribute& record) {
    const auto& [kind, node, name] = record.write.key;
    const std::string key = formatted("{}{}/{}/{}", mark::attribute, static_cast<int>(kind), node.get(), name);
    return record.keep ? put(Table::marks, key) : rows_.erase(Table::marks, key);
  }

  Result<void> operator()(const StoreFork& record) {
    return record.text ? put(Table::marks, mark::fork) : rows_.erase(Table::marks, mark::fork);
  }

 private:
  Result<void> put(Table table, const std::string& key) { return rows_.put(table, key, encode(record_)); }

  Rows& rows_;
  const StoreRecord& record_;
};

}  // namespace

Result<void> write_record(Rows& rows, const StoreRecord& record) {
  return std::visit(RecordWriter{rows, record}, record);
}

bool is_configuration(const StoreRecord& record) {
  return std::holds_alternative<StoreEntry>(record) || std::holds_alternative<StoreOverride>(record) ||
         std::holds_alternative<StoreAttribute>(record);
}

}  // namespace duet
