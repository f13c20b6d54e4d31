// SPDX-License-Identifier: Apache-2.0
// The way between configurations that administrators can make: random walks of edits, then from each to each.
#include <random>

#include "tests/unit/core/admin/sample.hpp"

using namespace duet;
using namespace duet::test;

namespace {

/// Few ids for everything, so that edits meet each other: a resource gets the name that a group had, and the like.
class Walk {
 public:
  explicit Walk(std::uint64_t seed) : random_{seed} {}

  ClusterConfig config(int steps) {
    ClusterConfig config = sample();
    for (int i = 0; i < steps; ++i) {
      if (auto next = apply_edit(config, edit(), true)) config = std::move(*next);
    }
    return config;
  }

 private:
  std::uint64_t below(std::uint64_t bound) { return random_() % bound; }
  std::string pick(const std::vector<std::string>& words) { return words[below(words.size())]; }
  std::string id() { return pick({"VIP", "haproxy", "solo", "hagroup", "vmfence", "web", "db", "g2", "c1", "c2"}); }
  NodeId node() { return NodeId{below(2) == 0 ? 1U : 4U}; }
  Score score() { return Score{static_cast<std::int64_t>(below(3)) * 50}; }
  Attributes values(const std::vector<std::string>& names) {
    Attributes out;
    for (const auto& name : names) {
      if (below(2) == 0) out[name] = pick({"", "1", "2"});
    }
    return out;
  }
  Attributes given() {
    Attributes out = values({"ip", "nic"});
    std::erase_if(out, [](const auto& item) { return item.second.empty(); });
    return out;
  }
  std::vector<Operation> operations() {
    std::vector<Operation> out;
    if (below(2) == 0) out.push_back(monitor(30s, below(2) == 0 ? std::optional<Duration>{20s} : std::nullopt));
    if (below(2) == 0) out.push_back(monitor(10s));
    return out;
  }
  ConfigEdit edit() {
    switch (below(14)) {
      case 0:
        return CreateResource{{id(), {"ocf", "duet", pick({"Dummy", "Other"})}, given(), operations(), {}}, {}};
      case 1:
        return UpdateResource{id(), values({"ip", "nic"}), values({"priority"}), operations()};
      case 2:
        return RemoveOperation{id(), "monitor", std::nullopt};
      case 3:
        return DeleteObjects{{id()}, false};
      case 4:
        return GroupAdd{{pick({"hagroup", "g2", "web"}), std::nullopt, std::nullopt}, {id()}};
      case 5:
        return GroupRemove{pick({"hagroup", "g2"}), {}};
      case 6:
        return AddLocation{{pick({"c1", "c2", "l1", "cli-ban-VIP-on-server1"}), id(), node(), score()}};
      case 7:
        return AddColocation{{pick({"c1", "c2", "k1"}), id(), id(), score()}};
      case 8:
        return AddOrder{{pick({"c1", "c2", "o1"}), id(), id()}};
      case 9:
        return DeleteConstraints{{pick({"c1", "c2", "l1", "k1", "o1"})}};
      case 10:
        return SetAttributes{AttributeScope::properties, {{"no-quorum-policy", pick({"", "stop", "freeze"})}}};
      case 11:
        return SetNodeAttributes{{node()}, values({"standby", "rack"})};
      case 12:
        return CreateDevice{{id(), pick({"fence_xvm", "fence_virt"}), given(), {}, {}}};
      default:
        return AddLevel{{node(), 1 + static_cast<std::uint32_t>(below(2)), {pick({"vmfence", "web"})}}};
    }
  }

  std::mt19937_64 random_;
};

}  // namespace

TEST_CASE("edits_between: the edits lead there, from everywhere", "[admin][between]") {
  std::size_t most = 0;
  for (std::uint64_t seed = 0; seed < 400; ++seed) {
    CAPTURE(seed);
    const ClusterConfig from = Walk{2 * seed}.config(40);
    const ClusterConfig to = Walk{2 * seed + 1}.config(40);
    const auto edits = edits_between(from, to);
    if (!edits) FAIL(edits.error().what + ": " + edits.error().why);
    most = std::max(most, edits->size());
    if (edits->empty()) {
      CHECK(same_objects(from, to));
      continue;
    }
    const auto there = apply_edits(from, *edits, true);
    if (!there) FAIL(there.error().what + ": " + there.error().why);
    CHECK(same_objects(*there, to));
    CHECK(edits_between(*there, to)->empty());
  }
  CHECK(most > 10);  // the walks do lead apart
}

TEST_CASE("edits_between: only what differs is touched", "[admin][between]") {
  ClusterConfig to = sample();
  to.primitives[0].parameters["ip"] = "10.9.0.101";
  to.primitives[0].parameters.erase("cidr_netmask");
  std::swap(to.primitives[1], to.primitives[2]);  // the order of creation is nothing that could be changed
  const auto edits = edits_between(sample(), to);
  REQUIRE(edits);
  REQUIRE(edits->size() == 1);
  const auto& update = std::get<UpdateResource>(edits->front());
  CHECK(update.id == "VIP");
  CHECK(update.parameters == Attributes{{"cidr_netmask", ""}, {"ip", "10.9.0.101"}});
  CHECK(update.operations.empty());
}

TEST_CASE("edits_between: constraints of what is made anew are kept", "[admin][between]") {
  ClusterConfig from = good(sample(), AddLocation{{"l1", "hagroup", NodeId{1}, Score{50}}});
  from = good(from, AddLevel{{NodeId{4}, 1, {"vmfence"}}});
  ClusterConfig to = from;
  to.groups[0].members = {"haproxy", "VIP"};
  to.devices[0].agent = "fence_virt";
  const auto edits = edits_between(from, to);
  REQUIRE(edits);
  CHECK(apply_edits(from, *edits) == to);
}

TEST_CASE("edits_between: what no edits lead to is refused", "[admin][between]") {
  ClusterConfig other = sample();
  other.nodes[1].name = "server5";
  CHECK(edits_between(sample(), other).error().what == "the configuration belongs to a different cluster");
  ClusterConfig twice = sample();
  twice.primitives.push_back(twice.primitives[0]);
  CHECK(edits_between(sample(), twice).error().code == Errc::invalid_argument);
  ClusterConfig empty = sample();
  empty.primitives[0].parameters["nic"] = "";
  CHECK_FALSE(edits_between(sample(), empty));
  ClusterConfig lost = sample();
  lost.groups[0].members.emplace_back("nothing");
  CHECK_FALSE(edits_between(sample(), lost));
}
