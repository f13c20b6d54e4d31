// SPDX-License-Identifier: Apache-2.0
// Rules for a corosync.conf of another machine.
#include "core/setup/corosync_guard.hpp"

#include <algorithm>
#include <array>
#include <set>

#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/setup/corosync_conf.hpp"

namespace duet::setup {

namespace {

/// An option whose value corosync opens, and where that may be. Compared by the last name too: "logfile" also stands in
/// sections for parts of corosync.
struct PathRule {
  std::string_view section;  ///< the option is in or below it
  std::string_view name;
  std::string_view below;  ///< the value begins with this
};

constexpr std::array path_rules{
    PathRule{"logging.", "logfile", "/var/log/"},
    PathRule{"totem.", "keyfile", "/etc/corosync/authkey"},
    PathRule{"system.", "state_dir", "/var/lib/corosync"},
    PathRule{"resources.", "watchdog_device", "/dev/watchdog"},
};

bool begins_with(std::string_view text, std::string_view begin) {
  return text.substr(0, begin.size()) == begin;
}

std::unexpected<Error> refuse(const ConfEntry& entry, std::string why) {
  return fail(Errc::invalid_config,
              formatted("corosync.conf line {}: '{}: {}' is not accepted from another machine", entry.line, entry.name,
                        escape_line(entry.value, 128)),
              std::move(why), "if you need it, add it manually to /etc/corosync/corosync.conf on each node");
}

Result<void> check_option_of_peer(std::string_view path, const ConfEntry& entry) {
  for (const PathRule& rule : path_rules) {
    if (entry.name != rule.name || !begins_with(path, rule.section)) continue;
    const bool off = entry.value.empty() || entry.value == "off";
    if (off || (begins_with(entry.value, rule.below) && entry.value.find("..") == std::string::npos)) continue;
    return refuse(entry, formatted("only paths that begin with {} are allowed", rule.below));
  }
  if (begins_with(path, "quorum.device.heuristics") && begins_with(entry.name, "exec_")) {
    return refuse(entry, "it names a command that would run on this node");
  }
  return {};
}

Result<void> check_nodes(const ConfEntry& conf) {
  const auto nodes = nodes_of(conf);
  const auto wrong = [](std::string why) {
    return fail(Errc::invalid_config, "corosync.conf does not describe a cluster of two nodes", std::move(why));
  };
  if (nodes.empty() || nodes.size() > 2) return wrong(formatted("it has {} nodes", nodes.size()));
  if (find_sections(conf, "nodelist").size() != 1) return wrong("it has more than one nodelist section");
  std::set<std::uint32_t> ids;
  std::set<std::string> names;
  for (const CorosyncNode& node : nodes) {
    if (node.id == 0) return wrong(formatted("node {} has no nodeid", escape_line(node.name, 64)));
    if (node.addresses.empty()) return wrong(formatted("node {} has no address", node.id));
    ids.insert(node.id);
    names.insert(node.name);
  }
  if (ids.size() != nodes.size()) return wrong("both nodes have the same nodeid");
  if (names.size() != nodes.size()) return wrong("both nodes have the same name");
  return {};
}

}  // namespace

Result<void> check_installable(const ConfEntry& conf) {
  Result<void> result;
  visit(conf, [&](std::string_view path, const ConfEntry& entry) {
    if (result && entry.kind == ConfEntry::Kind::option) result = check_option_of_peer(path, entry);
  });
  return result ? check_nodes(conf) : result;
}

}  // namespace duet::setup
