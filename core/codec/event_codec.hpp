// SPDX-License-Identifier: Apache-2.0
// The content of the event file (docs/internals/protocol/store.md): a sequence of records, each with its own checksum.
#pragma once

#include <cstddef>
#include <span>
#include <vector>

#include "core/base/bytes.hpp"
#include "core/message/ipc.hpp"

namespace duet {

/// Records that can be appended to those of earlier events.
[[nodiscard]] Bytes encode_event_records(std::span<const ClusterEvent> events);

struct EventRecords {
  std::vector<ClusterEvent> events;  ///< strictly ascending by number
  std::size_t skipped = 0;           ///< bytes that are part of no valid record
};

/// Never fails: reading continues with the next valid record after a corrupt or incomplete one.
[[nodiscard]] EventRecords decode_event_records(ByteView bytes);

}  // namespace duet
