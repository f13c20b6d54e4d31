// SPDX-License-Identifier: Apache-2.0
// Looks up a tool by its program name, and implements the helpers that the tools share.
#include "agents/tools/tool.hpp"

#include <getopt.h>

#include <algorithm>

#include "core/agentapi/dlm_settings.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/model/state/agent_calls.hpp"

namespace duet::tools {

namespace {

Reply unsupported(const Call& call, std::string_view supported) {
  return {exit_usage, {}, formatted("duet's {} supports only {}", call.program, supported)};
}

bool has_argument(const Call& call, std::initializer_list<std::string_view> words) {
  return std::ranges::find_first_of(call.arguments, words) != call.arguments.end();
}

Reply answer_call(const Call& call, Cluster& cluster) {
  const std::string& name = call.program;
  // Agents choose their dialect by this version, which matches OCF_RESKEY_crm_feature_set.
  if (has_argument(call, {"-$", "--version"})) return {0, "Pacemaker 2.1.5\nProvided by duet for OCF agents\n"};
  if (name == "crm_attribute" || name == "crm_master") return crm_attribute(call, cluster);
  if (name == "attrd_updater") return attrd_updater(call, cluster);
  if (name == "crm_node") return crm_node(call, cluster);
  if (name == "crm_resource") return crm_resource(call, cluster);
  if (name == "duet-fence-peer") return fence_peer(call, cluster);
  if (name == "duet-unfence-peer") return unfence_peer(call, cluster);
  if (name == "duet-controld") return controld(call, cluster);
  if (name == dlm_fence_program) return dlm_stonith(call, cluster);
  if (name == "pacemakerd") return unsupported(call, "--version");
  if (name != "cibadmin" && name != "crm_mon")
    return {exit_usage,
            {},
            name == "duet-agent-tool" ? "this program is called through the links in its directory"
                                      : "duet has no such program"};
  std::vector<std::string> words = call.arguments;
  words.insert(words.begin(), name);
  return ask_duet(cluster, words);
}

/// Records the refused call in an attribute. Option values are omitted because they may be secret.
void record_refusal(const Call& call, const Reply& reply, Cluster& cluster) {
  std::string text = call.program;
  for (const std::string& word : call.arguments) {
    if (word.starts_with('-')) text += ' ' + word.substr(0, word.starts_with("--") ? word.find('=') : 2);
  }
  if (!reply.error.empty()) text += ": " + reply.error;
  const auto view = cluster.view();
  if (!view) return;
  const AttributeKey key = refused_call_key(call.resource.substr(0, call.resource.find(':')), view->self);
  static_cast<void>(cluster.write({key, escape_line(text, 200)}));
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
        long_options.push_back({name,
                                one.takes_value      ? required_argument
                                : one.may_take_value ? optional_argument
                                                     : no_argument,
                                nullptr, one.letter});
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
  optind = 0;  // makes glibc reinitialize getopt
  const int count = static_cast<int>(words.size());
  for (int letter = 0;
       (letter = getopt_long(count, argv.data(), letters.c_str(), long_options.data(), nullptr)) != -1;) {
    if (letter == '?' || letter == ':') {
      const bool is_short = optopt != 0 && letter == '?';
      const std::string word =
          is_short ? formatted("-{}", static_cast<char>(optopt)) : words.at(static_cast<std::size_t>(optind) - 1);
      return fail(Errc::invalid_argument, formatted("the option '{}' {}", escape_line(word, 80),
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
  return {unreachable ? exit_disconnected : exit_error,
          {},
          text,
          error.code == Errc::refused || error.code == Errc::limit || error.code == Errc::malformed};
}

Result<const Node*> find_node(const ClusterView& view, std::string_view name) {
  for (const Node& node : view.effective.nodes) {
    if (name.empty() || name == "." ? node.id == view.self : ascii_lower(node.name) == ascii_lower(name)) return &node;
  }
  return fail(Errc::not_found, formatted("no such node: '{}'", escape_line(name, 80)));
}

Reply ask_duet(Cluster& cluster, const std::vector<std::string>& words) {
  constexpr int duetd_not_running = 69;
  constexpr int attempts = 3;
  Reply reply;
  for (int attempt = 0; attempt < attempts; ++attempt) {
    // view() waits for a restarting duetd. Agents would mistake a failed query for an empty result.
    if (const auto view = cluster.view(); !view) return failed(view.error());
    reply = cluster.execute("/usr/bin/duet", words);
    if (reply.exit_code != duetd_not_running && reply.exit_code != exit_disconnected) break;
  }
  return reply;
}

Reply run_tool(const Call& call, Cluster& cluster) {
  Reply reply = answer_call(call, cluster);
  if (!call.resource.empty() && (reply.refused || reply.exit_code == exit_usage)) record_refusal(call, reply, cluster);
  return reply;
}

}  // namespace duet::tools
