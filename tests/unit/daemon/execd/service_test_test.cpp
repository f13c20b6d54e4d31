// SPDX-License-Identifier: Apache-2.0
// What a service says of a bad configuration, in one line.
#include "daemon/execd/service_test.hpp"

#include <sys/stat.h>

#include <filesystem>
#include <fstream>

#include "tests/catch.hpp"
#include "tests/prerequisites.hpp"

namespace duet::execd {

namespace {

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
  duet::test::skip_unless_root();  // only root's programs are executed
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

}  // namespace duet::execd
