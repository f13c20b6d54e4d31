// SPDX-License-Identifier: Apache-2.0
// The sentences of causes; see move_record.hpp.
#include "core/model/reports/move_record.hpp"

#include <algorithm>

#include "core/base/escape.hpp"
#include "core/base/format.hpp"

namespace duet {

namespace {

std::string clause_of(const CauseFact& fact) {
  using enum CauseFact::Kind;
  std::string words = fact.words;
  if (fact.kind != command) words.insert(std::min<std::size_t>(fact.quotation_at, words.size()), fact.quotation);
  switch (fact.kind) {
    case lost:
      return fact.node + " was lost";
    case node_end:
    case disabled:
      break;
    case then:
      return "then " + words;
    case failed:
      return formatted("{} on {}: {}", fact.resource, fact.node, words);
    case mute:
      return formatted("the check of {} failed on {}", fact.resource, fact.node);
    case hung:
      return formatted("{} did not answer on {}: clients waited, and it accepted none", fact.resource, fact.node);
    case found_stopped:
      return formatted("{} was found stopped on {}", fact.resource, fact.node);
    case stopped:
      return formatted("{} stopped on {}", fact.resource, fact.node);
    case cluster_down:
      return "the cluster was down, and had not stopped its services";
    case rule:
      return fact.resource.empty() ? words : formatted("{}: {}", fact.resource, words);
    case command:
      return formatted("after '{}' by {}", fact.quotation, words);
    case just_before:
      return formatted("just before, {}{}: {}", fact.resource.empty() ? "" : fact.resource + " on ", fact.node, words);
  }
  return words;
}

/// Takes the result from `room`.
std::string cut_to_room(std::string_view text, std::size_t& room) {
  std::string cut = escape_line(text, std::min(room, MoveReason::text_length - 3));  // "..." may follow
  room -= std::min(room, cut.size());
  return cut;
}

std::vector<CauseFact> facts_of(const MoveReason& reason) {
  if (!reason.facts.empty()) return reason.facts;
  return {{.kind = CauseFact::Kind::rule, .quotation = reason.text}};
}

}  // namespace

CauseFact CauseFact::quoting(std::size_t at, std::size_t length) && {
  if (at >= words.size()) return std::move(*this);
  quotation = words.substr(at, length);
  quotation_at = static_cast<std::uint32_t>(at);
  words.erase(at, length);
  return std::move(*this);
}

CauseFact CauseFact::quoting_marked() && {
  const std::size_t first = words.find('"');
  if (first == std::string::npos) return std::move(*this);
  std::size_t last = words.rfind('"');
  if (words.find("...", last) != std::string::npos) last = first;  // the closing mark was cut off
  return std::move(*this).quoting(first + 1, last == first ? std::string::npos : last - first - 1);
}

MoveReason MoveReason::of(MoveCause cause, std::vector<CauseFact> facts) {
  MoveReason reason{cause, ""};
  std::size_t room = 2 * text_length;  // a reader's sentence lacks the quotations, and so reaches further
  for (CauseFact& fact : facts) {
    if (room == 0 || reason.facts.size() == facts_max) break;
    fact.words = cut_to_room(fact.words, room);
    fact.quotation = cut_to_room(fact.quotation, room);
    if (!reason.text.empty()) reason.text += fact.kind == CauseFact::Kind::command ? ", " : "; ";
    reason.text += clause_of(fact);
    reason.facts.push_back(std::move(fact));
  }
  reason.text = escape_line(reason.text, text_length - 3);
  return reason;
}

MoveReason MoveReason::followed_by(const std::vector<CauseFact>& more) const {
  std::vector<CauseFact> all = facts_of(*this);
  all.append_range(more);
  return of(cause, std::move(all));
}

bool MoveReason::has(CauseFact::Kind kind) const {
  return std::ranges::contains(facts, kind, &CauseFact::kind);
}

MoveReason retold(const MoveReason& reason, const Quoting& quoting) {
  std::vector<CauseFact> facts = facts_of(reason);
  for (CauseFact& fact : facts) {
    if (fact.quotation.empty()) continue;
    fact.quotation = (fact.kind == CauseFact::Kind::command ? quoting.of_command : quoting.of_program)(fact.quotation);
  }
  return MoveReason::of(reason.cause, std::move(facts));
}

}  // namespace duet
