// SPDX-License-Identifier: Apache-2.0
// See validity.hpp.
#include "platform/tls/validity.hpp"

#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/x509v3.h>

#include <algorithm>
#include <ctime>
#include <utility>
#include <vector>

#include "platform/tls/free.hpp"

namespace duet::tls {

namespace {

constexpr std::int64_t longest_notice_ms = 14 * 24h / 1ms;
constexpr std::int64_t notice_share = 5;

WallTime civil_time_of(const ASN1_TIME* time) {
  std::tm parts{};
  return {ASN1_TIME_to_tm(time, &parts) == 1 ? std::int64_t{timegm(&parts)} * 1000 : 0};
}

}  // namespace

std::string Validity::fault(WallTime now) const {
  if (until.unix_ms < now.unix_ms) return "has expired";
  return from.unix_ms > now.unix_ms ? "is not valid yet" : "";
}

bool Validity::ends_soon(WallTime now) const {
  return until.unix_ms - now.unix_ms <=
         std::clamp<std::int64_t>((until.unix_ms - from.unix_ms) / notice_share, 0, longest_notice_ms);
}

std::optional<Validity> validity_of(std::string_view text, WallTime now) {
  if (!text.contains("CERTIFICATE-----")) return std::nullopt;
  const Owned<BIO, BIO_free> input{BIO_new_mem_buf(text.data(), static_cast<int>(text.size()))};
  std::string password;  // without one, the library would ask at the terminal
  std::vector<Validity> all;
  while (input) {
    const Owned<X509, X509_free> one{PEM_read_bio_X509_AUX(input.get(), nullptr, nullptr, password.data())};
    if (!one) break;
    all.push_back({civil_time_of(X509_get0_notBefore(one.get())), civil_time_of(X509_get0_notAfter(one.get()))});
    // A self-signed certificate of a server often calls itself an authority too, but it comes with its key.
    if (all.size() == 1 && (X509_check_ca(one.get()) == 0 || text.contains("PRIVATE KEY-----"))) break;
    if (all.back().fault(now).empty() && !all.back().ends_soon(now)) break;  // a system's bundle has hundreds
  }
  ERR_clear_error();
  if (all.empty()) return std::nullopt;
  return std::ranges::max(all, {}, [&](const Validity& one) {
    return std::pair{one.fault(now).empty(), one.until.unix_ms};
  });
}

}  // namespace duet::tls
