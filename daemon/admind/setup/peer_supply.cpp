// SPDX-License-Identifier: Apache-2.0
// See peer_supply.hpp.
#include "daemon/admind/setup/peer_supply.hpp"

#include <algorithm>

#include "daemon/admind/commands.hpp"
#include "daemon/admind/common/time_limits.hpp"

namespace duet::admind {
namespace {

/// A machine stays paired after `cluster destroy`, and must not get the secrets back.
Result<bool> shares_cluster(Nodes& nodes, const std::string& peer) {
  for (const FileKind kind : {FileKind::corosync_key, FileKind::corosync_conf}) {
    const auto ours = DUET_TRY(digest_on(nodes, nodes.self(), kind));
    if (ours.empty()) continue;
    const auto theirs = digest_on(nodes, peer, kind);
    if (!theirs && theirs.error().code != Errc::not_found) return std::unexpected{theirs.error()};
    return theirs && *theirs == ours;
  }
  return false;
}

/// Never replaces an existing key, because it is unknown which of the two keys the fence host has.
Result<void> supply_fence_key(Nodes& nodes, Machine& machine, Changes& changes, const std::string& self,
                              const std::string& peer) {
  const auto theirs = DUET_TRY(digest_on(nodes, peer, FileKind::fence_key));
  if (!theirs.empty() || digest_on(nodes, self, FileKind::fence_key) == theirs) return {};
  auto key = DUET_TRY(machine.order(ReadKey{FileKind::fence_key}, file_limit));
  StageChange change;
  change.members = {self, peer};
  change.files.push_back({FileKind::fence_key, std::move(key.content)});
  const auto unchanged = [&] { return digest_on(nodes, self, FileKind::fence_key) == key.sha256; };
  DUET_TRY(changes.carry_out(nodes, std::move(change), unchanged));
  return {};
}

}  // namespace

Result<std::string> digest_on(Nodes& nodes, const std::string& node, FileKind kind) {
  const auto file = DUET_TRY(part_of<FileState>(nodes.ask(node, ReadFile{kind}, question_limit), node));
  return file.sha256;
}

Result<void> supply_secrets(Nodes& nodes, SecretKeeper& secrets, const std::string& peer) {
  const auto ours = digest_on(nodes, nodes.self(), FileKind::agent_secrets);
  const auto theirs = DUET_TRY(digest_on(nodes, peer, FileKind::agent_secrets));
  if (ours == theirs) return {};
  auto offer = DUET_TRY(secrets.offer());
  if (offer.lines.empty() && offer.spare.empty()) return {};
  DUET_TRY(ask_node(nodes, peer, std::move(offer)));
  return {};
}

Result<void> supply_peer(Nodes& nodes, Machine& machine, Changes& changes, SecretKeeper& secrets, bool announce) {
  const auto names = names_or_cluster(nodes, {}, true);
  if (!names && names.error().code == Errc::not_found) return {};
  if (!names) return std::unexpected{names.error()};
  const auto is_self = [&](const std::string& name) { return nodes.is_self(name); };
  const auto self = std::ranges::find_if(*names, is_self);
  const auto peer = std::ranges::find_if_not(*names, is_self);
  if (self == names->end() || peer == names->end()) return {};
  if (!DUET_TRY(shares_cluster(nodes, *peer))) return {};
  if (announce) {
    DUET_TRY(nodes.ask(*peer, AskChange{return_notice}, question_limit));
  }
  DUET_TRY(supply_secrets(nodes, secrets, *peer));
  return supply_fence_key(nodes, machine, changes, *self, *peer);
}

}  // namespace duet::admind
