// SPDX-License-Identifier: Apache-2.0
// config backup: saves the configuration without losing the last good backup.

#include <algorithm>
#include <filesystem>

#include "cli/commands/configuration/known_config.hpp"
#include "cli/commands/handlers.hpp"
#include "cli/formats/config_json_reader.hpp"
#include "cli/formats/config_text.hpp"
#include "cli/grammar/parse.hpp"
#include "cli/shell/files.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/limits.hpp"
#include "core/model/reports/finding_codes.hpp"
#include "platform/process/read_file.hpp"

namespace duet::cli {

namespace {

constexpr std::size_t backup_size_max = 16 * limits::config_size;  ///< JSON is longer than the stored form

bool has_objects(const ClusterConfig& config) {
  return !config.primitives.empty() || !config.devices.empty() || !config.alerts.empty();
}

Outcome<void> write_backup_file(const std::string& path, std::string_view text) {
  const auto written = write_named_file(path, text);
  if (written) return {};
  return failure({.what = formatted("the configuration cannot be written: {}", written.error().what)});
}

/// Before `text` replaces the file: refuses if that would lose a good backup, or else keeps a copy of it.
Outcome<void> spare_last_backup(const std::string& path, const ClusterConfig& config, const std::string& text) {
  std::error_code unknown;
  if (!std::filesystem::is_regular_file(path, unknown)) return {};
  const std::string target = std::filesystem::canonical(path, unknown);
  const auto old = read_file(target, backup_size_max);
  if (!old) {
    return failure({.what = formatted("'{}' is not replaced, because it cannot be read", escape_line(path, 200)),
                    .why = old.error().what,
                    .fix = "choose another file name"});
  }
  if (*old == text) return {};
  const auto saved = parse_config_json(*old);
  if (!saved || !has_objects(*saved)) return {};
  if (has_objects(config)) return write_backup_file(target + ".duet-previous", *old);
  return failure({.what = formatted("'{}' is not replaced by an empty backup", escape_line(path, 200)),
                  .why = "the cluster has no resources, fence devices or alerts, but that file has",
                  .fix = "if the cluster has lost them: duet config restore FILE; otherwise choose another file name"});
}

}  // namespace

Outcome<Exit> config_backup(Shell& shell, const Invocation& call) {
  auto found = DUET_TRY(view_with_known_config(shell));
  const ClusterView& view = *found;
  const auto damage = std::ranges::find(view.warnings, Code::store_corrupt, &Finding::code);
  if (damage != view.warnings.end()) {
    return failure({.code = Exit::not_running,
                    .what = formatted("the configuration of {} may be incomplete, and is not saved", view.node_name),
                    .why = escape_line(damage->text, 400),
                    .fix = "run the command on the other node; to see what is left here: duet export"});
  }
  if (call.args.empty() && shell.format != Format::text && shell.format != Format::json) {
    return config_show(shell, call);
  }
  const std::string text = backup_json(view.effective);
  if (call.args.empty()) {
    shell.out(text);
  } else {
    const std::string& path = call.args[0];
    DUET_TRY(spare_last_backup(path, view.effective, text));
    DUET_TRY(write_backup_file(path, text));
  }
  if (!has_objects(view.effective)) shell.warn("the backup is empty: there are no resources, fence devices or alerts");
  return Exit::ok;
}

}  // namespace duet::cli
