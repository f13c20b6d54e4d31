// SPDX-License-Identifier: Apache-2.0
// Works out what `cluster cib-push` asks for: the changes made to a copy, on top of what the cluster has now.
#pragma once

#include <string>

#include "cli/change/declared/declared.hpp"

namespace duet::cli {

/// Which lines of its plan a change of the whole configuration asks about.
enum class Asking : std::uint8_t { nothing, deletions, overwrites };

struct Pushed {
  Declared wanted;
  Asking asking = Asking::nothing;
  std::string source = {};  ///< to append to the commit's command; the next push of the file looks for it
};

/// `original`: the file of diff-against, or empty. A file whose original is unknown is taken as by `apply --prune`.
/// Errors: 108 the file's changes cannot be merged with those made since, and as restored_config().
[[nodiscard]] Outcome<Pushed> pushed_config(Shell& shell, const ClusterView& view, const std::string& path,
                                            const std::string& scope, const std::string& original);

}  // namespace duet::cli
