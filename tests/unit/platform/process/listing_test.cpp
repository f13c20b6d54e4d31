// SPDX-License-Identifier: Apache-2.0
// The entries of a directory, also of one that cannot be read.
#include "platform/process/listing.hpp"

#include "tests/catch.hpp"
#include "tests/temporary_directory.hpp"

namespace duet::test::listings {

TEST_CASE("listing: names are sorted, and a missing directory has none and tells why", "[process]") {
  const TemporaryDirectory directory;
  const std::filesystem::path top = directory.file("top");
  for (const char* name : {"b", ".c", "a"}) std::filesystem::create_directories(top / name);
  CHECK(names_in(top) == std::vector<std::string>{".c", "a", "b"});
  CHECK(paths_in(top).back() == top / "b");

  Listing missing{top / "d"};
  CHECK((missing.begin() == Listing::end()));
  CHECK((missing.error() == std::errc::no_such_file_or_directory));
}

}  // namespace duet::test::listings
