// SPDX-License-Identifier: Apache-2.0
// libmicrohttpd without threads: the loop watches its epoll descriptor. The library parses, and speaks TLS; which
// connections stay is decided here, because its own limit on their number would make new clients wait for slow ones.
#include "platform/http/server.hpp"

#include <microhttpd.h>
#include <sys/socket.h>

#include <algorithm>
#include <array>
#include <cstdarg>
#include <cstdint>
#include <cstdio>
#include <new>

#include "core/base/text.hpp"
#include "platform/clock/clock.hpp"
#include "platform/log/log.hpp"

namespace duet::http {
namespace {

/// Memory per connection, mostly for the request's header. The library touches all of it, so each client costs this
/// much. A sign-on proxy's cookie of 4 KiB must fit twice, because the library copies it.
constexpr std::size_t connection_memory = std::size_t{12} * 1024;
/// Displaced connections that the library has not closed yet; it accepts about ten in one run.
constexpr std::size_t closing_connections = 64;
constexpr unsigned content_too_large = 413;  ///< the library's name for this status differs between versions
constexpr const char* tls_versions = "NORMAL:-VERS-ALL:+VERS-TLS1.3:+VERS-TLS1.2";

std::optional<std::string> header(MHD_Connection* connection, const char* name) {
  const char* value = MHD_lookup_connection_value(connection, MHD_HEADER_KIND, name);
  return value == nullptr ? std::nullopt : std::optional<std::string>{value};
}

std::optional<std::string> secret_of(MHD_Connection* connection) {
  constexpr std::string_view bearer = "bearer ";
  const std::string authorization = header(connection, MHD_HTTP_HEADER_AUTHORIZATION).value_or("");
  if (ascii_lower(authorization).starts_with(bearer)) return authorization.substr(bearer.size());
  char* password = nullptr;
  MHD_free(MHD_basic_auth_get_username_password(connection, &password));
  const std::unique_ptr<char, void (*)(void*)> owned{password, &MHD_free};
  return password == nullptr ? std::nullopt : std::optional<std::string>{password};
}

std::optional<Response> refusal(MHD_Connection* connection, std::string_view method) {
  if (method != MHD_HTTP_METHOD_GET && method != MHD_HTTP_METHOD_HEAD) {
    Response response = plain_response(MHD_HTTP_METHOD_NOT_ALLOWED, "This server is read-only. Use GET or HEAD.\n");
    response.headers = {{MHD_HTTP_HEADER_ALLOW, "GET, HEAD"}};
    return response;
  }
  if (header(connection, MHD_HTTP_HEADER_CONTENT_LENGTH).value_or("0") != "0" ||
      header(connection, MHD_HTTP_HEADER_TRANSFER_ENCODING)) {
    return plain_response(content_too_large, "Requests to this server have no body.\n");
  }
  return std::nullopt;
}

/// The library notices the shutdown in its next run, and closes the descriptor itself.
void hang_up(MHD_Connection* connection) {
  const MHD_ConnectionInfo* info = MHD_get_connection_info(connection, MHD_CONNECTION_INFO_CONNECTION_FD);
  if (info != nullptr) shutdown(info->connect_fd, SHUT_RDWR);
}

MHD_OptionItem number_option(MHD_OPTION option, std::size_t value) {
  return {option, static_cast<std::intptr_t>(value), nullptr};
}

MHD_OptionItem text_option(MHD_OPTION option, const char* value) {
  return {option, 0, const_cast<char*>(value)};
}

}  // namespace

struct Server::Callbacks {
  /// The state of a request. The library sends the body without a copy, so it is held until the request ends.
  using Body = std::shared_ptr<const std::string>;

  /// Called once for the header and again for the end of the request. An answer to the first call closes the
  /// connection, so a body is never read.
  static MHD_Result request(void* server, MHD_Connection* connection, const char* path, const char* method,
                            const char* /*version*/, const char* /*body*/, std::size_t* /*body_size*/,
                            void** state) noexcept {
    Server& self = *static_cast<Server*>(server);
    const auto answer = [&](const Response& response) {
      *static_cast<Body*>(*state) = response.body;
      return self.send(connection, response) ? MHD_YES : MHD_NO;
    };
    if (*state == nullptr) {
      *state = new (std::nothrow) Body;
      if (*state == nullptr) return MHD_NO;
      const auto refused = refusal(connection, method);
      return refused ? answer(*refused) : MHD_YES;
    }
    self.renew(connection);
    const Request request{path, MHD_get_connection_values(connection, MHD_GET_ARGUMENT_KIND, nullptr, nullptr) > 0,
                          header(connection, MHD_HTTP_HEADER_HOST), secret_of(connection)};
    return answer(self.handler_(request));
  }

  static void completed(void* /*server*/, MHD_Connection* /*connection*/, void** state,
                        MHD_RequestTerminationCode /*why*/) noexcept {
    delete static_cast<Body*>(std::exchange(*state, nullptr));
  }

  static void connection(void* server, MHD_Connection* connection, void** /*state*/,
                         MHD_ConnectionNotificationCode what) noexcept {
    Server& self = *static_cast<Server*>(server);
    if (what == MHD_CONNECTION_NOTIFY_STARTED) return self.opened(connection);
    self.deadlines_.erase(connection);
  }

  /// Logs at debug level: after startup the library's messages concern single clients, which could flood the journal.
  [[gnu::format(printf, 2, 0)]] static void message(void* server, const char* format, va_list arguments) noexcept {
    Server& self = *static_cast<Server*>(server);
    std::array<char, 256> buffer{};
    if (std::vsnprintf(buffer.data(), buffer.size(), format, arguments) < 0) return;
    std::string_view text{buffer.data()};
    if (text.ends_with('\n')) text.remove_suffix(1);
    if (self.complaint_.empty()) self.complaint_ = text;
    log::write(log::Level::debug, text);
  }
};

Response plain_response(unsigned status, std::string text) {
  return {.status = status, .body = std::make_shared<const std::string>(std::move(text))};
}

Server::Server(Loop& loop, ServerOptions options, Handler handler)
    : options_{std::move(options)}, handler_{std::move(handler)}, next_run_{loop, [this] { run(); }} {}

Server::~Server() {
  watch_.reset();
  if (daemon_ != nullptr) MHD_stop_daemon(daemon_);
}

Result<std::unique_ptr<Server>> Server::create(Loop& loop, UniqueFd listener, ServerOptions options, Handler handler) {
  std::unique_ptr<Server> server{new Server{loop, std::move(options), std::move(handler)}};
  const ServerOptions& kept = server->options_;
  const bool tls = !kept.certificate.empty();
  std::vector<MHD_OptionItem> items{
      number_option(MHD_OPTION_LISTEN_SOCKET, static_cast<std::size_t>(listener.release())),
      number_option(MHD_OPTION_CONNECTION_LIMIT, kept.connections + closing_connections),
      number_option(MHD_OPTION_CONNECTION_MEMORY_LIMIT, connection_memory)};
  if (tls) {
    items.push_back(text_option(MHD_OPTION_HTTPS_MEM_CERT, kept.certificate.c_str()));
    items.push_back(text_option(MHD_OPTION_HTTPS_MEM_KEY, kept.key.c_str()));
    items.push_back(text_option(MHD_OPTION_HTTPS_PRIORITIES, tls_versions));
  }
  items.push_back(number_option(MHD_OPTION_END, 0));
  const auto flags = static_cast<unsigned>(MHD_USE_EPOLL | MHD_USE_ERROR_LOG | (tls ? MHD_USE_TLS : MHD_NO_FLAG));
  server->daemon_ = MHD_start_daemon(
      flags, 0, nullptr, nullptr, &Callbacks::request, server.get(), MHD_OPTION_EXTERNAL_LOGGER, &Callbacks::message,
      server.get(), MHD_OPTION_NOTIFY_CONNECTION, &Callbacks::connection, server.get(), MHD_OPTION_NOTIFY_COMPLETED,
      &Callbacks::completed, server.get(), MHD_OPTION_ARRAY, items.data(), MHD_OPTION_END);
  if (server->daemon_ == nullptr) {
    return fail(
        Errc::backend, "the HTTP server cannot be started", server->complaint_,
        tls ? "check that the certificate and its key are in PEM format, belong together and are unencrypted" : "");
  }
  const int events = MHD_get_daemon_info(server->daemon_, MHD_DAEMON_INFO_EPOLL_FD)->epoll_fd;
  server->watch_ = DUET_TRY(loop.watch(events, POLLIN, [self = server.get()](short) { self->run(); }));
  return server;
}

void Server::run() {
  close_overdue();
  MHD_run(daemon_);
  // No timeouts are configured in the library, so it returns a timeout only if it has work left.
  MHD_UNSIGNED_LONG_LONG wait_ms = 0;
  if (MHD_get_timeout(daemon_, &wait_ms) == MHD_YES) return next_run_.arm_in(std::chrono::microseconds{50});
  if (!deadlines_.empty()) next_run_.arm_in(options_.deadline / 10);
}

void Server::opened(MHD_Connection* connection) {
  if (deadlines_.size() >= options_.connections) {
    const auto oldest = std::min_element(deadlines_.begin(), deadlines_.end(),
                                         [](const auto& one, const auto& other) { return one.second < other.second; });
    hang_up(oldest->first);
    deadlines_.erase(oldest);
  }
  deadlines_[connection] = boot_now() + options_.deadline;
}

void Server::renew(MHD_Connection* connection) {
  const auto found = deadlines_.find(connection);
  if (found != deadlines_.end()) found->second = boot_now() + options_.deadline;
}

void Server::close_overdue() {
  std::erase_if(deadlines_, [now = boot_now()](const auto& entry) {
    if (entry.second > now) return false;
    hang_up(entry.first);
    return true;
  });
}

bool Server::send(MHD_Connection* connection, const Response& response) const {
  MHD_Response* const made = MHD_create_response_from_buffer(
      response.body->size(), const_cast<char*>(response.body->data()), MHD_RESPMEM_PERSISTENT);
  if (made == nullptr) return false;
  bool complete = MHD_add_response_header(made, MHD_HTTP_HEADER_CONTENT_TYPE, response.type) == MHD_YES;
  for (const Headers* headers : {&options_.headers, &response.headers}) {
    for (const auto& [name, value] : *headers) {
      complete = complete && MHD_add_response_header(made, name, value) == MHD_YES;
    }
  }
  const bool queued = complete && MHD_queue_response(connection, response.status, made) == MHD_YES;
  MHD_destroy_response(made);
  return queued;
}

}  // namespace duet::http
