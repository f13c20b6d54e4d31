// SPDX-License-Identifier: Apache-2.0
// The command line of duet-admind.
#include "daemon/admind/options.hpp"

#include <vector>

#include "tests/catch.hpp"

using namespace duet;

namespace {

Result<admind::Options> parse(std::vector<std::string> words) {
  std::vector<char*> arguments;
  words.insert(words.begin(), "duet-admind");
  for (std::string& word : words) arguments.push_back(word.data());
  arguments.push_back(nullptr);
  return admind::parse_options(static_cast<int>(words.size()), arguments.data());
}

}  // namespace

TEST_CASE("admind options: port and addresses", "[admind]") {
  const auto options = parse({"--port", "2225", "--listen", "192.0.2.1", "--listen=2001:db8::1"});
  REQUIRE(options);
  CHECK(options->listen.port == 2225);
  CHECK(options->listen.addresses == std::vector<std::string>{"192.0.2.1", "2001:db8::1"});
}

TEST_CASE("admind options: what is no port, no address or no option is refused", "[admind]") {
  for (const auto& words : std::vector<std::vector<std::string>>{
           {"--port", "0"}, {"--port", "65536"}, {"--port", "22x"}, {"--listen", "server1"}, {"--what"}, {"extra"}}) {
    CAPTURE(words);
    const auto options = parse(words);
    REQUIRE_FALSE(options);
    CHECK(options.error().code == Errc::invalid_argument);
  }
}
