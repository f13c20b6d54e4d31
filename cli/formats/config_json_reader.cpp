// SPDX-License-Identifier: Apache-2.0
// Reading of the configuration as JSON; the writer is render/config_json.cpp. Unknown keys are ignored, as all readers
// of our JSON must, unless they look like a misspelling: what may be omitted would otherwise be lost in silence.
#include "cli/formats/config_json_reader.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "cli/formats/config_text.hpp"
#include "cli/formats/json_input.hpp"
#include "cli/words/arguments.hpp"
#include "core/base/duration_text.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/message/secret_use.hpp"
#include "core/model/config/config_fields.hpp"
#include "core/model/similar.hpp"
#include "core/model/text.hpp"

namespace duet::cli {

namespace {

using Json = nlohmann::json;

constexpr std::size_t ignored_keys_max = 20'000;  // each costs a search for a similar key, and a warning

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
      if (std::ranges::contains(known, key)) continue;
      if (ignored_.size() == ignored_keys_max)
        return complain(formatted("more than {} keys are unknown", ignored_keys_max));
      const std::string what = formatted("unknown key '{}'", escape_line(key, 80));
      const std::string meant{duet::nearest(ascii_lower(key.substr(0, 80)), known)};
      if (!meant.empty() && !object.contains(meant)) complain(formatted("{}; did you mean '{}'?", what, meant));
      ignored_.push_back(place_ + what + " is ignored");
    }
  }
  /// Reads each object of a list. Complaints name it by its id, else by its position.
  template <class Read>
  void each(const Json& object, const char* key, const Keys& known, Read read) {
    const std::string outer = place_;
    std::size_t position = 0;
    for (const Json& item : list(object, key)) {
      if (!what_.empty()) break;
      const Json* id = find(item, "id");
      const bool named = id != nullptr && id->is_string();
      place_ = formatted("{}{}[{}]: ", outer, key,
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
    if (!found) complain(formatted("'{}' {}", key, value == nullptr ? "is missing" : "must be a string"));
    return found.value_or("");
  }
  std::uint32_t number(const Json& object, const char* key) {
    const auto value = parse_number<std::uint32_t>(text(object, key));
    if (!value) complain(formatted("'{}' must be a non-negative integer", key));
    return value.value_or(0);
  }
  bool boolean(const Json& object, const char* key, const char* usual) {
    const auto value = parse_bool(text(object, key, usual));
    if (!value) complain(formatted("'{}' must be true or false", key));
    return value.value_or(false);
  }
  const Json& section(const Json& object, const char* key) {
    static const Json none = Json::object();
    const Json* value = find(object, key);
    if (value != nullptr && value->is_object()) return *value;
    // Some languages write an empty map as an empty list.
    if (value != nullptr && *value != Json::array()) complain(formatted("'{}' must be an object", key));
    return none;
  }
  Attributes attributes(const Json& object, const char* key) {
    Attributes found;
    for (const auto& [name, item] : section(object, key).items()) {
      const auto value = scalar(item);
      if (!value) complain(formatted("'{}' of '{}' must be a string, number or boolean", escape_line(name, 80), key));
      if (value) found[name] = *value;
    }
    return found;
  }
  std::vector<std::string> texts(const Json& object, const char* key) {
    std::vector<std::string> found;
    for (const Json& item : list(object, key)) {
      if (!item.is_string()) complain(formatted("'{}' must be a list of strings", key));
      if (item.is_string()) found.push_back(item.get<std::string>());
    }
    return found;
  }
  template <class Enum>
  Enum word(const Json& object, const char* key, const char* usual) {
    const std::string found = text(object, key, usual);
    const auto value = enum_from_text<Enum>(found);
    if (!value) complain(formatted("'{}' is not a valid value of '{}'", escape_line(found, 80), key));
    return value.value_or(Enum{});
  }
  Score score(const Json& object, const char* key, const char* usual) {
    const std::string found = text(object, key, usual);
    const auto value = Score::parse(found);
    if (!value) complain(formatted("'{}' is not a score", escape_line(found, 80)));
    return value ? *value : Score{};
  }
  AgentRef agent(const Json& object, const char* key) {
    const std::string found = text(object, key);
    auto value = AgentRef::parse(found);
    if (!value) complain(formatted("'{}' is not a valid agent name", escape_line(found, 80)));
    return value.value_or(AgentRef{});
  }
  Duration time(const Json& object, const char* key, const char* usual) {
    const std::string found = text(object, key, usual);
    const auto value = parse_duration(found);
    if (!value) complain(formatted("'{}' is not a time", escape_line(found, 80)));
    return value.value_or(Duration{0});
  }
  NodeId node(const ClusterConfig& config, const Json& object, const char* key) {
    const std::string found = text(object, key);
    const Node* node = config.node(found);
    if (node == nullptr) complain(formatted("'{}' is not a node of this configuration", escape_line(found, 80)));
    return node == nullptr ? NodeId{0} : node->id;
  }
  std::vector<Operation> operations(const Json& object) {
    std::vector<Operation> found;
    each(object, "operations", {"action", "options"}, [&](const Json& item) {
      for (const char* misplaced : {"interval", "timeout", "on-fail"}) {
        if (find(item, misplaced) != nullptr) complain(formatted("'{}' belongs into 'options'", misplaced));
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
    if (value != nullptr && *value != Json::object()) complain(formatted("'{}' must be a list", key));
    return none;
  }

  std::string place_;
  std::string what_;
  std::vector<std::string> ignored_;
};

/// Reads the structs of core/model/config/config_fields.hpp. The nodes of `config` must have been read first.
class FieldReader {
 public:
  FieldReader(Reader& reader, const ClusterConfig& config) : reader_{reader}, config_{config} {}

  template <field::Listed Struct>
  static Reader::Keys keys() {
    Reader::Keys all;
    field::for_each<Struct>([&](const auto& of) { all.emplace_back(of.name); });
    return all;
  }
  template <field::Listed Struct>
  Struct object(const Json& json) {
    Struct value{};
    field::for_each<Struct>([&](const auto& of) { this->read(json, of, value.*of.member); });
    return value;
  }
  template <field::Listed Struct>
  void list(const Json& json, const char* key, std::vector<Struct>& out) {
    reader_.each(json, key, keys<Struct>(), [&](const Json& item) { out.push_back(object<Struct>(item)); });
  }

 private:
  void list(const Json& json, const char* /*key*/, std::vector<Operation>& out) { out = reader_.operations(json); }

  template <class Field, class Value>
  void read(const Json& json, const Field& of, Value& out) {
    using Format = decltype(Field::format);
    if constexpr (std::is_same_v<Format, field::NodeNumber> || std::is_same_v<Format, field::Number>) {
      out = Value{reader_.number(json, of.name)};
    } else if constexpr (std::is_same_v<Format, field::NodeReference>) {
      out = reader_.node(config_, json, of.name);
    } else if constexpr (std::is_same_v<Format, field::Agent>) {
      out = reader_.agent(json, of.name);
    } else if constexpr (std::is_same_v<Format, field::Points>) {
      out = reader_.score(json, of.name, of.omitted);
    } else if constexpr (std::is_same_v<Format, field::Time>) {
      out = reader_.time(json, of.name, of.omitted);
    } else if constexpr (std::is_same_v<Format, field::Word> || std::is_same_v<Format, field::LaterWord>) {
      out = reader_.word<Value>(json, of.name, of.omitted);
    } else if constexpr (std::is_same_v<Format, field::Flag>) {
      out = reader_.boolean(json, of.name, of.omitted);
    } else if constexpr (std::is_same_v<Format, field::Ids>) {
      out = reader_.texts(json, of.name);
    } else if constexpr (std::is_same_v<Format, field::Pairs>) {
      out = reader_.attributes(json, of.name);
    } else if constexpr (std::is_same_v<Format, field::List>) {
      list(json, of.name, out);
    } else {
      out = reader_.text(json, of.name, of.omitted);
    }
  }

  Reader& reader_;
  const ClusterConfig& config_;
};

void read_nodes(Reader& reader, const Json& json, const std::vector<Node>& of_cluster, ClusterConfig& config) {
  reader.each(json, "nodes", FieldReader::keys<Node>(), [&](Json item) {
    const auto known = std::ranges::find(of_cluster, reader.text(item, "name"), &Node::name);
    if (known != of_cluster.end() && Reader::find(item, "id") == nullptr) item["id"] = known->id.get();
    config.nodes.push_back(FieldReader{reader, config}.object<Node>(item));
  });
  for (const Node& node : of_cluster) {
    if (config.node(node.id) == nullptr) config.nodes.push_back(node);
  }
}

void read_objects(Reader& reader, const Json& json, ClusterConfig& config) {
  FieldReader fields{reader, config};
  fields.list(json, "resources", config.primitives);
  reader.each(json, "groups", FieldReader::keys<Group>(), [&](const Json& item) {
    config.groups.push_back(fields.object<Group>(item));
    if (config.groups.back().members.empty()) reader.complain("a group needs 'members'");
  });
  fields.list(json, "clones", config.clones);
  fields.list(json, "devices", config.devices);
  fields.list(json, "levels", config.levels);
}

void read_constraints(Reader& reader, const Json& json, ClusterConfig& config) {
  const Json& all = reader.section(json, "constraints");
  reader.check_keys(all, {"location", "order", "colocation", "rule"});
  FieldReader fields{reader, config};
  fields.list(all, "location", config.locations);
  fields.list(all, "order", config.orders);
  fields.list(all, "colocation", config.colocations);
  fields.list(all, "rule", config.rules);
}

void read_alerts(Reader& reader, const Json& json, ClusterConfig& config) {
  Reader::Keys keys = FieldReader::keys<Alert>();
  keys.emplace_back("type");
  reader.each(json, "alerts", keys, [&](const Json& item) {
    config.alerts.push_back(FieldReader{reader, config}.object<Alert>(item));
    if (reader.text(item, "type", "agent") != (config.alerts.back().path.empty() ? "webhook" : "agent")) {
      reader.complain("an alert needs either a 'path' or the 'type' webhook");
    }
  });
  std::ranges::stable_sort(config.alerts, {}, &Alert::id);
}

/// A secret that the administrator has written in place of the mask counts instead of its reference.
void read_secret_references(Reader& reader, const Json& json, ClusterConfig& config) {
  const Attributes references = reader.attributes(json, "secret_references");
  if (references.empty()) return;
  const auto values = parameters_by_place(config);
  for (const auto& [place, reference] : references) {
    if (!is_secret_reference(reference)) {
      return reader.complain(formatted("'{}' of 'secret_references' is not a reference", escape_line(place, 200)));
    }
    const auto value = values.find(place);
    if (value != values.end() && *value->second == hidden_secret) *value->second = reference;
  }
}

}  // namespace

Outcome<ClusterConfig> parse_config_json(std::string_view text, const ConfigContext& context) {
  const auto bad = [](const std::string& what) {
    return failure({.code = Exit::data, .what = what, .fix = "compare it with the output of: duet export"});
  };
  const Json json = DUET_TRY(parse_json_input(text));
  if (!json.is_object()) return bad("it is not a JSON object");
  Reader reader;
  const std::string schema = reader.text(json, "schema");
  if (schema != "duet.config/1" && schema != "duet.config/2")
    return bad("it is not a configuration with schema duet.config/1 or /2");
  reader.check_keys(
      json, {"schema", "name", "nodes", "properties", "resource_defaults", "operation_defaults", "resources", "groups",
             "devices", "levels", "constraints", "alerts", "clones", "secret_references"});
  ClusterConfig config;
  config.name = reader.text(json, "name", "");
  read_nodes(reader, json, context.nodes, config);
  config.properties = reader.attributes(json, "properties");
  config.resource_defaults = reader.attributes(json, "resource_defaults");
  config.operation_defaults = reader.attributes(json, "operation_defaults");
  read_objects(reader, json, config);
  read_constraints(reader, json, config);
  read_alerts(reader, json, config);
  read_secret_references(reader, json, config);
  if (!reader.complaint().empty()) return bad(reader.complaint());
  if (context.warn) std::ranges::for_each(reader.ignored(), context.warn);
  return config;
}

}  // namespace duet::cli
