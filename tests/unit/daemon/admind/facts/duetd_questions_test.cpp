// SPDX-License-Identifier: Apache-2.0
// Another machine may ask duetd through duet-admind. duetd would take a change from there for an administrator's.
#include "daemon/admind/facts/duetd_questions.hpp"

#include <filesystem>

#include "core/codec/handover_codec.hpp"
#include "core/codec/ipc_codec.hpp"
#include "platform/process/run_record.hpp"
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

TEST_CASE("questions to duetd: the farewell of one that has left is told until the next one erases it", "[admind]") {
  std::string directory = "/tmp/duet-farewell-XXXXXX";
  REQUIRE(mkdtemp(directory.data()) != nullptr);
  const std::string file = directory + "/handover";
  const Incarnation leaver{BootId{std::string(64, 'b')}, 3};
  const Bytes farewell = encode_farewell(leaver);
  const Bytes status = encode(IpcRequest{1, GetCluster{}});
  CHECK(asks_for_farewell({{farewell.begin(), farewell.end()}}));
  CHECK_FALSE(asks_for_farewell({{status.begin(), status.end()}}));
  CHECK_FALSE(read_farewell(file));
  RunRecord record = RunRecord::open(directory, "handover").value();
  record.store(farewell);
  CHECK(decode_farewell(as_bytes(read_farewell(file).value().answer)) == leaver);
  CHECK_FALSE(decode_handover(record.load()));  // for which each release erases it
  record.store({});
  CHECK_FALSE(read_farewell(file));
  Handover handover;
  handover.author = leaver;
  handover.peer_boot = leaver.boot;
  record.store(encode(handover));
  CHECK_FALSE(read_farewell(file));
  std::filesystem::remove_all(directory);
}

}  // namespace duet::admind
