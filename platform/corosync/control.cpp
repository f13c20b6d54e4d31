// SPDX-License-Identifier: Apache-2.0
// Calls of libcfg and libcmap, one connection each.
#include "platform/corosync/control.hpp"

#include <corosync/cfg.h>
#include <corosync/cmap.h>

#include <atomic>
#include <string>

#include "platform/corosync/cs_error.hpp"
#include "platform/loop/start_thread.hpp"

namespace duet::corosync {
namespace {

std::unexpected<Error> not_running(const Error& error) {
  return fail(Errc::not_running, "corosync is not running here, or refuses the connection",
              error.what + ": " + error.why, "duet cluster start");
}

}  // namespace

bool is_running() {
  cmap_handle_t handle = 0;
  const cs_error_t code = cmap_initialize(&handle);
  if (code == CS_OK) static_cast<void>(cmap_finalize(handle));
  return code == CS_OK || code == CS_ERR_ACCESS;
}

Result<std::uint32_t> local_node() {
  corosync_cfg_handle_t handle = 0;
  if (const auto done = check(corosync_cfg_initialize(&handle, nullptr), "corosync_cfg_initialize"); !done) {
    return not_running(done.error());
  }
  unsigned node = 0;
  const auto asked = check(corosync_cfg_local_get(handle, &node), "corosync_cfg_local_get");
  static_cast<void>(corosync_cfg_finalize(handle));
  DUET_TRY(asked);
  return node;
}

Result<void> reload_configuration() {
  corosync_cfg_handle_t handle = 0;
  if (const auto done = check(corosync_cfg_initialize(&handle, nullptr), "corosync_cfg_initialize"); !done) {
    return not_running(done.error());
  }
  auto reloaded = check(corosync_cfg_reload_config(handle), "corosync_cfg_reload_config");
  static_cast<void>(corosync_cfg_finalize(handle));
  return reloaded;
}

Result<std::set<unsigned>> connected_links(std::uint32_t node) {
  corosync_cfg_handle_t handle = 0;
  if (const auto done = check(corosync_cfg_initialize(&handle, nullptr), "corosync_cfg_initialize"); !done) {
    return not_running(done.error());
  }
  corosync_cfg_node_status_v1 status{};
  const auto asked = check(corosync_cfg_node_status_get(handle, node, CFG_NODE_STATUS_V1, &status), "node_status");
  static_cast<void>(corosync_cfg_finalize(handle));
  DUET_TRY(asked);
  std::set<unsigned> links;
  for (unsigned link = 0; link < CFG_MAX_LINKS; ++link) {
    if (status.link_status[link].enabled != 0 && status.link_status[link].connected != 0) links.insert(link);
  }
  return links;
}

Result<void> cancel_wait_for_all() {
  cmap_handle_t handle = 0;
  if (const auto done = check(cmap_initialize(&handle), "cmap_initialize"); !done) return not_running(done.error());
  // votequorum watches this key (votequorum(5)); any change to 1 ends the waiting.
  auto cancelled = check(cmap_set_uint8(handle, "quorum.cancel_wait_for_all", 1), "cmap_set_uint8");
  static_cast<void>(cmap_finalize(handle));
  return cancelled;
}

void cancel_wait_for_all_in_background() {
  static std::atomic<bool> asking{false};
  if (asking.exchange(true)) return;
  const bool started = start_detached([] {
    static_cast<void>(cancel_wait_for_all());
    asking = false;
  });
  if (!started) asking = false;
}

}  // namespace duet::corosync
