// SPDX-License-Identifier: Apache-2.0
// Root's consent to roll-outs on this node: the file /etc/duet/consent, with one path on each line. Only root's own
// commands put a path there (docs/internals/adr/0057-consent.md). `etc` is /etc, and `run` is /run/duet.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.hpp"
#include "core/model/config/covered_files.hpp"

namespace duet {

struct Consent {
  bool is_decided = false;  ///< root has given or withdrawn one, so pairing leaves it as it is
  std::vector<std::string> paths = {};
};

/// Without dots, doubled slashes and a slash at the end.
[[nodiscard]] std::string normal_path(const std::string& path);
/// The fixed list, whether these servers are installed or not.
[[nodiscard]] std::vector<std::string> packaged_directories(const std::string& etc);
/// The packaged directories that exist, the other paths of the consent, and the directory of the fence keys.
[[nodiscard]] FilePlaces places_of_consent(const std::string& etc, const std::vector<std::string>& paths);

/// Errors: as read_roots_file(), but not not_found; invalid_config.
[[nodiscard]] Result<Consent> read_consent(const std::string& etc);
/// Error invalid_config: a path cannot be a place.
[[nodiscard]] Result<void> check_consent(const std::string& etc, const std::vector<std::string>& paths);
/// Errors: as check_consent(); storage, not_permitted.
[[nodiscard]] Result<void> write_consent(const std::string& etc, const std::vector<std::string>& paths);
/// Consents to the packaged directories, unless root has decided before. Returns whether it did.
[[nodiscard]] Result<bool> give_first_consent(const std::string& etc);

/// Notes that root has made this pairing code. An earlier note is void.
[[nodiscard]] Result<void> offer_consent(const std::string& run, std::string_view code);
/// give_first_consent(), if root has made the code with that digest, and not long ago.
[[nodiscard]] Result<bool> accept_consent(const std::string& etc, const std::string& run, std::string_view code_sha256);

}  // namespace duet
