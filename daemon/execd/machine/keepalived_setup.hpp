// SPDX-License-Identifier: Apache-2.0
// The files of a take-over from keepalived: its configuration, the permissions of its scripts, and the record of how it
// was started. Each call can block.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "core/keepalived/conf.hpp"
#include "core/message/keepalived_facts.hpp"
#include "daemon/execd/common/settings.hpp"

namespace duet::execd {

struct KeepalivedRecord {
  KeepalivedStage stage{};
  std::string path = {};  ///< of keepalived.conf
  std::string config_id = {};
  bool was_enabled = false;  ///< at boot, before the take-over
};

/// `untouched` if there is none.
[[nodiscard]] Result<KeepalivedRecord> read_keepalived_record(const Settings& settings);
[[nodiscard]] Result<void> write_keepalived_record(const Settings& settings, const KeepalivedRecord& record);

/// Replaces `path` and `config_id` by what keepalived's command line says; `words` begins with the program. Pure.
/// Error refused: it does not manage the addresses of this machine.
[[nodiscard]] Result<void> take_keepalived_arguments(const std::vector<std::string>& words, KeepalivedRecord& record);

/// Errors: those of keepalived::read_conf(); not_permitted if a user other than root can change one of its files.
[[nodiscard]] Result<keepalived::Conf> read_own_keepalived_conf(const KeepalivedRecord& record);

/// The main file and what it includes; `conf.files` has scripts too.
[[nodiscard]] std::vector<keepalived::File> configuration_files(const keepalived::Conf& conf);

/// `conf.files` with stars for the value of each auth_pass, also where a parameter or a list has it. Pure.
[[nodiscard]] std::vector<keepalived::File> without_passwords(const keepalived::Conf& conf);

/// Fails if Duet would refuse to run one of its scripts. keepalived is less strict about who may change them.
[[nodiscard]] Result<void> check_keepalived_scripts(const keepalived::Conf& conf);

/// Makes `lines` the part of root's list that comes from keepalived.conf. Root's own lines stay. The list becomes no
/// more readable than `source`, because an argument may be a password.
[[nodiscard]] Result<void> permit_keepalived_scripts(const Settings& settings, const std::vector<std::string>& lines,
                                                     const std::string& source);

}  // namespace duet::execd
