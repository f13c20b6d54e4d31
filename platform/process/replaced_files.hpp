// SPDX-License-Identifier: Apache-2.0
// The files that roll-outs have replaced on this node. duet-execd keeps them, and `duet rollout --back` reads them.
// Each is a plain copy with the name NAME.NUMBER.SUCCESSOR, in a directory for root alone.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.hpp"

namespace duet {

inline constexpr std::size_t replaced_versions_max = 5;  ///< of each name

struct ReplacedContent {
  std::string name;       ///< in readiness.conf
  std::string successor;  ///< the digest of the content that took its place
  std::string_view content;
};

struct ReplacedFile {
  std::string name;
  std::uint64_t number = 0;  ///< of the roll-out on this node
  std::string successor;     ///< the beginning of that digest
  std::string path;
};

/// Stores the files of one roll-out durably, and removes the oldest versions. `base` is /var/lib/duet-execd.
[[nodiscard]] Result<void> keep_replaced_files(const std::string& base, const std::vector<ReplacedContent>& files);
/// The newest first. Errors: not_permitted, storage.
[[nodiscard]] Result<std::vector<ReplacedFile>> list_replaced_files(const std::string& base);

}  // namespace duet
