// SPDX-License-Identifier: Apache-2.0
// Opened like an agent: only what belongs to root and nobody else can write is executed.
#include "daemon/execd/readiness/service_test.hpp"

#include <algorithm>
#include <cctype>
#include <filesystem>
#include <map>
#include <mutex>

#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "daemon/execd/readiness/confinement.hpp"
#include "platform/process/agent_file.hpp"
#include "platform/process/run.hpp"

namespace duet::execd {

namespace {

constexpr std::size_t output_max = 256UL * 1024;  // the complaint can follow a warning for each virtual host

bool has_text(std::string_view line, std::string_view text) {
  return line.find(text) != std::string_view::npos;
}

/// Apache names the place of an error in one line, and the error in the next.
std::vector<std::string> lines_of_output(Software software, std::string_view output) {
  std::vector<std::string> lines;
  for (const std::string_view line : split_keeping_empty(output, '\n')) {
    if (software == Software::apache && !lines.empty() && lines.back().ends_with(':')) {
      lines.back() += formatted(" {}", line);
    } else if (!line.empty()) {
      lines.emplace_back(line);
    }
  }
  return lines;
}

/// Not a warning, and not the summary that follows the complaints.
bool is_complaint(Software software, std::string_view line) {
  switch (software) {
    case Software::haproxy:
      return line.starts_with("[ALERT]") && !has_text(line, "Error(s) found in") && !has_text(line, "Fatal errors");
    case Software::nginx:
      return has_text(line, "[emerg]");
    case Software::apache:
      return has_text(line, "Syntax error") || has_text(line, "Could not open") || has_text(line, "Cannot access") ||
             has_text(line, "Configuration error");
    case Software::samba:
      if (line.starts_with('\t')) return false;  // a setting in the dump, such as "invalid users"
      return has_text(line, "ERROR") || has_text(line, "not a") || has_text(line, "not boolean") ||
             has_text(line, "Can't") || has_text(line, "nvalid");
    case Software::corosync:
      return has_text(line, "error") && !has_text(line, "exiting with status");
    case Software::other:
      return false;
  }
  return false;
}

std::string shortened(Software software, std::string_view line) {
  // Without nginx's time and process id, which would make each examination find something new.
  if (software == Software::nginx && has_text(line, "[emerg] ")) {
    line.remove_prefix(line.find("[emerg] ") + 8);
    if (line.find('#') < line.find(' ')) line.remove_prefix(line.find(' ') + 1);
  }
  // Jan 05 13:26:26.161 error   [MAIN  ] Nodeid 1 appears twice in corosync.conf
  if (software == Software::corosync && has_text(line, " error ") && has_text(line, "] "))
    line.remove_prefix(line.find("] ") + 2);
  if (software != Software::haproxy) return std::string{line};
  // [ALERT]    (4711) : config : parsing [/etc/haproxy/haproxy.cfg:31] : unknown keyword 'blance' in 'backend' section
  const std::size_t open = line.find("parsing [");
  const std::size_t close = line.find("] : ", open == std::string_view::npos ? 0 : open);
  if (open != std::string_view::npos && close != std::string_view::npos) {
    const std::string_view place = line.substr(open + 9, close - open - 9);
    return formatted("{}: {}", place.substr(place.rfind('/') + 1), line.substr(close + 4));
  }
  const std::size_t colon = line.find(" : ");
  return std::string{line.substr(colon == std::string_view::npos ? 0 : colon + 3)};
}

/// Tests that have outlived SIGKILL, as on a hung file system. No second one is started beside each.
class UndeadTests {
 public:
  bool has(const std::vector<std::string>& command) {
    const std::lock_guard lock{mutex_};
    std::erase_if(tests_, [](const auto& test) { return reap(test.second).has_value(); });
    return tests_.contains(command);
  }
  void add(const std::vector<std::string>& command, UniqueFd process) {
    const std::lock_guard lock{mutex_};
    tests_.insert_or_assign(command, std::move(process));
  }

 private:
  std::mutex mutex_;
  std::map<std::vector<std::string>, UniqueFd> tests_;
};

}  // namespace

std::optional<std::string> first_complaint(Software software, std::string_view output, const Excuse& excuse) {
  const std::vector<std::string> lines = lines_of_output(software, output);
  std::vector<std::string> complaints = lines;
  std::erase_if(complaints, [software](const std::string& line) { return !is_complaint(software, line); });
  if (lines.empty()) return "";
  if (complaints.empty()) complaints = {software == Software::apache ? lines.front() : lines.back()};
  const auto found = std::ranges::find_if_not(complaints, excuse);
  return found == complaints.end() ? std::nullopt : std::optional{shortened(software, *found)};
}

std::string place_of_complaint(Software software, std::string_view complaint) {
  const auto from = [&](std::size_t at, std::size_t skipped) {
    return at == std::string_view::npos ? std::string_view{} : complaint.substr(at + skipped);
  };
  std::string_view file;
  std::string_view line;
  if (software == Software::apache) {  // "Syntax error on line 3 of /a.conf:", once for each level of inclusion
    line = from(complaint.rfind("Syntax error on line "), 21);
    file = line.substr(std::min(line.size(), line.find('/')));
  } else {
    if (software == Software::nginx) file = from(complaint.rfind(" in /"), 4);
    if (software == Software::haproxy)
      file = complaint.find(':') < complaint.find(' ') ? complaint : from(complaint.find("[/"), 1);
    if (has_text(file, ":")) line = file.substr(file.find(':') + 1);
  }
  file = file.substr(0, file.find(':'));
  line = line.substr(0, line.find_first_not_of("0123456789"));
  // Readers get the place, so it must be no other part of the complaint.
  const auto fits_path = [](char c) {
    return std::isalnum(static_cast<unsigned char>(c)) != 0 || std::string_view{"_.@/+-"}.contains(c);
  };
  return file.empty() || line.empty() || !std::ranges::all_of(file, fits_path) ? "" : formatted("{}:{}", file, line);
}

Result<ProgramEnd> run_test_program(const ServiceTest& test) {
  static auto* const undead = new UndeadTests;  // never taken down, as the threads that use it
  const std::filesystem::path path = test.command.front();
  const auto timed_out = [&] {
    return fail(Errc::timeout, formatted("{} has not ended within {} s", path.string(), test.limit / 1s));
  };
  if (undead->has(test.command)) return timed_out();
  const auto program = DUET_TRY(open_agent(path.parent_path(), path.filename()));
  std::vector<std::string> environment{"PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin", "LC_ALL=C"};
  for (const auto& [name, value] : test.variables) environment.push_back(formatted("{}={}", name, value));
  auto ran = DUET_TRY(run_to_end({.program = program.path,
                                  .command = test.command,
                                  .environment = environment,
                                  .limit = test.limit,
                                  .errors = StandardError::with_output,
                                  .output_max = output_max,
                                  .account = test.account}));
  if (ran.undead) undead->add(test.command, std::move(ran.undead));
  if (ran.end.how == Ending::timed_out) return timed_out();
  if (ran.end.how != Ending::exited) return fail(Errc::backend, path.string() + ' ' + ending_text(ran.end));
  return ProgramEnd{ran.end.number, std::move(ran.output)};
}

Result<void> run_service_test(const ServiceTest& test, const Excuse& excuse) {
  const auto end = DUET_TRY(test.software == Software::other ? run_test_program(test) : run_confined(test));
  const auto complaint = end.exit_code == 0 ? std::nullopt : first_complaint(test.software, end.output, excuse);
  if (!complaint) return {};
  return fail(Errc::invalid_config,
              complaint->empty() ? test.command.front() + " fails without a message" : *complaint);
}

}  // namespace duet::execd
