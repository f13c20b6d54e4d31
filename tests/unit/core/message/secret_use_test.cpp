// SPDX-License-Identifier: Apache-2.0
// Which secrets a node must not drop.
#include "core/message/secret_use.hpp"

#include "core/model/reports/finding_codes.hpp"
#include "tests/catch.hpp"

namespace duet {
namespace {

std::string numbered(char digit) {
  return secret_reference(std::string(32, digit));
}

ClusterConfig config_with_password(char digit) {
  ClusterConfig config;
  FenceDevice& device = config.devices.emplace_back();
  device.id = "rack";
  device.parameters = {{"ip", "192.0.2.1"}, {"password", numbered(digit)}};
  return config;
}

}  // namespace

TEST_CASE("secret use: each kind of object that can refer to a secret has its place", "[message]") {
  ClusterConfig config = config_with_password('1');
  config.primitives.emplace_back().id = "db";
  config.primitives[0].parameters = {{"passwd", numbered('2')}};
  Alert& alert = config.alerts.emplace_back();
  alert.id = "rack";
  alert.options = {{"token", numbered('3')}};
  alert.recipients.emplace_back().id = "ops";
  alert.recipients[0].options = {{"token", numbered('4')}};
  CHECK(references_by_place(config) == Attributes{{"devices/rack/password", numbered('1')},
                                                  {"resources/db/passwd", numbered('2')},
                                                  {"alerts/rack/token", numbered('3')},
                                                  {"recipients/ops/token", numbered('4')}});
  CHECK(*parameters_by_place(config).at("devices/rack/ip") == "192.0.2.1");
}

TEST_CASE("secret use: present is whatever can come into force without another command", "[message]") {
  ClusterView view;
  view.committed.position.index = 2;
  view.effective = config_with_password('1');
  view.committed.config = config_with_password('2');
  view.committed.unconfirmed.emplace().before = config_with_password('3');
  view.state.prepared.emplace().entry.config = config_with_password('4');
  view.overrides.emplace_back().body =
      std::vector<ConfigEdit>{UpdateResource{"gone", {{"password", numbered('5')}}, {}, {}}};
  CHECK(present_secrets(view) ==
        SecretReferences{numbered('1'), numbered('2'), numbered('3'), numbered('4'), numbered('5')});
}

TEST_CASE("secret use: a node with a new or corrupt store does not know it", "[message]") {
  ClusterView view;
  view.committed.position.index = 1;
  CHECK_FALSE(present_secrets(view));
  view.state.nodes[view.self].membership = Membership::joined;
  CHECK(present_secrets(view) == SecretReferences{});
  view.warnings = {{.code = Code::store_corrupt}};
  CHECK_FALSE(present_secrets(view));
}

}  // namespace duet
