// SPDX-License-Identifier: Apache-2.0
// Requests to duet-admind, one at a time: lines until the result.
#include "cli/shell/setup_connection.hpp"

#include <algorithm>
#include <optional>

#include "core/codec/setup_codec.hpp"
#include "core/message/request_traits.hpp"
#include "platform/clock/clock.hpp"

namespace duet::cli {

namespace {

constexpr Duration idle_step = 250ms;  // how often `idle` is called; steps of resources take longer
/// A request with a longer limit waits for resources or services, so the usual time-out does not cut it short.
constexpr Duration short_request = 1min;

Failure admind_not_running() {
  return {.code = Exit::not_running,
          .what = "duet-admind is not running on this node",
          .fix = "systemctl enable --now duet-admind"};
}

Failure not_permitted(const Error& error) {
  return {.code = Exit::not_permitted,
          .id = "E19",
          .what = "you are not permitted to administer this node",
          .why = error.what,
          .fix = "add the user to group haclient, or use sudo"};
}

/// The order is with duet-admind, which carries it out; only its answer is missing.
Failure unheard(const Error& error) {
  return {.code = Exit::unknown_result,
          .id = "E27",
          .what = "result unknown: the connection to duet-admind closed before it answered",
          .why = error.what,
          .fix = "duet pcsd status; journalctl -u duet-admind"};
}

class SetupSocket final : public Setup {
 public:
  explicit SetupSocket(ConnectionOptions options) : options_{std::move(options)} {}

  Outcome<SetupResult> call(SetupRequestBody body, const SetupWaiting& waiting) override {
    DUET_TRY(connect());
    const Duration limit = command_traits(body).limit;
    const Duration usual = limit > short_request ? std::max(options_.timeout, limit) : options_.timeout;
    const Duration silence = waiting.limit.value_or(usual);
    const std::uint64_t number = ++number_;
    auto sent =
        client_->send(encode(SetupRequest{number, std::move(body)}), boot_now() + std::min(silence, options_.timeout));
    if (!sent) return give_up(sent.error());
    Instant deadline = boot_now() + silence;
    while (true) {
      auto frame = client_->receive(std::min(deadline, boot_now() + idle_step));
      if (!frame && frame.error().code == Errc::timeout && boot_now() < deadline) {
        if (waiting.idle) waiting.idle();
        continue;
      }
      if (!frame) return give_up(frame.error());
      auto reply = decode_setup_reply(*frame);
      if (!reply) return give_up(reply.error());
      if (reply->number != number) continue;
      if (auto* result = std::get_if<SetupResult>(&reply->body)) return std::move(*result);
      if (waiting.progress) waiting.progress(std::get<SetupProgress>(reply->body));
      if (!waiting.limit) deadline = boot_now() + silence;
    }
  }

 private:
  Outcome<void> connect() {
    if (is_still_open(client_)) return {};
    auto client = connect_to_daemon(options_);
    if (client) {
      client_.emplace(std::move(*client));
      return {};
    }
    if (client.error().code == Errc::not_running) return failure(admind_not_running());
    if (client.error().code == Errc::not_permitted) return failure(not_permitted(client.error()));
    return failure(to_failure(client.error()));
  }

  std::unexpected<Failure> give_up(const Error& error) {
    client_.reset();
    return failure(unheard(error));
  }

  ConnectionOptions options_;
  std::optional<ipc::Client> client_;
  std::uint64_t number_ = 0;
};

}  // namespace

std::unique_ptr<Setup> setup_connection(ConnectionOptions options) {
  return std::make_unique<SetupSocket>(std::move(options));
}

}  // namespace duet::cli
