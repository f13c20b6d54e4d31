// SPDX-License-Identifier: Apache-2.0
// See address_questions.hpp.
#include "core/node/resources/address_questions.hpp"

#include <algorithm>

#include "core/agentapi/address_probes.hpp"
#include "core/base/format.hpp"
#include "core/model/config/stateless.hpp"

namespace duet::node {

namespace {

constexpr Duration silence_counts = 1s;  ///< after the reply
constexpr Duration quick_pause = 250ms;  ///< between questions, while a start may be near
constexpr Duration slow_pause = 900ms;   ///< a split can last for days, and each question is a broadcast
constexpr Duration quick_while_silent = 10s;

/// From a reply to the next question, so that no second has more than probes_per_second. One question may exceed that
/// by itself, and the average then keeps to it unless a start is near.
Duration pause_after(const std::vector<AddressHeard>& asked, bool is_start_near) {
  // After an answer, one more packet asks whether that machine is a proxy.
  const bool was_answered = std::ranges::contains(asked, Hearing::answered, &AddressHeard::hearing);
  const auto packets = static_cast<std::int64_t>(asked.size() * probe_rounds(asked.size())) + (was_answered ? 1 : 0);
  const auto allowed = static_cast<std::int64_t>(probes_per_second);
  if (packets > allowed && !is_start_near) return packets * Duration{1s} / allowed;
  const Duration least = Duration{1s} / std::max<std::int64_t>(allowed / packets, 1);
  return std::max(least, is_start_near ? quick_pause : slow_pause);
}

const char* word_for(const AddressQuestions::Verdict& verdict) {
  if (verdict.hearing == Hearing::answered) return verdict.is_peer ? "peer" : "answered";
  return verdict.hearing == Hearing::silent ? "silent" : "unsent";
}

}  // namespace

FloatingAddress floating_address(const Primitive& primitive) {
  const auto nic = primitive.parameters.find("nic");
  // The agents read eth0:1 as the interface eth0 with a label.
  return {primitive.id, floating_address_of(primitive),
          nic == primitive.parameters.end() ? "" : nic->second.substr(0, nic->second.find(':'))};
}

void AddressQuestions::ask(const std::vector<ObjectId>& addresses, const SurveyResources& units) {
  // A question about the units alone has its own pause, which must not delay one for an address.
  const Instant next = addresses.empty() ? next_question_ + slow_pause : next_question_;
  const Instant due = asked_at_ ? *asked_at_ + question_expires : next;
  if (now() < due) return step_.wake_at(due);
  asked_at_ = now();
  AskForAddresses question{++question_, {}, units};
  for (const ObjectId& id : addresses) question.addresses.push_back(floating_address(*config_.primitive(id)));
  step_.execute(std::move(question));
  step_.wake_at(now() + question_expires);
}

void AddressQuestions::heard(const AddressesHeard& reply) {
  if (reply.question != question_ || !asked_at_) return;
  const bool is_stale = now() > *std::exchange(asked_at_, std::nullopt) + question_expires;
  note_ties(reply.ties);
  bool is_start_near = false;
  for (const AddressHeard& one : reply.addresses) {
    if (one.hearing < Hearing::silent || (is_stale && one.hearing == Hearing::silent)) continue;
    note(one);
    const bool is_recent = now() < heard_.at(one.resource).since + quick_while_silent;
    is_start_near =
        is_start_near || (is_recent && (one.hearing == Hearing::silent || hardware_.is_only_peer(one.machines)));
  }
  next_question_ = reply.addresses.empty() ? now() : now() + pause_after(reply.addresses, is_start_near);
}

void AddressQuestions::note(const AddressHeard& one) {
  Heard& heard = heard_[one.resource];
  const Verdict verdict{one.hearing, one.link, hardware_.is_only_peer(one.machines)};
  // A silence has not lasted while nobody asked.
  if (one.hearing == Hearing::silent && now() > heard.at + question_expires) heard.since = now();
  heard.at = now();
  if (one.hearing == Hearing::answered) heard.answered = now();
  if (one.hearing == Hearing::answered && !verdict.is_peer) heard.stranger = now();
  if (std::exchange(heard.last, verdict).hearing != one.hearing) {
    heard.since = now();
    const std::string what = one.hearing == Hearing::silent ? "nobody answers for its address" : one.detail;
    step_.log(Level::notice, formatted("{}: {}", one.resource, what));  // no agent's words, so none is hidden
  }
  step_.trace(TraceKind::decision,
              {{"rule", "address_heard"}, {"resource", one.resource}, {"what", word_for(verdict)}});
}

AddressQuestions::Verdict AddressQuestions::verdict_on(const ObjectId& address, Terms terms) {
  const auto found = heard_.find(address);
  if (found == heard_.end()) return {};
  const Heard& heard = found->second;
  if (heard.last.hearing != Hearing::silent && !(terms.ignores_peer && heard.last.is_peer)) return heard.last;
  if (now() >= heard.at + silence_counts) return {};
  step_.wake_at(heard.at + silence_counts);
  // A machine that has answered may stall for as long as corosync would wait for it.
  std::optional<Instant> from = terms.ignores_peer ? heard.stranger : heard.answered;
  if (terms.needs_long_silence) from = heard.since;
  return {from && heard.at < *from + view_.transport().gives_up_after ? Hearing::asking : Hearing::silent};
}

bool AddressQuestions::does_peer_answer() const {
  return std::ranges::any_of(heard_, [](const auto& item) { return item.second.last.is_peer; });
}

bool AddressQuestions::is_tied(const ObjectId& unit) const {
  return ties_ && std::ranges::contains(*ties_, unit, &ResourceFault::resource);
}

void AddressQuestions::note_ties(const std::vector<ResourceFault>& ties) {
  for (const ResourceFault& tie : ties) {
    if (!is_tied(tie.resource))
      step_.log(Level::warning, formatted("{}: {}", tie.resource, tie_text(tie.text)));  // it names only units
  }
  ties_ = ties;
}

void AddressQuestions::forget_all() {
  heard_.clear();
  ties_.reset();
}

void AddressQuestions::forget_answers() {
  if (std::erase_if(heard_, [](const auto& one) { return one.second.last.hearing == Hearing::answered; }) > 0) {
    asked_at_.reset();
    next_question_ = {};
  }
  for (auto& [id, heard] : heard_) heard.answered = heard.stranger = std::nullopt;
}

void AddressQuestions::forget_silences() {
  asked_at_.reset();
  next_question_ = {};
  ties_.reset();
  for (auto& [id, heard] : heard_) heard.last = {};
}

}  // namespace duet::node
