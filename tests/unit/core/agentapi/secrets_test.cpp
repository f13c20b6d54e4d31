// SPDX-License-Identifier: Apache-2.0
// Names of secret parameters, and what an agent says about them.
#include "core/agentapi/secrets.hpp"

#include "tests/catch.hpp"

namespace duet {

TEST_CASE("secrets: by the parameter's name", "[agentapi][V1]") {
  for (const char* name : {"password", "passwd", "key", "secret", "passphrase", "snmp_priv_passwd", "monpassword",
                           "secret_key", "apikey", "token", "hexadecimal_kg", "community"}) {
    CAPTURE(name);
    CHECK(is_secret(name));
  }
  for (const char* name : {"", "port", "key_file", "passwd_script", "identity_file", "access_key", "token_file"}) {
    CAPTURE(name);
    CHECK_FALSE(is_secret(name));
  }
}

TEST_CASE("secrets: every copy is taken out of an agent's words, whole even if one begins as another",
          "[agentapi][V1]") {
  const auto secrets = secrets_in({{"passwd", "tiger"}, {"api_secret", "tigerlily"}, {"key", "abc"}, {"port", "vm1"}});
  CHECK(hide_secrets("tiger: tigerlily is no tiger, says abc of vm1", secrets) ==
        "<hidden>: <hidden> is no <hidden>, says abc of vm1");
  CHECK(hide_secrets("", secrets).empty());
  CHECK(hide_secrets("tiger", {}) == "tiger");
}

TEST_CASE("secrets: one that is part of its own substitute is replaced once", "[agentapi]") {
  CHECK(hide_secrets("hidden", secrets_in({{"password", "hidden"}})) == "<hidden>");
}

}  // namespace duet
