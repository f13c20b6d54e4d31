// SPDX-License-Identifier: Apache-2.0
// See probe.hpp. Attempts overlap: one that hangs, as while an address is on its way, does not keep the next from being
// the first that is answered.
#include "cli/shell/http_probe.hpp"

#include <arpa/inet.h>
#include <fcntl.h>
#include <netdb.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <condition_variable>
#include <csignal>
#include <cstring>
#include <mutex>
#include <optional>
#include <thread>

#include "core/base/duration_text.hpp"
#include "core/base/format.hpp"
#include "core/model/options/service_check.hpp"
#include "platform/clock/clock.hpp"
#include "platform/process/child.hpp"

namespace duet::cli {

namespace {

constexpr Duration every = 10ms;  // each end of a gap is known so well
constexpr Duration first_report_limit = 20s;

class HttpProbe final : public Probe {
 public:
  HttpProbe(Child checker, UniqueFd output)
      : checker_{std::move(checker)}, output_{std::move(output)}, reader_{[this] { read_reports(); }} {}

  ~HttpProbe() override {
    static_cast<void>(send_signal(checker_.pidfd, SIGKILL));
    ::waitpid(checker_.pid, nullptr, 0);
  }

  [[nodiscard]] ProbeFinding seen() const override {
    const std::lock_guard lock{mutex_};
    ProbeFinding now = finding_;
    if (now.answers == 0 || !asked_) return now;
    now.silent_ms = (boot_now() - *asked_) / 1ms;
    now.longest_ms = std::max(now.longest_ms, now.silent_ms);
    return now;
  }

  CheckReport first_report() {
    std::unique_lock lock{mutex_};
    reported_.wait_for(lock, first_report_limit, [this] { return first_.has_value(); });
    return first_.value_or(CheckReport{CheckVerdict::impossible, {}, {}, "duet-service-check reports nothing"});
  }

 private:
  void read_reports() {
    std::string text;
    std::array<char, 4096> buffer{};
    ssize_t size = 0;
    while ((size = TEMP_FAILURE_RETRY(::read(output_.get(), buffer.data(), buffer.size()))) > 0) {
      text.append(buffer.data(), static_cast<std::size_t>(size));
      while (const auto report = take_check_report(text)) take(*report);
    }
  }

  void take(const CheckReport& report) {
    const std::lock_guard lock{mutex_};
    if (report.verdict == CheckVerdict::begun) {
      if (!asked_) asked_ = report.began;
      return;
    }
    if (!first_) first_ = report;
    reported_.notify_one();
    if (report.verdict == CheckVerdict::refused) refused_ = std::max(refused_, report.began);
    // When its address is back the kernel sends what a service had said before its end: that ends no gap.
    if (report.verdict != CheckVerdict::passed || report.began <= refused_) return;
    if (finding_.answers++ > 0 && asked_) {
      finding_.longest_ms = std::max<std::int64_t>(finding_.longest_ms, (report.ended - *asked_) / 1ms);
    }
    asked_.reset();
  }

  Child checker_;
  UniqueFd output_;
  mutable std::mutex mutex_;
  std::condition_variable reported_;
  std::optional<CheckReport> first_;
  ProbeFinding finding_;
  Instant refused_;               // begin of the newest attempt that nobody listened for
  std::optional<Instant> asked_;  // the first question since the last answer
  std::jthread reader_;           // last: it uses the others
};

/// The port of a probe may be a name from /etc/services, which libcurl does not take.
Outcome<std::string> with_port_number(std::string url) {
  constexpr std::string_view scheme = "http://";
  const std::size_t end = std::min(url.find('/', scheme.size()), url.size());
  const std::size_t begin = url.rfind(':', end) + 1;
  if (!url.starts_with(scheme) || begin <= scheme.size()) return url;
  const std::string name = url.substr(begin, end - begin);
  if (name.find_first_not_of("0123456789") == std::string::npos || name.find_first_of("] \r\n") != std::string::npos)
    return url;
  const servent* service = ::getservbyname(name.c_str(), "tcp");
  if (service == nullptr)
    return failure({.code = Exit::not_found, .what = "cannot probe " + url, .why = "no port has the name " + name});
  return url.replace(begin, name.size(), std::to_string(ntohs(static_cast<std::uint16_t>(service->s_port))));
}

}  // namespace

Outcome<std::unique_ptr<Probe>> http_probe(const std::string& url) {
  return probe_with(check_program, url);
}

Outcome<std::unique_ptr<Probe>> probe_with(const std::string& program, const std::string& url) {
  const auto target = DUET_TRY(with_port_number(url));
  if (const auto check = parse_check({{check_url_name, target}}); !check) {
    return usage_failure(formatted("--probe={} is not a valid URL", url), check.error().fix);
  }
  std::array<int, 2> ends{};
  if (::pipe2(ends.data(), O_CLOEXEC) != 0)
    return failure({.what = "cannot probe " + url, .why = std::strerror(errno)});
  UniqueFd output{ends[0]};
  auto checker = spawn({program,
                        {program, "--overlap", "check-url=" + target, "check-status=200-499",
                         "check-interval=" + format_duration(every), "check-verify=false"},
                        {},
                        {{1, ends[1]}, {2, ends[1]}}});
  ::close(ends[1]);
  if (!checker) return failure({.what = "cannot probe " + url, .why = checker.error().what});
  auto probe = std::make_unique<HttpProbe>(std::move(*checker), std::move(output));
  if (const CheckReport first = probe->first_report(); first.verdict == CheckVerdict::impossible) {
    return failure({.code = Exit::not_found, .what = "cannot probe " + url, .why = first.why});
  }
  return std::unique_ptr<Probe>{std::move(probe)};
}

}  // namespace duet::cli
