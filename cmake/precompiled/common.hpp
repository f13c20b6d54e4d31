// SPDX-License-Identifier: Apache-2.0
// Uses the templates that most batches of the quick build need, so that the precompiled header instantiates them once.
// Nothing calls these functions. A template that is missing here costs only compile time.
#pragma once

#include <algorithm>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <thread>
#include <vector>

#include "core/base/bytes.hpp"
#include "core/base/format.hpp"
#include "core/base/limits.hpp"
#include "core/base/result.hpp"
#include "core/base/text.hpp"

namespace duet::precompiled {

template <class T>
void use_value(T& value) {
  T copy{value};
  value = copy;
  T moved{std::move(copy)};
  value = std::move(moved);
}

template <class T>
void use_result(T& value) {
  Result<T> result{std::move(value)};
  result = fail({}, {});
  if (result) value = std::move(*result);
}

template <class T>
void use_vector(T& value) {
  std::vector<T> vector{value};
  vector.push_back(value);
  vector.push_back(T{value});
  use_value(vector);
}

template <class... Types>
void use_values() {
  (static_cast<void>(&use_value<Types>), ...);
}

template <class... Types>
void use_results() {
  (static_cast<void>(&use_result<Types>), ...);
}

template <class... Types>
void use_vectors() {
  (static_cast<void>(&use_vector<Types>), ...);
}

inline Result<void> use_common(const std::string& text, std::string_view view, std::vector<std::string>& list) {
  use_values<std::optional<std::string>, std::set<std::string>, std::map<std::string, std::string>, Result<void>,
             std::function<void()>>();
  use_results<std::string, Bytes>();
  use_vectors<std::string, std::string_view, std::uint8_t, std::uint32_t>();
  std::set<std::string> set{text};
  set.insert(text);
  set.insert("" + text + text + "");
  std::map<std::string, std::string> map{{text, text}};
  map[text] = map[std::string{view.substr(1)}];
  list.emplace_back(view);
  list.append_range(std::vector<std::string>{text});
  if (std::ranges::contains(list, text)) list.clear();
  std::ranges::sort(list);
  if (*std::make_shared<bool>(true) && set.contains(text) && map.contains(text)) return {};
  return fail({}, formatted("{} {} {} {} {} {}", text, view, "", text.size(), 0, join(list, "")));
}

}  // namespace duet::precompiled
