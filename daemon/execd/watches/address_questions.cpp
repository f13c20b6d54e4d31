// SPDX-License-Identifier: Apache-2.0
// See address_questions.hpp.
#include "daemon/execd/watches/address_questions.hpp"

#include <thread>

#include "core/base/escape.hpp"
#include "core/base/limits.hpp"
#include "daemon/execd/readiness/resource_survey.hpp"
#include "platform/loop/worker_pool.hpp"
#include "platform/process/run.hpp"

namespace duet::execd {

namespace {

constexpr Duration question_limit = 2s;  ///< duetd discards a later silence
constexpr std::size_t answer_length = 200;
/// Neighbours ignore an announcement that follows another machine's within a second (locktime), and one may be lost.
constexpr int announcement_rounds = 3;
constexpr Duration announcement_pause = 1s;

}  // namespace

AddressesHeard read_answers(const AskForAddresses& order, std::string_view output) {
  AddressesHeard heard{order.question, {}};
  for (const FloatingAddress& asked : order.addresses) {
    const std::size_t end = output.find('\n');
    const std::string_view line = end == std::string_view::npos ? "" : output.substr(0, end);
    output.remove_prefix(end == std::string_view::npos ? 0 : end + 1);
    const Hearing hearing = line == "silent"                ? Hearing::silent
                            : line.starts_with("answered ") ? Hearing::answered
                                                            : Hearing::unsent;
    const std::string_view detail = line.empty() ? "duet-address-check has failed" : line.substr(line.find(' ') + 1);
    heard.addresses.push_back({asked.resource, hearing, escape_line(detail, answer_length)});
  }
  return heard;
}

void ask_for_addresses(Loop& loop, const AskForAddresses& order,
                       const std::function<void(const AddressesHeard&)>& done) {
  static auto* const worker = new WorkerPool{2, 1};
  ProgramRun run{.command = {address_check_program, "--ask"},
                 .limit = question_limit,
                 .output_max = limits::resources * answer_length};
  for (const FloatingAddress& one : order.addresses) run.command.insert(run.command.end(), {one.address, one.nic});
  const bool taken = worker->run([&loop, order, run, done] {
    units::UnitInspector systemd;
    auto ties = survey_ties(order.units, [&](const std::string& unit) { return systemd.describe(unit); });
    std::string output;
    if (!order.addresses.empty()) {
      if (const auto finished = run_to_end(run)) output = finished->output;
    }
    AddressesHeard heard = read_answers(order, output);
    heard.ties = std::move(ties);
    loop.post([done, heard = std::move(heard)] { done(heard); });
  });
  if (taken) return;
  AddressesHeard heard = read_answers(order, "");
  heard.ties = survey_ties(order.units, [](const std::string&) { return std::optional<units::UnitDescription>{}; });
  done(heard);
}

void announce_addresses(const AnnounceAddresses& order) {
  static auto* const worker = new WorkerPool{4, limits::resources};
  ProgramRun run{.command = {address_check_program}};
  for (const FloatingAddress& one : order.addresses) run.command.push_back("--announce=" + one.address);
  // The program leaves out an address that has left this node meanwhile.
  static_cast<void>(worker->run([run] {
    for (int round = 0; round < announcement_rounds; ++round) {
      if (round > 0) std::this_thread::sleep_for(announcement_pause);
      static_cast<void>(run_to_end(run));
    }
  }));
}

}  // namespace duet::execd
