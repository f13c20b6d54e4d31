// SPDX-License-Identifier: Apache-2.0
// See status_sections.hpp.
#include "cli/commands/diagnosis/status_sections.hpp"

#include <algorithm>
#include <array>

#include "cli/formats/cib/status_xml.hpp"
#include "cli/words/lookup.hpp"
#include "cli/words/words.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/xml/xpath.hpp"
#include "status/status_json.hpp"

namespace duet::cli {

namespace {

/// Pairs of a section name and its XML element.
constexpr auto status_sections =
    std::to_array<std::pair<std::string_view, std::string_view>>({{"summary", "summary"},
                                                                  {"nodes", "nodes"},
                                                                  {"resources", "resources"},
                                                                  {"attributes", "node_attributes"},
                                                                  {"failcounts", "node_history"},
                                                                  {"failures", "failures"},
                                                                  {"fencing", "fence_history"},
                                                                  {"bans", "bans"}});

Outcome<void> choose_section(Shell& shell, std::string_view word, bool shown, StatusOptions& options) {
  // Pacemaker's finer sections, each with the one that contains it.
  const std::map<std::string_view, std::string_view> parts{{"stack", "summary"},
                                                           {"dc", "summary"},
                                                           {"times", "summary"},
                                                           {"counts", "summary"},
                                                           {"options", "summary"},
                                                           {"maint-mode", "summary"},
                                                           {"tickets", "summary"},
                                                           {"operations", "failcounts"},
                                                           {"fencing-failed", "fencing"},
                                                           {"fencing-pending", "fencing"},
                                                           {"fencing-succeeded", "fencing"}};
  if (const auto part = parts.find(word); part != parts.end()) {
    if (shown) options.sections[part->second] = true;
    if (!shown) shell.warn(formatted("{} can be left out only with all of {}", word, part->second));
    return {};
  }
  std::vector<std::string> names;
  for (const auto& [name, element] : status_sections) {
    if (word == name || word == "all" || word == "none") options.sections[name] = shown != (word == "none");
    names.emplace_back(name);
  }
  if (word == "all" || word == "none" || options.sections.contains(word)) return {};
  return usage_failure("the status has no section " + cited(word), join(names, ", ") + ", all or none");
}

void keep_only_node(const std::string& node, StatusModel& model) {
  std::erase_if(model.nodes, [&](const NodeStatus& one) { return one.name != node; });
  std::erase_if(model.failed_actions, [&](const FailedAction& one) { return one.node != node; });
  std::erase_if(model.resources, [&](const GroupStatus& group) {
    return std::ranges::none_of(group.items,
                                [&](const ItemStatus& item) { return std::ranges::contains(item.nodes, node); });
  });
}

}  // namespace

bool selects_sections(const Invocation& call) {
  return call.has("include") || call.has("exclude") || call.has("group-by-node") || call.has("node");
}

Outcome<std::string> selected_status(Shell& shell, const Invocation& call, StatusModel model, StatusOptions options) {
  for (const auto& [option, list] : call.options) {
    if (option != "include" && option != "exclude") continue;
    for (const std::string_view word : split(list, ',')) {
      DUET_TRY(choose_section(shell, word, option == "include", options));
    }
  }
  const auto view = DUET_TRY(shell.view());
  if (const auto name = call.value("node")) {
    const auto node = DUET_TRY(find_node(view->effective, *name));
    options.sections.try_emplace("summary", false);  // the summary would count only one node
    keep_only_node(view->effective.node_name(node), model);
  }
  options.by_node = call.has("group-by-node");
  if (shell.format == Format::text) return status_text(model, options);
  if (shell.format == Format::json && !call.has("exclude") && !options.by_node) return status_json(model, options);
  if (shell.format != Format::xml) return usage_failure("only text and XML have sections", "leave out --output-format");
  if (options.by_node) shell.warn("the XML is not grouped by node: each resource names its nodes");
  std::string hidden = "/*[false()]";
  for (const auto& [name, element] : status_sections) {
    if (!options.shows(name, true)) hidden += formatted(" | /*/{}", element);
  }
  return xml_without(status_xml(*view, model), hidden).transform_error(to_failure);
}

}  // namespace duet::cli
