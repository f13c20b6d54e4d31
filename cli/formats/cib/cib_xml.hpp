// SPDX-License-Identifier: Apache-2.0
// The configuration in the XML of Pacemaker's CIB, for people and programs that read that. Pure.
#pragma once

#include <array>
#include <string>
#include <string_view>

#include "cli/formats/config_text.hpp"
#include "core/message/ipc.hpp"

namespace duet::cli {

/// Parts of it, as pcs knows them. With one of them only that element is given.
inline constexpr std::array<std::string_view, 9> cib_scopes{"configuration",    "crm_config",  "nodes",
                                                            "resources",        "constraints", "rsc_defaults",
                                                            "fencing-topology", "op_defaults", "alerts"};

/// `scope`: one of cib_scopes; empty: all of it. `status` is empty: `duet status` has that.
/// `fingerprint` goes into a comment, from which `cib-push` learns what the file is a copy of.
[[nodiscard]] std::string cib_xml(const ClusterView& view, std::string_view scope = {},
                                  Secrets secrets = Secrets::hidden, std::string_view fingerprint = {});

/// Identifies the content of that part of the configuration. Secrets have no influence on it.
[[nodiscard]] std::string cib_fingerprint(ClusterConfig config, std::string_view scope);

/// With Master and Slave, which scripts expect of pcs 0.10.
[[nodiscard]] std::string with_old_role_names(std::string xml);

/// As agents see the CIB of a running Pacemaker: with what they have written, and with the status.
[[nodiscard]] std::string live_cib_xml(ClusterView view);

}  // namespace duet::cli
