// SPDX-License-Identifier: Apache-2.0
// Changing corosync.conf: load, edit, into force on both nodes.
#include "cli/commands/cluster/corosync_change.hpp"

#include "cli/change/change.hpp"
#include "cli/change/checks/dlm_check.hpp"
#include "cli/change/checks/foundations.hpp"
#include "cli/commands/cluster/administer.hpp"
#include "cli/render/corosync_text.hpp"
#include "cli/shell/files.hpp"
#include "core/base/digest.hpp"
#include "core/base/text.hpp"
#include "core/setup/corosync_format.hpp"
#include "core/setup/corosync_reload.hpp"

namespace duet::cli {

Outcome<LoadedConf> load_conf(Shell& shell, const Invocation& call) {
  const auto file = call.value("corosync_conf");
  auto text = DUET_TRY(file ? read_small_file(*file) : shell.machine().corosync_conf());
  auto tree = setup::read_conf(text);
  if (const auto usable = tree ? setup::check_conf_format(*tree) : std::unexpected{tree.error()}; !usable) {
    Failure what = to_failure(usable.error());
    what.code = Exit::data;
    return failure(std::move(what));
  }
  if (const auto member = setup::check_in_cluster("this node", text); !member && !file) {
    return failure(to_failure(member.error()));
  }
  std::string digest = to_hex(sha256(as_bytes(text)));
  return LoadedConf{std::move(text), std::move(digest), std::move(*tree)};
}

Outcome<Exit> change_conf(Shell& shell, const Invocation& call,
                          const std::function<Result<void>(setup::ConfEntry&)>& edit) {
  auto conf = DUET_TRY(load_conf(shell, call));
  setup::ConfEntry changed = conf.tree;
  setup::drop_spare_link(changed);
  if (auto done = edit(changed); !done && done.error().code != Errc::unchanged)
    return failure(to_failure(done.error()));
  if (changed == conf.tree) return unchanged(shell);
  if (auto good = setup::check_startable(changed); !good) return failure(to_failure(good.error()));
  Objections found = check_link_addresses(shell, call, conf.tree, changed);
  found.add(check_dlm_follows(shell, call, conf.tree, changed));
  DUET_TRY(judge(shell, call, found));
  auto text = setup::write_conf(changed);
  if (!text) return failure(to_failure(text.error()));
  if (call.has("dry-run")) return only_shown(shell, changed_lines(conf.text, *text));
  if (const auto file = call.value("corosync_conf")) {
    auto written = write_named_file(*file, *text);
    return written ? Outcome<Exit>{Exit::ok} : failure(to_failure(written.error()));
  }
  return carry_out(shell, ChangeCorosync{.conf = std::move(*text), .based_on = std::move(conf.digest)});
}

}  // namespace duet::cli
