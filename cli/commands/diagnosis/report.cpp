// SPDX-License-Identifier: Apache-2.0
// report: what somebody needs who looks into a problem from elsewhere, in one file without secrets. Made of what the
// commands print that an administrator would type, and of the journal.
#include <fmt/core.h>
#include <unistd.h>

#include <array>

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
#include "core/agentapi/kept_secrets.hpp"
#include "core/base/escape.hpp"
#include "status/time_text.hpp"

namespace duet::cli {

namespace {

constexpr std::int64_t day_ms = 24LL * 3600 * 1000;
/// Of the journal: the newest ones. A day of a quiet cluster has some hundred.
constexpr const char* journal_lines = "--lines=100000";
constexpr std::size_t journal_limit = 64UL * 1024 * 1024;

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
    const auto moment = to_moment(option, *text, now_ms);
    if (!moment) return tl::unexpected(moment.error());
    *value = *moment;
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

std::string journal(Shell& shell, const Span& span) {
  std::vector<std::string> command{"/usr/bin/journalctl",
                                   "--no-pager",
                                   "--output=short-iso-precise",
                                   journal_lines,
                                   fmt::format("--since=@{}", span.from_ms / 1000),
                                   fmt::format("--until=@{}", span.to_ms / 1000 + 1)};
  for (const char* unit : {"corosync", "duetd", "duet-execd", "duet-admind", "duet-alertd", "duet-virtd"}) {
    command.emplace_back(fmt::format("--unit={}.service", unit));
  }
  return output_of(shell, std::move(command));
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

/// Old secrets, too: the journal is older than the last change.
std::set<std::string> known_secrets(Shell& shell) {
  std::set<std::string> secrets;
  for (std::string& secret : kept_values(shell.machine().agent_secrets())) {
    if (secret.size() >= 4) secrets.insert(std::move(secret));  // shorter ones would be found everywhere
  }
  if (const auto view = shell.view()) secrets.merge(secrets_of((*view)->effective));
  if (const auto history = shell.history(all_commits)) {
    for (const HistoryItem& item : history->items) secrets.merge(secrets_of(item.config));
  }
  return secrets;
}

std::string read_me(const Span& span, const std::string& host, const std::vector<std::string>& others) {
  std::string text = fmt::format(
      "Duet report, created on {}.\n"
      "Journal from {} to {}. Times are those of this node.\n"
      "Secrets are hidden; names, addresses and what services have logged about themselves are not.\n",
      host, iso_time(span.from_ms), iso_time(span.to_ms));
  for (const std::string& name : others) {
    text += fmt::format(
        "Only doctor.txt and status.txt cover {0}. Its journal is not included: run 'duet report' on {0}, too.\n",
        name);
  }
  return text;
}

std::vector<std::string> other_nodes(Shell& shell) {
  std::vector<std::string> names;
  const auto view = shell.view();
  if (!view) return names;
  for (const Node& node : (*view)->effective.nodes) {
    if (node.id != (*view)->self) names.push_back(node.name);
  }
  return names;
}

std::string file_name(const Invocation& call, const std::string& host, std::int64_t now_ms) {
  if (call.args.empty()) {
    std::string time = iso_time(now_ms).substr(0, 19);
    std::erase_if(time, [](char c) { return c == ':' || c == '-'; });
    return fmt::format("duet-report-{}-{}.tar.gz", host, time);
  }
  return call.args[0];
}

Outcome<void> write_packed(Shell& shell, const std::string& path, std::string archive) {
  ProgramCall pack;
  pack.command = {"/usr/bin/gzip", "--stdout", "--no-name"};
  pack.environment = {"LC_ALL=C"};
  pack.input = std::move(archive);
  pack.timeout = 60s;
  pack.output_limit = 2 * journal_limit;
  const auto packed = shell.machine().run(pack);
  if (!packed) return tl::unexpected(packed.error());
  if (packed->exit_code != 0) return failure({.what = "gzip could not compress the report"});
  if (auto written = write_named_file(path, packed->text); !written) {
    return failure({.what = fmt::format("the report cannot be written: {}", written.error().what)});
  }
  return {};
}

}  // namespace

Outcome<Exit> report(Shell& shell, const Invocation& call) {
  const std::string host = shell.machine().host_name;
  const std::int64_t now_ms = shell.machine().unix_ms();
  const auto span = span_of(call, now_ms);
  if (!span) return tl::unexpected(span.error());
  const std::string path = file_name(call, host, now_ms);
  if (::access(path.c_str(), F_OK) == 0 && !call.has("overwrite")) {
    return failure({.code = Exit::exists,
                    .what = fmt::format("{} already exists", cited(path)),
                    .fix = "choose another name, or add --overwrite"});
  }
  const std::vector<std::string> others = other_nodes(shell);
  std::vector<ArchiveFile> files{{"README.txt", read_me(*span, host, others)}};
  for (const Part& part : own_parts()) {
    shell.live(fmt::format("duet {}", join(part.words, " ")));
    // A failure is part of what the report tells.
    files.push_back({part.file, shell.record([&] { static_cast<void>(run(shell, part.words)); })});
  }
  shell.live("journal");
  files.push_back({"corosync.conf", shell.machine().corosync_conf().value_or("")});
  files.push_back({"system.txt", system_text(shell)});
  files.push_back({"journal.txt", journal(shell, *span)});
  const auto secrets = known_secrets(shell);
  for (ArchiveFile& file : files) {
    file.name = fmt::format("duet-report/{}", file.name);
    file.content = scrub(std::move(file.content), secrets);
  }
  shell.end_live();
  if (auto written = write_packed(shell, path, tar_archive(files, now_ms)); !written)
    return tl::unexpected(written.error());
  shell.out(shell.format == Format::json ? list_json("duet.report/1", "files", {path}) : path + "\n");
  for (const std::string& name : others) {
    shell.note(fmt::format("The journal of {0} is not included: run 'duet report' on {0}, too.\n", name));
  }
  return Exit::ok;
}

}  // namespace duet::cli
