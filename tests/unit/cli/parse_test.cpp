// SPDX-License-Identifier: Apache-2.0
// The grammar: options anywhere, longest words first, and the table itself.
#include "cli/grammar/parse.hpp"

#include <set>

#include "cli/commands/run.hpp"
#include "cli/commands/tables/table.hpp"
#include "cli/words/words.hpp"
#include "core/base/text.hpp"
#include "tests/catch.hpp"
#include "tests/unit/cli/fixture.hpp"

namespace duet::cli::test {

namespace {

Outcome<Invocation> parse_line(const std::string& line) {
  return parse(command_table(), words_of(line));
}

std::vector<const Command*> all_commands() {
  std::vector<const Command*> all;
  for (const auto& part : command_table()) {
    for (const auto& command : part) all.push_back(&command);
  }
  return all;
}

}  // namespace

TEST_CASE("parse: options may stand anywhere and -- ends them", "[cli][parse]") {
  const auto call = parse_line("--wait=30s resource -q create --group G VIP IPaddr2 ip=1.2.3.4 --disabled -- --odd");
  REQUIRE(call);
  CHECK(call->words == "resource create");
  CHECK(call->args == std::vector<std::string>{"VIP", "IPaddr2", "ip=1.2.3.4", "--odd"});
  CHECK(call->value("wait") == "30s");
  CHECK(call->value("group") == "G");
  CHECK(call->has("disabled"));
  CHECK(call->has("quiet"));
}

TEST_CASE("parse: a blank never gives --wait a value", "[cli][parse]") {
  const auto call = parse_line("resource enable --wait VIP");
  REQUIRE(call);
  CHECK(call->value("wait") == "");
  CHECK(call->args == std::vector<std::string>{"VIP"});
}

TEST_CASE("parse: required values come with = or a blank, letters can be joined", "[cli][parse]") {
  CHECK(parse_line("status --output-format json")->value("output-format") == "json");
  CHECK(parse_line("status --output-format=json")->value("output-format") == "json");
  CHECK(parse_line("history -n3")->value("count") == "3");
  CHECK(parse_line("history -n 3")->value("count") == "3");
  const auto joined = parse_line("stonith confirm server4 -qy");
  REQUIRE(joined);
  CHECK(joined->has("quiet"));
  CHECK(joined->has("yes"));
  CHECK(parse_line("node standby --simulate")->has("dry-run"));
}

TEST_CASE("parse: what counts before the rest is found in both forms, too", "[cli][parse]") {
  const auto value = [](const std::vector<std::string>& words) { return early_option(words, "--request-timeout"); };
  CHECK(value({"status", "--request-timeout=5"}) == "5");
  CHECK(value({"--request-timeout", "300", "cluster", "sync"}) == "300");
  CHECK(value({"status", "--request-timeouts=5", "--", "--request-timeout=5"}) == std::nullopt);
  FakeDaemon daemon;
  for (const char* bad : {"soon", "0", "-1", "86401"}) {
    CHECK(duet(daemon, std::string{"status --request-timeout "} + bad).code == 64);
  }
}

TEST_CASE("parse: negative scores are arguments", "[cli][parse]") {
  const auto call = parse_line("constraint colocation add a with b -INFINITY");
  REQUIRE(call);
  CHECK(call->args.back() == "-INFINITY");
  CHECK(parse_line("constraint location add id r n -50")->args.back() == "-50");
}

TEST_CASE("parse: what is wrong ends with 64 and the way out", "[cli][parse]") {
  struct Row {
    const char* line;
    const char* what;
    const char* fix;
  };
  const auto row = GENERATE(values<Row>({
      {"resorce", "no command 'resorce'", "did you mean 'resource'?  duet resource --help"},
      {"resource mvoe VIP", "no command 'resource mvoe'", "did you mean 'resource move'?  duet resource move --help"},
      {"resource group lsit", "no command 'resource group lsit'",
       "did you mean 'resource group list'?  duet resource group list --help"},
      {"xyzzy", "no command 'xyzzy'", "duet --help"},
      {"node", "'node' needs a verb", ""},
      {"resource move VIP --disabled", "'resource move' has no option --disabled", "duet resource move --help"},
      {"status --colour=never", "no option '--colour'", "did you mean '--color'?"},
      {"status --check=yes", "option --check takes no value", ""},
      {"status --output-format", "option --output-format needs a value", ""},
      {"resource create VIP", "'resource create' needs more arguments", "duet resource create ID AGENT"},
      {"why a b c", "'why' takes no argument 'c'", "duet why"},
      {"status -Z", "no option '-Z'", ""},
  }));
  CAPTURE(row.line);
  const auto call = parse_line(row.line);
  REQUIRE_FALSE(call);
  CHECK(call.error().code == Exit::usage);
  CHECK(call.error().what == row.what);
  CHECK(call.error().fix.find(row.fix) == 0);
}

TEST_CASE("parse: an argument of 1 MiB is refused before anything else happens", "[cli][parse]") {
  const auto call = parse(command_table(), {"resource", "create", std::string(1024 * 1024, 'x'), "Dummy"});
  REQUIRE_FALSE(call);
  CHECK(call.error().code == Exit::usage);
  CHECK(call.error().what.size() < 120);
}

TEST_CASE("parse: every spelling of duet(8) finds its command", "[cli][parse]") {
  struct Row {
    const char* line;
    const char* words;
  };
  const auto row = GENERATE(values<Row>({
      {"resource", "resource"},
      {"resource status VIP node=server1 --hide-inactive", "resource status"},
      {"resource show VIP --full", "resource status"},
      {"resource show", "resource status"},
      {"resource list ipaddr --nodesc", "resource list"},
      {"resource standards", "resource standards"},
      {"resource providers", "resource providers"},
      {"resource agents ocf:heartbeat", "resource agents"},
      {"resource describe IPaddr2 --full", "resource describe"},
      {"resource create V IPaddr2 ip=1 op monitor interval=1 meta a=b group G before X", "resource create"},
      {"resource create V IPaddr2 ip=1 --group G --after X --agent-validation --no-default-ops --wait=9",
       "resource create"},
      {"resource update V ip=2 op monitor interval=3 meta a=b", "resource update"},
      {"resource meta V a=b", "resource meta"},
      {"resource delete A B", "resource delete"},
      {"resource remove A --no-stop", "resource delete"},
      {"resource enable A B --wait", "resource enable"},
      {"resource disable A --safe --no-strict --wait=3", "resource disable"},
      {"resource safe-disable A", "resource safe-disable"},
      {"resource restart A --wait=30", "resource restart"},
      {"resource move A server4 --strict --wait", "resource move"},
      {"resource move A lifetime=PT5M", "resource move"},
      {"resource move-with-constraint A", "resource move-with-constraint"},
      {"resource ban A server1 lifetime=5", "resource ban"},
      {"resource clear A server1 --expired", "resource clear"},
      {"resource group list", "resource group"},
      {"resource group add G A B --before C", "resource group add"},
      {"resource group delete G A", "resource group delete"},
      {"resource group remove G", "resource group delete"},
      {"resource ungroup G A", "resource group delete"},
      {"resource manage A --monitor", "resource manage"},
      {"resource unmanage A B", "resource unmanage"},
      {"resource cleanup A node=n operation=monitor interval=3 --strict", "resource cleanup"},
      {"resource cleanup A --node n", "resource cleanup"},
      {"resource refresh A node=n", "resource refresh"},
      {"resource failcount", "resource failcount"},
      {"resource failcount show A node=n --full", "resource failcount"},
      {"resource failcount reset A n", "resource failcount reset"},
      {"resource config A B", "resource config"},
      {"resource op add A monitor interval=5", "resource op add"},
      {"resource op delete A monitor interval=5", "resource op delete"},
      {"resource op defaults update timeout=5", "resource op defaults"},
      {"resource op defaults timeout=5", "resource op defaults"},
      {"resource defaults resource-stickiness=100", "resource defaults"},
      {"resource defaults update resource-stickiness=100", "resource defaults"},
      {"resource relations A --full", "resource relations"},
      {"stonith", "stonith"},
      {"stonith status", "stonith status"},
      {"stonith show vmfence", "stonith status"},
      {"stonith config vmfence", "stonith config"},
      {"stonith list xvm", "stonith list"},
      {"stonith describe fence_xvm --full", "stonith describe"},
      {"stonith create v fence_xvm a=b op monitor interval=3 meta c=d --no-proof", "stonith create"},
      {"stonith update v a=b", "stonith update"},
      {"stonith delete v", "stonith delete"},
      {"stonith remove v", "stonith delete"},
      {"stonith enable v", "stonith enable"},
      {"stonith disable v", "stonith disable"},
      {"stonith cleanup v", "stonith cleanup"},
      {"stonith refresh v", "stonith refresh"},
      {"stonith failcount", "resource failcount"},
      {"stonith op add v monitor interval=3", "resource op add"},
      {"stonith meta v a=b", "stonith meta"},
      {"stonith defaults", "resource defaults"},
      {"stonith level", "stonith level"},
      {"stonith level config", "stonith level"},
      {"stonith level add 1 server1 a,b", "stonith level add"},
      {"stonith level delete 1 server1", "stonith level delete"},
      {"stonith level clear", "stonith level clear"},
      {"stonith level verify", "stonith level verify"},
      {"stonith fence server4 --off", "stonith fence"},
      {"stonith confirm server4 --yes", "stonith confirm"},
      {"stonith confirm server4 --force", "stonith confirm"},
      {"stonith history", "stonith history"},
      {"stonith history show server4", "stonith history"},
      {"stonith history update", "stonith history"},
      {"stonith history cleanup server4", "stonith history cleanup"},
      {"node standby server1 --wait=20", "node standby"},
      {"cluster standby server1", "node standby"},
      {"node standby --all", "node standby"},
      {"node unstandby", "node unstandby"},
      {"cluster unstandby --all", "node unstandby"},
      {"node maintenance server1 server4", "node maintenance"},
      {"node unmaintenance --all", "node unmaintenance"},
      {"node attribute server1 --name x", "node attribute"},
      {"node attribute server1 a=b", "node attribute"},
      {"property", "property"},
      {"property config stonith-enabled --all --defaults", "property config"},
      {"property list", "property config"},
      {"property show --all", "property config"},
      {"property set a=b c=d --force", "property set"},
      {"property unset a", "property unset"},
      {"property describe", "property describe"},
      {"property defaults", "property defaults"},
      {"constraint", "constraint"},
      {"constraint config --full --all", "constraint"},
      {"constraint list", "constraint"},
      {"constraint show --full", "constraint"},
      {"constraint ref A", "constraint ref"},
      {"constraint delete a b", "constraint delete"},
      {"constraint remove a", "constraint delete"},
      {"constraint location A prefers n=50 m", "constraint location"},
      {"constraint location A avoids n", "constraint location"},
      {"constraint location add i A n -INFINITY", "constraint location add"},
      {"constraint location add i A n score=5", "constraint location add"},
      {"constraint location config resources A", "constraint location config"},
      {"constraint location show --full", "constraint location config"},
      {"constraint location delete i", "constraint location delete"},
      {"constraint location remove i", "constraint location delete"},
      {"constraint order A then B kind=Optional symmetrical=false id=x", "constraint order"},
      {"constraint order start A then start B", "constraint order"},
      {"constraint order config", "constraint order config"},
      {"constraint order delete A", "constraint order delete"},
      {"constraint colocation add A with B score=INFINITY id=x", "constraint colocation add"},
      {"constraint colocation delete A B", "constraint colocation delete"},
      {"constraint colocation", "constraint colocation"},
      {"quorum", "quorum"},
      {"resource debug-start R --full", "resource debug-start"},
      {"resource debug-stop R", "resource debug-stop"},
      {"resource debug-monitor R", "resource debug-monitor"},
      {"resource relocate dry-run R", "resource relocate dry-run"},
      {"resource relocate show", "resource relocate dry-run"},
      {"resource relocate run R S", "resource relocate run"},
      {"resource relocate clear", "resource relocate clear"},
      {"resource utilization R cpu=1", "resource utilization"},
      {"node utilization a cpu=1", "node utilization"},
      {"cluster uidgid list", "cluster uidgid"},
      {"cluster uidgid remove uid=a gid=b", "cluster uidgid delete"},
      {"quorum config", "quorum"},
      {"quorum status", "status quorum"},
      {"status --full --hide-inactive", "status"},
      {"status -w", "status"},
      {"status VIP", "status"},
      {"status resources VIP node=n", "status resources"},
      {"status nodes both", "status nodes"},
      {"status wait 30", "status wait"},
      {"status query resource VIP is-state started on-node n --quiet", "status query resource"},
      {"cluster status", "cluster status"},
      {"cluster verify --full", "verify"},
      {"cluster stop --all", "cluster stop"},
      {"cluster start --all --wait=60", "cluster start"},
      {"config", "config"},
      {"config show", "config"},
      {"config checkpoint", "history"},
      {"config checkpoint view 3", "show"},
      {"config checkpoint diff 3 4", "diff"},
      {"history -n 3", "history"},
      {"why VIP", "why"},
      {"why health", "why"},
      {"why-not VIP server4", "why-not"},
      {"verify -v", "verify"},
      {"cluster setup --name X a b", "cluster setup"},
      {"cluster auth a b", "cluster auth"},
      {"cluster auth a:2224 b:2224 -u hacluster -p - --force --local", "cluster auth"},
      {"cluster auth --token C0DE", "cluster auth"},
      {"host auth a addr=10.0.0.1:2224 b addr=10.0.0.2 -u hacluster -p -", "cluster auth"},
      {"host deauth a", "host deauth"},
      {"host deauth", "host deauth"},
      {"cluster setup X a addr=10.0.0.1 b addr=10.0.0.2 transport knet totem token=1 --enable --start --wait=30",
       "cluster setup"},
      {"cluster setup --start --name X a,a1 b,b1 --transport udpu --token 1000 --wait_for_all=1 --encryption 1",
       "cluster setup"},
      {"cluster setup X a b --overwrite --no-keys-sync --force", "cluster setup"},
      {"cluster start", "cluster start"},
      {"cluster start a b --wait", "cluster start"},
      {"cluster stop a", "cluster stop"},
      {"cluster enable --all", "cluster enable"},
      {"cluster disable a b", "cluster disable"},
      {"cluster kill", "cluster kill"},
      {"cluster destroy --all --yes", "cluster destroy"},
      {"cluster destroy --force", "cluster destroy"},
      {"cluster verify FILE", "verify"},
      {"cluster report FILE --overwrite", "report"},
      {"cluster config", "cluster config"},
      {"cluster config show", "cluster config"},
      {"cluster config update totem token=1000", "cluster config update"},
      {"cluster config uuid generate --force", "cluster config uuid generate"},
      {"cluster rename X", "cluster rename"},
      {"cluster node remove a", "cluster node remove"},
      {"cluster node replace a --token C0DE", "cluster node replace"},
      {"cluster node delete a", "cluster node remove"},
      {"cluster node add a addr=10.0.0.1 --token C0DE", "cluster node add"},
      {"cluster node clear a", "cluster node clear"},
      {"cluster link add a=10.1.0.1 b=10.1.0.2 options link_priority=1", "cluster link add"},
      {"cluster link delete 1 2", "cluster link delete"},
      {"cluster link remove 1", "cluster link delete"},
      {"cluster link update 1 a=10.1.0.1", "cluster link update"},
      {"cluster authkey corosync", "cluster authkey corosync"},
      {"cluster authkey corosync FILE", "cluster authkey corosync"},
      {"cluster sync", "cluster sync"},
      {"cluster reload corosync", "cluster reload corosync"},
      {"cluster corosync", "cluster corosync"},
      {"cluster corosync a", "cluster corosync"},
      {"cluster uidgid add uid=duet", "cluster uidgid add"},
      {"cluster cib FILE scope=resources", "cluster cib"},
      {"cluster cib-push FILE --wait", "cluster cib-push"},
      {"cluster edit", "cluster edit"},
      {"cluster cib-upgrade", "pcsd certkey"},
      {"cluster pcsd-status a", "pcsd status"},
      {"pcsd status a b", "pcsd status"},
      {"status pcsd", "pcsd status"},
      {"pcsd deauth", "host deauth"},
      {"pcsd certkey a b", "pcsd certkey"},
      {"pcsd sync-certificates", "pcsd certkey"},
      {"client local-auth -u root -p -", "pcsd certkey"},
      {"token", "token"},
      {"init X a --token C0DE --vip 10.0.0.9/24 --nic eth0 --service haproxy --group g --no-start", "init"},
      {"quorum update wait_for_all=0", "quorum update"},
      {"quorum unblock --yes", "quorum unblock"},
      {"cluster quorum unblock", "quorum unblock"},
      {"quorum expected-votes 1", "quorum device"},
      {"quorum device status", "quorum device"},
      {"qdevice status net", "quorum device"},
      {"stonith key distribute", "stonith key distribute"},
      {"doctor", "doctor"},
  }));
  CAPTURE(row.line);
  const auto call = parse_line(row.line);
  if (!call) FAIL(call.error().what);
  CHECK(call->command->words == row.words);
}

TEST_CASE("table: every command has a summary, and each example of it parses", "[cli][parse]") {
  std::set<std::string> spellings;
  for (const auto* command : all_commands()) {
    CAPTURE(command->words);
    CHECK_FALSE(command->summary.empty());
    CHECK(command->run != nullptr);
    CHECK(spellings.insert(std::string{command->words}).second);
    for (const auto other : split(command->also, ';')) CHECK(spellings.insert(std::string{other}).second);
    for (const auto name : split(command->options, ' ')) {
      CAPTURE(name);
      CHECK(find_option(name) != nullptr);
    }
    if (command->kind == Kind::later) continue;
    CHECK_FALSE(command->examples.empty());
    for (const auto example : split(command->examples, '\n')) {
      CAPTURE(example);
      const auto call = parse_line(std::string{example.substr(0, example.find(" | "))});
      if (!call) FAIL_CHECK(call.error().what);
      if (call) CHECK((call->command == command || split(command->also, ';').size() > 0));
    }
  }
}

TEST_CASE("grammar: only what is meant for later, or never, answers that it is not there", "[cli][grammar]") {
  const std::set<std::string_view> later{"acl", "cluster edit"};
  const std::set<std::string_view> never{"resource bundle", "cluster node add-remote", "cluster node add-guest",
                                         "booth", "dr"};
  for (const auto* command : all_commands()) {
    CAPTURE(command->words);
    const bool meant = later.contains(command->words) || never.contains(command->words);
    if (command->kind == Kind::later) CHECK(meant);
  }
}

TEST_CASE("completion: words, ids and options, nothing when the daemon is down", "[cli][complete]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  CHECK(duet(daemon, {"__complete", "resource", "mo"}).out == "move\nmove-with-constraint\n");
  CHECK(duet(daemon, {"__complete", "resource", "move", "h"}).out == "hagroup\nhaproxy\n");
  CHECK(duet(daemon, {"__complete", "node", "standby", ""}).out == "server1\nserver4\n");
  CHECK(duet(daemon, {"__complete", "resource", "move", "--w"}).out == "--wait\n");
  CHECK(duet(daemon, {"__complete", "resource", "cl"}).out == "cleanup\nclear\nclone\n");
  CHECK(duet(daemon, "completion bash").out.find("duet __complete") != std::string::npos);
  CHECK(duet(daemon, "completion zsh").out.starts_with("#compdef duet pcs\n"));
  CHECK(duet(daemon, "completion csh").code == 64);
  daemon.down = true;
  const auto silent = duet(daemon, {"__complete", "resource", "move", "h"});
  CHECK(silent.out.empty());
  CHECK(silent.err.empty());
  const Call call{.corosync_conf = "nodelist {\n  node {\n    name: server4\n    ring0_addr: 10.0.0.4\n  }\n}\n"};
  CHECK(duet(daemon, {"__complete", "cluster", "start", "s"}, call).out == "server4\n");
}

TEST_CASE("completion: agents, parameters, meta attributes, properties and topics", "[cli][complete]") {
  struct Row {
    const char* line;
    const char* candidates;
    bool needs_daemon = false;
  };
  const auto row = GENERATE(values<Row>({
      {"resource create web ocf:h", "ocf:heartbeat:Dummy\nocf:heartbeat:IPaddr2\n"},
      {"-q resource create --group G web s", "systemd:haproxy\nsystemd:nginx\n"},
      {"resource describe IP", "IPaddr2\n"},
      {"resource describe fence", ""},
      {"stonith create power f", "fence_xvm\n"},
      {"resource create web IPaddr2 ip=10.0.0.1 c", "cidr_netmask=\nclone\n"},
      {"resource create web IPaddr2 lvs_support=", "lvs_support=false\nlvs_support=true\n"},
      {"resource create web IPaddr2 ip=", ""},
      {"resource create web missing i", ""},
      {"resource create web Dummy trace_r", "trace_ra=\n"},
      {"resource create web Dummy op m", "monitor\n"},
      {"resource create web Dummy op monitor t", "timeout=\n"},
      {"resource create web Dummy op monitor timeout=5s meta mig", "migration-threshold=\n"},
      {"resource create web Dummy clone inter", "interleave=\n"},
      {"resource create web Dummy group h", "hagroup\n", true},
      {"resource update V", "VIP\n", true},
      {"resource update VIP n", "nic=\n", true},
      {"resource meta VIP check-u", "check-url=\n"},
      {"resource meta hagroup check-u", "", true},
      {"resource defaults update resource-s", "resource-stickiness=\n"},
      {"stonith create power fence_xvm po", ""},  // port is deprecated
      {"stonith create power fence_xvm auth=s", "auth=sha256\n"},
      {"stonith update vmfence pcmk_host_m", "pcmk_host_map=\n", true},
      {"property set maint", "maintenance-mode=\n"},
      {"property set no-quorum-policy=f", "no-quorum-policy=freeze\n"},
      {"property unset maint", "maintenance-mode\n"},
      {"help ex", "exit-codes\nexport\n"},
      {"help resource cre", "create\n"},
  }));
  CAPTURE(row.line);
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  daemon.down = !row.needs_daemon;
  const auto done = duet(daemon, std::string{"__complete "} + row.line);
  CHECK(done.out == row.candidates);
  CHECK(done.err.empty());
}

TEST_CASE("parse: what is typed is kept as a shell would take it", "[cli][parse]") {
  const auto call = parse(command_table(), {"resource", "update", "VIP", "description=two words", "x=it's"});
  REQUIRE(call);
  CHECK(call->typed == "resource update VIP 'description=two words' 'x=it'\\''s'");
}

}  // namespace duet::cli::test
