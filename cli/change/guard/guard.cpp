// SPDX-License-Identifier: Apache-2.0
// See guard.hpp.
#include "cli/change/guard/guard.hpp"

#include <algorithm>
#include <array>

#include "cli/words/words.hpp"
#include "core/base/format.hpp"

namespace duet::cli {

namespace {

constexpr auto check_names = std::to_array<std::pair<std::string_view, Check>>({{"address", Check::address},
                                                                                {"agent", Check::agent},
                                                                                {"constraint", Check::constraint},
                                                                                {"device", Check::device},
                                                                                {"dlm", Check::dlm},
                                                                                {"last-device", Check::last_device},
                                                                                {"member", Check::member},
                                                                                {"outage", Check::outage},
                                                                                {"parameters", Check::parameters},
                                                                                {"power-state", Check::power_state},
                                                                                {"proof", Check::proof},
                                                                                {"readiness", Check::readiness},
                                                                                {"sbd", Check::sbd},
                                                                                {"service", Check::service},
                                                                                {"side-effect", Check::side_effect},
                                                                                {"stateless", Check::stateless},
                                                                                {"unique", Check::unique},
                                                                                {"values", Check::values}});

constexpr std::size_t others_named = 10;

enum class Ruling : std::uint8_t { drop, warn, override, ask, refuse };

Ruling ruling(const Shell& shell, const Invocation& call, Check check, Weight weight) {
  // A name covers several flaws, and whoever skips one of them must learn of the others that were found.
  if (is_skipped(call, check)) return weight == Weight::flaw ? Ruling::override : Ruling::drop;
  const bool safe = call.has("safe");
  switch (weight) {
    case Weight::warning:
      return Ruling::warn;
    case Weight::side_effect:
      return safe ? Ruling::refuse : Ruling::drop;
    case Weight::move:
      return safe && !call.has("no-strict") ? Ruling::refuse : Ruling::drop;
    case Weight::doubt:
      return safe ? Ruling::refuse : Ruling::warn;
    case Weight::question:
      return shell.yes ? Ruling::drop : Ruling::ask;
    case Weight::outage:
      return shell.force && !safe ? Ruling::override : Ruling::refuse;
    case Weight::flaw:
      return shell.force ? Ruling::override : Ruling::refuse;
    case Weight::veto:
      break;
  }
  return Ruling::refuse;
}

Outcome<void> ask(Shell& shell, const Invocation& call, const Objection& question) {
  if (shell.force) {  // as pcs up to 0.11 used it
    shell.note("Note: --force is taken as --yes here\n");
    return {};
  }
  if (!shell.machine().input_is_terminal) {
    Failure unanswered = question.text;
    unanswered.code = Exit::dangerous;
    unanswered.fix = "add --yes to proceed";
    return failure(std::move(unanswered));
  }
  if (call.has("dry-run")) {
    shell.warn("this needs --yes: " + question.text.what);
    return {};
  }
  shell.note(formatted("{}\nType {} to continue: ", question.text.what, question.answer));
  if (shell.machine().read_line(false) == question.answer) return {};
  return failure({.code = Exit::dangerous, .what = "not confirmed, nothing was done"});
}

/// An error names one flaw, but all outages and all that --safe refuses: one option would let each of those pass.
Failure refusal_for(const Invocation& call, const std::vector<const Objection*>& refused) {
  const auto is_flaw = [](const Objection* one) { return one->weight >= Weight::flaw; };
  if (const auto flaw = std::ranges::find_if(refused, is_flaw); flaw != refused.end()) return (*flaw)->text;
  const Objection& worst = **std::ranges::max_element(refused, {}, &Objection::weight);
  Failure refusal = worst.text;
  refusal.code = Exit::dangerous;
  for (const Objection* other : refused) {
    const bool is_told = other == &worst || (other->weight < Weight::doubt && worst.weight == Weight::outage);
    if (!is_told && refusal.detail.size() < others_named) refusal.detail.push_back("Also: " + other->text.what);
  }
  const char* const way = worst.weight != Weight::outage ? "omit --safe"
                          : call.has("safe")             ? "use --force instead of --safe"
                                                         : "add --force";
  refusal.fix += formatted("{}to proceed anyway, {}", refusal.fix.empty() ? "" : "; ", way);
  return refusal;
}

Outcome<void> decide(Shell& shell, const Invocation& call, const Objections& objections) {
  std::vector<const Objection*> refused;
  std::vector<const Objection*> questions;
  for (const Objection& objection : objections) {
    const Failure& text = objection.text;
    const bool is_forced = objection.weight == Weight::flaw && shell.forced.contains(text.subject);
    switch (is_forced ? Ruling::override : ruling(shell, call, objection.check, objection.weight)) {
      case Ruling::drop:
        break;
      case Ruling::warn:
        shell.warn(text.what, text.fix, text.id);
        break;
      case Ruling::override:
        shell.warn(formatted("{} overrides: {}{}{}", shell.force || is_forced ? "--force" : "--skip-check", text.what,
                             text.why.empty() ? "" : ": ", text.why));
        break;
      case Ruling::ask:
        questions.push_back(&objection);
        break;
      case Ruling::refuse:
        refused.push_back(&objection);
    }
  }
  if (!refused.empty()) return failure(refusal_for(call, refused));
  for (const Objection* question : questions) {
    DUET_TRY(ask(shell, call, *question));
  }
  return {};
}

}  // namespace

Outcome<void> judge(Shell& shell, const Invocation& call, const Objections& objections) {
  if (shell.draft != nullptr) return {};
  auto verdict = decide(shell, call, objections);
  if (verdict || verdict.error().code != Exit::dangerous || !call.has("dry-run") || shell.format != Format::text)
    return verdict;
  if (!shell.held_refusal) shell.held_refusal = std::move(verdict.error());
  return {};
}

bool would_refuse(const Shell& shell, const Invocation& call, Check check, Weight weight) {
  return ruling(shell, call, check, weight) == Ruling::refuse;
}

bool is_skipped(const Invocation& call, Check check) {
  const auto names_it = [&](const auto& option) {
    return option.first == "skip-check" &&
           std::ranges::contains(check_names, std::pair{std::string_view{option.second}, check});
  };
  return (check == Check::proof && call.has("no-proof")) || std::ranges::any_of(call.options, names_it);
}

Outcome<void> need_known_checks(const Invocation& call) {
  for (const auto& [option, value] : call.options) {
    if (option != "skip-check") continue;
    std::vector<std::string> names;
    names.reserve(check_names.size());
    for (const auto& known : check_names) names.emplace_back(known.first);
    if (std::ranges::contains(names, value)) continue;
    const std::string guess = did_you_mean(value, names);
    return usage_failure(formatted("there is no check {}", cited(value)),
                         guess.empty() ? "give --skip-check once for each of: " + join(names, ", ") : guess);
  }
  return {};
}

Outcome<void> confirm(Shell& shell, const Invocation& call, std::string_view what, std::string_view answer) {
  return judge(shell, call,
               {{Check::confirmation, Weight::question, {.what = std::string{what}}, std::string{answer}}});
}

}  // namespace duet::cli
