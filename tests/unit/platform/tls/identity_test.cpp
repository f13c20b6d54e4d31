// SPDX-License-Identifier: Apache-2.0
// The file of the machine's key: made once, kept, and never replaced behind somebody's back.
#include "platform/tls/identity.hpp"

#include <sys/stat.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>
#include <iterator>

#include "tests/catch.hpp"
#include "tests/prerequisites.hpp"
#include "tests/unit/platform/tls/key_files.hpp"

using namespace duet;
using duet::test::PrivateDirectory;
using duet::tls::Identity;

namespace {

std::string read(const std::string& path) {
  std::ifstream in{path, std::ios::binary};
  return {std::istreambuf_iterator<char>{in}, std::istreambuf_iterator<char>{}};
}

void write(const std::string& path, const std::string& content) {
  std::ofstream{path, std::ios::binary | std::ios::trunc} << content;
}

mode_t mode_of(const std::string& path) {
  struct stat found {};
  REQUIRE(lstat(path.c_str(), &found) == 0);
  return found.st_mode & 07777U;
}

}  // namespace

TEST_CASE("identity: is made at first use, for its owner only, and is the same from then on", "[tls]") {
  const PrivateDirectory place;
  const std::string directory = place.path() + "/keys";
  const auto first = Identity::open(directory);
  REQUIRE(first);
  CHECK(first->fingerprint().size() == 64);
  CHECK(first->fingerprint().find_first_not_of("0123456789abcdef") == std::string::npos);
  CHECK(mode_of(directory) == 0700);
  CHECK(mode_of(directory + "/identity.pem") == 0600);
  const auto second = Identity::open(directory);
  REQUIRE(second);
  CHECK(second->fingerprint() == first->fingerprint());
  CHECK(test::new_identity().fingerprint() != first->fingerprint());
}

TEST_CASE("identity: what a crash left half written does not count", "[tls]") {
  const PrivateDirectory place;
  write(place.path() + "/identity.pem.new", "half");
  CHECK(Identity::open(place.path()));
  CHECK_FALSE(std::filesystem::exists(place.path() + "/identity.pem.new"));
}

TEST_CASE("identity: a damaged file is an error and stays as it is", "[tls]") {
  const PrivateDirectory place;
  const PrivateDirectory other;
  const std::string path = place.path() + "/identity.pem";
  REQUIRE(Identity::open(place.path()));
  REQUIRE(Identity::open(other.path()));
  const std::string good = read(path);
  const std::string foreign = read(other.path() + "/identity.pem");
  const std::size_t certificate = good.find("-----BEGIN CERTIFICATE");
  REQUIRE(certificate != std::string::npos);
  struct Row {
    const char* name;
    std::string content;
  };
  const Row row = GENERATE_COPY(values<Row>({
      {"empty", ""},
      {"cut in the key", good.substr(0, 40)},
      {"no certificate", good.substr(0, certificate)},
      {"cut in the certificate", good.substr(0, certificate + 60)},
      {"certificate of another key", good.substr(0, certificate) + foreign.substr(certificate)},
  }));
  DYNAMIC_SECTION(row.name) {
    write(path, row.content);
    const auto opened = Identity::open(place.path());
    REQUIRE_FALSE(opened);
    CHECK(opened.error().code == Errc::malformed);
    CHECK_FALSE(opened.error().why.empty());
    CHECK(opened.error().fix.find("paired again") != std::string::npos);
    CHECK(read(path) == row.content);
  }
}

TEST_CASE("identity: a key that others could read or replace is refused", "[tls]") {
  const PrivateDirectory place;
  const std::string path = place.path() + "/identity.pem";
  REQUIRE(Identity::open(place.path()));
  SECTION("readable file") {
    REQUIRE(chmod(path.c_str(), 0640) == 0);
  }
  SECTION("open directory") {
    REQUIRE(chmod(place.path().c_str(), 0755) == 0);
  }
  SECTION("a link to somewhere else") {
    REQUIRE(rename(path.c_str(), (place.path() + "/elsewhere").c_str()) == 0);
    REQUIRE(symlink("elsewhere", path.c_str()) == 0);
    CHECK_FALSE(Identity::open(place.path()));
    return;
  }
  const auto opened = Identity::open(place.path());
  REQUIRE_FALSE(opened);
  CHECK(opened.error().code == Errc::not_permitted);
}

TEST_CASE("identity: a key of another user is refused", "[tls]") {
  duet::test::skip_unless_root();
  const PrivateDirectory place;
  REQUIRE(Identity::open(place.path()));
  REQUIRE(chown((place.path() + "/identity.pem").c_str(), 1, 1) == 0);
  const auto opened = Identity::open(place.path());
  REQUIRE_FALSE(opened);
  CHECK(opened.error().code == Errc::not_permitted);
}
