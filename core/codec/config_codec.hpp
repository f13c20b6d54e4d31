// SPDX-License-Identifier: Apache-2.0
// Configurations and commits as bytes, and the hash chain over them (store.md). Equal configurations give
// equal bytes: no map fields, fields in order of their numbers. Pure; from any thread.
#pragma once

#include <span>
#include <string>

#include "core/base/bytes.hpp"
#include "core/base/result.hpp"
#include "core/message/ledger.hpp"
#include "core/model/config/config.hpp"

namespace duet {

[[nodiscard]] Bytes encode(const ClusterConfig& config);

[[nodiscard]] Bytes encode(const ConfigEntry& entry);
/// Checks syntax, lengths, counts, ranges; not what the objects mean to each other (that is validate()). The hash is
/// checked for its form only: see verify_entry(). Errors: Errc::malformed, Errc::limit; `why` names the field.
[[nodiscard]] Result<ConfigEntry> decode_entry(ByteView bytes);

[[nodiscard]] PackedEntry packed(const ConfigEntry& entry);

/// SHA-256, 64 lower-case hexadecimal digits, over everything in the entry but `hash` itself.
[[nodiscard]] std::string entry_hash(const ConfigEntry& entry);
/// Error Errc::malformed if `hash` is not entry_hash(entry).
[[nodiscard]] Result<void> verify_entry(const ConfigEntry& entry);

}  // namespace duet
