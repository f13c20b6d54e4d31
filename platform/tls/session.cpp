// SPDX-License-Identifier: Apache-2.0
// OpenSSL between two memory BIOs. They never block and take everything, so each call ends with all its work done.
#include "platform/tls/session.hpp"

#include <openssl/bio.h>
#include <openssl/ssl.h>

#include <algorithm>
#include <array>
#include <cstring>
#include <string_view>

#include "core/base/wipe.hpp"
#include "platform/tls/client_hello.hpp"
#include "platform/tls/free.hpp"

namespace duet::tls {

namespace {

/// Bytes in a record to a stranger. The library reserves as much; with its usual 16 KiB a half-open connection could
/// cost 79 KiB, so it is 63 (measured by tests/fuzz/tls_fuzz.cpp).
constexpr long stranger_record = 1024;

/// The library's own words for what a peer has done wrong.
std::unexpected<Error> refused_by_library(const char* what) {
  return fail(Errc::malformed, what, library_reason());
}

}  // namespace

Session::Session(std::shared_ptr<SSL_CTX> context, Role role, std::vector<std::string> pins)
    : context_{std::move(context)},
      role_{role},
      peer_{.allowed = std::move(pins), .shown = {}},
      ssl_{nullptr, SSL_free},
      trusted_{role == Role::client} {}

Session::~Session() = default;

Result<std::unique_ptr<Session>> Session::create(std::shared_ptr<SSL_CTX> context, Role role,
                                                 std::vector<std::string> pins) {
  std::unique_ptr<Session> made{new Session{std::move(context), role, std::move(pins)}};
  if (role == Role::server) return made;  // spends nothing until it is greeted
  DUET_TRY(made->begin());
  DUET_TRY(made->advance());
  return made;
}

Result<void> Session::begin() {
  ERR_clear_error();
  ssl_.reset(SSL_new(context_.get()));
  Owned<BIO, BIO_free> input{BIO_new(BIO_s_mem())};
  Owned<BIO, BIO_free> output{BIO_new(BIO_s_mem())};
  if (!ssl_ || !input || !output) return fail(Errc::backend, "cannot begin a TLS session", library_reason());
  BIO_set_mem_eof_return(input.get(), -1);  // empty means "later", not "closed"
  input_ = input.release();
  output_ = output.release();
  SSL_set_bio(ssl_.get(), input_, output_);
  SSL_set_app_data(ssl_.get(), &peer_);
  if (role_ == Role::server) {
    SSL_set_accept_state(ssl_.get());
    SSL_set_max_send_fragment(ssl_.get(), stranger_record);
  } else {
    SSL_set_connect_state(ssl_.get());
  }
  return {};
}

Result<void> Session::feed(ByteView received) {
  bytes_seen_ += received.size();
  if (!trusted_ && bytes_seen_ > stranger_bytes_max) {
    return fail(Errc::limit, "too many bytes from an unauthenticated peer");
  }
  if (!greeted()) {
    greeting_.append_range(received);
    if (!DUET_TRY(has_client_hello(greeting_))) return {};
    DUET_TRY(begin());
    received = greeting_;
  }
  std::size_t taken = 0;
  ERR_clear_error();
  if (BIO_write_ex(input_, received.data(), received.size(), &taken) != 1 || taken != received.size()) {
    return fail(Errc::backend, "no memory for a TLS session", library_reason());
  }
  greeting_ = {};
  return established_ ? Result<void>{} : advance();
}

Result<void> Session::advance() {
  ERR_clear_error();
  const int rc = SSL_do_handshake(ssl_.get());
  if (rc == 1) return complete();
  if (SSL_get_error(ssl_.get(), rc) != SSL_ERROR_WANT_READ) {
    if (!peer_.allowed.empty() && !peer_.shown.empty() && SSL_get_verify_result(ssl_.get()) != X509_V_OK) {
      return fail(Errc::not_permitted, "the peer has an unexpected key", peer_.shown);
    }
    return refused_by_library("the TLS handshake failed");
  }
  if (role_ == Role::client) return {};
  // Both ends of ours begin with the same group. Who needs a second greeting could announce 128 KiB of it.
  EVP_PKEY* key_share = nullptr;
  if (SSL_get_peer_tmp_key(ssl_.get(), &key_share) != 1) {
    return fail(Errc::malformed, "the TLS handshake failed", "no common key exchange group in the ClientHello");
  }
  EVP_PKEY_free(key_share);
  return {};
}

Result<void> Session::complete() {
  const unsigned char* name = nullptr;
  unsigned size = 0;
  SSL_get0_alpn_selected(ssl_.get(), &name, &size);
  const std::string_view chosen{reinterpret_cast<const char*>(name), name != nullptr ? size : 0U};
  if (chosen != protocol_name) return fail(Errc::malformed, "the peer speaks another protocol");
  constexpr std::string_view label = "EXPORTER-duet-pairing";
  exporter_.resize(32);
  if (SSL_export_keying_material(ssl_.get(), exporter_.data(), exporter_.size(), label.data(), label.size(), nullptr, 0,
                                 0) != 1) {
    return fail(Errc::backend, "the TLS session has no exporter value", library_reason());
  }
  established_ = true;
  return {};
}

Result<std::optional<Bytes>> Session::next_frame() {
  auto frame = frames_.next();
  if (!frame || *frame || !established_) return frame;
  DUET_TRY(decrypt());
  return frames_.next();
}

Result<void> Session::decrypt() {
  std::array<std::uint8_t, 16 * 1024> data;  // the largest record
  while (true) {
    std::size_t got = 0;
    ERR_clear_error();
    const int rc = SSL_read_ex(ssl_.get(), data.data(), data.size(), &got);
    if (rc != 1) {
      const int reason = SSL_get_error(ssl_.get(), rc);
      if (reason == SSL_ERROR_WANT_READ) return {};
      if (reason != SSL_ERROR_ZERO_RETURN) return refused_by_library("invalid TLS data");
      peer_finished_ = true;
      return {};
    }
    data_seen_ += got;
    if (!trusted_ && data_seen_ > stranger_data_max) {
      return fail(Errc::limit, "too much data from an unauthenticated peer");
    }
    frames_.feed(ByteView{data}.first(got));
    explicit_bzero(data.data(), got);
  }
}

Result<void> Session::send(ByteView payload) {
  if (!established_) return fail(Errc::disconnected, "the TLS session is not established");
  if (payload.size() > frame_max) {
    return fail(Errc::limit, "a message of " + std::to_string(payload.size()) + " bytes is too long for the channel");
  }
  Bytes frame = ipc::make_frame(payload);
  std::size_t written = 0;
  ERR_clear_error();
  const int rc = SSL_write_ex(ssl_.get(), frame.data(), frame.size(), &written);
  wipe(frame);
  if (rc != 1) {
    return fail(Errc::disconnected, "the TLS session has ended", library_reason());
  }
  return {};
}

void Session::finish() {
  if (!established_) return;
  ERR_clear_error();
  static_cast<void>(SSL_shutdown(ssl_.get()));  // "not complete" is the answer until the peer says the same
}

Bytes Session::take_output() {
  if (!greeted()) return {};
  const std::uint8_t* data = nullptr;
  const long size = BIO_get_mem_data(output_, &data);
  if (size <= 0) return {};
  Bytes out{data, data + size};
  static_cast<void>(BIO_reset(output_));
  return out;
}

void Session::trust() {
  trusted_ = true;
  frames_.set_limit(frame_max);
  SSL_set_max_send_fragment(ssl_.get(), SSL3_RT_MAX_PLAIN_LENGTH);
}

}  // namespace duet::tls
