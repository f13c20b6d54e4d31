// SPDX-License-Identifier: Apache-2.0
// What duet-execd, which is root, may never be handed about the machine: V15.
#include "core/codec/machine_wire.hpp"

#include "tests/catch.hpp"
#include "tests/unit/core/codec/refusals.hpp"
#include "tests/unit/core/codec/samples.hpp"

using namespace duet;
using test::why_refused;

namespace {

template <class Spoil>
std::string stage(Spoil spoil) {
  v1::MachineOrder wire;
  put(wire, test::sample_machine_orders()[0].second);
  spoil(*wire.mutable_stage_files());
  return why_refused<MachineOrder>(wire);
}

std::string password(const std::string& text) {
  v1::MachineOrder wire;
  put(wire, MachineOrder{1, CheckPassword{"hacluster", text}});
  return why_refused<MachineOrder>(wire);
}

}  // namespace

TEST_CASE("machine wire: an order or reply that is not known here is refused", "[codec]") {
  CHECK(why_refused<MachineOrder>(v1::MachineOrder{}) == "body: '' is not an order that is known here");
  v1::MachineReply reply;
  reply.mutable_error();
  CHECK(why_refused<MachineReply>(reply).starts_with("error.code: "));
}

TEST_CASE("machine wire: files are named by kind, a change by digits, neither can be a path", "[codec]") {
  CHECK(stage([](auto&) {}).empty());
  CHECK(stage([](auto& s) { s.set_change("../../../etc/cron.d/x"); }).starts_with("stage_files.change: "));
  CHECK(stage([](auto& s) { s.set_change(std::string(32, 'G')); }).starts_with("stage_files.change: "));
  CHECK(stage([](auto& s) { s.set_change(std::string(33, 'a')); }).starts_with("stage_files.change: "));
  CHECK(stage([](auto& s) { s.clear_files(); }).starts_with("stage_files.files: "));
  CHECK(stage([](auto& s) { s.mutable_files(1)->clear_kind(); }).starts_with("stage_files.files[1].kind: "));
  CHECK(stage([](auto& s) {
          s.mutable_files(1)->set_kind(static_cast<v1::FileKind>(9));
        }).starts_with("stage_files.files[1].kind: "));
  CHECK(stage([](auto& s) { s.mutable_files(0)->clear_content(); }).starts_with("stage_files.files[0].content: "));
  CHECK(stage([](auto& s) { *s.add_files() = s.files(0); }) ==
        "stage_files.files: '' is not a list with each kind at most once");
  CHECK(stage([](auto& s) {
          for (int i = 0; i < 3; ++i) *s.add_files() = s.files(0);
        }) == "stage_files.files: 5 is above the limit of 3");
}

TEST_CASE("machine wire: a password that is refused is in no text", "[codec]") {
  CHECK(password("right").empty());
  CHECK(password("").starts_with("check_password.password: "));
  CHECK(password(std::string("geheim\0x", 8)).find("geheim") == std::string::npos);
  CHECK(password(std::string(513, 'x')) == "check_password.password: 513 is above the limit of 512");
}

TEST_CASE("machine wire: corosync.conf is no key", "[codec]") {
  v1::MachineOrder wire;
  put(wire, MachineOrder{1, ReadKey{FileKind::corosync_conf}});
  CHECK(why_refused<MachineOrder>(wire) == "read_key.kind: 'corosync_conf' is not a key");
}
