// SPDX-License-Identifier: Apache-2.0
// What haproxy says of a bad configuration, in one line.
#include "daemon/execd/service_test.hpp"

#include <sys/stat.h>

#include <filesystem>
#include <fstream>

#include "tests/catch.hpp"

namespace duet::execd {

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
  if (geteuid() != 0) return;  // only root's programs are executed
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

}  // namespace duet::execd
