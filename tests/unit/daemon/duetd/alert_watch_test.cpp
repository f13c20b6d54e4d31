// SPDX-License-Identifier: Apache-2.0
// What duetd learns of duet-alertd, and what its readers learn of alerts.
#include "daemon/duetd/alert_watch.hpp"

#include <filesystem>

#include "core/codec/alert_codec.hpp"
#include "daemon/duetd/reader_view.hpp"
#include "platform/ipc/listen.hpp"
#include "platform/ipc/server.hpp"
#include "tests/catch.hpp"
#include "tests/waiting.hpp"

namespace duet {

TEST_CASE("alert watch: an absent duet-alertd and its failures are problems while alerts are configured", "[duetd]") {
  std::string directory = "/tmp/duet-alert-watch-XXXXXX";
  REQUIRE(mkdtemp(directory.data()) != nullptr);
  const auto loop = std::move(*Loop::create());
  std::string shown;
  AlertWatch watch{*loop, directory + "/socket",
                   [&](const std::vector<Sentence>& problems) { shown = problems.empty() ? "none" : problems.front(); },
                   20ms};
  const auto shows = [&](const char* start) {
    return test::run_until(*loop, [&] { return shown.starts_with(start); });
  };
  watch.follow(true, "server1");
  CHECK(shows("server1 sends no alerts: duet-alertd does not answer"));
  std::unique_ptr<ipc::Server> server;
  server =
      std::move(*ipc::Server::create(*loop, std::move(*ipc::listen_on_path(directory + "/socket", 0600)), {},
                                     {[](ipc::ConnectionId, const ipc::PeerCredentials&) { return alert_frame_max; },
                                      [&](ipc::ConnectionId client, const Bytes&) {
                                        server->send(client, encode(AlertReply{{{"mail", "exit status 1"}}}));
                                      },
                                      [](ipc::ConnectionId, const std::string&) {}}));
  CHECK(shows("alert mail failed on server1: exit status 1; to try again there: duet alert test mail"));
  watch.follow(false, "server1");
  CHECK(shows("none"));
  std::filesystem::remove_all(directory);
}

TEST_CASE("reader view: of an alert it has only the id and the agent", "[duetd][V1]") {
  ClusterView view;
  view.effective.alerts = {{"a", "/x", "", {{"token", "canary"}}, {}, {{"r", "https://canary/"}}}};
  CHECK(reader_view(view).effective.alerts == std::vector<Alert>{{"a", "/x"}});
}

}  // namespace duet
