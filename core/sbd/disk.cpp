// SPDX-License-Identifier: Apache-2.0
// Format 2.1 of sbd: the header in sector 0 with big-endian numbers, then two sectors for each slot, name and message.
#include "core/sbd/disk.hpp"

#include <algorithm>

#include "core/base/format.hpp"
#include "core/base/text.hpp"

namespace duet::sbd {

namespace {

constexpr std::size_t smallest_sector = 512;
constexpr std::size_t slot_name_length = 63;
constexpr std::uint32_t longest_timeout_s = 24 * 3600;  // so that no sum of timeouts overflows

// Offsets in the header.
constexpr std::size_t version_at = 8;
constexpr std::size_t slot_count_at = 9;
constexpr std::size_t sector_size_at = 12;
constexpr std::size_t watchdog_at = 16;
constexpr std::size_t loop_at = 24;
constexpr std::size_t msgwait_at = 28;
constexpr std::size_t minor_version_at = 32;
constexpr std::size_t uuid_at = 33;

std::uint8_t byte_at(std::string_view bytes, std::size_t at) {
  return static_cast<std::uint8_t>(bytes[at]);
}

std::uint32_t number_at(std::string_view bytes, std::size_t at) {
  std::uint32_t number = 0;
  for (std::size_t i = 0; i < 4; ++i) number = (number << 8U) | byte_at(bytes, at + i);
  return number;
}

std::string uuid_of(std::string_view bytes) {
  std::string text;
  for (std::size_t i = 0; i < 16; ++i) {
    text += formatted("{}{:02x}", i == 4 || i == 6 || i == 8 || i == 10 ? "-" : "", byte_at(bytes, uuid_at + i));
  }
  return text;
}

}  // namespace

const Slot* DiskContent::slot_of(std::string_view name) const {
  const auto found =
      std::ranges::find_if(slots, [&](const Slot& slot) { return !name.empty() && same_word(slot.name, name); });
  return found == slots.end() ? nullptr : &*found;
}

bool has_header(std::string_view bytes) {
  return bytes.size() >= smallest_sector && bytes.starts_with("SBD_SBD_");
}

Result<DiskContent> parse_disk(std::string_view bytes) {
  if (!has_header(bytes)) return fail(Errc::malformed, "is not initialised for sbd");
  if (byte_at(bytes, version_at) != 2 || byte_at(bytes, minor_version_at) == 0) {
    return fail(Errc::malformed, "has an sbd header of another version than 2.1");
  }
  DiskContent content{uuid_of(bytes), number_at(bytes, watchdog_at), number_at(bytes, loop_at),
                      number_at(bytes, msgwait_at)};
  const std::size_t sector = number_at(bytes, sector_size_at);
  if (sector < smallest_sector || content.watchdog_s == 0 ||
      std::max({content.watchdog_s, content.loop_s, content.msgwait_s}) > longest_timeout_s) {
    return fail(Errc::malformed, "has an invalid sbd header");
  }
  for (std::size_t i = 0; i < byte_at(bytes, slot_count_at) && (2 * i + 3) * sector <= bytes.size(); ++i) {
    const std::size_t at = (2 * i + 1) * sector;
    const std::string_view name = bytes.substr(at + 1, byte_at(bytes, at) != 0 ? slot_name_length : 0);
    const auto message = static_cast<Message>(byte_at(bytes, at + sector));
    content.slots.push_back({std::string{name.substr(0, name.find('\0'))}, std::min(message, Message::unknown)});
  }
  return content;
}

}  // namespace duet::sbd
