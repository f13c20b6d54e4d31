// SPDX-License-Identifier: Apache-2.0
// Scans the elements of an agent's metadata, for the daemons, which load no XML library. The text is untrusted;
// malformed input raises no error.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace duet {

struct ScannedElement {
  std::string name;
  std::map<std::string, std::string> attributes;
};

/// Each opening tag, in the order of the text. Entities are not replaced.
[[nodiscard]] std::vector<ScannedElement> scan_metadata(std::string_view metadata);

}  // namespace duet
