// SPDX-License-Identifier: Apache-2.0
// A datagram to the port "discard", then a look into the kernel's table.
#include "daemon/admind/facts/neighbours.hpp"

#include <sys/socket.h>

#include <algorithm>
#include <cerrno>
#include <span>
#include <sstream>
#include <thread>

#include "platform/loop/unique_fd.hpp"
#include "platform/net/ip_address.hpp"
#include "platform/process/read_file.hpp"

namespace duet::admind {
namespace {

constexpr std::uint16_t discard_port = 9;
constexpr int looks = 10;  // 100 ms apart; the kernel asks three times, a second apart, and neighbours answer in 1 ms
/// Each question takes a descriptor and an entry in the kernel's table. By default there are 1,024 of each.
constexpr std::size_t asked_at_once = 256;

struct Question {
  std::string address;
  UniqueFd socket;
  bool spoken = false;
  std::string hardware;
};

Question ask(const std::string& address) {
  Question question{address, UniqueFd{}, false, {}};
  const auto ip = net::parse_address(address);
  if (!ip || ip->family() != net::Family::ipv4) return question;
  const net::SocketAddress to = net::socket_address(*ip, discard_port);
  question.socket = UniqueFd{socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0)};
  const int fd = question.socket.get();
  if (!question.socket || connect(fd, to.get(), to.length) != 0) return question;
  static_cast<void>(send(fd, "", 1, 0));
  return question;
}

/// Nobody listens at that port of a machine that is there: its kernel says so.
bool refused(const Question& question) {
  char byte = 0;
  return question.socket && recv(question.socket.get(), &byte, 1, 0) < 0 && errno == ECONNREFUSED;
}

Neighbours read_neighbours() {
  return parse_neighbours(read_file("/proc/self/net/arp").value_or(""));
}

void add_occupied(std::span<const std::string> addresses, std::vector<OccupiedAddress>& found) {
  const Neighbours before = read_neighbours();
  std::vector<Question> questions;
  for (const std::string& address : addresses) questions.push_back(ask(address));
  for (int look = 0; look < looks && !questions.empty(); ++look) {
    std::this_thread::sleep_for(std::chrono::milliseconds{100});
    const Neighbours after = read_neighbours();
    for (Question& question : questions) {
      question.spoken = question.spoken || refused(question);
      question.hardware = answers_now(before, after, question.address, question.spoken);
      if (!question.hardware.empty()) found.push_back({question.address, question.hardware});
    }
    std::erase_if(questions, [](const Question& question) { return !question.hardware.empty(); });
  }
}

}  // namespace

Neighbours parse_neighbours(std::string_view table) {
  Neighbours found;
  std::istringstream lines{std::string{table}};
  std::string line;
  while (std::getline(lines, line)) {
    std::istringstream words{line};
    std::string ip;
    std::string type;
    std::string flags;
    std::string hardware;
    words >> ip >> type >> flags >> hardware;
    if (flags.starts_with("0x") && flags != "0x0" && hardware != "00:00:00:00:00:00") found.emplace(ip, hardware);
  }
  return found;
}

std::string answers_now(const Neighbours& before, const Neighbours& after, const std::string& address, bool spoken) {
  return after.contains(address) && (spoken || !before.contains(address)) ? after.at(address) : "";
}

std::vector<OccupiedAddress> find_occupied(const std::vector<std::string>& addresses) {
  std::vector<OccupiedAddress> found;
  for (std::size_t done = 0; done < addresses.size(); done += asked_at_once)
    add_occupied(std::span{addresses}.subspan(done, std::min(asked_at_once, addresses.size() - done)), found);
  return found;
}

}  // namespace duet::admind
