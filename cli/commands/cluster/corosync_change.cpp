// SPDX-License-Identifier: Apache-2.0
// Changing corosync.conf: load, edit, into force on both nodes.
#include "cli/commands/cluster/corosync_change.hpp"

#include <fmt/core.h>

#include "cli/change/change.hpp"
#include "cli/change/foundations.hpp"
#include "cli/commands/cluster/administer.hpp"
#include "cli/render/corosync_text.hpp"
#include "cli/shell/files.hpp"
#include "core/base/digest.hpp"
#include "core/model/dlm.hpp"
#include "core/setup/corosync_format.hpp"
#include "core/setup/corosync_reload.hpp"

namespace duet::cli {

namespace {

std::vector<std::string> first_link_addresses(const setup::ConfEntry& conf) {
  std::vector<std::string> addresses;
  for (const setup::CorosyncNode& node : setup::nodes_of(conf)) {
    if (!node.addresses.empty()) addresses.push_back(node.addresses.begin()->second);
  }
  return addresses;
}

/// Refuses a change of corosync.conf that the lock manager DLM cannot follow. The check needs a running duetd.
Outcome<void> check_dlm_follows(Shell& shell, const Invocation& call, const setup::ConfEntry& before,
                                const setup::ConfEntry& after) {
  const bool renames = setup::cluster_name_of(before) != setup::cluster_name_of(after);
  const bool moves = first_link_addresses(before) != first_link_addresses(after);
  if ((!renames && !moves) || call.has("corosync_conf") || shell.force) return {};
  const auto view = shell.view();
  const Primitive* dlm = view ? dlm_resource((*view)->effective) : nullptr;
  if (dlm == nullptr) return {};
  if (renames) {
    return failure({.code = Exit::dangerous,
                    .what = fmt::format("the storage that uses {} would not start under a new cluster name", dlm->id),
                    .why = "GFS2 and shared volume groups keep the cluster's name on their disks",
                    .fix = "change the name there too, as tunegfs2(8) and lvmlockd(8) describe, and add --force"});
  }
  for (const Node& node : (*view)->effective.nodes) {
    if (!boot_with_dlm((*view)->effective, (*view)->state, node.id)) continue;
    return failure({.code = Exit::dangerous,
                    .what = fmt::format("{} on {} uses the addresses of the first link", dlm->id, node.name),
                    .why = "a running DLM keeps the old addresses, and its locks hang when they are removed",
                    .fix = fmt::format("'duet resource disable {} --wait' first, and enable it afterwards", dlm->id)});
  }
  return {};
}

}  // namespace

Outcome<LoadedConf> load_conf(Shell& shell, const Invocation& call) {
  const auto file = call.value("corosync_conf");
  auto text = file ? read_small_file(*file) : shell.machine().corosync_conf();
  if (!text) return tl::unexpected(text.error());
  auto tree = setup::read_conf(*text);
  if (const auto usable = tree ? setup::check_conf_format(*tree) : tl::unexpected{tree.error()}; !usable) {
    Failure what = to_failure(usable.error());
    what.code = Exit::data;
    return failure(std::move(what));
  }
  std::string digest = to_hex(sha256(as_bytes(*text)));
  return LoadedConf{std::move(*text), std::move(digest), std::move(*tree)};
}

Outcome<Exit> change_conf(Shell& shell, const Invocation& call,
                          const std::function<Result<void>(setup::ConfEntry&)>& edit) {
  auto conf = load_conf(shell, call);
  if (!conf) return tl::unexpected(conf.error());
  setup::ConfEntry changed = conf->tree;
  setup::drop_spare_link(changed);
  if (auto done = edit(changed); !done && done.error().code != Errc::unchanged)
    return failure(to_failure(done.error()));
  if (changed == conf->tree) return unchanged(shell);
  if (auto good = setup::check_startable(changed); !good) return failure(to_failure(good.error()));
  if (auto good = check_link_addresses(shell, call, conf->tree, changed); !good) return tl::unexpected(good.error());
  if (auto good = check_dlm_follows(shell, call, conf->tree, changed); !good) return tl::unexpected(good.error());
  auto text = setup::write_conf(changed);
  if (!text) return failure(to_failure(text.error()));
  if (call.has("dry-run")) return only_shown(shell, changed_lines(conf->text, *text));
  if (const auto file = call.value("corosync_conf")) {
    auto written = write_named_file(*file, *text);
    return written ? Outcome<Exit>{Exit::ok} : failure(to_failure(written.error()));
  }
  return carry_out(shell, ChangeCorosync{.conf = std::move(*text), .based_on = std::move(conf->digest)});
}

}  // namespace duet::cli
