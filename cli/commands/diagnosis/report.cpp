// SPDX-License-Identifier: Apache-2.0
// report: what somebody needs who looks into a problem from elsewhere, in one file without secrets. Made of what the
// commands print that an administrator would type, and of the journal.
#include <unistd.h>

#include <algorithm>
#include <array>

#include "cli/commands/cluster/administer.hpp"
#include "cli/commands/diagnosis/moment.hpp"
#include "cli/commands/handlers.hpp"
#include "cli/commands/run.hpp"
#include "cli/grammar/parse.hpp"
#include "cli/render/scrub.hpp"
#include "cli/render/simple_json.hpp"
#include "cli/shell/archive.hpp"
#include "cli/shell/files.hpp"
#include "cli/shell/shell.hpp"
#include "cli/words/lookup.hpp"
#include "cli/words/words.hpp"
#include "core/agentapi/agent_name.hpp"
#include "core/agentapi/kept_secrets.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/setup/corosync_conf.hpp"
#include "status/time_text.hpp"

namespace duet::cli {

namespace {

constexpr std::int64_t day_ms = 24LL * 3600 * 1000;
/// Of the journal: the newest ones. A day of a quiet cluster has some hundred.
constexpr const char* journal_lines = "--lines=100000";
constexpr const char* service_lines = "--lines=5000";
constexpr std::size_t journal_limit = 64UL * 1024 * 1024;
constexpr const char* no_services = "The services are not known, because duetd does not answer.\n";
/// The other node looks for these words in README.txt.
constexpr const char* values_promise = "Secrets and all configured values that are not known to be public are hidden.";

struct Part {
  const char* file;
  std::vector<std::string> words;  ///< of a command of ours
};

std::vector<Part> own_parts() {
  return {{"version.txt", {"version", "--full"}},
          {"status.txt", {"status", "--full"}},
          {"status.json", {"status", "--output-format=json"}},
          {"events.txt", {"events", "-n", "1000"}},
          {"events.json", {"events", "--output-format=json"}},
          {"config.txt", {"config", "--output-format=cmd"}},
          {"config.json", {"config", "--output-format=json"}},
          {"history.txt", {"history", "-n", "100"}},
          {"verify.txt", {"verify", "-v"}},
          {"fencing.txt", {"stonith", "history"}},
          {"quorum.txt", {"quorum", "status"}},
          {"doctor.txt", {"doctor", "-v"}}};
}

struct Span {
  std::int64_t from_ms = 0;
  std::int64_t to_ms = 0;
};

/// Without options: the last day.
Outcome<Span> span_of(const Invocation& call, std::int64_t now_ms) {
  Span span{now_ms - day_ms, now_ms};
  for (const auto& [option, value] : {std::pair{"from", &span.from_ms}, std::pair{"to", &span.to_ms}}) {
    const auto text = call.value(option);
    if (!text) continue;
    const auto moment = DUET_TRY(to_moment(option, *text, now_ms));
    *value = moment;
  }
  if (span.from_ms < span.to_ms) return span;
  return usage_failure("--from is not before --to");
}

/// What a program prints, or why there is nothing of it.
std::string output_of(Shell& shell, std::vector<std::string> command) {
  ProgramCall call;
  call.command = std::move(command);
  call.environment = {"PATH=/usr/sbin:/usr/bin:/sbin:/bin", "LC_ALL=C"};
  call.timeout = 60s;
  call.output_limit = journal_limit;
  call.with_errors = true;
  const auto output = shell.machine().run(call);
  return output ? output->text : failure_text(output.error(), false);
}

/// Turns the output of `journalctl --reverse` around. The further lines of an entry are indented.
std::string oldest_first(std::string_view reversed) {
  std::vector<std::string> entries;
  for (const std::string_view line : split(reversed, '\n')) {
    if (line.empty()) continue;
    if (entries.empty() || !line.starts_with(' ')) entries.emplace_back();
    // Such a line names the older boot, which would then stand above it.
    entries.back().append(line.starts_with("-- Boot ") ? "-- Reboot --" : line).push_back('\n');
  }
  std::ranges::reverse(entries);
  return join(entries, "");
}

/// Without --reverse, systemd 252 counts --lines from --since, and so leaves out the newest entries.
std::string journal(Shell& shell, const Span& span, const std::vector<std::string>& selection) {
  std::vector<std::string> command{"/usr/bin/journalctl",
                                   "--no-pager",
                                   "--reverse",
                                   "--output=short-iso-precise",
                                   formatted("--since=@{}", span.from_ms / 1000),
                                   formatted("--until=@{}", span.to_ms / 1000 + 1)};
  command.append_range(selection);
  return oldest_first(output_of(shell, std::move(command)));
}

std::string own_journal(Shell& shell, const Span& span) {
  std::vector<std::string> selection{journal_lines};
  for (const char* unit :
       {"corosync", "duetd", "duetd-leave", "duet-execd", "duet-admind", "duet-alertd", "duet-virtd"}) {
    selection.emplace_back(formatted("--unit={}.service", unit));
  }
  return journal(shell, span, selection);
}

/// What the daemons keep out of the journal, such as the output of agents.
std::string private_logs(Shell& shell) {
  return output_of(shell, {"/usr/bin/tail", service_lines, "/var/log/duetd/private.log",
                           "/var/log/duet-execd/private.log", "/var/log/duet-admind/private.log"});
}

/// Each service has its own limit, so that an access log cannot displace the others. A service that an agent has
/// started has no unit, and usually logs under the agent's name.
std::string service_journals(Shell& shell, const Span& span) {
  const auto view = shell.view();
  if (!view) return no_services;
  std::set<std::string> sources;
  for (const Primitive& primitive : (*view)->effective.primitives) {
    const AgentRef& agent = primitive.agent;
    sources.insert(agent.may_be_unit() ? "--unit=" + full_unit_name(agent.type) : "--identifier=" + agent.type);
  }
  std::string text;
  for (const std::string& source : sources)
    text += formatted("==== journalctl {}\n{}\n", source, journal(shell, span, {service_lines, source}));
  return text;
}

std::string system_text(Shell& shell) {
  std::string text = output_of(shell, {"/usr/bin/uname", "-a"}) + output_of(shell, {"/usr/sbin/corosync", "-v"});
  for (const auto& [manager, option] : {std::pair{"/usr/bin/dpkg-query", "--show"}, std::pair{"/usr/bin/rpm", "-qa"}}) {
    if (!shell.machine().ask(manager, {"--version"})) continue;
    text += output_of(shell,
                      {manager, option, "duet*", "corosync*", "libqb*", "libknet*", "systemd", "libvirt*", "haproxy"});
  }
  return text;
}

/// Earlier values too, because the logs are older than the last change. False if duetd does not tell them.
bool learn_values(Shell& shell, PrivateValues& values) {
  const auto view = shell.view();
  if (!view) return false;
  values.add((*view)->effective);
  values.add((*view)->committed.config);
  values.add((*view)->state.attributes, (*view)->effective);
  const auto history = shell.history(all_commits);
  if (!history) return false;
  for (const HistoryItem& item : history->items) values.add(item.config);
  for (const HistoryItem& item : history->items) values.add_command(item.command);
  for (const ClusterEvent& event : shell.events(0).value_or(std::vector<ClusterEvent>{})) {
    if (event.facts && (event.facts->action == EventAction::commit || event.facts->action == EventAction::request))
      values.add_command(event.facts->detail);
  }
  return true;
}

/// duetd logs each command after "AUTHOR (uid N): ", also one that it refuses.
void learn_logged_commands(std::string_view log, PrivateValues& values) {
  for (const std::string_view line : split(log, '\n')) {
    const std::size_t end = line.find("): ", line.find(" (uid "));
    if (end != std::string_view::npos) values.add_command(line.substr(end + 3));
  }
}

std::string read_me(const Span& span, const std::string& host) {
  return formatted(
      "Duet report, created on {}.\n"
      "Journal from {} to {}. Times are those of this node.\n"
      "{}\nNames, addresses and what services have logged about themselves are not.\n",
      host, iso_time(span.from_ms), iso_time(span.to_ms), values_promise);
}

/// This node's name, and then the other node's. Without duetd they come from corosync.conf.
std::vector<std::string> reporting_nodes(Shell& shell) {
  std::vector<std::string> names{shell.machine().host_name};
  if (const auto view = shell.view()) {
    names = {(*view)->node_name};
    for (const Node& node : (*view)->effective.nodes) {
      if (node.id != (*view)->self) names.push_back(node.name);
    }
  } else if (const auto conf = setup::read_conf(shell.machine().corosync_conf().value_or(""))) {
    for (const setup::CorosyncNode& node : setup::nodes_of(*conf)) {
      if (node.name != names.front()) names.push_back(node.name);
    }
  }
  return names;
}

Outcome<std::string> through_gzip(Shell& shell, const char* option, std::string input) {
  ProgramCall gzip;
  gzip.command = {"/usr/bin/gzip", "--stdout", option};
  gzip.environment = {"LC_ALL=C"};
  gzip.input = std::move(input);
  gzip.timeout = 60s;
  gzip.output_limit = 2 * journal_limit;
  auto output = DUET_TRY(shell.machine().run(gzip));
  if (output.exit_code != 0) return failure({.what = "gzip could not process the report"});
  return std::move(output.text);
}

Outcome<std::vector<ArchiveFile>> report_of(Shell& shell, const std::string& node, ReadReport read) {
  std::string packed;
  do {
    read.offset = static_cast<std::uint32_t>(packed.size());
    const auto part = DUET_TRY(order(shell, ReadReportOn{node, read}));
    packed += part.answer;
  } while (packed.size() - read.offset == transfer_size_max && packed.size() < journal_limit);
  return through_gzip(shell, "--decompress", std::move(packed)).transform(plain_files_in);
}

void add_folder(std::vector<ArchiveFile>& archive, const std::string& node, std::vector<ArchiveFile> files) {
  for (ArchiveFile& file : files)
    archive.push_back({formatted("duet-report/{:.64}/{}", node, file.name), std::move(file.content)});
}

/// The journal has the public part of the private logs' lines. A command that has failed has printed only its error.
bool may_quote_values(const ArchiveFile& file) {
  constexpr auto never = std::to_array<std::string_view>({"README.txt", "MISSING.txt", "version.txt", "system.txt",
                                                          "corosync.conf", "journal.txt", "quorum.txt", "doctor.txt"});
  const bool has_failed = file.content.starts_with("Error: ") || file.content == no_services;
  return !has_failed && !std::ranges::contains(never, file.name);
}

/// For a folder whose values this node does not know.
void leave_out_quotations(std::vector<ArchiveFile>& files) {
  for (ArchiveFile& file : files) {
    if (may_quote_values(file)) file.content = "Left out: only a running duetd tells which values must be hidden.\n";
  }
}

/// 0.6.0 has hidden only some.
bool has_hidden_values(const std::vector<ArchiveFile>& files) {
  const auto read_me = std::ranges::find(files, "README.txt", &ArchiveFile::name);
  return read_me != files.end() && read_me->content.contains(values_promise);
}

void hide_values(PrivateValues values, std::vector<ArchiveFile>& archive) {
  for (const ArchiveFile& file : archive) {
    if (file.name.ends_with("/private-logs.txt") || file.name.ends_with("/journal.txt"))
      learn_logged_commands(file.content, values);
  }
  const ValueMask mask{std::move(values)};
  for (ArchiveFile& file : archive) {
    if (file.name.ends_with("/README.txt")) continue;
    file.content = file.name.ends_with(".json") ? scrub_json(file.content, mask) : scrub(file.content, mask);
  }
}

std::string file_name(const Invocation& call, const std::string& host, std::int64_t now_ms) {
  if (call.args.empty()) {
    std::string time = iso_time(now_ms).substr(0, 19);
    std::erase_if(time, [](char c) { return c == ':' || c == '-'; });
    return formatted("duet-report-{}-{}.tar.gz", host, time);
  }
  return call.args[0];
}

Outcome<void> write_packed(Shell& shell, const std::string& path, std::string archive) {
  const auto packed = DUET_TRY(through_gzip(shell, "--no-name", std::move(archive)));
  if (auto written = write_named_file(path, packed); !written) {
    return failure({.what = formatted("the report cannot be written: {}", written.error().what)});
  }
  return {};
}

}  // namespace

Outcome<Exit> report(Shell& shell, const Invocation& call) {
  const std::string host = shell.machine().host_name;
  const std::int64_t now_ms = shell.machine().unix_ms();
  const auto span = DUET_TRY(span_of(call, now_ms));
  const std::string path = file_name(call, host, now_ms);
  if (::access(path.c_str(), F_OK) == 0 && !call.has("overwrite")) {
    return failure({.code = Exit::exists,
                    .what = formatted("{} already exists", cited(path)),
                    .fix = "choose another name, or add --overwrite"});
  }
  // Before and after the parts are made, because the configuration may change meanwhile, or duetd may end.
  PrivateValues values;
  const bool are_known = learn_values(shell, values);
  std::vector<ArchiveFile> files{{"README.txt", read_me(span, host)}};
  for (const Part& part : own_parts()) {
    shell.live(formatted("duet {}", join(part.words, " ")));
    // A failure is part of what the report tells.
    files.push_back({part.file, shell.record([&] { static_cast<void>(run(shell, part.words)); })});
  }
  shell.live("journal");
  files.push_back({"corosync.conf", shell.machine().corosync_conf().value_or("")});
  files.push_back({"system.txt", system_text(shell)});
  files.push_back({"journal.txt", own_journal(shell, span)});
  files.push_back({"private-logs.txt", private_logs(shell)});
  files.push_back({"services.txt", service_journals(shell, span)});
  const std::vector<std::string> nodes = reporting_nodes(shell);
  std::vector<ArchiveFile> archive;
  if (!are_known) leave_out_quotations(files);
  add_folder(archive, nodes.front(), std::move(files));
  for (std::size_t i = 1; i < nodes.size() && !call.has("this-node"); ++i) {
    shell.live(nodes[i]);
    auto theirs = report_of(shell, nodes[i], {span.from_ms, call.has("to") ? span.to_ms : 0});
    shell.end_live();
    if (!theirs) {
      const std::string why = formatted("{} is not included: {}", nodes[i], theirs.error().what);
      shell.warn(why, formatted("run 'duet report' on {}, too", nodes[i]));
      theirs = std::vector<ArchiveFile>{{"MISSING.txt", why + "\n"}};
    }
    if (!are_known && !has_hidden_values(*theirs)) leave_out_quotations(*theirs);
    add_folder(archive, nodes[i], std::move(*theirs));
  }
  shell.forget_view();
  learn_values(shell, values);
  for (std::string& secret : kept_values(shell.machine().agent_secrets())) values.add_secret(std::move(secret));
  hide_values(std::move(values), archive);
  shell.end_live();
  DUET_TRY(write_packed(shell, path, tar_archive(archive, now_ms)));
  shell.out(shell.format == Format::json ? list_json("duet.report/1", "files", {path}) : path + "\n");
  return Exit::ok;
}

}  // namespace duet::cli
