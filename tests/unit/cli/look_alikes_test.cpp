// SPDX-License-Identifier: Apache-2.0
// Messages name the characters that text from a web page has in place of blanks and quotes.
#include "tests/catch.hpp"
#include "tests/unit/cli/fixture.hpp"
#include "tests/unit/cli/plan_file.hpp"

namespace duet::cli::test {

TEST_CASE("look-alikes: errors and warnings name them, and values keep them", "[cli][look-alikes]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  CHECK_THAT(duet(daemon, "resource disable haproxy\u00A0").err, Catch::Contains("haproxy<non-breaking space>"));
  CHECK_THAT(duet(daemon, "node standby \u201Cserver1\u201D --output-format=json").out,
             Catch::Contains("<curly quote>server1<curly quote>"));
  CHECK_THAT(duet(daemon, "stonith update vmfence pcmk_host_map=\u201Cserver1:Node1;server4:Node4\u201D").err,
             Catch::Contains("'<curly quote>server1' is not a node"));
  CHECK(duet(daemon, "resource meta VIP description=\u201Cour\u00A0address\u201D").code == 0);
  CHECK(daemon.view.effective.primitive("VIP")->meta.at("description") == "\u201Cour\u00A0address\u201D");
}

TEST_CASE("look-alikes: a syntax error in a file names the one in its line", "[cli][look-alikes]") {
  FakeDaemon daemon;
  daemon.view = tutorial_view();
  const auto error_of = [&](const std::string& text) { return duet(daemon, "apply -f " + PlanFile{text}.path()).err; };
  CHECK_THAT(error_of("{\n\u00A0\"schema\": 1}"), Catch::Contains("line 2") && Catch::Contains("a non-breaking space"));
  CHECK_THAT(error_of("{\"schema\": \"x\u201D,\n\"name\": 1}"), Catch::Contains("the line has a curly quote"));
  CHECK_THAT(error_of("<cib>\n<a id=\u201Cx\u201D/></cib>"),
             Catch::Contains("line 2") && Catch::Contains("a curly quote"));
  CHECK_THAT(error_of("\uFEFF{\"schema\" 1,\n\"name\": \"\u201C\"}"),
             Catch::Contains("line 1") && !Catch::Contains("has a"));
}

}  // namespace duet::cli::test
