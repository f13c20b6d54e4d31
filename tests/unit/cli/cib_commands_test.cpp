// SPDX-License-Identifier: Apache-2.0
// import, simulate --cib, and the way of pcs scripts: cluster cib, -f, cib-push.
#include <fstream>
#include <nlohmann/json.hpp>

#include "cli/commands/pacemaker/other_names.hpp"
#include "cli/words/words.hpp"
#include "core/model/config/group_order.hpp"
#include "tests/catch.hpp"
#include "tests/unit/cli/cib_samples.hpp"
#include "tests/unit/cli/fixture.hpp"
#include "tests/unit/cli/plan_file.hpp"
#include "tests/unit/cli/schema.hpp"

namespace duet::cli::test {

namespace {

/// The tutorial's cluster, and a copy of its CIB.
struct Script {
  FakeDaemon daemon;
  PlanFile copy{""};

  Script() {
    daemon.view = tutorial_view();
    save();
  }
  void save() { run("cluster cib " + copy.path()); }
  Printed run(const std::string& line, const Call& call = {}) {
    Printed printed = duet(daemon, line, call);
    INFO(line << "\n" << printed.err);
    REQUIRE(printed.code == 0);
    return printed;
  }
  void edit(const std::string& line) { run("-f " + copy.path() + " " + line); }
  [[nodiscard]] std::string push() const { return "cluster cib-push " + copy.path(); }
  [[nodiscard]] const ClusterConfig& config() const { return daemon.view.effective; }
};

std::string node_state_xml(const std::string& name, const std::string& history, const std::string& attribute = {},
                           const std::string& member = "true") {
  return "<node_state uname='" + name + "' in_ccm='" + member + "' crmd='online' join='member' expected='member'>" +
         "<transient_attributes>" + attribute + "</transient_attributes><lrm><lrm_resources>" + history +
         "</lrm_resources></lrm></node_state>";
}

std::string history_xml(const std::string& id, const std::string& operation, bool monitor_failed = false) {
  return "<lrm_resource id='" + id + "'><lrm_rsc_op call-id='1' operation='" + operation +
         "' interval='0' rc-code='0' op-status='0'/>" +
         (monitor_failed ? "<lrm_rsc_op call-id='2' operation='monitor' interval='10000' rc-code='7' op-status='0'/>"
                         : "") +
         "</lrm_resource>";
}

nlohmann::json predicted(const std::string& resources, const std::string& status, const std::string& options = {}) {
  const PlanFile file{cib_of(
      "<resources><primitive id='plug' class='stonith' type='fence_xvm'/>" + resources + "</resources>", status)};
  FakeDaemon daemon;
  daemon.down = true;
  const Printed printed = duet(daemon, "simulate --output-format json --cib " + file.path() + " " + options);
  INFO(printed.err);
  CHECK(against_schema(printed.out) == std::vector<std::string>{});
  auto answer = nlohmann::json::parse(printed.out);
  CHECK(printed.code == (answer["unsupported"].empty() ? 0 : 1));
  return answer;
}

std::string actions_in(const nlohmann::json& answer) {
  std::vector<std::string> steps;
  for (const auto& step : answer["actions"])
    steps.push_back(join({step["action"], step["resource"], step["node"]}, " "));
  return join(steps, ", ");
}

}  // namespace

TEST_CASE("cib-push: changes made to a copy arrive in one commit, and a copy alone changes nothing", "[cli][cib]") {
  Script script;
  script.run("resource ban VIP server4 lifetime=1h --yes");
  script.run("constraint location VIP rule score=5 site eq 'a b' or ( defined x and y gt integer 2 )");
  script.run("constraint location haproxy rule score=1 #id eq 1");
  script.run("resource defaults token=abcd");
  script.save();
  const std::size_t before = script.daemon.requests.size();
  script.run(script.push());
  CHECK(script.daemon.requests.size() == before);
  script.edit("resource create marker Dummy op monitor interval=30s");
  script.edit("constraint order VIP then marker");
  script.edit("stonith");
  CHECK_THAT(script.copy.text(), Catch::StartsWith("<?xml"));
  CHECK(script.run(script.push() + " --config").out == "CIB updated\n");
  CHECK(script.daemon.requests.size() == before + 1);
  CHECK(script.config().orders.at(0).then == "marker");
  CHECK(script.config().locations.at(0).lifetime == 1h);
}

TEST_CASE("-f: a clone that contains its own id is refused", "[cli][cib]") {
  const PlanFile file{cib_of("<resources><clone id='a'>" + dummy_xml("a") + "</clone></resources>")};
  FakeDaemon daemon;
  CHECK(duet(daemon, "-f " + file.path() + " config").code == 65);
}

TEST_CASE("cib-push: a scope leaves the other sections alone", "[cli][cib]") {
  Script script;
  script.edit("resource create mine Dummy");
  script.edit("property set stonith-timeout=99s");
  script.run(script.push() + " scope=crm_config");
  CHECK(script.config().properties.at("stonith-timeout") == "99s");
  CHECK(script.config().primitive("mine") == nullptr);
  const PlanFile part{"<constraints><rsc_location id='l' rsc='VIP' node='server4' score='3'/></constraints>"};
  script.run("cluster cib-push " + part.path());
  CHECK(script.config().locations.at(0).score == Score{3});
  CHECK(duet(script.daemon, "-f " + part.path() + " property set batch-limit=1").code == 65);
}

TEST_CASE("cib files: a control character is kept, and what Duet cannot hold is refused", "[cli][cib]") {
  Script script;
  CHECK(duet(script.daemon, "-f " + script.copy.path() + " resource meta VIP description=\a").code == 0);
  CHECK_THAT(duet(script.daemon, "-f " + script.copy.path() + " config --output-format=json").out,
             Catch::Contains(R"("\u0007")"));
  const PlanFile foreign{cib_of("<resources><bundle id='web'/></resources>")};
  const Printed pushed = duet(script.daemon, "cluster cib-push --yes " + foreign.path());
  CHECK(pushed.code == 65);
  CHECK_THAT(pushed.err, Catch::Contains("bundle web"));
  CHECK(script.daemon.requests.empty());
}

TEST_CASE("import: lists the three kinds, and writes what carries over for apply", "[cli][cib]") {
  const PlanFile cib{cib_of("<crm_config>" + pair_xml("cluster_property_set", "batch-limit", "9") +
                            "</crm_config><resources><bundle id='web'/>" + dummy_xml("a") + "</resources>")};
  Script script;
  const Printed printed = duet(script.daemon, "import " + cib.path() + " " + script.copy.path());
  CHECK(printed.code == 1);
  CHECK_THAT(printed.out,
             Catch::Contains("  resource a (ocf:heartbeat:Dummy)\nNo effect:\n  properties: batch-limit") &&
                 Catch::Contains("Cannot be carried over:\n  bundle web"));
  script.run("apply -f " + script.copy.path());
  CHECK(script.config().primitive("a") != nullptr);
  CHECK(duet(script.daemon, "import " + cib.path() + " " + cib.path()).code == 64);
}

TEST_CASE("simulate --cib: plays the status to rest without a daemon", "[cli][cib]") {
  const std::string monitor = "<operations><op name='monitor' interval='10s'/></operations>";
  const std::string a = dummy_xml("a", monitor + pair_xml("meta_attributes", "migration-threshold", "3"));
  const std::string idle = node_state_xml("server1", "");
  const std::string running = idle + node_state_xml("server4", history_xml("a", "start"));
  CHECK(actions_in(predicted(a, "")) == "start a server1");
  CHECK(predicted(a, running)["final"].dump() == R"({"a":{"server4":"Started"}})");
  CHECK(actions_in(predicted(a, running, "--standby server4")) == "stop a server4, start a server1");
  CHECK(actions_in(predicted("", running)) == "stop a server4");
  const auto failed = [&](const char* count) {
    return idle + node_state_xml("server4", history_xml("a", "start", true),
                                 pair_xml("instance_attributes", "fail-count-a#monitor_10000", count));
  };
  CHECK(actions_in(predicted(a, failed("1"))) == "stop a server4, start a server4");
  CHECK(actions_in(predicted(a, failed("3"))) == "stop a server4, start a server1");
  const auto lost = predicted(a, idle + node_state_xml("server4", history_xml("a", "start"), "", "false"));
  CHECK(lost["fenced"] == nlohmann::json::array({"server4"}));
  CHECK(actions_in(lost) == "start a server1");
  CHECK(predicted(a + "<bundle id='web'/>", running)["unsupported"].size() == 1);
}

TEST_CASE("simulate --cib: a migration, and parameters that were changed since the start", "[cli][cib]") {
  const std::string idle = node_state_xml("server1", "");
  const auto started_with = [&](const std::string& digests) {
    std::string history = history_xml("a", "start");
    history.insert(history.find("operation="), digests + " ");
    return idle + node_state_xml("server4", history);
  };
  const std::string of_nothing = "'f2317cad3d54cec5d7d7aa7d0bf35cf8'";  // what Pacemaker records without parameters
  const std::string unchanged = started_with("op-digest=" + of_nothing);
  const std::string guest = dummy_xml("a", pair_xml("meta_attributes", "allow-migrate", "true"));
  CHECK(actions_in(predicted(guest, unchanged, "--standby server4")) == "migrate a server1, stop a server4");
  const std::string changed = dummy_xml("a", pair_xml("instance_attributes", "fake", "1"));
  CHECK(actions_in(predicted(changed, unchanged)) == "stop a server4, start a server4");
  const std::string digests = "op-digest=" + of_nothing + " op-restart-digest=" + of_nothing + " op-force-restart=";
  CHECK(actions_in(predicted(changed, started_with(digests + "' state '"))) == "reload a server4");
  CHECK(actions_in(predicted(changed, started_with(digests + "' fake '"))) == "stop a server4, start a server4");
}

TEST_CASE("simulate --cib: the scores of the status decide the roles", "[cli][cib]") {
  const auto scored = [](const std::string& node, const std::string& operation, const std::string& score) {
    return node_state_xml(node, history_xml("db:0", operation), pair_xml("instance_attributes", "master-db:0", score));
  };
  const auto answer = predicted("<master id='ms'>" + dummy_xml("db") + "</master>",
                                scored("server1", "promote", "5") + scored("server4", "start", "10"));
  CHECK(actions_in(answer) == "demote db server1, promote db server4");
  CHECK(answer["final"].dump() == R"({"db":{"server1":"Unpromoted","server4":"Promoted"}})");
}

TEST_CASE("pcs scripts: settings without effect are stored with a warning, and can be removed", "[cli][cib]") {
  Script script;
  for (const char* line : {"property set cluster-recheck-interval=1min", "constraint location vmfence avoids server1",
                           "constraint colocation add VIP haproxy INFINITY"}) {
    CHECK_THAT(script.run(line).err, Catch::Contains("has no effect"));
  }
  CHECK_THAT(script.run("property config cluster-recheck-interval").out, Catch::EndsWith("interval: 1min\n"));
  script.run("property unset cluster-recheck-interval");
  script.run("stonith delete vmfence --yes");
  CHECK(script.config().locations.empty());
  script.run("property set default-resource-stickiness=100");
  CHECK(script.config().resource_defaults.at("resource-stickiness") == "100");
  script.run("constraint order VIP then haproxy score=0");
  CHECK(script.config().orders.at(0).kind == OrderKind::optional);
}

TEST_CASE("as pcs: a secret among the arguments is taken with a warning, and stays out of the history", "[cli][cib]") {
  Script script;
  const Printed printed = script.run("stonith update vmfence passwd=hunter2 --force", {.as_pcs = true});
  CHECK_THAT(printed.err, Catch::Contains("can see a secret") && !Catch::Contains("hunter2"));
  CHECK(script.daemon.admind.secrets == std::vector<std::string>{"hunter2"});
  for (const AdminRequest& request : script.daemon.requests) CHECK_THAT(request.command, !Catch::Contains("hunter2"));
  CHECK_THAT(script.run("--version", {.as_pcs = true}).out, Catch::StartsWith("0.10."));
}

TEST_CASE("other names: the options of Pacemaker's programs become commands", "[cli][cib]") {
  const auto translated = [](const char* program, const std::string& line) {
    const auto words = own_arguments(program, words_of(line));
    return words ? join(*words, " ") : "refused";
  };
  CHECK(translated("crm_mon", "-1rX") == "status --output-format=xml");
  CHECK(translated("crm_mon", "--output-as xml") == "status --output-format=xml");
  CHECK(translated("crm_mon", "-1b -m2 --exclude=times") == "status --include=fencing --exclude=times");
  CHECK(translated("cibadmin", "-Ql -o nodes") == "cluster cib-query nodes");
  CHECK(translated("crm_verify", "-V -x cib.xml") == "verify cib.xml");
  CHECK(translated("stonith_admin", "--fence=server4") == "stonith fence server4 --off --yes");
  CHECK(translated("stonith_admin", "-H *") == "stonith history show");
  CHECK(translated("pcs", "status --full") == "status --full");
  for (const char* line : {"", "-B", "-B *", "-B a -F b", "-U server4", "-B --help"}) {
    CHECK(translated("stonith_admin", line) == "refused");
  }
}

TEST_CASE("simulate --cib: a member's target-role wins over that of its group", "[cli][cib]") {
  const auto role = [](const char* value) { return pair_xml("meta_attributes", "target-role", value); };
  CHECK(actions_in(predicted(
            "<group id='g'>" + role("Stopped") + dummy_xml("a", role("Started")) + dummy_xml("b") + "</group>", "")) ==
        "start a server1");
}

TEST_CASE("simulate --cib: a failure outlasts another monitor's success, and counts unless it is ignored",
          "[cli][cib]") {
  const std::string on_fail = GENERATE("ignore", "restart");
  const std::string operations =
      "<operations><op name='monitor' interval='10s' timeout='INFINITY' on-fail='" + on_fail + "'/></operations>";
  std::string history = history_xml("a", "start", true);
  history.insert(history.rfind('<'), "<lrm_rsc_op call-id='3' operation='monitor' interval='20000' rc-code='0'/>");
  const std::string threshold = pair_xml("meta_attributes", "migration-threshold", on_fail == "ignore" ? "1" : "2");
  const auto answer =
      predicted(dummy_xml("a", operations + threshold),
                node_state_xml("server1", history, pair_xml("instance_attributes", "fail-count-a", "1")) +
                    node_state_xml("server4", ""));
  CHECK(answer["unsupported"].empty());
  CHECK(actions_in(answer) == (on_fail == "ignore" ? "" : "stop a server1, start a server1"));
}

TEST_CASE("import: a rule does not matter for properties that have no effect", "[cli][cib]") {
  const std::string name = GENERATE("cluster-delay", "stonith-timeout");
  const PlanFile file{cib_of("<crm_config><cluster_property_set><rule/><nvpair name='" + name +
                             "' value='10s'/></cluster_property_set></crm_config>")};
  FakeDaemon daemon;
  CHECK(duet(daemon, "import " + file.path()).code == (name == "cluster-delay" ? 0 : 1));
}

TEST_CASE("group order: ordered=false counts if it is typed, but not if it was stored earlier", "[cli]") {
  Script script;
  const auto has_order = [&] { return is_ordered(*script.config().group("hagroup")); };
  script.run("resource meta hagroup ordered=false members-ordered=");
  script.run("resource meta hagroup priority=1");
  CHECK(has_order());
  CHECK(typed_meta(*script.config().group("hagroup")).at(members_ordered_name).empty());
  const std::string command = GENERATE("resource meta hagroup", "resource update hagroup meta");
  CHECK_THAT(script.run(command + " ordered=false").err, Catch::Contains("haproxy starts and stops together"));
  CHECK_FALSE(has_order());
  CHECK(duet(script.daemon, command + " ordered=flase").code == 64);
  CHECK(script.run(command + " ordered=").err.empty());
  CHECK(has_order());
}

TEST_CASE("import: a group keeps its ordered=false", "[cli][cib]") {
  const std::string ordered = GENERATE("true", "false");
  const PlanFile cib{cib_of("<crm_config>" + pair_xml("cluster_property_set", "stonith-enabled", "false") +
                            "</crm_config><resources><group id='g'>" + dummy_xml("a") + dummy_xml("b") +
                            pair_xml("meta_attributes", "ordered", ordered) + "</group></resources>")};
  Script script;
  script.run("import " + cib.path() + " " + script.copy.path());
  const auto group = nlohmann::json::parse(std::ifstream{script.copy.path()})["groups"].at(0);
  CHECK(group["meta"].value(members_ordered_name, "true") == ordered);
}

TEST_CASE("import: the guides' DLM clone carries over, unless fencing is disabled", "[cli][cib]") {
  const std::string fencing = GENERATE("true", "false");
  const PlanFile cib{cib_of("<crm_config>" + pair_xml("cluster_property_set", "no-quorum-policy", "freeze") +
                            pair_xml("cluster_property_set", "stonith-enabled", fencing) +
                            "</crm_config><resources><primitive id='plug' class='stonith' type='fence_xvm'/>"
                            "<clone id='locking'><primitive id='dlm' class='ocf' provider='pacemaker' type='controld'>"
                            "<operations><op name='monitor' interval='30s' on-fail='fence'/></operations></primitive>" +
                            pair_xml("meta_attributes", "interleave", "true") +
                            pair_xml("meta_attributes", "ordered", "true") + "</clone></resources>")};
  Script script;
  const Printed printed = duet(script.daemon, "import " + cib.path() + " " + script.copy.path());
  INFO(printed.out);
  REQUIRE(printed.code == (fencing == "true" ? 0 : 1));
  if (fencing == "false") {
    CHECK_THAT(printed.out, Catch::Contains("dlm needs stonith-enabled=true"));
    return;
  }
  script.run("apply --force -f " + script.copy.path());  // the fake node lacks the agent
  CHECK(script.config().properties.at("no-quorum-policy") == "freeze");
  CHECK(script.config().primitive("dlm")->operations.at(0).on_fail == OnFail::fence);
}

}  // namespace duet::cli::test
