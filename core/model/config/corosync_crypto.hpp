// SPDX-License-Identifier: Apache-2.0
// The cipher and the hash that corosync uses, given what its configuration says and leaves out.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>

namespace duet {

inline constexpr const char* corosync_program = "/usr/sbin/corosync";

/// From 3.2 on, corosync encrypts by default, unless it was built with --enable-unencrypted. No key of its maps tells
/// which; only the built-in features do. `features` is the output of `corosync -v`, or the program that prints it.
[[nodiscard]] inline bool has_enforced_encryption(std::string_view features) {
  return features.contains(" enforce_encryption");
}

struct CorosyncCrypto {
  std::string cipher;  ///< "none" if there is none
  std::string hash;
  [[nodiscard]] bool encrypted() const { return cipher != "none" && hash != "none"; }
};

/// As corosync.conf(5) says: the crypto_* options override secauth, and that overrides the default of the build.
/// `option` gets a path such as "totem.secauth". `is_enforced` is called only if its answer matters.
[[nodiscard]] inline CorosyncCrypto corosync_crypto(
    const std::function<std::optional<std::string>(const char*)>& option, const std::function<bool()>& is_enforced) {
  const auto cipher = option("totem.crypto_cipher");
  const auto hash = option("totem.crypto_hash");
  if (cipher && hash) return {*cipher, *hash};
  const auto secauth = option("totem.secauth");
  const bool is_on = secauth ? *secauth == "on" : is_enforced();
  return {cipher.value_or(is_on ? "aes256" : "none"), hash.value_or(is_on ? "sha256" : "none")};
}

}  // namespace duet
