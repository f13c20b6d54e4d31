// SPDX-License-Identifier: Apache-2.0
// Which requests are answered at all: the token, and the host name that guards against DNS rebinding.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "core/base/digest.hpp"
#include "platform/http/server.hpp"

namespace duet::web {

class Access {
 public:
  /// `token`: empty if none is needed. `allowed_hosts`: in lower case.
  Access(const std::string& token, std::vector<std::string> allowed_hosts);

  /// The answer to a request that may not be served.
  [[nodiscard]] std::optional<http::Response> refusal(const http::Request& request) const;

 private:
  [[nodiscard]] bool allows_host(const std::string& header) const;

  /// Tokens are compared by digest, so the time of the comparison reveals nothing about the token.
  std::optional<Sha256> token_;
  std::vector<std::string> allowed_hosts_;
};

}  // namespace duet::web
