// SPDX-License-Identifier: Apache-2.0
// Ring first, disk later.
#include "daemon/virtd/replay_store.hpp"

#include <algorithm>

#include "core/base/invariant.hpp"

namespace duet::virtd {

using fencehost::ReplaySlot;

namespace {

constexpr Duration try_again_after = 1s;

}  // namespace

Result<ReplayStore> ReplayStore::open(const std::string& state_folder, const std::string& run_folder, ByteView key) {
  auto file = DUET_TRY(ReplayFile::open(state_folder, key));
  auto ring = DUET_TRY(ReplayRing::open(run_folder, key));
  ReplayStore store{std::move(file), std::move(ring)};
  DUET_TRY(store.file_->load(store.memory_));
  for (const ReplaySlot& slot : store.ring_.slots()) {
    if (!store.memory_.seen(slot.fingerprint)) store.missing_.push_back(slot);
  }
  const auto older = [](const ReplaySlot& a, const ReplaySlot& b) { return a.number < b.number; };
  std::sort(store.missing_.begin(), store.missing_.end(), older);
  for (const ReplaySlot& slot : store.missing_) store.memory_.restore(slot);
  return store;
}

void ReplayStore::add(ReplayStore former) {
  memory_.restore(former.memory_);
  former_ = std::make_unique<ReplayStore>(std::move(former));
}

void ReplayStore::start() {
  if (former_) former_->start();
  writer_ = std::make_unique<ReplayWriter>(
      [file = file_](const std::vector<ReplaySlot>& slots) { return file->write(slots); }, replay_ring_slots,
      try_again_after);
  for (const ReplaySlot& slot : missing_) writer_->put(slot);
  missing_.clear();
}

void ReplayStore::write(const ReplaySlot& slot) {
  DUET_INVARIANT(writer_ != nullptr);
  ring_.put(slot);
  writer_->put(slot);
  if (former_) former_->write(slot);
}

bool ReplayStore::flush(Duration limit) {
  const bool former = !former_ || former_->flush(limit);
  return (!writer_ || writer_->flush(limit)) && former;
}

}  // namespace duet::virtd
