// SPDX-License-Identifier: Apache-2.0
// Writes the structs of core/model/config/config_fields.hpp as JSON. Only for .cpp files that make JSON: the header of
// the library is heavy.
#pragma once

#include <nlohmann/json.hpp>
#include <type_traits>
#include <vector>

#include "cli/formats/config_text.hpp"
#include "cli/words/arguments.hpp"
#include "core/agentapi/secrets.hpp"
#include "core/base/duration_text.hpp"
#include "core/model/config/config_fields.hpp"
#include "core/model/text.hpp"

namespace duet::cli {

class FieldWriter {
 public:
  using Tree = nlohmann::ordered_json;

  /// `config` gives the names of the nodes. Secrets::shown applies only to fields that are meant to hold secrets.
  FieldWriter(const ClusterConfig& config, Secrets secrets) : config_{config}, secrets_{secrets} {}

  /// The keys of `json` come first.
  template <field::Listed Struct>
  [[nodiscard]] Tree object(const Struct& value, Tree json = Tree::object()) const {
    field::for_each<Struct>([&](const auto& of) {
      if constexpr (std::is_same_v<decltype(of.format), field::LaterWord>) {
        if (static_cast<int>(value.*of.member) != 0) json[of.name] = duet::to_string(value.*of.member);
      } else {
        json[of.name] = this->write(of.format, value.*of.member);
      }
    });
    return json;
  }
  [[nodiscard]] static Tree object(const Operation& operation) {
    Tree options = Tree::object();
    for (const auto& [name, value] : operation_options(operation)) options[name] = value;
    return {{"action", operation.action}, {"options", std::move(options)}};
  }
  template <class Struct>
  [[nodiscard]] Tree list(const std::vector<Struct>& values) const {
    Tree json = Tree::array();
    for (const Struct& value : values) json.push_back(object(value));
    return json;
  }
  [[nodiscard]] Tree pairs(const Attributes& values, field::Pairs format = {}) const {
    const bool shown = format.has_secrets && secrets_ == Secrets::shown;
    Tree json = Tree::object();
    for (const auto& [name, value] : values)
      json[name] = !shown && is_secret(name) ? std::string{hidden_secret} : value;
    return json;
  }

 private:
  template <class Format, class Value>
  [[nodiscard]] Tree write([[maybe_unused]] Format format, const Value& value) const {
    if constexpr (std::is_same_v<Format, field::NodeNumber>) {
      return value.get();
    } else if constexpr (std::is_same_v<Format, field::NodeReference>) {
      return config_.node_name(value);
    } else if constexpr (std::is_same_v<Format, field::Agent> || std::is_same_v<Format, field::Points>) {
      return value.text();
    } else if constexpr (std::is_same_v<Format, field::Time>) {
      return format_duration(value);
    } else if constexpr (std::is_same_v<Format, field::Word>) {
      return duet::to_string(value);
    } else if constexpr (std::is_same_v<Format, field::Pairs>) {
      return pairs(value, format);
    } else if constexpr (std::is_same_v<Format, field::List>) {
      return list(value);
    } else {
      return value;
    }
  }

  const ClusterConfig& config_;
  Secrets secrets_;
};

}  // namespace duet::cli
