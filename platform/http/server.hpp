// SPDX-License-Identifier: Apache-2.0
// Server: answers GET and HEAD in the loop's thread, and bounds what slow, silent or oversized clients can cost.
#pragma once

#include <cstddef>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/base/result.hpp"
#include "platform/loop/loop.hpp"

struct MHD_Daemon;
struct MHD_Connection;

namespace duet::http {

struct Request {
  std::string path;
  bool has_query = false;
  std::optional<std::string> host = {};    ///< the Host header, with its port
  std::optional<std::string> secret = {};  ///< a bearer token, or the password of basic authentication
};

using Headers = std::vector<std::pair<const char*, const char*>>;  ///< constants, so that clients cannot inject text

struct Response {
  unsigned status = 200;
  const char* type = "text/plain; charset=utf-8";
  /// Shared, so that many slow readers of one answer do not each hold a copy.
  std::shared_ptr<const std::string> body;
  Headers headers = {};
};

[[nodiscard]] Response plain_response(unsigned status, std::string text);

struct ServerOptions {
  std::string certificate = {};  ///< PEM, with its chain; empty: no TLS
  std::string key = {};          ///< PEM
  Headers headers = {};          ///< added to every response
  /// At this limit a new connection displaces the one nearest to its deadline, so new clients are never locked out.
  std::size_t connections = 256;
  /// The time limit for a whole request, and again for its answer. An idle timeout would not stop a trickling client.
  Duration deadline{12s};
};

class Server {
 public:
  using Handler = std::function<Response(const Request&)>;

  /// `listener`: a non-blocking listening stream socket. Error: backend, for example a key that does not fit.
  static Result<std::unique_ptr<Server>> create(Loop& loop, UniqueFd listener, ServerOptions options, Handler handler);
  Server(const Server&) = delete;
  Server& operator=(const Server&) = delete;
  ~Server();

  [[nodiscard]] std::size_t connections() const { return deadlines_.size(); }

 private:
  struct Callbacks;
  Server(Loop& loop, ServerOptions options, Handler handler);
  void run();
  void opened(MHD_Connection* connection);
  void renew(MHD_Connection* connection);
  void close_overdue();
  [[nodiscard]] bool send(MHD_Connection* connection, const Response& response) const;

  ServerOptions options_;
  Handler handler_;
  MHD_Daemon* daemon_ = nullptr;
  std::string complaint_;  ///< the library's first message, which explains a failed start
  std::map<MHD_Connection*, Instant> deadlines_;
  FdWatch watch_;
  Timer next_run_;
};

}  // namespace duet::http
