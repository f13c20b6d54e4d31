// SPDX-License-Identifier: Apache-2.0
// See others_work.hpp.
#include "cli/change/declared/others_work.hpp"

#include <algorithm>

#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/model/state/readiness.hpp"

namespace duet::cli {

namespace {

void keep_ready_files(const ClusterConfig& now, ClusterConfig& file, std::vector<KeptState>& kept) {
  for (Primitive& item : file.primitives) {
    const Primitive* old = now.primitive(item.id);
    // The agent decides which files the names stand for.
    if (old == nullptr || old->agent != item.agent) continue;
    const auto names = old->meta.find(ready_files_name);
    if (names == old->meta.end() || !item.meta.insert(*names).second) continue;
    kept.push_back({formatted("{}={} of {}", ready_files_name, names->second, item.id),
                    formatted("duet resource meta {} {}=", item.id, ready_files_name)});
  }
}

void warn_of_uncompared_files(Shell& shell, const Primitive& old, const Primitive& asked) {
  const auto listed = old.meta.find(ready_files_name);
  if (listed == old.meta.end()) return;
  std::vector<std::string> names = listed_names(listed->second);
  std::erase_if(names, [&](const std::string& name) { return names_file(asked.meta, name); });
  if (names.empty()) return;
  std::string text =
      escape_line(formatted("the nodes no longer compare these files of {}: {}", old.id, join(names, ", ")));
  shell.warn(text, formatted("unless you mean that, add them to its {} in the file", ready_files_name));
  shell.remarks.push_back(std::move(text));  // for a program that shows only the result in JSON
}

}  // namespace

std::vector<KeptState> keep_others_work(const ClusterConfig& now, ClusterConfig& file) {
  std::vector<KeptState> kept = keep_operating_state(now, file);
  keep_ready_files(now, file, kept);
  return kept;
}

void tell_of_others_work(Shell& shell, const ClusterConfig& now, const ClusterConfig& asked) {
  const std::vector<KeptState> before = state_carried_to(now, asked);
  const std::vector<KeptState> after = operating_state_of(asked);
  for (const KeptState& state : before) {
    if (!std::ranges::contains(after, state.end, &KeptState::end))
      shell.remark(escape_line("the file ends " + state.what));
  }
  for (const KeptState& state : after) {
    if (!std::ranges::contains(before, state.what, &KeptState::what))
      shell.remark(escape_line(formatted("the file sets {} (to end it: {})", state.what, state.end)));
  }
  for (const Primitive& item : asked.primitives) {
    if (const Primitive* old = now.primitive(item.id)) warn_of_uncompared_files(shell, *old, item);
  }
}

}  // namespace duet::cli
