// SPDX-License-Identifier: Apache-2.0
// Which settings of dlm_controld are unsafe, in each form that the daemon reads.
#include "core/agentapi/dlm_settings.hpp"

#include "tests/catch.hpp"

namespace duet {

TEST_CASE("dlm.conf: settings that bypass the cluster's fencing", "[agentapi]") {
  for (const char* line : {"enable_fencing=0", "enable_fencing = 0\r", "enable_fencing=yes", "enable_startup_fencing=1",
                           "fence_all /bin/true", "fence_all /usr/sbin/dlm_stonith", "unfence_all",
                           "device apc /usr/sbin/fence_apc passwd=hidden"}) {
    const std::string fault = read_dlm_settings(std::string{"log_debug=1\n"} + line + "\n", "").fault;
    CHECK_THAT(fault, Catch::Contains("/etc/dlm/dlm.conf") && !Catch::Contains("hidden"));
  }
  for (const char* args :
       {"-f 0", "-K -f0", "-f=0", "--enable_fencing 0", "--enable_fencing=0", "-s 1", "-Ks", "-D", "--foreground"})
    CHECK_THAT(read_dlm_settings("", args).fault, Catch::Contains("the parameter args"));
}

TEST_CASE("dlm.conf: harmless settings are kept", "[agentapi]") {
  const DlmSettings settings = read_dlm_settings(
      "#enable_fencing=0\n\nenable_fencing= 1\npost_join_delay=9\nfence_all /usr/libexec/duet/tools/dlm_stonith\r\n",
      "-s 0 -rsctp");
  CHECK(settings.fault.empty());
  CHECK(settings.arguments == std::vector<std::string>{"--enable_startup_fencing=0", "-s", "0", "-rsctp"});
}

}  // namespace duet
