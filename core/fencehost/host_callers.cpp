// SPDX-License-Identifier: Apache-2.0
// HostService with the TCP listener: from an accepted connection to a request in the queue. Any machine can connect, so
// a connection gets nothing but 240 bytes of memory and 2 s until it has sent a signed request (X9).
#include <algorithm>

#include "core/fencehost/host_service.hpp"

namespace duet::fencehost {

CallId HostService::accepted(Instant now, const net::IpAddress& from, std::uint16_t port, const xvm::Block& random) {
  const CallId id = next_call_++;
  ++counters_.accepted;
  if (!permissions_.knows(from)) {
    ++counters_.not_listed;
    say_seldom(now, "callback", "connection from " + from.to_string() + " dropped: the address is in no group");
    commands_.emplace_back(HangUp{id});
    return id;
  }
  make_room_for_caller(now);
  callers_.emplace(id, Caller{.from = from, .port = port, .random = random, .until = now + callback_limit});
  return id;
}

/// At the limit, drops the oldest connection of the address with the most, so that a flood displaces only itself.
void HostService::make_room_for_caller(Instant now) {
  std::map<net::IpAddress, std::size_t> counts;
  std::vector<CallId> silent;  // oldest first
  for (const auto& [id, caller] : callers_) {
    if (caller.has_request()) continue;
    ++counts[caller.from];
    silent.push_back(id);
  }
  if (silent.size() < unsigned_max) return;
  const auto victim = std::ranges::max_element(silent, {}, [&](CallId id) { return counts.at(callers_.at(id).from); });
  drop_caller(now, *victim, "was one of too many connections without a request");
}

void HostService::caller_sent(Instant now, CallId id, Caller& caller, ByteView bytes) {
  // An agent waits for our response before it sends more.
  if (caller.received.size() + bytes.size() > xvm::request_bytes + sizeof(xvm::Block)) {
    return drop_caller(now, id, "sent more than a request and a challenge");
  }
  const bool had_request = caller.has_request();
  caller.received.append_range(bytes);
  if (had_request || !caller.has_request()) return;
  auto waiting = authenticate(now, ByteView{caller.received}.first(xvm::request_bytes), caller.from, id);
  if (!waiting) return close_caller(id);
  // Groups, limits and notices use the connection's peer address, not the address in the request.
  waiting->request.callback = caller.from;
  waiting->request.port = caller.port;
  enqueue(now, std::move(*waiting));
}

void HostService::drop_caller(Instant now, CallId id, std::string_view why) {
  const Caller& caller = callers_.at(id);
  ++(caller.has_request() ? counters_.gone : counters_.incomplete);
  say_seldom(now, "caller", "connection from " + caller.from.to_string() + " not served: it " + std::string{why});
  std::erase_if(queue_, [&](const Waiting& waiting) { return waiting.caller == id; });
  close_caller(id);
}

void HostService::close_caller(CallId id) {
  callers_.erase(id);
  commands_.emplace_back(HangUp{id});
}

void HostService::expire_callers(Instant now) {
  std::vector<CallId> late;
  for (const auto& [id, caller] : callers_) {
    if (!caller.has_request() && caller.until <= now) late.push_back(id);
  }
  for (const CallId id : late) drop_caller(now, id, "sent no complete request in time");
}

}  // namespace duet::fencehost
