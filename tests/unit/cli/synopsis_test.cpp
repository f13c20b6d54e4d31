// SPDX-License-Identifier: Apache-2.0
// The command line of pcs 0.9 to 0.12 with `duet` in its place: each spelling is understood, and a change that is only
// shown changes nothing.
#include "tests/unit/cli/synopsis.hpp"

#include <set>

#include "cli/commands/tables/table.hpp"
#include "cli/grammar/parse.hpp"
#include "tests/catch.hpp"
#include "tests/unit/cli/furnished.hpp"
#include "tests/unit/cli/plan_file.hpp"
#include "tests/unit/cli/schema.hpp"

namespace duet::cli::test {

namespace {

/// By group as in the reference. FILE stands for a configuration file.
constexpr const char* synopsis_lines = R"(
cluster auth server1 server4 -u hacluster -p -
cluster auth server1:2224 --token CODE --local --force
host auth server4 addr=10.0.0.4:2224 -u hacluster -p -
host deauth
host deauth server4
cluster setup TestCluster server1 server4
cluster setup --name TestCluster server1 server4
cluster setup --name TestCluster server1,10.1.0.1 server4,10.1.0.4 --transport udpu --token 1000 --wait_for_all=1
cluster setup --name TestCluster server1 server4 --encryption 1 --no-keys-sync
cluster setup TestCluster server1 addr=10.0.0.1 server4 addr=10.0.0.4 transport knet link mcastport=5405 totem token=9000
cluster setup TestCluster server1 server4 totem token=fast quorum wait_for_all=1 --enable --start --wait=60 --overwrite
cluster start --all --wait
cluster start server1 --wait=30
cluster stop --all --yes
cluster stop server4
cluster enable --all
cluster disable server4
cluster kill
cluster destroy --all --yes
cluster take-over --yes
cluster hand-back --yes
cluster status
cluster verify --full
cluster verify FILE
cluster config
cluster config show
cluster config update totem token=6000
cluster rename Production
cluster config uuid generate --yes
cluster node remove server4 --yes
cluster node delete server4 --yes
cluster node add server4 --token CODE
cluster node replace server4 --token CODE
cluster node clear server4
cluster node rename server4 lb4
cluster node rename-corosync server4 lb4
cluster link add server1=10.2.0.1 server4=10.2.0.4 options link_priority=2
cluster link delete 1
cluster link remove 1
cluster link update 1 server4=10.1.0.24
cluster authkey corosync
cluster sync
cluster sync corosync
cluster reload corosync
cluster corosync
cluster cib
cluster cib OUTPUT scope=resources
cluster uidgid
cluster uidgid list
cluster uidgid add uid=root gid=root
cluster uidgid delete uid=root
cluster uidgid rm gid=root
consent give
consent give /etc/myapp
consent withdraw
pcsd status
pcsd status server1
pcsd deauth server4
pcsd certkey a b
pcsd sync-certificates
client local-auth -u hacluster
resource
resource status
resource status VIP node=server1 --hide-inactive
resource show
resource show VIP
resource show --full
resource list
resource list ipaddr --nodesc
resource standards
resource providers
resource agents
resource agents ocf:heartbeat
resource describe IPaddr2 --full
resource create new ocf:heartbeat:Dummy op monitor interval=10s meta priority=1 --disabled
resource create new ocf::heartbeat:Dummy --group hagroup --before VIP --no-default-ops
resource create new Dummy group hagroup after VIP --agent-validation
resource update VIP nic=eth1 op monitor interval=20s meta priority=1
resource meta VIP priority=2
resource description VIP address
cib element description vmfence host
resource delete haproxy
resource remove haproxy --no-stop
resource enable VIP
resource disable VIP
resource safe-disable hagroup
resource restart haproxy
resource restart haproxy server1
resource move hagroup
resource move hagroup server4 --strict
resource move hagroup server4 lifetime=PT1H
resource move-with-constraint hagroup server4
resource ban VIP
resource ban VIP server1 lifetime=PT30M
resource clear hagroup
resource clear hagroup server4 --expired
resource group list
resource group add hagroup VIP haproxy
resource group add hagroup haproxy --before VIP
resource group delete hagroup
resource group remove hagroup haproxy
resource ungroup hagroup
resource clone hagroup interleave=true
resource promotable hagroup hagroup-roles notify=true
resource master hagroup-master hagroup
resource unclone hagroup
resource manage VIP --monitor
resource unmanage VIP haproxy
resource cleanup
resource cleanup VIP node=server1 operation=monitor interval=30 --strict
resource cleanup VIP --node server1
resource refresh VIP node=server1 --strict
resource reprobe
resource failcount
resource failcount show VIP node=server1 --full
resource failcount reset VIP
resource config
resource config VIP
resource op add VIP monitor interval=7s
resource op delete VIP monitor interval=30s
resource op remove VIP monitor
resource op defaults
resource op defaults timeout=30s
resource op defaults update timeout=30s
resource defaults
resource defaults resource-stickiness=50
resource defaults update resource-stickiness=50
resource relations VIP --full
resource track VIP up process=haproxy weight=2
resource untrack VIP old
resource notify VIP master=up instance=VI_1
resource notify VIP none
resource utilization VIP cpu=2
tag create front VIP
tag update front add haproxy --after=VIP
tag delete front
resource debug-start VIP --full
resource debug-stop VIP
resource debug-monitor VIP --full
resource relocate dry-run
resource relocate run VIP
resource relocate show
resource relocate clear
stonith
stonith status
stonith show
stonith show vmfence
stonith config
stonith config vmfence
stonith list
stonith list xvm
stonith describe fence_xvm --full
stonith create second fence_xvm pcmk_host_map=server1:Node1;server4:Node4 op monitor interval=30s --no-proof
stonith update vmfence timeout=20
stonith delete vmfence --yes
stonith remove vmfence --yes
stonith enable vmfence
stonith disable vmfence --yes
stonith cleanup vmfence
stonith refresh vmfence
stonith failcount
stonith op add vmfence monitor interval=7s
stonith op delete vmfence monitor
stonith meta vmfence priority=3
stonith defaults
stonith op defaults
stonith level
stonith level config
stonith level add 2 server4 vmfence
stonith level add 2 server1 vmfence,vmfence
stonith level delete 1
stonith level remove 1 server4 vmfence
stonith level clear
stonith level clear server4
stonith level verify
stonith fence server4
stonith fence server4 --off
stonith confirm server4 --yes
stonith cancel server4
stonith test
stonith test server4
stonith key distribute
stonith key distribute hv1
stonith key rotate hv1
stonith sbd enable device=/dev/a device=/dev/b SBD_STARTMODE=clean --no-watchdog-validation
stonith sbd disable
stonith sbd watchdog test /dev/no-such-watchdog
stonith sbd device setup device=/dev/no-such-disk watchdog-timeout=10
stonith sbd device message /dev/no-such-disk server4 clear
stonith history
stonith history show
stonith history show server4
stonith history cleanup
stonith history cleanup server4
stonith history update
stonith key distribute
node standby
node standby server1
node standby --all
node unstandby server1
node maintenance server1
node unmaintenance --all
node reboot --all --expires-after=1h --dry-run
rollout haproxy.cfg FILE --dry-run
status --compact
cluster standby server1
cluster unstandby server1
node attribute
node attribute server1
node attribute server1 --name rack
node attribute server1 rack=8
node utilization
node utilization server1 cpu=8
property
property config
property config stonith-enabled
property config --all
property config --defaults
property list
property list --all
property show stonith-enabled
property set stonith-enabled=true --force
property unset no-quorum-policy
property describe
property describe stonith-enabled
property defaults
constraint
constraint config --full
constraint list
constraint show --full --all
constraint ref VIP
constraint colocation set VIP haproxy setoptions score=50
constraint order set VIP haproxy setoptions kind=Optional
constraint location hagroup rule score=-INFINITY not_defined pingd
constraint delete location-hagroup-server1-50
constraint remove location-hagroup-server1-50
constraint location
constraint location VIP prefers server1
constraint location VIP prefers server1=100 server4=50
constraint location VIP avoids server4=INFINITY
constraint location add mine VIP server1 100
constraint rule add location-VIP score=5 defined rack
constraint location add mine VIP server1 score=100
constraint location config
constraint location config resources VIP
constraint location config nodes server1
constraint location show
constraint location delete location-hagroup-server1-50
constraint location remove location-hagroup-server1-50
constraint order
constraint order haproxy then VIP
constraint order start VIP then start haproxy kind=Optional symmetrical=false id=mine
constraint order add stop VIP then stop haproxy
constraint order config
constraint order delete VIP
constraint order remove haproxy
constraint colocation
constraint colocation config
constraint colocation add Started VIP with Started haproxy 100 id=mine
constraint colocation add VIP with haproxy score=100
constraint colocation delete haproxy VIP
constraint colocation remove haproxy VIP
alert
alert config
alert show
alert create path=/bin/true id=log description=text options a=1 meta timeout=5s
alert update hook description=text meta timeout=
alert delete hook
alert remove hook
alert recipient add hook value=https://three.example/ meta timeout=5s
alert recipient update ops value=https://three.example/
alert recipient delete ops
alert recipient remove ops
quorum
quorum config
quorum status
quorum update wait_for_all=1
quorum unblock --yes
config
config show
config backup
config restore FILE
config restore --local FILE
config adopt --yes
config checkpoint
config checkpoint view 14
config checkpoint diff 13 14
config checkpoint restore 13
status
status --full
status --hide-inactive
status resources
status resources VIP node=server1
status nodes
status nodes corosync
status nodes both
status nodes config
status cluster
status corosync
status quorum
status pcsd
status xml
status groups
status query resource VIP exists
status query resource VIP is-type primitive
status query resource VIP is-state started on-node server1 --quiet
status query resource VIP is-in-group hagroup
history -n 3
show 14
diff
diff 13
diff 13 14
diff -f FILE
rollback 13
export
export cmd
export json
apply -f FILE
apply -f FILE --prune --yes
cluster cib-push FILE --config
resource defaults set create id=mine meta resource-stickiness=5
constraint colocation add haproxy VIP
simulate --down server1 --fail VIP@server1
simulate --down-link all --fence-host-down=vmfence
verify
verify FILE
init TestCluster server4 --token CODE
help exit-codes
version --full
)";

}  // namespace

std::vector<std::string> all_synopsis_lines(const PlanFile& file, const PlanFile& output) {
  std::vector<std::string> found;
  std::string line;
  for (const char c : std::string_view{synopsis_lines}) {
    if (c != '\n') {
      line += c;
      continue;
    }
    if (const auto at = line.find("FILE"); at != std::string::npos) line.replace(at, 4, file.path());
    if (const auto at = line.find("OUTPUT"); at != std::string::npos) line.replace(at, 6, output.path());
    if (!line.empty()) found.push_back(line);
    line.clear();
  }
  return found;
}

bool only_asks(const SetupRequestBody& request) {
  if (const auto* setup = std::get_if<SetUpCluster>(&request)) return setup->dry_run;
  if (const auto* sbd = std::get_if<ControlSbdOn>(&request)) return sbd->request.verb == SbdVerb::check;
  return std::holds_alternative<DescribeNodes>(request);
}

TEST_CASE("synopsis: each spelling is understood, and --dry-run changes nothing", "[cli][synopsis]") {
  FakeDaemon exporter = furnished();
  const PlanFile file{duet(exporter, "export").out};
  const PlanFile output{""};
  std::set<std::string_view> covered;
  for (const auto& line : all_synopsis_lines(file, output)) {
    FakeDaemon daemon = furnished();
    const ClusterConfig before = daemon.view.effective;
    const auto call = parse(command_table(), words_of(line));
    INFO(line);
    REQUIRE(call);
    covered.insert(call->command->words);
    const bool change = call->command->kind == Kind::change;
    const auto done = duet(daemon, line + (change ? " --dry-run" : ""), {.corosync_conf = corosync_conf});
    INFO(done.err);
    CHECK(done.code != static_cast<int>(Exit::usage));
    CHECK(daemon.view.effective == before);
    if (!change) continue;
    for (const auto& request : daemon.requests) CHECK(request.dry_run);
    for (const auto& request : daemon.admind.requests) CHECK(only_asks(request));
  }
  CHECK_FALSE(output.text().empty());
  for (const auto& part : command_table()) {
    for (const Command& command : part) {
      INFO(command.words);
      if (command.kind == Kind::change) CHECK(covered.contains(command.words));
    }
  }
}

TEST_CASE("synopsis: with JSON there is one object on standard output and nothing else", "[cli][synopsis][schema]") {
  FakeDaemon exporter = furnished();
  const PlanFile file{duet(exporter, "export").out};
  const PlanFile output{""};
  for (const auto& line : all_synopsis_lines(file, output)) {
    const auto call = parse(command_table(), words_of(line));
    REQUIRE(call);
    if (call->command->kind != Kind::change) continue;  // schema_test.cpp
    for (const std::string mode : {"", " --dry-run", " --wait=1"}) {
      FakeDaemon daemon = furnished();
      const auto done = duet(daemon, line + mode + " --output-format=json", {.corosync_conf = corosync_conf});
      INFO(line << mode << "\n" << done.out);
      CHECK(against_schema(done.out) == std::vector<std::string>{});
    }
  }
}

TEST_CASE("synopsis: the commands of 'config' make the same configuration, and change nothing the second time",
          "[cli][synopsis]") {
  FakeDaemon source = furnished();
  const std::string commands = duet(source, "config --output-format=cmd").out;
  const Call call{.corosync_conf = corosync_conf};
  FakeDaemon copy;
  copy.view = empty_view();
  for (const bool again : {false, true}) {
    for (std::size_t at = 0; at < commands.size(); at = commands.find('\n', at) + 1) {
      const std::string line = commands.substr(at, commands.find('\n', at) - at);
      REQUIRE(line.starts_with("duet "));
      const auto commit = copy.view.committed.position;
      const auto done =
          duet(copy, line.substr(5) + (line.starts_with("duet stonith create") ? " --no-proof" : ""), call);
      INFO(line << "\n" << done.err);
      CHECK(done.code == 0);
      if (!again) continue;
      // The one exception: a repeated ban begins its lifetime again.
      const bool renews = line.starts_with("duet resource ban ") && line.find(" lifetime=") != std::string::npos;
      CHECK((done.err.find("unchanged") == std::string::npos) == renews);
      CHECK((copy.view.committed.position != commit) == renews);
    }
    CHECK(copy.view.effective == source.view.effective);
  }
}

}  // namespace duet::cli::test
