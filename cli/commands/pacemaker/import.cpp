// SPDX-License-Identifier: Apache-2.0
// import: shows the Duet configuration that a Pacemaker CIB converts to, and passes a keepalived.conf on.

#include "cli/commands/keepalived/import.hpp"

#include <array>

#include "cli/agents/unusable.hpp"
#include "cli/change/checks/device_trial.hpp"
#include "cli/commands/handlers.hpp"
#include "cli/formats/cib/cib.hpp"
#include "cli/formats/config_text.hpp"
#include "cli/grammar/parse.hpp"
#include "cli/render/import_json.hpp"
#include "cli/shell/config_file.hpp"
#include "cli/shell/files.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"

namespace duet::cli {

namespace {

std::string import_text(const Cib& cib) {
  constexpr std::array<std::pair<Fate, const char*>, 3> titles{{{Fate::carried_over, "Carried over"},
                                                                {Fate::no_effect, "No effect"},
                                                                {Fate::unsupported, "Cannot be carried over"}}};
  std::string text;
  for (const auto& [fate, title] : titles) {
    const std::vector<std::string> lines = cib.texts(fate);
    text += formatted("{}:{}\n", title, lines.empty() ? " nothing" : "");
    for (const std::string& line : lines) text += formatted("  {}\n", line);
  }
  return text;
}

/// Adds a note for each object that `apply` would refuse, as far as this can be checked without a cluster.
void note_refused_objects(Shell& shell, Cib& cib) {
  const auto note = [&](const std::string& subject, const Outcome<void>& checked) {
    if (checked) return;
    const Failure& failed = checked.error();
    const std::string text =
        formatted("{}{}{}{} ({})", subject, failed.what, failed.why.empty() ? "" : ": ", failed.why, failed.fix);
    cib.notes.push_back({Fate::unsupported, escape_line(text, 500)});
  };
  for (const Primitive& primitive : cib.config.primitives) note(primitive.id + ": ", check_usable(primitive.agent));
  ClusterConfig before = cib.config;
  before.devices.clear();
  for (const FenceDevice& device : cib.config.devices) {
    for (const Objection& one : check_device_use(shell, before, device))
      one.weight == Weight::flaw ? note("", failure(one.text)) : shell.warn(one.text.what, one.text.fix);
  }
}

}  // namespace

Outcome<Exit> import_cib(Shell& shell, const Invocation& call) {
  const std::string& first = call.args[0];
  const bool has_node = names_a_node(first);
  const auto text = DUET_TRY(text_of_file(has_node ? first.substr(first.find('=') + 1) : first));
  if (has_node || looks_like_keepalived(text)) return import_keepalived(shell, call.args, text);
  const auto root = parse_xml(text);
  if (!root) return in_file(first, root.error());
  if (call.args.size() > 2) return usage_failure("a CIB is one file for both nodes", "duet import CIB-FILE [NEW-FILE]");
  auto cib = DUET_TRY(read_cib(*root, {.unix_ms = shell.machine().unix_ms()}));
  review_cib(cib);
  note_refused_objects(shell, cib);
  if (call.args.size() > 1) {
    if (is_same_file(call.args[0], call.args[1]))
      return usage_failure("the CIB would be overwritten", "name another file");
    if (auto written = write_named_file(call.args[1], config_json(cib.config, Secrets::shown)); !written) {
      return failure({.what = formatted("the configuration cannot be written: {}", written.error().what)});
    }
  }
  shell.out(shell.format == Format::json ? import_json(cib) : import_text(cib));
  shell.note("The cluster was not changed. To load a file: duet apply -f FILE\n");
  return cib.texts(Fate::unsupported).empty() ? Exit::ok : Exit::failed;
}

}  // namespace duet::cli
