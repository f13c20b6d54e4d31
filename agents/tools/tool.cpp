// SPDX-License-Identifier: Apache-2.0
// Finds the tool by its name, and has what the tools share.
#include "agents/tools/tool.hpp"

#include <fmt/core.h>
#include <getopt.h>

#include <algorithm>

#include "core/base/ascii.hpp"
#include "core/base/escape.hpp"

namespace duet::tools {

namespace {

Reply unsupported(const Call& call, std::string_view supported) {
  return {exit_usage, {}, fmt::format("duet's {} supports only {}", call.program, supported)};
}

bool has_argument(const Call& call, std::initializer_list<std::string_view> words) {
  return std::ranges::find_first_of(call.arguments, words) != call.arguments.end();
}

Reply crm_mon(const Call& call) {
  const auto asks_for_xml = [](const std::string& word) {
    return word == "xml" || word == "--output-as=xml" || word == "--as-xml" ||
           (word.starts_with('-') && !word.starts_with("--") && word.find('X') != std::string::npos);
  };
  if (std::ranges::any_of(call.arguments, asks_for_xml)) return {.instead = {"status", "xml"}};
  return {.instead = {"status"}};
}

}  // namespace

Result<GivenOptions> read_options(const Call& call, const std::vector<ToolOption>& known) {
  std::string letters = "-:";
  std::vector<option> long_options;
  for (const ToolOption& one : known) {
    letters += one.letter;
    if (one.takes_value) letters += ':';
    for (const char* name : {one.name, one.other_name}) {
      if (name != nullptr)
        long_options.push_back({name, one.takes_value ? required_argument : no_argument, nullptr, one.letter});
    }
  }
  long_options.push_back({});
  std::vector<std::string> words = call.arguments;
  words.insert(words.begin(), call.program);
  std::vector<char*> argv;
  argv.reserve(words.size() + 1);
  for (std::string& word : words) argv.push_back(word.data());
  argv.push_back(nullptr);
  GivenOptions given;
  optind = 0;  // glibc begins anew
  const int count = static_cast<int>(words.size());
  for (int letter = 0;
       (letter = getopt_long(count, argv.data(), letters.c_str(), long_options.data(), nullptr)) != -1;) {
    if (letter == '?' || letter == ':') {
      const bool is_short = optopt != 0 && letter == '?';
      const std::string word =
          is_short ? fmt::format("-{}", static_cast<char>(optopt)) : words.at(static_cast<std::size_t>(optind) - 1);
      return fail(Errc::invalid_argument, fmt::format("the option '{}' {}", escape_line(word, 80),
                                                      letter == ':' ? "needs a value" : "is not supported by duet"));
    }
    given[letter == 1 ? '\0' : static_cast<char>(letter)] = optarg != nullptr ? optarg : "";
  }
  return given;
}

Reply failed(const Error& error) {
  std::string text = error.what;
  for (const std::string& more : {error.why, error.fix}) text += more.empty() ? "" : "; " + more;
  if (error.code == Errc::invalid_argument) return {exit_usage, {}, text};
  if (error.code == Errc::not_found) return {exit_not_found, {}, text};
  const bool unreachable =
      error.code == Errc::not_running || error.code == Errc::disconnected || error.code == Errc::timeout;
  return {unreachable ? exit_disconnected : exit_error, {}, text};
}

Result<const Node*> find_node(const ClusterView& view, std::string_view name) {
  for (const Node& node : view.effective.nodes) {
    if (name.empty() || name == "." ? node.id == view.self : ascii_lower(node.name) == ascii_lower(name)) return &node;
  }
  return fail(Errc::not_found, fmt::format("no such node: '{}'", escape_line(name, 80)));
}

Reply run_tool(const Call& call, Cluster& cluster) {
  const std::string& name = call.program;
  // Agents choose their dialect by this version, which matches OCF_RESKEY_crm_feature_set.
  if (has_argument(call, {"-$", "--version"})) return {0, "Pacemaker 2.1.5\nProvided by duet for OCF agents\n"};
  if (name == "crm_attribute" || name == "crm_master") return crm_attribute(call, cluster);
  if (name == "attrd_updater") return attrd_updater(call, cluster);
  if (name == "crm_node") return crm_node(call, cluster);
  if (name == "crm_resource") return crm_resource(call, cluster);
  if (name == "crm_mon") return crm_mon(call);
  if (name == "duet-fence-peer") return fence_peer(call, cluster);
  if (name == "duet-unfence-peer") return unfence_peer(call, cluster);
  if (name == "pacemakerd") return unsupported(call, "--version");
  if (name != "cibadmin") return {exit_usage, {}, "this program is called through the links in its directory"};
  const bool whole = call.arguments.size() == 1 && has_argument(call, {"-Q", "-Ql", "--query"});
  return whole ? Reply{.instead = {"cluster", "cib"}} : unsupported(call, "--query of the whole configuration");
}

}  // namespace duet::tools
