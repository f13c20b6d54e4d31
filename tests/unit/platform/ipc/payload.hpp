// SPDX-License-Identifier: Apache-2.0
// Payloads that can be read, for the tests of frames and of the server.
#pragma once

#include <string_view>

#include "platform/ipc/frame.hpp"

namespace duet::ipc {

inline Bytes text(std::string_view content) {
  return {content.begin(), content.end()};
}

}  // namespace duet::ipc
