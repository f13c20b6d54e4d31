// SPDX-License-Identifier: Apache-2.0
// Another machine may ask duetd through duet-admind. duetd would take a change from there for an administrator's.
#include "daemon/admind/duetd_questions.hpp"

#include "core/codec/ipc_codec.hpp"
#include "tests/catch.hpp"

namespace duet::admind {

namespace {

Errc refusal(const IpcRequestBody& body) {
  const Bytes question = encode(IpcRequest{1, body});
  const auto answer = ask_duetd("/nonexistent/duetd.sock", {{question.begin(), question.end()}});
  REQUIRE_FALSE(answer);
  return answer.error().code;
}

}  // namespace

TEST_CASE("questions to duetd: no change passes, nor anything that is not understood", "[admind][drill]") {
  AdminRequest change;
  change.author = "root@server4";
  change.command = "stonith confirm server1";
  change.body = ClusterAction{ConfirmFenced{NodeId{1}}};
  CHECK(refusal(change) == Errc::refused);
  change.dry_run = true;
  CHECK(refusal(change) == Errc::refused);
  CHECK(refusal(GetCluster{}) == Errc::not_running);  // this one would have been passed on
  const auto noise = ask_duetd("/nonexistent/duetd.sock", {"noise"});
  REQUIRE_FALSE(noise);
  CHECK(noise.error().code == Errc::malformed);
}

}  // namespace duet::admind
