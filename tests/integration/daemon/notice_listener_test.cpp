// SPDX-License-Identifier: Apache-2.0
// Notices over a real network, from a host to duetd's listener: the good ones arrive once, the others never.
#include "daemon/duetd/notice_listener.hpp"

#include "tests/catch.hpp"
#include "tests/integration/net/two_hosts.hpp"
#include "tests/waiting.hpp"

namespace duet::test {

namespace {

const Sha256 key{1};
const Sha256 next_key{2};

xvm::Notice notice(std::uint64_t sequence) {
  return {xvm::MachineEnd::crashed, "vm1", "7d1ef4c2-39c0-4c0e-8ad1-1de1ee4b5a01", 5, sequence};
}

net::MulticastListener host_at(const TwoHosts& hosts) {
  const TwoHosts::AtPeer there{hosts};
  auto host = net::MulticastListener::open({*net::IpAddress::parse("225.0.0.12"), 1229, "veth1"});
  REQUIRE(host);
  REQUIRE(host->refresh());
  return std::move(*host);
}

/// The listener with its surroundings: what it asks for, hears and complains about.
struct Heard {
  std::unique_ptr<Loop> loop = std::move(*Loop::create());
  Sha256 valid = key;
  std::vector<std::string> asked;
  std::vector<std::uint64_t> sequences;
  std::string trouble;
  std::vector<std::string> refused;
  NoticeListener listener{*loop,
                          {[this](const DeriveNoticeKey& order) {
                             asked.push_back(order.key_file);
                             loop->post([this, run = order.run] {
                               CHECK(listener.take({run, {}, std::string{valid.begin(), valid.end()}}));
                             });
                           },
                           [this](const xvm::Notice& notice) { sequences.push_back(notice.sequence); },
                           [this](const std::string& why) { trouble = why; },
                           [this](const std::string& text) { refused.push_back(text); }}};
};

}  // namespace

TEST_CASE("notices: by multicast and to the node alone, each counts once", "[duetd][S15]") {
  const TwoHosts hosts;
  const net::MulticastListener host = host_at(hosts);
  Heard heard;
  heard.listener.follow({{{"notice", "yes"}}});
  heard.loop->run_for(50ms);
  CHECK(heard.trouble.empty());
  CHECK(heard.asked == std::vector<std::string>{"/etc/cluster/fence_xvm.key"});
  const auto send = [&](ByteView datagram) { host.send(host.group(), datagram); };
  for (int i = 0; i < 100; ++i) send(xvm::encode_notice(notice(1), next_key));  // forged
  send(Bytes(xvm::request_bytes, 7));                                           // an agent's request
  send(Bytes(9, 7));
  for (int i = 0; i < 3; ++i) send(xvm::encode_notice(notice(2), key));
  host.send(*net::IpAddress::parse("10.9.0.1"), xvm::encode_notice(notice(3), key));
  REQUIRE(run_until(*heard.loop, [&] { return heard.sequences.size() >= 2; }));
  heard.loop->run_for(50ms);
  CHECK_THAT(heard.sequences, Catch::UnorderedEquals(std::vector<std::uint64_t>{2, 3}));  // over two sockets
  REQUIRE(heard.refused.size() == 1);
  CHECK(heard.refused[0].find("10.9.0.2: it was signed with a different key") != std::string::npos);
  SECTION("nobody listens once no device wants it") {
    heard.listener.follow({});
    send(xvm::encode_notice(notice(4), key));
    heard.loop->run_for(50ms);
    CHECK(heard.sequences.size() == 2);
    CHECK(net::MulticastListener::open({host.group(), 1229}));
  }
}

TEST_CASE("notices: who has the port already is named as the trouble", "[duetd]") {
  const TwoHosts hosts;
  const auto other = net::MulticastListener::open({*net::IpAddress::parse("225.0.0.12"), 1229});
  REQUIRE(other);
  Heard heard;
  heard.listener.follow({{{"notice", "yes"}}});
  CHECK(heard.trouble.find("UDP port 1229") != std::string::npos);
}

}  // namespace duet::test
