// SPDX-License-Identifier: Apache-2.0
// Tags: named lists of resources. A member has the meta attribute "tag.NAME" with its position, so a tag follows its
// members through every format and version, and ends with the last of them.
#pragma once

#include "core/model/config.hpp"

namespace duet::cli {

inline constexpr std::string_view tag_prefix = "tag.";

using Tags = std::map<std::string, std::vector<ObjectId>>;

[[nodiscard]] Tags tags_of(const ClusterConfig& config);
/// With the members in place of each tag. The id of a resource wins over that of a tag.
[[nodiscard]] std::vector<std::string> with_tags_expanded(const ClusterConfig& config,
                                                          const std::vector<std::string>& ids);
/// Tags and utilization have commands of their own, so they make no difference to a `create` that is repeated.
void keep_notes(const Attributes& now, Attributes& asked);
void set_tag(ClusterConfig& config, const std::string& tag, const std::vector<ObjectId>& members);

}  // namespace duet::cli
