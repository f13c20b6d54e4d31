// SPDX-License-Identifier: Apache-2.0
// Service checks: the meta attributes that ask for one, and the lines in which duet-service-check reports.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/result.hpp"
#include "core/model/config/config.hpp"

namespace duet {

inline constexpr const char* check_url_name = "check-url";
inline constexpr const char* check_script_name = "check-script";
inline constexpr const char* check_carrier_name = "check-carrier";
inline constexpr const char* check_program = "/usr/libexec/duet/duet-service-check";

/// In place of the error of parse_check(), which repeats the value.
inline constexpr const char* invalid_check_words = "its settings are not valid; see duet verify";

/// The defaults are those of check_options().
struct ServiceCheck {
  std::string url;
  std::string script;  ///< the name of a test in readiness.conf; it counts only without a URL
  std::vector<std::pair<unsigned, unsigned>> statuses;  ///< closed ranges
  std::string text;
  Duration interval{};
  Duration timeout{};
  unsigned failures = 0;
  Duration start_period{};
  Duration kill_after{};  ///< 0: never
  ResourceRole role = ResourceRole::started;
  std::string ca_file;
  bool verify = true;

  [[nodiscard]] bool is_script() const { return url.empty(); }
  [[nodiscard]] bool is_tcp() const { return url.starts_with("tcp://"); }
  [[nodiscard]] bool accepts(long status) const;
};

struct CheckOption {
  std::string_view name;
  std::string_view default_value;
  std::string_view allowed;
  std::string_view help;
  bool (*read)(std::string_view value, ServiceCheck& into);  ///< false: the value is not allowed

  [[nodiscard]] bool allows(std::string_view value) const;
};
[[nodiscard]] std::span<const CheckOption> check_options();
/// Null if no option has that name.
[[nodiscard]] const CheckOption* check_option(std::string_view name);

/// Whether the resource has a recurring monitor in that role. Without one, no check runs.
[[nodiscard]] bool is_monitored_as(const Primitive& primitive, bool promoted);
[[nodiscard]] bool has_check(const Attributes& meta);
/// Those of a resource's meta attributes that configure its check; none without a URL or script.
[[nodiscard]] Attributes check_settings(const Attributes& meta);
/// check_settings() for the resource in one role; empty if only the other role of a promotable clone is checked.
[[nodiscard]] Attributes check_settings_in_role(const ClusterConfig& config, const Primitive& primitive, bool promoted);
/// The settings as the environment of duet-service-check. A URL can hold a token, and every user can read arguments.
[[nodiscard]] std::vector<std::string> check_environment(const Attributes& settings);
/// The start period doubles with each start after which the check has never passed: a service that is slow on both
/// nodes is better left running.
[[nodiscard]] Duration lengthened_start_period(Duration configured, std::uint32_t unanswered_starts);
/// Error: invalid_argument.
[[nodiscard]] Result<ServiceCheck> parse_check(const Attributes& settings);
/// Whether duet-execd watches the link's carrier because the address agent does not check it.
[[nodiscard]] bool checks_carrier(const Primitive& primitive);
/// Whether it has check-carrier=false.
[[nodiscard]] bool ignores_carrier(const Primitive& primitive);
/// Why the option `name` does nothing on the object `owner`; empty if it has an effect.
[[nodiscard]] std::string_view why_check_is_idle(const ClusterConfig& config, std::string_view owner,
                                                 std::string_view name);
[[nodiscard]] bool has_service_checks(const ClusterConfig& config);

enum class CheckVerdict : std::uint8_t {
  passed,
  failed,
  refused,     ///< a failure too: nothing listens
  impossible,  ///< says nothing about the service, as when its name cannot be resolved
  begun,       ///< no verdict yet; reported only for attempts that overlap
};

/// The result of one attempt.
struct CheckReport {
  CheckVerdict verdict{};
  Instant began;
  Instant ended;
  std::string why;        ///< readers get it, so it repeats no answer, no output and no path of a URL
  bool is_stray = false;  ///< but for a line that is no report, such as an error of the loader
};
[[nodiscard]] std::string check_report_line(const CheckReport& report);
/// Removes the first complete line from `output` and parses it. An unreadable line is reported as `impossible`.
[[nodiscard]] std::optional<CheckReport> take_check_report(std::string& output);

}  // namespace duet
