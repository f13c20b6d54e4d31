// SPDX-License-Identifier: Apache-2.0
// Challenge and response of the TCP phase.
#include "core/xvm/challenge.hpp"

#include <algorithm>

#include "core/base/invariant.hpp"

namespace duet::xvm {

namespace {
constexpr std::string_view run_mark = "DUET-RUN";
constexpr std::size_t run_name_at = 8;
}  // namespace

void name_run(Block& challenge, const RunName& run) {
  ByteWriter name;
  name.put(as_bytes(run_mark));
  name.put_le(run.operation);
  name.put_le(run.seqno);
  std::ranges::copy(name.take(), challenge.begin() + run_name_at);
}

std::optional<RunName> named_run(const Block& challenge) {
  ByteReader name{ByteView{challenge}.subspan(run_name_at)};
  if (!std::ranges::equal(name.get(run_mark.size()), as_bytes(run_mark))) return std::nullopt;
  return RunName{name.get_le<std::uint8_t>(), name.get_le<std::uint32_t>()};
}

std::string_view to_string(Answer answer) {
  switch (answer) {
    case Answer::success:
      return "success";
    case Answer::failure:
      return "failure";
    case Answer::off:
      return "off";
    case Answer::denied:
      return "denied";
    case Answer::held:
      return "held";
    case Answer::rejoining:
      return "rejoining";
    case Answer::turn_given:
      return "turn given";
    case Answer::turn_taken:
      return "turn taken";
    case Answer::turn_withheld:
      return "turn withheld";
    case Answer::list_follows:
      return "list";
  }
  return "unknown";
}

Block respond(const Secret& secret, HashType type, const Block& challenge) {
  DUET_INVARIANT(type != HashType::none);
  return secret.digest(type, challenge);
}

bool response_is_right(const Secret& secret, HashType type, const Block& challenge, const Block& response) {
  return equal_constant_time(respond(secret, type, challenge), response);
}

}  // namespace duet::xvm
