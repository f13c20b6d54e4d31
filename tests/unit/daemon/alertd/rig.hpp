// SPDX-License-Identifier: Apache-2.0
// A runner on a real socket, with real agents in a directory of their own.
#pragma once

#include <unistd.h>

#include <filesystem>
#include <fstream>

#include "daemon/alertd/delivery.hpp"
#include "daemon/alertd/runner.hpp"
#include "platform/ipc/listen.hpp"
#include "platform/process/read_file.hpp"
#include "tests/catch.hpp"
#include "tests/waiting.hpp"

namespace duet::alertd {

struct Rig {
  Rig() {
    REQUIRE(mkdtemp(directory.data()) != nullptr);
    settings.state_directory = settings.corosync_conf = directory;
    settings.runner_socket = directory + "/runner";
    settings.trusted = {geteuid()};
  }
  Rig(const Rig&) = delete;
  Rig& operator=(const Rig&) = delete;
  ~Rig() { std::filesystem::remove_all(directory); }

  void start_runner() {
    runner = std::move(*Runner::create(*loop, std::move(*ipc::listen_on_path(settings.runner_socket, 0600)),
                                       {geteuid()}, {{"PATH", "/usr/bin:/bin"}, {"HOME", directory}}));
  }
  [[nodiscard]] std::string agent(const std::string& script, int mode = 0755) {
    std::string path = directory + "/agent" + std::to_string(++agents);
    std::ofstream{path} << "#!/bin/sh\n" << script << "\n";
    std::filesystem::permissions(path, static_cast<std::filesystem::perms>(mode));
    return path;
  }
  [[nodiscard]] std::string file(const std::string& name) const {
    return read_file(directory + "/" + name).value_or("");
  }
  [[nodiscard]] bool run_until(const std::function<bool()>& done) const { return test::run_until(*loop, done); }

  std::string directory = "/tmp/duet-alertd-XXXXXX";
  int agents = 0;
  std::unique_ptr<Loop> loop = std::move(*Loop::create());
  Settings settings;
  std::unique_ptr<Runner> runner;
};

}  // namespace duet::alertd
