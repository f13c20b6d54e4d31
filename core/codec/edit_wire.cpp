// SPDX-License-Identifier: Apache-2.0
// Edits of the configuration.
#include "core/base/limits.hpp"
#include "core/codec/admin_wire.hpp"
#include "core/codec/alert_wire.hpp"

namespace duet::v1 {

DUET_MESSAGE(GroupPlace) {
  DUET_FIELD(group, as::id);
  DUET_FIELD(before, as::id);
  DUET_FIELD(after, as::id);
}

DUET_MESSAGE(CreateResource) {
  DUET_FIELD(primitive);
  DUET_FIELD(place);
}

DUET_MESSAGE(UpdateResource) {
  DUET_FIELD(id, as::id);
  DUET_FIELD(parameters);
  DUET_FIELD(meta);
  DUET_FIELD(operations, as::List{limits::operations_per_resource});
}

DUET_MESSAGE(RemoveOperation) {
  DUET_FIELD(id, as::id);
  DUET_FIELD(action, as::name);
  DUET_TIME(interval);
}

DUET_MESSAGE(DeleteObjects) {
  DUET_FIELD(ids, as::List{limits::resources}, as::id);
  DUET_FIELD(if_exists);
}

DUET_MESSAGE(GroupAdd) {
  DUET_FIELD(place);
  DUET_FIELD(members, as::List{limits::resources}, as::id);
}

DUET_MESSAGE(GroupRemove) {
  DUET_FIELD(group, as::id);
  DUET_FIELD(members, as::List{limits::resources}, as::id);
}

DUET_MESSAGE(AddLocation) {
  DUET_FIELD(constraint);
}

DUET_MESSAGE(AddColocation) {
  DUET_FIELD(constraint);
}

DUET_MESSAGE(AddOrder) {
  DUET_FIELD(constraint);
}

DUET_MESSAGE(DeleteConstraints) {
  DUET_FIELD(ids, as::List{limits::constraints}, as::constraint_id);
}

DUET_MESSAGE(ClearResource) {
  DUET_FIELD(id, as::id);
  DUET_FIELD(node);
}

DUET_MESSAGE(SetAttributes) {
  DUET_FIELD(scope);
  DUET_FIELD(values);
}

DUET_MESSAGE(SetNodeAttributes) {
  DUET_FIELD(nodes, as::List{limits::nodes});
  DUET_FIELD(values);
}

DUET_MESSAGE(CreateDevice) {
  DUET_FIELD(device);
}

DUET_MESSAGE(AddLevel) {
  DUET_FIELD(level);
}

DUET_MESSAGE(DeleteLevels) {
  DUET_FIELD(target);
  DUET_FIELD(level, as::Number{1, 9});
  DUET_FIELD(devices, as::List{limits::resources}, as::id);
}

DUET_MESSAGE(InitCluster) {
  DUET_FIELD(name, as::name);
  DUET_FIELD(nodes, as::List{limits::nodes});
}

DUET_MESSAGE(SetAlert) {
  DUET_FIELD(alert);
}

DUET_MESSAGE(DeleteAlerts) {
  DUET_FIELD(ids, as::List{limits::resources}, as::id);
}

DUET_MESSAGE(CreateClone) {
  DUET_FIELD(clone);
}

DUET_MESSAGE(RemoveClone) {
  DUET_FIELD(id, as::id);
}

DUET_MESSAGE(AddLocationRule) {
  DUET_FIELD(rule);
}

DUET_MESSAGE(ConfigEdit) {
  one_of<pass>(
      check, wire, value, "", "an edit that is known here", DUET_CASE(create_resource, CreateResource),
      DUET_CASE(update_resource, UpdateResource), DUET_CASE(remove_operation, RemoveOperation),
      DUET_CASE(delete_objects, DeleteObjects), DUET_CASE(group_add, GroupAdd), DUET_CASE(group_remove, GroupRemove),
      DUET_CASE(add_location, AddLocation), DUET_CASE(add_colocation, AddColocation), DUET_CASE(add_order, AddOrder),
      DUET_CASE(delete_constraints, DeleteConstraints), DUET_CASE(clear_resource, ClearResource),
      DUET_CASE(set_attributes, SetAttributes), DUET_CASE(set_node_attributes, SetNodeAttributes),
      DUET_CASE(create_device, CreateDevice), DUET_CASE(add_level, AddLevel), DUET_CASE(delete_levels, DeleteLevels),
      DUET_CASE(init_cluster, InitCluster), DUET_CASE(set_alert, SetAlert), DUET_CASE(delete_alerts, DeleteAlerts),
      DUET_CASE(create_clone, CreateClone), DUET_CASE(remove_clone, RemoveClone),
      DUET_CASE(add_location_rule, AddLocationRule));
}

}  // namespace duet::v1
