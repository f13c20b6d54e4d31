// SPDX-License-Identifier: Apache-2.0
// duet-tour: plays the failures of tutorial.md in the simulator. Only the narration is written here; the events
// and the screens come from the cores.
#include <unistd.h>

#include <array>
#include <cstdio>
#include <cstdlib>
#include <print>
#include <sstream>
#include <utility>

#include "core/base/format.hpp"
#include "status/overview.hpp"
#include "status/status_text.hpp"
#include "status/time_text.hpp"
#include "tests/tour/pair.hpp"

namespace duet::tour {
namespace {

struct Scene {
  std::string_view title;
  std::string_view narration;
  void (*play)(Pair&);
  int observer = server1;       ///< the node whose events and status are shown
  std::optional<int> group_on;  ///< where the group must run afterwards
};

constexpr std::size_t tour_columns = 80;
constexpr Duration scene_length = 20s;  // enough for a fenced node to boot and rejoin

constexpr std::string_view introduction = R"(This is a SIMULATION of the failures in docs/start/tutorial.md.

Two copies of Duet's real core make every decision, and the real status code
draws the screens. The machines, the network, corosync, the services, the fence
device and the clock are simulated, so the times are not measurements.
)";

constexpr std::string_view conclusion = R"(
The simulation is over. Its checkers examined every event and found no
violation: the group never ran on both nodes.

To run real nodes, on a machine where you are root: tools/demo up
)";

const std::array<Scene, 8> scenes{{
    {"Start the cluster",
     "The group hagroup consists of the floating address VIP and haproxy. It must run\n"
     "on one node, and never on both. The fence device vmfence can power off a node.",
     [](Pair& pair) { pair.set_up(); }, server1, server1},
    {"Break a service",
     "Somebody deletes the address, and stops haproxy 2 s later. The monitors run only\n"
     "every 30 s and 60 s, but Duet is notified and restarts both at once.",
     [](Pair& pair) {
       pair.break_resource(server1, "VIP", "address 10.77.0.100 was removed from eth0");
       pair.run_for(2s);
       pair.break_resource(server1, "haproxy", "main process exited");
     },
     server1, server1},
    {"Take a node out of service",
     "The administrator clears those failures and puts server1 in standby. Duet stops\n"
     "the group there before it starts it on server4. After 5 s the standby is ended,\n"
     "and the group stays where it is.",
     [](Pair& pair) {
       pair.command(server1, "cleanup", "resource cleanup");
       pair.command(server1, "standby n1", "node standby server1");
       pair.run_for(5s);
       pair.command(server1, "unstandby n1", "node unstandby server1");
     },
     server1, server4},
    {"Cut the power",
     "server4 loses power, and its host reports that. server1 fences server4: it\n"
     "requests a power-off and verifies that server4 is off. Only then does server1\n"
     "start the group. server4 is powered on again and rejoins.",
     [](Pair& pair) { pair.cut_power(server4); }, server1, server1},
    {"Disconnect the network",
     "server1 loses its cable, but still runs the group. corosync needs about 3 s to\n"
     "detect the loss. Only server4 can reach the fence device, so it fences server1\n"
     "and takes over. server1 boots with its network restored.",
     [](Pair& pair) { pair.unplug(server1); }, server4, server4},
    {"Make fencing impossible",
     "The host's fencing daemon stops, and server4 loses power. server1 has no proof\n"
     "that server4 is off, so it keeps trying to fence it and does not take over.",
     [](Pair& pair) {
       pair.stop_fence_host();
       pair.cut_power(server4);
       pair.run_for(40s);
     },
     server1, std::nullopt},
    {"Confirm the fencing",
     "The administrator checks that server4 is off, and tells the cluster with\n"
     "'duet stonith confirm server4'. The group starts on server1 at once.",
     [](Pair& pair) { pair.command(server1, "confirm n2", "stonith confirm server4"); }, server1, server1},
    {"Repair the cluster", "The fencing daemon and server4 are started again.",
     [](Pair& pair) {
       pair.repair();
       pair.run_for(60s);  // until the next check of the fence device
     },
     server1, server1},
}};

bool wants_color() {
  const char* const refused = std::getenv("NO_COLOR");
  const char* const terminal = std::getenv("TERM");
  return ::isatty(STDOUT_FILENO) != 0 && (refused == nullptr || *refused == '\0') && terminal != nullptr &&
         std::string_view{terminal} != "dumb";
}

void wait_for_reader(const Scene& next) {
  if (::isatty(STDIN_FILENO) == 0 || ::isatty(STDOUT_FILENO) == 0 || std::feof(stdin) != 0) return;
  std::print("\nNext: {}. Press Enter, or Ctrl-C to quit. ", next.title);
  static_cast<void>(std::fflush(stdout));
  for (int key = 0; key != '\n' && key != EOF;) key = std::getchar();
}

/// The simulated administrator appends " #N" to each command, by which the checker of S21 recognises it.
std::string without_request_number(std::string line) {
  if (const auto at = line.find(" #"); at != std::string::npos)
    line.erase(at, line.find_first_not_of("0123456789", at + 2) - at);
  return line;
}

/// Breaks a long line between words; `margin` begins each further line.
void print_wrapped(std::string line, const std::string& margin) {
  line = without_request_number(std::move(line));
  while (line.size() > tour_columns) {
    const auto blank = line.rfind(' ', tour_columns);
    if (blank == std::string::npos || blank <= margin.size()) break;
    std::print("{}\n", line.substr(0, blank));
    line.replace(0, blank + 1, margin);
  }
  std::print("{}\n", line);
}

void print_events(const ClusterView& view, const std::vector<ClusterEvent>& events, std::int64_t since_ms) {
  std::print("\nThe events that {} recorded, each with the node that it concerns:\n", view.node_name);
  for (const ClusterEvent& event : events) {
    const bool on_screen = event.facts && event.facts->outage;
    if (event.unix_ms < since_ms || on_screen) continue;
    const std::string head = formatted("{:>10}  {:<7}  ", "+" + cli::seconds_text(event.unix_ms - since_ms),
                                       event.node ? view.effective.node_name(*event.node) : "");
    print_wrapped(formatted("{}{}{}{}", head, event.subject, event.subject.empty() ? "" : " ", event.text),
                  std::string(head.size() + 2, ' '));
  }
}

void print_screen(const ClusterView& view, std::string_view command, const std::string& screen) {
  std::print("\n{}# {}\n", view.node_name, command);
  std::istringstream lines{screen};
  for (std::string line; std::getline(lines, line);) print_wrapped(line.empty() ? "|" : "| " + line, "|       ");
}

/// The simulated executor has no wall clock to date its results, so each failure gets the time of its event.
void date_failures(StatusModel& model, const std::vector<ClusterEvent>& events) {
  for (FailedAction& action : model.failed_actions) {
    for (const ClusterEvent& event : events) {
      if (event.subject == action.resource && event.facts && event.facts->result == EventResult::failed)
        action.outcome.unix_ms = event.unix_ms;
    }
  }
}

int play_scenes() {
  const bool color = wants_color();
  Pair pair;
  std::print("{}", introduction);
  for (std::size_t index = 0; index < scenes.size(); ++index) {
    const Scene& scene = scenes[index];
    wait_for_reader(scene);
    std::print("\n{}== {}/{} {} (simulated) =={}\n{}\n", color ? "\033[1m" : "", index + 1, scenes.size(), scene.title,
               color ? "\033[0m" : "", scene.narration);
    const std::int64_t began_ms = pair.now_unix_ms();
    scene.play(pair);
    pair.run_for(scene_length);
    pair.expect_group_on(scene.group_on);
    if (const auto failure = pair.failure()) {
      static_cast<void>(std::fflush(stdout));
      std::print(stderr, "Error: {}.\nThis is a bug in Duet or its simulator; please report it.\n", *failure);
      return 1;
    }
    const ClusterView view = pair.view(scene.observer);
    StatusModel model = status_model(view, plan_of(view));
    if (index == 0) {  // the long status introduces the resources
      cli::StatusOptions options;
      options.color = color;
      print_screen(view, "duet status", cli::status_text(model, options));
    } else {
      const std::vector<ClusterEvent> events = pair.events(scene.observer);
      date_failures(model, events);
      print_events(view, events, began_ms);
      const cli::OverviewOptions unabridged{.color = color, .columns = 2 * tour_columns};
      print_screen(view, "duet status --compact", cli::overview_text(view, model, events, unabridged));
    }
  }
  std::print("{}", conclusion);
  return 0;
}

}  // namespace
}  // namespace duet::tour

int main(int argc, char** /*argv*/) {
  if (argc == 1) return duet::tour::play_scenes();
  std::print(stderr,
             "duet-tour plays the failures of docs/start/tutorial.md in the simulator. It takes no arguments.\n");
  return 2;
}
