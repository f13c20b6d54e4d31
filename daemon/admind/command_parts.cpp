// SPDX-License-Identifier: Apache-2.0
// What several commands need: which nodes are meant, how the whole went, files on all nodes.

#include <algorithm>
#include <array>

#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/setup/corosync_conf.hpp"
#include "core/setup/corosync_format.hpp"
#include "daemon/admind/commands.hpp"
#include "daemon/admind/common/time_limits.hpp"
#include "platform/clock/random.hpp"

namespace duet::admind {

Result<FileState> own_corosync_conf(Nodes& nodes) {
  auto file = part_of<FileState>(nodes.ask(nodes.self(), ReadFile{FileKind::corosync_conf}, file_limit), nodes.self());
  if (!file) return file;
  const auto member =
      setup::check_in_cluster(nodes.self(), file->exists ? std::optional{file->content.view()} : std::nullopt);
  if (member) return file;
  return fail(Errc::not_found, member.error().what, member.error().why, member.error().fix);
}

Result<std::vector<std::string>> names_in(const Nodes& nodes, std::string_view text) {
  const auto conf = DUET_TRY(setup::read_conf(text));
  std::vector<std::string> names;
  for (const setup::CorosyncNode& node : setup::nodes_of(conf))
    names.push_back(node.named ? node.name : nodes.name_at(node.name));
  return names;
}

Result<std::vector<std::string>> names_or_cluster(Nodes& nodes, const std::vector<std::string>& names, bool all) {
  if (!names.empty()) return names;
  if (!all) return std::vector{nodes.self()};
  const auto file = DUET_TRY(own_corosync_conf(nodes));
  return names_in(nodes, file.content.view());
}

Result<void> check_paired(const Tools& tools, const std::vector<std::string>& names) {
  for (const std::string& name : names) {
    if (!tools.nodes.is_self(name) && !tools.memory.find(name)) return not_paired(name);
  }
  return {};
}

Result<std::string> peer_of(Nodes& nodes) {
  const auto names = DUET_TRY(names_or_cluster(nodes, {}, true));
  const auto peer = std::ranges::find_if(names, [&](const std::string& name) { return !nodes.is_self(name); });
  if (peer == names.end()) return fail(Errc::refused, "the cluster has no second node");
  return *peer;
}

std::optional<Error> sum_up(const std::vector<NodeOutcome>& outcomes, const std::string& failure) {
  std::vector<std::string> reasons;
  const Error* first = nullptr;
  for (const NodeOutcome& outcome : outcomes) {
    if (!outcome.error) continue;
    if (first == nullptr) first = &*outcome.error;
    reasons.push_back(formatted("{}: {}{}{}", outcome.node, outcome.error->what, outcome.error->why.empty() ? "" : ": ",
                                outcome.error->why));
  }
  if (first == nullptr) return std::nullopt;
  return Error{first->code, formatted("{} of {} nodes {}", reasons.size(), outcomes.size(), failure),
               formatted("{}", join(reasons, "; ")), first->fix};
}

SetupResult change_files(const Tools& tools, std::vector<std::string> names, StageChange change,
                         const std::vector<SetupProgress>& lines) {
  // This machine decides, and the first one is whom the others ask.
  std::stable_partition(names.begin(), names.end(), [&](const std::string& name) { return tools.nodes.is_self(name); });
  if (names.empty() || !tools.nodes.is_self(names.front())) {
    return failed({Errc::refused, tools.nodes.self() + " is not one of the nodes to be changed", "",
                   "run the command on one of them"});
  }
  change.members = names;
  const auto waiting = tools.changes.carry_out(tools.nodes, std::move(change));
  if (!waiting) return failed(waiting.error());
  for (const SetupProgress& line : lines) tools.progress.say(line);
  SetupResult result;
  for (const std::string& name : names) {
    const bool done = !std::ranges::contains(*waiting, name);
    if (done) tools.progress.say({name, "Succeeded"});
    result.nodes.push_back({name, {}, {}, {}});
    if (done) continue;
    result.nodes.back().error = Error{
        Errc::unknown_result, name + " has not confirmed the change; it will apply it automatically as soon as it can",
        "", "journalctl -u duet-admind on " + name};
  }
  result.error = sum_up(result.nodes, "have not confirmed the change");
  return result;
}

NodeFile new_key(FileKind kind) {
  // What corosync-keygen makes (knet takes 128 to 4096 bytes), and what fence_virt's instructions say.
  std::string bytes(kind == FileKind::corosync_key ? 256 : 4096, '\0');
  fill_random({reinterpret_cast<std::uint8_t*>(bytes.data()), bytes.size()});
  return {kind, std::move(bytes)};
}

}  // namespace duet::admind
