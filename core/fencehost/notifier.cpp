// SPDX-License-Identifier: Apache-2.0
// One notice for each end, signed once for each key.
#include "core/fencehost/notifier.hpp"

#include <algorithm>

#include "core/base/text.hpp"
#include "core/base/uuid.hpp"

namespace duet::fencehost {

void Notifier::ended(Instant now, const Ended& domain) {
  const auto to = permissions_.sources_of({domain.name, domain.uuid});
  const bool nobody = to && to->empty();
  if (keys_.empty() || nobody || !is_uuid(domain.uuid)) return;
  ++ends_;
  queue(now, {domain.how, domain.name, ascii_lower(domain.uuid), sender_, ++sequence_},
        to.value_or(std::vector<net::IpAddress>{}));
}

void Notifier::running(Instant now, const net::IpAddress& to, const DomainId& domain, LaneId lane, bool cut_off) {
  if (!is_uuid(domain.uuid) || domain.name.size() > xvm::domain_length_max) return;
  queue(now,
        {.domain = domain.name,
         .uuid = ascii_lower(domain.uuid),
         .sender = sender_,
         .sequence = ++sequence_,
         .running_in_lane = lane,
         .cut_off = cut_off},
        {to});
}

void Notifier::queue(Instant now, const xvm::Notice& notice, const std::vector<net::IpAddress>& to) {
  for (const Sha256& key : keys_) {
    waiting_.push_back({{xvm::encode_notice(notice, key), to}, now});
    if (waiting_.size() > waiting_max) waiting_.pop_front();
  }
}

std::vector<NoticeToSend> Notifier::take(Instant now) {
  std::vector<NoticeToSend> out;
  for (Waiting& one : waiting_) {
    if (one.due() > now) continue;
    out.push_back(one.notice);
    ++one.sent;
  }
  std::erase_if(waiting_, [](const Waiting& one) { return one.sent == after.size(); });
  return out;
}

std::optional<Instant> Notifier::next_wakeup() const {
  const auto next = std::min_element(waiting_.begin(), waiting_.end(),
                                     [](const Waiting& a, const Waiting& b) { return a.due() < b.due(); });
  return next == waiting_.end() ? std::nullopt : std::optional{next->due()};
}

}  // namespace duet::fencehost
