// SPDX-License-Identifier: Apache-2.0
// Contents that may become a file of the machine, and those that may not.
#include "daemon/execd/common/file_check.hpp"

#include "tests/catch.hpp"

namespace duet::execd {

namespace {

std::string why(FileKind kind, const std::string& content) {
  const auto checked = check_content({kind, content});
  return checked ? "" : checked.error().what + ": " + checked.error().why;
}

/// `totem` and `node` are lines in those sections.
std::string conf(const std::string& totem, const std::string& node = {}) {
  return "totem {\n version: 2\n" + totem + "}\nnodelist {\n node {\n  name: a\n  nodeid: 1\n  ring0_addr: 10.0.0.1\n" +
         node + " }\n node {\n  name: b\n  nodeid: 2\n  ring0_addr: 10.0.0.2\n }\n}\n";
}

}  // namespace

TEST_CASE("file check: corosync.conf has two nodes, says whether it encrypts, and runs nothing", "[execd]") {
  const std::string crypto = " crypto_cipher: aes256\n crypto_hash: sha256\n";
  CHECK(why(FileKind::corosync_conf, conf(crypto)).empty());
  CHECK(why(FileKind::corosync_conf, conf(" crypto_cipher: none\n crypto_hash: none\n")).empty());
  CHECK(why(FileKind::corosync_conf, conf(" transport: udpu\n")).empty());
  CHECK(why(FileKind::corosync_conf, conf(" secauth: on\n")).empty());
  CHECK(why(FileKind::corosync_conf, conf(" secauth: off\n crypto_cipher: aes256\n")) ==
        "corosync.conf was not installed: totem.crypto_hash is missing; to disable it, set it to 'none' explicitly");
  CHECK_FALSE(why(FileKind::corosync_conf, "totem {").empty());
  CHECK_FALSE(why(FileKind::corosync_conf, conf(crypto, "  nodeid: 2\n")).empty());
  CHECK_FALSE(why(FileKind::corosync_conf, conf(crypto) + "logging {\n logfile: /etc/cron.d/x\n}\n").empty());
}

TEST_CASE("file check: a key is one that its reader takes, and no refusal shows a byte of it", "[execd]") {
  const std::string good = std::string(127, 'k') + 'x';
  CHECK(why(FileKind::corosync_key, good).empty());
  CHECK(why(FileKind::corosync_key, good.substr(1)) ==
        "corosync's key was not installed: it has 127 bytes, corosync requires at least 128");
  CHECK(why(FileKind::corosync_key, std::string(256, '\0')) ==
        "corosync's key was not installed: all its bytes are the same");
  CHECK(why(FileKind::fence_key, "k").empty());
  CHECK(why(FileKind::fence_key, std::string(4096, '\0')).starts_with("the fence key was not installed: "));
}

}  // namespace duet::execd
