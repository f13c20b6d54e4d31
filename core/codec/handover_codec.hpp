// SPDX-License-Identifier: Apache-2.0
// The handover as bytes (docs/protocol/store.md).
#pragma once

#include <optional>

#include "core/base/bytes.hpp"
#include "core/message/handover.hpp"

namespace duet {

[[nodiscard]] Bytes encode(const Handover& handover);
/// Empty if the bytes are incomplete or of another format.
[[nodiscard]] std::optional<Handover> decode_handover(ByteView bytes);

}  // namespace duet
