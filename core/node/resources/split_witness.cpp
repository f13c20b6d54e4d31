// SPDX-License-Identifier: Apache-2.0
// See split_witness.hpp.
#include "core/node/resources/split_witness.hpp"

#include <algorithm>

namespace duet::node {

namespace {

constexpr Duration early_interval = 1s;
constexpr Duration later_interval = 5s;
constexpr std::uint64_t early_questions = 30;

}  // namespace

void SplitWitness::ask(const std::vector<FloatingAddress>& addresses) {
  if (addresses.empty()) return;
  if (now() >= next_question_) {
    next_question_ = now() + (answered_ + unanswered_ < early_questions ? early_interval : later_interval);
    step_.execute(AskForAddresses{++question_, addresses, {}, true, hardware_.known()});
  }
  step_.wake_at(next_question_);
}

void SplitWitness::heard(const AddressesHeard& reply) {
  if (reply.question != question_) return;
  ++(std::ranges::contains(reply.addresses, Hearing::answered, &AddressHeard::hearing) ? answered_ : unanswered_);
}

}  // namespace duet::node
