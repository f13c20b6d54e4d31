// SPDX-License-Identifier: Apache-2.0
// duet-webhook: posts one notification (webhook_call.hpp). It keeps libcurl out of duet-alertd, which kills it at
// the alert's timeout. The certificate and the host name are always verified, and redirects are not followed.
#include <curl/curl.h>
#include <openssl/hmac.h>

#include <algorithm>
#include <array>
#include <cstdio>
#include <cstdlib>
#include <iostream>
#include <iterator>
#include <memory>
#include <string>
#include <vector>

#include "core/agentapi/secrets.hpp"
#include "core/base/digest.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/base/url_text.hpp"
#include "daemon/alertd/webhook_call.hpp"

namespace {

using namespace duet;
using namespace duet::alertd;

std::string setting(const char* name) {
  const char* value = std::getenv(name);
  return value == nullptr ? "" : value;
}

int failed(const std::string& why, int status = EX_TEMPFAIL) {
  static_cast<void>(std::fputs(formatted("{}\n", why).c_str(), stdout));
  return status;
}

/// Empty if OpenSSL fails.
std::string signature(const std::string& secret, const std::string& body) {
  Sha256 digest{};
  const ByteView bytes = as_bytes(body);
  const bool made = HMAC(EVP_sha256(), secret.data(), static_cast<int>(secret.size()), bytes.data(), bytes.size(),
                         digest.data(), nullptr) != nullptr;
  return made ? to_hex(digest) : "";
}

constexpr std::size_t answer_read =
    16384;  ///< far more than is shown, so that no credential is cut before it is hidden
constexpr std::size_t answer_shown = 160;
constexpr std::size_t shortest_credential = 8;

struct Answer {
  CURL* curl;
  std::string body;
};

long status_of(CURL* curl) {
  long status = 0;
  curl_easy_getinfo(curl, CURLINFO_RESPONSE_CODE, &status);
  return status;
}

/// After a success only the status matters, so the transfer ends at the first byte of the body.
std::size_t keep_error_body(char* data, std::size_t /*size*/, std::size_t count, Answer* answer) {
  answer->body.append(data, count);
  return status_of(answer->curl) < 300 || answer->body.size() >= answer_read ? 0 : count;
}

/// A one-line excerpt without credentials: error pages echo the request.
std::string excerpt(std::string body) {
  const std::string url = setting(webhook_url);
  const std::string path = url.substr(std::min(url.find_first_of("/?", url.find("//") + 2), url.size()));
  const std::unique_ptr<char, decltype(&curl_free)> unescaped{curl_unescape(path.c_str(), 0), curl_free};
  const std::string decoded = unescaped ? unescaped.get() : "";
  std::vector<std::string> secrets =
      secrets_in({{"token", setting(webhook_token)}, {"secret", path}, {"password", decoded}});
  for (const std::string& form : {path, decoded}) {
    for (std::size_t at = 0; at < form.size();) {
      const std::size_t end = std::min(form.find_first_of("/?&=%", at), form.size());
      if (end - at >= shortest_credential) secrets.push_back(form.substr(at, end - at));
      at = end + 1;
    }
  }
  std::string line;
  for (const char c : hide_secrets(std::move(body), secrets)) {
    const bool blank = static_cast<unsigned char>(c) <= ' ';
    if (line.size() < answer_shown && (!blank || (!line.empty() && line.back() != ' '))) line += blank ? ' ' : c;
  }
  if (line.ends_with(' ')) line.pop_back();
  return line.empty() ? line : webhook_quote + line;
}

int refused(const Answer& answer) {
  const long status = status_of(answer.curl);
  curl_off_t pause = 0;
  curl_easy_getinfo(answer.curl, CURLINFO_RETRY_AFTER, &pause);
  const bool rejected = status == 400 || status == 413 || status == 415 || status == 422;
  const std::string what = pause > 0 && !rejected ? formatted("{}{}s", webhook_pause, pause) : "the receiver answered";
  return failed(formatted("{} with HTTP status {}{}", what, status, excerpt(answer.body)),
                rejected ? webhook_rejected : EX_TEMPFAIL);
}

/// libcurl's details can repeat a URL or a proxy's password. Those of these errors name only a host or a certificate.
std::string transfer_failure(CURLcode code, const std::string& details) {
  const bool is_public = code == CURLE_COULDNT_CONNECT || code == CURLE_COULDNT_RESOLVE_HOST ||
                         code == CURLE_OPERATION_TIMEDOUT || code == CURLE_PEER_FAILED_VERIFICATION;
  std::string kind = curl_easy_strerror(code);
  if (details.empty() || details == kind) return kind;
  return is_public ? details : kind + webhook_quote + details;
}

int post(const std::vector<std::string>& headers, const std::string& body) {
  const std::unique_ptr<CURL, decltype(&curl_easy_cleanup)> curl{curl_easy_init(), curl_easy_cleanup};
  if (!curl) return failed("libcurl cannot be initialized");
  std::unique_ptr<curl_slist, decltype(&curl_slist_free_all)> list{nullptr, curl_slist_free_all};
  for (const std::string& header : headers) {
    list.reset(curl_slist_append(list.release(), header.c_str()));
    if (!list) return failed("out of memory");
  }
  std::array<char, CURL_ERROR_SIZE> error{};
  CURLcode code = CURLE_OK;
  const auto set = [&](CURLoption option, auto value) {
    if (code == CURLE_OK) code = curl_easy_setopt(curl.get(), option, value);
  };
  set(CURLOPT_ERRORBUFFER, error.data());
  set(CURLOPT_URL, setting(webhook_url).c_str());
#if LIBCURL_VERSION_NUM >= 0x075500  // 7.85 deprecates CURLOPT_PROTOCOLS
  set(CURLOPT_PROTOCOLS_STR, "http,https");
#else
  set(CURLOPT_PROTOCOLS, long{CURLPROTO_HTTP | CURLPROTO_HTTPS});
#endif
  if (is_loopback_url(setting(webhook_url))) set(CURLOPT_NOPROXY, "*");  // a proxy would take it off this machine
  set(CURLOPT_SSL_VERIFYPEER, 1L);
  set(CURLOPT_SSL_VERIFYHOST, 2L);
  set(CURLOPT_SSLVERSION, long{CURL_SSLVERSION_TLSv1_2});
  if (const std::string ca_file = setting(webhook_ca_file); !ca_file.empty()) {
    set(CURLOPT_CAINFO, ca_file.c_str());
    set(CURLOPT_CAPATH, static_cast<const char*>(nullptr));
  }
  set(CURLOPT_USERAGENT, "duet/" DUET_VERSION);
  set(CURLOPT_HTTPHEADER, list.get());
  set(CURLOPT_POSTFIELDSIZE, static_cast<long>(body.size()));
  set(CURLOPT_POSTFIELDS, body.data());
  Answer answer{curl.get(), {}};
  set(CURLOPT_WRITEFUNCTION, keep_error_body);
  set(CURLOPT_WRITEDATA, &answer);
  if (code == CURLE_OK) code = curl_easy_perform(curl.get());
  const long status = status_of(curl.get());
  if (status < 200) return failed(transfer_failure(code, error.data()));
  return status < 300 ? 0 : refused(answer);
}

}  // namespace

int main(int argc, char** /*argv*/) {
  if (argc > 1 || setting(webhook_url).empty()) return failed("duet-webhook is started by duet-alertd(8)", EX_USAGE);
  const std::string body{std::istreambuf_iterator<char>{std::cin}, {}};
  // The command line refuses such a webhook, but an earlier release may have stored it.
  if (exposes_credential(setting(webhook_url), !setting(webhook_token).empty()))
    return failed("its token is not sent without TLS; give it an https URL");
  std::vector<std::string> headers{"Content-Type: application/json",
                                   "Expect:", "X-Duet-Delivery: " + setting(webhook_id)};
  if (const std::string token = setting(webhook_token); !token.empty())
    headers.push_back("Authorization: Bearer " + token);
  if (const std::string secret = setting(webhook_secret); !secret.empty()) {
    const std::string digest = signature(secret, body);
    if (digest.empty()) return failed("the signature cannot be computed");
    headers.push_back("X-Duet-Signature: sha256=" + digest);
  }
  for (const std::string& header : headers) {
    if (std::ranges::all_of(header, [](char c) { return c >= ' ' && c < 0x7F; })) continue;
    return failed(header.substr(0, header.find(':')) + " would contain a character that is not printable ASCII");
  }
  return post(headers, body);
}
