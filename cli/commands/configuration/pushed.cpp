// SPDX-License-Identifier: Apache-2.0
// See pushed.hpp.
#include "cli/commands/configuration/pushed.hpp"

#include <algorithm>
#include <filesystem>

#include "cli/formats/cib/cib_xml.hpp"
#include "cli/words/lookup.hpp"
#include "core/admin/admin.hpp"
#include "core/admin/merge.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"

namespace duet::cli {

namespace {

/// What the cluster had when the file was saved.
struct PushBase {
  ClusterConfig config;
  std::optional<std::uint64_t> commit = {};  ///< set if the cluster has changed since
  bool was_pushed = false;                   ///< `config` includes the earlier pushes of the same file
};

/// Empty for a pipe, which is never the same file again.
std::string push_source(const ClusterView& view, const std::string& path) {
  std::error_code unknown;
  if (path == "-" || !std::filesystem::is_regular_file(path, unknown)) return {};
  const std::string file = std::filesystem::canonical(path, unknown);
  return formatted(" (from {}:{})", view.node_name, escape_line(file, 300));
}

bool claims_origin(const Cib& file) {
  return !file.origin.fingerprint.empty() || file.commit > ConfigPosition{};
}

/// The fingerprint decides if the file has one: a commit's number says nothing of emergency changes, and another
/// cluster has the same numbers.
Outcome<std::optional<PushBase>> find_push_base(Shell& shell, const ClusterView& view, const Cib& file,
                                                const std::string& source) {
  if (!claims_origin(file)) return std::nullopt;
  const auto is_origin = [&](const ClusterConfig& config, const ConfigPosition& position) {
    const CibOrigin& origin = file.origin;
    return origin.fingerprint.empty() ? file.commit == position
                                      : origin.fingerprint == cib_fingerprint(config, origin.scope);
  };
  if (!file.origin.fingerprint.empty() && is_origin(view.effective, {})) return PushBase{view.effective};
  const auto history = DUET_TRY(shell.history(all_commits));
  const std::vector<HistoryItem>& items = history.items;
  const auto found = std::find_if(items.rbegin(), items.rend(),
                                  [&](const HistoryItem& item) { return is_origin(item.config, item.position); });
  if (found == items.rend()) return std::nullopt;
  PushBase base{found->config, found->position.index};
  // A script may push a file, edit it and push it again. Its second push is about the second edit only.
  for (auto item = found.base(); item != items.end(); ++item) {
    if (source.empty() || !item->command.ends_with(source)) continue;
    base.config = merge_configs(std::prev(item)->config, item->config, std::move(base.config)).config;
    base.was_pushed = true;
  }
  return base;
}

std::optional<Error> flaw_of_change(const ClusterConfig& from, const ClusterConfig& to) {
  const auto edits = edits_between(from, to);
  if (!edits) return edits.error();
  const auto made = apply_edits(from, *edits, true);
  return made || made.error().code == Errc::unchanged ? std::nullopt : std::optional{made.error()};
}

Outcome<ClusterConfig> merged_push(const ClusterConfig& base, const ClusterConfig& file, const ClusterConfig& now) {
  MergedConfig merged = merge_configs(base, file, now);
  for (std::string& conflict : merged.conflicts) conflict = escape_line(conflict, 200);
  if (merged.conflicts.empty()) {
    // Changes to different objects can clash too, such as a new constraint on a deleted resource.
    const auto clash = flaw_of_change(now, merged.config);
    if (!clash || flaw_of_change(base, file)) return std::move(merged.config);  // its own flaws are reported later
    merged.conflicts.push_back(clash->what);
  }
  return failure({.code = Exit::exists,
                  .what = "the push would overwrite what has been changed since the original file was saved",
                  .detail = std::move(merged.conflicts),
                  .fix = "save the CIB again, and repeat your changes"});
}

/// Nobody can tell whether what such a file lacks was deleted from it, or has been added to the cluster since.
Outcome<Pushed> push_without_base(const ClusterConfig& now, Cib file) {
  const Asking asking = claims_origin(file) ? Asking::overwrites : Asking::deletions;
  auto asked = DUET_TRY(completed_config(now, std::move(file.config)));
  std::vector<KeptState> kept = keep_operating_state(now, asked);
  return Pushed{{std::move(asked), std::move(kept)}, asking};
}

}  // namespace

Outcome<Pushed> pushed_config(Shell& shell, const ClusterView& view, const std::string& path, const std::string& scope,
                              const std::string& original) {
  const ClusterConfig& now = view.effective;
  auto file = DUET_TRY(read_config_file(path, config_context(shell, now.nodes), now, scope));
  const std::string source = push_source(view, path);
  const auto as_base = [](ClusterConfig config) { return std::optional{PushBase{std::move(config)}}; };
  const auto found = DUET_TRY(original.empty() ? find_push_base(shell, view, file, source)
                                               : restored_config(shell, now, original).transform(as_base));
  if (!found) return push_without_base(now, std::move(file));
  const PushBase& base = *found;
  const auto mine = DUET_TRY(completed_config(base.config, std::move(file.config)));
  auto merged = DUET_TRY(merged_push(base.config, mine, now));
  if (base.commit && !same_objects(merged, mine)) {
    // Whoever pushes an old copy as it was saved wants to go back. "CIB updated" would tell them that they have.
    const std::string& part = file.origin.scope.empty() ? scope : file.origin.scope;
    if (!base.was_pushed && same_objects(merged, now) &&
        cib_fingerprint(mine, part) == cib_fingerprint(base.config, part)) {
      return failure({.code = Exit::exists,
                      .what = "the push would only undo what has been changed since the file was saved",
                      .why = formatted("the file is an unchanged copy of commit {}", *base.commit),
                      .fix = "to go back to it: duet config restore FILE"});
    }
    shell.note(formatted("Note: the file is a copy of commit {0}; the changes made since are kept (duet diff {0})\n",
                         *base.commit));
  }
  return Pushed{{std::move(merged)}, base.was_pushed ? Asking::deletions : Asking::nothing, source};
}

}  // namespace duet::cli
