// SPDX-License-Identifier: Apache-2.0
// Which rolled-out files a node reports, and when a certificate ends soon.
#include "daemon/execd/readiness/compared_files.hpp"

#include <openssl/pem.h>
#include <openssl/x509v3.h>

#include <filesystem>
#include <fstream>
#include <memory>

#include "platform/clock/clock.hpp"
#include "platform/tls/validity.hpp"
#include "tests/catch.hpp"
#include "tests/temporary_directory.hpp"

namespace duet::execd {

namespace {

/// The days count from today.
std::string dated_certificate(long from, long until, bool is_authority = false) {
  const std::shared_ptr<EVP_PKEY> key{EVP_PKEY_Q_keygen(nullptr, nullptr, "ED25519"), EVP_PKEY_free};
  const std::shared_ptr<X509> made{X509_new(), X509_free};
  X509_set_version(made.get(), 2);
  X509_gmtime_adj(X509_getm_notBefore(made.get()), from * 86400);
  X509_gmtime_adj(X509_getm_notAfter(made.get()), until * 86400);
  X509_set_pubkey(made.get(), key.get());
  const std::shared_ptr<X509_EXTENSION> role{
      X509V3_EXT_conf_nid(nullptr, nullptr, NID_basic_constraints, is_authority ? "CA:TRUE" : "CA:FALSE"),
      X509_EXTENSION_free};
  X509_add_ext(made.get(), role.get(), -1);
  X509_sign(made.get(), key.get(), nullptr);
  const std::shared_ptr<BIO> out{BIO_new(BIO_s_mem()), BIO_free};
  PEM_write_bio_X509(out.get(), made.get());
  std::string text(4096, '\0');
  text.resize(static_cast<std::size_t>(BIO_read(out.get(), text.data(), 4096)));
  return text;
}

struct ComparingNode {
  ComparingNode() { std::filesystem::create_directories(directory.file("certs")); }
  void roll_out(const std::string& name, const std::string& content = "content") {
    std::ofstream{directory.file(name)} << content;
    entries.push_back({"app/" + name});
  }
  /// Returns the doubts.
  std::string examine(const std::optional<Readiness>& peer) {
    found = {};
    news = {};
    std::string said;
    const auto all = [](const auto&, const auto&) { return true; };
    for (const ServiceNote& note : examine_rolled_out({subjects, places, entries, peer, all, wall_now()}, found, news))
      said += note.text;
    return said;
  }

  duet::test::TemporaryDirectory directory;
  std::vector<ReadinessSubject> subjects{{"app", {"systemd", "", "app"}}};
  FilePlaces places{{"app", directory.path(), PlaceKind::typed, true}};
  RolloutEntries entries;
  Readiness found;
  RecordNews news;
};

}  // namespace

TEST_CASE("compared files: a rolled-out file counts until both nodes lack it", "[execd][readiness]") {
  ComparingNode one;
  ComparingNode other;
  one.roll_out("certs/a.pem");
  std::ofstream{one.directory.file("certs/own")} << "not rolled out";
  CHECK(one.examine(std::nullopt).empty());
  CHECK(other.examine(one.found) == "the rolled-out file app/certs/a.pem is missing");
  std::ofstream{other.directory.file("certs/a.pem")} << "edited";
  CHECK(other.examine(one.found).empty());
  CHECK(other.news.learnt == std::vector<std::string>{"app/certs/a.pem"});
  CHECK(differing_files(one.found, other.found).size() == 1);
  std::filesystem::remove(one.directory.file("certs/a.pem"));
  CHECK((one.examine(std::nullopt).empty() && one.news.gone.empty()));
  CHECK((!one.examine(other.found).empty() && one.news.gone.empty()));
  std::filesystem::remove(other.directory.file("certs/a.pem"));
  CHECK(other.examine(one.found).empty());
  CHECK((one.examine(other.found).empty() && one.news.gone.size() == 1 && one.found.rolled_out.empty()));
}

TEST_CASE("compared files: hundreds fit into a report, and a change of any shows", "[execd][readiness]") {
  ComparingNode node;
  for (int count = 0; count < 300; ++count) node.roll_out("certs/" + std::to_string(count));
  node.roll_out("listed");
  node.roll_out("single");
  node.subjects[0].settings[ready_files_name] = "listed";
  CHECK(node.examine(std::nullopt).empty());
  const Readiness before = node.found;
  CHECK(before.rolled_out.size() == 2);
  std::filesystem::remove(node.directory.file("certs/299"));
  CHECK(node.examine(before).empty());
  CHECK(differing_files(before, node.found).at(0).name == "app/certs");
}

TEST_CASE("compared files: a certificate ends soon 14 days or a fifth of its life before", "[execd][readiness]") {
  const auto [from, until, is_soon] = GENERATE(table<long, long, bool>(
      {{-75, 15, false}, {-77, 13, true}, {-7, 3, false}, {-9, 1, true}, {0, 1, false}, {-90, -1, true}}));
  CAPTURE(from, until);
  ComparingNode node;
  node.roll_out("a.pem", dated_certificate(from, until) + dated_certificate(-900, -1, true));
  CHECK(node.examine(std::nullopt).empty());
  CHECK(node.found.expiring.size() == (is_soon ? 1 : 0));
}

TEST_CASE("compared files: a bundle of authorities is as valid as its best", "[execd][readiness]") {
  const auto fault = [](const std::string& text) {
    return tls::validity_of(text, wall_now()).value().fault(wall_now());
  };
  const std::string expired = dated_certificate(-900, -1, true);
  const std::string valid = dated_certificate(-1, 900, true);
  CHECK(fault(expired + valid).empty());
  CHECK(fault(expired + expired) == "has expired");
  CHECK(fault(dated_certificate(-90, -1) + valid) == "has expired");
  CHECK(fault(expired + valid + "-----BEGIN PRIVATE KEY-----\n") == "has expired");
  CHECK_FALSE(tls::validity_of("global\n", wall_now()));
}

}  // namespace duet::execd
