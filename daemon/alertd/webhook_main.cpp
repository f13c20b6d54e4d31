// SPDX-License-Identifier: Apache-2.0
// duet-webhook: posts one notification (webhook_call.hpp). It keeps libcurl out of duet-alertd, which kills it at
// the alert's timeout. The certificate and the host name are always verified, and redirects are not followed.
#include <curl/curl.h>
#include <fmt/core.h>
#include <openssl/hmac.h>

#include <algorithm>
#include <array>
#include <cstdlib>
#include <iostream>
#include <iterator>
#include <memory>
#include <string>
#include <vector>

#include "core/base/digest.hpp"
#include "daemon/alertd/webhook_call.hpp"

namespace {

using namespace duet;
using namespace duet::alertd;

std::string setting(const char* name) {
  const char* value = std::getenv(name);
  return value == nullptr ? "" : value;
}

int failed(const std::string& why, int status = EX_TEMPFAIL) {
  fmt::print("{}\n", why);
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

/// Only the status matters, so the transfer ends at the first byte of the answer's body.
std::size_t refuse_body(char* /*data*/, std::size_t /*size*/, std::size_t /*count*/, void* /*context*/) {
  return 0;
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
  set(CURLOPT_PROTOCOLS_STR, "http,https");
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
  set(CURLOPT_WRITEFUNCTION, refuse_body);
  if (code == CURLE_OK) code = curl_easy_perform(curl.get());
  long status = 0;
  curl_easy_getinfo(curl.get(), CURLINFO_RESPONSE_CODE, &status);
  if (status < 200) return failed(error.front() != '\0' ? error.data() : curl_easy_strerror(code));
  if (status < 300) return 0;
  const bool rejected = status == 400 || status == 413 || status == 415 || status == 422;
  return failed(fmt::format("the receiver answered with HTTP status {}", status),
                rejected ? webhook_rejected : EX_TEMPFAIL);
}

}  // namespace

int main(int argc, char** /*argv*/) {
  if (argc > 1 || setting(webhook_url).empty()) return failed("duet-webhook is started by duet-alertd(8)", EX_USAGE);
  const std::string body{std::istreambuf_iterator<char>{std::cin}, {}};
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
