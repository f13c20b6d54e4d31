// SPDX-License-Identifier: Apache-2.0
// Secrets of agents go from node to node over TLS and nowhere else: the configuration, which travels with corosync's
// messages, says only which one it is (replication.md 11).
#include "daemon/admind/commands.hpp"
#include "daemon/admind/setup/peer_supply.hpp"

namespace duet::admind {

void share_secrets(const Tools& tools, const std::vector<std::string>& names) {
  const auto own = digest_on(tools.nodes, tools.nodes.self(), FileKind::agent_secrets);
  if (!own || own->empty()) return;
  for (const std::string& name : names) {
    if (tools.nodes.is_self(name)) continue;
    const auto sent = supply_secrets(tools.nodes, tools.secrets, name);
    if (sent) continue;
    const Error& error = sent.error();
    tools.progress.say({name,
                        "did not receive the agent secrets (" + error.what +
                            (error.why.empty() ? "" : ": " + error.why) + "); it gets them as soon as " +
                            (error.code == Errc::busy ? "its duetd runs" : "it is paired and can be reached"),
                        true});
  }
}

SetupResult keep_secret(const Tools& tools, const KeepSecret& wanted) {
  const auto reference = tools.secrets.keep(tools.client, wanted);
  if (!reference) return failed(reference.error());
  // Those that are known, too: the other node may have been away when they were set.
  if (const auto names = names_or_cluster(tools.nodes, {}, true)) share_secrets(tools, *names);
  return {.error = {}, .more = {}, .text = *reference, .nodes = {}, .hosts = {}};
}

}  // namespace duet::admind
