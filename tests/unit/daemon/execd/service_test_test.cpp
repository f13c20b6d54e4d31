// SPDX-License-Identifier: Apache-2.0
// What a service says of a bad configuration, in one line.
#include "daemon/execd/readiness/service_test.hpp"

#include <sched.h>
#include <sys/stat.h>

#include <filesystem>
#include <fstream>
#include <thread>

#include "platform/process/read_file.hpp"
#include "tests/catch.hpp"
#include "tests/prerequisites.hpp"
#include "tests/temporary_directory.hpp"

namespace duet::execd {

namespace {

void skip_unless_confinable() {
  bool allowed = false;
  std::thread{[&allowed] { allowed = unshare(CLONE_NEWNS) == 0; }}.join();
  duet::test::skip_unless(allowed, "the right to make mount namespaces");
}

bool has_no_excuse(std::string_view /*complaint*/) {
  return false;
}

std::string haproxy_complaint(std::string_view output) {
  return first_complaint(Software::haproxy, output, has_no_excuse).value();
}

Result<void> test_haproxy(const std::filesystem::path& folder, const std::string& file) {
  return run_service_test({Software::haproxy, {folder / "haproxy", "-c", "-f", file}}, has_no_excuse);
}

}  // namespace

TEST_CASE("service test: the first complaint of haproxy 2.6, with its line", "[execd]") {
  CHECK(haproxy_complaint(
            "[NOTICE]   (71) : haproxy version is 2.6.12-1+deb12u1\n"
            "[NOTICE]   (71) : path to executable is /usr/sbin/haproxy\n"
            "[ALERT]    (71) : config : parsing [/etc/haproxy/haproxy.cfg:31] : unknown keyword 'blance' in "
            "'backend' section\n"
            "[ALERT]    (71) : config : Fatal errors found in configuration.\n") ==
        "haproxy.cfg:31: unknown keyword 'blance' in 'backend' section");
  CHECK(haproxy_complaint("[ALERT]    (9) : Cannot open configuration file/directory : No such file or directory\n") ==
        "Cannot open configuration file/directory : No such file or directory");
  CHECK(haproxy_complaint("").empty());
}

TEST_CASE("service test: the program decides by its exit code", "[execd]") {
  skip_unless_confinable();
  const std::filesystem::path folder = "/run/duet-service-test-" + std::to_string(getpid());
  std::filesystem::create_directory(folder);
  const auto says = [&](const std::string& script) {
    const std::string program = folder / "haproxy";
    std::ofstream{program} << "#!/bin/sh\n" << script;
    chmod(program.c_str(), 0755);
    return test_haproxy(folder, "/the/file");
  };
  CHECK(says("[ \"$*\" = '-c -f /the/file' ]\n"));
  const auto bad = says("echo '[ALERT] (1) : no good' >&2; exit 1\n");
  CHECK(bad.error().code == Errc::invalid_config);
  CHECK(bad.error().what == "no good");
  std::filesystem::remove_all(folder);
  CHECK(test_haproxy(folder, "/the/file").error().code == Errc::not_found);
}

TEST_CASE("service test: complaints of nginx and Apache are the same in each examination", "[execd]") {
  CHECK(first_complaint(Software::nginx,
                        "2026/11/22 14:04:46 [emerg] 71#71: unknown directive \"lsten\" in /etc/nginx/nginx.conf:9\n"
                        "nginx: configuration file /etc/nginx/nginx.conf test failed\n",
                        has_no_excuse) == "unknown directive \"lsten\" in /etc/nginx/nginx.conf:9");
  CHECK(first_complaint(Software::apache, "AH00526: Syntax error on line 3 of /a.conf:\nInvalid command 'X'\n",
                        has_no_excuse) == "AH00526: Syntax error on line 3 of /a.conf: Invalid command 'X'");
}

TEST_CASE("service test: an excused complaint does not hide the next one", "[execd]") {
  const auto on_storage = [](std::string_view line) { return line.find("/srv/") != std::string_view::npos; };
  const std::string excused = "[ALERT] (1) : no file /srv/site.pem\n[ALERT] (1) : Fatal errors found\n";
  CHECK_FALSE(first_complaint(Software::haproxy, excused, on_storage));
  CHECK(first_complaint(Software::haproxy, excused + "[ALERT] (1) : bad word\n", on_storage) == "bad word");
}

TEST_CASE("service test: the place of a complaint has none of the file's words", "[execd]") {
  CHECK(place_of_complaint(Software::haproxy, "config : parsing [/a.cfg:7]: got 'me:1234'") == "/a.cfg:7");
  CHECK(place_of_complaint(Software::haproxy, "config : no user 'me:1234'").empty());
  CHECK(place_of_complaint(Software::nginx, "no user in /a with me:1234").empty());
  CHECK(place_of_complaint(Software::nginx, "invalid \"me in /x:1\" in /a.conf:9") == "/a.conf:9");
  CHECK(place_of_complaint(Software::apache, "Syntax error on line 2 of /a: Syntax error on line 3 of /b: me") ==
        "/b:3");
  CHECK(first_complaint(Software::samba, "\tinvalid users = me\nERROR: no\n", has_no_excuse) == "ERROR: no");
}

TEST_CASE("service test: a known server's writes succeed, and are discarded", "[execd]") {
  skip_unless_confinable();
  const duet::test::TemporaryDirectory folder;
  const std::string kept = folder.file("kept");
  std::ofstream{kept} << "old";
  ServiceTest writer{Software::nginx, {"/bin/sh", "-ec", R"(echo new >>"$0"; mkdir "$0.d")", kept}};
  CHECK(run_service_test(writer, has_no_excuse));
  writer.surroundings = {.storage = {folder.path()}, .sees_storage = true};
  CHECK_FALSE(run_service_test(writer, has_no_excuse));  // no mount may hold on to the cluster's file system
  CHECK(read_file(kept) == "old");
  CHECK_FALSE(std::filesystem::exists(kept + ".d"));
}

TEST_CASE("service test: it has the unit's account, and cannot listen", "[execd]") {
  skip_unless_confinable();
  constexpr const char* script =
      "import os, socket as s; one = s.socket(s.AF_UNIX); one.bind(''); one.listen(); "
      "exit(f'{os.getuid()} {os.getgroups()} {one.getsockopt(s.SOL_SOCKET, s.SO_ACCEPTCONN)}')";
  const auto said = run_service_test({.software = Software::nginx,
                                      .command = {"/usr/bin/python3", "-c", script},
                                      .account = Account{65534, 65534, {7}}},
                                     has_no_excuse);
  REQUIRE_FALSE(said);
  CHECK(said.error().what == "65534 [7] 0");
}

TEST_CASE("service test: that of nginx cannot share a port with the running server", "[execd]") {
  skip_unless_confinable();
  constexpr const char* script =
      "import socket as s; one = s.socket(s.AF_INET, s.SOCK_DGRAM); options = s.SO_REUSEADDR, s.SO_BROADCAST; "
      "[one.setsockopt(s.SOL_SOCKET, option, 1) for option in options]; "
      "exit(str([one.getsockopt(s.SOL_SOCKET, option) for option in options]))";
  const auto said = run_service_test({Software::nginx, {"/usr/bin/python3", "-c", script}}, has_no_excuse);
  REQUIRE_FALSE(said);
  CHECK(said.error().what == "[0, 1]");
}

}  // namespace duet::execd
