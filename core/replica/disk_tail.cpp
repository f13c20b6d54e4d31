// SPDX-License-Identifier: Apache-2.0
// Of all writes of a prepared entry only the newest counts.
#include "core/replica/disk_tail.hpp"

#include <utility>

namespace duet {

void DiskTail::found(const std::string& hash) {
  written_ = settled_ = hash;
}

void DiskTail::proposed(const std::string& hash) {
  if (settled_ == hash) settled_.clear();  // withdrawn, and asked for again
  refusable_ = hash;
  retry_.reset();
}

void DiskTail::withdrawn(const std::string& hash) {
  forget_write();
  settled_ = hash;
  if (error_.empty()) error_ = "the write was aborted";
}

void DiskTail::begin_anew() {
  forget_write();
  refusable_.clear();
}

void DiskTail::abandoned() {
  if (error_.empty()) settled_.clear();
}

DiskTail::Write DiskTail::begin_write(const std::string& hash) {
  writing_ = hash;
  settled_.clear();
  error_.clear();
  return {++write_, hash};
}

void DiskTail::write_done(const Write& write) {
  written_ = write.hash;
  if (write.number != write_) return;
  forget_write();
  settled_ = write.hash;
}

void DiskTail::write_failed(const Write& write, Retry retry) {
  if (write.number != write_) return;
  forget_write();
  if (write.hash != refusable_) {
    retry_ = std::move(retry);
    return;
  }
  settled_ = write.hash;
  error_ = retry.error.empty() ? "the store refused it" : retry.error;
}

void DiskTail::forget_write() {
  ++write_;
  writing_.clear();
  retry_.reset();
}

}  // namespace duet
