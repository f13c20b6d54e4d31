// SPDX-License-Identifier: Apache-2.0
// The language of corosync.conf: what corosync 3.1.7 takes, in the places where it takes it.
#include "core/setup/corosync_tree.hpp"

#include "tests/unit/core/setup/sample.hpp"

namespace duet::setup {

TEST_CASE("corosync_tree: a file in our form is written as it was read, what is unknown in it too", "[setup]") {
  const auto written = write_conf(sample());
  REQUIRE(written);
  CHECK(*written == sample_conf);
}

TEST_CASE("corosync_tree: what the language allows", "[setup]") {
  const auto conf = read_conf("  totem: {\r\n\ttoken:500\n key:\n\n # note: {\n a-b_1 : x: y }\n}\nlogging{\n}");
  REQUIRE(conf);
  REQUIRE(find_option(*conf, "totem.token") != nullptr);
  CHECK(*find_option(*conf, "totem.token") == "500");
  CHECK(find_option(*conf, "totem.key")->empty());
  CHECK(*find_option(*conf, "totem.a-b_1") == "x: y }");
  CHECK(conf->entries.at(0).entries.at(2).name == "# note: {");
  CHECK(find_sections(*conf, "logging").size() == 1);
  const auto again = read_conf(write_conf(*conf).value());
  REQUIRE(again);
  CHECK(*again == *conf);
  CHECK(read_conf("").value().entries.empty());
}

TEST_CASE("corosync_tree: errors name the line and what was expected", "[setup]") {
  struct Row {
    std::string text;
    const char* line;
    const char* why;
  };
  const auto row = GENERATE(values<Row>({
      {"totem {\n\ntoken 5\n}", "line 3", "'token 5' is neither"},
      {"totem {\n", "line 1", "'totem', which begins in line 1, is not closed"},
      {"}\n", "line 1", "no matching section"},
      {"totem {\n} }\n", "line 2", "neither"},
      {"totem { version: 2 }\n", "line 1", "last character on its line"},
      {"{\n}\n", "line 1", "is not a valid name"},
      {"totem.token: 5\n", "line 1", "is not a valid name"},
      {"a: 1\nb\x01: 2\n", "line 2", "control character"},
      {std::string{"a: 1\0logfile: x\n", 16}, "line 1", "control character"},
      {"a: " + std::string(508, 'x') + "\n", "line 1", "511 bytes, at most 510"},
      {"a{\na{\na{\na{\na{\na{\na{\na{\na{\n}}}}}}}}}", "line 9", "too deeply"},
      {std::string(200, 's') + "{\n" + std::string(53, 'o') + ":\n}\n", "line 2",
       "including its sections, is too long"},
  }));
  CAPTURE(row.text);
  const auto conf = read_conf(row.text);
  REQUIRE(!conf);
  CHECK(conf.error().code == Errc::malformed);
  CHECK_THAT(conf.error().what, Catch::Contains(row.line));
  CHECK_THAT(conf.error().why, Catch::Contains(row.why));
}

TEST_CASE("corosync_tree: a line at the limit can be written in any depth", "[setup]") {
  const auto conf = read_conf("a {\nb {\nc:" + std::string(508, 'x') + "\n}\n}\n");
  REQUIRE(conf);
  CHECK(read_conf(write_conf(*conf).value()).value() == *conf);
  CHECK(read_conf(std::string(conf_bytes_max + 1, '\n')).error().code == Errc::limit);
}

TEST_CASE("corosync_tree: a value cannot bring lines of its own", "[setup]") {
  const auto* value = GENERATE("x\n}\nlogging {\nlogfile: /etc/passwd", "a{", " x", "x\t", "\x7F");
  ConfEntry conf = sample();
  set_option(conf, "totem.cluster_name", value);
  CHECK(write_conf(conf).error().code == Errc::malformed);
}

TEST_CASE("corosync_tree: the last of equal options counts and is the one that changes", "[setup]") {
  auto conf = read_conf("totem {\ntoken: 1\ntoken: 2\n}\ntotem {\njoin: 3\n}\n").value();
  CHECK(*find_option(conf, "totem.token") == "2");
  set_option(conf, "totem.token", "4");
  CHECK(*find_option(conf, "totem.token") == "4");
  CHECK(conf.entries[0].entries[0].value == "1");
  set_option(conf, "logging.logger_subsys.subsys", "QUORUM");
  CHECK(*find_option(conf, "logging.logger_subsys.subsys") == "QUORUM");
  CHECK(remove_option(conf, "totem.token"));
  CHECK(find_option(conf, "totem.token") == nullptr);
  CHECK_FALSE(remove_option(conf, "totem.token"));
}

}  // namespace duet::setup
