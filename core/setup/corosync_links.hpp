// SPDX-License-Identifier: Apache-2.0
// Links of a corosync.conf: one address of each node and options of their own. Pure.
#pragma once

#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/setup/corosync_conf.hpp"

namespace duet::setup {

/// Address of each node, by its name.
using LinkAddresses = std::vector<std::pair<std::string, std::string>>;

/// The numbers of the links on which a node has an address.
[[nodiscard]] std::set<unsigned> links_of(const ConfEntry& conf);
/// `key` as it is in the file. nullptr: the link does not have that option.
[[nodiscard]] const std::string* find_link_option(const ConfEntry& conf, unsigned number, std::string_view key);
/// An empty value removes the option. Does not look at `linknumber`: which link it is has been decided.
[[nodiscard]] Result<void> set_link_options(ConfEntry& conf, unsigned number, const OptionPairs& options);

/// A link with an address of every node. Its number: `linknumber` of the options, else the lowest free one.
[[nodiscard]] Result<unsigned> add_link(ConfEntry& conf, const LinkAddresses& addresses, const OptionPairs& options);
/// At least one link must be left.
[[nodiscard]] Result<void> remove_links(ConfEntry& conf, const std::vector<unsigned>& numbers);
/// Other addresses for the nodes named, other options; what is not named stays.
[[nodiscard]] Result<void> update_link(ConfEntry& conf, unsigned number, const LinkAddresses& addresses,
                                       const OptionPairs& options);

}  // namespace duet::setup
