// SPDX-License-Identifier: Apache-2.0
// The key of the notices (core/xvm/notice.hpp) for duetd, which may not read the fence key that it is derived from.
#pragma once

#include "core/message/exec.hpp"

namespace duet::execd {

/// The 32 bytes as output, or why there are none. Reads a small file.
[[nodiscard]] RunEnded derive_notice_key(const DeriveNoticeKey& order);

}  // namespace duet::execd
