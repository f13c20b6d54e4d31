// SPDX-License-Identifier: Apache-2.0
// The language of `cluster setup`, in the spellings of pcs 0.9 and of pcs since 0.10.
#pragma once

#include "cli/grammar/parse.hpp"
#include "core/message/setup.hpp"

namespace duet::cli {

using OptionList = std::vector<std::pair<std::string, std::string>>;

/// What is to be set up. Only the form is judged here; what the options mean, and whether they fit the machines, is
/// judged by duet-admind. Errors: 64 with the form that is right, E26 unless there are two nodes.
[[nodiscard]] Outcome<SetUpCluster> parse_setup(const Invocation& call);

/// `transport`, `compression`, `crypto`, `totem`, `quorum` and their options, as `cluster setup` and `cluster config
/// update` have them; `link` only where `with_links` is said. Fills the options of `into`.
[[nodiscard]] Outcome<void> parse_corosync_words(const std::vector<std::string>& words, bool with_links,
                                                 SetUpCluster& into);

}  // namespace duet::cli
