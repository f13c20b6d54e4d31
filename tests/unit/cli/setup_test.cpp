// SPDX-License-Identifier: Apache-2.0
// `cluster setup` in every spelling that pcs 0.9 to 0.12 know, and `init`.
#include <filesystem>
#include <fstream>

#include "cli/commands/cluster/setup_words.hpp"
#include "cli/commands/tables/table.hpp"
#include "core/xvm/request.hpp"
#include "tests/catch.hpp"
#include "tests/temporary_directory.hpp"
#include "tests/unit/cli/fixture.hpp"

namespace duet::cli::test {

namespace {

Outcome<SetUpCluster> parse_setup_line(const std::string& line) {
  const auto call = parse(command_table(), words_of(line));
  if (!call) return std::unexpected(call.error());
  REQUIRE(call->command->words == "cluster setup");
  return parse_setup(*call);
}

using Pairs = std::vector<std::pair<std::string, std::string>>;

SetupResult in_another_cluster() {
  SetupResult result;
  result.error = Error{Errc::dangerous, "server4 is in cluster Old", {}, {}};
  NodeFacts facts;
  facts.cluster = "Old";
  result.nodes = {{"server1", {}, {}, {}}, {"server4", {}, facts, {}}};
  return result;
}

}  // namespace

TEST_CASE("cluster setup: name and nodes, old and new spelling alike", "[cli][setup]") {
  const std::string line =
      GENERATE("cluster setup TestCluster server1 server4", "cluster setup --name TestCluster server1 server4",
               "cluster setup --name=TestCluster server1 server4 --enable",
               "cluster setup server1 server4 --name TestCluster --local",
               "cluster setup --start --enable --name TestCluster server1 server4 --force",
               "cluster setup TestCluster server1 server4 --no-keys-sync --overwrite");
  CAPTURE(line);
  const auto request = parse_setup_line(line);
  REQUIRE(request);
  CHECK(request->name == "TestCluster");
  REQUIRE(request->nodes.size() == 2);
  CHECK(request->nodes[0].name == "server1");
  CHECK(request->nodes[1].name == "server4");
  CHECK(request->nodes[0].addresses.empty());
  CHECK_FALSE(request->overwrite);
}

TEST_CASE("cluster setup: addresses of the links", "[cli][setup]") {
  const auto fresh = parse_setup_line("cluster setup X a addr=10.0.0.1 addr=10.1.0.1 b addr=10.0.0.2 addr=10.1.0.2");
  REQUIRE(fresh);
  CHECK(fresh->nodes[0].addresses == std::vector<std::string>{"10.0.0.1", "10.1.0.1"});
  CHECK(fresh->nodes[1].addresses == std::vector<std::string>{"10.0.0.2", "10.1.0.2"});
  const auto old = parse_setup_line("cluster setup --name X a,a-alt b,b-alt");
  REQUIRE(old);
  CHECK(old->nodes[0].name == "a");
  CHECK(old->nodes[0].addresses == std::vector<std::string>{"a", "a-alt"});
}

TEST_CASE("cluster setup: options by section, and those of pcs 0.9", "[cli][setup]") {
  const auto fresh = parse_setup_line(
      "cluster setup X a b transport knet ip_version=ipv4 link linknumber=0 link_priority=5 link linknumber=1 "
      "mcastport=5410 compression model=zlib crypto cipher=aes256 hash=sha256 totem token=5000 join=60 quorum "
      "wait_for_all=1");
  REQUIRE(fresh);
  CHECK(fresh->transport == "knet");
  CHECK(fresh->transport_options == Pairs{{"ip_version", "ipv4"}});
  CHECK(fresh->links == std::vector<Pairs>{{{"linknumber", "0"}, {"link_priority", "5"}},
                                           {{"linknumber", "1"}, {"mcastport", "5410"}}});
  CHECK(fresh->compression == Pairs{{"model", "zlib"}});
  CHECK(fresh->crypto == Pairs{{"cipher", "aes256"}, {"hash", "sha256"}});
  CHECK(fresh->totem == Pairs{{"token", "5000"}, {"join", "60"}});
  CHECK(fresh->quorum == Pairs{{"wait_for_all", "1"}});
  const auto old =
      parse_setup_line("cluster setup --name X a b --transport udpu --token 5000 --wait_for_all=1 --encryption 1");
  REQUIRE(old);
  CHECK(old->transport == "udpu");
  CHECK(old->totem == Pairs{{"token", "5000"}});
  CHECK(old->quorum == Pairs{{"wait_for_all", "1"}});
  CHECK(parse_setup_line("cluster setup X a b totem token=fast")->totem == Pairs{{"token", "fast"}});
}

TEST_CASE("cluster setup: what has no sense is refused before anything is asked", "[cli][setup]") {
  struct Row {
    const char* line;
    const char* what;
  };
  const auto row = GENERATE(values<Row>({
      {"cluster setup X a b c", "Error: a cluster has exactly two nodes; 3 given\n"},
      {"cluster setup X a", "Error: a cluster has exactly two nodes; 1 given\n"},
      {"cluster setup X addr=10.0.0.1 a b", "Error: 'addr=10.0.0.1' was not expected here\n"},
      {"cluster setup X a b address=10.0.0.1", "Error: 'address=10.0.0.1' was not expected here\n"},
      {"cluster setup X a b totem", "Error: 'totem' needs at least one name=value\n"},
      {"cluster setup X a b totem token", "Error: totem option 'token' is not name=value\n"},
      {"cluster setup X a b transport totem token=1000", "Error: 'transport' needs a type\n"},
      {"cluster setup X a b --wait", "Error: '--wait' needs '--start' here\n"},
  }));
  CAPTURE(row.line);
  FakeDaemon daemon;
  const auto done = duet(daemon, row.line);
  CHECK(done.code == 64);
  CHECK_THAT(done.err, Catch::StartsWith(row.what));
  CHECK(daemon.admind.requests.empty());
}

TEST_CASE("cluster setup: prints what duet-admind says, on standard output", "[cli][setup]") {
  FakeDaemon daemon;
  daemon.admind.answer = [](const SetupRequestBody&, const auto& say) {
    say({"", "No addresses specified for host 'server1', using '192.168.122.11'", false});
    say({"server1", "Succeeded", false});
    say({"server4", "clock is 3 s behind", true});
    return SetupResult{};
  };
  const auto done = duet(daemon, "cluster setup X server1 server4");
  CHECK(done.code == 0);
  CHECK(done.out == "No addresses specified for host 'server1', using '192.168.122.11'\nserver1: Succeeded\n");
  CHECK(done.err == "Warning: server4: clock is 3 s behind\n");
  CHECK(duet(daemon, "cluster setup X server1 server4 -q").out.empty());
  const auto json = duet(daemon, "cluster setup X server1 server4 --output-format=json");
  CHECK(json.out.starts_with("{\n  \"schema\": \"duet.nodes/1\",\n  \"changed\": true"));
  CHECK_THAT(json.err, Catch::Contains("server1: Succeeded\n"));
}

TEST_CASE("cluster setup: every reason against it is told at once", "[cli][setup]") {
  FakeDaemon daemon;
  daemon.admind.answer = [](const SetupRequestBody&, const auto&) {
    SetupResult result;
    result.error = Error{Errc::refused, "the clocks differ by 90 s", {}, "set them"};
    result.more = {Error{Errc::invalid_argument, "token=1 is not valid for totem", "allowed: a whole number", {}}};
    return result;
  };
  const auto done = duet(daemon, "cluster setup X server1 server4 totem token=1");
  CHECK(done.code == 1);
  CHECK(done.err ==
        "Error: the clocks differ by 90 s\n    Fix:  set them\n"
        "  Error: token=1 is not valid for totem\n    Why:  allowed: a whole number\n");
}

TEST_CASE("cluster setup: --enable --start are orders of their own", "[cli][setup]") {
  FakeDaemon daemon;
  CHECK(duet(daemon, "cluster setup X server1 server4 --enable --start").code == 0);
  REQUIRE(daemon.admind.requests.size() == 3);
  CHECK(setup_of<ControlNodes>(daemon, 1).verb == ClusterVerb::enable);
  CHECK(setup_of<ControlNodes>(daemon, 2).verb == ClusterVerb::start);
  CHECK(setup_of<ControlNodes>(daemon, 2).all);
}

TEST_CASE("cluster setup: another cluster goes only when its name was typed or --yes was said", "[cli][setup]") {
  FakeDaemon daemon;
  daemon.admind.answer = [](const SetupRequestBody& request, const auto&) {
    return std::get<SetUpCluster>(request).overwrite ? SetupResult{} : in_another_cluster();
  };
  const std::string line = "cluster setup X server1 server4";
  const auto refused = duet(daemon, line);
  CHECK(refused.code == 107);
  CHECK(refused.err == "Error: server4 is in cluster Old\n  Fix:  --overwrite destroys that cluster first\n");
  CHECK(duet(daemon, line + " --yes").code == 107);
  CHECK(duet(daemon, line + " --overwrite").code == 107);  // no terminal
  CHECK(duet(daemon, line + " --overwrite", {.input_terminal = true, .input = {"New"}}).code == 107);
  CHECK(daemon.admind.requests.size() == 4);
  CHECK(duet(daemon, line + " --overwrite", {.input_terminal = true, .input = {"Old"}}).code == 0);
  CHECK(setup_of<SetUpCluster>(daemon, 5).overwrite);
  CHECK(duet(daemon, line + " --overwrite --yes").code == 0);
  CHECK(duet(daemon, line + " --force").code == 0);  // as pcs up to 0.11
}

TEST_CASE("cluster setup: the same again is unchanged, a dry run shows duet-admind's checks", "[cli][setup]") {
  FakeDaemon daemon;
  daemon.admind.answer = [](const SetupRequestBody& request, const auto&) {
    SetupResult result;
    if (std::get<SetUpCluster>(request).dry_run) {
      result.text = "server1: corosync.conf, corosync authkey\n";
    } else {
      result.error = Error{Errc::unchanged, "it is so", {}, {}};
    }
    return result;
  };
  const auto again = duet(daemon, "cluster setup X server1 server4");
  CHECK(again.code == 0);
  CHECK(again.err == "unchanged\n");
  CHECK(duet(daemon, "cluster setup X server1 server4 --dry-run").out ==
        "server1: corosync.conf, corosync authkey\nNothing was changed.\n");
}

TEST_CASE("init: prints the commands that it equals and runs them", "[cli][init]") {
  FakeDaemon daemon;
  daemon.view = empty_view();
  const std::string line =
      "init TestCluster server4 --token=C0DE --fence-map=server1:Node1;server4:Node4 --vip=192.168.122.100/24 "
      "--service=haproxy.service --group=web";
  const std::string commands =
      "duet cluster auth server4 --token=C0DE\n"
      "duet cluster setup TestCluster server1 server4 --enable --start --wait=60\n"
      "duet stonith key distribute\n"
      "duet stonith create vmfence fence_xvm 'pcmk_host_map=server1:Node1;server4:Node4' notice=yes op monitor "
      "interval=30s\n"
      "duet resource create VIP ocf:duet:IPaddr2 ip=192.168.122.100 cidr_netmask=24 op monitor interval=30s "
      "meta tickle-clients=true --group=web\n"
      "duet resource create haproxy systemd:haproxy op monitor interval=60s --group=web\n";
  CHECK(duet(daemon, line + " --dry-run").out == commands + "Nothing was changed.\n");
  CHECK(daemon.admind.requests.empty());
  const auto done = duet(daemon, line);
  CHECK(done.code == 0);
  for (const auto& word : {"duet cluster setup", "duet resource create haproxy"})
    CHECK_THAT(done.err, Catch::Contains(word));
  CHECK_THAT(done.out + done.err, !Catch::Contains("C0DE"));
  CHECK(daemon.view.effective.group("web")->members == std::vector<ObjectId>{"VIP", "haproxy"});
  CHECK(daemon.view.effective.devices.size() == 1);
  // The address of an earlier version has no tickle-clients.
  CHECK(daemon.view.effective.primitives.at(0).meta.erase("tickle-clients") == 1);
  CHECK(duet(daemon, line).code == 0);
}

TEST_CASE("init: this node is named like its peer, with or without a domain", "[cli][init]") {
  FakeDaemon daemon;
  const auto names = [&](const std::string& words, const std::string& conf = {}) {
    const std::string out =
        duet(daemon, "init C --dry-run " + words, {.corosync_conf = conf, .host_name = "a.example.org"}).out;
    const auto begin = out.find("setup C ") + 8;
    return out.substr(begin, out.find(" --enable") - begin);
  };
  CHECK(names("b") == "a b");
  CHECK(names("b.example.org") == "a.example.org b.example.org");
  CHECK(names("b --fence-map=a.example.org:A;b:B") == "a.example.org b");
  CHECK(names("b", "nodelist {\n node {\n name: a.example.org\n nodeid: 1\n }\n}\n") == "a.example.org b");
}

TEST_CASE("init: --fence-host fences over TCP", "[cli][init]") {
  FakeDaemon daemon;
  const std::string line = "init TestCluster server4 --dry-run --fence-host=";
  CHECK_THAT(duet(daemon, line + "192.0.2.1 --fence-map=server1:A;server4:B").out,
             Catch::Contains("fence_virt ipaddr=192.0.2.1 'pcmk_host_map=server1:A;server4:B' notice=yes"));
  CHECK_THAT(duet(daemon, line + "kvm1 --fence-map=a:A").err, Catch::Contains("is not an IP address"));
  CHECK_THAT(duet(daemon, line + "192.0.2.1").err, Catch::Contains("needs '--fence-map'"));
}

TEST_CASE("init: --check-url gives the service a check", "[cli][init]") {
  FakeDaemon daemon;
  const std::string line = "init TestCluster server4 --dry-run --check-url=";
  CHECK_THAT(duet(daemon, line + "tcp://a:1 --service=web").out,
             Catch::Contains("60s meta check-url=tcp://a:1 --group"));
  CHECK_THAT(duet(daemon, line + "a:1 --service=web").err, Catch::Contains("not a value of check-url"));
  CHECK_THAT(duet(daemon, line + "tcp://a:1").err, Catch::Contains("needs '--service'"));
}

TEST_CASE("init: stops at the first step that fails, and says that it can go on", "[cli][init]") {
  FakeDaemon daemon;
  daemon.view = empty_view();
  daemon.admind.answer = [](const SetupRequestBody& request, const auto&) {
    SetupResult result;
    if (std::holds_alternative<SetUpCluster>(request)) {
      result.error = Error{Errc::refused, "'server4' is 127.0.1.1 on server4 itself", {}, {}};
    }
    return result;
  };
  const auto done = duet(daemon, "init X server4 --token=C0DE --vip=10.0.0.9/24");
  CHECK(done.code == 1);
  CHECK_THAT(done.err, Catch::Contains("run the same command again to continue"));
  CHECK(daemon.requests.empty());
  CHECK(duet(daemon, "init X server4 --vip=10.0.0.9").code == 64);
  CHECK(duet(daemon, "init X server4 --vip=10.0.0.9/24 --no-start").code == 64);
  CHECK(duet(daemon, "init X server4 --nic=eth0").code == 64);
}

TEST_CASE("init: the nodes' progress is shown only with -v, but their warnings always", "[cli][init]") {
  FakeDaemon daemon;
  daemon.view = empty_view();
  daemon.admind.answer = [](const SetupRequestBody& request, const auto& say) {
    if (std::holds_alternative<SetUpCluster>(request)) {
      say({"server4", "Succeeded", false});
      say({"server4", "its clock is wrong", true});
    }
    return SetupResult{};
  };
  const bool is_verbose = GENERATE(false, true);
  const Printed done = duet(daemon, std::string{"init X server4 --token=C0DE"} + (is_verbose ? " -v" : ""));
  CHECK((done.out + done.err).contains("Succeeded") == is_verbose);
  CHECK_THAT(done.err, Catch::Contains("Warning: server4: its clock is wrong") && !Catch::Contains("--fence-map"));
}

TEST_CASE("init: a wrong --fence-map is refused before the first step", "[cli][init]") {
  const duet::test::TemporaryDirectory root;
  const auto put = [&](const std::string& path, std::string_view text) {
    const std::filesystem::path file = root.path() + path;
    std::filesystem::create_directories(file.parent_path());
    std::ofstream{file} << text;
    std::filesystem::permissions(file, std::filesystem::perms::owner_all);
  };
  put(std::string{xvm::default_key_file}, std::string(64, 'k'));
  put("/usr/libexec/duet/fence_xvm",
      "#!/bin/sh\ngrep -q '=node4$' || exit 0\n"
      "echo 'The host 10.0.0.1 knows no domain node4. It shows this node: Node1, Node4. Names are exact.'; exit 1\n");
  FakeDaemon daemon;
  daemon.view = empty_view();
  const auto init = [&](const std::string& map) {
    return duet(daemon, "init X server4 --token=C0DE --fence-map=" + map, {.file_root = root.path()});
  };
  for (const auto& [map, reason] : {std::pair{"server1:Node1", "no virtual machine for server4"},
                                    {"Node1:server1;Node4:server4", "neither server1 nor server4"},
                                    {"server1:Node1;server4:Node1", "the same virtual machine"},
                                    {"server1", "is not NODE:PLUG"},
                                    {"server1:Node1;server4:node4", "has no VM 'node4'"}}) {
    CHECK_THAT(init(map).err, Catch::StartsWith("Error:") && Catch::Contains(reason));
    CHECK(daemon.admind.requests.empty());
  }
  CHECK(init("server1:Node1;server4:Node4 --dry-run").code == 0);
  CHECK(init("server1:Node1;server4:node4 --no-proof").code == 0);
  CHECK(daemon.tried.empty());
  CHECK(daemon.view.effective.devices.size() == 1);
}

}  // namespace duet::cli::test
