// SPDX-License-Identifier: Apache-2.0
// See descriptor_wait.hpp.
#include "daemon/execd/common/descriptor_wait.hpp"

#include <sys/eventfd.h>

#include <array>

#include "platform/clock/clock.hpp"

namespace duet::execd {

bool lacks_descriptors() {
  std::array<UniqueFd, 4> samples;
  for (UniqueFd& sample : samples) {
    sample = UniqueFd{eventfd(0, EFD_CLOEXEC)};
    if (!sample) return true;
  }
  return false;
}

void DescriptorWait::add(const RunAgent& order) {
  waiting_.push_back({order, boot_now() + order.timeout});
  if (!retry_.armed()) release();
}

bool DescriptorWait::drop(std::uint64_t run) {
  return std::erase_if(waiting_, [run](const Waiting& one) { return one.order.run == run; }) > 0;
}

void DescriptorWait::release() {
  // An order that runs may end the connection and so clear the list, which rules out an iterator.
  for (std::size_t i = 0; i < waiting_.size();) {
    if (boot_now() < waiting_[i].until && lacks_descriptors()) {
      ++i;
      continue;
    }
    const RunAgent order = std::move(waiting_[i].order);
    waiting_.erase(waiting_.begin() + static_cast<std::ptrdiff_t>(i));
    run_(order);
  }
  if (!waiting_.empty()) retry_.arm_in(200ms);
}

}  // namespace duet::execd
