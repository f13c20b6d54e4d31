// SPDX-License-Identifier: Apache-2.0
// Converts Pacemaker's CIB to a Duet configuration, with a note for everything that does not carry over unchanged.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "cli/formats/cib/xml_tree.hpp"

namespace duet::cli {

enum class Fate : std::uint8_t {
  carried_over,
  no_effect,    ///< the item is stored but has no effect, or is omitted because it has none
  unsupported,  ///< the cluster would behave differently without the item
};

struct CibNote {
  Fate fate{};
  std::string text;  ///< one line; begins with the object that it is about
  friend bool operator==(const CibNote&, const CibNote&) = default;
};

struct CibContext {
  ClusterConfig base = {};   ///< gives the ids of its nodes, and the sections that are not read
  std::string scope = {};    ///< the only section to read; empty: all that the root element stands for
  std::int64_t unix_ms = 0;  ///< the current time, for expiring constraints
};

/// What a file that `cluster cib` has written is a copy of.
struct CibOrigin {
  std::string fingerprint;  ///< see cib_fingerprint(); empty if the file has none
  std::string scope;        ///< the section that it covers; empty: all
};

struct Cib {
  ClusterConfig config;
  std::vector<CibNote> notes;
  std::optional<ConfigPosition> commit;  ///< set only if Duet wrote the file
  bool is_partial = false;               ///< only one section was read
  CibOrigin origin = {};

  [[nodiscard]] std::vector<std::string> texts(Fate fate) const;
};

/// `root` is <cib>, <configuration> or one of its sections. The configuration is not validated. Error 65: another
/// element, or more than a configuration can hold.
[[nodiscard]] Outcome<Cib> read_cib(const XmlElement& root, const CibContext& context);

/// Adds a note for each object, and for what a commit of the configuration would refuse or warn of.
void review_cib(Cib& cib);

/// Before Pacemaker 1.1.8 a promotion score was named after an instance: master-ID:NUMBER.
[[nodiscard]] Attributes with_plain_score_names(Attributes attributes);

/// Whether a cluster property is one in which an agent of resource-agents keeps its state.
[[nodiscard]] inline bool is_agents_property(std::string_view name) {
  return name.ends_with("_REPL_INFO") || name.starts_with("hana_");
}

/// The execution date of a saved scheduler input, or else `unix_ms`.
[[nodiscard]] std::int64_t cib_unix_ms(const XmlElement& root, std::int64_t unix_ms);

}  // namespace duet::cli
