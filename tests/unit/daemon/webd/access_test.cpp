// SPDX-License-Identifier: Apache-2.0
// Who can read from duet-webd: its options, the files of its secrets, the token and the host name.
#include "daemon/webd/access.hpp"

#include <sys/stat.h>

#include "daemon/webd/options.hpp"
#include "tests/catch.hpp"
#include "tests/unit/cli/plan_file.hpp"

namespace duet::web {
namespace {

Result<Options> parsed(std::vector<std::string> words) {
  words.insert(words.begin(), "duet-webd");
  std::vector<char*> argv;
  argv.reserve(words.size());
  for (std::string& word : words) argv.push_back(word.data());
  return parse_options(static_cast<int>(argv.size()), argv.data());
}

unsigned status_for(const Access& access, std::optional<std::string> host, std::optional<std::string> secret = {}) {
  const auto refusal = access.refusal({"/", false, std::move(host), std::move(secret)});
  return refusal ? refusal->status : 200;
}

TEST_CASE("webd options: only loopback is served without both TLS and a token", "[webd]") {
  CHECK(parsed({})->listen.to_string() == "127.0.0.1:9664");
  CHECK(parsed({"--listen=[::1]:8000"}));
  for (const std::string address : {"0.0.0.0", "[::]", "192.0.2.1:9664", "[::ffff:192.0.2.1]"}) {
    CAPTURE(address);
    CHECK_FALSE(parsed({"--listen", address}));
    CHECK_FALSE(parsed({"--listen", address, "--token-file=t"}));
    CHECK_FALSE(parsed({"--listen", address, "--tls-cert=c", "--tls-key=k"}));
    CHECK(parsed({"--listen", address, "--tls-cert=c", "--tls-key=k", "--token-file=t"}));
  }
}

TEST_CASE("webd options: nothing is accepted and then ignored", "[webd]") {
  CHECK(parsed({"--listen=127.0.0.1", "--listen=127.0.0.2"}).error().why == "can be given only once");
  CHECK(parsed({"--token-file="}).error().why == "has an empty value");
  for (const char* bad : {"--tls-cert=c", "--allow-host=a:80", "--allow-host=*", "--listen", "--port=1", "word"}) {
    CAPTURE(bad);
    CHECK_FALSE(parsed({bad}));
  }
  CHECK(parsed({"--allow-host=A", "--allow-host=b"})->allowed_hosts == std::vector<std::string>{"a", "b"});
}

TEST_CASE("webd options: a token that is short, missing or open to all users stops the start", "[webd][V21][V28]") {
  const auto read = [](const std::string& content, mode_t mode) {
    const cli::test::PlanFile file{content};
    REQUIRE(chmod(file.path().c_str(), mode) == 0);
    return read_credentials(*parsed({"--token-file", file.path()}));
  };
  CHECK(read("0123456789abcdef\r\n", 0640)->token == "0123456789abcdef");
  CHECK_THAT(read("0123456789abcdef\n", 0644).error().why, Catch::Contains("open to all users"));
  for (const char* bad : {"", "\n", "short\n", "0123456789abcdef\nsecond line\n"}) CHECK_FALSE(read(bad, 0600));
  CHECK_FALSE(read_credentials(*parsed({"--token-file=/nonexistent"})));
}

TEST_CASE("webd access: without a token, only names that cannot be rebound are served", "[webd]") {
  const Access access{"", {"status.example.org"}};
  for (const char* host : {"localhost", "LOCALHOST:8000", "127.0.0.1:9664", "[::1]:9664", "Status.example.org:443"}) {
    CAPTURE(host);
    CHECK(status_for(access, host) == 200);
  }
  for (const char* host : {"", "example.org:9664", "localhost.example.org", "127.0.0.1.example.org:9664"}) {
    CAPTURE(host);
    CHECK(status_for(access, host) == 403);
  }
  CHECK(status_for(access, std::nullopt) == 200);
}

TEST_CASE("webd access: with a token, each request needs exactly that token", "[webd]") {
  const std::string token = "0123456789abcdef";
  const Access access{token, {}};
  CHECK(status_for(access, "server1", token) == 200);
  CHECK(status_for(access, "localhost") == 401);
  for (const std::string& wrong : {std::string{}, token.substr(1), token + "0"}) {
    CHECK(status_for(access, "localhost", wrong) == 401);
  }
  CHECK(status_for(Access{token, {"server4"}}, "server1", token) == 403);
}

}  // namespace
}  // namespace duet::web
