// SPDX-License-Identifier: Apache-2.0
// Listener, helper, timers and status of the parser's half; its connections are in host_peers.cpp.
#include "daemon/virtd/host.hpp"

#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>

#include "daemon/virtd/order_channel.hpp"
#include "platform/clock/clock.hpp"
#include "platform/log/log.hpp"

namespace duet::virtd {

using fencehost::HostCommand;

namespace {

constexpr std::size_t datagrams_at_once = 64;  ///< then the other descriptors have their turn
constexpr Duration rejoin_interval = 10s;      ///< V42
constexpr Duration settle_time = 200ms;        ///< after a link event
constexpr Duration flush_limit = 2s;           ///< for a disk that is only slow

}  // namespace

Result<std::unique_ptr<Host>> Host::create(Loop& loop, HostParts parts, const fencehost::HostRules& rules,
                                           const fencehost::Permissions& permissions) {
  std::unique_ptr<Host> host{new Host{loop, std::move(parts), rules, permissions}};
  DUET_TRY(host->open());
  return host;
}

Host::Host(Loop& loop, HostParts parts, const fencehost::HostRules& rules, const fencehost::Permissions& permissions)
    : loop_{loop},
      parts_{std::move(parts)},
      service_{rules, permissions, parts_.replay.take_memory()},
      notices_{loop, std::move(parts_.follower), std::move(parts_.notice_keys), permissions,
               [this](const fencehost::NoticeToSend& notice) { send_notice(notice); }},
      wakeup_{loop, [this] { tick(); }},
      rejoin_{loop, [this] { join_again(); }},
      started_{boot_now()} {}

Result<void> Host::open() {
  parts_.replay.start();
  const auto watch = [this](int fd, FdWatch& into, void (Host::*ready)()) -> Result<void> {
    into = DUET_TRY(loop_.watch(fd, POLLIN, [this, ready](short) { (this->*ready)(); }));
    return {};
  };
  DUET_TRY(watch(parts_.helper.get(), helper_events_, &Host::read_helper));
  if (parts_.status) {
    DUET_TRY(watch(parts_.status.get(), status_requests_, &Host::give_status));
  }
  DUET_TRY(notices_.start());
  rejoin_.arm_in(rejoin_interval);
  if (parts_.listener.tcp) {
    joined_ = "any";
    log::write(log::Level::notice, "listening on " + parts_.description);
    return watch(parts_.listener.tcp->fd(), requests_, &Host::accept_callers);
  }
  links_ = DUET_TRY(net::AddressWatch::open());
  DUET_TRY(watch(parts_.listener.multicast->fd(), requests_, &Host::read_datagrams));
  DUET_TRY(watch(links_->fd(), link_events_, &Host::read_links));
  return join();
}

/// Every 10 s and at each link event: a bridge that was made anew, or a switch that has forgotten us.
void Host::join_again() {
  settling_ = false;
  rejoin_.arm_in(rejoin_interval);
  tell_replay_news();
  if (const auto joined = join(); !joined) {
    log::write(log::Level::warning, joined.error().what + ": " + joined.error().why);
  }
}

Result<void> Host::join() {
  if (!parts_.listener.multicast) return {};
  const auto names = DUET_TRY(parts_.listener.multicast->refresh());
  std::string now;
  for (const std::string& name : names) now += (now.empty() ? "" : ", ") + name;
  if (now.empty()) now = "nothing";
  if (now == joined_) return {};
  joined_ = now;
  if (names.empty()) {
    log::write(log::Level::warning, "no interface to listen on (" + parts_.description +
                                        "): fence requests by multicast are not received until there is one");
  } else {
    log::write(log::Level::notice, "listening on " + joined_ + " (" + parts_.description + ")");
  }
  return {};
}

void Host::read_links() {
  const auto events = links_->read_events();
  if (!events) {
    log::write(log::Level::warning, "link events: " + events.error().what);
    link_events_.reset();  // the timer goes on
    return;
  }
  const bool links = std::any_of(events->begin(), events->end(), [](const net::NetEvent& event) {
    return event.kind != net::NetEvent::Kind::address_removed;
  });
  // Soon, and once for many: each joining tells every switch, and a host that starts containers has many events. They
  // may never rest: none puts it off.
  if (!links || settling_) return;
  settling_ = true;
  rejoin_.arm_in(settle_time);
}

void Host::read_datagrams() {
  const Instant now = boot_now();
  parts_.listener.multicast->receive(
      datagrams_at_once, xvm::request_bytes, [&](const net::MulticastDatagram& datagram) {
        service_.datagram(now, datagram.bytes, {datagram.from, datagram.from_here, datagram.interface});
      });
  drain();
}

void Host::send_notice(const fencehost::NoticeToSend& notice) const {
  if (parts_.listener.tcp) return parts_.listener.tcp->notify(notice.to, notice.datagram);
  const net::MulticastListener& multicast = *parts_.listener.multicast;
  if (notice.to.empty()) multicast.send(multicast.group(), notice.datagram);
  for (const net::IpAddress& address : notice.to) multicast.send(address, notice.datagram);
}

void Host::read_helper() {
  for (;;) {
    auto packet = receive_packet(parts_.helper.get(), false);
    if (!packet && packet.error().code == Errc::try_again) break;
    if (!packet || !*packet) {
      if (!stopping_) {
        log::write(log::Level::error, "the hypervisor helper process exited; shutting down");
        exit_code_ = 1;
      }
      helper_events_.reset();
      ended_ = true;
      loop_.stop();
      return;
    }
    const auto reply = fencehost::decode_power_reply((*packet)->bytes);
    if (reply) {
      service_.helper_said(boot_now(), *reply);
    } else {
      log::write(log::Level::error, reply.error().what + ": " + reply.error().why);
    }
  }
  drain();
}

void Host::tick() {
  const Instant now = boot_now();
  service_.time_passed(now);
  std::erase_if(peers_, [&](const auto& entry) { return entry.second.answered && entry.second.until <= now; });
  drain();
}

/// Carries out what the service wants, until it wants nothing more.
void Host::drain() {
  for (auto commands = service_.take(); !commands.empty(); commands = service_.take()) {
    for (const HostCommand& command : commands) {
      std::visit([this](const auto& what) { perform(what); }, command);
    }
  }
  arm();
  if (stopping_) finish_if_idle();
}

void Host::arm() {
  auto wanted = service_.next_wakeup();
  for (const auto& [call, peer] : peers_) {
    if (peer.answered) wanted = wanted ? std::min(*wanted, peer.until) : peer.until;
  }
  if (wanted) {
    wakeup_.arm(*wanted);
  } else {
    wakeup_.cancel();
  }
}

void Host::perform(const fencehost::AskHelper& command) {
  int connection = -1;
  const auto refuse = [&](fencehost::OutcomeCode code) {
    service_.helper_said(boot_now(), fencehost::Outcome{command.order.id, code, 0, 0, {}});
  };
  if (command.with) {
    const auto peer = peers_.find(*command.with);
    if (peer == peers_.end() || !still_open(peer->second.fd.get())) {
      return refuse(fencehost::OutcomeCode::requester_gone);
    }
    connection = peer->second.fd.get();
  }
  const auto sent = send_packet(parts_.helper.get(), fencehost::encode(command.order), connection, false);
  if (!sent) refuse(fencehost::OutcomeCode::unreachable);
}

void Host::perform(const fencehost::Persist& command) {
  parts_.replay.write(command.slot);
  tell_replay_news();
}

void Host::tell_replay_news() {
  if (const auto news = parts_.replay.news()) log::write(log::Level::warning, *news);
}

void Host::flush() {
  if (parts_.replay.flush(flush_limit)) return;
  log::write(log::Level::warning, std::to_string(parts_.replay.waiting()) +
                                      " slots of the replay memory are not on the disk yet; the next start writes "
                                      "them, unless the host goes down first");
}

void Host::perform(const fencehost::TellRunning& command) {
  notices_.tell_running(command.to, command.domain, command.lane, command.cut_off);
}

void Host::perform(const fencehost::Say& command) {
  log::write(command.weight, command.text);
}

void Host::stop() {
  if (stopping_) return;
  stopping_ = true;
  requests_.reset();
  if (parts_.listener.tcp) parts_.listener.tcp->close();
  rejoin_.cancel();
  log::write(log::Level::notice, "ending");
  finish_if_idle();
}

/// The helper ends when this end of the pair is shut; its end of the pair then tells us.
void Host::finish_if_idle() {
  if (service_.idle()) shutdown(parts_.helper.get(), SHUT_WR);
}

/// A listener stays readable while its caller cannot be accepted, so the loop would spin.
void Host::pause_if_short(int error) {
  if (error != EMFILE && error != ENFILE && error != ENOMEM && error != ENOBUFS) return;
  watch_listeners(false);
  accept_again_.arm_in(100ms);
}

void Host::watch_listeners(bool wanted) {
  const short events = wanted ? POLLIN : 0;
  if (parts_.status) status_requests_.set_events(events);
  if (parts_.listener.tcp && !stopping_) requests_.set_events(events);
}

void Host::give_status() {
  const UniqueFd client{accept4(parts_.status.get(), nullptr, nullptr, SOCK_CLOEXEC | SOCK_NONBLOCK)};
  if (!client) return pause_if_short(errno);
  const std::string text = status();
  // It fits into an empty socket; a client that does not read gets what fits.
  static_cast<void>(send(client.get(), text.data(), text.size(), MSG_NOSIGNAL | MSG_DONTWAIT));
}

std::string Host::status() const {
  const fencehost::HostCounters& count = service_.counters();
  std::string text;
  const auto line = [&text](const char* name, const std::string& value) {
    text += std::string{name} + ": " + value + "\n";
  };
  const auto number = [&line](const char* name, std::uint64_t value) { line(name, std::to_string(value)); };
  line("listening", parts_.description);
  line("interfaces", joined_);
  line("hypervisors", std::to_string(service_.backend().connected) + " of " +
                          std::to_string(service_.backend().configured) + " connected");
  number("uptime seconds", static_cast<std::uint64_t>((boot_now() - started_) / 1s));
  number("connections", service_.open_calls());
  number("lanes in use", service_.lanes_held());
  number("remembered power requests", service_.remembered());
  number("of them not on the disk yet", parts_.replay.waiting());
  number("datagrams", count.datagrams);
  number("connections accepted", count.accepted);
  number("dropped: incomplete request", count.incomplete);
  number("dropped: wrong size", count.wrong_size);
  number("dropped: wrong key", count.bad_mac);
  number("dropped: weak hash", count.weak_hash);
  number("dropped: malformed", count.malformed);
  number("dropped: replayed", count.replayed);
  number("dropped: repeated", count.repeated);
  number("dropped: address in no group", count.not_listed);
  number("dropped: impossible address", count.bad_callback);
  number("dropped: other interface", parts_.listener.multicast ? parts_.listener.multicast->elsewhere() : 0);
  number("dropped: no room", count.overflow);
  number("calls to agents", count.calls);
  number("calls failed", count.calls_failed);
  number("calls with wrong proof", count.wrong_proof);
  number("requesters gone", count.gone);
  number("questions answered", count.queries);
  number("power actions done", count.power_done);
  number("power actions failed", count.power_failed);
  number("denied", count.denied);
  number("ends of domains told", notices_.count());
  return text;
}

}  // namespace duet::virtd
