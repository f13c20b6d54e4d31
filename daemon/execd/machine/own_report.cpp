// SPDX-License-Identifier: Apache-2.0
// See own_report.hpp.
#include "daemon/execd/machine/own_report.hpp"

#include "core/base/format.hpp"
#include "daemon/execd/readiness/service_test.hpp"
#include "platform/process/durable_directory.hpp"

namespace duet::execd {

Result<FileState> read_own_report(const ReadReport& order, const Settings& settings) {
  constexpr const char* name = "report.tar.gz";
  constexpr std::size_t report_max = 32UL * 1024 * 1024;
  const auto directory = DUET_TRY(DurableDirectory::make(settings.lib_directory, "duet-execd", 0700));
  if (order.offset == 0) {
    ServiceTest call{.command = {"/usr/bin/duet", "report", "--this-node", "--overwrite", directory.path() + '/' + name,
                                 formatted("--from=@{}", order.from_ms / 1000)},
                     .limit = 2min};
    if (order.to_ms != 0) call.command.push_back(formatted("--to=@{}", order.to_ms / 1000 + 1));
    DUET_TRY(run_service_test(call, [](std::string_view) { return false; }));
  }
  const auto whole = directory.read(name, report_max);
  const std::string part = whole && order.offset < whole->size() ? whole->substr(order.offset, transfer_size_max) : "";
  if (part.size() < transfer_size_max) static_cast<void>(directory.remove(name));
  if (!whole) return std::unexpected{whole.error()};
  return FileState{true, part, {}};
}

}  // namespace duet::execd
