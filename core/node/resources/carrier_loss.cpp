// SPDX-License-Identifier: Apache-2.0
// See carrier_loss.hpp. A node that holds corosync's token gets one heartbeat back even without a network. That passes
// the token on, so a second heartbeat comes back only if the peer has returned it.
#include "core/node/resources/carrier_loss.hpp"

#include <algorithm>

#include "core/model/config/own_address.hpp"
#include "core/model/state/lost_carrier.hpp"
#include "core/model/state/readiness.hpp"

namespace duet::node {

namespace {

/// Between the two heartbeats: time for the peer to report that the same fault has taken its carrier, too.
constexpr Duration carrier_report_time = 100ms;
/// A later loss needs new heartbeats.
constexpr Duration carrier_proof_lasts = 500ms;

}  // namespace

void CarrierLoss::enter(Stage stage) {
  stage_ = stage;
  since_ = now();
  if (stage != Stage::first_tick && stage != Stage::second_tick) return;
  heartbeat_.send_now();
  step_.wake_at(now());
}

void CarrierLoss::hinted(const ObjectId& resource) {
  const Primitive* primitive = config_.primitive(resource);
  if (stage_ == Stage::idle && primitive != nullptr && is_own_address(primitive->agent)) enter(Stage::first_tick);
}

void CarrierLoss::poll() {
  if (stage_ == Stage::idle) return;
  const auto other = config_.peer();
  const Duration limit = stage_ == Stage::reached ? carrier_proof_lasts : carrier_grace;
  if (!other || !view_.in_group(*other) || now() - since_ >= limit) return enter(Stage::idle);
  const bool is_back = peer_.last_heard(self()) > since_;
  if (stage_ == Stage::first_tick && is_back) enter(Stage::pause);
  if (stage_ == Stage::second_tick && is_back) enter(Stage::reached);
  if (stage_ == Stage::pause && now() - since_ >= carrier_report_time) enter(Stage::second_tick);
  if (stage_ == Stage::pause) step_.wake_at(since_ + carrier_report_time);
  if (stage_ == Stage::reached) step_.wake_at(since_ + carrier_proof_lasts);
}

bool CarrierLoss::moves_at_once(const Primitive& primitive) const {
  if (!is_peer_reached() || !is_own_address(primitive.agent)) return false;
  const NodeId other = *config_.peer();
  const NodeOptions options = node_options(*config_.effective().node(other));
  if (state_.node(other).membership != Membership::joined || options.standby || options.maintenance) return false;
  // The peer tells of a missing carrier in its readiness, unless that is switched off or its list of faults is full.
  const Attributes settings = configured_subject(config_.effective(), primitive).settings;
  if (settings.contains(readiness_name) && parse_bool(settings.at(readiness_name)) == false) return false;
  const std::optional<Readiness>& report = state_.node(other).fitness.readiness;
  return report && report->round != 0 && report->faults.size() < Readiness::faults_max &&
         !std::ranges::contains(report->faults, primitive.id, &ServiceNote::resource);
}

}  // namespace duet::node
