// SPDX-License-Identifier: Apache-2.0
// What this node has in its places, so that a command can compare the nodes file by file.
#pragma once

#include <string>

#include "core/base/result.hpp"
#include "core/model/config/covered_files.hpp"

namespace duet {

/// `list_path` is that of readiness.conf. Errors: as read_list_and_places().
[[nodiscard]] Result<FileSurvey> survey_files(const std::string& list_path);

/// Whether the content is that of a script or of a compiled program.
[[nodiscard]] bool is_program(std::string_view content);
/// Reads a file that a consent would let the other node replace. Errors: as read_without_links(); not_permitted also
/// for a program, and for a file with a second hard link.
[[nodiscard]] Result<std::string> read_plain_file(const std::string& path);

}  // namespace duet
