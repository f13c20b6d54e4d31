// SPDX-License-Identifier: Apache-2.0
// See notice_key.hpp.
#include "daemon/execd/runs/notice_key.hpp"

#include "core/xvm/notice.hpp"
#include "daemon/execd/runs/agent_command.hpp"
#include "platform/keyfile/key_file.hpp"

namespace duet::execd {

RunEnded derive_notice_key(const DeriveNoticeKey& order) {
  const auto file = read_key_file(order.key_file);
  if (!file) return {order.run, refusal({file.error().code, file.error().what + ": " + file.error().why}), {}};
  if (others_may_write(*file)) {
    return {
        order.run, refusal({Errc::not_permitted, "key file " + order.key_file + ": other users can write to it"}), {}};
  }
  const Sha256 key = xvm::notice_key(file->secret);
  OpOutcome done;
  done.status = OpStatus::done;
  return {order.run, done, {key.begin(), key.end()}};
}

}  // namespace duet::execd
