// SPDX-License-Identifier: Apache-2.0
// See alert_watch.hpp.
#include "daemon/duetd/alert_watch.hpp"

#include <unistd.h>

#include <utility>

#include "core/codec/alert_codec.hpp"

namespace duet {

AlertWatch::AlertWatch(Loop& loop, std::string socket, Report report, Duration grace)
    : loop_{loop},
      socket_{std::move(socket)},
      report_{std::move(report)},
      grace_{grace},
      switch_{loop, [this] { connect_or_close(); }},
      absent_{
          loop, [this] {
            report_({worded(
                "{} sends no alerts: duet-alertd does not answer; see: systemctl status duet-alertd.socket duet-alertd",
                vouched(node_))});
          }} {}

void AlertWatch::follow(bool wanted, const std::string& node) {
  if (std::exchange(wanted_, wanted) == wanted) return;
  node_ = node;
  switch_.arm_in(Duration{0});
}

void AlertWatch::connect_or_close() {
  channel_.reset();
  absent_.cancel();
  if (!wanted_) return report_({});
  absent_.arm_in(grace_);
  channel_ = std::make_unique<ipc::Channel>(
      loop_, ipc::ChannelOptions{.path = socket_, .owners = {0, geteuid()}, .frame_limit = alert_frame_max},
      ipc::ChannelHandlers{[this] { static_cast<void>(channel_->send(encode(AlertRequest{WatchAlerts{}}))); },
                           [this](const Bytes& frame) { receive(frame); },
                           [this](const std::string&) {
                             if (!absent_.armed()) absent_.arm_in(grace_);
                           }});
}

void AlertWatch::receive(const Bytes& frame) {
  const auto reply = decode_alert_reply(frame);
  if (!reply) return channel_->reset(reply.error().why);
  absent_.cancel();
  std::vector<Sentence> problems;
  for (const AlertResult& result : reply->results) {
    const Sentence error = result.error.size() > 250 ? result.error.escaped(250) : result.error;
    problems.push_back(result.destination.empty()
                           ? worded("alerts on {}: {}", vouched(node_), error)
                           : worded("alert {0} failed on {1}: {2}; to try again there: duet alert test {0}",
                                    vouched(result.destination), vouched(node_), error));
  }
  report_(std::move(problems));
}

}  // namespace duet
