// SPDX-License-Identifier: Apache-2.0
// See cib_xml.hpp. Names, order and forms as in the schema pacemaker-3.9; ids as pcs makes them.
#include "cli/render/cib_xml.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "cli/commands/arguments.hpp"
#include "cli/render/config_text.hpp"
#include "cli/render/xml_writer.hpp"
#include "core/agentapi/secrets.hpp"
#include "core/base/duration_text.hpp"
#include "core/model/text.hpp"
#include "status/time_text.hpp"

namespace duet::cli {

namespace {

class CibWriter {
 public:
  CibWriter(const ClusterView& view, std::string_view scope) : config_{view.effective}, scope_{scope} {}

  void configuration() {
    const bool whole = scope_.empty() || scope_ == "configuration";
    if (whole) out_.open("configuration");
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
      out_.leaf("nvpair", {{"id", fmt::format("{}-{}", id, name)},
                           {"name", name},
                           {"value", is_secret(name) ? std::string{hidden_secret} : value}});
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
      const std::string key = fmt::format("{}-{}-interval-{}", id, operation.action, options.front().second);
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

  void resources() {
    std::set<ObjectId> written;
    for (const Primitive& item : config_.primitives) {
      const Group* const group = config_.group_of(item.id);
      if (group == nullptr) {
        primitive(item);
      } else if (written.insert(group->id).second) {  // where its first member stands
        out_.open("group", {{"id", group->id}});
        set("meta_attributes", group->id + "-meta_attributes", group->meta);
        for (const ObjectId& member : group->members) primitive(*config_.primitive(member));
        out_.close();
      }
    }
    for (const FenceDevice& device : config_.devices) {
      primitive(device.id, {"stonith", "", device.agent}, device.parameters, device.operations, device.meta);
    }
  }

  void constraints() {
    for (const LocationConstraint& location : config_.locations) {
      if (location.lifetime != Duration{0}) {
        out_.comment(fmt::format("{} ends {} after it was made", location.id, format_duration(location.lifetime)));
      }
      out_.leaf("rsc_location", {{"id", location.id},
                                 {"rsc", location.resource},
                                 {"node", config_.node_name(location.node)},
                                 {"score", location.score.text()}});
    }
    for (const ColocationConstraint& colocation : config_.colocations) {
      out_.leaf("rsc_colocation", {{"id", colocation.id},
                                   {"rsc", colocation.resource},
                                   {"with-rsc", colocation.with},
                                   {"score", colocation.score.text()}});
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
      out_.leaf("fencing-level", {{"id", fmt::format("fl-{}-{}", target, level.level)},
                                  {"target", target},
                                  {"index", std::to_string(level.level)},
                                  {"devices", fmt::format("{}", fmt::join(level.devices, ","))}});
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
  XmlWriter out_;
};

}  // namespace

std::string cib_xml(const ClusterView& view, std::string_view scope) {
  CibWriter writer{view, scope};
  if (!scope.empty()) {
    writer.configuration();
    return writer.out().take();
  }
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
  writer.configuration();
  writer.out().leaf("status", {});
  writer.out().close();
  return writer.out().take();
}

}  // namespace duet::cli
