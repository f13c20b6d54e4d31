// SPDX-License-Identifier: Apache-2.0
// A socket for each group and port, a key for each key file; every datagram is tried with every key.
#include "daemon/duetd/notice_listener.hpp"

#include <algorithm>

#include "core/base/format.hpp"
#include "core/xvm/agent_options.hpp"
#include "platform/clock/clock.hpp"

namespace duet {

namespace {

constexpr Duration again_interval = 10s;    ///< memberships (V42), sockets that could not be opened
constexpr Duration ask_interval = 10s;      ///< for keys, whatever comes: a strange signature may mean a new key
constexpr Duration refused_interval = 10s;  ///< between two lines about what is refused
constexpr std::size_t at_once = 64;         ///< datagrams; then the others in the loop have their turn
constexpr std::uint64_t first_run = std::uint64_t{1} << 63;  ///< the core counts from 1

}  // namespace

NoticeSource notice_source(const Attributes& parameters) {
  std::string lines = "action=monitor\n";
  for (const char* name : {"ip_family", "multicast_address", "ipport", "key_file"}) {
    const auto found = parameters.find(name);
    if (found != parameters.end()) lines += found->first + "=" + found->second + "\n";
  }
  const auto host = parameters.find("ipaddr");  // of fence_virt
  const bool tcp = host != parameters.end();
  if (tcp) lines += "ipaddr=" + host->second + "\n";
  const xvm::AgentOptions options =
      xvm::read_stdin(lines, tcp ? xvm::Agent::fence_virt : xvm::Agent::fence_xvm).options;
  // A host that is asked by its own address tells its notices to the usual group all the same.
  const bool group = options.group.is_multicast();
  return {group ? options.group : *net::parse_address(xvm::default_group(options.family)), options.port,
          options.key_file};
}

NoticeListener::NoticeListener(Loop& loop, Handlers handlers)
    : loop_{loop}, handlers_{std::move(handlers)}, next_run_{first_run}, again_{loop, [this] { look_again(); }} {}

void NoticeListener::follow(const std::vector<Attributes>& devices) {
  places_.clear();
  keys_.clear();
  for (const Attributes& parameters : devices) {
    const NoticeSource source = notice_source(parameters);
    net::MulticastSettings settings{source.group, source.port, {}, true};
    const bool heard = std::any_of(places_.begin(), places_.end(), [&](const auto& place) {
      return place->settings.group == settings.group && place->settings.port == settings.port;
    });
    if (!heard) places_.push_back(std::make_unique<Place>(Place{std::move(settings), {}, {}}));
    const bool known = std::any_of(keys_.begin(), keys_.end(), [&](const Key& k) { return k.file == source.key_file; });
    if (!known) keys_.push_back({source.key_file, 0, {}, {}});
  }
  listen();
  ask_for_keys();
}

void NoticeListener::ask_for_keys() {
  asked_ = boot_now();
  for (Key& key : keys_) {
    key.run = next_run_++;
    handlers_.ask({key.run, key.file});
  }
}

bool NoticeListener::take(const RunEnded& answer) {
  if (answer.run < first_run) return false;
  const auto key = std::find_if(keys_.begin(), keys_.end(), [&](const Key& k) { return k.run == answer.run; });
  if (key == keys_.end()) return true;
  key->value.reset();
  key->trouble = answer.outcome.reason;
  if (answer.outcome.status == OpStatus::done && answer.output.size() == sizeof(Sha256)) {
    std::copy(answer.output.begin(), answer.output.end(), key->value.emplace().begin());
  }
  tell_trouble();
  return true;
}

/// Bridges are made anew, addresses change, switches forget, whoever had the port may have gone, and a key may have
/// come.
void NoticeListener::look_again() {
  listen();
  if (std::any_of(keys_.begin(), keys_.end(), [](const Key& key) { return !key.value; })) ask_for_keys();
}

void NoticeListener::listen() {
  again_.cancel();
  deaf_.clear();
  for (const auto& place : places_) {
    const std::string why = open(*place);
    if (!why.empty()) deaf_ = why;
  }
  if (!places_.empty()) again_.arm_in(again_interval);
  tell_trouble();
}

std::string NoticeListener::open(Place& place) {
  const auto why = [](const Error& error) { return error.what + ": " + error.why; };
  if (place.listener) {
    const auto joined = place.listener->refresh();
    return joined ? "" : why(joined.error());
  }
  auto opened = net::MulticastListener::open(place.settings);
  if (!opened) return why(opened.error());
  auto watch = loop_.watch(opened->fd(), POLLIN, [this, &place](short) { read(place); });
  if (!watch) return why(watch.error());
  place.listener = std::move(*opened);
  place.datagrams = std::move(*watch);
  return "";
}

void NoticeListener::read(Place& place) {
  std::vector<xvm::Notice> heard;
  place.listener->receive(at_once, xvm::notice_bytes, [&](const net::MulticastDatagram& datagram) {
    if (auto notice = check(datagram)) heard.push_back(std::move(*notice));
  });
  // Last, for they may lead to follow(), and then this place is gone.
  for (const xvm::Notice& notice : heard) handlers_.noticed(notice);
}

std::optional<xvm::Notice> NoticeListener::check(const net::MulticastDatagram& datagram) {
  if (!xvm::looks_like_notice(datagram.bytes)) return std::nullopt;  // an agent's request, for example
  std::string why = "no fence key is available to verify it";
  for (const Key& key : keys_) {
    if (!key.value) continue;
    auto notice = xvm::decode_notice(datagram.bytes, *key.value);
    if (notice) return memory_.is_new(*notice) ? std::optional{std::move(*notice)} : std::nullopt;
    why = notice.error().why;
  }
  refuse(datagram.from, why);
  // The host sends each notice again, so that a new key may still serve for this one.
  if (boot_now() - asked_ > ask_interval) ask_for_keys();
  return std::nullopt;
}

/// A host with another key would never be heard, and nobody would know why.
void NoticeListener::refuse(const net::IpAddress& from, const std::string& why) {
  ++refused_;
  const Instant now = boot_now();
  if (now < silent_until_) return;
  silent_until_ = now + refused_interval;
  handlers_.refused(formatted("notices refused: {}, the last one from {}: {}", refused_, from.to_string(), why));
}

void NoticeListener::tell_trouble() {
  std::string text = deaf_;
  for (const Key& key : keys_) {
    if (text.empty()) text = key.trouble;
  }
  handlers_.trouble(text);
}

}  // namespace duet
