// SPDX-License-Identifier: Apache-2.0
// See address_survey.hpp.
#include "daemon/execd/watches/address_survey.hpp"

#include <algorithm>
#include <ranges>

#include "core/agentapi/address_probes.hpp"
#include "core/agentapi/ocf_agent.hpp"
#include "core/base/escape.hpp"
#include "core/model/config/known_agents.hpp"
#include "daemon/execd/watches/address_questions.hpp"
#include "platform/clock/clock.hpp"
#include "platform/loop/worker_pool.hpp"
#include "platform/net/neighbourhood.hpp"
#include "platform/process/run.hpp"

namespace duet::execd {

namespace {

constexpr Duration survey_interval = 20s;
constexpr Duration survey_in_conflict = 3s;      ///< so that the warning ends soon after the repair
constexpr int announcements_after_conflict = 2;  ///< as after a start in RFC 5227 2.3
constexpr Duration survey_report_delay = 200ms;  ///< gathers the changes of a group

/// The ports of containers come and go, and have only link-local addresses. A bond may answer with that of any member.
std::vector<std::uint64_t> own_hardware() {
  std::vector<std::uint64_t> numbers;
  const auto add = [&](const net::Link* link) {
    if (link == nullptr || !net::can_announce(*link)) return;
    const std::uint64_t number = net::to_number(link->mac);
    if (numbers.size() < AddressReport::hardware_max && !std::ranges::contains(numbers, number))
      numbers.push_back(number);
  };
  const net::Network network = net::read_network().value_or(net::Network{});
  for (const net::Address& held : network.addresses) {
    if (!held.address->is_link_local()) add(network.find_link(held.link_index));
  }
  for (const net::Link& link : network.links) {
    if (link.in_bond) add(&link);
  }
  return numbers;
}

}  // namespace

AddressSurvey::AddressSurvey(Loop& loop, Report report)
    : loop_{loop}, report_{std::move(report)}, next_question_{loop, [this] { ask(); }}, next_report_{loop, [this] {
                                                                                                       publish();
                                                                                                     }} {
  next_question_.arm(Instant{});
}

void AddressSurvey::watch(const WatchResource& request) {
  unwatch(request.resource);
  const AgentTraits& traits = traits_of(request.agent);
  if (request.stopped || traits.kind != AgentKind::address) return;
  Attributes parameters = request.parameters;
  const auto address = net::IpAddress::parse(parameters[traits.parameter]);
  if (!address || !parse_ocf_boolean(parameters["duplicate_check"]).value_or(true)) return;
  running_.emplace(request.resource, address->to_string());
  const Duration refresh =
      1s * parse_ocf_number(parameters["arp_refresh"], arp_refresh_max_s).value_or(usual_arp_refresh_s);
  std::erase_if(refreshes_, [&](const auto& item) {
    return item.first == address->to_string() && item.second.interval != refresh;
  });
  if (refresh > 0s) refreshes_.try_emplace(address->to_string(), refresh, boot_now() + refresh);
  if (refresh > 0s && refresh < survey_interval) next_question_.arm_in(refresh);
  next_report_.arm_in(survey_report_delay);
}

void AddressSurvey::unwatch(const ObjectId& resource) {
  if (running_.erase(resource) > 0) next_report_.arm_in(survey_report_delay);
}

void AddressSurvey::clear() {
  running_.clear();
  next_report_.arm_in(survey_report_delay);
}

void AddressSurvey::ask() {
  static auto* const worker = new WorkerPool{1, 1};
  const std::set<std::string> addresses{std::from_range, std::views::values(running_)};
  std::erase_if(refreshes_, [&](const auto& item) { return !addresses.contains(item.first); });
  next_question_.arm_in(pause(survey_interval));
  if (running_.empty()) {
    rivals_.clear();
    contested_.clear();
    return publish();
  }
  ProgramRun check{.command = {address_check_program}};
  const std::set<std::string> due = take_due_refreshes();
  for (const auto& [resource, address] : running_)
    check.command.push_back((due.contains(address) || contested_.contains(address) ? "--announce=" : "") + address);
  // A later round makes up for one that finds no thread.
  static_cast<void>(worker->run([this, &loop = loop_, check, alive = std::weak_ptr{alive_}] {
    const auto finished = run_to_end(check);
    if (!finished || alive.expired()) return;
    loop.post([this, alive, lines = '\n' + finished->output] {
      if (alive.expired()) return;
      rivals_ = lines;
      note_conflicts();
      publish();
      if (!contested_.empty()) next_question_.arm_in(pause(survey_in_conflict));
    });
  }));
}

Duration AddressSurvey::pause(Duration longest) const {
  for (const auto& [address, refresh] : refreshes_) longest = std::min(longest, refresh.interval);
  return longest;
}

/// Each goes with the question that is nearest to its time.
std::set<std::string> AddressSurvey::take_due_refreshes() {
  std::set<std::string> due;
  const Instant horizon = boot_now() + pause(survey_interval) / 2;
  for (auto& [address, refresh] : refreshes_) {
    if (refresh.due > horizon) continue;
    refresh.due = boot_now() + refresh.interval;
    due.insert(address);
  }
  return due;
}

void AddressSurvey::note_conflicts() {
  std::map<std::string, int> contested;
  for (const auto& [resource, address] : running_) {
    const int left = rivals_.contains('\n' + address + ' ') ? announcements_after_conflict : contested_[address] - 1;
    if (left > 0) contested.emplace(address, left);
  }
  contested_ = std::move(contested);
}

void AddressSurvey::publish() {
  AddressReport report{own_hardware()};
  // Other lines are dropped: the peer that took an address over during the question is no rival when it returns.
  std::string current;
  for (const auto& [resource, address] : running_) {
    const std::size_t found = rivals_.find('\n' + address + ' ');
    if (found == std::string::npos || report.conflicts.size() == AddressReport::conflicts_max) continue;
    const std::string line = rivals_.substr(found + 1, rivals_.find('\n', found + 1) - found - 1);
    report.conflicts.push_back({resource, escape_line(line, ServiceNote::text_length - 3)});  // "..." may follow
    current += '\n' + line;
  }
  rivals_ = std::move(current);
  report_(report);
}

}  // namespace duet::execd
