// SPDX-License-Identifier: Apache-2.0
// The fake daemon and the fake agents. Changes go through core/admin, so that what a command asks for is judged as the
// real daemon judges it.
#include "tests/unit/cli/fixture.hpp"

#include <algorithm>
#include <cstdlib>
#include <ctime>
#include <memory>

#include "cli/agents/catalog.hpp"
#include "cli/commands/run.hpp"
#include "cli/words/words.hpp"
#include "core/admin/admin.hpp"
#include "core/agentapi/kept_secrets.hpp"
#include "core/base/format.hpp"

namespace duet::cli::test {

namespace {

class FakeConnection final : public Connection {
 public:
  FakeConnection(FakeDaemon& daemon, Instant& now) : daemon_{daemon}, now_{now} {}

  Outcome<IpcReplyBody> call(IpcRequestBody body, const CallOptions& /*options*/) override {
    if (daemon_.down) {
      return cli::failure({.code = Exit::not_running,
                           .id = "E18",
                           .what = "duetd is not running on this node",
                           .fix = "duet cluster start"});
    }
    if (const auto* question = std::get_if<GetCluster>(&body)) return cluster(*question);
    if (std::holds_alternative<GetHistory>(body)) return daemon_.history;
    if (const auto* question = std::get_if<GetEvents>(&body)) return events_after(daemon_.events, question->newer_than);
    return change(std::get<AdminRequest>(body));
  }

 private:
  ClusterView cluster(const GetCluster& question) {
    if (daemon_.questions++ > 0 && daemon_.later) daemon_.later(daemon_.view);
    now_ = now_ + std::chrono::milliseconds{question.wait_ms} + 1ms;
    ++daemon_.view.generation;
    return daemon_.view;
  }

  Outcome<IpcReplyBody> change(const AdminRequest& request) {
    if (const auto* action = std::get_if<ClusterAction>(&request.body)) {
      if (const auto* trial = std::get_if<TryDevice>(action)) {
        daemon_.tried.push_back(trial->device);
        AdminReply reply;
        reply.trial = daemon_.trial;
        return reply;
      }
      if (std::holds_alternative<AskPowerState>(*action)) return daemon_.power_state;
      if (std::holds_alternative<ClaimLeave>(*action)) return daemon_.claim_leave(daemon_.view);
    }
    if (request.stops_first) return AdminReply{daemon_.refuse_in_advance, {}, {}, {}};
    daemon_.requests.push_back(request);
    if (daemon_.lose_changes) {
      return cli::failure({.code = Exit::unknown_result,
                           .id = "E27",
                           .what = "result unknown: connection lost 0.4 s after the request was sent",
                           .fix = "duet history -n 3"});
    }
    AdminReply reply;
    reply.notes = daemon_.notes;
    reply.error = daemon_.refuse;
    if (reply.error) return reply;
    reply.emergency = daemon_.emergency;
    if (request.dry_run) return reply;
    if (request.verdict == Verdict::keep) {
      reply.position = daemon_.view.committed.position;
      return reply;
    }
    if (const auto* edits = std::get_if<std::vector<ConfigEdit>>(&request.body)) {
      if (daemon_.overtake) std::exchange(daemon_.overtake, {})(daemon_.view);
      if (request.based_on && *request.based_on != daemon_.view.committed.position) {
        reply.error = Error{Errc::refused, "the configuration was changed in the meantime"};
        return reply;
      }
      auto after = apply_edits(daemon_.view.effective, *edits, request.confirmed);
      if (!after) {
        reply.error = after.error();
        return reply;
      }
      daemon_.view.effective = *after;
      daemon_.view.committed.config = std::move(*after);
      daemon_.view.committed.command = request.command;
      reply.position = {1, ++daemon_.view.committed.position.index};
    }
    return reply;
  }

  FakeDaemon& daemon_;
  Instant& now_;
};

class FakeSetup final : public Setup {
 public:
  FakeSetup(FakeAdmind& admind, Instant& now) : admind_{admind}, now_{now} {}
  Outcome<SetupResult> call(SetupRequestBody body, const SetupWaiting& waiting) override {
    if (admind_.down) {
      return cli::failure({.code = Exit::not_running,
                           .what = "duet-admind is not running on this node",
                           .fix = "systemctl enable --now duet-admind"});
    }
    if (const auto* secret = std::get_if<KeepSecret>(&body)) {
      auto& known = admind_.secrets;
      if (!secret->reference.empty()) return keep_by_reference(*secret);
      const auto found = std::find(known.begin(), known.end(), secret->value.view());
      SetupResult kept;
      kept.text = secret_reference(formatted("{:032x}", found - known.begin()));
      if (found == known.end()) known.emplace_back(secret->value.view());
      return kept;
    }
    if (const auto* control = std::get_if<ControlJobOn>(&body)) {
      admind_.jobs.push_back(control->request);
      return SetupResult{admind_.other_job, {}, "job", {}, {}};
    }
    admind_.requests.push_back(body);
    if (std::holds_alternative<AskDuetdOn>(body)) now_ = now_ + 100ms;  // a duetd that has no news waits for them
    if (waiting.idle) waiting.idle();
    return admind_.answer ? admind_.answer(body, waiting.progress) : SetupResult{};
  }

 private:
  SetupResult keep_by_reference(const KeepSecret& secret) {
    const std::size_t index = std::stoul(secret.reference.substr(secret.reference.size() - 2), nullptr, 16);
    auto& known = admind_.secrets;
    if (index >= known.size()) known.resize(index + 1);
    if (known[index].empty()) known[index] = secret.value.view();
    if (known[index].empty()) return {Error{Errc::not_found, "no such secret"}, {}, {}, {}, {}};
    return {{}, {}, secret.reference, {}, {}};
  }

  FakeAdmind& admind_;
  Instant& now_;
};

AgentParameter parameter(std::string name, std::string type, bool required = false, std::string default_value = {}) {
  AgentParameter p;
  p.name = std::move(name);
  p.type = std::move(type);
  p.required = required;
  p.default_value = std::move(default_value);
  p.short_description = "what " + p.name + " does";
  return p;
}

AgentAction action(std::string name, std::string timeout, std::string interval = {}) {
  AgentAction a;
  a.name = std::move(name);
  a.timeout = std::move(timeout);
  a.interval = std::move(interval);
  return a;
}

AgentMetadata metadata_of(const AgentRef& agent) {
  AgentMetadata m;
  m.name = agent.type;
  m.short_description = "agent " + agent.type;
  m.actions = {action("start", "20s"), action("stop", "20s"), action("monitor", "20s", "10s"),
               action("meta-data", "5s")};
  if (agent.type == "IPaddr2") {
    m.actions.push_back(action("validate-all", "20s"));
    m.parameters = {parameter("ip", "string", true), parameter("cidr_netmask", "string"), parameter("nic", "string"),
                    parameter("arp_count", "integer", false, "5"), parameter("lvs_support", "boolean", false, "false")};
  }
  if (agent.type == "twin") {
    m.parameters = {parameter("config", "string", false, "/etc/twin.conf"), parameter("host", "string"),
                    parameter("port", "integer")};
    for (AgentParameter& each : m.parameters) each.unique = true;
    m.parameters[1].unique_group = m.parameters[2].unique_group = "address";
  }
  if (agent.standard == "stonith") {
    m.parameters = {parameter("plug", "string", true),
                    parameter("port", "string"),
                    parameter("ipport", "string", false, "1229"),
                    parameter("timeout", "second", false, "30"),
                    parameter("auth", "select"),
                    parameter("passwd", "string"),
                    parameter("action", "string", true)};
    m.actions.push_back(action("status", "20s"));
    m.parameters[1].deprecated = true;
    m.parameters[0].obsoletes = "port";
    m.parameters[4].options = {"none", "sha256"};
  }
  return m;
}

class FakeCatalog final : public AgentCatalog {
 public:
  explicit FakeCatalog(const Call& call) : call_{call} {}
  std::vector<AgentRef> list() override {
    return {{"ocf", "heartbeat", "Dummy"}, {"ocf", "heartbeat", "IPaddr2"}, {"ocf", "pacemaker", "Stateful"},
            {"ocf", "duet", "IPaddr2"},    {"ocf", "alpha", "twin"},        {"ocf", "beta", "twin"},
            {"stonith", "", "fence_xvm"},  {"systemd", "", "haproxy"},      {"systemd", "", "nginx"}};
  }
  bool installed(const AgentRef& agent) override {
    const auto all = list();
    const bool unlisted =
        agent.text() == "systemd:getty@" || agent.type == "fence_sbd" || agent.type == "fence_ipmilan";
    return unlisted || std::find(all.begin(), all.end(), agent) != all.end();
  }
  Outcome<AgentMetadata> metadata(const AgentRef& agent) override { return metadata_of(agent); }
  Outcome<void> validate(const AgentRef& agent, const std::string& id, const Attributes& parameters) override {
    const auto nic = parameters.find("nic");
    if (nic == parameters.end() || nic->second != "nosuch") return {};
    return cli::failure({.what = id + ": " + agent.text() + " rejects these values", .why = "no interface nosuch"});
  }
  Outcome<AgentOutput> act(const AgentRef& /*agent*/, const OcfCall& ocf) override {
    if (ocf.action == "validate-all") {
      const bool rejects = ocf.parameters.contains(call_.rejected) || ocf.meta.contains(call_.rejected);
      return AgentOutput{rejects ? 6 : 0, "ocf-exit-reason:bad " + call_.rejected + "\n"};
    }
    if (!call_.device) return AgentOutput{0, ""};
    auto [code, text] = call_.device({{"resource", ocf.resource}, {"action", ocf.action}});
    return AgentOutput{code, std::move(text)};
  }

 private:
  const Call& call_;
};

Machine fake_machine(FakeDaemon& daemon, const Call& call, Instant& now) {
  Machine machine;
  machine.unit_enabled = [&call](std::string_view unit) {
    return std::find(call.enabled_units.begin(), call.enabled_units.end(), unit) != call.enabled_units.end();
  };
  machine.unit_active = [&call](std::string_view unit) {
    if (unit == "duetd-leave.service") return call.is_leaving;
    return std::find(call.stopped_units.begin(), call.stopped_units.end(), unit) == call.stopped_units.end();
  };
  auto lines = std::make_shared<std::vector<std::string>>(call.input);
  machine.read_line = [lines](bool) -> std::optional<std::string> {
    if (lines->empty()) return std::nullopt;
    std::string line = lines->front();
    lines->erase(lines->begin());
    return line;
  };
  machine.input_is_terminal = call.input_terminal;
  machine.root = call.root;
  machine.as_pcs = call.as_pcs;
  machine.trusted_keys = [&call] { return call.trusted_keys; };
  machine.host_name = call.host_name;
  machine.corosync_conf = [&call]() -> Outcome<std::string> {
    if (!call.corosync_conf.empty()) return call.corosync_conf;
    return cli::failure({.code = Exit::not_found, .what = "there is no corosync.conf"});
  };
  machine.agent_secrets = [&call] { return call.agent_secrets; };
  machine.now = [&now, step = call.clock_step] { return now = now + step; };
  machine.ask = [&daemon](const std::string& program, const std::vector<std::string>& arguments) {
    daemon.programs.push_back(program + " " + join(arguments, " "));
    return daemon.programs_work ? std::optional<std::string>{"disabled\n"} : std::nullopt;
  };
  machine.run = [&call](const ProgramCall& program) -> Outcome<ProgramOutput> {
    if (program.command.front().ends_with("/journalctl")) return ProgramOutput{0, call.journal};
    if (program.command.front().ends_with("/tail")) return ProgramOutput{0, call.journal};  // the private logs
    return run_program(program);
  };
  machine.sleep = [&now](Duration time) { now = now + time; };
  machine.ask_alertd = [&daemon](const AlertRequest&, Duration) -> Result<AlertReply> {
    return AlertReply{daemon.alert_results};
  };
  machine.state_directory = call.state_directory;
  machine.screen = call.screen;
  machine.file_root = call.file_root;
  machine.unix_ms = [] { return std::int64_t{1'795'356'286'120}; };
  return machine;
}

}  // namespace

EventsReply events_after(EventsReply events, std::uint64_t number) {
  std::erase_if(events.items, [number](const ClusterEvent& event) { return event.number <= number; });
  return events;
}

Printed duet(FakeDaemon& daemon, const std::vector<std::string>& arguments, const Call& call) {
  ::setenv("TZ", "CET-1", 1);  // NOLINT: tests have one thread
  ::tzset();
  Printed result;
  Instant now{};
  Shell shell{{[&](std::string_view text) { result.out += text; }, false, call.color, 80},
              {[&](std::string_view text) { result.err += text; }, call.err_terminal, false, 100},
              fake_machine(daemon, call, now),
              std::make_unique<FakeConnection>(daemon, now),
              std::make_unique<FakeSetup>(daemon.admind, now),
              std::make_unique<FakeCatalog>(call)};
  result.code = run(shell, arguments);
  return result;
}

Printed duet(FakeDaemon& daemon, const std::string& line, const Call& call) {
  return duet(daemon, words_of(line), call);
}

std::vector<std::string> words_of(const std::string& line) {
  std::vector<std::string> words;
  std::string word;
  bool any = false;
  char quote = 0;
  for (const char c : line) {
    if (quote != 0 && c == quote) {
      quote = 0;
    } else if (quote == 0 && (c == '"' || c == '\'')) {
      quote = c;
      any = true;
    } else if (quote == 0 && c == ' ') {
      if (any) words.push_back(word);
      word.clear();
      any = false;
    } else {
      word += c;
      any = true;
    }
  }
  if (any) words.push_back(word);
  return words;
}

}  // namespace duet::cli::test
