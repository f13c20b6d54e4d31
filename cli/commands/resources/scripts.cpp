// SPDX-License-Identifier: Apache-2.0
// resource track, untrack and notify. Each sets or removes meta attributes (core/model/config/scripts.hpp).
#include "core/model/config/scripts.hpp"

#include "cli/change/change.hpp"
#include "cli/commands/handlers.hpp"
#include "cli/commands/resources/resource_create.hpp"
#include "cli/words/arguments.hpp"
#include "cli/words/lookup.hpp"
#include "cli/words/words.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"

namespace duet::cli {

namespace {

/// The meta attributes of the primitive or group that the command names.
Outcome<Attributes> meta_of_script_owner(Shell& shell, const std::string& id) {
  const auto view = DUET_TRY(shell.view());
  const ClusterConfig& config = view->effective;
  DUET_TRY(need(config, id, Wanted::resource));
  if (config.clone_around(id) != nullptr) {
    return usage_failure(formatted("{} is cloned, and can have neither trackers nor notify scripts", id),
                         "put them on the floating address or its group");
  }
  return config.group(id) != nullptr ? config.group(id)->meta : config.primitive(id)->meta;
}

template <class Line>
Outcome<void> need_readable(const Result<Line>& line) {
  if (line) return {};
  return failure({.code = Exit::usage, .what = line.error().what, .why = line.error().why, .fix = line.error().fix});
}

Outcome<Exit> store_script_lines(Shell& shell, const Invocation& call, Attributes meta) {
  const auto view = DUET_TRY(shell.view());
  std::vector<ConfigEdit> edits{UpdateResource{call.args[0], {}, std::move(meta), {}}};
  return submit(shell, call, {.body = std::move(edits), .goal = goal_of(view->effective, call.args[0])});
}

}  // namespace

Outcome<Exit> resource_track(Shell& shell, const Invocation& call) {
  DUET_TRY(meta_of_script_owner(shell, call.args[0]));
  const std::string& name = call.args[1];
  if (name.contains('=')) {
    return usage_failure("the tracker has no name",
                         formatted("duet resource track {} NAME {}", call.args[0], shell_word(name)));
  }
  // An empty value would remove the attribute.
  const auto settings =
      DUET_TRY(parse_attributes(call.args.size() > 2 ? call.args_from(2) : std::vector<std::string>{"weight=0"}));
  DUET_TRY(need_readable(parse_tracker(call.args[0], name, settings)));
  return store_script_lines(shell, call, {{std::string{tracker_prefix} + name, settings_text(settings)}});
}

Outcome<Exit> resource_untrack(Shell& shell, const Invocation& call) {
  const auto meta = DUET_TRY(meta_of_script_owner(shell, call.args[0]));
  Attributes removed;
  for (const std::string& name : call.args_from(1)) {
    if (!meta.contains(std::string{tracker_prefix} + name)) {
      return failure({.code = Exit::not_found,
                      .what = formatted("{} has no tracker {}", call.args[0], cited(name)),
                      .fix = "duet resource config " + call.args[0]});
    }
    removed[std::string{tracker_prefix} + name] = "";
  }
  return store_script_lines(shell, call, std::move(removed));
}

Outcome<Exit> resource_notify(Shell& shell, const Invocation& call) {
  DUET_TRY(meta_of_script_owner(shell, call.args[0]));
  if (call.args.size() == 2 && call.args[1] == "none")
    return store_script_lines(shell, call, {{notify_scripts_name, ""}});
  const auto settings = DUET_TRY(parse_attributes(call.args_from(1)));
  DUET_TRY(need_readable(parse_notify_line(call.args[0], false, settings)));
  return store_script_lines(shell, call, {{notify_scripts_name, settings_text(settings)}});
}

}  // namespace duet::cli
