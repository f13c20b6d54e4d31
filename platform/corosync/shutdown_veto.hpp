// SPDX-License-Identifier: Apache-2.0
// ShutdownVeto: refuses corosync's requests to shut down (`corosync-cfgtool -H`) as long as it lives. A node that
// corosync alone has left keeps its resources running, is lost to its peer, and is fenced. `--force`, which corosync's
// own unit uses after duetd has ended, is not held up.
//
// An answer waits for corosync without a limit, so the veto has a thread of its own.
#pragma once

#include <functional>
#include <memory>

#include "core/base/result.hpp"

namespace duet::corosync {

class ShutdownVeto {
 public:
  /// Waits for corosync's answers without a limit. Errors: as check() in cs_error.hpp.
  [[nodiscard]] static Result<std::unique_ptr<ShutdownVeto>> open();
  ShutdownVeto(const ShutdownVeto&) = delete;
  ShutdownVeto& operator=(const ShutdownVeto&) = delete;
  /// Does not block; the thread closes the connection.
  ~ShutdownVeto();

  /// `refused` is called from the veto's thread after each refusal, and never once the destructor has returned.
  void on_refusal(std::function<void()> refused);

 private:
  struct Connection;
  explicit ShutdownVeto(std::shared_ptr<Connection> connection) : connection_{std::move(connection)} {}
  std::shared_ptr<Connection> connection_;
};

}  // namespace duet::corosync
