// SPDX-License-Identifier: Apache-2.0
// Reading of the configuration as JSON; the writer is render/config_json.cpp. Unknown keys are ignored, as all readers
// of our JSON must, unless they look like a misspelling: what may be omitted would otherwise be lost in silence.
#include <fmt/core.h>

#include <algorithm>
#include <charconv>
#include <nlohmann/json.hpp>

#include "cli/commands/arguments.hpp"
#include "cli/shell/config_file.hpp"
#include "cli/shell/json_input.hpp"
#include "core/base/duration_text.hpp"
#include "core/base/escape.hpp"
#include "core/model/similar.hpp"
#include "core/model/text.hpp"

namespace duet::cli {

namespace {

using Json = nlohmann::json;

/// Takes values out of objects. The first thing that is wrong is kept, and from then on everything is empty. A section
/// that is omitted or null is empty, and a number or boolean is taken wherever a string is.
class Reader {
 public:
  using Keys = std::vector<std::string_view>;

  void complain(const std::string& what) {
    if (what_.empty()) what_ = place_ + what;
  }
  [[nodiscard]] const std::string& complaint() const { return what_; }
  [[nodiscard]] const std::vector<std::string>& ignored() const { return ignored_; }

  void check_keys(const Json& object, const Keys& known) {
    if (!object.is_object()) return complain("it must be an object");
    for (const auto& [key, value] : object.items()) {
      if (std::ranges::count(known, key) > 0) continue;
      const std::string what = fmt::format("unknown key '{}'", escape_line(key, 80));
      const std::string meant{duet::nearest(ascii_lower(key), known)};
      if (!meant.empty() && !object.contains(meant)) complain(fmt::format("{}; did you mean '{}'?", what, meant));
      ignored_.push_back(place_ + what + " is ignored");
    }
  }
  /// Reads each object of a list. Complaints name it by its id, else by its position.
  template <class Read>
  void each(const Json& object, const char* key, const Keys& known, Read read) {
    const std::string outer = place_;
    std::size_t position = 0;
    for (const Json& item : list(object, key)) {
      const Json* id = find(item, "id");
      const bool named = id != nullptr && id->is_string();
      place_ = fmt::format("{}{}[{}]: ", outer, key,
                           named ? escape_line(id->get<std::string>(), 80) : std::to_string(position));
      check_keys(item, known);
      read(item);
      ++position;
    }
    place_ = outer;
  }

  /// `usual`: the value of an omitted key; nullptr if it is required.
  std::string text(const Json& object, const char* key, const char* usual = nullptr) {
    const Json* value = find(object, key);
    if (value == nullptr && usual != nullptr) return usual;
    const auto found = value == nullptr ? std::nullopt : scalar(*value);
    if (!found) complain(fmt::format("'{}' {}", key, value == nullptr ? "is missing" : "must be a string"));
    return found.value_or("");
  }
  std::uint32_t number(const Json& object, const char* key) {
    const std::string found = text(object, key);
    std::uint32_t value = 0;
    const auto [end, error] = std::from_chars(found.data(), found.data() + found.size(), value);
    if (error != std::errc{} || end != found.data() + found.size()) {
      complain(fmt::format("'{}' must be a non-negative integer", key));
    }
    return value;
  }
  bool boolean(const Json& object, const char* key, const char* usual) {
    const auto value = parse_bool(text(object, key, usual));
    if (!value) complain(fmt::format("'{}' must be true or false", key));
    return value.value_or(false);
  }
  const Json& section(const Json& object, const char* key) {
    static const Json none = Json::object();
    const Json* value = find(object, key);
    if (value != nullptr && value->is_object()) return *value;
    // Some languages write an empty map as an empty list.
    if (value != nullptr && *value != Json::array()) complain(fmt::format("'{}' must be an object", key));
    return none;
  }
  Attributes attributes(const Json& object, const char* key) {
    Attributes found;
    for (const auto& [name, item] : section(object, key).items()) {
      const auto value = scalar(item);
      if (!value) complain(fmt::format("'{}' of '{}' must be a string, number or boolean", escape_line(name, 80), key));
      if (value) found[name] = *value;
    }
    return found;
  }
  std::vector<std::string> texts(const Json& object, const char* key) {
    std::vector<std::string> found;
    for (const Json& item : list(object, key)) {
      if (!item.is_string()) complain(fmt::format("'{}' must be a list of strings", key));
      if (item.is_string()) found.push_back(item.get<std::string>());
    }
    return found;
  }
  template <class Enum>
  Enum word(const Json& object, const char* key, const char* usual) {
    const std::string found = text(object, key, usual);
    const auto value = enum_from_text<Enum>(found);
    if (!value) complain(fmt::format("'{}' is not a valid value of '{}'", escape_line(found, 80), key));
    return value.value_or(Enum{});
  }
  Score score(const Json& object, const char* usual = nullptr) {
    const std::string found = text(object, "score", usual);
    const auto value = Score::parse(found);
    if (!value) complain(fmt::format("'{}' is not a score", escape_line(found, 80)));
    return value ? *value : Score{};
  }
  /// Absent in what versions without it have written: for ever.
  Duration lifetime(const Json& object) {
    const std::string found = text(object, "lifetime", "0");
    const auto value = parse_duration(found);
    if (!value) complain(fmt::format("'{}' is not a time", escape_line(found, 80)));
    return value.value_or(Duration{0});
  }
  NodeId node(const ClusterConfig& config, const Json& object, const char* key) {
    const std::string found = text(object, key);
    const Node* node = config.node(found);
    if (node == nullptr) complain(fmt::format("'{}' is not a node of this configuration", escape_line(found, 80)));
    return node == nullptr ? NodeId{0} : node->id;
  }
  std::vector<Operation> operations(const Json& object) {
    std::vector<Operation> found;
    each(object, "operations", {"action", "options"}, [&](const Json& item) {
      for (const char* misplaced : {"interval", "timeout", "on-fail"}) {
        if (find(item, misplaced) != nullptr) complain(fmt::format("'{}' belongs into 'options'", misplaced));
      }
      auto operation = to_operation({text(item, "action"), attributes(item, "options")});
      if (!operation) complain(operation.error().what);
      if (operation) found.push_back(std::move(*operation));
    });
    return found;
  }

  static const Json* find(const Json& object, const char* key) {
    if (!object.is_object()) return nullptr;
    const auto found = object.find(key);
    return found == object.end() || found->is_null() ? nullptr : &*found;
  }

 private:
  static std::optional<std::string> scalar(const Json& value) {
    if (value.is_string()) return value.get<std::string>();
    if (value.is_number() || value.is_boolean()) return value.dump();
    return std::nullopt;
  }
  const Json& list(const Json& object, const char* key) {
    static const Json none = Json::array();
    const Json* value = find(object, key);
    if (value != nullptr && value->is_array()) return *value;
    if (value != nullptr && *value != Json::object()) complain(fmt::format("'{}' must be a list", key));
    return none;
  }

  std::string place_;
  std::string what_;
  std::vector<std::string> ignored_;
};

void read_nodes(Reader& reader, const Json& json, const std::vector<Node>& of_cluster, ClusterConfig& config) {
  reader.each(json, "nodes", {"id", "name", "attributes"}, [&](const Json& item) {
    const std::string name = reader.text(item, "name");
    const auto known = std::ranges::find(of_cluster, name, &Node::name);
    const bool by_name = known != of_cluster.end() && Reader::find(item, "id") == nullptr;
    const NodeId id = by_name ? known->id : NodeId{reader.number(item, "id")};
    config.nodes.push_back({id, name, reader.attributes(item, "attributes")});
  });
  for (const Node& node : of_cluster) {
    if (config.node(node.id) == nullptr) config.nodes.push_back(node);
  }
}

void read_objects(Reader& reader, const Json& json, ClusterConfig& config) {
  const Reader::Keys with_agent{"id", "agent", "parameters", "meta", "operations"};
  reader.each(json, "resources", with_agent, [&](const Json& item) {
    Primitive primitive;
    primitive.id = reader.text(item, "id");
    const std::string agent = reader.text(item, "agent");
    auto parsed = AgentRef::parse(agent);
    if (!parsed) reader.complain(fmt::format("'{}' is not a valid agent name", escape_line(agent, 80)));
    if (parsed) primitive.agent = std::move(*parsed);
    primitive.parameters = reader.attributes(item, "parameters");
    primitive.meta = reader.attributes(item, "meta");
    primitive.operations = reader.operations(item);
    config.primitives.push_back(std::move(primitive));
  });
  reader.each(json, "groups", {"id", "members", "meta"}, [&](const Json& item) {
    config.groups.push_back({reader.text(item, "id"), reader.texts(item, "members"), reader.attributes(item, "meta")});
    if (config.groups.back().members.empty()) reader.complain("a group needs 'members'");
  });
  reader.each(json, "devices", with_agent, [&](const Json& item) {
    FenceDevice device;
    device.id = reader.text(item, "id");
    device.agent = reader.text(item, "agent");
    device.parameters = reader.attributes(item, "parameters");
    device.meta = reader.attributes(item, "meta");
    device.operations = reader.operations(item);
    config.devices.push_back(std::move(device));
  });
  reader.each(json, "levels", {"target", "level", "devices"}, [&](const Json& item) {
    config.levels.push_back(
        {reader.node(config, item, "target"), reader.number(item, "level"), reader.texts(item, "devices")});
  });
}

void read_constraints(Reader& reader, const Json& json, ClusterConfig& config) {
  const Json& all = reader.section(json, "constraints");
  reader.check_keys(all, {"location", "order", "colocation"});
  reader.each(all, "location", {"id", "resource", "node", "score", "lifetime"}, [&](const Json& item) {
    config.locations.push_back({reader.text(item, "id"), reader.text(item, "resource"),
                                reader.node(config, item, "node"), reader.score(item), reader.lifetime(item)});
  });
  const Reader::Keys of_order{"id", "first", "then", "first_action", "then_action", "kind", "symmetrical"};
  reader.each(all, "order", of_order, [&](const Json& item) {
    config.orders.push_back({reader.text(item, "id"), reader.text(item, "first"), reader.text(item, "then"),
                             reader.word<OrderAction>(item, "first_action", "start"),
                             reader.word<OrderAction>(item, "then_action", "start"),
                             reader.word<OrderKind>(item, "kind", "Mandatory"),
                             reader.boolean(item, "symmetrical", "true")});
  });
  reader.each(all, "colocation", {"id", "resource", "with", "score"}, [&](const Json& item) {
    config.colocations.push_back({reader.text(item, "id"), reader.text(item, "resource"), reader.text(item, "with"),
                                  reader.score(item, "INFINITY")});
  });
}

void read_alerts(Reader& reader, const Json& json, ClusterConfig& config) {
  reader.each(
      json, "alerts", {"id", "type", "path", "description", "options", "meta", "recipients"}, [&](const Json& item) {
        Alert alert{reader.text(item, "id"), reader.text(item, "path", ""), reader.text(item, "description", ""),
                    reader.attributes(item, "options"), reader.attributes(item, "meta")};
        if (reader.text(item, "type", "agent") != (alert.path.empty() ? "webhook" : "agent")) {
          reader.complain("an alert needs either a 'path' or the 'type' webhook");
        }
        reader.each(item, "recipients", {"id", "value", "description", "options", "meta"}, [&](const Json& part) {
          alert.recipients.push_back({reader.text(part, "id"), reader.text(part, "value"),
                                      reader.text(part, "description", ""), reader.attributes(part, "options"),
                                      reader.attributes(part, "meta")});
        });
        config.alerts.push_back(std::move(alert));
      });
  std::ranges::stable_sort(config.alerts, {}, &Alert::id);
}

}  // namespace

Outcome<ClusterConfig> parse_config_json(std::string_view text, const ConfigContext& context) {
  const auto bad = [](const std::string& what) {
    return failure({.code = Exit::data, .what = what, .fix = "compare it with the output of: duet export"});
  };
  const auto parsed = parse_json_input(text);
  if (!parsed) return tl::unexpected(parsed.error());
  const Json& json = *parsed;
  if (!json.is_object()) return bad("it is not a JSON object");
  Reader reader;
  if (reader.text(json, "schema") != "duet.config/1") return bad("it is not a configuration with schema duet.config/1");
  reader.check_keys(json, {"schema", "name", "nodes", "properties", "resource_defaults", "operation_defaults",
                           "resources", "groups", "devices", "levels", "constraints", "alerts"});
  ClusterConfig config;
  config.name = reader.text(json, "name", "");
  read_nodes(reader, json, context.nodes, config);
  config.properties = reader.attributes(json, "properties");
  config.resource_defaults = reader.attributes(json, "resource_defaults");
  config.operation_defaults = reader.attributes(json, "operation_defaults");
  read_objects(reader, json, config);
  read_constraints(reader, json, config);
  read_alerts(reader, json, config);
  if (!reader.complaint().empty()) return bad(reader.complaint());
  if (context.warn) std::ranges::for_each(reader.ignored(), context.warn);
  return config;
}

}  // namespace duet::cli
