// SPDX-License-Identifier: Apache-2.0
// See corosync_format.hpp.
#include "core/setup/corosync_format.hpp"

#include <algorithm>
#include <array>

#include "core/base/format.hpp"
#include "core/setup/corosync_conf.hpp"

namespace duet::setup {

namespace {

/// corosync 3 ignores these entries, so they matter only in a file that lacks the required nodelist.
constexpr auto marks_of_corosync_1 = std::to_array<std::string_view>(
    {"compatibility", "service", "aisexec", "amf", "totem.interface.member", "totem.interface.bindnetaddr"});

}  // namespace

Result<void> check_conf_format(const ConfEntry& conf) {
  bool has_option = false;
  const ConfEntry* mark = nullptr;
  visit(conf, [&](std::string_view path, const ConfEntry& entry) {
    has_option = has_option || entry.kind == ConfEntry::Kind::option;
    if (mark == nullptr && std::ranges::contains(marks_of_corosync_1, path)) mark = &entry;
  });
  const std::string fix =
      formatted("if the other node has a good file, run there: duet cluster sync; for a new cluster: {}", init_advice);
  if (!has_option) return fail(Errc::invalid_config, "corosync.conf is empty", "it names no cluster and no node", fix);
  if (mark == nullptr || !find_sections(conf, "nodelist.node").empty()) return {};
  return fail(
      Errc::invalid_config, "corosync.conf is in the format of corosync 1",
      formatted("it has '{}' in line {}, and not the nodelist that corosync 3 requires", mark->name, mark->line), fix);
}

Result<void> check_in_cluster(std::string_view machine, std::optional<std::string_view> text) {
  const std::string what = formatted("{} is not in a cluster", machine);
  if (!text) return fail(Errc::not_found, what, "it has no corosync.conf", init_advice);
  const auto conf = read_conf(*text);
  if (!conf) return {};
  DUET_TRY(check_conf_format(*conf));
  if (!cluster_of(*conf).empty() || nodes_of(*conf).size() > 1) return {};
  return fail(Errc::not_found, what, "its corosync.conf names no other machine",
              formatted("{}; if the file was overwritten, on the other node: duet cluster sync", init_advice));
}

}  // namespace duet::setup
