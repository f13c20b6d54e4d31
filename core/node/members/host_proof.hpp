// SPDX-License-Identifier: Apache-2.0
// HostProof: the notices which show that both nodes run on one duet-virtd, under one lock (ADR 0039).
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>

#include "core/base/mutant.hpp"
#include "core/base/text.hpp"
#include "core/xvm/notice.hpp"

namespace duet {

class HostProof {
 public:
  HostProof(std::string own_plug, std::string peer_plug)
      : own_plug_{std::move(own_plug)}, peer_plug_{std::move(peer_plug)} {}

  /// Records a notice in which a host reports that it runs a machine.
  void heard(const xvm::Notice& notice) {
    const bool own = same_word(notice.domain, own_plug_);
    if (!own && !same_word(notice.domain, peer_plug_)) return;
    const Lock lock{notice.sender, notice.running_in_lane.value_or(0)};
    contradicted_ = contradicted_ || (lock_ && *lock_ != lock && !mutant::active("PM17"));
    lock_ = lock;
    (own ? own_heard_ : peer_heard_) = true;
    if (!own || mutant::active("HM11")) peer_cut_off_ = notice.cut_off;
  }
  [[nodiscard]] bool is_complete() const { return own_heard_ && peer_heard_ && !contradicted_; }
  [[nodiscard]] bool peer_is_cut_off() const { return peer_cut_off_; }

 private:
  using Lock = std::pair<std::uint64_t, std::uint32_t>;  ///< identifies the duet-virtd and its power-action lock
  std::string own_plug_;
  std::string peer_plug_;
  std::optional<Lock> lock_;
  bool own_heard_ = false;
  bool peer_heard_ = false;
  bool peer_cut_off_ = false;
  bool contradicted_ = false;
};

}  // namespace duet
