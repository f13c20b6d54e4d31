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

TEST_CASE("url text: a credential is exposed by plain HTTP, except on loopback", "[base][SEC-SECRET]") {
  for (const char* url : {"https://a/?token=x", "http://127.0.0.1/", "http://127.9.0.1:80", "http://[::1]:9/a",
                          "http://[::1]", "http://LocalHost:9?key=x"}) {
    CHECK_FALSE(exposes_credential(url, true));
  }
  for (const char* url : {"http://a/", "http://127.0.0.1.example/", "http://localhost.example", "http://[::2]:9/",
                          "http://127.0.0.1:80@a/", "http://a/127.0.0.1", "http://a#@127.0.0.1", "HTTP://a", "a"}) {
    CHECK(exposes_credential(url, true));
  }
  for (const char* url : {"http://u:p@a/", "http://a/?token=x", "http://a?v=1&API_KEY=x", "http://a/b?sig=x"})
    CHECK(exposes_credential(url, false));
  CHECK_FALSE(exposes_credential("http://a:9093/api/v2/alerts?keyword=token", false));
}

}  // namespace duet::test
