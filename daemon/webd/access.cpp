// SPDX-License-Identifier: Apache-2.0
// A web page can make its own domain resolve to 127.0.0.1 and then read from a local server as if it were its own. Such
// a request still names that domain in its Host header. With a token the check is optional, because a browser keeps
// the password for each name separately.
#include "daemon/webd/access.hpp"

#include <algorithm>
#include <utility>

#include "core/base/text.hpp"
#include "platform/http/listen.hpp"
#include "platform/log/log.hpp"

namespace duet::web {

Access::Access(const std::string& token, std::vector<std::string> allowed_hosts)
    : allowed_hosts_{std::move(allowed_hosts)} {
  if (!token.empty()) token_ = sha256(as_bytes(token));
}

bool Access::allows_host(const std::string& header) const {
  if (token_ && allowed_hosts_.empty()) return true;
  // A numeric address cannot be rebound. Any port is accepted, because a tunnel may use a different one.
  if (http::ListenAddress::parse(header, 1)) return true;
  const std::string name = ascii_lower(header.substr(0, header.find(':')));
  return name == "localhost" || std::ranges::contains(allowed_hosts_, name);
}

std::optional<http::Response> Access::refusal(const http::Request& request) const {
  // Browsers always send the Host header; health checks in HTTP/1.0 do not.
  if (request.host && !allows_host(*request.host)) {
    return http::plain_response(403,
                                "duet-webd does not answer to this host name. Use localhost or a numeric address, or "
                                "start it with --allow-host NAME.\n");
  }
  if (!token_ || (request.secret && sha256(as_bytes(*request.secret)) == *token_)) return std::nullopt;
  if (request.secret) log::write(log::Level::notice, "refused a request with a wrong token");
  http::Response response = http::plain_response(
      401, "Send the token of duet-webd as a bearer token, or as the password of any user name.\n");
  response.headers = {{"WWW-Authenticate", "Basic realm=\"Duet\""}};
  return response;
}

}  // namespace duet::web
