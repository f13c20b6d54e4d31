// SPDX-License-Identifier: Apache-2.0
// Of a domain and its peer, one at a time has the turn to fence (S5).
#include "core/fencehost/turns.hpp"

#include "tests/catch.hpp"

namespace duet::fencehost::turn_tests {

using xvm::Answer;
using Kind = xvm::TurnQuestion::Kind;

struct Asking {
  Answer operator()(Kind kind, Duration at, std::optional<std::uint32_t> run = 7, const char* uuid = "a") {
    return turns.decide(uuid, run, {kind, 5}, Instant{1000s} + at);
  }
  Turns turns;
};

TEST_CASE("turns: a turn excludes the other node for one delay from its last renewal", "[fencehost][S5][TN2]") {
  const auto [first, second] = GENERATE(std::pair{Kind::own, Kind::peer}, std::pair{Kind::peer, Kind::own});
  Asking ask;
  ask(Kind::ready, 0s);
  ask(Kind::ready, 0s, 8, "b");
  CHECK(ask(Kind::ready, 5s) == Answer::turn_given);
  CHECK(ask(first, 5s) == Answer::turn_given);
  CHECK(ask(second, 5s) == Answer::turn_taken);
  CHECK(ask(second, 5s, 8, "b") == Answer::turn_given);
  CHECK(ask(first, 6s) == Answer::turn_given);
  CHECK(ask(Kind::ready, 7s) == Answer::turn_given);
  CHECK(ask(second, 10999ms) == Answer::turn_taken);
  CHECK(ask(second, 11s) == Answer::turn_given);
}

TEST_CASE("turns: none while an earlier host's turn may last, or during a job", "[fencehost][S5][TN1]") {
  const Kind kind = GENERATE(Kind::ready, Kind::own, Kind::peer);
  Asking ask;
  CHECK(ask(kind, 0s, std::nullopt) == Answer::turn_withheld);  // it is arriving
  CHECK(ask(kind, 60s) == Answer::turn_withheld);
  CHECK(ask(kind, 64999ms) == Answer::turn_withheld);
  CHECK(ask(kind, 65s) == Answer::turn_given);
  CHECK(ask(kind, 66s, std::nullopt) == Answer::turn_withheld);
  CHECK(ask(kind, 67s) == Answer::turn_given);        // that was a snapshot
  CHECK(ask(kind, 68s, 9) == Answer::turn_withheld);  // it has been away
  CHECK(ask(kind, 1h, 9) == Answer::turn_withheld);
}

}  // namespace duet::fencehost::turn_tests
