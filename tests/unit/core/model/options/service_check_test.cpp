// SPDX-License-Identifier: Apache-2.0
// The settings of a service check, their review, and the checker's lines.
#include "core/model/options/service_check.hpp"

#include "core/model/validation/option_review.hpp"
#include "tests/catch.hpp"
#include "tests/unit/core/model/valid.hpp"

namespace duet::test {

TEST_CASE("service check: URLs", "[model]") {
  for (const char* url : {"http://a", "https://a.example:8443/x?y=1", "tcp://[::1]:25", "http://[::1]/"}) {
    CHECK(parse_check({{"check-url", url}}));
  }
  for (const char* url : {"", "a", "file:///x", "http://", "tcp://a", "tcp://a:1/x", "http://a:0", "http://a:65536",
                          "http://u:p@a/", "http://[::1", "http://a/b c"}) {
    CAPTURE(url);
    CHECK_FALSE(parse_check({{"check-url", url}}));
  }
}

TEST_CASE("service check: any status passes unless some are named", "[model]") {
  CHECK(parse_check({{"check-url", "http://a"}})->accepts(503));
  const auto check = parse_check({{"check-url", "http://a"}, {"check-status", "200-204,401"}});
  for (const long status : {200, 204, 401}) CHECK(check->accepts(status));
  for (const long status : {205, 400, 503}) CHECK_FALSE(check->accepts(status));
}

TEST_CASE("service check: a bad value is refused, and a setting without effect is reported", "[model]") {
  ClusterConfig config = valid_config();
  Primitive& resource = config.primitives.front();
  Operation& monitor = resource.operations.emplace_back();
  monitor.action = "monitor";
  monitor.interval = 10s;
  const auto review = [&](const std::string& name, const std::string& value) {
    resource.meta = {{name, value}, {"check-url", "tcp://a:1"}};
    std::string said;
    for (const Finding& one : review_options(config)) said += (one.is_error() ? "error " : "") + one.text;
    return said;
  };
  CHECK_FALSE(has_service_checks(config));
  CHECK(review("check-failures", "1").empty());
  CHECK(has_service_checks(config));
  CHECK(review("check-failures", "0") == "error A: '0' is not a value of check-failures");
  CHECK(review("check-timeout", "0s").starts_with("error"));
  CHECK(review("check-status", "300-200").starts_with("error"));
  CHECK(review("check-status", "200").ends_with("a TCP check has no status"));
  CHECK(review("check-role", "Promoted").ends_with("not in a promotable clone"));
  CHECK(review("check-script", "/usr/bin/true").starts_with("error"));
  CHECK(review("check-script", "alive").ends_with("remove its check-url"));
  resource.meta.erase("check-url");
  CHECK(review_options(config).empty());
  monitor.enabled = false;
  CHECK_THAT(review("check-text", "x"), Catch::Contains("no recurring monitor"));
  config.groups.front().meta["check-url"] = "http://a";
  CHECK_THAT(review("check-text", "x"), Catch::Contains("not inherited"));
}

TEST_CASE("service check: reports are read line by line, and noise is no verdict", "[model]") {
  std::string output =
      check_report_line({CheckVerdict::failed, Instant{1s}, Instant{2s}, "no answer"}) + "failed x\npass";
  const auto report = take_check_report(output);
  REQUIRE(report);
  CHECK(report->verdict == CheckVerdict::failed);
  CHECK(report->ended - report->began == 1s);
  CHECK(report->why == "no answer");
  CHECK(take_check_report(output)->verdict == CheckVerdict::impossible);
  CHECK_FALSE(take_check_report(output));
  CHECK(output == "pass");
}

TEST_CASE("service check: the start period doubles with each unanswered start, up to 15 minutes", "[model]") {
  CHECK(lengthened_start_period(0s, 0) == 0s);
  CHECK(lengthened_start_period(0s, 1) == 10s);
  CHECK(lengthened_start_period(60s, 2) == 4min);
  CHECK(lengthened_start_period(60s, 1000) == 15min);
  CHECK(lengthened_start_period(1h, 3) == 1h);
}

}  // namespace duet::test
