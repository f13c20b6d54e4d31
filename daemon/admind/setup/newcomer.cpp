// SPDX-License-Identifier: Apache-2.0
// See newcomer.hpp.
#include "daemon/admind/setup/newcomer.hpp"

#include <algorithm>

#include "core/codec/ipc_codec.hpp"
#include "core/setup/replacement.hpp"
#include "daemon/admind/common/time_limits.hpp"
#include "daemon/admind/setup/peer_supply.hpp"

namespace duet::admind {
namespace {

/// Empty if the node's corosync.conf names no cluster, or cannot be read.
std::string cluster_name_on(Nodes& nodes, const std::string& name) {
  const auto file = part_of<FileState>(nodes.ask(name, ReadFile{FileKind::corosync_conf}, question_limit), name);
  if (!file) return {};
  return setup::cluster_of(setup::read_conf(file->content.view()).value_or(setup::ConfEntry{}));
}

enum class Standing : std::uint8_t {
  established,  ///< the node has the key, or corosync.conf and another key: `cluster sync` repairs the other file
  keyless,      ///< a node that has lost its key, or a new machine to which corosync.conf was copied
  newcomer,
};

Result<Standing> standing_of(Nodes& nodes, const std::string& name) {
  const auto key = DUET_TRY(digest_on(nodes, name, FileKind::corosync_key));
  const bool same_key = digest_on(nodes, nodes.self(), FileKind::corosync_key) == key;
  if (!key.empty() && same_key) return Standing::established;
  if (cluster_name_on(nodes, name) != cluster_name_on(nodes, nodes.self())) return Standing::newcomer;
  return key.empty() && !same_key ? Standing::keyless : Standing::established;
}

/// Refuses while the old node may still run. Passes without duetd or a former member, as for a first `cluster sync`.
Result<void> check_predecessor(Nodes& nodes, Standing standing) {
  const Bytes question = encode(IpcRequest{1, GetCluster{}});
  const AskDuetd ask{std::string(question.begin(), question.end())};
  const auto answer = part_of<DuetdAnswer>(nodes.ask(nodes.self(), ask, duetd_limit), nodes.self());
  if (!answer && answer.error().code == Errc::timeout) return std::unexpected{answer.error()};
  if (!answer) return {};
  const auto reply = DUET_TRY(decode_ipc_reply(as_bytes(answer->answer)));
  const auto* view = std::get_if<ClusterView>(&reply.body);
  if (view == nullptr) return {};
  for (const auto& [id, node] : view->state.nodes) {
    if (id == view->self || (standing == Standing::keyless && node.in_corosync)) continue;
    if (node.in_ledger || node.in_corosync) return setup::check_vacant(*view, id);
  }
  return {};
}

}  // namespace

Result<void> admit_newcomer(const Tools& tools, const std::vector<std::string>& names, StageChange& change) {
  const auto is_self = [&](const std::string& name) { return tools.nodes.is_self(name); };
  const auto self = std::ranges::find_if(names, is_self);
  const auto peer = std::ranges::find_if_not(names, is_self);
  const auto known = peer == names.end() ? std::nullopt : tools.memory.find(*peer);
  if (self == names.end() || !known) return {};  // change_files() reports these errors
  const auto standing = DUET_TRY(standing_of(tools.nodes, *peer));
  if (standing == Standing::established) return {};
  DUET_TRY(check_predecessor(tools.nodes, standing));
  change.nodes = {tools.introducer.self(), *known};
  change.nodes.front().name = *self;
  return {};
}

}  // namespace duet::admind
