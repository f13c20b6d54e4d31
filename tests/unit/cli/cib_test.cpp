// SPDX-License-Identifier: Apache-2.0
// Reading a CIB: what it becomes, and that nothing is lost without a note.
#include "cli/formats/cib/cib.hpp"

#include "cli/words/words.hpp"
#include "tests/catch.hpp"
#include "tests/unit/cli/cib_samples.hpp"

namespace duet::cli::test {

namespace {

Cib imported(const std::string& sections) {
  const auto root = parse_xml(cib_of(sections));
  if (!root) FAIL(root.error().why);
  auto cib = read_cib(*root, {});
  if (!cib) FAIL(cib.error().what);
  review_cib(*cib);
  return std::move(*cib);
}

std::string three_resources() {
  return "<resources>" + dummy_xml("a") + dummy_xml("b") + dummy_xml("c") + "</resources>";
}

std::string with_constraints(const std::string& constraints) {
  return three_resources() + "<constraints>" + constraints + "</constraints>";
}

std::string refusal_of(const std::string& text) {
  const auto root = parse_xml(text);
  const auto cib = root ? read_cib(*root, {}) : std::unexpected(root.error());
  REQUIRE_FALSE(cib);
  CHECK(cib.error().code == Exit::data);
  return cib.error().what + ": " + cib.error().why;
}

std::string repeated(const std::string& text, std::size_t count) {
  std::string all;
  for (std::size_t i = 0; i < count; ++i) all += text;
  return all;
}

}  // namespace

TEST_CASE("cib: the note on an unknown property says why it is left out", "[cli][cib]") {
  const Cib cib = imported("<crm_config>" + pair_xml("cluster_property_set", "colour", "red") + "</crm_config>");
  std::string notes;
  for (const CibNote& note : cib.notes) notes += note.text;
  CHECK(notes.contains("'colour' is left out: duet knows no cluster property of that name"));
}

TEST_CASE("cib: the spellings of Pacemaker 1.1", "[cli][cib]") {
  const Cib cib =
      imported("<crm_config>" + pair_xml("cluster_property_set", "default-resource-stickiness", "7") +
               pair_xml("cluster_property_set", "stonith-action", "poweroff") +
               "</crm_config><resources><master id='ms'>" + dummy_xml("db") + "</master>" + dummy_xml("ip") +
               "</resources><constraints>"
               "<rsc_colocation id='c' rsc='ip' with-rsc='ms' with-rsc-role='Master' score='INFINITY'/>"
               "<rsc_order id='o' first='ms' first-action='promote' then='ip' then-action='start' score='0'/>"
               "</constraints>");
  CHECK(cib.texts(Fate::unsupported).empty());
  CHECK(cib.config.resource_defaults == Attributes{{"resource-stickiness", "7"}});
  CHECK(cib.config.properties == Attributes{{"stonith-action", "off"}});
  CHECK(cib.config.clones == std::vector<Clone>{{"ms", "db", {{"promotable", "true"}}}});
  CHECK(cib.config.colocations.at(0).with_role == ResourceRole::promoted);
  CHECK(cib.config.orders.at(0).kind == OrderKind::optional);
}

TEST_CASE("cib: a target-role among the parameters counts where Pacemaker 1.1 would read it", "[cli][cib]") {
  const auto root = parse_xml("<cib validate-with='pacemaker-1.2'><configuration><resources>" +
                              dummy_xml("a", pair_xml("instance_attributes", "target-role", "Stopped")) +
                              "</resources></configuration></cib>");
  CHECK(read_cib(*root, {})->config.primitives.at(0).meta == Attributes{{"target-role", "Stopped"}});
}

TEST_CASE("cib: templates, references and inherited parameters are resolved", "[cli][cib]") {
  const Cib cib = imported(
      "<resources><template id='t' class='ocf' provider='heartbeat' type='Dummy'><instance_attributes id='shared'>"
      "<nvpair name='x' value='a &amp; b'/><nvpair name='y' value='1'/></instance_attributes><operations>"
      "<op name='monitor' interval='10s'/><op name='stop' interval='0' timeout='1min'/></operations></template>"
      "<group id='g'>" +
      pair_xml("instance_attributes", "z", "3") + "<primitive id='a' template='t'>" +
      pair_xml("instance_attributes", "y", "2") +
      "<operations><op name='monitor' interval='PT5S'/></operations></primitive></group>" +
      dummy_xml("b", "<instance_attributes id-ref='shared'/>") +
      "</resources><constraints><rsc_order id='o' first='b' then='t'/></constraints>");
  const Primitive& a = cib.config.primitives.at(0);
  CHECK(a.agent.text() == "ocf:heartbeat:Dummy");
  CHECK(a.parameters == Attributes{{"x", "a & b"}, {"y", "2"}, {"z", "3"}});
  REQUIRE(a.operations.size() == 2);
  CHECK(a.operations[0].interval == 5s);
  CHECK(cib.config.primitives.at(1).parameters.at("y") == "1");
  CHECK(cib.config.orders == std::vector<OrderConstraint>{{"o", "b", "a"}});
}

TEST_CASE("cib: defaults with a rule go to the agents and operations that it selects", "[cli][cib]") {
  const Cib cib =
      imported("<resources>" + dummy_xml("a") +
               "<primitive id='b' class='systemd' type='b'/></resources>"
               "<rsc_defaults><meta_attributes><rule><rsc_expression class='systemd'/></rule>"
               "<nvpair name='priority' value='4'/></meta_attributes></rsc_defaults>"
               "<op_defaults><meta_attributes><rule><rsc_expression type='Dummy'/><op_expression name='stop'/></rule>"
               "<nvpair name='timeout' value='90s'/></meta_attributes></op_defaults>");
  CHECK(cib.config.primitives.at(0).meta.empty());
  CHECK(cib.config.primitives.at(1).meta == Attributes{{"priority", "4"}});
  REQUIRE(cib.config.primitives.at(0).operations.size() == 1);
  CHECK(cib.config.primitives.at(0).operations[0].timeout == 90s);
  CHECK(cib.config.primitives.at(1).operations.empty());
}

TEST_CASE("cib: sets, tags and patterns become constraints of single resources", "[cli][cib]") {
  const Cib cib =
      imported(with_constraints("<rsc_order id='o'><resource_set><resource_ref id='a'/><resource_ref id='b'/>"
                                "<resource_ref id='c'/></resource_set></rsc_order>"
                                "<rsc_location id='l' rsc='both' node='SERVER1' score='5'/>"
                                "<rsc_location id='m' rsc-pattern='!^[bc]' node='server1' score='2'/>") +
               "<tags><tag id='both'><obj_ref id='a'/><obj_ref id='b'/></tag></tags>");
  CHECK(cib.config.orders == std::vector<OrderConstraint>{{"o", "a", "b"}, {"o-2", "b", "c"}});
  CHECK(cib.config.locations ==
        std::vector<LocationConstraint>{{"l", "a", NodeId{1}, Score{7}}, {"l-2", "b", NodeId{1}, Score{5}}});
}

TEST_CASE("cib: a set of which any one resource is enough is refused, and not called ineffective", "[cli][cib]") {
  const Cib cib = imported(with_constraints(
      "<rsc_order id='o'><resource_set require-all='false' sequential='false'><resource_ref id='a'/>"
      "<resource_ref id='b'/></resource_set><resource_set><resource_ref id='c'/></resource_set></rsc_order>"));
  CHECK_THAT(join(cib.texts(Fate::unsupported), "\n"), Catch::Contains("waits for all resources of a set"));
  CHECK_THAT(join(cib.texts(Fate::no_effect), "\n"), !Catch::Contains("constrains nothing"));
}

TEST_CASE("cib: rules, and bans that expire", "[cli][cib]") {
  const auto ban = [](const std::string& id, const std::string& end) {
    return "<rsc_location id='cli-ban-" + id + "' rsc='" + id +
           "'><rule score='-INFINITY'><expression attribute='#uname' operation='eq' value='server4'/>"
           "<date_expression operation='lt' end='" +
           end + "'/></rule></rsc_location>";
  };
  const Cib cib = imported(with_constraints(
      "<rsc_location id='l' rsc='a'><rule score='-INFINITY' boolean-op='or'>"
      "<expression attribute='pingd' operation='lt' value='1'/><expression attribute='pingd' operation='not_defined'/>"
      "</rule></rsc_location>" +
      ban("b", "1970-01-12 15:46:39 +01:00") + ban("c", "1970-01-02 00:00:00Z")));
  CHECK(cib.config.rules.at(0).expression == "pingd lt 1 or not_defined pingd");
  CHECK(cib.config.locations ==
        std::vector<LocationConstraint>{{"cli-ban-b", "b", NodeId{2}, Score::minus_infinity(), 1h}});
  CHECK_THAT(join(cib.texts(Fate::no_effect), "\n"), Catch::Contains("it has expired"));
}

TEST_CASE("cib: a lifetime that Pacemaker 3 has made a rule", "[cli][cib]") {
  const auto upgraded = [](const std::string& id, const std::string& lifetime) {
    return imported(with_constraints(
        "<rsc_location id='" + id +
        "' rsc='a'><rule boolean-op='and'><rule score='-INFINITY'>"
        "<expression attribute='#uname' operation='eq' value='server4'/></rule><rule score='INFINITY'>" +
        lifetime + "</rule></rule></rsc_location>"));
  };
  const std::string in_an_hour = "<date_expression operation='lt' end='1970-01-12 15:46:39 +01:00'/>";
  CHECK(upgraded("cli-ban-a", in_an_hour).config.locations ==
        std::vector<LocationConstraint>{{"cli-ban-a", "a", NodeId{2}, Score::minus_infinity(), 1h}});
  const Cib ended = upgraded("l", "<date_expression operation='lt' end='1970-01-02 00:00:00Z'/>");
  CHECK(ended.texts(Fate::unsupported).empty());
  CHECK_THAT(join(ended.texts(Fate::no_effect), "\n"), Catch::Contains("it has expired"));
  CHECK(upgraded("l", "<expression attribute='rack' operation='defined'/>").config.rules ==
        std::vector<LocationRule>{{"l", "a", "#uname eq server4 and defined rack", Score::minus_infinity()}});
  CHECK(
      upgraded("l", in_an_hour).texts(Fate::unsupported) ==
      std::vector<std::string>{"date_expression: duet has no dates in rules; only a ban or move can have a lifetime"});
}

TEST_CASE("cib: fence devices leave their clones, and levels and alerts carry over", "[cli][cib]") {
  const Cib cib = imported(
      "<resources><clone id='all'><primitive id='plug' class='stonith' type='fence_xvm'/></clone></resources>"
      "<fencing-topology><fencing-level target-pattern='server.' index='1' devices='plug'/></fencing-topology>"
      "<alerts><alert id='mail' path='/bin/mail'><select><select_fencing/></select><recipient id='r' value='x'/>"
      "</alert></alerts>");
  CHECK(cib.texts(Fate::unsupported).empty());
  CHECK(cib.config.clones.empty());
  CHECK(cib.config.levels == std::vector<FenceLevel>{{NodeId{1}, 1, {"plug"}}, {NodeId{2}, 1, {"plug"}}});
  CHECK(cib.config.alerts.at(0).meta == Attributes{{"kinds", "fencing"}});
  CHECK(cib.config.alerts.at(0).recipients.at(0).value == "x");
}

TEST_CASE("cib: whatever cannot be carried over is named", "[cli][cib]") {
  const auto resource = [](const std::string& content) { return "<resources>" + content + "</resources>"; };
  const std::vector<std::pair<std::string, std::string>> cases{
      {resource("<bundle id='web'/>"), "bundle web"},
      {resource("<primitive id='a' class='ocf' provider='p' type='T' colour='red'/>"), "colour='red'"},
      {resource("<primitive id='s' class='stonith' type='external/ipmi'/>"), "is not a fence agent"},
      {resource(dummy_xml("a", pair_xml("meta_attributes", "remote-node", "guest"))), "guest nodes"},
      {resource(dummy_xml("a", "<meta_attributes id='m'><rule/></meta_attributes>")), "depend on a rule"},
      {resource(dummy_xml("a", "<meta_attributes id-ref='gone'/>")), "names nothing"},
      {resource(dummy_xml("a", "<operations><op name='stop' timeout='soon'/></operations>")), "is not a time"},
      {resource("<clone id='c'>" + pair_xml("meta_attributes", "globally-unique", "true") + dummy_xml("a") +
                "</clone>"),
       "unique clones"},
      {with_constraints("<rsc_ticket id='t' rsc='a'/>"), "rsc_ticket t"},
      {with_constraints("<rsc_location id='l' rsc='a'><rule score='1'><date_expression/></rule></rsc_location>"),
       "date_expression"},
      {with_constraints("<rsc_colocation id='c' rsc='a' with-rsc='b' score='1' node-attribute='rack'/>"), "attribute"},
      {with_constraints("<rsc_order id='o' first='a' then='b'/><rsc_order id='p' first='b' then='a'/>"), "cycle"},
      {"<crm_config>" + pair_xml("cluster_property_set", "placement-strategy", "balanced") + "</crm_config>" +
           resource(dummy_xml("a", pair_xml("utilization", "cpu", "2"))),
       "placement by utilization"},
      {resource(dummy_xml("a", pair_xml("instance_attributes", "passwd", "lrm://"))), "cibsecret"},
      {resource(dummy_xml("a", "<operations/><operations/>")), "twice"},
      {with_constraints("<rsc_location rsc-pattern='(a)'><rule score-attribute='of-%1'/></rsc_location>"), "part of"},
      {with_constraints("<rsc_order first='a' then='b'/><rsc_order first='a' then='b' kind='Serialize'/>"),
       "another way"},
      {three_resources() + three_resources(), "twice"},
      {"<future/>", "future"}};
  for (const auto& [sections, expected] : cases) {
    CAPTURE(sections);
    CHECK_THAT(join(imported(sections).texts(Fate::unsupported), "\n"), Catch::Contains(expected));
  }
}

TEST_CASE("cib: entities, broken XML and huge files are refused with the reason", "[cli][cib]") {
  using Catch::Contains;
  CHECK_THAT(refusal_of("<!DOCTYPE cib [<!ENTITY x SYSTEM 'other.xml'>]><cib>&x;</cib>"), Contains("DOCTYPE"));
  CHECK_THAT(refusal_of("<cib>\n<configuration></cib>"), Contains("line 2"));
  CHECK_THAT(refusal_of(cib_of("") + "<cib/>"), Contains("line 1"));
  CHECK_THAT(refusal_of(""), Contains("it is empty"));
  CHECK_THAT(refusal_of("<crm_mon/>"), Contains("no <configuration>"));
  CHECK_THAT(refusal_of(repeated("<a>", 1000)), Contains("nested"));
  CHECK_THAT(refusal_of("<cib>" + repeated("<a/>", xml_element_limit) + "</cib>"), Contains("elements"));
  const std::string set =
      "<meta_attributes id='m'>" + repeated("<nvpair name='n' value='v'/>", 1000) + "</meta_attributes>";
  CHECK_THAT(refusal_of(cib_of("<resources>" + dummy_xml("a", set) +
                               repeated(dummy_xml("b", "<meta_attributes id-ref='m'/>"), 1000) + "</resources>")),
             Contains("too large"));
}

TEST_CASE("cib: a file from an editor of another system is read", "[cli][cib]") {
  using namespace std::string_literals;
  for (const std::string& text : {"\xEF\xBB\xBF<cib a='1'/>\r\n"s, "\n<?xml version='1.0'?>\n<cib a='1'/>"s,
                                  "\xFF\xFE<\0c\0 \0a\0=\0'\0\x31\0'\0/\0>\0"s}) {
    CHECK(looks_like_xml(text));
    const auto root = parse_xml(text);
    REQUIRE(root);
    CHECK((*root)["a"] == "1");
  }
}

}  // namespace duet::cli::test
