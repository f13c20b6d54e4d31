// SPDX-License-Identifier: Apache-2.0
// SyslogQueue with a log daemon that has stopped reading.
#include "platform/syslog/syslog_queue.hpp"

#include <future>
#include <vector>

#include "tests/catch.hpp"

namespace duet {

TEST_CASE("syslog queue: a log that hangs costs the lines beyond the bound, and they are counted", "[log][F61]") {
  constexpr std::size_t kept = 4;
  std::promise<void> resumed;
  std::vector<std::string> written;
  {
    SyslogQueue queue{1min, [&written, hang = resumed.get_future().share()](int, const std::string& line) {
                        hang.wait();
                        written.push_back(line.substr(0, line.find_first_of(".:")));
                      }};
    for (int i = 0; i < 7; ++i) queue.add(0, std::to_string(i) + std::string(SyslogQueue::bytes_max / kept - 1, '.'));
    resumed.set_value();
  }
  CHECK(written == std::vector<std::string>{"0", "1", "2", "3", "3 log lines were lost"});
}

}  // namespace duet
