// SPDX-License-Identifier: Apache-2.0
// See identity.hpp. Key and certificate are one file, so that no crash can leave a key with another one's certificate.
#include "platform/tls/identity.hpp"

#include <fcntl.h>
#include <openssl/ec.h>
#include <openssl/evp.h>
#include <openssl/pem.h>
#include <openssl/x509.h>
#include <sys/stat.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstdio>
#include <cstring>

#include "core/base/digest.hpp"
#include "core/base/text.hpp"
#include "platform/clock/random.hpp"
#include "platform/loop/unique_fd.hpp"
#include "platform/process/write_file.hpp"
#include "platform/tls/free.hpp"

namespace duet::tls {

namespace {

using Key = Owned<EVP_PKEY, EVP_PKEY_free>;
using Certificate = Owned<X509, X509_free>;
using Text = Owned<BIO, BIO_free>;

constexpr const char* file_name = "/identity.pem";

std::unexpected<Error> system_failure(const std::string& path) {
  return fail(errno == EACCES || errno == EPERM ? Errc::not_permitted : Errc::storage, path, std::strerror(errno));
}

Result<void> check_owner(const std::string& path, const struct stat& found) {
  if (found.st_uid == geteuid() && (found.st_mode & 0077U) == 0) return {};
  return fail(Errc::not_permitted, path, "it does not belong to the user of this service, or other users can access it",
              "the key of this machine may be compromised: remove it and pair the nodes again");
}

Result<void> make_directory(const std::string& path) {
  if (mkdir(path.c_str(), 0700) != 0 && errno != EEXIST) return system_failure(path);
  struct stat found {};
  if (lstat(path.c_str(), &found) != 0) return system_failure(path);
  if (!S_ISDIR(found.st_mode)) return fail(Errc::storage, path, "it is not a directory");
  return check_owner(path, found);
}

Result<void> write_durable(const std::string& path, ByteView content) {
  // A file that came meanwhile is somebody else's identity: it stays.
  const auto error = write_whole_file(AT_FDCWD, path, {reinterpret_cast<const char*>(content.data()), content.size()},
                                      {.overwrite = false});
  if (!error) return {};
  errno = error.value();
  return system_failure(path);
}

/// Self-signed. The dates say "always", because a clock that is wrong by years must not part two nodes (F56).
Certificate make_certificate(EVP_PKEY* key) {
  Certificate made{X509_new()};
  std::array<std::uint8_t, 8> random{};
  fill_random(random);
  std::uint64_t serial = 0;
  std::memcpy(&serial, random.data(), random.size());
  X509_NAME* const name = made ? X509_get_subject_name(made.get()) : nullptr;
  const auto* const subject = reinterpret_cast<const unsigned char*>("duet-admind");
  const bool good = name != nullptr && X509_set_version(made.get(), X509_VERSION_3) == 1 &&
                    ASN1_INTEGER_set_uint64(X509_get_serialNumber(made.get()), serial >> 1U) == 1 &&
                    X509_NAME_add_entry_by_txt(name, "CN", MBSTRING_ASC, subject, -1, -1, 0) == 1 &&
                    X509_set_issuer_name(made.get(), name) == 1 &&
                    ASN1_TIME_set_string(X509_getm_notBefore(made.get()), "20000101000000Z") == 1 &&
                    ASN1_TIME_set_string(X509_getm_notAfter(made.get()), "99991231235959Z") == 1 &&
                    X509_set_pubkey(made.get(), key) == 1 && X509_sign(made.get(), key, EVP_sha256()) > 0;
  return good ? std::move(made) : Certificate{};
}

/// The whole file in memory that is wiped at the end.
struct Content {
  std::array<std::uint8_t, 16 * 1024> bytes{};  // a key and its certificate are less than 1 KiB
  std::size_t size = 0;
  Content() = default;
  Content(const Content&) = delete;
  Content& operator=(const Content&) = delete;
  ~Content() { OPENSSL_cleanse(bytes.data(), bytes.size()); }
};

Result<void> read_content(int file, const std::string& path, Content& content) {
  struct stat found {};
  if (fstat(file, &found) != 0) return system_failure(path);
  if (!S_ISREG(found.st_mode)) return fail(Errc::not_permitted, path, "it is not a regular file");
  DUET_TRY(check_owner(path, found));
  const ssize_t got = read(file, content.bytes.data(), content.bytes.size());
  if (got < 0) return system_failure(path);
  content.size = static_cast<std::size_t>(got);
  return {};
}

std::unexpected<Error> damaged(const std::string& path, const std::string& why) {
  return fail(
      Errc::malformed, path + " is corrupt", why,
      "restore it from a backup; or remove it: a new key is generated, and the other nodes must be paired again");
}

int no_password(char*, int, int, void*) {
  return -1;  // never ask at a terminal
}

}  // namespace

std::string fingerprint_of(X509* certificate) {
  unsigned char* der = nullptr;
  const int size = i2d_X509_PUBKEY(X509_get_X509_PUBKEY(certificate), &der);
  if (size <= 0) return {};
  const std::string text = to_hex(sha256({der, static_cast<std::size_t>(size)}));
  OPENSSL_free(der);
  return text;
}

Identity::Identity(std::shared_ptr<EVP_PKEY> key, std::shared_ptr<X509> certificate)
    : key_{std::move(key)}, certificate_{std::move(certificate)}, fingerprint_{fingerprint_of(certificate_.get())} {}

Result<Identity> Identity::generate() {
  ERR_clear_error();
  Key key{EVP_EC_gen("P-256")};
  Certificate certificate = key ? make_certificate(key.get()) : Certificate{};
  if (!certificate) return fail(Errc::backend, "cannot generate a key", library_reason());
  return Identity{std::move(key), std::move(certificate)};
}

Result<Identity> Identity::load(const std::string& path) {
  const UniqueFd file{::open(path.c_str(), O_RDONLY | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK)};
  if (!file && errno == ENOENT) return fail(Errc::not_found, path);
  if (!file) return system_failure(path);
  Content content;
  DUET_TRY(read_content(file.get(), path, content));
  ERR_clear_error();
  const Text text{BIO_new_mem_buf(content.bytes.data(), static_cast<int>(content.size))};
  Key key{PEM_read_bio_PrivateKey(text.get(), nullptr, no_password, nullptr)};
  if (!key) return damaged(path, "it holds no private key: " + library_reason());
  Certificate certificate{PEM_read_bio_X509(text.get(), nullptr, no_password, nullptr)};
  if (!certificate) return damaged(path, "it holds no certificate: " + library_reason());
  if (X509_check_private_key(certificate.get(), key.get()) != 1) {
    return damaged(path, "key and certificate do not match: " + library_reason());
  }
  return Identity{std::move(key), std::move(certificate)};
}

Result<Identity> Identity::open(const std::string& directory) {
  DUET_TRY(make_directory(directory));
  const std::string path = directory + file_name;
  auto stored = load(path);
  if (stored || stored.error().code != Errc::not_found) return stored;
  auto fresh = generate();
  if (!fresh) return fresh;
  const Text text{BIO_new(BIO_s_secmem())};
  if (!text || PEM_write_bio_PKCS8PrivateKey(text.get(), fresh->key(), nullptr, nullptr, 0, nullptr, nullptr) != 1 ||
      PEM_write_bio_X509(text.get(), fresh->certificate()) != 1) {
    return fail(Errc::backend, "cannot write a key", library_reason());
  }
  const std::uint8_t* content = nullptr;
  const long size = BIO_get_mem_data(text.get(), &content);
  DUET_TRY(write_durable(path, {content, static_cast<std::size_t>(size)}));
  return load(path);  // what the next start will see
}

}  // namespace duet::tls
