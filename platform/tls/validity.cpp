// SPDX-License-Identifier: Apache-2.0
// See validity.hpp.
#include "platform/tls/validity.hpp"

// See validity.hpp.
#include <openssl/pem.h>
#include <openssl/x509.h>

#include "platform/tls/free.hpp"
#include "platform/tls/validity.hpp"

namespace duet::tls {

std::string validity_fault(std::string_view text) {
  const Owned<BIO, BIO_free> input{BIO_new_mem_buf(text.data(), static_cast<int>(text.size()))};
  std::string password;  // without one, the library would ask at the terminal
  const Owned<X509, X509_free> first{input ? PEM_read_bio_X509(input.get(), nullptr, nullptr, password.data())
                                           : nullptr};
  ERR_clear_error();
  if (!first) return {};
  if (X509_cmp_current_time(X509_get0_notAfter(first.get())) < 0) return "has expired";
  return X509_cmp_current_time(X509_get0_notBefore(first.get())) > 0 ? "is not valid yet" : "";
}

}  // namespace duet::tls
