// SPDX-License-Identifier: Apache-2.0
// See scripts.hpp.
#include "core/keepalived/scripts.hpp"

#include <algorithm>

#include "core/base/format.hpp"
#include "core/keepalived/keywords.hpp"
#include "core/keepalived/network.hpp"

namespace duet::keepalived {

namespace {

constexpr int heaviest = 254;
constexpr int most_attempts = 1000;

}  // namespace

bool Scripts::take_global(const Statement& statement) {
  if (statement.keyword() == "script_user") {
    rules_.user = user_of(statement.word(1), statement.word(2));
    note(findings_, Fate::carried_over, statement, "the user of the scripts that follow");
  } else if (statement.keyword() == "enable_script_security") {
    rules_.is_secure = true;
    note(findings_, Fate::carried_over, statement, "Duet never runs a script as root that others can change");
  } else {
    return false;
  }
  return true;
}

bool Scripts::take_definition(const Statement& statement) {
  const bool is_script = statement.keyword() == "vrrp_script";
  if (!is_script && statement.keyword() != "vrrp_track_process") return false;
  const std::string name{statement.word(1)};
  Definition definition{&statement, {statement.place, plain_name(name) + (is_script ? "" : "-process")}};
  std::optional<std::string> user;
  for (const Statement& setting : statement.block) {
    if (!check_block(definition.findings, setting)) continue;
    if (is_script && setting.keyword() == "user") user = user_of(setting.word(1), setting.word(2));
    take_setting(setting, definition);
  }
  if (user && definition.script) definition.script->rules.user = user;
  if (!definitions_.try_emplace({is_script, name}, std::move(definition)).second) {
    note(findings_, Fate::no_effect, statement, formatted("keepalived uses the first one that is named {}", name));
  }
  return true;
}

void Scripts::take_setting(const Statement& setting, Definition& definition) {
  Tracker& tracker = definition.tracker;
  Findings& findings = definition.findings;
  const std::string& keyword = setting.keyword();
  const bool is_script = definition.statement->keyword() == "vrrp_script";
  const std::size_t noted = findings.size();
  if (keyword == "weight") {
    tracker.weight = number_in(setting, 1, -heaviest, heaviest, findings).value_or(0);
    tracker.is_reversed = setting.word(2) == "reverse";
  } else if (!is_script && keyword == "process") {
    tracker.test = own_test_for({{"pidof", std::string{setting.word(1)}}});
    if (tracker.test.empty() || setting.words.size() > 2) {
      note(findings, Fate::lost, setting, "Duet looks for a name of up to 15 characters; use a vrrp_script with pgrep");
    }
  } else if (!is_script) {
    if (keyword != "quorum" || setting.word(1) != "1") note_other(findings, Section::process, setting);
  } else if (keyword == "script") {
    definition.script = {setting, rules_};
    return;
  } else if (keyword == "interval") {
    tracker.interval = seconds_in(setting, findings).value_or(1s);
    if (tracker.interval == 0s) tracker.interval = 1s;
  } else if (keyword == "timeout") {
    tracker.timeout = seconds_in(setting, findings).value_or(0s);
  } else if (keyword == "rise" || keyword == "fall") {
    (keyword == "rise" ? tracker.rise : tracker.fall) = number_in(setting, 1, 1, most_attempts, findings).value_or(1);
  } else if (keyword == "init_fail") {
    tracker.fails_at_first = true;
  } else if (keyword != "user") {
    note_other(findings, Section::script, setting);
  }
  if (findings.size() == noted) {
    findings.push_back(
        {Fate::carried_over, setting.place, formatted("{}: of the tracker {}", setting.text, tracker.name)});
  }
}

bool Scripts::take_tracking(const Statement& statement, std::vector<Tracking>& trackings) {
  const std::string& kind = statement.keyword();
  if (kind != "track_script" && kind != "track_process" && kind != "track_interface") return false;
  if (statement.block.empty()) note(findings_, Fate::no_effect, statement, "it is empty");
  for (const Statement& line : statement.block) {
    Tracking tracking{&statement, &line};
    if (kind != "track_interface") {
      const auto known = definitions_.find({kind == "track_script", line.keyword()});
      if (known == definitions_.end()) {
        note(findings_, Fate::no_effect, line, "keepalived skips it too, because it is not defined before this line");
        continue;
      }
      tracking.weight = known->second.tracker.weight;
      tracking.is_reversed = known->second.tracker.is_reversed;
    }
    if (line.has_block || (line.words.size() > 1 && line.word(1) != "weight") ||
        (kind == "track_interface" && !is_interface_name(line.keyword()))) {
      note(findings_, Fate::lost, line, formatted("a line of {} is NAME [weight NUMBER [reverse]]", kind));
      continue;
    }
    if (line.words.size() > 1) tracking.weight = number_in(line, 2, -heaviest, heaviest, findings_).value_or(0);
    if (line.words.size() > 3) tracking.is_reversed = line.word(3) == "reverse";
    trackings.push_back(tracking);
  }
  return true;
}

bool Scripts::take_notify(const Statement& statement, const std::string& owner, std::vector<Notify>& notifies) {
  const std::string& keyword = statement.keyword();
  const std::string event =
      keyword == "notify" ? "any" : keyword.substr(keyword.starts_with("notify_") ? 7 : keyword.size());
  if (keyword != "notify" && event != "master" && event != "backup" && event != "fault" && event != "stop")
    return false;
  if (std::ranges::contains(notifies, event, &Notify::event)) {
    note(findings_, Fate::no_effect, statement, "keepalived uses the first one");
    return true;
  }
  const ScriptLine line{statement, rules_};
  if (auto program = read_program(line, findings_); program && accept(*program, line)) {
    notifies.push_back({statement.place, event, formatted("{}-{}", owner, event), *program});
  }
  return true;
}

bool Scripts::accept(Program& program, const ScriptLine& line) {
  if (!examine(program, line, sources_, findings_)) return false;
  const std::string& path = program.words.front();
  const bool is_packaged = path.starts_with("/bin/") || path.starts_with("/usr/bin/") || path.starts_with("/usr/sbin/");
  if (program.user.empty() && !line.rules.is_secure && !is_packaged && !std::exchange(has_named_security_, true)) {
    note(findings_, Fate::differs, line.statement,
         "as with enable_script_security, Duet runs a script as root only if nobody else can change it");
  }
  return true;
}

void Scripts::complete(Definition& definition) {
  Tracker& tracker = definition.tracker;
  findings_.append_range(definition.findings);
  if (definition.script) {
    auto program = read_program(*definition.script, findings_);
    if (program) tracker.test = own_test_for(*program);
    if (!tracker.test.empty()) {
      note(findings_, Fate::carried_over, definition.script->statement,
           formatted("{}, which needs no script", tracker.test));
      const std::string& path = program->words.front();
      if (tracker.test.starts_with("process=") && !is_installed(path, sources_)) {
        note(findings_, Fate::differs, definition.script->statement,
             formatted("{} was not found here. Without it keepalived tracks nothing, but Duet does", path));
      }
    } else if (program && accept(*program, *definition.script)) {
      tracker.program = *program;
    }
  }
  const bool works = !tracker.test.empty() || !tracker.program.words.empty();
  note(findings_, works ? Fate::carried_over : Fate::lost, *definition.statement,
       formatted("{} {}", tracker.name, works ? "is a tracker" : "has no test that Duet can run"));
}

std::optional<Tracker> Scripts::use(const Tracking& tracking) {
  const std::string& name = tracking.line->keyword();
  Tracker tracker{{}, plain_name(name) + "-link", "interface=" + name};
  if (tracking.list->keyword() != "track_interface") {
    Definition& definition = definitions_.at({tracking.list->keyword() == "track_script", name});
    if (!std::exchange(definition.is_used, true)) complete(definition);
    tracker = definition.tracker;
  }
  if (tracker.test.empty() && tracker.program.words.empty()) return std::nullopt;
  tracker.place = tracking.line->place;
  tracker.weight = tracking.weight;
  tracker.is_reversed = tracking.is_reversed;
  return tracker;
}

void Scripts::note_unused() {
  for (const auto& [key, definition] : definitions_) {
    if (!definition.is_used)
      note(findings_, Fate::no_effect, *definition.statement, formatted("no instance uses {}", key.second));
  }
}

}  // namespace duet::keepalived
