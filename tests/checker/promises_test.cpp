// SPDX-License-Identifier: Apache-2.0
// S21: answers that are not true.
#include "tests/catch.hpp"
#include "tests/checker/trace_script.hpp"

using duet::checker::violates;

namespace {

/// Request `client` becomes commit `index`.
std::string commit(const std::string& at, const std::string& client, const std::string& index) {
  return at + " n1/a commit_durable step=entry epoch=1 index=" + index + " hash=h" + index +
         " previous_hash=p command=update#" + client + "\n" + at +
         "1 n1/a commit_durable step=committed epoch=1 index=" + index + " hash=h" + index + "\n";
}
std::string asks(const std::string& at, const std::string& client) {
  return at + " n1/a admin_req client=" + client + " what=edit command=x\n";
}
std::string says(const std::string& at, const std::string& client, const std::string& result) {
  return at + " n1/a admin_resp client=" + client + " what=edit result=" + result + "\n";
}
/// Asked, stored and answered within the second that begins at `at`.
std::string done(const std::string& at, const std::string& client, const std::string& index) {
  return asks(at + ".0", client) + at + ".1 n1/a commit_durable step=entry epoch=1 index=" + index + " hash=e" +
         client + " command=update#" + client + "\n" + says(at + ".2", client, "ok epoch=1 index=" + index);
}

}  // namespace

TEST_CASE("promises: done means that the commit which is named holds this very request", "[checker][S21]") {
  const std::string asked = asks("1.0", "4");
  CHECK_FALSE(violates("S21", asked + commit("2.0", "4", "2") + says("3.0", "4", "ok epoch=1 index=2")));
  CHECK(violates("S21", asked + says("3.0", "4", "ok epoch=1 index=2")));
  CHECK(violates("S21", asked + commit("2.0", "44", "2") + says("3.0", "4", "ok epoch=1 index=2")));
  CHECK(violates("S21", asked + commit("2.0", "4", "2") + says("3.0", "4", "ok epoch=1 index=3")));
  CHECK(violates("S21", asked + says("3.0", "4", "ok")));
  CHECK_FALSE(violates("S21", asked + says("3.0", "4", "ok code=unchanged")));
  CHECK_FALSE(violates("S21", asked + says("3.0", "4", "ok local=yes")));
}

TEST_CASE("promises: what failed has no effect, neither before the answer nor after it", "[checker][S21]") {
  CHECK(violates("S21", asks("1.0", "4") + commit("2.0", "4", "2") + says("3.0", "4", "failed")));
  CHECK(violates("S21", asks("1.0", "4") + says("2.0", "4", "failed") + commit("3.0", "4", "2")));
  CHECK_FALSE(violates("S21", asks("1.0", "4") + says("2.0", "4", "unknown") + commit("3.0", "4", "2")));
  CHECK_FALSE(violates("S21", asks("1.0", "4") + commit("2.0", "44", "2") + says("3.0", "4", "failed")));
}

TEST_CASE("promises: what was done before somebody asked comes before what he asked for", "[checker][S21]") {
  CHECK(violates("S21", done("1", "4", "5") + done("3", "5", "5")));
  CHECK_FALSE(violates("S21", done("1", "4", "5") + done("3", "5", "6")));
}

TEST_CASE("promises: unchanged is said of a configuration with all that was done before", "[checker][S21]") {
  const auto unchanged = [](const std::string& rest) { return says("4.0", "5", "ok code=unchanged epoch=1 " + rest); };
  const std::string later = done("1", "4", "5") + asks("3.0", "5");
  CHECK(violates("S21", later + unchanged("index=4")));
  CHECK_FALSE(violates("S21", later + unchanged("index=5")));
  CHECK_FALSE(violates("S21", later + unchanged("index=4 local=yes")));
  CHECK_FALSE(violates("S21", asks("0.5", "5") + done("1", "4", "5") + unchanged("index=4")));
}

TEST_CASE("promises: a device that lied makes two branches, until both nodes have one chain again", "[checker][S21]") {
  const std::string first = done("1", "4", "5");
  const std::string evidence = "2.2 n2/b evidence id=e evidence_kind=E3 target=1 target_boot=a left=\n";
  const std::string lie = "2.1 -- fault fault=lie about=a target=d1\n" + evidence;
  const std::string second = done("5", "5", "5");
  CHECK(violates("S21", first + evidence + second));
  CHECK_FALSE(violates("S21", first + lie + second));
  const std::string same = " commit_durable step=committed epoch=1 index=6 hash=h6\n";
  const std::string later = done("7", "6", "7") + done("9", "7", "7");
  const std::string both = "6.1 n1/a" + same + "6.2 n2/b" + same;
  CHECK(violates("S21", first + lie + second + "6 n2/b join step=snapshot\n" + both + later));
  CHECK_FALSE(violates("S21", first + lie + second + both + later));  // each has committed it alone
}

TEST_CASE("promises: who is told that a node was fenced finds its boot ended", "[checker][S21]") {
  const std::string asked = "0 n2/b boot\n1 n1/a admin_req client=4 what=fence target=2\n";
  const std::string done = "5 n1/a admin_resp client=4 what=fence result=ok\n";
  CHECK(violates("S21", asked + done));
  CHECK_FALSE(violates("S21", asked + "2 n2/b power_off\n" + done));
  CHECK_FALSE(violates("S21", asked + "2 n2/b power_off\n3 n2/c boot\n" + done));
  CHECK_FALSE(violates("S21", asked + "5 n1/a admin_resp client=4 what=fence result=failed\n"));
}

TEST_CASE("promises: a request to fence shares the result of a power-off that is under way", "[checker][S21]") {
  const std::string ordered = "0 n2/b boot\n1 n1/a fence_dispatch target=2 target_boot=b\n";
  const std::string reset = "2 n2/b power_off\n3 n2/c boot\n";
  const std::string asked =
      "5 n1/a admin_req client=4 what=fence target=2\n6 n1/a admin_resp client=4 what=fence result=ok\n";
  CHECK_FALSE(violates("S21", ordered + reset + asked));
  CHECK(violates("S21", ordered + asked));
  CHECK(violates("S21", ordered + reset + "4 n1/a fence_done target=2 target_boot=b\n" + asked));
}

TEST_CASE("promises: what the run demands of an answer is looked at", "[checker][S21]") {
  CHECK(violates("S21", "1 -- expect rule=S21 what=false why=x\n"));
  CHECK_FALSE(violates("S21", "1 -- expect rule=S21 what=true why=x\n"));
}
