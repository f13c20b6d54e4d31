// SPDX-License-Identifier: Apache-2.0
// See address_questions.hpp.
#include "daemon/execd/watches/address_questions.hpp"

#include <cstdlib>
#include <ranges>
#include <thread>

#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/limits.hpp"
#include "daemon/execd/readiness/resource_survey.hpp"
#include "platform/loop/worker_pool.hpp"
#include "platform/process/run.hpp"

namespace duet::execd {

namespace {

constexpr Duration question_limit = 2s;  ///< duetd discards a later silence
constexpr std::size_t answer_length = 250;
/// Neighbours ignore an announcement that follows another machine's within a second (locktime), and one may be lost.
constexpr int announcement_rounds = 3;
constexpr Duration announcement_pause = 1s;

/// Removes the first word from the text.
std::string_view take_word(std::string_view& text) {
  const std::string_view word = text.substr(0, text.find(' '));
  text.remove_prefix(std::min(word.size() + 1, text.size()));
  return word;
}

AddressHeard read_answer(const ObjectId& resource, std::string_view line) {
  AddressHeard heard{resource, Hearing::unsent, "duet-address-check has failed"};
  const std::string_view word = take_word(line);
  if (word.empty()) return heard;
  if (word == "silent") heard.hearing = Hearing::silent;
  if (word == "no-interface") heard.link = InterfaceFault::no_interface;
  if (word == "no-carrier") heard.link = InterfaceFault::no_carrier;
  if (word == "answered") {
    heard.hearing = Hearing::answered;
    for (const auto number : std::views::split(take_word(line), ',') | std::views::take(AddressHeard::machines_max))
      heard.machines.push_back(std::strtoull(std::string{std::string_view{number}}.c_str(), nullptr, 16));
  }
  heard.detail = escape_line(line, answer_length);
  return heard;
}

}  // namespace

AddressesHeard read_answers(const AskForAddresses& order, std::string_view output) {
  AddressesHeard heard{order.question, {}};
  for (const FloatingAddress& asked : order.addresses) {
    const std::size_t end = output.find('\n');
    const std::string_view line = end == std::string_view::npos ? "" : output.substr(0, end);
    output.remove_prefix(end == std::string_view::npos ? 0 : end + 1);
    heard.addresses.push_back(read_answer(asked.resource, line));
  }
  return heard;
}

void ask_for_addresses(Loop& loop, const AskForAddresses& order,
                       const std::function<void(const AddressesHeard&)>& done) {
  static auto* const worker = new WorkerPool{4, 1};
  ProgramRun run{.command = {address_check_program, "--ask"},
                 .limit = question_limit,
                 .output_max = limits::resources * answer_length};
  if (order.of_neighbours) {
    run.command = {address_check_program, "--neighbours", ""};
    for (const std::uint64_t number : order.peer_hardware) run.command.back() += formatted("{:x} ", number);
  }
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
