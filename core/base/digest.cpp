// SPDX-License-Identifier: Apache-2.0
// SHA-256 by OpenSSL, and hexadecimal text. Its plain functions, which `duet` has from the archive: SHA256() asks for a
// provider, and the whole shared library would be loaded for each command.
#define OPENSSL_SUPPRESS_DEPRECATED
#include "core/base/digest.hpp"

#include <openssl/md5.h>
#include <openssl/sha.h>

#include "core/base/text.hpp"

namespace duet {

Sha256 sha256(ByteView data) {
  Sha256 out{};
  SHA256_CTX context{};
  SHA256_Init(&context);
  SHA256_Update(&context, data.data(), data.size());
  SHA256_Final(out.data(), &context);
  return out;
}

std::string md5_hex(ByteView data) {
  std::array<std::uint8_t, MD5_DIGEST_LENGTH> out{};
  MD5_CTX context{};
  MD5_Init(&context);
  MD5_Update(&context, data.data(), data.size());
  MD5_Final(out.data(), &context);
  return to_hex(out);
}

}  // namespace duet
