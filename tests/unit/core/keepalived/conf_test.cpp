// SPDX-License-Identifier: Apache-2.0
// How a keepalived.conf is saved, what makes it unreadable, its limits, and what is kept of it.
#include "core/keepalived/conf.hpp"

#include "core/keepalived/permits.hpp"
#include "tests/catch.hpp"

namespace duet::keepalived {

namespace {

const std::string small_conf = "vrrp_instance web {\n priority 7\n virtual_ipaddress {\n  192.0.2.1/24\n }\n}\n";

/// Every include and script finds `other`.
Result<Conf> conf_of(const std::string& text, const File& other = {}) {
  return read_conf({"/k/main", text}, "a.example.org", [&](const std::string& pattern) {
    return std::vector<File>{{pattern, other.text, {}, other.is_executable}};
  });
}

std::string error_of(const std::string& text, const File& other = {}) {
  const auto conf = conf_of(text, other);
  REQUIRE(!conf);
  CHECK(!conf.error().fix.empty());
  return conf.error().what;
}

std::string times(std::size_t count, std::string_view text) {
  std::string all;
  for (std::size_t i = 0; i < count; ++i) all += text;
  return all;
}

}  // namespace

TEST_CASE("keepalived.conf: line ends, a byte order mark and comments in any encoding change nothing", "[keepalived]") {
  const auto with_ends = [](std::string_view end) {
    std::string text;
    for (const char c : small_conf) text += c == '\n' ? std::string{end} : std::string{c};
    return text;
  };
  for (const std::string& text :
       {with_ends("\r\n"), with_ends("\r"), with_ends(" \t\r\r\n"), with_ends(" # \xFC\xA0\n"), "\uFEFF" + small_conf,
        small_conf.substr(0, small_conf.size() - 1)}) {
    CHECK(is_keepalived_conf(text));
    const auto conf = conf_of(text);
    REQUIRE(conf);
    CHECK(conf->findings == conf_of(small_conf)->findings);
    CHECK(conf->addresses().at(0).prefix == 24);
  }
  CHECK(!is_keepalived_conf("<cib>\ninclude\n</cib>"));
}

TEST_CASE("keepalived.conf: an unreadable file is refused with its line and the cause", "[keepalived]") {
  CHECK(error_of(std::string{"v\0r\0", 4}) == "/k/main: it is binary data or UTF-16");
  CHECK(error_of("\npriority {{ priority }}") == "/k/main:2: a '{' follows no keyword");
  CHECK_THAT(error_of("\n\n\u00A0priority 5"),
             Catch::StartsWith("/k/main:3: ") && Catch::Contains("non-breaking space"));
  CHECK(error_of("interface ${_ENV NIC}") == "/k/main:1: only the running keepalived knows ${_ENV}");
  CHECK_THAT(error_of("$A= \\\ninclude b"), Catch::StartsWith("/k/main:2: keepalived misreads an include"));
  CHECK(error_of("~SEQ(N, 1, 0, 5) x") == "/k/main:1: ~SEQ cannot be read");
}

TEST_CASE("keepalived.conf: each limit is named, and ends a loop", "[keepalived]") {
  CHECK(conf_of(times(most_bytes, "#")));
  CHECK_THAT(error_of(times(most_bytes + 1, "#")), Catch::Contains("more than 4 MiB"));
  CHECK(conf_of(times(most_lines, "x\n")));
  CHECK_THAT(error_of(times(most_lines + 1, "x\n")), Catch::Contains("more than 100000 lines"));
  CHECK(conf_of(times(most_line_bytes, "x")));
  CHECK_THAT(error_of(times(most_line_bytes + 1, "x")), Catch::Contains("longer than 1023 bytes"));
  CHECK(conf_of(times(most_depth, "x {")));
  CHECK_THAT(error_of(times(most_depth + 1, "x {")), Catch::Contains("nested more than 16 deep"));
  CHECK_THAT(error_of("include /x", {"", "include /x"}), Catch::Contains("nested more than 16 deep"));
  CHECK_THAT(error_of("$A=$A\n$A"), Catch::Contains("nested more than 16 deep"));
  CHECK_THAT(error_of("~SEQ(N, 1000) include /f$N"), Catch::Contains("more than 1000 files"));
  CHECK_THAT(error_of("~SEQ(A, 2000000000) x"), Catch::Contains("more than 100000 lines"));
  CHECK_THAT(error_of("~SEQ(A, 9999) ~SEQ(B, 9999) ~SEQ(C, 9999) @nobody x"), Catch::Contains("more than 4 MiB"));
}

TEST_CASE("keepalived.conf: an executable include is not read, also from the kept files", "[keepalived]") {
  const auto conf = conf_of("include more", {"", small_conf, "", true});
  REQUIRE(conf);
  CHECK(conf->services.empty());
  CHECK(conf->findings.at(0).fate == Fate::lost);
  CHECK_THAT(conf->findings.at(0).text, Catch::Contains("/k/more, because it is executable"));
  CHECK(read_conf(conf->files, "a")->findings == conf->findings);
}

TEST_CASE("keepalived.conf: the id of a node is its name up to the first dot", "[keepalived]") {
  CHECK(conf_of("vrrp_instance web {\n@a virtual_ipaddress { 192.0.2.1 }\n}")->addresses().size() == 1);
}

TEST_CASE("keepalived.conf: no password gets into a finding or into what is kept of a script", "[keepalived]") {
  const auto conf = conf_of(
      "vrrp_instance web {\nauth_pass hush\nauthentication { auth_pass hush }\nnotify \"/n -phush\"\n"
      "virtual_ipaddress { 192.0.2.1 } }",
      {"", "#!/bin/sh\nmysql -phush || systemctl restart mysql # hush\n"});
  REQUIRE(conf);
  for (const Finding& finding : conf->findings) CHECK(!finding.text.contains("hush"));
  CHECK(conf->files.at(1).text == "#!\nsystemctl restart mysql");
}

TEST_CASE("keepalived.conf: the other node's names can only add lines that do nothing", "[keepalived]") {
  const auto conf = conf_of("vrrp_instance web {\nnotify_master /m\nvirtual_ipaddress { 192.0.2.1 } }");
  REQUIRE(conf);
  CHECK(permit_lines(*conf, {"notify web-master", "track up", "track x /evil", "track y\ntest z", "file f",
                             "track "}) == std::vector<std::string>{"notify web-master /m", "track up /bin/true"});
}

}  // namespace duet::keepalived
