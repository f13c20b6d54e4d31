// SPDX-License-Identifier: Apache-2.0
// Calls of libcmap.
#include "platform/corosync/cmap.hpp"

#include <corosync/cmap.h>

#include <cstdlib>

#include "platform/corosync/cs_error.hpp"

namespace duet::corosync {

namespace {

template <class Number>
std::optional<Number> read_number(cs_error_t (*get)(cmap_handle_t, const char*, Number*), cmap_handle_t map,
                                  const std::string& key) {
  Number value = 0;
  if (get(map, key.c_str(), &value) != CS_OK) return std::nullopt;
  return value;
}

}  // namespace

Result<std::unique_ptr<Cmap>> Cmap::connect(Map map) {
  cmap_handle_t handle = 0;
  const cs_error_t result = cmap_initialize_map(&handle, map == Map::statistics ? CMAP_MAP_STATS : CMAP_MAP_ICMAP);
  DUET_TRY(check(result, "cmap_initialize"));
  return std::unique_ptr<Cmap>{new Cmap{handle}};
}

Cmap::~Cmap() {
  static_cast<void>(cmap_finalize(handle_));
}

std::optional<std::string> Cmap::text(const std::string& key) const {
  char* value = nullptr;
  if (cmap_get_string(handle_, key.c_str(), &value) != CS_OK || value == nullptr) return std::nullopt;
  std::string copy{value};
  std::free(value);  // NOLINT: allocated by the library with malloc
  return copy;
}

std::optional<std::uint32_t> Cmap::number(const std::string& key) const {
  return read_number(cmap_get_uint32, handle_, key);
}

std::optional<std::uint8_t> Cmap::byte(const std::string& key) const {
  return read_number(cmap_get_uint8, handle_, key);
}

std::optional<std::uint16_t> Cmap::short_number(const std::string& key) const {
  return read_number(cmap_get_uint16, handle_, key);
}

std::optional<std::uint64_t> Cmap::long_number(const std::string& key) const {
  return read_number(cmap_get_uint64, handle_, key);
}

std::optional<float> Cmap::fraction(const std::string& key) const {
  return read_number(cmap_get_float, handle_, key);
}

}  // namespace duet::corosync
