// SPDX-License-Identifier: Apache-2.0
// See key_desk.hpp.
#include "daemon/admind/pairing/key_desk.hpp"

#include <algorithm>

#include "daemon/admind/pairing/pairing_desk.hpp"
#include "platform/clock/clock.hpp"

namespace duet::admind {

setup::PairingOffer KeyDesk::new_offer() const {
  return setup::PairingOffer{machine_, "duet stonith key distribute HOST"};
}

std::vector<std::string> KeyDesk::make_codes(SecretText key, const std::vector<std::string>& hosts, bool replaces_key,
                                             std::string domains) {
  const std::lock_guard lock{mutex_};
  key_ = std::move(key);
  domains_ = std::move(domains);
  awaited_ = replaces_key ? hosts : std::vector<std::string>{};
  codes_.clear();
  std::vector<std::string> texts;
  for (const std::string& host : hosts) {
    setup::PairingOffer offer = new_offer();
    texts.push_back(open_with_new_code(offer));
    codes_.push_back({host, setup::pairing_key(texts.back()).value(), std::move(offer)});
  }
  return texts;
}

Result<FenceKey> KeyDesk::give(const FetchFenceKey& request, const setup::PairingSession& session) {
  const std::lock_guard lock{mutex_};
  const auto code = std::ranges::find_if(codes_, [&](const Code& one) {
    return setup::same_proof(request.proof, setup::pairing_proof(one.key, setup::PairingSide::caller, session));
  });
  if (code == codes_.end()) {  // a wrong try at each of the codes
    auto refused = new_offer().accept(boot_now(), session, request.proof);
    for (Code& one : codes_) refused = one.offer.accept(boot_now(), session, request.proof);
    return std::unexpected{refused.error()};
  }
  if (request.needs_domains && domains_.empty()) {
    return fail(Errc::refused, machine_ + " has no host map to give",
                "a new host limits the key to the pair's machines", "add --domains=NODE:VM,NODE2:VM2 to this command");
  }
  auto proof = DUET_TRY(code->offer.accept(boot_now(), session, request.proof));
  if (request.accepted) std::erase(awaited_, code->host);
  if (request.accepted && !awaited_.empty()) {
    return fail(Errc::try_again, "the nodes keep their old key until " + awaited_.front() + " accepts the new one");
  }
  return FenceKey{std::move(proof), key_, domains_};
}

}  // namespace duet::admind
