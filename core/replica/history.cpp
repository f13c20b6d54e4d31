// SPDX-License-Identifier: Apache-2.0
// See history.hpp.
#include "core/replica/history.hpp"

#include <algorithm>

#include "core/base/limits.hpp"
#include "core/codec/config_codec.hpp"

namespace duet {

HistoryReply history_page(std::span<const PackedEntry> entries, const GetHistory& wanted) {
  HistoryReply page;
  std::size_t size = 0;
  for (auto next = entries.rbegin(); next != entries.rend() && page.items.size() < wanted.count; ++next) {
    if (wanted.before != 0 && next->head.position.index >= wanted.before) continue;
    size += wanted.brief ? 0 : next->whole.size();
    page.more = size > limits::history_page && !page.items.empty();
    if (page.more) break;
    auto entry = wanted.brief ? Result<ConfigEntry>{next->head} : decode_entry(next->whole);
    if (!entry) break;
    page.items.push_back(
        {entry->position, entry->hash, entry->author, entry->command, entry->unix_ms, std::move(entry->config)});
  }
  std::ranges::reverse(page.items);
  return page;
}

}  // namespace duet
