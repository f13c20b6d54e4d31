// SPDX-License-Identifier: Apache-2.0
// `-f FILE`: a configuration in a file instead of a cluster. The file is what `duet config --output-format=json` prints
// (schema duet.config/2), or a CIB.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "cli/formats/cib/cib.hpp"
#include "cli/formats/config_json_reader.hpp"
#include "cli/shell/shell.hpp"
#include "core/model/config/config.hpp"

namespace duet::cli {

/// `path` may be "-". Error 1: it cannot be read, or is too large.
[[nodiscard]] Outcome<std::string> text_of_file(const std::string& path);
/// Names the file in an error about its content.
[[nodiscard]] std::unexpected<Failure> in_file(const std::string& path, Failure what);

/// `path` may be "-". Errors: 1 it cannot be read, 65 see parse_xml().
[[nodiscard]] Outcome<XmlElement> read_xml_file(const std::string& path);

/// A file in either format, as a Cib: only its `commit` is particular to XML. Errors: 1 it cannot be read, 65 as above,
/// or a CIB with something that cannot be carried over. `base` and `scope` as in CibContext.
[[nodiscard]] Outcome<Cib> read_config_file(const std::string& path, const ConfigContext& context,
                                            const ClusterConfig& base = {}, const std::string& scope = {});
/// The same for a file whose text has been read.
[[nodiscard]] Outcome<Cib> parse_config_file(const std::string& path, std::string_view text,
                                             const ConfigContext& context, const ClusterConfig& base,
                                             const std::string& scope = {});

/// Answers as duetd would that has this configuration and has just begun: nothing runs. A change is written to the file
/// in its format before it is answered. With `may_create`, a missing file is an empty CIB, as in pcs. Errors: 1 the
/// file cannot be read or written, 65 as above, 64 what needs a cluster.
[[nodiscard]] Outcome<std::unique_ptr<Connection>> file_connection(const std::string& path,
                                                                   const ConfigContext& context, bool may_create);

/// The same for a file whose text has been read.
[[nodiscard]] Outcome<std::unique_ptr<Connection>> file_connection(const std::string& path, std::string_view text,
                                                                   const ConfigContext& context);

/// Answers with that view, and takes no changes.
[[nodiscard]] std::unique_ptr<Connection> fixed_connection(ClusterView view);

}  // namespace duet::cli
