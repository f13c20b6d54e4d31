// SPDX-License-Identifier: Apache-2.0
// The program duet: connects terminal, socket and agents to the commands.
#include <fcntl.h>
#include <sys/auxv.h>
#include <sys/ioctl.h>
#include <termios.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <climits>
#include <csignal>
#include <cstdlib>
#include <ctime>
#include <string>
#include <string_view>
#include <thread>

#include "cli/agents/catalog.hpp"
#include "cli/commands/pacemaker/other_names.hpp"
#include "cli/commands/run.hpp"
#include "cli/commands/tables/table.hpp"
#include "cli/grammar/parse.hpp"
#include "cli/shell/connection.hpp"
#include "cli/shell/files.hpp"
#include "cli/shell/setup_connection.hpp"
#include "cli/shell/stream.hpp"
#include "cli/shell/subprocess.hpp"
#include "core/agentapi/ocf_call.hpp"
#include "core/setup/corosync_format.hpp"
#include "platform/clock/clock.hpp"
#include "platform/follow/alert_call.hpp"
#include "platform/nodename/node_name.hpp"
#include "platform/process/read_file.hpp"
#include "platform/process/unit_files.hpp"

namespace {

using namespace duet;       // NOLINT: main program
using namespace duet::cli;  // NOLINT

/// With 0, 1 or 2 closed the next file that is opened would take its place and get our output.
void open_standard_descriptors() {
  for (int fd = 0; fd <= 2; ++fd) {
    if (::fcntl(fd, F_GETFD) >= 0 || errno != EBADF) continue;
    const int null = ::open("/dev/null", O_RDWR);
    if (null >= 0 && null != fd) {
      ::dup2(null, fd);
      ::close(null);
    }
  }
}

std::string_view variable(const char* name) {
  const char* value = std::getenv(name);  // NOLINT: one thread
  return value == nullptr ? std::string_view{} : value;
}

/// --color decides about the streams before anything is parsed.
std::string color_mode(const std::vector<std::string>& arguments) {
  return early_option(arguments, "--color").value_or("auto");
}

/// As --color: the connections are made before anything is parsed. What is no number of seconds is refused later.
Duration request_timeout(const std::vector<std::string>& arguments) {
  const long seconds = std::strtol(early_option(arguments, "--request-timeout").value_or("").c_str(), nullptr, 10);
  return seconds > 0 && seconds <= longest_request ? std::chrono::seconds{seconds} : 60s;
}

/// Switches the echo of the terminal off while it lives.
class HiddenInput {
 public:
  explicit HiddenInput(bool wanted) {
    if (!wanted || ::tcgetattr(STDIN_FILENO, &before_) != 0) return;
    termios quiet = before_;
    quiet.c_lflag &= ~static_cast<tcflag_t>(ECHO);
    hidden_ = ::tcsetattr(STDIN_FILENO, TCSAFLUSH, &quiet) == 0;
  }
  HiddenInput(const HiddenInput&) = delete;
  HiddenInput& operator=(const HiddenInput&) = delete;
  ~HiddenInput() {
    if (hidden_) ::tcsetattr(STDIN_FILENO, TCSAFLUSH, &before_);
  }

 private:
  termios before_{};
  bool hidden_ = false;
};

std::optional<std::string> read_line(bool hidden) {
  const HiddenInput echo_off{hidden};
  constexpr std::size_t longest = 4096;
  std::string line;
  char c = 0;
  while (line.size() < longest && ::read(STDIN_FILENO, &c, 1) == 1) {
    if (c == '\n') return line;
    line += c;
  }
  return line.empty() ? std::nullopt : std::optional{line};
}

int columns(int fd) {
  winsize size{};
  return ::ioctl(fd, TIOCGWINSZ, &size) == 0 && size.ws_col > 0 ? size.ws_col : 80;
}

Machine make_machine(const AgentPaths& paths, std::string_view program_name) {
  Machine machine;
  machine.as_pcs = program_name == "pcs";
  machine.trusted_keys = [] { return read_file("/etc/duet/trusted-keys").value_or(""); };
  machine.unit_enabled = [units = paths.units](std::string_view unit) { return unit_enabled_at_boot(units, unit); };
  machine.unit_active = [](std::string_view unit) { return unit_has_cgroup("/sys/fs/cgroup", std::string{unit}); };
  machine.read_line = read_line;
  machine.input_is_terminal = ::isatty(STDIN_FILENO) == 1;
  const char* layout = std::getenv("DUET_STATUS_FORMAT");  // NOLINT: one thread
  machine.classic_status = layout != nullptr && std::string_view{layout} == "classic";
  machine.pid = static_cast<std::uint32_t>(::getpid());
  machine.root = ::geteuid() == 0;
  machine.host_name = local_node_name();
  machine.corosync_conf = []() -> Outcome<std::string> {
    const std::string path = "/etc/corosync/corosync.conf";
    if (::access(path.c_str(), F_OK) == 0) return read_small_file(path);
    return failure({.code = Exit::not_found,
                    .what = "this node is not in a cluster",
                    .why = path + " does not exist",
                    .fix = setup::init_advice});
  };
  machine.agent_secrets = [secrets = paths.secrets] { return read_file(secrets).value_or(""); };
  machine.now = boot_now;
  machine.sleep = [](Duration time) { std::this_thread::sleep_for(time); };
  machine.ask = [](const std::string& program,
                   const std::vector<std::string>& arguments) -> std::optional<std::string> {
    ProgramCall call;
    call.command = {program};
    call.command.append_range(arguments);
    call.environment = {"PATH=/usr/sbin:/usr/bin:/sbin:/bin", "LC_ALL=C"};
    call.timeout = 5s;
    auto output = run_program(call);
    // corosync-quorumtool ends with 2 when it is not quorate: its text counts.
    if (!output || output->text.empty()) return std::nullopt;
    return output->text;
  };
  machine.run = run_program;
  machine.unix_ms = [] { return wall_now().unix_ms; };
  machine.probe = http_probe;
  machine.screen = [] { return variable("TERM") == "dumb" ? nullptr : open_screen(STDIN_FILENO, STDOUT_FILENO); };
  machine.state_directory = "/var/lib/duet";
  machine.file_root = "";
  machine.ask_alertd = [](const AlertRequest& request, Duration timeout) {
    return ask_alert_service(alertd_socket_path, {0, ipc::user_id("duet").value_or(0)}, request, timeout);
  };
  return machine;
}

/// Its view lacks the parameters of resources, so other commands would print an incomplete configuration.
ConnectionOptions sockets_for(const std::vector<std::string>& arguments, Duration timeout) {
  ConnectionOptions options{.timeout = timeout};
  const auto call = parse(command_table(), arguments);
  if (!call || call->command == nullptr) return options;
  const std::string_view words = call->command->words;
  const bool is_for_readers =
      words == "why" || words == "why-not" || ((words == "status" || words == "events") && call->args.empty());
  if (is_for_readers) options.reader_path = "/run/duet/duetd-read.sock";
  if (is_for_readers || words.starts_with("status") || words == "report") options.leaver_path = "/run/duetd/leave.sock";
  return options;
}

Outcome<AgentOutput> run_agent(const AgentCall& call) {
  auto output = DUET_TRY(run_program({.command = call.command,
                                      .environment = call.environment,
                                      .input = call.input,
                                      .timeout = call.timeout,
                                      .with_errors = call.with_errors}));
  return AgentOutput{output.exit_code, std::move(output.text)};
}

/// An agent may call the links of duet-pcs by their paths. The agents' own program reports a refusal in the health; it
/// runs this one by its real path.
void hand_over_call_of_agent(std::string_view program, char** values) {
  // NOLINTNEXTLINE: the kernel passes the address as a number
  const std::string_view executed = reinterpret_cast<const char*>(::getauxval(AT_EXECFN));
  const bool is_link = (program == "cibadmin" || program == "crm_mon") && executed.ends_with(program);
  if (!is_link || variable("OCF_RESOURCE_INSTANCE").empty()) return;
  ::execv((std::string{default_tool_directory} + '/').append(program).c_str(), values);
}

}  // namespace

int main(int count, char** values) {
  open_standard_descriptors();
  std::signal(SIGPIPE, SIG_IGN);
  ::tzset();
  const std::vector<std::string> arguments(values + (count > 0 ? 1 : 0), values + count);
  const std::string_view path = count > 0 ? values[0] : "";
  const std::string_view program = path.substr(path.rfind('/') + 1);
  hand_over_call_of_agent(program, values);
  const std::string mode = color_mode(arguments);
  const bool out_terminal = ::isatty(STDOUT_FILENO) == 1;
  const bool err_terminal = ::isatty(STDERR_FILENO) == 1;
  Stream out{STDOUT_FILENO};
  Stream err{STDERR_FILENO};
  const auto write_err = [&](std::string_view text) {
    out.flush();
    err.write(text);
    err.flush();
  };
  const AgentPaths paths;
  int code = 0;
  {
    const Duration timeout = request_timeout(arguments);
    const auto own = own_arguments(program, arguments);
    Shell shell{
        {[&](std::string_view text) { out.write(text); }, out_terminal, wants_color(mode, out_terminal, variable),
         columns(STDOUT_FILENO), [&] { out.flush(); }, [&] { return out.broken(); }},
        {write_err, err_terminal, false, columns(STDERR_FILENO)},
        make_machine(paths, program),
        socket_connection(own ? sockets_for(*own, timeout) : ConnectionOptions{}),
        setup_connection({.path = "/run/duet/admind.sock", .timeout = timeout}),
        directory_catalog(paths, run_agent)};
    if (!own) shell.fail(own.error());
    code = own ? run(shell, *own) : static_cast<int>(own.error().code);
  }
  out.flush();
  if (!out.lost().empty()) {  // of a backup, say, on a full disk
    write_err("Error: the output is incomplete: " + out.lost() + "\n");
    if (code == 0) code = static_cast<int>(Exit::failed);
  }
  return code;
}
