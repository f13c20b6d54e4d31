// SPDX-License-Identifier: Apache-2.0
// See dlm_settings.hpp.
#include "core/agentapi/dlm_settings.hpp"

#include <algorithm>
#include <sstream>

#include "core/agentapi/ocf_call.hpp"
#include "core/base/concat.hpp"
#include "core/base/escape.hpp"
#include "core/base/text.hpp"

namespace duet {

namespace {

/// dlm_controld reads a switch as a number, so "yes" means off.
std::string dlm_switch_fault(std::string_view name, const std::string& value) {
  int number = 0;
  std::istringstream{value} >> number;
  const bool is_on = number != 0;
  if ((name == "enable_fencing" || name == "f") && !is_on) return "would let both nodes write during a network split";
  if ((name == "enable_startup_fencing" || name == "s") && is_on) return "would have a node in standby fenced";
  return {};
}

}  // namespace

DlmSettings read_dlm_settings(std::string_view conf, std::string_view args) {
  DlmSettings settings{{}, false, {"--enable_startup_fencing=0", "--post_join_delay=0"}};
  const auto object = [&](std::string_view place, const std::string& text, const std::string& why) {
    if (settings.fault.empty() && !why.empty())
      settings.fault = concat("'", escape_line(text, 70), "' in ", place, " ", why, "; remove it");
  };
  const std::string own_program = concat(default_tool_directory, "/", dlm_fence_program);
  std::istringstream lines{std::string{conf}};
  for (std::string line; std::getline(lines, line);) {
    const std::string name = line.substr(0, line.find_first_of(" \t="));
    const std::vector<std::string> words = split_at_blanks(line);
    const std::string program = name == "fence_all" && words.size() == 2 ? words[1] : "";
    if (name == "protocol") settings.names_protocol = !line.contains("detect");
    const bool fences = name.starts_with("fence_all") || name.starts_with("device") || name.starts_with("unfence_all");
    // Only the first two words of a device are quoted, because its arguments may have a password.
    if (fences && program != own_program && program != dlm_fence_program)
      object(dlm_conf_path, words.size() > 1 ? name + " " + words[1] : name, "would bypass the cluster's fencing");
    object(dlm_conf_path, line, name.size() > 1 ? dlm_switch_fault(name, line.substr(line.find('=') + 1)) : "");
    if (name == "post_join_delay") std::erase(settings.arguments, "--post_join_delay=0");
  }
  const std::vector<std::string> words = split_at_blanks(args);
  for (auto word = words.begin(); word != words.end(); ++word) {
    settings.arguments.push_back(*word);
    if (!word->starts_with('-') || word->size() < 2) continue;
    const std::size_t equals = word->find('=');
    const bool is_long = word->starts_with("--");
    const std::string name = is_long ? word->substr(0, equals).substr(2) : word->substr(1, 1);
    std::string value = equals != std::string::npos ? word->substr(equals + 1) : is_long ? "" : word->substr(2);
    if (value.empty() && std::next(word) != words.end()) value = *std::next(word);
    object("the parameter args", *word, dlm_switch_fault(name, value));
    // Letters after a flag, as in -Ks, are switches that are turned on.
    const std::string flags = name == "D" || name == "K" || name == "L" || name == "P" ? *word : "";
    if (flags.contains('s')) object("the parameter args", *word, dlm_switch_fault("s", "1"));
    if (flags.contains('D') || name == "daemon_debug" || name == "foreground")
      object("the parameter args", *word, "would keep the start from ending");
  }
  return settings;
}

}  // namespace duet
