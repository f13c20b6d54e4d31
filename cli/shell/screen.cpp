// SPDX-License-Identifier: Apache-2.0
// Only sequences that every terminal since the VT100 and xterm knows, so no terminal database is needed.
#include "cli/shell/screen.hpp"

#include <poll.h>
#include <sys/ioctl.h>
#include <termios.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <csignal>
#include <utility>

#include "cli/shell/interrupt.hpp"
#include "cli/shell/stream.hpp"

namespace duet::cli {
namespace {

class TerminalScreen final : public Screen {
 public:
  TerminalScreen(int input, int output, const termios& before)
      : input_{input}, output_{output}, stream_{output}, before_{before} {
    enter();
  }
  ~TerminalScreen() override { leave(); }

  Size size() override {
    winsize window{};
    if (::ioctl(output_, TIOCGWINSZ, &window) != 0 || window.ws_row == 0 || window.ws_col == 0) return {};
    return {window.ws_row, window.ws_col};
  }

  /// Each line is overwritten in place: clearing the whole screen first would flicker.
  void show(const std::vector<std::string>& lines) override {
    std::string frame;
    const std::size_t rows = size().rows;
    for (std::size_t row = 0; row < rows; ++row) {
      frame += "\033[" + std::to_string(row + 1) + "H\033[K";
      if (row < lines.size()) frame += lines[row];
    }
    if (frame != shown_) put(frame);
    shown_ = std::move(frame);
  }

  std::vector<ScreenKey> keys(Duration wait) override {
    pollfd ready{input_, POLLIN, 0};
    const bool typed = ::poll(&ready, 1, static_cast<int>(wait / 1ms)) > 0;
    if (HeldInterrupt::came() || stream_.broken()) return {ScreenKey::quit};
    if (!typed) return {};
    std::array<char, 256> buffer{};
    const ssize_t got = ::read(input_, buffer.data(), buffer.size());
    if (got <= 0) return {ScreenKey::quit};
    const std::string_view bytes{buffer.data(), static_cast<std::size_t>(got)};
    if (bytes.find('\032') != std::string_view::npos) {  // Ctrl-Z
      leave();
      static_cast<void>(std::raise(SIGTSTP));
      enter();
    }
    return parse_keys(bytes);
  }

 private:
  void put(std::string_view text) {
    stream_.write(text);
    stream_.flush();
  }
  /// Ctrl-C and Ctrl-Z arrive as keys, so that the terminal is restored first.
  void enter() {
    termios raw = before_;
    raw.c_lflag &= ~static_cast<tcflag_t>(ECHO | ICANON | ISIG);
    raw.c_cc[VMIN] = 1;
    raw.c_cc[VTIME] = 0;
    ::tcsetattr(input_, TCSANOW, &raw);
    put("\033[?1049h\033[?25l\033[?7l");  // alternate screen, no cursor, no automatic line breaks
    shown_.clear();
  }
  void leave() {
    put("\033[0m\033[?7h\033[?25h\033[?1049l");
    ::tcsetattr(input_, TCSANOW, &before_);
  }

  HeldInterrupt interrupt_;
  int input_;
  int output_;
  Stream stream_;
  termios before_;
  std::string shown_;
};

/// The bytes of one colour code, or of one character in UTF-8, at the start of `text`.
std::size_t glyph_size(std::string_view text) {
  if (text.front() == '\033') return std::min(text.find('m'), text.size() - 1) + 1;
  std::size_t size = 1;
  while (size < text.size() && (static_cast<unsigned char>(text[size]) & 0xC0U) == 0x80U) ++size;
  return size;
}

/// How many bytes of `line` fit into `columns`.
std::size_t fitting_bytes(std::string_view line, std::size_t columns) {
  std::size_t end = 0;
  std::size_t used = 0;
  std::size_t after_blank = 0;
  while (end < line.size() && (used < columns || line[end] == '\033')) {
    if (line[end] != '\033') ++used;
    if (line[end] == ' ' && used > columns / 2) after_blank = end + 1;
    end += glyph_size(line.substr(end));
  }
  return end < line.size() && after_blank > 0 ? after_blank : end;
}

}  // namespace

std::unique_ptr<Screen> open_screen(int input, int output) {
  termios before{};
  if (::isatty(output) != 1 || ::tcgetattr(input, &before) != 0) return nullptr;
  return std::make_unique<TerminalScreen>(input, output, before);
}

std::vector<ScreenKey> parse_keys(std::string_view bytes) {
  using Binding = std::pair<std::string_view, ScreenKey>;
  constexpr std::array bindings{Binding{"q", ScreenKey::quit},       Binding{"\003", ScreenKey::quit},
                                Binding{"\004", ScreenKey::quit},    Binding{"\033[A", ScreenKey::up},
                                Binding{"\033OA", ScreenKey::up},    Binding{"k", ScreenKey::up},
                                Binding{"\033[B", ScreenKey::down},  Binding{"\033OB", ScreenKey::down},
                                Binding{"j", ScreenKey::down},       Binding{"\033[5~", ScreenKey::page_up},
                                Binding{"b", ScreenKey::page_up},    Binding{"\033[6~", ScreenKey::page_down},
                                Binding{" ", ScreenKey::page_down},  Binding{"\033[H", ScreenKey::home},
                                Binding{"\033[1~", ScreenKey::home}, Binding{"g", ScreenKey::home},
                                Binding{"\033[F", ScreenKey::end},   Binding{"\033[4~", ScreenKey::end},
                                Binding{"G", ScreenKey::end}};
  std::vector<ScreenKey> keys;
  while (!bytes.empty()) {
    const auto* found = std::find_if(bindings.begin(), bindings.end(),
                                     [bytes](const Binding& binding) { return bytes.starts_with(binding.first); });
    if (found != bindings.end()) keys.push_back(found->second);
    bytes.remove_prefix(found != bindings.end() ? found->first.size() : 1);
  }
  return keys;
}

std::vector<std::string> wrap_lines(std::string_view text, std::size_t columns) {
  const std::string indent(columns > 20 ? 6 : 0, ' ');
  std::vector<std::string> lines;
  while (!text.empty()) {
    std::string line{text.substr(0, text.find('\n'))};
    text.remove_prefix(std::min(line.size() + 1, text.size()));
    std::replace(line.begin(), line.end(), '\t', ' ');
    for (;;) {
      const std::size_t size = fitting_bytes(line, std::max<std::size_t>(columns, 1));
      lines.push_back(line.substr(0, size));
      if (size == line.size()) break;
      line.replace(0, size, indent);
    }
  }
  return lines;
}

}  // namespace duet::cli
