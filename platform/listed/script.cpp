// SPDX-License-Identifier: Apache-2.0
// See script.hpp.
#include "platform/listed/script.hpp"

#include <fcntl.h>
#include <grp.h>
#include <pwd.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>

#include "core/base/format.hpp"
#include "core/model/state/readiness.hpp"
#include "platform/process/agent_file.hpp"
#include "platform/process/write_file.hpp"

namespace duet {

namespace {

constexpr std::size_t name_entry_max = 1024UL * 1024;  ///< a group's entry lists its members
constexpr int further_groups_max = 1024;

Result<void> add_account(const std::string& text, RunnableScript& script) {
  const std::string user = text.substr(0, text.find(':'));
  std::vector<char> texts(name_entry_max);
  passwd entry{};
  passwd* found = nullptr;
  getpwnam_r(user.c_str(), &entry, texts.data(), texts.size(), &found);
  if (found == nullptr) return fail(Errc::not_found, formatted("the user {} does not exist", user));
  script.environment.append_range(std::vector{"USER=" + user, "LOGNAME=" + user, formatted("HOME={}", entry.pw_dir)});
  Account account{entry.pw_uid, entry.pw_gid, std::vector<gid_t>(further_groups_max)};
  if (user.size() < text.size()) {
    const std::string name = text.substr(user.size() + 1);
    group named{};
    group* known = nullptr;
    getgrnam_r(name.c_str(), &named, texts.data(), texts.size(), &known);
    if (known == nullptr) return fail(Errc::not_found, formatted("the group {} does not exist", name));
    account.group = named.gr_gid;
  }
  int count = further_groups_max;
  getgrouplist(user.c_str(), account.group, account.further_groups.data(), &count);
  account.further_groups.resize(static_cast<std::size_t>(std::min(count, further_groups_max)));
  script.account = std::move(account);
  return {};
}

}  // namespace

Result<ListedScript> listed_script(const Result<ReadinessList>& list, const std::string& key) {
  if (!list && list.error().code != Errc::not_found) return std::unexpected{list.error()};
  if (list && list->scripts.contains(key)) return list->scripts.at(key);
  std::string words = key;
  std::ranges::replace(words, ':', ' ');
  return fail(Errc::not_found, formatted("{} has no line '{} PROGRAM'", readiness_list_path, words));
}

Result<RunnableScript> prepare_script(const ListedScript& script) {
  RunnableScript runnable{{}, {}, {"PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin", "LC_ALL=C"}};
  if (!script.user.empty()) DUET_TRY(add_account(script.user, runnable));
  const std::filesystem::path path = script.command.front();
  const bool is_roots = !runnable.account || runnable.account->user == 0;
  const auto file =
      DUET_TRY(is_roots ? open_agent(path.parent_path(), path.filename()) : open_unprivileged_agent(path));
  runnable.program = file.path;
  return runnable;
}

void drop_daemon_habits() {
  umask(022);
  [[maybe_unused]] const int moved = chdir("/");
  const UniqueFd score{open("/proc/self/oom_score_adj", O_WRONLY | O_CLOEXEC)};
  if (score) static_cast<void>(write_fully(score.get(), "0"));
}

}  // namespace duet
