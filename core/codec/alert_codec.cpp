// SPDX-License-Identifier: Apache-2.0
// See alert_codec.hpp.
#include "core/codec/alert_codec.hpp"

#include "core/base/limits.hpp"
#include "core/codec/config_wire.hpp"
#include "core/codec/envelope.hpp"
#include "proto/alert.pb.h"

namespace duet {

namespace v1 {

DUET_MESSAGE(TestAlert) {
  DUET_FIELD(id, as::or_empty(as::id));
}

DUET_MESSAGE(CheckAlertAgent) {
  DUET_FIELD(path, as::ExactText{limits::text_length});
}

DUET_MESSAGE(RunAlertAgent) {
  DUET_FIELD(path, as::ExactText{limits::text_length});
  DUET_FIELD(environment);
  DUET_TIME(timeout);
}

DUET_MESSAGE(AlertRequest) {
  one_of<pass>(check, wire, value, "body", "a request that is known here", DUET_CASE(watch, WatchAlerts),
               DUET_CASE(test, TestAlert), DUET_CASE(check, CheckAlertAgent), DUET_CASE(run, RunAlertAgent));
}

DUET_MESSAGE(AlertResult) {
  DUET_FIELD(destination, as::or_empty(as::id));
  DUET_SENTENCE(error, as::Text{limits::reason_length});
}

DUET_MESSAGE(AlertReply) {
  DUET_FIELD(results, as::List{limits::alerts * (limits::alert_recipients + 2)});
}

}  // namespace v1

Bytes encode(const AlertRequest& request) {
  return v1::seal<v1::AlertRequest>(v1::Kind::alert_request, request);
}

Result<AlertRequest> decode_alert_request(ByteView bytes) {
  return v1::unseal<v1::AlertRequest, AlertRequest>(v1::Kind::alert_request, bytes, alert_frame_max, "alert request");
}

Bytes encode(const AlertReply& reply) {
  return v1::seal<v1::AlertReply>(v1::Kind::alert_reply, reply);
}

Result<AlertReply> decode_alert_reply(ByteView bytes) {
  return v1::unseal<v1::AlertReply, AlertReply>(v1::Kind::alert_reply, bytes, alert_frame_max, "alert reply");
}

}  // namespace duet
