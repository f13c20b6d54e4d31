// SPDX-License-Identifier: Apache-2.0
// Input that looks harmless and would cost the cluster an object or a secret.
#include <algorithm>

#include "cli/formats/command_lines.hpp"
#include "cli/formats/config_text.hpp"
#include "tests/catch.hpp"
#include "tests/unit/cli/furnished.hpp"
#include "tests/unit/cli/plan_file.hpp"

namespace duet::cli::test {

namespace {

struct KeepingPair : FakeDaemon {
  KeepingPair() {
    view = tutorial_view();
    for (const char* id : {"a", "b", "c", "a-b", "b-c"})
      type(std::string{"resource create "} + id + " Dummy --disabled");
  }
  void type(const std::string& line) {
    const Printed done = duet(*this, line);
    INFO(line << "\n" << done.err);
    REQUIRE(done.code == 0);
  }
  Printed apply_text(const std::string& text, const std::string& options = "") {
    return duet(*this, "apply -f " + PlanFile{text}.path() + " " + options);
  }
  [[nodiscard]] std::vector<std::string> commands() const { return config_commands(view.effective, {}); }
};

}  // namespace

TEST_CASE("apply: a line without an id replaces no other object, and is applied once", "[cli][lost]") {
  const std::string hook = "alert create type=webhook url=https://one.example/";
  const std::string mail = "alert create id=mail path=/bin/true";
  const std::vector<std::pair<std::vector<std::string>, std::vector<std::string>>> cases{
      {{hook}, {"alert create path=/bin/true"}},
      {{hook}, {"alert create type=webhook url=https://two.example/"}},
      {{hook},
       {"alert create path=/bin/true", "alert recipient add alert value=x", "alert create path=/bin/true",
        "alert recipient add alert-1 value=y"}},
      {{"alert create path=/bin/true options to=x"}, {"alert create path=/bin/true options to=y"}},
      {{"alert create path=/bin/true", "alert recipient add alert value=x"},
       {"alert create path=/bin/true", "alert recipient add alert value=y"}},
      {{mail, "alert recipient add mail value=x"}, {mail, "alert recipient add mail value=y"}},
      {{hook, "alert recipient add alert id=mail-recipient value=https://two.example/"},
       {mail, "alert recipient add mail value=y"}},
      {{"constraint location a rule score=-INFINITY rack eq 7"}, {"constraint location a rule score=5 rack eq 8"}},
      {{"constraint location a rule score=-INFINITY rack eq 7"}, {"constraint location a rule score=5 rack eq 7"}},
      {{"constraint location add location-a-server1-50 b server4 7"}, {"constraint location a prefers server1=50"}},
      {{"constraint location add location-a b server4 7"}, {"constraint location a rule defined rack"}},
      {{"constraint order a-b then c"}, {"constraint order a then b-c"}},
      {{"constraint colocation add a-b with c"}, {"constraint colocation add a with b-c"}},
      {{"constraint order set a b"}, {"constraint order set a c"}},
      {{"constraint colocation set a b"}, {"constraint colocation set a c a-b"}}};
  for (const auto& [typed, filed] : cases) {
    KeepingPair pair;
    for (const std::string& line : typed) pair.type(line);
    const std::vector<std::string> before = pair.commands();
    std::string text;
    for (const std::string& line : filed) text += "duet " + line + "\n";
    const Printed first = pair.apply_text(text);
    INFO(text << first.err);
    CHECK(first.code == 0);
    const std::vector<std::string> after = pair.commands();
    CHECK(after.size() > before.size());
    for (const std::string& line : before) CHECK_THAT(after, Catch::VectorContains(line));
    CHECK(pair.apply_text(text).err.ends_with("unchanged\n"));
    CHECK(pair.commands() == after);
  }
}

TEST_CASE_METHOD(KeepingPair, "apply: a line without an id finds its object, and no other's secret", "[cli][lost]") {
  type("constraint location a rule id=mine score=5 rack eq 7");
  CHECK(apply_text("duet constraint location a rule score=5 rack eq 7\n").err.ends_with("unchanged\n"));
  type("alert create type=webhook url=https://one.example/ token=@" + PlanFile{"s3cret"}.path());
  CHECK(apply_text("duet alert create type=webhook url=https://one.example/ token=-\n").err.ends_with("unchanged\n"));
  const Printed other = apply_text("duet alert create type=webhook url=https://two.example/ token=-\n");
  CHECK_THAT(other.err, Catch::Contains("no stored value") && Catch::Contains("to replace alert, add id=alert"));

  type("resource clone a b-clone");
  CHECK_THAT(apply_text("duet resource create a Dummy\nduet resource clone b\n").err,
             Catch::Contains("line 2: the cluster's b-clone is a clone of a"));
}

TEST_CASE_METHOD(KeepingPair, "apply: only a confirmed --prune deletes a recipient", "[cli][lost]") {
  type("alert create id=mail path=/bin/true");
  const std::string text = duet(*this, "export cmd").out;
  type("alert recipient add mail value=x");
  CHECK(apply_text(text).err.ends_with("unchanged\n"));
  CHECK(apply_text(text, "--prune").code == 107);
  CHECK(apply_text(text, "--prune --yes").code == 0);
  CHECK(view.effective.alert("mail")->recipients.empty());
}

TEST_CASE("apply: an export is refused wherever it is cut off", "[cli][lost]") {
  FakeDaemon daemon = furnished();
  daemon.view.effective.nodes[0].attributes["odd"] = "two\nlines";
  const std::string text = duet(daemon, "export cmd").out;
  const std::size_t body = text.find('\n') + 1;
  const std::size_t body_end = text.rfind(frame_end) - 1;
  REQUIRE(read_command_lines(text));
  for (std::size_t size = 0; size + 1 < text.size(); ++size) {
    CAPTURE(size);
    REQUIRE_FALSE(read_command_lines(text.substr(0, size)));
    REQUIRE_FALSE(read_command_lines(text.substr(size + 1)));
    // This is what a shell hands over.
    if (size >= body && size < body_end) REQUIRE_FALSE(read_command_lines(text.substr(body, size - body)));
  }
  const std::string cut = text.substr(0, text.find("duet constraint"));
  for (const std::string& spoilt : {cut, cut + "du", cut + text}) {
    const Printed refused = duet(daemon, "apply --prune --yes -f " + PlanFile{spoilt}.path());
    CHECK(refused.code == 65);
    CHECK_THAT(refused.err, Catch::Contains("line 1: the export is cut off"));
  }
  CHECK_THAT(duet(daemon, "apply --force -f " + PlanFile{cut}.path()).err,
             Catch::Contains("--force overrides: line 1"));

  for (const char* command : {"export", "cluster cib"}) {
    const std::string whole = duet(daemon, command).out;
    for (std::size_t size = 0; size + 1 < whole.size(); size += 37)
      REQUIRE(duet(daemon, "apply --prune --yes -f " + PlanFile{whole.substr(0, size)}.path()).code == 65);
  }
  CHECK(daemon.requests.empty());
}

TEST_CASE("secrets: one from a file or standard input is its first line, and is not empty", "[cli][lost]") {
  const std::vector<std::pair<std::string, std::string>> refusals{{"", "is empty"},
                                                                  {"\nsecond", "is empty"},
                                                                  {" \r\n", "is empty"},
                                                                  {"\uFEFF", "is empty"},
                                                                  {std::string(513, 'x'), "longer than 512 bytes"},
                                                                  {std::string{"\xFF\xFEs\0", 4}, "UTF-16"}};
  for (const bool from_file : {true, false}) {
    FakeDaemon daemon = furnished();
    const auto update = [&](const std::string& text) {
      const PlanFile file{text};
      return duet(daemon, "stonith update vmfence --no-proof passwd=" + (from_file ? "@" + file.path() : "-"),
                  {.input = {text.substr(0, text.find('\n'))}});
    };
    for (const char* text : {"s3cret", "s3cret\r\n", "\uFEFFs3cret\r\nmore"}) CHECK(update(text).code == 0);
    for (const auto& [text, message] : refusals) {
      const Printed refused = update(text);
      CHECK(refused.code == 65);
      CHECK_THAT(refused.err, Catch::Contains(message));
    }
    CHECK(daemon.admind.secrets == std::vector<std::string>{"s3cret"});
    CHECK(daemon.view.effective.device("vmfence")->parameters.contains("passwd"));
    CHECK(update(std::string(512, 'x')).code == 0);
    CHECK(duet(daemon, "stonith update vmfence --no-proof passwd=").code == 0);
    CHECK_FALSE(daemon.view.effective.device("vmfence")->parameters.contains("passwd"));
  }
}

}  // namespace duet::cli::test
