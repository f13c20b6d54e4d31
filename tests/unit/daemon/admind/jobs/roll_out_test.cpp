// SPDX-License-Identifier: Apache-2.0
// A roll-out on real files, with an interruption before and after each of its requests.
#include "daemon/admind/jobs/roll_out.hpp"

#include "platform/listed/survey.hpp"
#include "tests/unit/daemon/admind/jobs/file_hosts.hpp"

namespace duet::test::rolling {

TEST_CASE("roll-out: both nodes end with the new file or with the old one", "[admind][rollout]") {
  duet::test::skip_unless_root();  // the list must belong to root
  const std::string fault = GENERATE("", "test", "check", "power");
  const std::string faulty = GENERATE("a", "b");
  const int messages = GENERATE(range(0, 15));
  const std::string second = GENERATE("", "key", "nginx/certs/new/site.pem");
  const bool with_key = second == "key";
  CAPTURE(fault, faulty, messages, second);
  Hosts pair;
  for (const char* name : {"a", "b"}) pair.hosts[name].consent();
  pair.hosts[faulty].fault = fault;
  pair.messages_left = messages;
  RollOutFile wanted{"app", "new", "a", "b"};
  if (!second.empty()) wanted.more = {{second, "new key"}};
  const SetupResult result = admind::roll_out(pair, pair.lines, wanted);
  CHECK(!result.error == (fault.empty() && messages >= 8));
  Host& first = pair.hosts["a"];
  if (read_file(first.path).value() != read_file(pair.hosts["b"].path).value())
    CHECK(!first.steps.unfinished().empty());

  pair.messages_left = 100;
  for (auto& [name, host] : pair.hosts) REQUIRE(host.steps.end_untried());
  if (!first.steps.unfinished().empty()) REQUIRE(admind::finish_rollout(pair, first.steps.unfinished()));
  const std::string expected = fault.empty() && messages >= 7 ? "new" : "old";
  for (const auto& [name, host] : pair.hosts) {
    struct stat found {};
    REQUIRE(stat(host.path.c_str(), &found) == 0);
    CHECK((found.st_uid == 7 && found.st_gid == 8 && (found.st_mode & ALLPERMS) == 0640));
    CHECK(read_file(host.path) == expected);
    CHECK(read_file(host.key) == (with_key ? expected : "old") + " key");
    const bool is_added = stat(host.directory.file("nginx/certs/new/site.pem").c_str(), &found) == 0;
    CHECK(is_added == (second.ends_with(".pem") && expected == "new"));
    CHECK(std::filesystem::exists(host.directory.file("nginx/certs")) == is_added);
    CHECK(RolloutRecord{host.directory.path()}.entries().empty() == (expected == "old"));
    CHECK((!is_added || (found.st_uid == 0 && (found.st_mode & ALLPERMS) == 0600)));
    CHECK(host.kept() == (expected == "new" ? "old" : ""));
    CHECK(host.loaded == expected);
    CHECK(host.steps.unfinished().empty());
  }
}

TEST_CASE("roll-out: a node replaces only what its list allows, and nothing after a drop", "[admind][rollout][V15]") {
  duet::test::skip_unless_root();
  Host host;
  const auto takes = [&](FileStep step, const char* name) {
    return host.steps.take({step, "1", name, "new"}).has_value();
  };
  CHECK_FALSE(takes(FileStep::test, "fixed"));
  CHECK_FALSE(takes(FileStep::test, "unlisted"));
  CHECK_FALSE(takes(FileStep::install_last, "app"));
  CHECK((takes(FileStep::test, "app") && takes(FileStep::drop, "app")));
  CHECK_FALSE(takes(FileStep::install_last, "app"));
  CHECK(read_file(host.path) == "old");

  // An administrator's later edit outlasts the restoration.
  CHECK((takes(FileStep::test, "app") && takes(FileStep::install_first, "app")));
  std::ofstream{host.path} << "edited";
  CHECK(takes(FileStep::restore, "app"));
  CHECK(read_file(host.path) == "edited");
}

TEST_CASE("roll-out: a consent covers only plain files, and a line wins", "[admind][rollout][V15]") {
  using Catch::Contains;
  duet::test::skip_unless_root();
  Host host;
  const std::filesystem::path nginx = host.directory.file("nginx");
  for (const char* name : {"plain", "linked", "tool", "listed", "twice", "../haproxy/twice"})
    std::ofstream{nginx / name} << "old";
  CHECK_THAT(host.refusal(FileStep::test, "nginx/plain"), Contains("root has not consented"));
  CHECK_THAT(host.refusal(FileStep::supply, "nginx/plain"), Contains("root has not consented"));
  host.consent();
  std::filesystem::create_symlink("plain", nginx / "link");
  std::filesystem::create_symlink("missing", nginx / "dangling");
  std::filesystem::create_directory_symlink("../duet", nginx / "away");
  std::filesystem::create_hard_link(nginx / "linked", host.directory.file("elsewhere"));
  std::filesystem::permissions(nginx / "tool", std::filesystem::perms::owner_all);
  std::ofstream{host.list, std::ios::app} << "file own " << (nginx / "listed").string() << '\n';
  for (const FileStep step : {FileStep::test, FileStep::supply}) {
    for (const char* name : {"nginx/link", "nginx/dangling", "nginx/away/new", "nginx/away/deep/new"})
      CHECK_THAT(host.refusal(step, name), Contains("symbolic link"));
    CHECK_THAT(host.refusal(step, "nginx/linked"), Contains("hard link"));
    CHECK_THAT(host.refusal(step, "nginx/tool"), Contains("executable"));
    CHECK_THAT(host.refusal(step, "nginx/new", "#!/bin/sh"), Contains("is a program"));
    CHECK_THAT(host.refusal(step, "nginx/listed"), Contains("does not allow the file own"));
    for (const char* name : {"nginx/../app.conf", "duet/consent", "apache2/new", "twice"})
      CHECK_THAT(host.refusal(step, name), Contains("neither a consent nor"));
  }
  CHECK(host.refusal(FileStep::test, "plain").empty());  // as a peer with a line for it names it

  // Two files with one base name, and a link that appears between the test and the installation.
  CHECK(host.refusal(FileStep::test, "nginx/twice").empty());
  CHECK_THAT(host.refusal(FileStep::install_last, "haproxy/twice"), Contains("interrupted"));
  CHECK(host.refusal(FileStep::install_last, "nginx/twice").empty());
  CHECK((read_file(nginx / "twice") == "new" && read_file(host.directory.file("haproxy/twice")) == "old"));
  CHECK(list_replaced_files(host.directory.file("duet-execd")).value().at(0).name == "nginx/twice");
  CHECK(host.refusal(FileStep::test, "nginx/late").empty());
  std::filesystem::create_symlink("plain", nginx / "late");
  CHECK_THAT(host.refusal(FileStep::install_last, "nginx/late"), Contains("symbolic link"));
  CHECK(read_file(nginx / "plain") == "old");
}

TEST_CASE("roll-out: no directory is made outside of the consent", "[admind][rollout][V15]") {
  duet::test::skip_unless_root();
  Host host;
  REQUIRE(write_consent(host.directory.path(), {host.directory.file("srv/site")}));
  CHECK_THAT(host.refusal(FileStep::test, "site/a.pem"), Catch::Contains("/srv does not exist"));
  std::filesystem::create_directory(host.directory.file("srv"));
  CHECK(host.refusal(FileStep::test, "site/a.pem").empty());
}

TEST_CASE("roll-out: no private key comes into a file that all users can read", "[admind][rollout]") {
  duet::test::skip_unless_root();
  const char* const key = "-----BEGIN PRIVATE KEY-----\n";
  Host host;
  host.consent();
  REQUIRE(host.refusal(FileStep::supply, "haproxy/a.pem").empty());
  const std::string path = host.directory.file("haproxy/a.pem");
  CHECK(host.refusal(FileStep::test, "haproxy/a.pem", key).empty());
  std::filesystem::permissions(path, std::filesystem::perms::others_read, std::filesystem::perm_options::add);
  CHECK_THAT(host.refusal(FileStep::test, "haproxy/a.pem", key), Catch::Contains("all users can read"));
}

TEST_CASE("roll-out: a new node takes a fence key that it lacks, and nothing else there", "[admind][rollout][V15]") {
  duet::test::skip_unless_root();
  Host host;
  CHECK_FALSE(host.refusal(FileStep::supply, "fence-keys/a.key").empty());
  host.consent();
  CHECK_FALSE(host.refusal(FileStep::test, "fence-keys/a.key").empty());
  CHECK(host.refusal(FileStep::supply, "fence-keys/a.key").empty());
  for (const char* name : {"fence-keys/a.key", "fence-keys/duet-secrets", "fence-keys/fence_xvm.key.duet-staged"})
    CHECK_THAT(host.refusal(FileStep::supply, name, "other"), Catch::Contains("never replaced"));
  CHECK(read_file(host.directory.file("cluster/a.key")) == "new");
  CHECK(host.refusal(FileStep::supply, "haproxy/certs/a.pem").empty());
  const auto files = survey_files(host.list).value().files;
  const auto added = std::ranges::find(files, "haproxy/certs/a.pem", &CoveredFile::name);
  CHECK((added != files.end() && added->kind == EntryKind::plain && !added->is_shared));
}

TEST_CASE("consent: only root's own code gives one, and not after root has decided", "[admind][rollout][V15]") {
  duet::test::skip_unless_root();
  const Host host;
  const std::string& etc = host.directory.path();
  const auto accepts = [&](std::string_view code) {
    return accept_consent(etc, etc, to_hex(sha256(as_bytes(code)))).value();
  };
  CHECK_FALSE(accepts("root's"));
  REQUIRE(offer_consent(etc, "root's"));
  CHECK_FALSE(accepts("another user's"));
  CHECK(read_consent(etc).value().paths.empty());
  SECTION("it is used") {
    CHECK(accepts("root's"));
    CHECK(read_consent(etc).value().paths == packaged_directories(etc));
  }
  SECTION("it has expired") {
    std::filesystem::last_write_time(etc + "/consent-offer", std::filesystem::file_time_type::clock::now() - 1h);
    CHECK_FALSE(accepts("root's"));
  }
  SECTION("root has withdrawn") {
    REQUIRE(write_consent(etc, {}));
    CHECK_FALSE(accepts("root's"));
  }
  for (const std::string& path :
       std::vector<std::string>{"/", etc, etc + "/duet/consent", "/srv/nginx", "srv", "/a\n/b"})
    CHECK_FALSE(write_consent(etc, {path}));
}

TEST_CASE("roll-out: a doubt about new content for a service that serves ends it", "[admind][rollout]") {
  duet::test::skip_unless_root();
  const std::string doubt = GENERATE("untested", "unread", "unread by the last", "differs", "tested by the peer");
  const std::string options = GENERATE("force", "", "safe");
  const std::string serving = GENERATE("web", "mail", "");
  const bool is_copy = GENERATE(false, true);
  if (is_copy && doubt == "differs") return;
  CAPTURE(doubt, options, serving, is_copy);
  Hosts pair;
  Host& first = pair.hosts["a"];
  Host& last = pair.hosts["b"];
  first.of_test.doubts = {{"untested", "web", "web"}};
  if (doubt == "untested") last.of_test = first.of_test;
  if (doubt == "unread") first.of_trial.doubts = {{doubt, "", "web"}};
  if (doubt == "unread by the last") last.of_trial.doubts = {{doubt, "", "web"}};
  if (doubt == "differs") std::ofstream{last.path} << "edited";
  if (is_copy) std::ofstream{last.path} << "new";
  const std::string of_last = read_file(last.path).value();
  RollOutFile wanted{"app", "new", "a", "b", false, {}, options != "force", options == "safe"};
  if (!serving.empty()) wanted.serving = {serving};
  const SetupResult result = admind::roll_out(pair, pair.lines, wanted);

  const bool is_told = doubt != "tested by the peer";
  const bool counts = is_told && (doubt == "differs" ? !serving.empty() : serving == "web");
  const bool is_of_content = counts && !is_copy && doubt != "differs";
  const bool ends = options == "safe" ? counts : options.empty() && is_of_content;
  const std::string said = pair.lines.text + result.error.value_or(Error{}).why;
  CHECK((said.contains(is_told ? doubt : "untested")) == is_told);
  CHECK((result.error && result.error->code == Errc::dangerous) == ends);
  CHECK(result.doubt == (is_of_content ? doubt : ""));
  CHECK(read_file(first.path) == (ends ? "old" : "new"));
  CHECK(read_file(last.path) == (ends ? of_last : "new"));
  CHECK((first.steps.unfinished().empty() && last.steps.unfinished().empty()));
}

TEST_CASE("roll-out: the state of the files stands apart from another program's sentence", "[admind][rollout]") {
  duet::test::skip_unless_root();
  Hosts pair;
  pair.hosts["a"].fault = "check";
  const SetupResult result = admind::roll_out(pair, pair.lines, {"app", "new", "a", "b"});
  CHECK(result.error.value().why == "it is not active.");
  CHECK(result.error.value().what.ends_with("; both nodes have their old file"));
}

TEST_CASE("roll-out: a reply without digests ends it before any change", "[admind][rollout]") {
  duet::test::skip_unless_root();
  Hosts pair;
  pair.hosts["b"].omits_digests = true;
  const SetupResult result = admind::roll_out(pair, pair.lines, {"app", "new", "a", "b", false, {{"key", "new key"}}});
  CHECK(result.error.value().what.contains("a digest for each file"));
  for (const auto& [name, host] : pair.hosts) CHECK(read_file(host.path) == "old");
}

TEST_CASE("roll-out: five versions are kept, and a repetition displaces none", "[admind][rollout]") {
  duet::test::skip_unless_root();
  Hosts pair;
  for (const char* content : {"1", "2", "3", "4", "5", "6", "7", "7"})
    REQUIRE_FALSE(admind::roll_out(pair, pair.lines, {"app", content, "a", "b"}).error);
  for (const auto& [name, host] : pair.hosts) CHECK(host.kept() == "65432");
}

}  // namespace duet::test::rolling
