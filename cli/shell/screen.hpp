// SPDX-License-Identifier: Apache-2.0
// Screen: the whole terminal, for a command that keeps showing something until a key ends it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/time.hpp"

namespace duet::cli {

enum class ScreenKey : std::uint8_t { quit, up, down, page_up, page_down, home, end };

class Screen {
 public:
  struct Size {
    std::size_t rows = 24;
    std::size_t columns = 80;
  };

  Screen() = default;
  Screen(const Screen&) = delete;
  Screen& operator=(const Screen&) = delete;
  virtual ~Screen() = default;

  [[nodiscard]] virtual Size size() = 0;
  /// Replaces what is shown; at most size().rows lines.
  virtual void show(const std::vector<std::string>& lines) = 0;
  /// Waits at most `wait` for a key. A terminating signal or a closed terminal is reported as ScreenKey::quit.
  [[nodiscard]] virtual std::vector<ScreenKey> keys(Duration wait) = 0;
};

/// Takes over the terminal on these descriptors until it is destroyed, and then restores what it showed. Null if one
/// of them is no terminal.
[[nodiscard]] std::unique_ptr<Screen> open_screen(int input, int output);

/// The keys in what a terminal sent; others are skipped.
[[nodiscard]] std::vector<ScreenKey> parse_keys(std::string_view bytes);

/// The lines of `text`, broken at `columns`, if possible at a blank. Tabs become blanks, and colour codes take no room.
[[nodiscard]] std::vector<std::string> wrap_lines(std::string_view text, std::size_t columns);

}  // namespace duet::cli
