// SPDX-License-Identifier: Apache-2.0
// See ports.hpp. libvirt formats its XML in one fixed way, so a search for text suffices. A wrong answer can change
// only which node wins a race that the host arbitrates.
#include "platform/virt/ports.hpp"

#include <net/if.h>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <unistd.h>

#include "platform/virt/xml_text.hpp"

namespace duet::virt {

bool all_ports_down(std::string_view xml, const std::function<bool(const std::string&)>& is_down) {
  if (xml.contains("<hostdev ")) return false;
  for (bool any = false;; any = true) {
    std::string_view port = take_between(xml, "<interface ", "</interface>");
    if (port.empty()) return any;
    if (port.contains("<link state='down'")) continue;
    if (!is_down(std::string{take_between(port, "<target dev='", "'")})) return false;
  }
}

bool is_link_down(const std::string& device) {
  ifreq request{};
  if (device.empty() || device.size() >= sizeof request.ifr_name) return false;
  device.copy(request.ifr_name, device.size());
  const int any_socket = ::socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0);  // the helper may use only AF_UNIX
  if (any_socket < 0) return false;
  const bool exists = ::ioctl(any_socket, SIOCGIFFLAGS, &request) == 0;
  ::close(any_socket);
  return exists && (request.ifr_flags & IFF_RUNNING) == 0;
}

}  // namespace duet::virt
