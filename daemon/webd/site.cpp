// SPDX-License-Identifier: Apache-2.0
// See site.hpp.
#include "daemon/webd/site.hpp"

#include <array>
#include <nlohmann/json.hpp>
#include <utility>

#include "core/base/format.hpp"
#include "daemon/webd/built_in.hpp"
#include "daemon/webd/metrics.hpp"
#include "daemon/webd/page.hpp"
#include "status/events.hpp"
#include "status/json_text.hpp"
#include "status/status_json.hpp"

namespace duet::web {
namespace {

constexpr unsigned not_found = 404;
constexpr unsigned unavailable = 503;

http::Response typed(const char* type, std::string body, unsigned status = 200) {
  http::Response response = http::plain_response(status, std::move(body));
  response.type = type;
  return response;
}

/// Schema duet.error/1, with the exit code that the command line would have.
http::Response json_error(unsigned status, int code, const std::string& message, const std::string& cause,
                          const std::string& fix) {
  using Json = nlohmann::ordered_json;
  const Json error{{"schema", "duet.error/1"},
                   {"code", code},
                   {"id", ""},
                   {"message", message},
                   {"cause", cause},
                   {"fixes", Json::array({fix})},
                   {"details", Json::array()},
                   {"subject", Json::object()}};
  return typed("application/json", cli::json_text(error, -1), status);
}

/// The icon of a browser tab has the colour of the health.
std::optional<http::Response> icon(const std::string& path) {
  constexpr std::array<std::pair<std::string_view, std::string_view>, 5> colours{
      {{"ok", "#1a9150"}, {"warning", "#d98a00"}, {"down", "#d92d3a"}, {"unknown", "#8a5cd6"}, {"stale", "#8a919c"}}};
  for (const auto& [state, colour] : colours) {
    if (path != formatted("/icon-{}.svg", state)) continue;
    return typed("image/svg+xml", formatted(R"(<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 16 16" fill="{}">)"
                                            R"(<circle cx="5.5" cy="8" r="5.5"/>)"
                                            R"(<circle cx="10.5" cy="8" r="5.5" opacity=".6"/></svg>)",
                                            colour));
  }
  return std::nullopt;
}

}  // namespace

http::Headers common_headers() {
  return {{"Content-Security-Policy",
           "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'; "
           "base-uri 'none'; form-action 'none'; frame-ancestors 'none'"},
          {"X-Content-Type-Options", "nosniff"},
          {"Cross-Origin-Resource-Policy", "same-origin"},
          {"Referrer-Policy", "no-referrer"},
          {"Cache-Control", "no-store"}};
}

Site::Site(Surroundings surroundings, std::int64_t started_unix_ms)
    : surroundings_{std::move(surroundings)}, counters_{started_unix_ms} {}

void Site::update(const ClusterView& view, const std::vector<ClusterEvent>& events, bool has_news) {
  snapshot_.reset();
  rendered_.clear();
  if (view.effective.nodes.empty()) {  // the configuration of a cluster always has nodes
    view_ = nullptr;
    outage_ = "duetd has no configuration yet";
    outage_cause_ = view.warnings.empty() ? "" : view.warnings.front().text;
    return;
  }
  view_ = &view;
  events_ = &events;
  outage_.clear();
  counters_.update(view, events, has_news);
}

void Site::lose(const std::string& why) {
  rendered_.clear();
  outage_ = "duetd is not running on this node, or does not answer";
  outage_cause_ = why;
}

const Snapshot* Site::snapshot() {
  if (view_ == nullptr) return nullptr;
  if (!snapshot_) snapshot_.emplace(*view_, *events_, surroundings_.corosync_conf());
  return &*snapshot_;
}

http::Response Site::answer(const http::Request& request) {
  if (request.has_query && request.path.starts_with("/api/")) {
    return json_error(400, 64, "this path takes no parameters", "", "remove the query and filter the JSON instead");
  }
  if (const auto known = rendered_.find(request.path); known != rendered_.end()) return known->second;
  http::Response response = render(request.path);
  if (response.status != not_found) rendered_.emplace(request.path, response);
  return response;
}

http::Response Site::render(const std::string& path) {
  const bool current = outage_.empty();
  if (path == "/") return typed("text/html; charset=utf-8", page_html(snapshot(), outage_));
  if (path == "/metrics") {
    return typed("text/plain; version=0.0.4; charset=utf-8",
                 metrics_text(current ? snapshot() : nullptr, counters_.counts()));
  }
  if (path == "/healthz") {
    if (!current) return http::plain_response(unavailable, formatted("DUET UNKNOWN - {}\n", outage_));
    const StatusModel& model = snapshot()->model;
    const bool serves = model.health == Health::ok || model.health == Health::warning;
    return http::plain_response(serves ? 200 : unavailable, cli::check_line(model));
  }
  if (path == "/api/status" || path == "/api/events") return api(path);
  if (path == "/page.css") return typed("text/css; charset=utf-8", page_style);
  if (path == "/page.js") return typed("text/javascript; charset=utf-8", page_script);
  if (auto picture = icon(path)) return std::move(*picture);
  return http::plain_response(not_found,
                              "Not found. The paths are /, /metrics, /healthz, /api/status and /api/events.\n");
}

http::Response Site::api(const std::string& path) {
  if (!outage_.empty()) return json_error(unavailable, 69, outage_, outage_cause_, "duet cluster start");
  if (path == "/api/events")
    return typed("application/json", cli::events_json(*events_, cli::incidents_in(*events_, *view_), *events_, *view_));
  const StatusModel& model = snapshot()->model;
  cli::StatusOptions options;
  options.daemons = cli::daemon_lines(model, surroundings_.unit_enabled, surroundings_.unit_active);
  return typed("application/json", cli::status_json(model, options));
}

}  // namespace duet::web
