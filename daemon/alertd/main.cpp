// SPDX-License-Identifier: Apache-2.0
// duet-alertd: follows duetd and delivers the configured alerts. See duet-alerts(7).
#include <cstdlib>

#include "daemon/alertd/program.hpp"
#include "daemon/alertd/service.hpp"
#include "platform/clock/clock.hpp"
#include "platform/ipc/client.hpp"
#include "platform/service/user_names.hpp"

namespace {

using namespace duet;

Result<alertd::AlertSetup> fetch_from_helper() {
  auto client = DUET_TRY(ipc::Client::connect("/run/duet/alert-config.sock", {0}));
  const auto frame = DUET_TRY(client.receive(boot_now() + 8s));
  return alertd::parse_setup(std::string{frame.begin(), frame.end()});
}

Result<void> serve(Loop& loop, UniqueFd listener, const std::function<void()>& run) {
  alertd::Settings settings{
      .trusted = alertd::root_and({"duet"}), .admin_group = group_id("haclient"), .fetch_setup = fetch_from_helper};
  settings.webhook_environment = alertd::proxy_settings();
  const auto service = DUET_TRY(alertd::Service::create(loop, std::move(listener), std::move(settings)));
  run();
  return {};
}

}  // namespace

int main(int argc, char** argv) {
  return duet::alertd::run_program(argc, argv, "duet-alertd", "delivers the alerts of a Duet cluster", serve);
}
