// SPDX-License-Identifier: Apache-2.0
// HostService behind the TCP listener: what a connection gets before and after its request.
#include "core/xvm/tcp_request.hpp"
#include "tests/unit/core/fencehost/host_bench.hpp"

namespace duet::fencehost {

namespace {

struct TcpHost : bench::Host {
  using Host::Host;
  CallId last = 0;

  CallId accept(std::string_view from = "192.0.2.1") {
    xvm::Block ours{};
    ours[0] = static_cast<std::uint8_t>(last + 1);
    ours[1] = 0xC2;
    last = service.accepted(now, *net::parse_address(from), static_cast<std::uint16_t>(40000 + last), ours);
    return last;
  }
  /// The request and the agent's challenge.
  Bytes opening(CallId call, xvm::Operation operation, const char* domain) {
    const xvm::Datagram signed_request = xvm::encode_tcp_request(request(operation, domain), &bench::key());
    const xvm::Block challenge = agent_challenge(call);
    ByteWriter out;
    out.put(signed_request);
    out.put(challenge);
    return out.take();
  }
  CallId ask(xvm::Operation operation, const char* domain, std::string_view from = "192.0.2.1") {
    const CallId call = accept(from);
    service.received(now, call, opening(call, operation, domain));
    return call;
  }
  std::vector<CallId> closed() {
    std::vector<CallId> calls;
    for (const HangUp& one : take<HangUp>()) calls.push_back(one.call);
    return calls;
  }
};

}  // namespace

TEST_CASE("tcp listener: a request is served for the peer's address, wherever its bytes are cut", "[fencehost]") {
  TcpHost host;
  const CallId call = host.accept("192.0.2.7");
  const Bytes bytes = host.opening(call, xvm::Operation::status, "vm1");
  const std::size_t cut = GENERATE(1U, 175U, 176U, 177U, 239U, 240U);
  host.service.received(host.now, call, ByteView{bytes}.first(cut));
  host.service.received(host.now, call, ByteView{bytes}.subspan(cut));
  REQUIRE(host.agent_answers(call));
  const Order order = host.order();
  CHECK(order.source.to_string() == "192.0.2.7");
  host.outcome(order, OutcomeCode::done, 0, 5);
  CHECK(host.answer(call) == 2);
  CHECK(host.count<ConnectTo>() == 0);
  CHECK(host.service.open_calls() == 0);
}

TEST_CASE("tcp listener: of two nodes that fence each other, the second is challenged after the first is done",
          "[fencehost][S5]") {
  TcpHost host;
  const CallId first = host.ask(xvm::Operation::off, "vm2");
  host.outcome(host.order(), OutcomeCode::done);
  const CallId second = host.ask(xvm::Operation::off, "vm1", "192.0.2.2");
  host.outcome(host.order(), OutcomeCode::done);
  CHECK_FALSE(host.agent_answers(second));
  REQUIRE(host.agent_answers(first));
  host.outcome(host.order(), OutcomeCode::done);
  CHECK(host.answer(first) == 0);
  host.wait(proof_limit);
  CHECK(host.closed() == std::vector{second});
  CHECK(host.take<AskHelper>().empty());
  CHECK(host.count<Persist>() == 2);
}

TEST_CASE("tcp listener: a bad opening is closed without a byte", "[fencehost]") {
  TcpHost host;
  const CallId call = host.accept();
  Bytes bytes = host.opening(call, xvm::Operation::off, "vm1");
  SECTION("changed in transit") {
    bytes[6] = '2';
  }
  SECTION("too long") {
    bytes.push_back(0);
  }
  SECTION("made for multicast") {
    std::ranges::copy(host.sign(host.request(xvm::Operation::off, "vm1")), bytes.begin());
  }
  SECTION("with the challenge of another host") {
    std::ranges::copy(as_bytes("DUETVIRT"), bytes.begin() + xvm::request_bytes);
  }
  SECTION("incomplete") {
    bytes.resize(100);
  }
  host.service.received(host.now, call, bytes);
  if (const auto wakeup = host.service.next_wakeup()) host.wait(*wakeup - host.now);
  CHECK(host.closed() == std::vector{call});
  CHECK(host.count<SendTo>() + host.count<AskHelper>() + host.service.open_calls() == 0);
}

TEST_CASE("tcp listener: a flood of silent connections displaces only its own", "[fencehost]") {
  TcpHost host;
  const CallId slow = host.accept();
  for (int i = 0; i < 1000; ++i) host.accept("192.0.2.66");
  CHECK(host.service.open_calls() == unsigned_max);
  host.service.received(host.now, slow, host.opening(slow, xvm::Operation::status, "vm1"));
  CHECK(host.agent_answers(slow));
}

TEST_CASE("tcp listener: queued requests are bounded, and one whose agent has gone is not begun", "[fencehost]") {
  TcpHost host;
  const CallId first = host.ask(xvm::Operation::status, "vm1");
  for (std::size_t i = 0; i < queue_max + 1; ++i) host.ask(xvm::Operation::status, "vm1");
  CHECK(host.closed() == std::vector{first + 1});
  for (CallId call = first + 2; call < host.last; ++call) host.service.ended(host.now, call, "closed the connection");
  CHECK(host.service.open_calls() == 2);
  REQUIRE(host.agent_answers(first));
  CHECK(host.agent_answers(host.last));
  CHECK(host.take<AskHelper>().size() == 2);
}

}  // namespace duet::fencehost
