// SPDX-License-Identifier: Apache-2.0
// `apply` and `diff` with a file of commands.
#include <fstream>
#include <nlohmann/json.hpp>

#include "cli/formats/command_lines.hpp"
#include "cli/formats/config_text.hpp"
#include "core/admin/admin.hpp"
#include "tests/catch.hpp"
#include "tests/unit/cli/filed_cluster.hpp"
#include "tests/unit/cli/fixture.hpp"
#include "tests/unit/cli/furnished.hpp"
#include "tests/unit/cli/plan_file.hpp"

namespace duet::cli::test {

namespace {

using Catch::Contains;

std::string as_utf16(std::string_view ascii, bool big_endian) {
  std::string text = big_endian ? "\xFE\xFF" : "\xFF\xFE";
  for (const char c : ascii) text += big_endian ? std::string{'\0', c} : std::string{c, '\0'};
  return text;
}

}  // namespace

TEST_CASE("command file: words are split as by sh, however the file was saved", "[cli][commandfile]") {
  const std::string windows = "# it's a comment\r\n\r\nduet a 'b c' \\\r\n\t\"d\\\"\" e\\ f#g ''  # more\r\n";
  for (const std::string& text : {windows, "\uFEFF" + windows, as_utf16(windows, false), as_utf16(windows, true),
                                  std::string{"#!/bin/sh\nset -e\n/usr/sbin/pcs a b' 'c 'd\"' \"e f#g\" \"\";"},
                                  std::string{"# caf\xE9\r\rduet a \"b \\\rc\" d'\"' e\"$(printf '\\040')\"f#g ''"}}) {
    const auto lines = read_command_lines(text);
    INFO(text);
    REQUIRE(lines);
    REQUIRE(lines->size() == 1);
    CHECK(lines->front().number == 3);
    CHECK(lines->front().words == std::vector<std::string>{"a", "b c", "d\"", "e f#g", ""});
  }
}

TEST_CASE("command file: what cannot be applied is refused with its line, and nothing changes", "[cli][commandfile]") {
  const std::vector<std::pair<std::string, std::string>> cases{
      {"duet resource meta a x=$HOME", "'$' is syntax of the shell"},
      {"duet resource meta a \"x=$(id)\"", "'$' is syntax of the shell"},
      {"duet resource meta a x=`id`", "'`' is syntax of the shell"},
      {"duet resource meta a x=1;y=2", "';' is syntax of the shell"},
      {"duet resource meta a x=1 || true", "'|' is syntax of the shell"},
      {"duet resource meta a x=1 >log", "'>' is syntax of the shell"},
      {"duet resource meta a \\ \n x=1", "a blank follows the backslash"},
      {"duet resource meta a \\", "it is continued with a backslash, but the file ends there"},
      {"duet resource meta a x=it's\nduet resource meta a y=it's", "the quote ' is not closed"},
      {"duet resource meta a \"x=1\u201D", "the quote \" is not closed; the line has a curly quote"},
      {"duet resource meta a x=\u201C1\u201D", "it has a curly quote outside of quotes"},
      {"duet resource meta a\u00A0x=1", "it has a non-breaking space outside of quotes"},
      {"duet resource meta a x=caf\xE9", "it is not UTF-8 text"},
      {"sleep 1", "it begins with 'sleep'"},
      {"  passwd=s3cret", "it begins with 'passwd',"},
      {"duet status", "'status' does not describe the configuration"},
      {"duet resource defaults", "'resource defaults' does not describe the configuration"},
      {"duet resource delete a", "'resource delete' does not describe the configuration"},
      {"duet stonith fence server1", "'stonith fence' does not describe the configuration"},
      {"duet apply -f other", "'apply' does not describe the configuration"},
      {"duet node standby", "'node standby' needs the name of a node"},
      {"duet resource disable a --wait", "--wait cannot apply to a single line"},
      {"duet resource craete b Dummy", "no command 'resource craete'"},
      {"duet resource create a systemd:nginx", "line 1 already makes a"},
      {"duet stonith create a fence_xvm", "line 1 already makes a"},
      {"duet constraint order a then nothing", "no resource 'nothing'"},
      {"duet constraint order a then a", ""}};
  for (const auto& [line, message] : cases) {
    FiledCluster cluster;
    const Printed refused = cluster.attempt("duet resource create a Dummy\n" + line + "\n");
    INFO(line);
    CHECK(refused.code == 65);
    CHECK_THAT(refused.err, Contains("line 2: " + message) && !Contains("s3cret"));
    CHECK(refused.out.empty());
    CHECK(cluster.daemon.requests.empty());
  }
  for (const char* nothing : {"", "\r\n", "# later\n"})
    CHECK_THAT(FiledCluster{}.attempt(nothing, "apply --prune --yes").err, Contains("it is empty"));
}

TEST_CASE("command file: an export applies back without a difference, and rebuilds the cluster", "[cli][commandfile]") {
  FiledCluster source;
  source.daemon = furnished();
  for (const char* line :
       {"resource create db Stateful promotable notify=true --force", "resource create a Dummy --disabled --group g",
        "resource create b Dummy odd=1 --force --group g", "resource meta g ordered=false", "resource clone g",
        "resource op delete a monitor", "stonith op delete vmfence monitor", "tag create front VIP g",
        "constraint order set db-clone action=promote set g-clone", "resource unmanage b --monitor",
        "constraint location g-clone rule score=-5 rack eq 7", "resource meta haproxy check-url=http://127.0.0.1/?a=b",
        "node standby server4 --force"})
    source.run(line);
  ClusterConfig& stored = source.daemon.view.effective;
  stored.nodes[0].attributes["odd"] = "it's \"$(x)\" `y` \\ # \u201C\u00A0\x1B\t\r two\nlines ";
  stored.rules[0].expression = "rack  eq 7";
  stored.primitives.push_back({"gone", {"ocf", "other", "NotHere"}, {}, {}, {{"target-role", "Stopped"}}});
  source.daemon.view.committed.config = stored;
  source.daemon.requests.clear();

  const std::string text = source.run("export cmd").out;
  CHECK(text.starts_with(frame_begin));
  for (const char* command : {"apply", "apply --prune", "diff"}) {
    const Printed printed = source.attempt(text, command);
    INFO(command << "\n" << printed.err);
    CHECK(printed.code == 0);
    CHECK(printed.out.empty());
  }
  CHECK(source.daemon.requests.empty());

  FiledCluster copy;
  copy.daemon.view = empty_view();
  copy.apply(text, "--force");
  stored.rules[0].expression = "rack eq 7";
  CHECK(copy.config() == stored);
}

TEST_CASE("command file: a line has the defaults of its command, and an edit replaces", "[cli][commandfile]") {
  const std::string create = "resource create web nginx meta priority=1";
  FiledCluster typed;
  typed.run(create);
  FiledCluster cluster;
  const std::string rest = "pcs constraint location web prefers server1=";
  cluster.apply("duet " + create + "\n" + rest + "50\n");
  CHECK(*cluster.config().primitive("web") == *typed.config().primitive("web"));

  const std::string edited = "duet resource create web nginx\n" + rest + "70\n";
  cluster.apply(edited);
  CHECK(cluster.config().primitive("web")->meta.empty());
  REQUIRE(cluster.config().locations.size() == 1);
  CHECK(cluster.config().locations[0].score == Score{70});
  CHECK(cluster.config().primitive("VIP") != nullptr);

  CHECK(cluster.attempt(edited, "apply --prune").code == 107);
  const std::string difference = cluster.attempt(edited, "diff").out;
  CHECK_THAT(difference, Contains("- duet resource create VIP "));
  CHECK(cluster.attempt(edited, "apply --prune --yes --force --dry-run").out.starts_with(difference));
}

TEST_CASE("command file: it may add to what the cluster has, but not with --prune", "[cli][commandfile]") {
  FiledCluster cluster;
  const std::string whole = cluster.run("export cmd").out;
  const std::string web = "duet resource create web nginx --group hagroup\n";
  cluster.apply(web);
  cluster.apply("duet resource create db Dummy\nduet resource group add hagroup db\n");
  cluster.apply("duet resource create disk Dummy --group hagroup --before VIP\n");
  const std::vector<ObjectId> all{"disk", "VIP", "haproxy", "web", "db"};
  CHECK(cluster.members() == all);
  for (const std::string& text : {web, whole}) CHECK(cluster.attempt(text).err == "unchanged\n");
  cluster.apply("duet resource create haproxy systemd:haproxy meta priority=2\nduet tag create t VIP haproxy\n");
  CHECK(cluster.members() == all);
  CHECK_THAT(cluster.attempt("duet constraint order VIP then web\n", "apply --prune --yes").err,
             Contains("line 1: no resource 'VIP'") && Contains("only the file counts"));
}

TEST_CASE("command file: a state is kept unless a line ends it", "[cli][commandfile]") {
  FiledCluster cluster;
  const std::string text = cluster.run("export cmd").out;
  for (const char* line : {"node standby server4", "resource disable haproxy", "resource unmanage VIP",
                           "resource ban hagroup server4", "property set maintenance-mode=true"})
    cluster.run(line);
  for (const std::string command : {"apply", "apply --prune"}) {
    const auto result = nlohmann::json::parse(cluster.attempt(text, command + " --output-format=json").out);
    CHECK(result.at("changed") == false);
    CHECK(result.at("notes").size() == 5);
  }
  CHECK(cluster.attempt(text, "diff").code == 0);
  cluster.apply(text +
                "duet node unstandby server4\nduet resource enable haproxy\nduet resource manage VIP\n"
                "duet property unset maintenance-mode\n");
  CHECK(cluster.config().locations.size() == 1);
  cluster.run("resource clear hagroup");
  CHECK(cluster.run("export cmd").out == text);
}

TEST_CASE("command file: an export has no leftover that would end a later state", "[cli][commandfile]") {
  FiledCluster cluster;
  const std::string plain = cluster.run("export cmd").out;
  for (const char* line :
       {"property set maintenance-mode=false stop-all-resources=false", "node attribute server4 standby=off",
        "resource defaults update is-managed=true", "resource meta hagroup maintenance=false",
        "resource meta VIP target-role=Started is-managed=true"})
    cluster.run(line);
  const Printed exported = cluster.run("export cmd");
  CHECK(exported.out == plain);
  CHECK(exported.err.empty());
  CHECK(cluster.attempt(plain, "diff").code == 0);
  CHECK(cluster.attempt(plain, "apply --prune").err == "unchanged\n");

  cluster.run("property set maintenance-mode=true");
  CHECK_THAT(cluster.attempt(plain).err, Contains("maintenance-mode=true of the cluster is kept"));
  CHECK(cluster.config().properties.at("maintenance-mode") == "true");

  // Below an unmanaged group, the member's value makes a difference.
  cluster.run("resource meta hagroup is-managed=false");
  const std::string overriding = cluster.run("export cmd").out;
  CHECK_THAT(overriding, Contains("is-managed=true"));
  for (const std::string& text : {plain, overriding}) CHECK(cluster.attempt(text, "diff").code == 0);
  cluster.apply(plain + "duet resource meta hagroup is-managed=false\n");
  CHECK(!cluster.config().primitive("VIP")->meta.contains("is-managed"));
}

TEST_CASE("command file: export and apply name the state that they hold, begin or end", "[cli][commandfile]") {
  FiledCluster cluster;
  for (const char* line : {"node standby server4", "resource disable haproxy", "resource ban hagroup server4"})
    cluster.run(line);
  const Printed held = cluster.run("export cmd");
  CHECK_THAT(held.err, Contains("Note: the export holds standby=on of node server4") &&
                           Contains("holds target-role=Stopped of haproxy") && Contains("holds constraint cli-ban-"));
  CHECK(cluster.attempt(held.out).err == "unchanged\n");
  CHECK_THAT(cluster.attempt("duet node attribute server4 standby=off\nduet resource enable haproxy\n").err,
             Contains("Note: the file ends standby=on of node server4\n") &&
                 Contains("the file ends target-role=Stopped of haproxy") && !Contains("the file sets"));
  CHECK_THAT(cluster.attempt(held.out).err,
             Contains("Note: the file sets standby=on of node server4 (to end it: duet node unstandby server4)") &&
                 !Contains("the file ends") && !Contains("sets constraint"));
}

TEST_CASE("command file: ready-files stay unless mentioned, and a shorter list warns", "[cli][commandfile]") {
  FiledCluster cluster;
  const std::string silent = cluster.run("export cmd").out;
  cluster.run("resource meta haproxy ready-files=haproxy.cfg");
  const std::string stale = cluster.run("export cmd").out;
  const std::string add = "resource meta haproxy ready-files=haproxy.cfg,site.pem,two.pem";
  cluster.run(add);
  CHECK(cluster.attempt(silent, "diff").code == 0);
  for (const char* command : {"apply", "apply --prune"})
    CHECK_THAT(cluster.attempt(silent, command).err, Contains("two.pem of haproxy is kept") && Contains("unchanged"));

  const std::string warning = "the nodes no longer compare these files of haproxy: ";
  CHECK(cluster.attempt(stale, "diff").code == 1);
  const Printed shorter = cluster.attempt(stale, "apply --output-format=json");
  CHECK_THAT(shorter.err, Contains("Warning: " + warning + "site.pem, two.pem\n"));
  CHECK_THAT(shorter.out, Contains(warning));
  for (const char* text : {"duet resource meta haproxy ready-files=\n",
                           "duet resource create haproxy systemd:haproxy meta ready-files=\n"}) {
    cluster.run(add);
    CHECK_THAT(cluster.attempt(text).err, Contains(warning + "haproxy.cfg, site.pem, two.pem"));
    CHECK(!cluster.config().primitive("haproxy")->meta.contains("ready-files"));
  }
}

TEST_CASE("command file: the manual's example is the pair that init makes", "[cli][commandfile]") {
  std::ifstream page{DUET_SCHEMAS "/../guides/configuration-file.md"};
  std::string example;
  for (std::string line; std::getline(page, line) && (example.empty() || !line.empty());) {
    if (!example.empty() || line == "    # The web pair") example += line + "\n";
  }
  const std::string address = "10.77.0.100";  // the fake nodes are in another network
  REQUIRE(example.contains(address));
  example.replace(example.find(address), address.size(), "192.168.122.100");
  FiledCluster cluster;
  cluster.daemon.view = empty_view();
  cluster.run(
      "init TestCluster server4 --token=C0DE --fence-map=server1:Node1;server4:Node4 --vip=192.168.122.100/24 "
      "--service=haproxy");
  cluster.run("resource meta haproxy ready-files=haproxy.cfg");
  const Printed difference = cluster.attempt(example, "diff");
  INFO(difference.out << difference.err);
  CHECK(difference.code == 0);
}

TEST_CASE("command file: a cycle is blamed on its constraints", "[cli][commandfile]") {
  FiledCluster cluster;
  const std::string both = "duet resource create a Dummy\nduet resource create b Dummy\n";
  cluster.apply(both + "duet constraint order b then a id=back\n");
  const Printed grouped = cluster.attempt(both + "duet resource group add g a b\n");
  CHECK(grouped.code == 65);
  CHECK_THAT(grouped.err, Contains("form a cycle") && !Contains("line ") && Contains("the cluster has back,") &&
                              Contains("--prune, or first: duet constraint delete back"));
  CHECK_THAT(cluster.attempt(both + "duet constraint order a then b\n").err,
             Contains("line 3: these order") && Contains("the cluster has back,"));
  CHECK_THAT(cluster.attempt(both + "duet constraint order b then a id=back\nduet resource group add g a b\n").err,
             Contains("line 3: these order") && !Contains("--prune"));
}

TEST_CASE("command file: one that cannot be read leads to export cmd", "[cli][commandfile]") {
  FiledCluster cluster;
  const Printed refused = duet(cluster.daemon, "apply -f /");
  CHECK(refused.code == 1);
  CHECK_THAT(refused.err, Contains("duet export cmd >FILE") && !Contains("cib"));
}

TEST_CASE("command file: secrets and masked URLs stay, and are asked for only on a terminal", "[cli][commandfile]") {
  FiledCluster cluster;
  cluster.call.input = {"typed"};
  const std::string line = "duet stonith create second fence_xvm passwd=";
  CHECK_THAT(cluster.attempt(line + "-\n").err, Contains("passwd of second is masked"));
  cluster.call.input_terminal = true;
  cluster.apply(line + "-\nduet alert create id=hook type=webhook url=https://example.org/s3cret\n");
  CHECK(cluster.daemon.admind.secrets == std::vector<std::string>{"typed"});

  const std::string text = cluster.run("export cmd").out;
  CHECK_THAT(text, !Contains("s3cret") && !Contains("typed"));
  CHECK(cluster.attempt(text, "apply --prune").err == "unchanged\n");

  cluster.call.agent_secrets = cluster.config().device("second")->parameters.at("passwd") + " typed\n";
  CHECK(cluster.attempt(line + "typed\n").err == "unchanged\n");
  CHECK(cluster.attempt(line + "@" + PlanFile{"typed\n"}.path() + "\n").err == "unchanged\n");
  CHECK_THAT(cluster.attempt(line + "s3cret\n").err, Contains("+ duet stonith create second") && !Contains("s3cret"));
}

TEST_CASE("command file: a check names the line, and --force there counts for that object", "[cli][commandfile]") {
  FiledCluster cluster;
  const std::string forced = "pcs resource create --force -- a Dummy odd=1;\n";
  const Printed refused = cluster.attempt(forced + "duet resource create b Dummy odd=1\n");
  CHECK(refused.code == 1);
  CHECK_THAT(refused.err, Contains("Error: b: 'odd' is not a parameter") && Contains("See line 2 of"));
  cluster.apply(forced);
}

TEST_CASE("apply: a deletion waits for the probes of a new resource", "[cli][commandfile]") {
  FiledCluster cluster;
  const std::string text = cluster.run("export cmd").out;
  cluster.run("resource create fresh Dummy");
  FakeDaemon& daemon = cluster.daemon;
  // The probe begins after the command has looked at the cluster, and lasts for some more looks.
  daemon.questions = 0;
  daemon.refuse = Error{Errc::refused, "'fresh' may be running on server4"};
  int looks = 0;
  daemon.later = [&](ClusterView& view) {
    stop_everywhere(view, "fresh");
    daemon.refuse.reset();
    if (++looks > 5) return;
    view.state.resources["fresh"].on[server4].pending.emplace().action = Action::probe;
    if (view.effective.primitive("fresh")->meta.contains("target-role"))
      daemon.refuse = Error{Errc::refused, "'fresh' may be running on server4"};
  };
  const Printed done = cluster.attempt(text, "apply --prune --yes");
  INFO(done.err);
  CHECK(done.code == 0);
  CHECK(looks > 5);
  CHECK(cluster.config().primitive("fresh") == nullptr);
}

TEST_CASE("verify: a value that cannot be read is an error", "[cli][commandfile]") {
  FiledCluster cluster;
  ClusterConfig config = cluster.config();
  CHECK(duet(cluster.daemon, "verify " + PlanFile{config_json(config)}.path()).code == 0);
  config.primitives[0].meta["target-role"] = "Started.";
  const Printed printed = duet(cluster.daemon, "verify " + PlanFile{config_json(config)}.path());
  CHECK(printed.code == 78);
  CHECK_THAT(printed.out, Contains("'Started.' is not a value of target-role"));
}

}  // namespace duet::cli::test
