// SPDX-License-Identifier: Apache-2.0
// Every setting is made here, whatever the openssl.cnf of the machine says.
#include "platform/tls/context.hpp"

#include <openssl/ssl.h>
#include <openssl/x509_vfy.h>

#include <algorithm>
#include <string_view>

#include "platform/tls/free.hpp"

namespace duet::tls {

namespace {

using Context = Owned<SSL_CTX, SSL_CTX_free>;

/// Room for one self-signed certificate, which has 400 bytes. The library's own default is 100 KiB.
constexpr long certificate_max = 4096;

/// The ALPN list of one name: its length, then the name.
std::string protocol_list() {
  const std::string_view name = protocol_name;
  return std::string(1, static_cast<char>(name.size())).append(name);
}

/// Instead of the verification by issuer and dates: the key alone counts. That the peer owns it is proved by its
/// signature, which the library checks after this. Called from C.
int check_peer(X509_STORE_CTX* store, void*) noexcept {
  const auto* const ssl =
      static_cast<const SSL*>(X509_STORE_CTX_get_ex_data(store, SSL_get_ex_data_X509_STORE_CTX_idx()));
  auto* const peer = static_cast<PeerCheck*>(SSL_get_app_data(ssl));
  peer->shown = fingerprint_of(X509_STORE_CTX_get0_cert(store));
  const auto& allowed = peer->allowed;
  const bool good = !peer->shown.empty() && (allowed.empty() || std::ranges::contains(allowed, peer->shown));
  X509_STORE_CTX_set_error(store, good ? X509_V_OK : X509_V_ERR_CERT_REJECTED);
  return good ? 1 : 0;
}

int choose_protocol(SSL*, const unsigned char** chosen, unsigned char* size, const unsigned char* offered,
                    unsigned offered_size, void*) noexcept {
  static const std::string ours = protocol_list();
  const auto* const wanted = reinterpret_cast<const unsigned char*>(ours.data());
  unsigned char* match = nullptr;
  if (SSL_select_next_proto(&match, size, wanted, static_cast<unsigned>(ours.size()), offered, offered_size) !=
      OPENSSL_NPN_NEGOTIATED) {
    return SSL_TLSEXT_ERR_ALERT_FATAL;
  }
  *chosen = match;
  return SSL_TLSEXT_ERR_OK;
}

/// One cipher suite family, two groups, the two kinds of key that an identity may have: 128 bits of security each.
bool set_algorithms(SSL_CTX* context) {
  SSL_CTX_set_security_level(context, 2);
  return SSL_CTX_set_min_proto_version(context, TLS1_3_VERSION) == 1 &&
         SSL_CTX_set_max_proto_version(context, TLS1_3_VERSION) == 1 &&
         SSL_CTX_set_ciphersuites(context, "TLS_AES_256_GCM_SHA384:TLS_AES_128_GCM_SHA256") == 1 &&
         SSL_CTX_set1_groups_list(context, "X25519:P-256") == 1 &&
         SSL_CTX_set1_sigalgs_list(context, "ECDSA+SHA256:ed25519") == 1;
}

void set_behaviour(SSL_CTX* context) {
  SSL_CTX_set_options(context, SSL_OP_NO_TICKET | SSL_OP_NO_COMPRESSION | SSL_OP_NO_RENEGOTIATION);
  SSL_CTX_clear_options(context, SSL_OP_ENABLE_MIDDLEBOX_COMPAT);
#ifdef SSL_OP_NO_RX_CERTIFICATE_COMPRESSION  // OpenSSL 3.2 unpacks certificates of strangers unless told not to
  SSL_CTX_set_options(context, SSL_OP_NO_RX_CERTIFICATE_COMPRESSION | SSL_OP_NO_TX_CERTIFICATE_COMPRESSION);
#endif
  SSL_CTX_set_session_cache_mode(context, SSL_SESS_CACHE_OFF);
  SSL_CTX_set_mode(context, SSL_MODE_RELEASE_BUFFERS);  // an idle connection keeps no 32 KiB
  SSL_CTX_set_max_cert_list(context, certificate_max);
}

}  // namespace

Result<std::shared_ptr<SSL_CTX>> make_context(const Identity& identity, Role role) {
  ERR_clear_error();
  const bool serves = role == Role::server;
  Context made{SSL_CTX_new(serves ? TLS_server_method() : TLS_client_method())};
  const std::string protocols = protocol_list();
  if (!made || !set_algorithms(made.get()) || SSL_CTX_use_certificate(made.get(), identity.certificate()) != 1 ||
      SSL_CTX_use_PrivateKey(made.get(), identity.key()) != 1 ||
      SSL_CTX_set_alpn_protos(made.get(), reinterpret_cast<const unsigned char*>(protocols.data()),
                              static_cast<unsigned>(protocols.size())) != 0 ||  // 0 is its success
      (serves && SSL_CTX_set_num_tickets(made.get(), 0) != 1)) {
    return fail(Errc::backend, "cannot set up TLS", library_reason());
  }
  set_behaviour(made.get());
  SSL_CTX_set_verify(made.get(), SSL_VERIFY_PEER | SSL_VERIFY_FAIL_IF_NO_PEER_CERT, nullptr);
  SSL_CTX_set_cert_verify_callback(made.get(), check_peer, nullptr);
  if (serves) SSL_CTX_set_alpn_select_cb(made.get(), choose_protocol, nullptr);
  return std::shared_ptr<SSL_CTX>{std::move(made)};
}

}  // namespace duet::tls
