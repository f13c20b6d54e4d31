// SPDX-License-Identifier: Apache-2.0
// duet-address-check [--announce=]ADDRESS...: prints a line for each other machine that answers for one of these
// addresses of this node, and announces the marked ones for which none does. It is a separate program, so that no root
// daemon reads from the network.
// duet-address-check --ask [ADDRESS NIC]...: prints whether a machine answers for each address that this node lacks.
// duet-address-check --neighbours PEER [ADDRESS NIC]...: prints whether anybody else answers on those interfaces.
#include <grp.h>
#include <linux/capability.h>
#include <pwd.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <sysexits.h>
#include <unistd.h>

#include <array>
#include <cstdio>
#include <span>

#include "agents/ipaddr2/address_question.hpp"
#include "core/base/format.hpp"
#include "platform/net/rivals.hpp"

namespace {

bool keep_only_raw_sockets() {
  const passwd* user = getpwnam("duet-check");
  if (user == nullptr) user = getpwnam("nobody");  // where no package has created the user
  if (user == nullptr || user->pw_uid == 0 || prctl(PR_SET_KEEPCAPS, 1, 0, 0, 0) != 0) return false;
  if (setgroups(0, nullptr) != 0 || setgid(user->pw_gid) != 0 || setuid(user->pw_uid) != 0) return false;
  __user_cap_header_struct header{_LINUX_CAPABILITY_VERSION_3, 0};
  std::array<__user_cap_data_struct, 2> sets{};
  sets[0].effective = sets[0].permitted = 1U << CAP_NET_RAW;
  return syscall(SYS_capset, &header, sets.data()) == 0 && prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) == 0;
}

int give_up(const std::string& why, int code) {
  static_cast<void>(std::fputs(duet::formatted("duet-address-check: {}\n", why).c_str(), stderr));
  return code;
}

/// With `peer`, it asks for the neighbours.
int ask(std::span<char*> words, const char* peer) {
  if (words.size() % 2 != 0) return give_up("usage: duet-address-check --ask [ADDRESS NIC]...", EX_USAGE);
  std::vector<duet::ipaddr2::AddressQuestion> questions;
  for (std::size_t i = 0; i < words.size(); i += 2) questions.push_back({words[i], words[i + 1]});
  if (!keep_only_raw_sockets()) return give_up("it must be started as root", EX_NOPERM);
  const auto network = duet::net::read_network();
  if (!network) return give_up(network.error().what, EX_OSERR);
  const auto lines = peer == nullptr ? duet::ipaddr2::answer_lines(*network, questions)
                                     : duet::ipaddr2::neighbour_lines(*network, questions, duet::net::macs_in(peer));
  for (const std::string& line : lines) static_cast<void>(std::fputs(duet::formatted("{}\n", line).c_str(), stdout));
  return 0;
}

}  // namespace

int main(int argc, char** argv) {
  using namespace duet::net;
  if (argc < 2) return give_up("usage: duet-address-check [--announce=]ADDRESS...", EX_USAGE);
  if (std::string_view{argv[1]} == "--ask") return ask({argv + 2, argv + argc}, nullptr);
  if (std::string_view{argv[1]} == "--neighbours" && argc > 2) return ask({argv + 3, argv + argc}, argv[2]);
  std::set<IpAddress> addresses;
  std::set<IpAddress> to_announce;
  for (const std::string_view word : std::span{argv + 1, argv + argc}) {
    constexpr std::string_view mark = "--announce=";
    const auto address = IpAddress::parse(word.substr(word.starts_with(mark) ? mark.size() : 0));
    if (!address) return give_up(address.error().what, EX_USAGE);
    addresses.insert(*address);
    if (word.starts_with(mark)) to_announce.insert(*address);
  }
  if (!keep_only_raw_sockets()) return give_up("it must be started as root", EX_NOPERM);
  const auto network = read_network();
  if (!network) return give_up(network.error().what, EX_OSERR);
  Neighbourhood neighbours;
  for (const Rival& rival : find_rivals(neighbours, *network, addresses)) {
    static_cast<void>(std::fputs(
        duet::formatted("{} is also in use by {} on {}\n", rival.address.to_string(), to_string(rival.mac), rival.link)
            .c_str(),
        stdout));
    to_announce.erase(rival.address);
  }
  // Read again, because an address may have moved during the question.
  for (const auto& [link, address] : held_addresses(read_network().value_or(Network{}), to_announce))
    static_cast<void>(neighbours.announce(link, address));
  return 0;
}
