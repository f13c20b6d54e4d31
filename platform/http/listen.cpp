// SPDX-License-Identifier: Apache-2.0
// See listen.hpp.
#include "platform/http/listen.hpp"

#include <cerrno>
#include <cstring>

#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "platform/log/log.hpp"
#include "platform/net/bound_socket.hpp"

namespace duet::http {

Result<ListenAddress> ListenAddress::parse(std::string_view text, std::uint16_t default_port) {
  const auto refuse = [text](const char* why) {
    return fail(Errc::invalid_argument, formatted("cannot listen on '{}'", escape_line(text, 80)), why,
                "write it as 192.0.2.1:9664 or [2001:db8::1]:9664");
  };
  const bool bracketed = text.starts_with('[');
  const std::size_t end = text.find(bracketed ? ']' : ':');
  if (bracketed && end == std::string_view::npos) return refuse("the closing bracket is missing");
  const auto address = net::IpAddress::parse(bracketed ? text.substr(1, end - 1) : text.substr(0, end));
  if (!address) return refuse("it does not begin with a numeric address");
  const std::string_view rest = end == std::string_view::npos ? "" : text.substr(bracketed ? end + 1 : end);
  if (rest.empty()) return ListenAddress{*address, default_port};
  const auto port = parse_port(rest.substr(1));
  if (rest.front() != ':' || !port) return refuse("the port is not a number from 1 to 65535");
  return ListenAddress{*address, *port};
}

std::string ListenAddress::to_string() const {
  if (address.family() == net::Family::ipv6) return formatted("[{}]:{}", address.to_string(), port);
  return formatted("{}:{}", address.to_string(), port);
}

bool is_loopback(const net::IpAddress& address) {
  return address.family() == net::Family::ipv4 ? address.bytes().front() == 127 : address.to_string() == "::1";
}

Result<UniqueFd> listen_on(const ListenAddress& where) {
  const auto failed = [&where](int error) {
    return fail(error == EADDRINUSE ? Errc::busy : Errc::backend, "cannot listen on " + where.to_string(),
                std::strerror(error), error == EADDRINUSE ? "see who uses the port: ss -ltnp" : "");
  };
  const net::SocketAddress address = net::socket_address(where.address, where.port, 0);
  UniqueFd fd{socket(address.storage.ss_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0)};
  if (!fd) return failed(errno);
  const auto set = [&fd](int level, int option, int value) {
    return setsockopt(fd.get(), level, option, &value, sizeof value) == 0;
  };
  const auto bound = [&] {
    return bind(fd.get(), reinterpret_cast<const sockaddr*>(&address.storage), address.length) == 0;
  };
  if (!set(SOL_SOCKET, SO_REUSEADDR, 1)) return failed(errno);
  if (where.address.family() == net::Family::ipv6 && !set(IPPROTO_IPV6, IPV6_V6ONLY, 0)) return failed(errno);
  if (!bound()) {
    if (errno != EADDRNOTAVAIL || !set(IPPROTO_IP, IP_FREEBIND, 1) || !bound()) return failed(errno);
    log::write(log::Level::warning,
               formatted("this machine does not have the address {}; it is served as soon as it appears",
                         where.address.to_string()));
  }
  if (listen(fd.get(), SOMAXCONN) != 0) return failed(errno);
  return fd;
}

}  // namespace duet::http
