// SPDX-License-Identifier: Apache-2.0
// See secret_keeper.hpp.
#include "daemon/admind/common/secret_keeper.hpp"

#include "daemon/admind/common/new_id.hpp"
#include "daemon/admind/common/time_limits.hpp"

namespace duet::admind {

Result<std::string> SecretKeeper::keep(std::uint64_t client, const KeepSecret& wanted) {
  if (!wanted.reference.empty() && !is_secret_reference(wanted.reference)) {
    return fail(Errc::invalid_argument, "the secret cannot be stored", "its reference is malformed");
  }
  const std::lock_guard file_lock{file_mutex_};
  const auto kept = DUET_TRY(machine_.order(ReadKey{FileKind::agent_secrets}, file_limit));
  std::string reference = wanted.reference;
  if (reference.empty()) reference = reference_to(kept.content.view(), wanted.value.view());
  if (reference.empty()) reference = secret_reference(new_id());
  if (secret_value(kept.content.view(), reference).empty()) {
    if (!wanted.reference.empty() && wanted.value.empty()) {
      return fail(Errc::not_found, "this node does not have " + reference,
                  "a value of this form refers to a line of /etc/cluster/duet-secrets", "give the secret itself");
    }
    auto line = DUET_TRY(secret_line(reference, wanted.value.view()));
    DUET_TRY(add({std::move(line)}));
  }
  const std::lock_guard held_lock{held_mutex_};
  held_[client].insert(reference);
  return reference;
}

void SecretKeeper::release(std::uint64_t client) {
  const std::lock_guard lock{held_mutex_};
  held_.erase(client);
}

Result<void> SecretKeeper::receive(AddSecrets offered) {
  const std::lock_guard lock{file_mutex_};
  return add(std::move(offered));
}

Result<AddSecrets> SecretKeeper::offer() {
  SecretReferences needed = held();  // first: whatever is released from now on has been committed before the reading
  const auto kept = DUET_TRY(machine_.order(ReadKey{FileKind::agent_secrets}, file_limit));
  needed.merge(references_in(kept.in_use));
  return AddSecrets{secrets_named(kept.content.view(), needed), kept.content};
}

SecretReferences SecretKeeper::held() {
  const std::lock_guard lock{held_mutex_};
  SecretReferences all;
  for (const auto& [client, references] : held_) all.insert(references.begin(), references.end());
  return all;
}

Result<void> SecretKeeper::add(AddSecrets order) {
  order.held = references_text(held());
  return machine_.order(MachineOrderBody{std::move(order)}, file_limit).transform([](const FileState&) {});
}

}  // namespace duet::admind
