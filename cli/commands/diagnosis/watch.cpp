// SPDX-License-Identifier: Apache-2.0
// watch: the status and the latest events on the whole terminal. It outlasts duetd, because that is when it is needed.

#include <algorithm>

#include "cli/commands/handlers.hpp"
#include "cli/grammar/parse.hpp"
#include "cli/shell/screen.hpp"
#include "cli/shell/shell.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "status/events.hpp"
#include "status/moves.hpp"
#include "status/overview.hpp"
#include "status/status_text.hpp"
#include "status/time_text.hpp"

namespace duet::cli {
namespace {

constexpr Duration watch_interval = 400ms;
/// After this time, duetd is shown as unresponsive. Key presses can be delayed by the same time.
constexpr Duration watch_timeout = 2s;
constexpr std::size_t watched_events = 20;

/// A move that does not fit loses its origin and its duration first, so that its destination and its cause remain.
std::string fitted_event(const std::string& head, const ClusterEvent& event, std::size_t columns) {
  std::string line = escape_line(head + event.text, std::string::npos);
  if (const auto move = move_in(event); line.size() > columns && move) {
    const char* verb = move->started ? "moved to" : "failed to start on";
    line = escape_line(formatted("{}{} {}: {}", head, verb, move->to, move->reason.text), std::string::npos);
  }
  return line.size() <= columns ? line : abridge_line(line, std::max<std::size_t>(columns, 20) - 3);
}

/// What duetd reported last.
class Watched {
 public:
  Watched(Shell& shell, const Invocation& call)
      : shell_{shell}, full_{call.has("full")}, hide_inactive_{call.has("hide-inactive")} {}

  /// After a failure the last text stays.
  Outcome<void> refresh(Screen::Size size) {
    shell_.forget_view();
    const auto view = shell_.view();
    auto fetched = view ? fetch_events(**view) : Outcome<void>{std::unexpected(view.error())};
    outage_ = fetched ? "" : escape_line(fetched.error().what, 200);
    if (!fetched) {
      generation_ = 0;  // a restarted duetd counts generations from the start
      return fetched;
    }
    seen_ = formatted("{} on {}", iso_time((*view)->now_unix_ms), (*view)->node_name);
    text_ = render(**view, size);
    return {};
  }

  [[nodiscard]] std::string headline() const {
    if (outage_.empty()) return "LIVE  " + seen_;
    return text_.empty() ? "WAITING: " + outage_ : formatted("STALE: {}. Last status: {}", outage_, seen_);
  }
  [[nodiscard]] bool stale() const { return !outage_.empty(); }
  [[nodiscard]] const std::string& text() const { return text_; }

 private:
  Outcome<void> fetch_events(const ClusterView& view) {
    if (view.generation == generation_) return {};
    events_ = DUET_TRY(shell_.events(0));
    generation_ = view.generation;
    return {};
  }

  [[nodiscard]] std::string status_part(const ClusterView& view, std::size_t columns) const {
    const StatusModel model = status_model(view, plan_of(view));
    if (!full_) return overview_text(view, model, events_, {shell_.color(), hide_inactive_, columns});
    StatusOptions options;
    options.full = true;
    options.hide_inactive = hide_inactive_;
    options.color = shell_.color();
    options.incidents = incident_sections(events_, view);
    return status_text(model, options);
  }

  /// The events fill the rest of the screen, with one line each. If none would fit, the text scrolls.
  [[nodiscard]] std::string render(const ClusterView& view, Screen::Size size) const {
    std::string text = status_part(view, size.columns);
    if (!events_.empty()) text += "\nLatest Events, newest first:\n";
    const std::size_t used = wrap_lines(text, size.columns).size() + 2;  // with the headline and the line of help
    const bool fits = !full_ && used < size.rows;
    const std::vector<ClusterEvent> ordered = in_order_of_time(events_);
    for (std::size_t age = 0; age < std::min(events_.size(), fits ? size.rows - used : watched_events); ++age) {
      const ClusterEvent& event = ordered[ordered.size() - 1 - age];
      const std::string clock = iso_time(time_of_event(event));
      const std::string head = formatted("  {}  {}{}", clock.size() < 19 ? clock : clock.substr(11, 8),
                                         event.node ? view.effective.node_name(*event.node) + "  " : "",
                                         event.subject.empty() ? "" : event.subject + "  ");
      text += (fits ? fitted_event(head, event, size.columns) : escape_line(head + event.text)) + '\n';
    }
    return text;
  }

  Shell& shell_;
  bool full_;
  bool hide_inactive_;
  std::uint64_t generation_ = 0;
  std::vector<ClusterEvent> events_;
  std::string text_;
  std::string seen_;
  std::string outage_;
};

/// The part of the text that the screen shows, between a headline and a line of help.
class Viewport {
 public:
  void press(ScreenKey key) {
    if (key == ScreenKey::home) top_ = 0;
    if (key == ScreenKey::end) top_ = last_top_;
    if (key == ScreenKey::up || key == ScreenKey::page_up) top_ -= std::min(top_, key == ScreenKey::up ? 1 : height_);
    if (key == ScreenKey::down || key == ScreenKey::page_down)
      top_ = std::min(last_top_, top_ + (key == ScreenKey::down ? 1 : height_));
  }

  [[nodiscard]] std::vector<std::string> frame(const Watched& watched, Screen::Size size, bool color) {
    std::vector<std::string> lines = wrap_lines(watched.headline(), size.columns);
    for (std::string& line : lines) {
      line.resize(std::max(line.size(), size.columns), ' ');
      if (color) line = formatted("\033[{}m{}\033[0m", watched.stale() ? "1;37;41" : "7", line);
    }
    const std::vector<std::string> body = wrap_lines(watched.text(), size.columns);
    height_ = size.rows - std::min(size.rows, lines.size() + 1);
    last_top_ = body.size() - std::min(body.size(), height_);
    top_ = std::min(top_, last_top_);
    for (std::size_t row = top_; row < top_ + height_; ++row) lines.push_back(row < body.size() ? body[row] : "");
    lines.push_back(last_top_ == 0 ? "q: quit"
                                   : formatted("q: quit   arrows, PgUp, PgDn: scroll   lines {}-{} of {}", top_ + 1,
                                               top_ + height_, body.size()));
    lines.resize(size.rows);
    return lines;
  }

 private:
  std::size_t top_ = 0;
  std::size_t last_top_ = 0;
  std::size_t height_ = 0;
};

}  // namespace

Outcome<Exit> watch_command(Shell& shell, const Invocation& call) {
  const std::unique_ptr<Screen> screen = shell.machine().screen ? shell.machine().screen() : nullptr;
  if (!screen) {
    return failure({.code = Exit::usage,
                    .what = "'duet watch' needs a terminal",
                    .why = "its input or output is redirected, or TERM is dumb",
                    .fix = "duet status -w; over ssh: ssh -t NODE duet watch"});
  }
  if (!call.has("request-timeout")) shell.answer_within = watch_timeout;
  Watched watched{shell, call};
  Viewport viewport;
  for (;;) {
    // Exit on errors that waiting cannot fix: missing permission, or a duetd of another version.
    if (const auto fresh = watched.refresh(screen->size()); !fresh) {
      const Exit code = fresh.error().code;
      if (code == Exit::not_permitted || code == Exit::internal) return std::unexpected(fresh.error());
    }
    const Instant next = shell.machine().now() + watch_interval;
    for (Instant now = shell.machine().now(); now < next; now = shell.machine().now()) {
      screen->show(viewport.frame(watched, screen->size(), shell.color()));
      const std::vector<ScreenKey> keys = screen->keys(next - now + 1ms);
      if (std::ranges::contains(keys, ScreenKey::quit)) return Exit::ok;
      if (keys.empty()) break;
      for (const ScreenKey key : keys) viewport.press(key);
    }
  }
}

}  // namespace duet::cli
