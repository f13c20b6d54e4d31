// SPDX-License-Identifier: Apache-2.0
// See cib_xml.hpp. Names, order and forms as in the schema pacemaker-3.9; ids as pcs makes them.
#include "cli/formats/cib/cib_xml.hpp"

#include <algorithm>
#include <set>

#include "cli/formats/cib/live_status.hpp"
#include "cli/formats/cib/xml_writer.hpp"
#include "cli/formats/config_text.hpp"
#include "cli/words/arguments.hpp"
#include "core/agentapi/secrets.hpp"
#include "core/base/digest.hpp"
#include "core/base/duration_text.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/model/config/alerts.hpp"
#include "core/model/config/members.hpp"
#include "core/model/config/rule.hpp"
#include "core/model/text.hpp"
#include "status/time_text.hpp"

namespace duet::cli {

namespace {

class CibWriter {
 public:
  CibWriter(const ClusterView& view, std::string_view scope, Secrets secrets)
      : config_{view.effective}, scope_{scope}, secrets_{secrets}, position_{view.committed.position} {}

  void configuration() {
    const bool whole = scope_.empty() || scope_ == "configuration";
    if (whole) out_.open("configuration");
    // Without <cib> around it, this tells cib-push of which commit the file is a copy.
    if (scope_ == "configuration") out_.comment(formatted("duet commit {} {}", position_.epoch, position_.index));
    const std::array<std::pair<std::string_view, void (CibWriter::*)()>, 7> parts{
        {{"crm_config", &CibWriter::properties},
         {"nodes", &CibWriter::nodes},
         {"resources", &CibWriter::resources},
         {"constraints", &CibWriter::constraints},
         {"fencing-topology", &CibWriter::levels},
         {"op_defaults", &CibWriter::operation_defaults},
         {"rsc_defaults", &CibWriter::resource_defaults}}};
    for (const auto& [name, part] : parts) {
      if (!whole && name != scope_) continue;
      out_.open(name);
      (this->*part)();
      out_.close();
    }
    if (whole ? !config_.alerts.empty() : scope_ == "alerts") alerts();
    if (whole) out_.close();
  }

  [[nodiscard]] XmlWriter& out() { return out_; }

 private:
  /// <meta_attributes id="VIP-meta_attributes"> with an nvpair for each; nothing if there is none.
  void set(std::string_view element, const std::string& id, const Attributes& values) {
    if (values.empty()) return;
    out_.open(element, {{"id", id}});
    for (const auto& [name, value] : values) {
      out_.leaf("nvpair",
                {{"id", formatted("{}-{}", id, name)},
                 {"name", name},
                 {"value", secrets_ == Secrets::hidden && is_secret(name) ? std::string{hidden_secret} : value}});
    }
    out_.close();
  }

  void properties() { set("cluster_property_set", "cib-bootstrap-options", config_.properties); }
  void operation_defaults() { set("meta_attributes", "op_defaults-meta_attributes", config_.operation_defaults); }
  void resource_defaults() { set("meta_attributes", "rsc_defaults-meta_attributes", config_.resource_defaults); }

  void nodes() {
    for (const Node& node : config_.nodes) {
      const std::string id = std::to_string(node.id.get());
      out_.open("node", {{"id", id}, {"uname", node.name}});
      set("instance_attributes", "nodes-" + id, node.attributes);
      out_.close();
    }
  }

  void operations(const ObjectId& id, const std::vector<Operation>& operations) {
    if (operations.empty()) return;
    out_.open("operations");
    for (const Operation& operation : operations) {
      const auto options =
          operation_options(operation);  // the first is the interval; the attributes refer to the names
      const std::string key = formatted("{}-{}-interval-{}", id, operation.action, options.front().second);
      XmlAttributes attributes{{"id", key}, {"name", operation.action}};
      Attributes instance;
      for (const auto& [name, value] : options) {
        if (name.starts_with("OCF_")) {
          instance.emplace(name, value);
        } else {
          attributes.emplace_back(name, value);
        }
      }
      if (instance.empty()) {
        out_.leaf("op", attributes);
        continue;
      }
      out_.open("op", attributes);
      set("instance_attributes", key + "-instance_attributes", instance);
      out_.close();
    }
    out_.close();
  }

  void primitive(const ObjectId& id, const AgentRef& agent, const Attributes& parameters,
                 const std::vector<Operation>& listed, const Attributes& meta) {
    XmlAttributes attributes{{"id", id}, {"class", agent.standard}};
    if (!agent.provider.empty()) attributes.emplace_back("provider", agent.provider);
    attributes.emplace_back("type", agent.type);
    out_.open("primitive", attributes);
    set("meta_attributes", id + "-meta_attributes", meta);
    set("instance_attributes", id + "-instance_attributes", parameters);
    operations(id, listed);
    out_.close();
  }

  void primitive(const Primitive& item) { primitive(item.id, item.agent, item.parameters, item.operations, item.meta); }

  void resource(const ObjectId& id) {
    if (const Primitive* item = config_.primitive(id)) return primitive(*item);
    const Clone* clone = config_.clone(id);
    out_.open(clone != nullptr ? "clone" : "group", {{"id", id}});
    set("meta_attributes", id + "-meta_attributes", clone != nullptr ? clone->meta : config_.group(id)->meta);
    for (const ObjectId& child : clone != nullptr ? std::vector{clone->child} : config_.group(id)->members)
      resource(child);
    out_.close();
  }

  static XmlAttributes with_role(XmlAttributes attributes, const char* name, ResourceRole role) {
    if (role != ResourceRole::started) attributes.emplace_back(name, to_string(role));
    return attributes;
  }

  /// `attributes` begin with the id.
  void rule(const Rule& whole, XmlAttributes attributes) {
    const std::string id = attributes.front().second;
    if (!whole.parts.empty()) attributes.emplace_back("boolean-op", to_string(whole.kind));
    out_.open("rule", attributes);
    std::size_t count = 0;
    for (const Rule& part : whole.parts.empty() ? std::vector{whole} : whole.parts) {
      XmlAttributes own{{"id", formatted("{}-{}", id, ++count)}};
      if (!part.parts.empty()) {
        own.emplace_back("score", "0");
        rule(part, std::move(own));
        continue;
      }
      own.insert(own.end(), {{"attribute", part.attribute}, {"operation", std::string{to_string(part.kind)}}});
      if (part.kind >= Rule::Kind::eq) own.emplace_back("value", part.value);
      if (!part.type.empty()) own.emplace_back("type", part.type);
      out_.leaf("expression", own);
    }
    out_.close();
  }

  void location_rule(const LocationRule& item) {
    const auto parsed = parse_rule(item.expression);
    if (!parsed) return;
    out_.open("rsc_location", {{"id", item.id}, {"rsc", item.resource}});
    const bool by_attribute = !item.score_attribute.empty();
    rule(*parsed, with_role({{"id", item.id + "-rule"},
                             {by_attribute ? "score-attribute" : "score",
                              by_attribute ? item.score_attribute : item.score.text()}},
                            "role", item.role));
    out_.close();
  }

  void resources() {
    std::set<ObjectId> written;
    for (const Primitive& item : config_.primitives) {
      const ObjectId id = outermost(config_, item.id);
      if (written.insert(id).second) resource(id);  // where its first member stands
    }
    for (const FenceDevice& device : config_.devices) {
      primitive(device.id, {"stonith", "", device.agent}, device.parameters, device.operations, device.meta);
    }
  }

  void constraints() {
    for (const LocationConstraint& location : config_.locations) {
      if (location.lifetime != Duration{0}) {
        out_.comment(formatted("{} ends {} after it was made", location.id, format_duration(location.lifetime)));
      }
      out_.leaf("rsc_location", with_role({{"id", location.id},
                                           {"rsc", location.resource},
                                           {"node", config_.node_name(location.node)},
                                           {"score", location.score.text()}},
                                          "role", location.role));
    }
    for (const LocationRule& item : config_.rules) location_rule(item);
    for (const ColocationConstraint& colocation : config_.colocations) {
      const XmlAttributes attributes{{"id", colocation.id},
                                     {"rsc", colocation.resource},
                                     {"with-rsc", colocation.with},
                                     {"score", colocation.score.text()}};
      out_.leaf("rsc_colocation",
                with_role(with_role(attributes, "rsc-role", colocation.role), "with-rsc-role", colocation.with_role));
    }
    for (const OrderConstraint& order : config_.orders) {
      out_.leaf("rsc_order", {{"id", order.id},
                              {"first", order.first},
                              {"then", order.then},
                              {"first-action", std::string{to_string(order.first_action)}},
                              {"then-action", std::string{to_string(order.then_action)}},
                              {"kind", std::string{to_string(order.kind)}},
                              {"symmetrical", order.symmetrical ? "true" : "false"}});
    }
  }

  void levels() {
    for (const FenceLevel& level : config_.levels) {
      const std::string target = config_.node_name(level.target);
      out_.leaf("fencing-level", {{"id", formatted("fl-{}-{}", target, level.level)},
                                  {"target", target},
                                  {"index", std::to_string(level.level)},
                                  {"devices", formatted("{}", join(level.devices, ","))}});
    }
  }

  /// Leaves the element open.
  template <class Object>
  void alert_element(std::string_view element, XmlAttributes attributes, const Object& object) {
    if (!object.description.empty()) attributes.emplace_back("description", object.description);
    out_.open(element, attributes);
    set("instance_attributes", object.id + "-instance_attributes", object.options);
    set("meta_attributes", object.id + "-meta_attributes", object.meta);
  }

  void alerts() {
    out_.open("alerts");
    for (const Alert& alert : config_.alerts) {
      alert_element("alert", {{"id", alert.id}, {"path", alert.path.empty() ? "webhook" : alert.path}}, alert);
      for (const AlertRecipient& recipient : alert.recipients) {
        alert_element("recipient", {{"id", recipient.id}, {"value", recipient.value}}, recipient);
        out_.close();
      }
      out_.close();
    }
    out_.close();
  }

  const ClusterConfig& config_;
  std::string_view scope_;
  Secrets secrets_;
  ConfigPosition position_;
  XmlWriter out_;
};

void open_cib_element(const ClusterView& view, CibWriter& writer) {
  const ConfigEntry& commit = view.committed;
  const std::size_t at = commit.author.find('@');
  writer.out().open("cib", {{"crm_feature_set", "3.16.2"},
                            {"validate-with", "pacemaker-3.9"},
                            {"admin_epoch", std::to_string(commit.position.epoch)},
                            {"epoch", std::to_string(commit.position.index)},
                            {"num_updates", "0"},
                            {"cib-last-written", commit.unix_ms == 0 ? "" : classic_time(commit.unix_ms)},
                            {"update-origin", at == std::string::npos ? "" : commit.author.substr(at + 1)},
                            {"update-client", "duet"},
                            {"update-user", commit.author.substr(0, at)},
                            {"have-quorum", view.quorate ? "1" : "0"}});
}

}  // namespace

std::string cib_xml(const ClusterView& view, std::string_view scope, Secrets secrets, std::string_view fingerprint) {
  CibWriter writer{view, scope, secrets};
  if (scope.empty()) open_cib_element(view, writer);
  if (!fingerprint.empty()) writer.out().comment(formatted("duet_copy {}", fingerprint));
  writer.configuration();
  if (scope.empty()) {
    writer.out().leaf("status", {});
    writer.out().close();
  }
  return writer.out().take();
}

std::string cib_fingerprint(ClusterConfig config, std::string_view scope) {
  ClusterView view;
  view.effective = std::move(config);
  view.effective.alerts = exported_alerts(std::move(view.effective.alerts));
  QuickDigest digest;
  digest.add(cib_xml(view, scope.empty() ? "configuration" : scope));
  return formatted("{:016x}", digest.value());
}

std::string with_old_role_names(std::string xml) {
  // Quotes inside values are escaped, so these can only be attributes. Those of operations stay as they were typed.
  using Names = std::pair<std::string_view, std::string_view>;
  for (const auto& [now, old] :
       {Names{R"(role="Promoted")", R"(role="Master")"}, Names{R"(role="Unpromoted")", R"(role="Slave")"}}) {
    for (auto at = xml.find(now, xml.find("<constraints")); at != std::string::npos; at = xml.find(now, at)) {
      xml.replace(at, now.size(), old);
    }
  }
  return xml;
}

std::string live_cib_xml(ClusterView view) {
  view.effective = with_agents_values(view);
  CibWriter writer{view, {}, Secrets::hidden};
  open_cib_element(view, writer);
  writer.configuration();
  write_live_status(view, writer.out());
  writer.out().close();
  return writer.out().take();
}

}  // namespace duet::cli
