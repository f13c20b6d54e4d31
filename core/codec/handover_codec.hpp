// SPDX-License-Identifier: Apache-2.0
// The handover, and the farewell that a clean leave puts in its place, as bytes (docs/internals/protocol/store.md).
#pragma once

#include <optional>

#include "core/base/bytes.hpp"
#include "core/message/handover.hpp"

namespace duet {

[[nodiscard]] Bytes encode(const Handover& handover);
/// Empty if the bytes are incomplete or of another format.
[[nodiscard]] std::optional<Handover> decode_handover(ByteView bytes);

[[nodiscard]] Bytes encode_farewell(const Incarnation& leaver);
/// Empty as above, and so for a handover.
[[nodiscard]] std::optional<Incarnation> decode_farewell(ByteView bytes);

}  // namespace duet
