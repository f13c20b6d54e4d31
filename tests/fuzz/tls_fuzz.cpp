// SPDX-License-Identifier: Apache-2.0
// FZ3: what a stranger sends to the administration port before he has proved a key. Whatever it is: no session is
// established, and it costs at most `budget` of memory (SEC-TLS 4). The bytes come twice: to a server that has heard
// nothing yet, and behind an honest greeting.
#include <malloc.h>
#include <openssl/crypto.h>

#include <algorithm>
#include <cstdlib>

#include "platform/tls/session.hpp"
#include "tests/fuzz/fuzz.hpp"

namespace {

using namespace duet;
using namespace duet::tls;

/// The library's own state of a handshake, which no option shrinks, is 7 KiB larger in version 3.5 than in 3.0.
constexpr std::size_t budget = (OPENSSL_VERSION_PREREQ(3, 1) ? 72 : 64) * 1024;

std::size_t held = 0;  ///< bytes that the TLS library has now
std::size_t peak = 0;

void* count(void* memory) {
  held += malloc_usable_size(memory);
  peak = std::max(peak, held);
  return memory;
}
void* take(std::size_t size, const char*, int) {
  return count(std::malloc(size));
}
void give_back(void* memory, const char*, int) {
  held -= malloc_usable_size(memory);
  std::free(memory);
}
void* resize(void* memory, std::size_t size, const char*, int) {
  held -= malloc_usable_size(memory);
  return count(std::realloc(memory, size));
}

std::shared_ptr<ssl_ctx_st> context_for(Role role) {
  const auto identity = Identity::generate();
  DUET_INVARIANT(identity.has_value());
  const auto context = make_context(*identity, role);
  DUET_INVARIANT(context.has_value());
  return *context;
}

/// The first session of a process also fills caches of the library, which are not its own cost.
Bytes first_session(const std::shared_ptr<ssl_ctx_st>& context) {
  const Bytes greeting = (*Session::create(context_for(Role::client), Role::client))->take_output();
  DUET_INVARIANT((*Session::create(context, Role::server))->feed(greeting).has_value());
  return greeting;
}

/// Hands `input` over in two pieces, as a network would cut it.
void attack(Session& server, ByteView input) {
  const std::size_t half = input.size() / 2;
  if (server.feed(input.first(half))) static_cast<void>(server.feed(input.subspan(half)));
  static_cast<void>(server.take_output());
  DUET_INVARIANT(!server.established());
}

}  // namespace

int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  static const bool counting = CRYPTO_set_mem_functions(take, resize, give_back) == 1;
  DUET_INVARIANT(counting);
  static const auto context = context_for(Role::server);
  static const Bytes greeting = first_session(context);
  for (const bool greeted : {false, true}) {
    const std::size_t before = peak = held;
    const auto server = Session::create(context, Role::server);
    DUET_INVARIANT(server.has_value());
    if (greeted) DUET_INVARIANT((*server)->feed(greeting).has_value());
    attack(**server, {data, size});
    DUET_INVARIANT(peak - before <= budget);
  }
  return 0;
}
