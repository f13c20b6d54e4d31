// SPDX-License-Identifier: Apache-2.0
// See secrets_in_use.hpp.
#include "daemon/execd/machine/secrets_in_use.hpp"

#include <algorithm>

#include "core/codec/ipc_codec.hpp"
#include "core/message/secret_use.hpp"
#include "platform/clock/clock.hpp"
#include "platform/ipc/client.hpp"

namespace duet::execd {

namespace {

constexpr Duration use_question_limit = 5s;  ///< other orders wait for the disk's thread meanwhile
constexpr std::uint32_t commits_per_question = 100;

template <class Answer>
std::optional<Answer> answer_of_duetd(ipc::Client& duetd, const IpcRequestBody& question, Instant deadline) {
  if (!duetd.send(encode(IpcRequest{1, question}), deadline)) return std::nullopt;
  const auto frame = duetd.receive(deadline, ipc_reply_max);
  if (!frame) return std::nullopt;
  auto reply = decode_ipc_reply(*frame);
  auto* const answer = reply ? std::get_if<Answer>(&reply->body) : nullptr;
  return answer == nullptr ? std::nullopt : std::optional{std::move(*answer)};
}

std::vector<SecretReferences> past_secrets(ipc::Client& duetd, Instant deadline) {
  std::vector<SecretReferences> past;
  for (GetHistory question{commits_per_question};;) {
    auto page = answer_of_duetd<HistoryReply>(duetd, question, deadline);
    if (!page || page->items.empty()) return past;
    std::ranges::reverse(page->items);
    for (const HistoryItem& commit : page->items) past.push_back(references_of(commit.config));
    question.before = page->items.back().position.index;
    if (question.before <= 1) return past;
  }
}

}  // namespace

std::optional<SecretUse> secrets_in_use(const Settings& settings, bool with_history) {
  const Instant deadline = boot_now() + use_question_limit;
  auto duetd = ipc::Client::connect(settings.run_directory + "/duetd.sock", {0});
  if (!duetd) return std::nullopt;
  const auto view = answer_of_duetd<ClusterView>(*duetd, GetCluster{}, deadline);
  auto present = view ? present_secrets(*view) : std::nullopt;
  if (!present) return std::nullopt;
  return SecretUse{std::move(*present),
                   with_history ? past_secrets(*duetd, deadline) : std::vector<SecretReferences>{}};
}

}  // namespace duet::execd
