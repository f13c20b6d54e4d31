// SPDX-License-Identifier: Apache-2.0
// What absent crypto options mean, as exec/totemconfig.c of corosync 3.1.9 and 3.2.0 has it.
#include "core/model/config/corosync_crypto.hpp"

#include "core/model/config/config.hpp"
#include "tests/catch.hpp"

namespace duet {

TEST_CASE("corosync's crypto: options override secauth, and that overrides the build's default", "[model][A9]") {
  const auto in_use = [](const Attributes& options, std::string_view features) {
    const auto value_of = [&](const char* path) {
      return options.contains(path) ? std::optional{options.at(path)} : std::nullopt;
    };
    const CorosyncCrypto crypto = corosync_crypto(value_of, [&] { return has_enforced_encryption(features); });
    return crypto.cipher + " " + crypto.hash;
  };
  constexpr std::string_view enforcing = "Built-in features: systemd enforce_encryption without_udpu pie";
  CHECK(in_use({}, enforcing) == "aes256 sha256");
  CHECK(in_use({{"totem.crypto_cipher", "aes128"}}, enforcing) == "aes128 sha256");
  CHECK(in_use({{"totem.secauth", "off"}}, enforcing) == "none none");
  CHECK(in_use({}, "Built-in features: systemd unencrypted udpu pie") == "none none");
  CHECK(in_use({{"totem.secauth", "on"}, {"totem.crypto_cipher", "none"}}, "") == "none sha256");
}

}  // namespace duet
