// SPDX-License-Identifier: Apache-2.0
// See sbd_reliance.hpp.
#include "daemon/execd/sbd/sbd_reliance.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <utility>

#include "daemon/execd/common/descriptor_wait.hpp"
#include "daemon/execd/sbd/sbd_process.hpp"
#include "platform/log/log.hpp"
#include "platform/process/read_file.hpp"

namespace duet::execd {

SbdReliance::SbdReliance(Loop& loop, const Settings& settings, Hooks hooks)
    : settings_{settings},
      hooks_{std::move(hooks)},
      file_{settings.run_directory + "/sbd-relied-on"},
      daemon_{read_file(file_).value_or("")},
      next_look_{loop, [this] { look(); }} {
  next_look_.arm(Instant{});
}

void SbdReliance::set(bool relied_on) {
  remember(relied_on ? find_sbd(settings_).value_or(SbdProcess{"ended"}).identity : "");
  look();
}

/// A restarted sbd counts as ended, because it clears its slot at startup and so may miss a message.
void SbdReliance::look() {
  if (daemon_.empty()) return;
  next_look_.arm_in(1s);
  const auto running = find_sbd(settings_);
  if (running && running->identity == daemon_) return;
  // sbd may still be running: without free descriptors its files cannot be read.
  if (!running && lacks_descriptors() && access(settings_.sbd_pid_file.c_str(), F_OK) == 0) return;
  if (hooks_.has_duetd()) {
    if (running) remember(running->identity);
  } else if (hooks_.runs_resources()) {
    hooks_.reset_node();
  } else {
    remember("");
  }
}

void SbdReliance::remember(std::string daemon) {
  if (daemon == daemon_) return;
  daemon_ = std::move(daemon);
  unlink(file_.c_str());  // with a full /run, an outdated file would have the next process reset the node
  if (daemon_.empty()) return;
  if (const auto kept = replace_file(AT_FDCWD, file_, daemon_); !kept)
    log::write(log::Level::warning, kept.error().what);
}

}  // namespace duet::execd
