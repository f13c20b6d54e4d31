// SPDX-License-Identifier: Apache-2.0
// L13: a change of the fence key that stops half-way, and one that locks a node out.
#include "tests/catch.hpp"
#include "tests/checker/trace_script.hpp"

using duet::checker::violated_by;

namespace {

const std::set<std::string> keys_differ{"L13"};
const std::string both_accepted = "1 -- commit_durable step=key keys=k1,k0\n";
const std::string key_on_n1 = "2 n1/a commit_durable step=key keys=k1\n";
const std::string key_on_n2 = "3 n2/b commit_durable step=key keys=k1\n";
const std::string settled = "4 -- commit_durable step=key keys=k1\n";
const std::string one_key_expected = "90 -- expect rule=L13 what=one_key\n";

}  // namespace

TEST_CASE("keys: a new key is that of both nodes in the end, or of none", "[checker][L13]") {
  CHECK(violated_by(both_accepted + key_on_n1 + key_on_n2 + settled + one_key_expected).empty());
  CHECK(violated_by(both_accepted + one_key_expected).empty());
  CHECK(violated_by(both_accepted + key_on_n1 + "3 n1/a commit_durable step=key keys=k0\n" +
                    "3 n2/b commit_durable step=key keys=k0\n" + one_key_expected)
            .empty());
  CHECK(violated_by(both_accepted + key_on_n1 + one_key_expected) == keys_differ);
  CHECK(violated_by(both_accepted + key_on_n2 + one_key_expected) == keys_differ);
}

TEST_CASE("keys: the host accepts the key of each node at each moment", "[checker][L13]") {
  CHECK(violated_by(both_accepted + key_on_n1 + key_on_n2).empty());
  CHECK(violated_by(key_on_n1 + both_accepted + key_on_n2).empty());
  CHECK(violated_by("1 -- commit_durable step=key keys=k0\n" + key_on_n1) == keys_differ);
  CHECK(violated_by(both_accepted + key_on_n1 + "3 -- commit_durable step=key keys=k0\n") == keys_differ);
}

TEST_CASE("keys: what the driver of the run has seen left half done is caught", "[checker][L13]") {
  CHECK(violated_by(both_accepted + "90 -- expect rule=L13 what=false why=x\n") == keys_differ);
  CHECK(violated_by(both_accepted + "90 -- expect rule=L13 what=true why=x\n").empty());
}
