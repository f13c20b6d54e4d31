// SPDX-License-Identifier: Apache-2.0
// Each option that a command accepts makes a difference, or tests/golden/cli/options.txt says why it need not.

#include <map>
#include <set>

#include "cli/commands/tables/table.hpp"
#include "cli/grammar/parse.hpp"
#include "cli/words/words.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/codec/ipc_codec.hpp"
#include "core/codec/setup_codec.hpp"
#include "tests/catch.hpp"
#include "tests/unit/cli/furnished.hpp"
#include "tests/unit/cli/synopsis.hpp"

namespace duet::cli::test {

namespace {

using CommandOption = std::pair<std::string, std::string>;

struct SampleLine {
  std::string state;  ///< of states(); empty: the furnished cluster
  std::vector<std::string> words;
  std::vector<std::string> before = {};  ///< commands that prepare the cluster
};

class OptionTrials {
 public:
  OptionTrials() {
    for (const std::string& line : all_synopsis_lines(file_, output_)) add_line("", line);
    const std::string text = read_file(DUET_GOLDEN_CLI "/options.txt").value();
    for (const std::string_view line : split(text, '\n')) {
      if (!line.starts_with('#')) read_row(split(line, '|'));
    }
  }

  /// What is wrong with the pair; empty if nothing.
  std::string fault_of(const Command& command, const OptionInfo& option) {
    const CommandOption pair{std::string{command.words}, std::string{option.name}};
    if (option.name == "force" || option.name == "yes") return unlisted_override(command, option);
    if (!general_.contains(pair.second) &&
        std::ranges::contains(split(command.idle, ' '), option.name) != holding_.contains(pair))
      return "Command::idle, by which the help leaves it out, disagrees with the rows 'holds'";
    if (general_.contains(pair.second)) return option.where == 1 ? "" : "it is no option of all commands";
    if (const auto tested = tested_.extract(pair)) {
      const auto& [file, spelling] = tested.mapped();
      return read_file(DUET_SOURCES "/tests/" + file).value_or("").contains(spelling) ? "" : file + " does not use it";
    }
    const bool acts = std::ranges::any_of(lines_[pair.first], [&](const auto& line) { return acts_in(line, option); });
    if (holding_.erase(pair) > 0) return acts ? "it has an effect, but is listed as having none" : "";
    return acts ? "" : "it has no effect";
  }

  /// The rows about pairs that fault_of() was not asked for.
  [[nodiscard]] std::set<CommandOption> unused_rows() const {
    std::set<CommandOption> rows = holding_;
    for (const auto& row : tested_) rows.insert(row.first);
    return rows;
  }

  /// The lines that change something with --confirm-within that no rollback takes back.
  [[nodiscard]] std::string lasting_changes() const {
    std::string found;
    for (const auto& [command, lines] : lines_) {
      for (SampleLine line : lines) {
        line.words.emplace_back("--confirm-within=5s");
        FakeDaemon daemon = cluster_of(line);
        static_cast<void>(duet(daemon, line.words, call_));
        const auto is_safe = [](const AdminRequest& request) {
          const auto* action = std::get_if<ClusterAction>(&request.body);
          return request.dry_run ||
                 (action != nullptr ? std::holds_alternative<RenewReadiness>(*action) : !!request.confirm_within);
        };
        if (!std::ranges::all_of(daemon.requests, is_safe) || !std::ranges::all_of(daemon.admind.requests, only_asks))
          found += join(line.words, " ") + '\n';
      }
    }
    return found;
  }

 private:
  /// The help must list --force or --yes if the option gets one of the command's lines past a refusal.
  std::string unlisted_override(const Command& command, const OptionInfo& option) {
    if (matters(command, option) || (option.name == "force" && !command.asks.empty())) return "";  // it implies --yes
    const std::string name = formatted("--{}", option.name);
    for (SampleLine line : lines_[std::string{command.words}]) {
      std::erase_if(line.words, [](const std::string& word) { return word == "--force" || word == "--yes"; });
      for (const char* state : {"", "standby", "failed-start"}) {
        if (*state != 0) line.state = state;
        if (transcript(line, {}).code != transcript(line, {name}).code) return "it matters, but the help lacks it";
      }
    }
    return "";
  }

  void read_row(std::vector<std::string_view> cells) {
    for (std::string_view& cell : cells)
      cell = cell.substr(0, cell.find_last_not_of(' ') + 1).substr(cell.find_first_not_of(' '));
    if (cells.at(0) == "value") values_.emplace(cells.at(1), cells.at(2));
    if (cells.at(0) == "try") add_line(cells.size() > 2 ? std::string{cells[2]} : "", std::string{cells.at(1)});
    for (const auto option : split(cells.at(0) == "general" ? cells.at(1) : "", ' ')) general_.emplace(option);
    if (cells.at(0) != "holds" && cells.at(0) != "tested") return;
    for (const auto command : split(cells.at(1), ';')) {
      for (const auto option : split(cells.at(2), ' ')) {
        const CommandOption pair{std::string{command}, std::string{option}};
        const std::string last{cells.at(3)};
        if (cells[0] == "holds") holding_.insert(pair);
        if (cells[0] == "tested") tested_[pair] = {last, cells.size() > 4 ? std::string{cells[4]} : "--" + pair.second};
      }
    }
  }

  void add_line(const std::string& state, const std::string& line) {
    const auto commands = split(line, '&');
    std::vector<std::string> words = words_of(std::string{commands.back()});
    std::ranges::replace(words, std::string{"FILE"}, file_.path());
    const auto call = parse(command_table(), words);
    INFO(line);
    REQUIRE(call);
    lines_[std::string{call->command->words}].push_back(
        {state, std::move(words), {commands.begin(), commands.end() - 1}});
  }

  [[nodiscard]] FakeDaemon cluster_of(const SampleLine& line) const {
    FakeDaemon daemon = furnished_;
    if (!line.state.empty()) daemon.view = states().at(line.state)();
    for (const std::string& command : line.before) static_cast<void>(duet(daemon, command, call_));
    daemon.requests.clear();
    return daemon;
  }

  /// All that a command prints and asks for. The typed line is left out, because it has the option.
  [[nodiscard]] Printed transcript(const SampleLine& line, const std::vector<std::string>& more) const {
    FakeDaemon daemon = cluster_of(line);
    std::vector<std::string> words = line.words;
    words.append_range(more);
    Printed printed = duet(daemon, words, call_);
    printed.out +=
        formatted("{} {} {} {}", printed.code, daemon.questions, daemon.tried.size(), daemon.programs.size());
    const auto add = [&](const Bytes& bytes) { printed.out.append(bytes.begin(), bytes.end()); };
    for (AdminRequest& request : daemon.requests) {
      request.command.clear();
      add(encode(IpcRequest{1, request}));
    }
    for (const SetupRequestBody& request : daemon.admind.requests) add(encode(SetupRequest{1, request}));
    if (const auto sudo = printed.err.find("sudo duet"); sudo != std::string::npos) printed.err.resize(sudo);
    return printed;
  }

  [[nodiscard]] bool acts_in(SampleLine line, const OptionInfo& option) const {
    // What the guard makes of these two is tested once. Here the command must bring its forecast to the guard.
    if ((option.name == "safe" || option.name == "no-strict") && !std::ranges::contains(line.words, "--safe"))
      return transcript(line, {"--no-strict", "--yes"}).err.contains("--no-strict has no effect without --safe");
    if (option.name == "brief") line.words.emplace_back("--dry-run");
    const std::string name = formatted("--{}", option.name);
    std::vector<std::string> given{name};
    if (const auto value = values_.find(option.name); value != values_.end()) given[0] += '=' + value->second;
    const auto typed =
        std::ranges::find_if(line.words, [&](const auto& word) { return word.substr(0, word.find('=')) == name; });
    if (typed != line.words.end()) {
      const auto end = typed + (option.arity == Arity::required && *typed == name ? 2 : 1);
      given.assign(typed, end);
      line.words.erase(typed, end);
    }
    const Printed with = transcript(line, given);
    const Printed without = transcript(line, {});
    return with.code != static_cast<int>(Exit::usage) && (with.out != without.out || with.err != without.err);
  }

  FakeDaemon furnished_ = furnished();
  PlanFile file_{duet(furnished_, "export").out};
  PlanFile output_{""};
  Call call_{.input = {"secret"}, .corosync_conf = corosync_conf};
  std::map<std::string, std::vector<SampleLine>> lines_;
  std::map<std::string, std::string, std::less<>> values_;
  std::set<std::string> general_;
  std::set<CommandOption> holding_;
  std::map<CommandOption, std::pair<std::string, std::string>> tested_;  ///< the file, and the spelling there
};

}  // namespace

TEST_CASE("options: no command accepts one that promises an effect and has none", "[cli][options]") {
  OptionTrials trials;
  std::string faults;
  for (const auto& part : command_table()) {
    for (const Command& command : part) {
      if (command.kind == Kind::later) continue;
      for (const OptionInfo& option : all_options()) {
        std::string fault = accepts(command, option) ? trials.fault_of(command, option) : "";
        if (!accepts(command, option) && (option.name == "yes" || option.name == "force")) fault = "it is refused";
        if (!fault.empty()) faults += formatted("{} --{}: {}\n", command.words, option.name, fault);
      }
    }
  }
  for (const auto& [command, option] : trials.unused_rows())
    faults += formatted("{} --{}: it is listed, but not accepted\n", command, option);
  INFO(faults);
  CHECK(faults.empty());
}

TEST_CASE("options: with --confirm-within, nothing changes that is not rolled back", "[cli][options]") {
  CHECK(OptionTrials{}.lasting_changes().empty());
  FakeDaemon daemon = furnished();
  const Printed refused = duet(daemon, "consent give /etc/myapp --confirm-within=5s --yes");
  CHECK(refused.code == 64);
  CHECK_THAT(refused.err, Catch::Contains("only a change of the configuration can be rolled back"));
  for (const char* line : {"cluster enable --wait=soon", "cluster node add server4 --wait"})
    CHECK(duet(daemon, line).code == 64);
}

TEST_CASE("options: the report reads the ends of its journal", "[cli][options]") {
  FakeDaemon daemon = furnished();
  for (const std::string option : {"--from", "--to"})
    CHECK_THAT(duet(daemon, "report /nonexistent/report " + option + "=soon").err, Catch::Contains("'soon'"));
}

TEST_CASE("options: init can leave a new cluster stopped", "[cli][options]") {
  FakeDaemon daemon;
  daemon.down = true;
  const std::string init = "init TestCluster server4 --token=CODE --dry-run";
  CHECK_THAT(duet(daemon, init).out, Catch::Contains("--start"));
  CHECK_THAT(duet(daemon, init + " --no-start").out, Catch::Contains("cluster setup") && !Catch::Contains("--start"));
  CHECK(duet(daemon, init + " --no-start --wait").code == 64);
}

}  // namespace duet::cli::test
