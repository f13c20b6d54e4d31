// SPDX-License-Identifier: Apache-2.0
// Attempt: one new connection to the service, and what its answer means.
#pragma once

#include <curl/curl.h>

#include <array>
#include <optional>
#include <string>

#include "core/model/options/service_check.hpp"

namespace duet::service_check {

class Attempt {
 public:
  /// `transfers` and `check` must outlive this object.
  Attempt(CURLM* transfers, const ServiceCheck& check);
  Attempt(const Attempt&) = delete;
  Attempt& operator=(const Attempt&) = delete;
  ~Attempt();

  /// Ignores the messages of other transfers.
  void take(const CURLMsg& message);
  /// Returns the report once the attempt has ended or timed out.
  [[nodiscard]] std::optional<CheckReport> advance();
  /// The socket to poll for a TCP server's greeting, which libcurl does not wait for; otherwise CURL_SOCKET_BAD.
  [[nodiscard]] curl_socket_t awaited_socket() const;
  [[nodiscard]] Instant deadline() const { return began_ + check_.timeout; }

 private:
  CURLcode configure();
  static std::size_t take_body(char* data, std::size_t size, std::size_t count, void* attempt);
  static std::size_t take_header(char* data, std::size_t size, std::size_t count, void* attempt);
  static int note_socket(void* attempt, curl_socket_t socket, curlsocktype purpose);
  [[nodiscard]] bool has_text() const { return received_.contains(check_.text); }
  [[nodiscard]] bool wants_more() const;
  [[nodiscard]] long status() const;
  [[nodiscard]] bool lacks_body() const;
  [[nodiscard]] bool receive_greeting();
  [[nodiscard]] CheckReport judge() const;

  CURLM* transfers_;
  const ServiceCheck& check_;
  CURL* handle_ = curl_easy_init();
  Instant began_;
  bool had_socket_ = false;
  std::optional<CURLcode> result_;
  bool has_header_ = false;
  bool is_chunked_ = false;
  std::size_t body_size_ = 0;
  std::string received_;
  std::array<char, CURL_ERROR_SIZE> error_{};
};

}  // namespace duet::service_check
