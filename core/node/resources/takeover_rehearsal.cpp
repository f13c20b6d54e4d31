// SPDX-License-Identifier: Apache-2.0
// See takeover_rehearsal.hpp. An address for which nobody answers is no fault, because it would be taken over.
#include "core/node/resources/takeover_rehearsal.hpp"

#include <algorithm>
#include <ranges>

#include "core/base/escape.hpp"
#include "core/model/state/readiness.hpp"

namespace duet::node {

namespace {

constexpr Duration round_interval = 20s;
constexpr Duration question_interval = 2s;
constexpr std::size_t addresses_per_question = 4;

bool is_examined(const Primitive& primitive) {
  const auto setting = primitive.meta.find(readiness_name);
  return setting == primitive.meta.end() || parse_bool(setting->second).value_or(true);
}

}  // namespace

void TakeoverRehearsal::poll(const std::vector<UnfencedService>& services, NodeId peer) {
  std::erase_if(troubles_, [&](const auto& item) { return !is_only_on(peer, item.first); });
  if (now() < next_question_) return;  // the node is polled twice a second
  if (queue_.empty() && now() >= next_round_) begin_round(services);
  if (queue_.empty()) queue_.append_range(std::views::keys(troubles_));
  AskForAddresses question;
  for (; !queue_.empty() && question.addresses.size() < addresses_per_question; queue_.pop_front()) {
    if (is_only_on(peer, queue_.front()))
      question.addresses.push_back(floating_address(*config_.primitive(queue_.front())));
  }
  if (question.addresses.empty()) return;
  next_question_ = now() + question_interval;
  question.question = ++question_;
  step_.execute(std::move(question));
}

void TakeoverRehearsal::begin_round(const std::vector<UnfencedService>& services) {
  next_round_ = now() + round_interval;
  for (const UnfencedService& service : services) {
    for (const ObjectId& id : service.addresses) {
      if (is_examined(*config_.primitive(id)) && !std::ranges::contains(service.late_addresses, id))
        queue_.push_back(id);
    }
  }
  std::erase_if(troubles_, [this](const auto& item) { return !std::ranges::contains(queue_, item.first); });
}

bool TakeoverRehearsal::is_only_on(NodeId peer, const ObjectId& address) const {
  const ResourceOnNode* there = state_.find(address, peer);
  return there != nullptr && there->activity == Activity::running && !state_.find(address, self())->may_run;
}

void TakeoverRehearsal::heard(const AddressesHeard& reply) {
  if (reply.question != question_) return;
  for (const AddressHeard& one : reply.addresses) {
    const bool is_stranger =
        one.hearing == Hearing::answered && !hardware_.known().empty() && !hardware_.is_only_peer(one.machines);
    if (one.hearing != Hearing::unsent && !is_stranger) {
      troubles_.erase(one.resource);
      continue;
    }
    const std::string text = "a takeover without fencing would wait: " + one.detail;
    troubles_.insert_or_assign(one.resource,
                               Trouble{escape_line(text, ServiceNote::text_length - 3),  // "..." may follow
                                       troubles_.contains(one.resource)});
  }
}

std::vector<ServiceNote> TakeoverRehearsal::faults() const {
  std::vector<ServiceNote> faults;
  for (const auto& [id, trouble] : troubles_) {
    if (trouble.is_repeated)
      faults.push_back({.resource = id, .text = vouched(trouble.text), .is_doubt = true, .bars_takeover = true});
  }
  return faults;
}

void TakeoverRehearsal::forget() {
  troubles_.clear();
  on_config_changed();
}

/// The delay leaves time for what the change starts or moves.
void TakeoverRehearsal::on_config_changed() {
  queue_.clear();
  next_round_ = next_question_ = now() + question_interval;
}

}  // namespace duet::node
