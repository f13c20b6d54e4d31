// SPDX-License-Identifier: Apache-2.0
// What duetd gets to know of the fence key.
#include "daemon/execd/runs/notice_key.hpp"

#include <sys/stat.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>

#include "core/xvm/notice.hpp"
#include "tests/catch.hpp"

namespace duet::execd {

TEST_CASE("notice key: it is derived from the file, and nothing else is told", "[execd]") {
  const std::string path = std::filesystem::temp_directory_path() / ("duet-notice-key-" + std::to_string(getpid()));
  const std::string key = "a key for the tests";
  std::ofstream{path} << key;
  chmod(path.c_str(), 0600);
  const RunEnded told = derive_notice_key({7, path});
  CHECK(told.run == 7);
  CHECK(told.outcome.status == OpStatus::done);
  const Sha256 wanted = xvm::notice_key(*xvm::Secret::from_file(as_bytes(key)));
  CHECK(told.output == std::string{wanted.begin(), wanted.end()});
  SECTION("a key that others may have written is none") {
    chmod(path.c_str(), 0622);
    const RunEnded refused = derive_notice_key({7, path});
    CHECK(refused.outcome.status != OpStatus::done);
    CHECK(refused.outcome.reason.find("other users can write to it") != std::string::npos);
    CHECK(refused.output.empty());
  }
  std::filesystem::remove(path);
  CHECK(derive_notice_key({8, path}).outcome.status == OpStatus::not_installed);
}

}  // namespace duet::execd
