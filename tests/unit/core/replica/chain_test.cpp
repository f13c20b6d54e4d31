// SPDX-License-Identifier: Apache-2.0
// The chain of commits: what follows, what is a fork, what a joiner takes over (S3).
#include "core/replica/chain.hpp"

#include <algorithm>

#include "core/base/limits.hpp"
#include "core/codec/config_codec.hpp"
#include "tests/catch.hpp"

using namespace duet;

namespace {

ClusterConfig cluster() {
  ClusterConfig config;
  config.name = "test";
  config.nodes = {{NodeId{1}, "server1", {}}, {NodeId{4}, "server4", {}}};
  return config;
}

ConfigChain fresh() {
  return ConfigChain{StoreImage{}, cluster()};
}

AdminRequest asked(const std::string& command) {
  AdminRequest request;
  request.author = "root@server1";
  request.command = command;
  return request;
}

void add_large(ConfigChain& chain, std::size_t size) {
  ClusterConfig config = cluster();
  for (std::size_t i = 0; i < size / 8000; ++i) {
    config.primitives.push_back(
        {"r" + std::to_string(i), {"lsb", "", "x"}, {{"text", std::string(8000, 'x')}}, {}, {}});
  }
  chain.commit(chain.next(config, asked("large")));
}

void add(ConfigChain& chain, const std::string& name) {
  ClusterConfig config = chain.committed().config;
  config.properties["note"] = name;
  chain.commit(chain.next(config, asked("property set note=" + name)));
}

Hello hello_of(const ConfigChain& chain) {
  Hello hello;
  hello.committed = chain.link();
  hello.solo_base = chain.solo_base();
  return hello;
}

}  // namespace

TEST_CASE("chain: two new nodes begin with the same entry", "[replica][S3]") {
  CHECK(fresh().link() == fresh().link());
  CHECK(fresh().is_genesis());
}

TEST_CASE("chain: only the direct successor with the right hash follows", "[replica][S3]") {
  ConfigChain chain = fresh();
  const ConfigEntry good = chain.next(cluster(), asked("b"));
  CHECK(chain.follows(good));
  ConfigEntry bad = good;
  bad.command = "altered";
  CHECK_FALSE(chain.follows(bad));
  bad = good;
  bad.position.index = 3;
  CHECK_FALSE(chain.follows(bad));
  chain.commit(good);
  CHECK_FALSE(chain.follows(good));
  chain.open_solo(chain.solo_record(BootId{"boot1"}, "E3-1"));
  chain.commit(chain.next(cluster(), asked("alone")));
  bad = chain.next(cluster(), asked("of the epoch before"));
  bad.position.epoch = 1;
  bad.hash = entry_hash(bad);
  CHECK_FALSE(chain.follows(bad));
}

TEST_CASE("chain: a joiner's commit is a prefix if we have it, else a fork", "[replica][S3][M11]") {
  ConfigChain donor = fresh();
  ConfigChain joiner = fresh();
  CHECK(donor.relation_to(joiner.link()) == ChainRelation::prefix);
  add(donor, "one");
  CHECK(donor.relation_to(joiner.link()) == ChainRelation::prefix);
  add(joiner, "other");
  CHECK(donor.relation_to(joiner.link()) == ChainRelation::fork);
  add(donor, "two");
  CHECK(donor.relation_to(joiner.link()) == ChainRelation::fork);
  const ChainLink known = donor.link();
  add(donor, "three");
  CHECK(donor.relation_to(known) == ChainRelation::prefix);
  add(joiner, "more");
  add(joiner, "than the donor has");
  add(joiner, "in all");
  CHECK(donor.relation_to(joiner.link()) == ChainRelation::fork);
}

TEST_CASE("chain: the newest hundred are kept, and whoever is behind them all takes them over", "[replica][S3]") {
  ConfigChain donor = fresh();
  ConfigChain joiner = fresh();
  add(donor, "one");
  add(joiner, "one");
  for (int i = 0; i < 110; ++i) add(donor, std::to_string(i));
  CHECK(donor.entries().size() == 100);
  CHECK(donor.relation_to(joiner.link()) == ChainRelation::prefix);
  const auto records = joiner.adopt(donor.missing_after(joiner.link()), donor.solo_base());
  CHECK(joiner.entries() == donor.entries());
  // Nothing of its own is linked to what it has got: it goes.
  const auto abandons = std::count_if(records.begin(), records.end(), [](const StoreRecord& record) {
    const auto* abandon = std::get_if<StoreAbandon>(&record);
    return abandon != nullptr && abandon->above == ConfigPosition{};
  });
  CHECK(abandons == 1);
}

TEST_CASE("chain: a joiner gets the newest commit always, of the older ones what the limit allows", "[replica][S3]") {
  ConfigChain donor = fresh();
  for (int i = 0; i < 3; ++i) add_large(donor, 2 * limits::snapshot_history / 5);
  CHECK(donor.missing_after(fresh().link()).size() == 2);
  add_large(donor, 2 * limits::snapshot_history);
  const auto missing = donor.missing_after(fresh().link());
  REQUIRE(missing.size() == 1);
  CHECK(missing[0] == donor.committed());
}

TEST_CASE("chain: of a branch that is given up nothing stays, its solo epoch neither", "[replica][S3]") {
  ConfigChain chosen = fresh();
  add(chosen, "chosen");
  ConfigChain given_up = fresh();
  given_up.open_solo(given_up.solo_record(BootId{"boot4"}, "E6-1"));
  add(given_up, "given up");
  const auto records = given_up.adopt({chosen.committed()}, chosen.solo_base());
  CHECK(given_up.link() == chosen.link());
  CHECK(given_up.solo_base() == chosen.solo_base());
  REQUIRE(std::holds_alternative<StoreSolo>(records.front()));
  CHECK(std::get<StoreSolo>(records.front()).epoch == chosen.solo_base().epoch);
  // Its next commit is one that the other node takes.
  CHECK(chosen.follows(given_up.next(cluster(), asked("next"))));
}

TEST_CASE("chain: a branch that is given up may be no more than a solo epoch without a commit", "[replica][S3][S16]") {
  ConfigChain chosen = fresh();
  add(chosen, "common");
  ConfigChain given_up = chosen;
  for (const char* evidence : {"E3-1", "E3-2"}) given_up.open_solo(given_up.solo_record(BootId{"boot4"}, evidence));
  chosen.open_solo(chosen.solo_record(BootId{"boot1"}, "E3-3"));
  add(chosen, "chosen");
  const auto records = given_up.adopt({chosen.committed()}, chosen.solo_base());
  CHECK(given_up.next(cluster(), asked("next")) == chosen.next(cluster(), asked("next")));
  REQUIRE(std::holds_alternative<StoreSolo>(records.front()));
  CHECK(std::get<StoreSolo>(records.front()).epoch == chosen.epoch());
}

TEST_CASE("chain: what is missing is taken over and stored, and the result is the donor's chain", "[replica][S3]") {
  ConfigChain donor = fresh();
  ConfigChain joiner = fresh();
  for (const char* name : {"one", "two", "three"}) add(donor, name);
  const auto records = joiner.adopt(donor.missing_after(joiner.link()), donor.solo_base());
  CHECK(joiner.link() == donor.link());
  REQUIRE_FALSE(records.empty());
  const auto* last = std::get_if<StoreCommitted>(&records.back());
  REQUIRE(last != nullptr);
  CHECK(last->position == donor.link().position);
  add(donor, "four");
  CHECK(donor.missing_after(joiner.link()).size() == 1);
  CHECK(donor.missing_after(donor.link()).size() == 1);
}

TEST_CASE("chain: a solo epoch outranks a prepared entry of the epoch before, whatever its index", "[replica][S3]") {
  ConfigChain solo = fresh();
  add(solo, "one");
  Hello prepared = hello_of(solo);
  prepared.prepared = ChainLink{{1, 3}, "x"};
  CHECK(donor_rank(prepared) == DonorRank{1, 3, 2});
  CHECK(donor_rank(hello_of(solo)) < donor_rank(prepared));
  solo.open_solo(solo.solo_record(BootId{"boot1"}, "E3-1"));
  CHECK(donor_rank(hello_of(solo)) > donor_rank(prepared));
  CHECK(solo.next(cluster(), asked("")).position == ConfigPosition{2, 3});
}

TEST_CASE("chain: of two that hold the same entry, the one where it is committed is the donor", "[replica][S3]") {
  ConfigChain behind = fresh();
  ConfigChain ahead = fresh();
  add(ahead, "one");
  Hello prepared = hello_of(behind);
  prepared.prepared = ahead.link();
  CHECK(donor_rank(hello_of(ahead)) > donor_rank(prepared));
}

TEST_CASE("chain: what was stored is what is there after a restart, prepared entries apart", "[replica][S3]") {
  ConfigChain chain = fresh();
  add(chain, "one");
  StoreImage image;
  image.entries = chain.missing_after({});
  image.committed = chain.link().position;
  image.entries.push_back(chain.next(cluster(), asked("prepared only")));
  CHECK(ConfigChain(image, ClusterConfig{}).link() == chain.link());
}

TEST_CASE("chain: after a restart the prepared entry is found again, if it is the one that follows", "[replica][S3]") {
  ConfigChain chain = fresh();
  add(chain, "one");
  StoreImage image;
  image.entries = chain.missing_after({});
  image.committed = chain.link().position;
  CHECK_FALSE(prepared_tail(image, chain));
  const ConfigEntry prepared = chain.next(cluster(), asked("prepared"));
  image.entries.push_back(prepared);
  CHECK(prepared_tail(image, ConfigChain{image, {}}) == prepared);
  image.entries.back().previous_hash = "of another branch";
  CHECK_FALSE(prepared_tail(image, ConfigChain{image, {}}));
}

TEST_CASE("chain: changes on trial go back together, to what was before the first", "[replica][S21]") {
  ConfigChain chain = fresh();
  const ClusterConfig before = chain.committed().config;
  AdminRequest on_trial = asked("first");
  on_trial.confirm_within = 60s;
  ClusterConfig changed = before;
  changed.properties["note"] = "first";
  chain.commit(chain.next(changed, on_trial));
  REQUIRE(chain.committed().unconfirmed);
  CHECK(chain.committed().unconfirmed->since == chain.link().position);
  CHECK(chain.committed().unconfirmed->before == before);
  const auto first = chain.committed().unconfirmed;
  add(chain, "second, without a word about time");
  CHECK(chain.committed().unconfirmed == first);
  on_trial.confirm_within = 90s;
  chain.commit(chain.next(changed, on_trial));
  CHECK(chain.committed().unconfirmed->since == chain.link().position);  // the time counts anew
  CHECK(chain.committed().unconfirmed->before == before);
  AdminRequest keep = asked("keep");
  keep.verdict = Verdict::keep;
  chain.commit(chain.next(changed, keep));
  CHECK_FALSE(chain.committed().unconfirmed);
}
