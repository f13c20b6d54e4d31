// SPDX-License-Identifier: Apache-2.0
// See reader_check.hpp.
#include "tests/sim/reader_check.hpp"

#include "core/base/invariant.hpp"
#include "core/message/sentences.hpp"

namespace duet::sim {

namespace {

constexpr std::string_view agent_password = "pw0mark";
constexpr std::uint64_t view_judged_every = 61;  // steps; a view costs as much as many of them

void refuse_text(const char* fault, const std::string& text) {
  invariant_failed(formatted("{}: {}", fault, text).c_str(), __FILE__, __LINE__);
}

void judge_public_text(const std::string& shown) {
  if (shown.contains(agent_password)) refuse_text("readers get an agent's words", shown);
}

void judge_sentence(const Sentence& text) {
  if (!text.is_attributed()) refuse_text("nobody has said whose words these are", text);
  judge_public_text(std::string{text.public_form()});
}

/// Unlike a line of the log, it repeats no value or error of a command.
void judge_report(const Sentence& text) {
  judge_sentence(text);
  if (text.public_form() != text && !text.contains(agent_password))
    refuse_text("readers miss words, but no agent is quoted", text);
}

}  // namespace

Sentence agent_complaint() {
  return quotation(formatted("no login with {}", agent_password));
}

void ReaderCheck::after_step(const NodeCore& core, Instant now, WallTime wall) {
  for (ClusterEvent& event : core.events(last_event_)) {
    last_event_ = event.number;
    for_each_sentence(event, judge_report);
  }
  if (++steps_ % view_judged_every != 0) return;
  ClusterView view = core.view(now, wall);
  for_each_sentence(view, judge_report);
}

void ReaderCheck::judge(const LogLine& line) {
  judge_public_text(line.text.substr(0, line.text.size() - line.rest.size()));
  judge_sentence(line.rest);
}

}  // namespace duet::sim
