// SPDX-License-Identifier: Apache-2.0
// Site: builds the response for each URL path from duetd's last report. A request never waits for duetd or reaches it.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "daemon/webd/counters.hpp"
#include "daemon/webd/snapshot.hpp"
#include "platform/http/server.hpp"
#include "status/daemon_lines.hpp"

namespace duet::web {

/// What the status needs from this machine; tests supply their own.
struct Surroundings {
  std::function<std::string()> corosync_conf;  ///< empty if it cannot be read
  cli::UnitQuery unit_enabled;
  cli::UnitQuery unit_active;
};

/// The headers of every response. The page may load nothing from elsewhere and run no inline script.
[[nodiscard]] http::Headers common_headers();

class Site {
 public:
  Site(Surroundings surroundings, std::int64_t started_unix_ms);

  /// `view` and `events` must stay valid and unchanged until the next call.
  void update(const ClusterView& view, const std::vector<ClusterEvent>& events, bool has_news);
  /// duetd was lost. The page keeps the last view, marked as stale; nothing else uses it.
  void lose(const std::string& why);
  [[nodiscard]] http::Response answer(const http::Request& request);

 private:
  /// The snapshot is built on first use, so a server without requests computes nothing. Null without a view.
  [[nodiscard]] const Snapshot* snapshot();
  [[nodiscard]] http::Response render(const std::string& path);
  [[nodiscard]] http::Response api(const std::string& path);

  Surroundings surroundings_;
  Counters counters_;
  const ClusterView* view_ = nullptr;
  const std::vector<ClusterEvent>* events_ = nullptr;
  std::string outage_ = "duetd has not answered yet";  ///< empty: the view is current
  std::string outage_cause_;
  std::optional<Snapshot> snapshot_;
  std::map<std::string, http::Response> rendered_;  ///< cache, so that each path is rendered only once per view
};

}  // namespace duet::web
