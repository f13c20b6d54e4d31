// SPDX-License-Identifier: Apache-2.0
// Edits of the configuration, one function per request, and what they would lead to. Pure.
#pragma once

#include <string>
#include <vector>

#include "core/base/result.hpp"
#include "core/message/admin.hpp"
#include "core/model/state/state.hpp"

namespace duet {

/// The configuration after one edit. Errors: not_found, exists (with the difference), unchanged (asked for is what is),
/// dangerous (needs `confirmed`, the administrator's --yes), invalid_argument (the result would have an error that was
/// not there before). Each says what, why and how to mend it, in the words of messages.md.
[[nodiscard]] Result<ClusterConfig> apply_edit(const ClusterConfig& config, const ConfigEdit& edit,
                                               bool confirmed = false);

/// All or nothing, in order. `unchanged` only if every edit is.
[[nodiscard]] Result<ClusterConfig> apply_edits(const ClusterConfig& config, const std::vector<ConfigEdit>& edits,
                                                bool confirmed = false);

/// The configuration after a request with edits. With a verdict on what is `unconfirmed` there may be none, and
/// `take_back` looks at no edits at all. Errors: as above; not_found if nothing waits for a verdict.
[[nodiscard]] Result<ClusterConfig> changed_by(const AdminRequest& request, const ClusterConfig& config,
                                               const std::optional<Unconfirmed>& unconfirmed);

/// What a change on trial falls back to once `edits`, which are no part of it, have been made to `config`. They stay,
/// except those that cannot do without the change.
[[nodiscard]] ClusterConfig fallback_after(ClusterConfig fallback, const ClusterConfig& config,
                                           std::vector<ConfigEdit> edits);

/// Edits that make `to` of `from`; none if they are the same. Only what differs is touched: what runs and stays is not
/// disturbed, and keeps its place in the order of creation. Errors: another cluster (name, nodes), or `to` is something
/// that no edits lead to (an id twice, an option without a value).
[[nodiscard]] Result<std::vector<ConfigEdit>> edits_between(const ClusterConfig& from, const ClusterConfig& to);

/// Edits that take back the temporary stops of these resources (core/model/config/temporary_stop.hpp). A target-role
/// that somebody has set since is left in place.
[[nodiscard]] std::vector<ConfigEdit> end_of_temporary_stops(const ClusterConfig& config,
                                                             const std::vector<ObjectId>& ids);

/// Equal but for the order in which objects were created.
[[nodiscard]] bool same_objects(const ClusterConfig& a, const ClusterConfig& b);

/// The state right after `after` is committed: a resource with another agent or other parameters is to be restarted.
[[nodiscard]] ClusterState state_after_commit(const ClusterConfig& before, const ClusterConfig& after,
                                              ClusterState state);

/// What keeps the resource from the target now: the move would take place when that ends, and nobody expects it any
/// more. Colocated resources do not count, because they may be moved next.
[[nodiscard]] std::optional<Error> move_obstacle(const ClusterConfig& config, const ClusterState& state,
                                                 const MoveResource& move, bool quorate);

/// Why the move of a running resource would not end with it, and all that is tied to it, on the target.
[[nodiscard]] std::optional<Error> move_in_vain(const ClusterConfig& config, const ClusterState& state,
                                                const MoveResource& move, bool quorate);

/// Why a clone cannot be changed like this while its instances run.
[[nodiscard]] std::optional<Error> clone_obstacle(const ClusterConfig& before, const ClusterState& state,
                                                  const ClusterConfig& after);

}  // namespace duet
