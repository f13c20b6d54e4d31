// SPDX-License-Identifier: Apache-2.0
// See boot.hpp.
#include "daemon/execd/common/boot.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>

#include "core/base/digest.hpp"
#include "core/base/text.hpp"
#include "core/base/uuid.hpp"
#include "platform/process/child.hpp"
#include "platform/process/read_file.hpp"

namespace duet::execd {

Result<BootId> read_boot_id() {
  const auto kernel = read_file("/proc/sys/kernel/random/boot_id", 256);
  const auto machine = read_file("/etc/machine-id", 256);
  const auto init = start_time_of(1);
  if (!kernel) return fail(Errc::backend, kernel.error().what);
  if (!machine) return fail(Errc::backend, machine.error().what);
  if (!init) return fail(Errc::backend, init.error().what);
  return BootId{to_hex(sha256(as_bytes(*kernel + *machine + std::to_string(*init))))};
}

std::string machine_uuid(std::string_view init_environment, std::string_view firmware_uuid) {
  std::string container;
  bool contained = false;
  while (!init_environment.empty()) {
    const std::string_view entry = init_environment.substr(0, init_environment.find('\0'));
    init_environment.remove_prefix(std::min(entry.size() + 1, init_environment.size()));
    contained = contained || entry.starts_with("container=");
    for (const std::string_view name : {"container_uuid=", "LIBVIRT_LXC_UUID="}) {
      if (entry.starts_with(name) && container.empty()) container = ascii_lower(entry.substr(name.size()));
    }
  }
  if (contained) return container;
  return ascii_lower(firmware_uuid.substr(0, firmware_uuid.find_first_of(" \n")));
}

std::string read_machine_uuid() {
  const auto environment = read_file("/proc/1/environ", 64 * 1024);
  const auto firmware = read_file("/sys/class/dmi/id/product_uuid", 256);
  const std::string uuid = machine_uuid(environment ? *environment : "", firmware ? *firmware : "");
  return is_uuid(uuid) ? uuid : std::string{};
}

StartCounter::StartCounter(std::string file, BootId boot) : file_{std::move(file)}, boot_{std::move(boot)} {
  if (access(file_.c_str(), F_OK) != 0) static_cast<void>(write(0));  // next() reports an error that lasts
}

std::uint32_t StartCounter::read() const {
  const auto text = read_file(file_, 256);
  if (!text || !text->starts_with(boot_.get() + ' ')) return 0;
  return leading_number<std::uint32_t>(text->substr(boot_.get().size() + 1)).value_or(0);
}

/// In place, which needs no space. The end of this process cannot tear a write within one page.
Result<void> StartCounter::write(std::uint32_t count) const {
  const std::string text = boot_.get() + ' ' + std::to_string(count) + '\n';
  const UniqueFd file{open(file_.c_str(), O_WRONLY | O_CREAT | O_NOFOLLOW | O_CLOEXEC, 0600)};
  if (file && pwrite(file.get(), text.data(), text.size(), 0) == std::ssize(text)) return {};
  return fail(Errc::storage, file_ + ": " + std::strerror(errno));
}

Result<std::uint32_t> StartCounter::next() {
  const std::uint32_t count = read() + 1;
  DUET_TRY(write(count));
  return count;
}

}  // namespace duet::execd
