// SPDX-License-Identifier: Apache-2.0
// Packets of the follower in, datagrams out, the repetitions by a timer.
#include "daemon/virtd/notice_sender.hpp"

#include "core/base/escape.hpp"
#include "daemon/virtd/order_channel.hpp"
#include "platform/clock/clock.hpp"
#include "platform/clock/random.hpp"
#include "platform/log/log.hpp"

namespace duet::virtd {

namespace {

std::uint64_t fresh_sender() {
  std::array<std::uint8_t, sizeof(std::uint64_t)> bytes{};
  fill_random(bytes);
  return ByteReader{bytes}.get_le<std::uint64_t>();
}

}  // namespace

NoticeSender::NoticeSender(Loop& loop, UniqueFd follower, std::vector<Sha256> keys,
                           const fencehost::Permissions& permissions,
                           std::function<void(const fencehost::NoticeToSend&)> transmit)
    : loop_{loop},
      follower_{std::move(follower)},
      notifier_{std::move(keys), permissions, fresh_sender()},
      transmit_{std::move(transmit)},
      wakeup_{loop, [this] { send(); }} {}

Result<void> NoticeSender::start() {
  events_ = DUET_TRY(loop_.watch(follower_.get(), POLLIN, [this](short) { read(); }));
  return {};
}

void NoticeSender::read() {
  for (;;) {
    auto packet = receive_packet(follower_.get(), false);
    if (!packet && packet.error().code == Errc::try_again) break;
    if (!packet || !*packet) {
      log::write(log::Level::warning,
                 "the libvirt event listener exited: nodes are no longer notified when a domain stops");
      return events_.reset();
    }
    const auto reply = fencehost::decode_power_reply((*packet)->bytes);
    const auto* const note = reply ? std::get_if<fencehost::Note>(&*reply) : nullptr;
    if (note != nullptr) log::write(log::Level::warning, escape_line(note->text, 200));
    const auto* const domain = reply ? std::get_if<fencehost::Ended>(&*reply) : nullptr;
    if (domain == nullptr) continue;
    log::write(log::Level::info, escape_line(domain->name, 100) + " " + std::string{xvm::to_string(domain->how)});
    notifier_.ended(boot_now(), *domain);
  }
  send();
}

void NoticeSender::tell_running(const net::IpAddress& to, const fencehost::DomainId& domain, fencehost::LaneId lane,
                                bool cut_off) {
  notifier_.running(boot_now(), to, domain, lane, cut_off);
  send();
}

void NoticeSender::send() {
  for (const fencehost::NoticeToSend& notice : notifier_.take(boot_now())) transmit_(notice);
  if (const auto next = notifier_.next_wakeup()) wakeup_.arm(*next);
}

}  // namespace duet::virtd
