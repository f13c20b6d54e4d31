// SPDX-License-Identifier: Apache-2.0
// See trackers.hpp.
#include "daemon/execd/scripts/trackers.hpp"

#include <algorithm>

#include "core/base/escape.hpp"
#include "core/base/text.hpp"
#include "daemon/execd/runs/agent_log.hpp"

namespace duet::execd {

namespace {

constexpr std::size_t verdict_reason_max = 240;

/// Readers get the whole verdict.
constexpr const char* stray_line_words = "duet-service-check has printed an error";

unsigned count_in(const Attributes& test, const char* name) {
  return test.contains(name) ? parse_number<unsigned>(test.at(name)).value_or(1) : 1;
}

}  // namespace

TrackerTally::TrackerTally(const Attributes& test, TrackerVerdict earlier)
    : fall_{count_in(test, "fall")}, rise_{count_in(test, "rise")}, verdict_{std::move(earlier)} {}

/// The reasons stay as they first were, because each new one is a write to both nodes' disks.
void TrackerTally::take(const CheckReport& report) {
  using enum TrackerVerdict::Kind;
  const std::string why = report.is_stray ? stray_line_words : escape_line(report.why, verdict_reason_max);
  if (report.verdict == CheckVerdict::impossible) {
    if (verdict_.obstacle.empty()) verdict_.obstacle = why;
    if (verdict_.kind == awaited) verdict_.kind = unknown;
    return;
  }
  verdict_.obstacle.clear();
  const TrackerVerdict::Kind seen = report.verdict == CheckVerdict::passed ? passes : fails;
  const bool is_first = verdict_.kind == awaited || verdict_.kind == unknown;
  if (seen == verdict_.kind) {
    if (verdict_.why == initial_failure) verdict_.why = why;
  } else if (is_first || ++contrary_ >= (seen == passes ? rise_ : fall_)) {
    verdict_ = {seen, seen == fails ? why : ""};
  } else {
    return;
  }
  contrary_ = 0;
}

Trackers::Trackers(Loop& loop, std::string program, std::function<void()> changed)
    : loop_{loop}, program_{std::move(program)}, changed_{std::move(changed)} {}

void Trackers::set(const RunTrackers& order) {
  wanted_ = order.trackers;
  std::erase_if(running_, [this](const auto& item) {
    return !std::ranges::contains(wanted_, item.first, &WantedTracker::settings);
  });
  // Of those that share a test, one with a verdict passes it on.
  std::ranges::stable_partition(wanted_, [](const WantedTracker& one) { return !one.verdict.empty(); });
  for (const WantedTracker& wanted : wanted_) begin(wanted);
  changed_();
}

void Trackers::begin(const WantedTracker& wanted) {
  const auto [item, is_new] =
      running_.try_emplace(wanted.settings, wanted.settings, TrackerVerdict::read(wanted.verdict));
  if (!is_new) return;
  TrackerTally& tally = item->second.tally;
  const auto take = [this, &tally](const CheckReport& report) {
    const std::string before = tally.verdict().text();
    tally.take(report);
    if (tally.verdict().text() == before) return;
    if (report.is_stray) log_with_reason(log::Level::warning, stray_line_words, quotation(report.why));
    changed_();
  };
  item->second.checker.emplace(
      loop_, tracker_job(program_, wanted.settings),
      Checker::Hooks{.killed = [this](UniqueFd process) { reaper_.add(std::move(process)); }, .reported = take});
}

Attributes Trackers::verdicts() const {
  Attributes verdicts;
  for (const WantedTracker& wanted : wanted_) {
    if (std::string text = running_.at(wanted.settings).tally.verdict().text(); !text.empty())
      verdicts[wanted.attribute] = std::move(text);
  }
  return verdicts;
}

}  // namespace duet::execd
