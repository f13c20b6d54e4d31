// SPDX-License-Identifier: Apache-2.0
// See own_kernel.hpp. Each sign stands alone: none of them is trusted to be there in every kind of container.
#include "platform/process/own_kernel.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstring>

#include "core/base/escape.hpp"
#include "core/base/text.hpp"
#include "platform/process/agent_file.hpp"
#include "platform/process/read_file.hpp"
#include "platform/process/run.hpp"

namespace duet {

namespace {

/// PROC_PID_INIT_INO of the kernel: the namespace that it made itself, at its start.
constexpr const char* first_process_namespace = "pid:[4026531836]";
constexpr std::array container_marks{"/run/systemd/container", "/run/host/container-manager", "/run/.containerenv",
                                     "/.dockerenv"};

std::string link_text(const char* path) {
  std::array<char, 128> text{};
  const ssize_t size = readlink(path, text.data(), text.size());
  return size > 0 ? std::string{text.data(), static_cast<std::size_t>(size)} : std::string{};
}

/// Empty: it could not be asked.
std::string ask_systemd() {
  const auto program = open_agent("/usr/bin", "systemd-detect-virt");
  if (!program) return {};
  const auto ran = run_to_end({.command = {program->path, "--container"}, .limit = 5s, .output_max = 64});
  return ran && ran->end.how == Ending::exited ? ran->output.substr(0, ran->output.find('\n')) : "";
}

/// systemd puts itself into /init.scope; every line says "number:controllers:path".
bool at_the_top(const std::string& cgroups) {
  const auto is_top = [](std::string_view line) {
    const std::string_view path = line.substr(std::min(line.rfind(':'), line.size() - 1) + 1);
    return path == "/" || path == "/init.scope";
  };
  const auto lines = split_keeping_empty(cgroups, '\n');
  return !lines.empty() && std::ranges::all_of(lines, is_top);
}

bool names_container(const std::string& environment) {
  return environment.starts_with("container=") ||
         environment.find(std::string{"\0container=", 11}) != std::string::npos;
}

Result<void> shared(const std::string& sign) {
  return fail(Errc::refused, "this machine is a container, or may be one", sign + ": its host would go down",
              "another method: duet crash-test --list");
}

}  // namespace

KernelSigns read_kernel_signs() {
  KernelSigns signs;
  signs.process_namespace = link_text("/proc/1/ns/pid");
  // Nobody's answer must be taken for "there is none of it": what cannot be read becomes a sign against it.
  signs.second_process = read_file("/proc/2/comm", 256).value_or("");
  signs.init_cgroups = read_file("/proc/1/cgroup", 64 * 1024).value_or("");
  signs.init_environment = read_file("/proc/1/environ", 64 * 1024).value_or("container=unknown");
  for (const char* const mark : container_marks) {
    if (access(mark, F_OK) == 0 || errno != ENOENT) signs.marks.emplace_back(mark);
  }
  signs.detected = ask_systemd();
  return signs;
}

Result<void> check_own_kernel(const KernelSigns& signs) {
  if (signs.process_namespace != first_process_namespace) return shared("PID 1 is in a separate PID namespace");
  if (signs.second_process != "kthreadd\n") return shared("PID 2 is not a kernel thread");
  if (!at_the_top(signs.init_cgroups)) return shared("PID 1 is in a nested cgroup");
  if (names_container(signs.init_environment)) return shared("the environment of PID 1 names a container");
  if (!signs.marks.empty()) return shared(signs.marks.front() + " exists");
  if (signs.detected != "none") return shared("systemd-detect-virt says '" + escape_line(signs.detected, 64) + "'");
  return {};
}

Result<void> check_own_power(const KernelSigns& signs) {
  const std::string& space = signs.process_namespace;
  return !space.empty() && space != first_process_namespace ? Result<void>{} : check_own_kernel(signs);
}

Result<void> crash_kernel(const KernelSigns& signs, const std::string& trigger) {
  DUET_TRY(check_own_kernel(signs));
  if (trigger.empty()) {
    return fail(Errc::refused, "this duet-execd cannot crash the kernel", "it was started for a test");
  }
  const UniqueFd file{open(trigger.c_str(), O_WRONLY | O_CLOEXEC)};
  if (!file || write(file.get(), "c", 1) != 1) return fail(Errc::backend, trigger + ": " + std::strerror(errno));
  return {};
}

}  // namespace duet
