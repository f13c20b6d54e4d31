// SPDX-License-Identifier: Apache-2.0
// See look_alikes.hpp.
#include "core/base/look_alikes.hpp"

#include <algorithm>
#include <array>

namespace duet {

namespace {

struct LookAlike {
  std::string_view character;
  std::string_view meant;
  std::string_view name;
};

constexpr std::array<LookAlike, 13> look_alikes{{
    {"\u00A0", " ", "non-breaking space"},
    {"\u202F", " ", "non-breaking space"},
    {"\u200B", "", "zero-width space"},
    {"\uFEFF", "", "byte order mark"},
    {"\u2018", "'", "curly quote"},
    {"\u2019", "'", "curly quote"},
    {"\u201C", "\"", "curly quote"},
    {"\u201D", "\"", "curly quote"},
    {"\u201E", "\"", "curly quote"},
    {"\u2011", "-", "non-breaking hyphen"},
    {"\u2013", "-", "long dash"},
    {"\u2014", "-", "long dash"},
    {"\u2212", "-", "Unicode minus"},
}};

const LookAlike* look_alike_at(std::string_view text) {
  if (static_cast<unsigned char>(text.front()) < 0x80) return nullptr;  // a line can have megabytes
  const auto* found =
      std::ranges::find_if(look_alikes, [&](const auto& one) { return text.starts_with(one.character); });
  return found == look_alikes.end() ? nullptr : found;
}

template <class Replacement>
std::string with_look_alikes_as(std::string_view text, Replacement replacement) {
  std::string out;
  while (!text.empty()) {
    const LookAlike* found = look_alike_at(text);
    out += found == nullptr ? std::string{text.front()} : replacement(*found);
    text.remove_prefix(found == nullptr ? 1 : found->character.size());
  }
  return out;
}

}  // namespace

std::string name_look_alikes(std::string_view text) {
  return with_look_alikes_as(text, [](const LookAlike& one) { return "<" + std::string{one.name} + ">"; });
}

std::string replace_look_alikes(std::string_view text) {
  return with_look_alikes_as(text, [](const LookAlike& one) { return std::string{one.meant}; });
}

std::string look_alike_remark(std::string_view text, std::size_t line) {
  if (text.starts_with("\uFEFF")) text.remove_prefix(3);  // here it is in its place
  for (std::size_t at = 1; !text.empty() && at <= line; text.remove_prefix(1)) {
    const LookAlike* found = at == line ? look_alike_at(text) : nullptr;
    if (found != nullptr) return "; the line has a " + std::string{found->name};
    if (text.front() == '\n') ++at;
  }
  return {};
}

}  // namespace duet
