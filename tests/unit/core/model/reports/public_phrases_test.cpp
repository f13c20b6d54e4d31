// SPDX-License-Identifier: Apache-2.0
// The list of phrases is well formed, and no phrase lets any text through.
#include <regex>

#include "core/model/reports/public_text.hpp"
#include "tests/catch.hpp"

namespace duet {

TEST_CASE("public phrases: each matches a text of its own form, and hides what follows it", "[model]") {
  const std::vector<std::pair<std::regex, std::string>> fillings{{std::regex{R"(\{([^{}|]*)\|[^{}]*\})"}, "$1"},
                                                                 {std::regex{R"(\{(name|word|trivial)\})"}, "web"},
                                                                 {std::regex{R"(\{n\})"}, "3"},
                                                                 {std::regex{R"(\{address\})"}, "10.0.0.1"},
                                                                 {std::regex{R"(\{url\})"}, "tcp://h:1"},
                                                                 {std::regex{R"(\{place\})"}, "/a.cfg:3"},
                                                                 {std::regex{R"(\{path\})"}, "/a.cfg"},
                                                                 {std::regex{R"(\{command\})"}, "node standby"},
                                                                 {std::regex{R"(\{author\})"}, "root@web"}};
  const PublicText filter{"web"};
  for (const std::string_view phrase : public_phrases()) {
    std::string text{phrase};
    for (const auto& [hole, filling] : fillings) text = std::regex_replace(text, hole, filling);
    CHECK(filter.sentence(text) == text);
    CHECK_THAT(filter.sentence(text + ": hunter2"), !Catch::Contains("hunter2"));
    CHECK_THAT(filter.sentence(text + " hunter2"), !Catch::Contains("hunter2"));
  }
}

}  // namespace duet
