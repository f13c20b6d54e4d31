// SPDX-License-Identifier: Apache-2.0
// See attempt.hpp. Redirects are not followed and no proxy is used: the service itself must answer.
#include "agents/service_check/attempt.hpp"

#include <algorithm>
#include <cerrno>
#include <utility>

#include "core/base/duration_text.hpp"
#include "core/base/text.hpp"
#include "platform/clock/clock.hpp"

namespace duet::service_check {

namespace {

constexpr std::size_t searched_bytes = 64UL * 1024;
constexpr curl_off_t awaited_bytes = 1024L * 1024;

/// Whether the error is one that a service restart cannot fix. A server whose certificate is rejected did respond.
bool is_fault_of_check(CURLcode code) {
  return code == CURLE_OUT_OF_MEMORY || code == CURLE_SSL_CACERT_BADFILE || code == CURLE_PEER_FAILED_VERIFICATION;
}

}  // namespace

Attempt::Attempt(CURLM* transfers, const ServiceCheck& check)
    : transfers_{transfers}, check_{check}, began_{boot_now()} {
  if (const CURLcode code = configure(); code != CURLE_OK) {
    result_ = code;
  } else if (curl_multi_add_handle(transfers_, handle_) != CURLM_OK) {
    result_ = CURLE_FAILED_INIT;
  }
}

Attempt::~Attempt() {
  curl_multi_remove_handle(transfers_, handle_);
  curl_easy_cleanup(handle_);
}

CURLcode Attempt::configure() {
  CURLcode code = handle_ == nullptr ? CURLE_FAILED_INIT : CURLE_OK;
  const auto set = [&](CURLoption option, auto value) {
    if (code == CURLE_OK) code = curl_easy_setopt(handle_, option, value);
  };
  const std::string url = check_.is_tcp() ? "http" + check_.url.substr(check_.url.find(':')) : check_.url;
  set(CURLOPT_ERRORBUFFER, error_.data());
  set(CURLOPT_URL, url.c_str());
#if LIBCURL_VERSION_NUM >= 0x075500  // 7.85 deprecates CURLOPT_PROTOCOLS
  set(CURLOPT_PROTOCOLS_STR, "http,https");
#else
  set(CURLOPT_PROTOCOLS, long{CURLPROTO_HTTP | CURLPROTO_HTTPS});
#endif
#if LIBCURL_VERSION_NUM >= 0x075700  // from 7.87 on, a file of certificates would be read only once a day
  set(CURLOPT_CA_CACHE_TIMEOUT, 0L);
#endif
  set(CURLOPT_PROXY, "");
  set(CURLOPT_USERAGENT, "duet");
  set(CURLOPT_HTTP_VERSION, long{CURL_HTTP_VERSION_1_1});
  set(check_.is_tcp() ? CURLOPT_CONNECT_ONLY : CURLOPT_FORBID_REUSE, 1L);
  set(CURLOPT_SSL_VERIFYPEER, check_.verify ? 1L : 0L);
  set(CURLOPT_SSL_VERIFYHOST, check_.verify ? 2L : 0L);
  if (!check_.ca_file.empty()) {
    set(CURLOPT_CAINFO, check_.ca_file.c_str());
    set(CURLOPT_CAPATH, static_cast<const char*>(nullptr));
  } else if (curl_version_info(CURLVERSION_NOW)->capath != nullptr) {
    // The directory has the same certificates as the bundle, which would be parsed for each attempt.
    set(CURLOPT_CAINFO, static_cast<const char*>(nullptr));
  }
  set(CURLOPT_WRITEFUNCTION, take_body);
  set(CURLOPT_WRITEDATA, this);
  set(CURLOPT_HEADERFUNCTION, take_header);
  set(CURLOPT_HEADERDATA, this);
  set(CURLOPT_SOCKOPTFUNCTION, note_socket);
  set(CURLOPT_SOCKOPTDATA, this);
  return code;
}

std::size_t Attempt::take_body(char* data, std::size_t size, std::size_t count, void* attempt) {
  auto& self = *static_cast<Attempt*>(attempt);
  if (self.wants_more()) self.received_.append(data, size * count);
  self.body_size_ += size * count;
  const bool awaits_last_chunk = self.is_chunked_ && std::cmp_less(self.body_size_, awaited_bytes);
  return self.wants_more() || self.lacks_body() || awaits_last_chunk ? size * count : 0;
}

/// Called for each complete header line. The header of a 1xx response is followed by that of the final response.
std::size_t Attempt::take_header(char* data, std::size_t size, std::size_t count, void* attempt) {
  auto& self = *static_cast<Attempt*>(attempt);
  const std::string_view line{data, size * count};
  if (line == "\r\n" || line == "\n") self.has_header_ = self.status() >= 200;
  const std::string lower = ascii_lower(line);
  if (lower.starts_with("transfer-encoding:")) self.is_chunked_ = lower.contains("chunked");
  return size * count;
}

long Attempt::status() const {
  long status = 0;
  curl_easy_getinfo(handle_, CURLINFO_RESPONSE_CODE, &status);
  return status;
}

/// Whether the body is short of its Content-Length, or of 1 MiB. A body without that header may be an endless stream.
bool Attempt::lacks_body() const {
  curl_off_t declared = -1;
  curl_easy_getinfo(handle_, CURLINFO_CONTENT_LENGTH_DOWNLOAD_T, &declared);
  return result_ != CURLE_OK && std::cmp_less(body_size_, std::min(declared, awaited_bytes));
}

int Attempt::note_socket(void* attempt, curl_socket_t /*socket*/, curlsocktype /*purpose*/) {
  static_cast<Attempt*>(attempt)->had_socket_ = true;
  return CURL_SOCKOPT_OK;
}

bool Attempt::wants_more() const {
  return !has_text() && received_.size() < searched_bytes;
}

void Attempt::take(const CURLMsg& message) {
  if (message.msg == CURLMSG_DONE && message.easy_handle == handle_) result_ = message.data.result;
}

curl_socket_t Attempt::awaited_socket() const {
  curl_socket_t socket = CURL_SOCKET_BAD;
  if (check_.is_tcp() && result_ == CURLE_OK) curl_easy_getinfo(handle_, CURLINFO_ACTIVESOCKET, &socket);
  return socket;
}

/// Reads the greeting of a TCP server. Returns false while more data is expected.
bool Attempt::receive_greeting() {
  while (check_.is_tcp() && result_ == CURLE_OK && wants_more()) {
    std::array<char, 4096> buffer{};
    std::size_t size = 0;
    if (curl_easy_recv(handle_, buffer.data(), buffer.size(), &size) == CURLE_AGAIN) return false;
    if (size == 0) break;
    received_.append(buffer.data(), size);
  }
  return true;
}

std::optional<CheckReport> Attempt::advance() {
  const bool ended = result_ && receive_greeting();
  return ended || boot_now() >= deadline() ? std::optional{judge()} : std::nullopt;
}

CheckReport Attempt::judge() const {
  const auto report = [this](CheckVerdict verdict, std::string why) {
    return CheckReport{verdict, began_, boot_now(), std::move(why)};
  };
  const long status = this->status();
  if (status >= 200 && !check_.accepts(status)) {
    return report(CheckVerdict::failed, "HTTP status " + std::to_string(status));
  }
  if (status >= 200 && (!has_header_ || lacks_body())) {
    return report(CheckVerdict::failed, has_header_ ? "the body is shorter than its Content-Length"
                                                    : "the header of the answer is unfinished");
  }
  // A write error is this program's own end of the transfer. Without a result, the chunks may be an endless stream.
  if (status >= 200 && is_chunked_ && result_ && result_ != CURLE_OK && result_ != CURLE_WRITE_ERROR) {
    return report(CheckVerdict::failed, "the chunked body is cut off");
  }
  if (check_.is_tcp() ? result_ == CURLE_OK : status >= 200) {
    return has_text() ? report(CheckVerdict::passed, "") : report(CheckVerdict::failed, "the expected text is missing");
  }
  if (!result_) {
    const std::string within = " within " + format_duration(check_.timeout);
    return had_socket_ ? report(CheckVerdict::failed, "no answer" + within)
                       : report(CheckVerdict::impossible, "the host name was not resolved" + within);
  }
  const std::string why = error_.front() != '\0' ? error_.data() : curl_easy_strerror(*result_);
  if (!had_socket_ || is_fault_of_check(*result_)) return report(CheckVerdict::impossible, why);
  long system_error = 0;
  curl_easy_getinfo(handle_, CURLINFO_OS_ERRNO, &system_error);
  const bool refused = result_ == CURLE_COULDNT_CONNECT && system_error == ECONNREFUSED;
  return refused ? report(CheckVerdict::refused, "connection refused") : report(CheckVerdict::failed, why);
}

}  // namespace duet::service_check
