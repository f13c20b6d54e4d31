// SPDX-License-Identifier: Apache-2.0
// Tags: named lists of resources. A member has the meta attribute "tag.NAME" with its position, so a tag follows its
// members through every format and version, and ends with the last of them.
#pragma once

#include "core/model/config/config.hpp"

namespace duet::cli {

inline constexpr std::string_view tag_prefix = "tag.";
inline constexpr const char* description_name = "description";

using Tags = std::map<std::string, std::vector<ObjectId>>;

[[nodiscard]] Tags tags_of(const ClusterConfig& config);
/// Replaces each tag in `ids` by its members. If a resource and a tag have the same id, the resource wins.
[[nodiscard]] std::vector<std::string> with_tags_expanded(const ClusterConfig& config,
                                                          const std::vector<std::string>& ids);
/// Copies tags, utilization and the description into `asked`. They have their own commands, so a repeated `create` must
/// ignore them.
void keep_notes(const Attributes& now, Attributes& asked);
void set_tag(ClusterConfig& config, const std::string& tag, const std::vector<ObjectId>& members);

}  // namespace duet::cli
