// SPDX-License-Identifier: Apache-2.0
// URLs without their credentials.
#include "core/base/url_text.hpp"

#include "tests/catch.hpp"

namespace duet::test {

TEST_CASE("url text: path and query go, the host and the quotes stay", "[base]") {
  const std::string hidden = "alert create 'url=https://a:1/<hidden>' value=http://b?<hidden> http://c/ qemu:///system";
  CHECK(hide_webhook_paths("alert create 'url=https://a:1/x'y?z&1' value=http://b?k http://c/ qemu:///system") ==
        hidden);
  CHECK(hide_url_paths(hidden) == hidden);
  CHECK(hide_url_paths("http://") == "http://");
  CHECK(hide_webhook_paths("resource meta a check-url=http://a/b") == "resource meta a check-url=http://a/b");
}

}  // namespace duet::test
