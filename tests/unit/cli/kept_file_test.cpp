// SPDX-License-Identifier: Apache-2.0
// The file of commands that is kept in version control: exported, verified without a cluster, edited and applied.
#include <nlohmann/json.hpp>

#include "cli/formats/command_lines.hpp"
#include "cli/formats/config_text.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/model/config/stateless.hpp"
#include "tests/unit/cli/filed_cluster.hpp"

namespace duet::cli::test {

namespace {

Printed verified(const std::string& text, const std::string& command = "verify") {
  FakeDaemon none;
  none.down = true;
  return duet(none, command + " " + PlanFile{text}.path());
}

std::string repeated_text(std::string_view part, std::size_t times) {
  std::string text;
  for (std::size_t i = 0; i < times; ++i) text += part;
  return text;
}

const std::string three_dummies =
    "duet resource create a Dummy --group g\nduet resource create b Dummy\nduet resource create c Dummy\n";

}  // namespace

TEST_CASE("apply: an edited location or colocation does not leave the old one in force", "[cli][keptfile]") {
  const std::vector<std::pair<std::string, std::string>> edits{
      {"location g prefers server1", "location g prefers server4"},
      {"location g prefers server1", "location a prefers server4"},
      {"location b avoids server1", "location b rule score=-INFINITY rack eq 1"},
      {"location b rule score=5 rack eq 1", "location b rule score=6 rack eq 1"},
      {"location add one b server1 5", "location add two b server4 5"},
      {"location regexp%^b prefers server1", "location regexp%^b prefers server4"},
      {"colocation add b with g", "colocation add b with c"},
      {"colocation add b with g", "colocation add c with g"},
      {"colocation add b with g", "location b prefers server4"},
      {"colocation set g b", "colocation set c b"}};
  for (const auto& [first, second] : edits) {
    CAPTURE(first, second);
    FiledCluster cluster;
    const std::string rest = cluster.run("export cmd").out + three_dummies;
    cluster.apply(formatted("{}duet constraint {}\n", rest, first));
    const ClusterConfig before = cluster.config();
    const std::string edited = formatted("{}duet constraint {}\n", rest, second);
    const Printed refused = cluster.attempt(edited);
    CHECK(refused.code == 107);
    CHECK_THAT(refused.err, Catch::Contains("would stay in force") && Catch::Contains("--prune") &&
                                Catch::Contains("Not in the file: duet constraint ") && Catch::Contains("See line "));
    const Printed preview = cluster.attempt(edited, "apply --dry-run");
    CHECK(preview.code == 107);
    CHECK_THAT(preview.out, Catch::Contains("+ duet constraint "));
    CHECK(cluster.config() == before);

    const auto count = [&] {
      return cluster.config().locations.size() + cluster.config().rules.size() + cluster.config().colocations.size();
    };
    cluster.run("apply --force -f " + PlanFile{edited}.path());
    CHECK(count() == 2);
    CHECK(cluster.attempt(edited).code == 0);
    cluster.apply(edited, "--prune --yes");
    CHECK(count() == 1);
  }
}

TEST_CASE("apply: a replaced constraint, a ban and another file's resource refuse nothing", "[cli][keptfile]") {
  FiledCluster cluster;
  cluster.apply(three_dummies + "duet constraint location add mine b server1 5\nduet constraint order g then b\n");
  cluster.run("resource ban c server1");
  cluster.run("constraint location hagroup prefers server1=5");
  cluster.run("constraint location c prefers server4=1");
  const Printed done = cluster.attempt(three_dummies + R"(duet constraint location add mine b server4 5
duet constraint location c prefers server4=2
duet constraint location g prefers server1=3
duet constraint location hagroup prefers server4=9
duet constraint order g then c
)");
  INFO(done.err);
  CHECK(done.code == 0);
  CHECK_THAT(done.err, Catch::Contains("stay until --prune: location-hagroup-server1-5, order-g-b-mandatory\n"));
  cluster.apply(three_dummies + "duet constraint location b prefers server1=1 --force\n");

  ClusterConfig edited = cluster.config();
  std::erase_if(edited.locations, [](const LocationConstraint& item) { return item.resource == "g"; });
  edited.locations.push_back({"other", "g", server4, Score{3}});
  CHECK_THAT(cluster.attempt(config_json(edited)).err, Catch::Contains("adds other, and location-g-server1-3 would"));
}

TEST_CASE("export: that of init's pair is short, and changes nothing", "[cli][keptfile]") {
  const std::string options = GENERATE("--fence-map=server1:Node1;server4:Node4", "--stateless",
                                       "--fence-map=server1:Node1;server4:Node4 --on-both --force");
  FiledCluster cluster;
  cluster.daemon.view = empty_view();
  cluster.run("init TestCluster server4 --token=C0DE --vip=192.168.122.100/24 --service=haproxy " + options);
  cluster.run("resource meta haproxy check-url=http://127.0.0.1/a/long/path/that/leads/to/the/page/of/the/health");
  for (const char* change : {"config", "resource update haproxy op monitor interval=20s"}) {
    cluster.run(change);
    const std::string text = cluster.run("export cmd").out;
    INFO(text);
    for (const auto line : split(text, '\n')) CHECK(line.size() <= 100);
    for (const char* added : {"op start", "op stop", "default-ops", "starts-unfenced", "kind=", "symmetrical="})
      CHECK_THAT(text, !Catch::Contains(added));
    CHECK(cluster.attempt(text, "apply --prune").err == "unchanged\n");
    std::string edited = text;
    edited.replace(edited.find("/health"), 7, "/alive");
    const std::string difference = cluster.attempt(edited, "diff").out;
    CHECK_THAT(difference,
               Catch::Contains("/alive") && !Catch::Contains("op start") && !Catch::Contains("default-ops"));
    CHECK_THAT(cluster.attempt(edited, "apply --dry-run").out, Catch::StartsWith(difference));
    for (const auto line : split(difference, '\n')) CHECK((line.size() <= 100 && (line[0] == '-' || line[0] == '+')));
    const std::string force = options.ends_with("--force") ? " --force" : "";  // the fake agent lacks drain_ms
    CHECK(verified(text, "verify" + force).code == 0);
    FiledCluster copy;
    copy.daemon.view = empty_view();
    copy.apply(text, force);
    CHECK(copy.run("export cmd").out == text);
    CHECK(has_stateless_marks(copy.config()) == (options == "--stateless"));
  }
}

TEST_CASE("export: it keeps what the commands would not make by themselves", "[cli][keptfile]") {
  FiledCluster cluster;
  for (const char* line : {"resource create web systemd:nginx op stop timeout=5min", "resource op delete haproxy start",
                           "resource create edge ocf:duet:IPaddr2 ip=192.168.122.9", "resource create other Dummy"})
    cluster.run(line);
  cluster.daemon.view.effective.primitives.back().meta["requires"] = "quorum";  // of Pacemaker, so without the mark
  cluster.daemon.view.committed.config = cluster.config();
  const std::string text = cluster.run("export cmd").out;
  CHECK_THAT(text, Catch::Contains("duet resource create web systemd:nginx op stop timeout=300s\n") &&
                       Catch::Contains("duet resource create edge ocf:duet:IPaddr2 ip=192.168.122.9\n") &&
                       Catch::Contains("other ocf:heartbeat:Dummy op start timeout=20s op stop timeout=20s"));
  CHECK(cluster.attempt(text, "apply --prune").err == "unchanged\n");
}

TEST_CASE("export: no line of a value ends the frame or begins a command", "[cli][keptfile]") {
  FiledCluster cluster;
  cluster.daemon.view.effective.nodes[0].attributes["note"] = "a\nEND\nduet b\n# End of the export\n\nsudo pcs c\n";
  cluster.daemon.view.committed.config = cluster.config();
  const std::string text = cluster.run("export cmd").out;
  CHECK(std::ranges::count(split(text, '\n'), frame_end) == 1);
  for (const std::string& file : {text, cluster.run("config --output-format=cmd").out})
    CHECK(cluster.attempt(file, "apply --prune").err == "unchanged\n");
}

TEST_CASE("verify: a file of commands needs no cluster, agent or secret", "[cli][keptfile]") {
  const std::string good = R"(sudo duet stonith create f fence_elsewhere 'pcmk_host_map=n1:a;n2:b' passwd=@/no/such/file
/usr/bin/sudo pcs resource create fs ocf:heartbeat:Filesystem device=/dev/x directory=/srv
duet resource create short Elsewhere
duet constraint location fs prefers n2=5
duet alert create id=hook type=webhook url='https://example.org/<hidden>' token=-
)";
  for (const char* command : {"verify", "verify -f"}) {
    const Printed fine = verified(good, command);
    INFO(fine.out << fine.err);
    CHECK(fine.code == 0);
    CHECK_THAT(fine.err, Catch::Contains("not checked: ocf:heartbeat:Elsewhere, ocf:heartbeat:Filesystem, stonith:"));
  }
  const std::vector<std::tuple<std::string, int, std::string>> cases{
      {"duet constraint location fs avoids n3", 65, "line 6: no node 'n3'"},
      {"duet constraint order fs then nothing", 65, "line 6: no resource 'nothing'"},
      {"duet resource craete x Dummy", 65, "line 6: no command"},
      {"duet resource bundle create x", 65, "line 6: duet does not support bundles"},
      {"duet resource create x Dummy passwd=lrm://", 65, "line 6: cibsecret"},
      {"sudo -n duet resource create x Dummy", 65, "remove all that stands before 'duet'"},
      {"duet resource create x Dummy odd=1", 78, "error: line 6: 'odd' is not a parameter"},
      {"duet resource create x IPaddr2 ip=10.0.0.1 cidr_netmask=33", 78, "error: line 6: "},
      {"duet resource create x Dummy meta target-role=Started.", 78, "error: line 6: "},
      {"duet constraint order fs then short\nduet constraint order short then fs", 78, "form a cycle"}};
  for (const auto& [line, code, message] : cases) {
    CAPTURE(line);
    const Printed bad = verified(good + line + "\n");
    CHECK(bad.code == code);
    CHECK_THAT(bad.out + bad.err, Catch::Contains(message));
  }
  CHECK(verified(good + "duet resource create x Dummy odd=1 --force\n").code == 0);
  CHECK(verified("duet resource create x Dummy meta check-ulr=http://a/\n", "verify -v").out.contains("'check-ulr'"));
  const Printed unfenced = verified("duet resource create x Dummy\n", "verify --output-format=json");
  CHECK(unfenced.code == 78);
  CHECK(nlohmann::json::parse(unfenced.out).at("valid") == false);
}

TEST_CASE("command file: its limits are stated, and a large group is within them", "[cli][keptfile]") {
  for (const auto& [text, message] : std::vector<std::pair<std::string, std::string>>{
           {repeated_text("pcs a\n", commands_max + 1), "the file has more than 50000 commands"},
           {repeated_text("\r", file_lines_max + 1), "the file has more than 1000000 lines"},
           {"\nduet" + repeated_text(" a", command_words_max + 2), "line 2: the command has more than 5000 words"},
           {repeated_text("duet" + repeated_text(" a", 4000) + "\n", 251), "the file has more than 1000000 words"}}) {
    const auto lines = read_command_lines(text);
    REQUIRE_FALSE(lines);
    CHECK(lines.error().what == message);
  }
  std::string text = "duet property set stonith-enabled=false\n";
  std::string group = "duet resource group add g";
  std::string sets = "duet constraint order";
  for (int i = 0; i < 300; ++i) {
    text += formatted("duet resource create r{0} systemd:u{0}\n", i);
    group += formatted(" r{}", i);
    sets += formatted("{} r{}", i % 150 == 0 ? " set sequential=false" : "", i);
  }
  CHECK(verified(text + group).code == 0);
  CHECK_THAT(verified(text + sets).err, Catch::Contains("line 302: this set stands for 22500 constraints"));
}

TEST_CASE("apply: what pcs 0.11 and 0.12 export", "[cli][keptfile]") {
  FiledCluster cluster;
  cluster.daemon.view = empty_view();
  const std::string text = read_file(DUET_GOLDEN_CLI "/pcs-export.txt").value();
  CHECK(verified(text).code == 0);
  cluster.apply(text);
  const ClusterConfig& config = cluster.config();
  CHECK(config.resource_defaults == Attributes{{"resource-stickiness", "1"}});
  CHECK(config.primitive("a")->operations.size() == 2);
  CHECK(config.primitive("a")->meta.at("description") == "two\nlines, a=b");
  CHECK(config.group("g")->meta.at("description") == "A group");
  CHECK(config.clone("db-clone")->meta.at("description") == "A clone");
  CHECK(config.device("second")->meta.at("description") == "The host");
  CHECK(config.levels.size() == 4);
  CHECK(std::ranges::contains(config.rules,
                              LocationRule{"location-g-rule-1", "g", "defined pingd", Score::infinity(), "pingd"}));
  CHECK(config.locations.back() ==
        LocationConstraint{"cli-ban-d-on-server1", "d", server1, Score::minus_infinity(), 365 * 24h});
  CHECK(config.colocations.size() == 3);
  CHECK(config.orders.size() == 3);
  CHECK(config.alert("mail")->recipients.size() == 1);
  CHECK(cluster.attempt(cluster.run("export cmd").out, "diff").code == 0);

  CHECK_THAT(cluster.attempt(text + "pcs -- resource defaults set create id=x meta resource-stickiness=2\n").err,
             Catch::Contains("another set gives 'resource-stickiness' another value"));
}

TEST_CASE("description: a script that sets one can be run again", "[cli][keptfile]") {
  FiledCluster cluster;
  for (int time = 0; time < 2; ++time) {
    for (const char* line : {"resource create a Dummy", "cib element description a 'One two'",
                             "stonith create f fence_xvm --no-default-ops", "stonith description f Host"})
      cluster.run(line);
  }
  CHECK(cluster.config().primitive("a")->meta.at("description") == "One two");
  cluster.run("resource description a ''");
  CHECK(cluster.config().primitive("a")->meta.empty());
}

}  // namespace duet::cli::test
