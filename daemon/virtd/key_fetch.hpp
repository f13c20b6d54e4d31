// SPDX-License-Identifier: Apache-2.0
// KeyFetch: gets the fence key from a node. What comes from the network is read in a process without rights; root gets
// the key and the names of the pair's machines from it, and nothing else.
#pragma once

#include <string>

#include "core/base/result.hpp"
#include "core/base/secret_text.hpp"
#include "platform/loop/unique_fd.hpp"

namespace duet::virtd {

class KeyFetch {
 public:
  /// `user`: whose rights that process has; without root the caller's. Errors: those of KeySource::connect(), backend.
  static Result<KeyFetch> begin(const std::string& from, const std::string& code, const std::string& user,
                                bool needs_domains = false);

  [[nodiscard]] const SecretText& key() const { return key_; }
  /// In the form of --domains. Empty if the node has no host map, or is of version 0.5.0.
  [[nodiscard]] const std::string& domains() const { return domains_; }
  /// As KeySource::accepted().
  Result<void> accepted();

 private:
  KeyFetch(UniqueFd helper, SecretText key, std::string_view domains)
      : helper_{std::move(helper)}, key_{std::move(key)}, domains_{domains} {}

  UniqueFd helper_;  ///< it ends when this is closed
  SecretText key_;
  std::string domains_;
};

}  // namespace duet::virtd
