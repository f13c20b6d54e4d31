// SPDX-License-Identifier: Apache-2.0
// Configurations and commits in their envelope, and the hash chain.
#include "core/codec/config_codec.hpp"

#include "core/base/digest.hpp"
#include "core/base/format.hpp"
#include "core/base/limits.hpp"
#include "core/base/text.hpp"
#include "core/codec/config_wire.hpp"
#include "core/codec/envelope.hpp"

namespace duet {

namespace {

/// Length before content: no two different lists of fields give the same bytes.
void put_counted(ByteWriter& out, ByteView data) {
  out.put_le(static_cast<std::uint64_t>(data.size()));
  out.put(data);
}

Bytes body_of(const ClusterConfig& config) {
  v1::ClusterConfig wire;
  put(wire, config);
  Bytes out(wire.ByteSizeLong());
  wire.SerializeWithCachedSizesToArray(out.data());
  return out;
}

}  // namespace

Bytes encode(const ClusterConfig& config) {
  return v1::seal<v1::ClusterConfig>(v1::Kind::config, config);
}

Bytes encode(const ConfigEntry& entry) {
  return v1::seal<v1::ConfigEntry>(v1::Kind::entry, entry);
}

Result<ConfigEntry> decode_entry(ByteView bytes) {
  return v1::unseal<v1::ConfigEntry, ConfigEntry>(v1::Kind::entry, bytes, limits::snapshot_total, "commit");
}

std::string entry_hash(const ConfigEntry& entry) {
  ByteWriter out;
  put_counted(out, as_bytes("duet commit 1"));  // what is hashed and how; another form would get another name
  put_counted(out, as_bytes(entry.previous_hash));
  out.put_le(entry.position.epoch);
  out.put_le(entry.position.index);
  put_counted(out, as_bytes(entry.author));
  put_counted(out, as_bytes(entry.command));
  out.put_le(static_cast<std::uint64_t>(entry.unix_ms));
  put_counted(out, body_of(entry.config));
  if (entry.unconfirmed) {
    put_counted(out, as_bytes("unconfirmed"));
    out.put_le(entry.unconfirmed->since.epoch);
    out.put_le(entry.unconfirmed->since.index);
    out.put_le(static_cast<std::uint64_t>(entry.unconfirmed->within.count()));
    put_counted(out, body_of(entry.unconfirmed->before));
  }
  return to_hex(sha256(out.bytes()));
}

Result<void> verify_entry(const ConfigEntry& entry) {
  if (entry.hash == entry_hash(entry)) return {};
  return fail(Errc::malformed, formatted("commit {}.{} refused", entry.position.epoch, entry.position.index),
              "hash: it does not fit the content");
}

PackedEntry packed(const ConfigEntry& entry) {
  return {{entry.position, entry.previous_hash, entry.hash, entry.author, entry.command, entry.unix_ms, {}},
          encode(entry)};
}

}  // namespace duet
