// SPDX-License-Identifier: Apache-2.0
// A pair with a stateless service, for the tests of S26.
#pragma once

#include <algorithm>

#include "core/health/status_model.hpp"
#include "core/model/config/stateless.hpp"
#include "core/model/reports/finding_codes.hpp"
#include "tests/unit/core/node/pair.hpp"

namespace duet::test {

/// The stateless group `web` and the ordinary `db` run on `active`, and no fencing succeeds.
struct StatelessPair : Pair {
  explicit StatelessPair(bool beside_clone = false) {
    meet();
    transport.gives_up_after = 3300ms;
    for (const NodeId id : {n1, n4}) {
      step(id, DetectionChanged{3300ms});
      report(id);
    }
    Primitive address = primitive("ip");
    address.agent.type = "IPaddr2";
    address.parameters["ip"] = "192.0.2.1";
    Primitive proxy = primitive("proxy");
    proxy.agent = {"systemd", "", "haproxy"};
    const GroupPlace group{"web", {}, {}};
    std::vector<ConfigEdit> edits{
        CreateDevice{{"vmfence", "fence_xvm", {{"pcmk_host_map", "server1:vm1;server4:vm4"}}, {}, {}}},
        CreateResource{address, group}, CreateResource{proxy, beside_clone ? std::nullopt : std::optional{group}},
        CreateResource{primitive("db"), std::nullopt}, UpdateResource{"web", {}, marks, {}}};
    if (beside_clone) {
      edits.insert(edits.end(), {CreateClone{{"proxies", "proxy", {}}}, AddOrder{{"after", "proxies", "web"}},
                                 AddColocation{{"with", "web", "proxies", Score::infinity()}}});
    }
    change(edits);
    for (const char* id : {"web", "db"}) REQUIRE_FALSE(act(n1, MoveResource{id, active}).error);
    pass(3s);
    REQUIRE(runs_on("ip") == active);
    fence_works = false;
    for (const NodeId id : {n1, n4}) node(id).operations.clear();
  }

  void change(const std::vector<ConfigEdit>& edits) {
    REQUIRE_FALSE(edit(n1, edits).error);
    pass(2s);
  }
  /// Both nodes go on, and `second` hears of the split only when `first` has acted.
  void split(NodeId first, Duration lasts = 1s) {
    const NodeId second = first == n1 ? n4 : n1;
    lose(second);
    pass(lasts);
    node(second).up = true;
    lose(first);
    node(first).up = true;
  }
  /// What a working duet-execd reports; the node's number is its hardware address.
  void report(NodeId id) { step(id, ExecReplied{Fitness{.readiness = Readiness{1}, .addresses = {{id.get()}}}}); }
  /// As advance(), with the signs of life that a duet-execd gives once it has begun to report.
  void pass(Duration time) {
    for (Duration left = time; left > 0s; left -= 1s) {
      for (const NodeId id : {n1, n4}) {
        if (node(id).up) report(id);
      }
      advance(std::min<Duration>(left, 1s));
    }
  }
  void peer_answers(NodeId asker) {
    node(asker).hears = Hearing::answered;
    node(asker).answerers = {(asker == n1 ? n4 : n1).get()};
  }
  void disable_fencing() {
    change({UpdateResource{"web", {}, {{"requires", ""}, {stateless_mark_name, ""}}, {}},
            SetAttributes{AttributeScope::properties, {{"stonith-enabled", "false"}}}});
  }
  /// Only the stateless service is left, and no fence device.
  void become_stateless_pair() {
    change({UpdateResource{"db", {}, {{"target-role", "Stopped"}}, {}}});
    change({DeleteObjects{{"db", "vmfence"}, false}});
    for (const NodeId id : {n1, n4}) node(id).operations.clear();
  }
  /// Both nodes lose their power, and `id` boots. Its corosync waits for the peer.
  void boot_alone(NodeId id) {
    node(id == n1 ? n4 : n1).up = false;
    boot(id, "again");
    alone(id, true);
  }
  std::vector<std::string> changes(NodeId id) {
    std::vector<std::string> all = node(id).operations;
    std::erase_if(all, [](const std::string& one) { return one.starts_with("probe"); });
    return all;
  }
  std::vector<Finding> health() {
    const ClusterView view = node(other).core->view(now, {});
    return status_model(view, plan_of(view)).reasons;
  }
  bool says(Code code, const std::string& text) {
    return std::ranges::any_of(health(),
                               [&](const Finding& one) { return one.code == code && one.text.contains(text); });
  }

  using Calls = std::vector<std::string>;
  const Attributes marks{{"requires", "nothing"}, {stateless_mark_name, "true"}};
  const NodeId active = GENERATE(n1, n4);  // n1 is the donor of a join
  const NodeId other = active == n1 ? n4 : n1;
};

struct StatelessBesideClone : StatelessPair {
  StatelessBesideClone() : StatelessPair{true} {}
};

}  // namespace duet::test
