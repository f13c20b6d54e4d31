// SPDX-License-Identifier: Apache-2.0
// See reading.hpp.
#include "cli/formats/cib/reading.hpp"

#include <algorithm>

#include "cli/words/words.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/limits.hpp"
#include "core/base/text.hpp"
#include "core/model/config/clone.hpp"
#include "core/model/options/without_effect.hpp"

namespace duet::cli {

namespace {

constexpr std::size_t most_values_and_constraints = 40'000;

}  // namespace

CibReading::CibReading(const XmlElement& root, const CibContext& context)
    : cib{context.base, {}, {}}, unix_ms{cib_unix_ms(root, context.unix_ms)} {
  index(root);
  const std::string& schema = root["validate-with"];
  is_before_pacemaker_2 =
      !schema.empty() && schema != "none" && (schema < "pacemaker-3" || schema.starts_with("transitional"));
}

void CibReading::index(const XmlElement& element) {
  // Skip the elements that repeat the id of the object that they refer to.
  if (element.name == "status" || element.name == "resource_ref" || element.name == "obj_ref") return;
  if (element.attributes.contains("id")) by_id_.emplace(element["id"], &element);
  for (const XmlElement& child : element.children) index(child);
}

void CibReading::note(Fate fate, const XmlElement& about, std::string_view text) {
  if (is_too_large()) return;
  const std::string& id = about["id"];
  std::string line = escape_line(formatted("{}{}{}: {}", about.name, id.empty() ? "" : " ", id, text), 500);
  if (noted_.insert(line).second) cib.notes.push_back({fate, std::move(line)});
}

bool CibReading::only(const XmlElement& element, Names attributes, Names children) {
  bool complete = true;
  for (const auto& [name, value] : element.attributes) {
    if (name == "id" || name == "description" || std::ranges::contains(attributes, name)) continue;
    note(Fate::unsupported, element, formatted("duet does not support {}={}", name, cited(value)));
    complete = false;
  }
  for (const XmlElement& child : element.children) {
    if (std::ranges::contains(children, child.name)) continue;
    note(Fate::unsupported, child, formatted("duet does not support this element in <{}>", element.name));
    complete = false;
  }
  return complete;
}

const XmlElement* CibReading::with_id(const std::string& id) const {
  const auto found = by_id_.find(id);
  return found == by_id_.end() ? nullptr : found->second;
}

const XmlElement& CibReading::resolved(const XmlElement& element) {
  static const XmlElement nothing;
  const XmlElement* target = element.attributes.contains("id-ref") ? with_id(element["id-ref"]) : &element;
  if (target != nullptr) return *target;
  note(Fate::unsupported, element, formatted("id-ref {} names nothing", cited(element["id-ref"])));
  return nothing;
}

std::vector<const XmlElement*> CibReading::ranked_sets(const XmlElement& owner, std::string_view kind) {
  std::vector<const XmlElement*> sets = owner.all(kind);
  for (const XmlElement*& set : sets) set = &resolved(*set);
  const auto rank = [](const XmlElement* set) {
    return std::pair{(*set)["id"] == "cib-bootstrap-options", Score::parse((*set)["score"]).value_or(Score{})};
  };
  std::ranges::stable_sort(sets, [&](const XmlElement* a, const XmlElement* b) { return rank(b) < rank(a); });
  return sets;
}

bool CibReading::is_unconditional(const XmlElement& set) {
  if (set.child("rule").name.empty()) return true;
  const auto is_idle = [&](const XmlElement* pair) {
    const TuningProperty* tuning = tuning_property((*pair)["name"]);
    return tuning != nullptr && tuning->accepts((*pair)["value"]);
  };
  if (set.name == "cluster_property_set" && std::ranges::all_of(set.all("nvpair"), is_idle)) {
    note(Fate::no_effect, set, "its properties have no effect whenever its rule holds; left out");
    return false;
  }
  note(Fate::unsupported, set, "its values depend on a rule, and duet has rules only in location constraints");
  return false;
}

void CibReading::add_values(const XmlElement& set, Attributes& values) {
  if (!may_add(set.children.size())) return;
  only(set, {"score"}, {"nvpair", "rule"});
  for (const XmlElement* written : set.all("nvpair")) {
    const XmlElement& pair = resolved(*written);
    if (!may_copy(pair.attributes)) return;
    const std::string& name = written->attributes.contains("name") ? (*written)["name"] : pair["name"];
    if (pair["value"].empty() || (pair["value"] == "#default" && is_foreign())) {
      note(Fate::no_effect, pair, formatted("{} has no value, and is left out", cited(name)));
    } else if (pair["value"] == "lrm://" && is_foreign()) {
      note(Fate::unsupported, pair, formatted("cibsecret has the value of {}; write it into the file", cited(name)));
    } else if (!values.emplace(name, pair["value"]).second && values[name] != pair["value"]) {
      note(Fate::no_effect, pair, formatted("another value of {} takes precedence", cited(name)));
    }
  }
}

Attributes CibReading::values(const XmlElement& owner, std::string_view kind) {
  Attributes found;
  for (const XmlElement* set : ranked_sets(owner, kind)) {
    if (is_unconditional(*set)) add_values(*set, found);
  }
  return found;
}

bool CibReading::may_add(std::size_t count) {
  added_ += count;
  return !is_too_large();
}

bool CibReading::may_copy(const Attributes& values, std::size_t times) {
  for (const auto& [name, value] : values) copied_bytes_ += name == "id" ? 0 : times * value.size();
  return !is_too_large();
}

bool CibReading::is_too_large() const {
  // The byte limit is doubled because a group's parameters are counted for both the group and its member.
  return std::max(added_, noted_.size()) > most_values_and_constraints || copied_bytes_ > 2 * limits::config_size;
}

std::optional<Score> cib_score(CibReading& reading, const XmlElement& element) {
  if (const auto score = Score::parse(element["score"])) return *score;
  const std::string& text = element["score"];
  reading.note(Fate::unsupported, element, text.empty() ? "it has no score" : cited(text) + " is not a score");
  return std::nullopt;
}

std::optional<ResourceRole> cib_role(CibReading& reading, const XmlElement& element, const std::string& attribute) {
  const std::string& text = element[attribute];
  const auto role = text.empty() ? ResourceRole::started : parse_role(text);
  if (!role) reading.note(Fate::unsupported, element, formatted("duet does not support the role {}", cited(text)));
  return role;
}

bool is_node_name(const Node& node, std::string_view name) {
  return ascii_lower(node.name) == ascii_lower(name);
}

}  // namespace duet::cli
