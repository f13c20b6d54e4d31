// SPDX-License-Identifier: Apache-2.0
// Requests to duet-alertd and its runner, and their replies.
#include "core/codec/alert_codec.hpp"

#include "tests/unit/core/codec/exchange.hpp"

using namespace duet;
using namespace duet::test;

TEST_CASE("alert codec: every request and reply comes back as it was, and only at its full length", "[codec]") {
  const std::vector<AlertRequest> requests{WatchAlerts{}, TestAlert{"ops"}, CheckAlertAgent{"/bin/x"},
                                           RunAlertAgent{"/bin/x", {{"a", "b\nc"}}, 30s}};
  for (const AlertRequest& request : requests) {
    CAPTURE(request.index());
    refuses_other_lengths(round_trip(request, decode_alert_request), decode_alert_request);
  }
  const AlertReply reply{{{"ops", "exit status 1"}, {"", ""}}};
  refuses_other_lengths(round_trip(reply, decode_alert_reply), decode_alert_reply);
  CHECK_FALSE(decode_alert_request(encode(reply)));
}

TEST_CASE("alert codec: an environment with a NUL is refused", "[codec]") {
  const AlertRequest request = RunAlertAgent{"/bin/x", {{"a", std::string{"b\0c", 3}}}, 30s};
  CHECK(refusal(decode_alert_request(encode(request))).starts_with("run.environment[0].value: "));
}
