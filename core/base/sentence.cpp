// SPDX-License-Identifier: Apache-2.0
// See sentence.hpp.
#include "core/base/sentence.hpp"

#include <algorithm>
#include <functional>

#include "core/base/escape.hpp"

namespace duet {

namespace {

std::string with_each_replaced(std::string text, std::string_view part, std::string_view by) {
  for (std::size_t at = text.find(part); at != std::string::npos; at = text.find(part, at + by.size()))
    text.replace(at, part.size(), by);
  return text;
}

}  // namespace

std::string Sentence::for_readers(std::string_view mark) const {
  if (!is_attributed()) return std::string{hidden_as_unattributed};
  return with_each_replaced(std::string{public_form()}, gap, mark);
}

Sentence Sentence::escaped(std::size_t limit) const {
  return reworded([limit](const std::string& text) { return escape_line(text, limit); });
}

void Sentence::append_sentence(const Sentence& more) {
  if (is_attributed() && more.is_attributed()) {
    public_ = std::string{public_form()}.append(more.public_form());
  } else {
    public_.reset();
  }
  append(more);
}

Sentence vouched(std::string_view text) {
  return {std::string{text}, std::string{text}};
}

Sentence quotation(std::string_view text) {
  return {std::string{text}, std::string{Sentence::gap}};
}

Sentence vouched_around(std::string_view text, std::vector<Sentence> parts) {
  std::erase_if(parts, [text](const Sentence& part) { return part.empty() || !text.contains(part); });
  if (!std::ranges::all_of(parts, &Sentence::is_attributed)) return std::string{text};
  // The longest first, because it may contain another.
  std::ranges::stable_sort(parts, std::greater{}, [](const Sentence& part) { return part.size(); });
  std::string shown{text};
  for (const Sentence& part : parts) shown = with_each_replaced(std::move(shown), part, part.public_form());
  return {std::string{text}, std::move(shown)};
}

}  // namespace duet
