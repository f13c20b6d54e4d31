// SPDX-License-Identifier: Apache-2.0
// A corosync.conf as administrators have it: comments, two links, an option and a section that Duet does not know.
#pragma once

#include <string_view>

#include "core/setup/corosync_tree.hpp"
#include "tests/catch.hpp"

namespace duet::setup {

inline constexpr std::string_view sample_conf = R"(# written by hand
totem {
    version: 2
    cluster_name: TestCluster
    transport: knet
    crypto_cipher: aes256
    crypto_hash: sha256
    future_option: 7
    interface {
        linknumber: 1
        knet_link_priority: 10
    }
}

nodelist {
    node {
        # the one with the old disk
        name: server1
        nodeid: 1
        ring0_addr: 192.168.122.11
        ring1_addr: 10.9.0.11
    }
    node {
        name: server4
        nodeid: 2
        ring0_addr: 192.168.122.14
        ring1_addr: 10.9.0.14
    }
}

quorum {
    provider: corosync_votequorum
    two_node: 1
}

nozzle {
    name: noz01
}

)";

inline ConfEntry sample() {
  auto conf = read_conf(sample_conf);
  REQUIRE(conf);
  return *std::move(conf);
}

}  // namespace duet::setup
