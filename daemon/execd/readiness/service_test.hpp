// SPDX-License-Identifier: Apache-2.0
// Tests of the configuration of services that have one of their own.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.hpp"
#include "core/model/config/config.hpp"
#include "platform/process/child.hpp"

namespace duet::execd {

/// The program under test, which decides which lines of its output are complaints.
enum class Software : std::uint8_t { haproxy, nginx, apache, samba, corosync, other };

/// How the files look to a known server's test.
struct TestSurroundings {
  std::string working_directory = "/";
  std::vector<std::string> own_directories = {};                ///< which systemd would create
  std::vector<std::pair<std::string, std::string>> binds = {};  ///< source and destination
  std::vector<std::string> storage = {};                        ///< the mount points of the cluster's file systems
  bool sees_storage = false;
};

struct ServiceTest {
  Software software = Software::other;
  std::vector<std::string> command;  ///< the program's absolute path, and its arguments
  Attributes variables = {};
  Duration limit = 10s;                 ///< a configuration with some thousand certificates takes 3 s
  std::optional<Account> account = {};  ///< absent: root
  TestSurroundings surroundings = {};
};

/// Whether a complaint, as the program has printed it, is no fault of this node.
using Excuse = std::function<bool(std::string_view)>;

/// The first complaint in the output of a failed test that has no excuse: "haproxy.cfg:31: unknown keyword 'blance'".
/// Absent if all have one; empty if there is none. Pure.
[[nodiscard]] std::optional<std::string> first_complaint(Software software, std::string_view output,
                                                         const Excuse& excuse);

/// The file and line that a first_complaint() names, as "haproxy.cfg:31"; empty if it names none. Pure.
[[nodiscard]] std::string place_of_complaint(Software software, std::string_view complaint);

struct ProgramEnd {
  int exit_code = 0;
  std::string output;  ///< the beginning of standard output and standard error
};

/// Runs a program that checks a service, such as `haproxy -c`, and returns the program's exit code and output. Child
/// processes that outlive the program are killed.
/// Fails with not_found if the program is not installed, not_permitted if open_agent() rejects the program's file,
/// timeout if the program exceeds `test.limit`, and backend if the run fails for another reason.
[[nodiscard]] Result<ProgramEnd> run_test_program(const ServiceTest& test);
/// Runs a service's configuration test. Fails as run_test_program() does, or with invalid_config and the first error
/// line of the test's output that `excuse` does not accept. A known server runs as in run_confined().
[[nodiscard]] Result<void> run_service_test(const ServiceTest& test, const Excuse& excuse);

}  // namespace duet::execd
