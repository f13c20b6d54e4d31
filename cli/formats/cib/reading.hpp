// SPDX-License-Identifier: Apache-2.0
// What the readers of the CIB's sections share. Each names the attributes and children that it has read, so that
// anything else gets a note.
#pragma once

#include <initializer_list>
#include <map>
#include <set>

#include "cli/formats/cib/cib.hpp"
#include "cli/words/patterns.hpp"

namespace duet::cli {

class CibReading {
 public:
  using Names = std::initializer_list<std::string_view>;

  CibReading(const XmlElement& root, const CibContext& context);

  /// Whether the CIB was not written by Duet, so that its names and values have Pacemaker's meaning.
  [[nodiscard]] bool is_foreign() const { return !cib.commit && cib.origin.fingerprint.empty(); }
  /// The note begins with the element's name and id.
  void note(Fate fate, const XmlElement& about, std::string_view text);
  /// Notes the other attributes and children as unsupported, besides `id` and `description`. True if there are none.
  bool only(const XmlElement& element, Names attributes, Names children);

  /// The element that the id-ref of `element` names, or `element` itself if it has no id-ref.
  [[nodiscard]] const XmlElement& resolved(const XmlElement& element);
  [[nodiscard]] const XmlElement* with_id(const std::string& id) const;
  /// The name-value pairs of the owner's sets of that kind. The set with the highest score wins, then the first.
  [[nodiscard]] Attributes values(const XmlElement& owner, std::string_view kind);
  // This function and the next two are the steps of values().
  [[nodiscard]] std::vector<const XmlElement*> ranked_sets(const XmlElement& owner, std::string_view kind);
  /// Returns false, and adds a note, if the set has a rule.
  [[nodiscard]] bool is_unconditional(const XmlElement& set);
  void add_values(const XmlElement& set, Attributes& values);
  /// Counts added items; false once there are too many. References and sets can expand a small file enormously.
  [[nodiscard]] bool may_add(std::size_t count = 1);
  /// Like may_add(), but counts the bytes of the values instead of their number.
  [[nodiscard]] bool may_copy(const Attributes& values, std::size_t times = 1);
  [[nodiscard]] bool is_too_large() const;

  Cib cib;
  std::int64_t unix_ms = 0;
  bool is_before_pacemaker_2 = false;
  /// Templates, tags, and the groups and clones of fence devices: what a constraint on them applies to.
  std::map<std::string, std::vector<ObjectId>> stands_for;
  std::map<std::string, std::size_t> constraint_ids;  ///< how often each id has been requested

 private:
  void index(const XmlElement& element);

  std::map<std::string, const XmlElement*> by_id_;
  std::set<std::string> noted_;
  std::size_t added_ = 0;
  std::size_t copied_bytes_ = 0;
};

// Each fills its part of the configuration from the section of that name.
void read_cib_properties(CibReading& reading, const XmlElement& section);
void read_cib_resources(CibReading& reading, const XmlElement& section);
void read_cib_defaults(CibReading& reading, const XmlElement& section, Attributes& defaults);
void read_cib_tags(CibReading& reading, const XmlElement& section);
void read_cib_constraints(CibReading& reading, const XmlElement& section);
void read_cib_location(CibReading& reading, const XmlElement& location);
void add_exclusive_bans(CibReading& reading, const XmlElement& constraints);
void read_cib_levels(CibReading& reading, const XmlElement& section);
void read_cib_alerts(CibReading& reading, const XmlElement& section);
void replace_sbd_plugin(CibReading& reading, const XmlElement& element, FenceDevice& device);
/// Drops the property have-watchdog, but only if an sbd device with disks is configured.
void drop_have_watchdog(CibReading& reading, const XmlElement& section);

/// The resources and fence devices that `id` in the constraint stands for; empty, with a note, if there are none.
[[nodiscard]] std::vector<ObjectId> constrained_by(CibReading& reading, const XmlElement& constraint,
                                                   const std::string& id);
/// `wanted`, or a valid constraint id like it that no other has.
[[nodiscard]] ObjectId cib_constraint_id(CibReading& reading, std::string wanted);
/// Both functions return nullopt, and add a note, if the attribute is not a valid score or role.
[[nodiscard]] std::optional<Score> cib_score(CibReading& reading, const XmlElement& element);
[[nodiscard]] std::optional<ResourceRole> cib_role(CibReading& reading, const XmlElement& element,
                                                   const std::string& attribute);
/// Pacemaker compares the names of nodes without case.
[[nodiscard]] bool is_node_name(const Node& node, std::string_view name);

}  // namespace duet::cli
