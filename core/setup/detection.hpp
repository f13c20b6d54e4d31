// SPDX-License-Identifier: Apache-2.0
// The settings of corosync that decide when a silent node is reported as lost: token, consensus, hold and pings.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "core/setup/corosync_conf.hpp"

namespace duet::setup {

inline constexpr std::uint32_t fast_token = 1000;  ///< ms; `token=fast`

/// Replaces `token=fast` and `token=default` with the values that they stand for.
[[nodiscard]] OptionPairs with_token_profile(OptionPairs totem);

/// The consensus timeout in ms that suits this file's token. corosync's own default, 1.2 times the token, lets many
/// nodes agree on a new membership; the survivor of a pair has no other node to agree with.
[[nodiscard]] std::uint32_t shortest_consensus(const ConfEntry& conf);

/// Like shortest_consensus(), but longer if knet needs time to switch away from a flapping link.
[[nodiscard]] std::uint32_t pair_consensus(const ConfEntry& conf);

/// The consensus timeout in ms that corosync would use with this file.
[[nodiscard]] std::uint32_t effective_consensus(const ConfEntry& conf);

/// The ping options that each link needs with this file's timeouts; empty if knet's defaults are enough.
///
/// knet takes a link down after half a token of silence, and by default needs another half to bring it up again. A long
/// consensus covers that time. With a short one, a node that stalls for half a token would be lost.
[[nodiscard]] OptionPairs pair_pings(const ConfEntry& conf);

/// The links that need pair_pings() and have no ping option at all.
[[nodiscard]] std::vector<unsigned> links_without_pings(const ConfEntry& conf);

/// Sets pair_pings() on each of links_without_pings().
void add_missing_pings(ConfEntry& conf);

/// Link priorities take effect only with link_mode=passive.
[[nodiscard]] bool has_link_priorities(const ConfEntry& conf);

/// Adds the link mode, the consensus, the hold and the pings that the administrator has not chosen.
void tune_new_pair(ConfEntry& conf);

/// update_options() for the totem section, with `token=fast` and `token=default`. Also derives consensus, hold and
/// pings again, unless `totem` names them or they differ from what Duet had derived.
[[nodiscard]] Result<void> update_totem(ConfEntry& conf, const OptionPairs& totem);

/// Whether link_mode=active was set on an existing pair, whose corosync may still use the former mode. The new mode
/// does not count as protection against flaps until update_totem() is given shortest_consensus(), which relies on it.
[[nodiscard]] bool link_mode_is_pending(const ConfEntry& conf);
void record_link_mode(const ConfEntry& before, ConfEntry& conf);

/// Call after a change of the links or their mode. Updates consensus, hold and pings if Duet had derived the consensus.
[[nodiscard]] Result<void> follow_links(const ConfEntry& before, ConfEntry& conf);

struct TimeoutMisfit {
  std::string text;
  std::string fix;
};
/// The timeouts that conflict with each other, whether Duet or the administrator set them.
[[nodiscard]] std::vector<TimeoutMisfit> timeout_misfits(const ConfEntry& conf);

}  // namespace duet::setup
