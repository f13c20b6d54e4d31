// SPDX-License-Identifier: Apache-2.0
// See key_files.hpp.
#include "tests/unit/platform/tls/key_files.hpp"

#include <openssl/evp.h>
#include <openssl/pem.h>
#include <openssl/x509.h>
#include <sys/stat.h>

#include <cstdio>
#include <filesystem>
#include <string_view>

#include "platform/tls/free.hpp"
#include "tests/catch.hpp"

namespace duet::test {

PrivateDirectory::PrivateDirectory() : path_{"/tmp/duet-tls-XXXXXX"} {
  REQUIRE(mkdtemp(path_.data()) != nullptr);
}

PrivateDirectory::~PrivateDirectory() {
  std::filesystem::remove_all(path_);
}

tls::Identity new_identity() {
  auto made = tls::Identity::generate();
  REQUIRE(made);
  return *made;
}

tls::Identity identity_of(const KeyKind& kind) {
  const bool rsa = std::string_view{kind.algorithm} == "RSA";
  const tls::Owned<EVP_PKEY, EVP_PKEY_free> key{rsa ? EVP_RSA_gen(2048)
                                                    : EVP_PKEY_Q_keygen(nullptr, nullptr, kind.algorithm)};
  REQUIRE(key);
  const tls::Owned<X509, X509_free> certificate{X509_new()};
  REQUIRE(X509_set_version(certificate.get(), X509_VERSION_3) == 1);
  REQUIRE(ASN1_TIME_set_string(X509_getm_notBefore(certificate.get()), "19980101000000Z") == 1);
  REQUIRE(ASN1_TIME_set_string(X509_getm_notAfter(certificate.get()), kind.not_after) == 1);
  REQUIRE(X509_set_pubkey(certificate.get(), key.get()) == 1);
  REQUIRE(X509_sign(certificate.get(), key.get(), rsa ? EVP_sha256() : nullptr) > 0);
  const PrivateDirectory place;
  const std::string path = place.path() + "/identity.pem";
  std::FILE* const file = std::fopen(path.c_str(), "wx");
  REQUIRE(file != nullptr);
  REQUIRE(chmod(path.c_str(), 0600) == 0);
  REQUIRE(PEM_write_PKCS8PrivateKey(file, key.get(), nullptr, nullptr, 0, nullptr, nullptr) == 1);
  REQUIRE(PEM_write_X509(file, certificate.get()) == 1);
  REQUIRE(std::fclose(file) == 0);
  auto read = tls::Identity::open(place.path());
  REQUIRE(read);
  return *read;
}

}  // namespace duet::test
