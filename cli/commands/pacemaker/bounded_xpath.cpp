// SPDX-License-Identifier: Apache-2.0
// See bounded_xpath.hpp. libxml2 cannot be interrupted, and its own limit on operations counts neither the merging of
// node sets nor string values, so //*/following::* passes it for minutes. A child process tries the query first.
#include "cli/commands/pacemaker/bounded_xpath.hpp"

#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstring>
#include <optional>

#include "cli/words/words.hpp"
#include "core/base/format.hpp"
#include "core/xml/xpath.hpp"
#include "platform/loop/unique_fd.hpp"

namespace duet::cli {

namespace {

constexpr rlim_t xpath_seconds = 1;

/// Whether the query ends in time, with any result. Absent, with errno, if no process can be made.
std::optional<bool> xpath_ends_in_time(std::string_view document, const std::string& path) {
  // A pipe reports the end, because a caller that ignores SIGCHLD gets no exit status.
  std::array<int, 2> ends{};
  if (::pipe(ends.data()) != 0) return std::nullopt;
  const UniqueFd reading{ends[0]};
  UniqueFd writing{ends[1]};
  char done = 0;
  const pid_t child = ::fork();
  if (child < 0) return std::nullopt;
  if (child == 0) {
    const rlimit processor{xpath_seconds, xpath_seconds};  // the hard limit sends SIGKILL, which dumps no core
    if (::setrlimit(RLIMIT_CPU, &processor) != 0) ::_exit(1);
    static_cast<void>(xml_matches(document, path));
    ::_exit(::write(writing.get(), &done, 1) == 1 ? 0 : 1);
  }
  writing.reset();
  while (::waitpid(child, nullptr, 0) < 0 && errno == EINTR) {
  }
  return ::read(reading.get(), &done, 1) == 1;
}

}  // namespace

Result<std::vector<std::string>> bounded_xml_matches(std::string_view document, const std::string& path) {
  const auto in_time = xpath_ends_in_time(document, path);
  if (!in_time) return fail(Errc::backend, "cannot start a process for the query", std::strerror(errno), "try again");
  if (*in_time) return xml_matches(document, path);
  return fail(Errc::limit, formatted("the XPath {} takes too much work", cited(path)),
              formatted("a query is limited to {} s of processor time", xpath_seconds),
              "name the elements, and avoid '//' inside conditions; for example: //primitive[@id='VIP']");
}

}  // namespace duet::cli
