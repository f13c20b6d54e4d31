// SPDX-License-Identifier: Apache-2.0
// See alert_codec.hpp.
#include "core/codec/alert_codec.hpp"

#include "core/base/limits.hpp"
#include "core/codec/config_wire.hpp"
#include "core/codec/envelope.hpp"
#include "proto/alert.pb.h"

namespace duet {

namespace v1 {

void put(AlertResult& wire, const duet::AlertResult& value) {
  wire.set_destination(value.destination);
  wire.set_error(display_text(value.error, limits::reason_length));
}

void take(Check& check, const AlertResult& wire, duet::AlertResult& value) {
  if (!wire.destination().empty()) check.id("destination", wire.destination(), value.destination);
  check.text("error", wire.error(), limits::reason_length, value.error);
}

void take(Check& check, const AlertReply& wire, duet::AlertReply& value) {
  take_list(check, "results", wire.results(), limits::alerts * (limits::alert_recipients + 2), value.results);
}

void take(Check& check, const AlertRequest& wire, duet::AlertRequest& value) {
  switch (wire.body_case()) {
    case AlertRequest::kWatch:
      value = duet::WatchAlerts{};
      return;
    case AlertRequest::kTest: {
      auto& test = value.emplace<duet::TestAlert>();
      if (!wire.test().id().empty()) check.id("id", wire.test().id(), test.id);
      return;
    }
    case AlertRequest::kCheck:
      return check.text("path", wire.check().path(), limits::text_length, value.emplace<duet::CheckAlertAgent>().path);
    case AlertRequest::kRun: {
      auto& run = value.emplace<duet::RunAlertAgent>();
      check.text("path", wire.run().path(), limits::text_length, run.path);
      take_attributes(check, "environment", wire.run().environment(), run.environment);
      return check.duration("timeout", wire.run().timeout_ns(), run.timeout);
    }
    case AlertRequest::BODY_NOT_SET:
      return check.refuse("body", {}, "a request that is known here");
  }
}

}  // namespace v1

Bytes encode(const AlertRequest& request) {
  v1::AlertRequest wire;
  if (const auto* test = std::get_if<TestAlert>(&request)) {
    wire.mutable_test()->set_id(test->id);
  } else if (const auto* check = std::get_if<CheckAlertAgent>(&request)) {
    wire.mutable_check()->set_path(check->path);
  } else if (const auto* run = std::get_if<RunAlertAgent>(&request)) {
    v1::RunAlertAgent& out = *wire.mutable_run();
    out.set_path(run->path);
    v1::put_attributes(*out.mutable_environment(), run->environment);
    out.set_timeout_ns(run->timeout.count());
  } else {
    wire.mutable_watch();
  }
  return v1::seal(v1::Kind::alert_request, wire);
}

Result<AlertRequest> decode_alert_request(ByteView bytes) {
  return v1::unseal<v1::AlertRequest, AlertRequest>(v1::Kind::alert_request, bytes, alert_frame_max, "alert request");
}

Bytes encode(const AlertReply& reply) {
  v1::AlertReply wire;
  v1::put_list(*wire.mutable_results(), reply.results);
  return v1::seal(v1::Kind::alert_reply, wire);
}

Result<AlertReply> decode_alert_reply(ByteView bytes) {
  return v1::unseal<v1::AlertReply, AlertReply>(v1::Kind::alert_reply, bytes, alert_frame_max, "alert reply");
}

}  // namespace duet
