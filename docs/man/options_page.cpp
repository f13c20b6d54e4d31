// SPDX-License-Identifier: Apache-2.0
// Writes the source of duet-options(7) from the tables that the program itself reads, so that the page cannot lag. Runs
// at build time only.

#include <cstdio>
#include <print>
#include <span>
#include <string>
#include <string_view>

#include "core/base/format.hpp"
#include "core/model/options/meta_options.hpp"
#include "core/model/options/option_tables.hpp"
#include "core/model/options/options.hpp"

namespace {

/// Text for scdoc, in which '_' and '*' are marks.
std::string plain(std::string_view text) {
  std::string out;
  for (const char c : text) {
    if (c == '_' || c == '*' || c == '\\') out += '\\';
    out += c;
  }
  return out;
}

void item(std::string_view name, std::string_view also, std::string_view allowed, std::string_view usual,
          std::string_view help) {
  const std::string second = also.empty() ? "" : duet::formatted(", *{}*", plain(also));
  std::print("*{}*{}\n\t{}.++\nAllowed: {}.", plain(name), second, plain(help), plain(allowed));
  if (!usual.empty()) std::print(" Default: {}.", plain(usual));
  std::print("\n\n");
}

void table(std::string_view title, std::string_view text, std::span<const duet::AttributeInfo> rows) {
  std::print("# {}\n\n{}\n\n", title, text);
  for (const auto& row : rows) item(row.name, "", duet::allowed_form(row.kind), row.default_value, row.help);
}

void table(std::string_view title, std::string_view text, duet::MetaScope scope) {
  std::print("# {}\n\n{}\n\n", title, text);
  for (const auto& row : duet::meta_options()) {
    if (row.scope == scope) item(row.info.name, "", row.allowed(), row.info.default_value, row.info.help);
  }
}

std::string agent_actions() {
  std::string text;
  for (const auto action : duet::fence_agent_actions())
    text += duet::formatted("{}{}", text.empty() ? "" : ", ", action);
  return text;
}

}  // namespace

int main() {
  std::print(
      "duet-options(7)\n\n# NAME\n\nduet-options - properties, attributes and options of a Duet cluster\n\n"
      "# DESCRIPTION\n\n"
      "Every setting is written _name_=_value_; an empty value restores the default. A time is a number with a "
      "unit: 500ms, 30s, 2min, 1h; the default unit is seconds. A score is a whole number, INFINITY or -INFINITY.\n\n"
      "The parameters of an agent are shown by *duet resource describe* and *duet stonith describe*.\n\n");
  std::print(
      "# CLUSTER PROPERTIES\n\nSet with *duet property set* _name_=_value_. *duet property describe* prints these "
      "descriptions.\n\n");
  for (const auto& property : duet::known_properties()) {
    item(property.name, property.alias, property.type, property.default_value, property.help);
  }
  table(
      "META ATTRIBUTES OF RESOURCES",
      "Set with *duet resource meta* _ID_ _name_=_value_, or after *meta* in *duet resource create*. A group member "
      "inherits the group's values unless it has its own. *duet resource defaults* sets defaults for all resources.\n\n"
      "An attribute that is not listed here is stored and passed to the agent.",
      duet::MetaScope::inherited);
  table("SERVICE CHECKS",
        "Meta attributes of a single resource; they are not inherited. A check that keeps failing "
        "fails the resource's recurring monitor. One that cannot run is a warning of the health.",
        duet::MetaScope::check);
  table("READINESS",
        "Meta attributes of a single resource; they are not inherited. A node that is not ready for a resource is a "
        "warning of the health, and a failover goes there all the same.",
        duet::MetaScope::readiness);
  table("FLOATING ADDRESSES", "A meta attribute of a single resource; it is not inherited.", duet::MetaScope::address);
  table("META ATTRIBUTES OF GROUPS", "Only the group's own setting counts.", duet::MetaScope::group);
  table("META ATTRIBUTES OF CLONES",
        "Set in *duet resource clone* and *duet resource promotable*, or with *duet resource meta* _CLONE-ID_. A clone "
        "also takes the meta attributes of resources, and passes them on to what it contains.",
        duet::MetaScope::clone);
  table("OPTIONS OF OPERATIONS",
        "Set after *op* _ACTION_ in *duet resource create* and *duet resource update*. *duet resource op defaults* "
        "sets defaults of *timeout* and *on-fail* for all operations.",
        duet::known_operation_options());
  table(
      "PARAMETERS OF FENCE DEVICES",
      "Set in *duet stonith create*, in addition to the agent's parameters. ACTION is one of " + agent_actions() + ".",
      duet::known_device_parameters());
  std::print(
      "# ATTRIBUTES OF NODES\n\nSet with *duet node attribute* _NODE_ _name_=_value_. *standby*=on and "
      "*maintenance*=on are set by *duet node standby* and *duet node maintenance*; "
      "all other attributes are user-defined, and can be used in location rules.\n\n"
      "# SEE ALSO\n\n*duet*(8), *fence_xvm*(8), *IPaddr2*(7)\n");
  return 0;
}
