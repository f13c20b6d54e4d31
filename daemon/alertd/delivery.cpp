// SPDX-License-Identifier: Apache-2.0
// See delivery.hpp. As in Pacemaker, an agent that has run is not run again: it may have done its work before it
// failed.
#include "daemon/alertd/delivery.hpp"

#include <utility>

#include "core/agentapi/kept_secrets.hpp"
#include "core/base/escape.hpp"
#include "core/base/text.hpp"
#include "core/codec/alert_codec.hpp"
#include "daemon/alertd/agent_environment.hpp"
#include "daemon/alertd/child_run.hpp"
#include "daemon/alertd/webhook_body.hpp"
#include "daemon/alertd/webhook_call.hpp"
#include "platform/ipc/channel.hpp"

namespace duet::alertd {

namespace {

using Done = std::function<void(const DeliveryResult&)>;

constexpr Duration runner_start = 10s;  // added to the agent's timeout, which the runner enforces

/// Reports the last given result from a timer, so that no handler is running when `done` destroys this object.
class LaterResult {
 public:
  LaterResult(Loop& loop, Done done)
      : done_{std::move(done)}, timer_{loop, [this] { std::exchange(done_, {})(DeliveryResult{result_}); }} {}
  void report(DeliveryResult result, Duration after = 0s) {
    if (!done_ || std::exchange(final_, final_ || after == 0s)) return;
    result_ = std::move(result);
    timer_.arm_in(after);
  }

 private:
  Done done_;
  DeliveryResult result_;
  bool final_ = false;
  Timer timer_;
};

class RunnerCall {
 public:
  RunnerCall(Loop& loop, const Settings& settings, const RunAlertAgent& run, Done done)
      : result_{loop, std::move(done)},
        channel_{loop,
                 {.path = settings.runner_socket, .owners = settings.trusted},
                 {[this, request = encode(AlertRequest{run})] { static_cast<void>(channel_.send(request)); },
                  [this](const Bytes& frame) { answered(frame); },
                  [this](const std::string& why) {
                    result_.report({vouched("duet-alert-runner is not reachable: " + why), true});
                  }}} {
    result_.report({worded("duet-alert-runner does not answer"), true}, run.timeout + runner_start);
  }

 private:
  void answered(const Bytes& frame) {
    const auto reply = decode_alert_reply(frame);
    const bool readable = reply && reply->results.size() == 1;
    result_.report({readable ? reply->results.front().error : worded("duet-alert-runner's answer cannot be read")});
  }

  LaterResult result_;
  ipc::Channel channel_;
};

Duration pause_asked_in(std::string_view output) {
  if (!output.starts_with(webhook_pause)) return {};
  return std::chrono::seconds{leading_number<std::uint32_t>(output.substr(webhook_pause.size())).value_or(0)};
}

Sentence webhook_failure(const ChildEnd& end) {
  if (end.exit_code < 0 || end.output.empty()) return vouched(end.what);
  if (end.exit_code != EX_TEMPFAIL && end.exit_code != webhook_rejected) return quotation(end.output);  // the loader's
  const std::size_t mark = end.output.find(webhook_quote);
  if (mark == std::string::npos) return vouched(end.output);
  return worded("{}: {}", vouched(end.output.substr(0, mark)), quotation(end.output.substr(mark + 1)));
}

Attempt post_to_webhook(Loop& loop, const Settings& settings, const Outbox::Delivery& delivery, const Origin& origin,
                        const Done& done) {
  ChildRun::Call call{settings.webhook_program, settings.webhook_environment,
                      webhook_body(delivery.to, delivery.notification, origin), delivery.to.timeout};
  call.environment[webhook_url] = delivery.to.recipient;
  call.environment[webhook_id] = delivery.notification.id;
  for (const auto& [option, name] : {std::pair{"secret", webhook_secret}, std::pair{"token", webhook_token},
                                     std::pair{"ca-file", webhook_ca_file}}) {
    if (const auto value = delivery.to.options.find(option); value != delivery.to.options.end())
      call.environment[name] = value->second;
  }
  return std::make_shared<ChildRun>(loop, call, [done](const ChildEnd& end) {
    if (end.exit_code == 0) return done({});
    done({webhook_failure(end).escaped(250), end.exit_code != webhook_rejected, pause_asked_in(end.output)});
  });
}

}  // namespace

Attempt deliver(Loop& loop, const Settings& settings, const Outbox::Delivery& delivery, const Origin& origin,
                std::uint64_t sequence, const Done& done) {
  const AlertDestination& to = delivery.to;
  if (refers_to_secret(to.options)) {
    auto refusal = std::make_shared<LaterResult>(loop, done);
    refusal->report(
        {worded("its secret is not on this node; run 'duet cluster sync' on the node where it was set"), true});
    return refusal;
  }
  if (to.is_webhook()) return post_to_webhook(loop, settings, delivery, origin, done);
  const RunAlertAgent run{to.path, agent_environment(to, delivery.notification, origin, sequence), to.timeout};
  return std::make_shared<RunnerCall>(loop, settings, run, done);
}

}  // namespace duet::alertd
