// SPDX-License-Identifier: Apache-2.0
// Which places of traces are closed, and which are avoided.
#include "platform/process/trace_privacy.hpp"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <string>
#include <vector>

#include "tests/catch.hpp"
#include "tests/temporary_directory.hpp"

namespace duet {

namespace {

struct TracePlaces {
  /// Returns the entries that the agent gets.
  std::vector<std::string> prepare(std::vector<std::string> environment) const {
    environment.emplace_back("OCF_RESOURCE_TYPE=nginx");
    std::vector<char*> entries(environment.size() + 1, nullptr);
    std::ranges::transform(environment, entries.begin(), [](std::string& entry) { return entry.data(); });
    keep_traces_private(entries.data(), root.file("default/traces").c_str());
    return {entries.begin(), std::ranges::find(entries, nullptr)};
  }
  void leave_open(const std::string& name, const char* content = "+ env") const {
    const std::filesystem::path path = root.file(name);
    std::filesystem::create_directories(path.parent_path());
    std::ofstream{path} << content;
    std::filesystem::permissions(path, std::filesystem::perms{0644});
    std::filesystem::permissions(path.parent_path(), std::filesystem::perms{0755});
  }
  [[nodiscard]] unsigned mode_of(const std::string& name) const {
    return static_cast<unsigned>(std::filesystem::status(root.file(name)).permissions());
  }

  test::TemporaryDirectory root;
  std::string traced = "OCF_RESKEY_trace_ra=1";
  std::string in_logs = "OCF_RESKEY_trace_dir=" + root.file("logs");
  std::string in_one = "OCF_RESKEY_trace_file=" + root.file("logs/one");
};

}  // namespace

TEST_CASE_METHOD(TracePlaces, "traces: each place is closed before the agent writes", "[process][SEC-SECRET]") {
  prepare({});
  CHECK(std::filesystem::is_empty(root.path()));
  prepare({traced});
  CHECK(mode_of("default/traces") == 0700);
  CHECK(prepare({traced, in_logs}).size() == 3);
  CHECK(mode_of("logs/nginx") == 0700);
  prepare({traced, in_one});
  CHECK(mode_of("logs/one") == 0600);
}

TEST_CASE_METHOD(TracePlaces, "traces: old ones are closed, also once tracing is off", "[process][SEC-SECRET]") {
  for (const char* name : {"logs/nginx/web.start.2027-01-08.10:00:00", "logs/pgsql/db.stop.2027-01-08.10:00:00",
                           "logs/pgsql/server.log", "logs/one"}) {
    leave_open(name);
  }
  prepare({in_logs, in_one});
  CHECK(mode_of("logs/nginx") == 0700);
  CHECK(mode_of("logs/pgsql/db.stop.2027-01-08.10:00:00") == 0600);
  CHECK(mode_of("logs/one") == 0600);
  CHECK(mode_of("logs/pgsql/server.log") == 0644);
  CHECK(mode_of("logs") == 0755);
  leave_open("logs/one", "no trace");
  prepare({in_one});
  CHECK(mode_of("logs/one") == 0644);
}

TEST_CASE_METHOD(TracePlaces, "traces: a service's directory and a link are avoided", "[process][SEC-SECRET]") {
  leave_open("logs/nginx/error.log");
  CHECK_FALSE(std::ranges::contains(prepare({traced, in_logs}), in_logs));
  CHECK(mode_of("logs/nginx") == 0755);
  CHECK(mode_of("default/traces") == 0700);
  std::filesystem::create_symlink("nginx/error.log", root.file("logs/one"));
  const std::string for_library = "OCF_TRACE_FILE=" + root.file("logs/one");
  CHECK_FALSE(std::ranges::contains(prepare({traced, in_one, for_library}), for_library));
  CHECK(mode_of("logs/nginx/error.log") == 0644);
}

}  // namespace duet
