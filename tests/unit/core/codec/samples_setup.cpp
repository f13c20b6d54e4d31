// SPDX-License-Identifier: Apache-2.0
// Fixed messages of the administration channel.
#include "tests/unit/core/codec/samples.hpp"

namespace duet::test {

namespace {

KnownNode node(char digit) {
  return {std::string("server") + digit, {"192.0.2.1", "2001:db8::1"}, 2225, std::string(64, digit)};
}

const std::string change_id(32, 'c');
const ExamineMachine examine{{"haproxy.service"}, {"192.0.2.100"}};

NodeFacts facts() {
  return {.name = "server1",
          .version = "0.2.0",
          .unix_ms = 1'700'000'000'123,
          .addresses = {{"eth0", "192.0.2.1/24", 1500}},
          .names = {{"server4", {"192.0.2.4"}, "/etc/hosts line 2"}},
          .cluster = "TestCluster",
          .corosync_conf_sha256 = std::string(64, 'e'),
          .cluster_runs = true,
          .free_bytes = 1'000'000'000,
          .examined = Examination{{{"haproxy.service", true, true, true, "line 31: unknown keyword"}},
                                  {{"192.0.2.100", "52:54:00:ab:cd:ef"}},
                                  std::string(64, 'f'),
                                  true}};
}

}  // namespace

Named<NodeRequest> sample_node_requests() {
  const auto request = [](std::uint64_t number, NodeRequestBody body) {
    return NodeRequest{number, "root@server1", std::move(body)};
  };
  return {{"pair-by-code", request(1, PairByCode{node('1'), std::string(32, 'p')})},
          {"pair-by-password", request(2, PairByPassword{node('1'), "hacluster", "not a real one"})},
          {"describe-node", request(3, DescribeNode{{"server1", "server4"}, examine})},
          {"stage-change",
           request(4, StageChange{change_id, {"server4"}, {{FileKind::fence_key, "k"}}, {node('4')}, true})},
          {"switch-change", request(5, SwitchChange{change_id})},
          {"drop-change", request(6, DropChange{change_id})},
          {"ask-change", request(7, AskChange{change_id})},
          {"forget-node", request(8, ForgetNode{std::string(64, '4')})},
          {"read-file", request(9, ReadFile{FileKind::corosync_conf})},
          {"control-cluster", request(10, ControlCluster{ClusterVerb::start})},
          {"fetch-fence-key", request(11, FetchFenceKey{"hv1", std::string(32, 'p'), true})},
          {"add-secrets", request(12, AddSecrets{"secret:... not a real one\n"})},
          {"cause-fault", request(13, CauseFault{DrillFault::freeze, "", true, true, BootId{std::string(64, 'b')}})},
          {"ask-duetd", request(14, AskDuetd{"bytes"})},
          {"control-sbd", request(15, ControlSbd{SbdVerb::read})}};
}

Named<NodeReply> sample_node_replies() {
  return {{"done", {1, {}, {}}},
          {"refused", {2, Error{Errc::busy, "a", "b", "c"}, {}}},
          {"known-node", {3, {}, node('4')}},
          {"pair-by-code", {4, {}, PairByCode{node('4'), std::string(32, 'q')}}},
          {"facts", {5, {}, facts()}},
          {"fate", {6, {}, ChangeFate::switched}},
          {"file", {7, {}, FileState{true, "totem {\n}\n", std::string(64, 'd')}}},
          {"fence-key", {8, {}, FenceKey{std::string(32, 'q'), "k"}}},
          {"duetd-answer", {9, {}, DuetdAnswer{"bytes"}}}};
}

AdmindState sample_admind_state() {
  return {{node('4')},
          {StageChange{change_id, {"server1", "server4"}, {}, {node('1')}, true}, true, std::string(32, 'a')},
          {std::string(32, 'b'), {"server1"}}};
}

Named<SetupRequest> sample_setup_requests() {
  const PairHosts pair{{{"server4", "192.0.2.4", 2225}}, "code", "hacluster", "not a real one",
                       {std::string(64, '4')},           true};
  const SetUpCluster set_up{.name = "TestCluster",
                            .nodes = {{"server1", {"192.0.2.1"}}, {"server4", {}}},
                            .transport = "knet",
                            .transport_options = {{"ip_version", "ipv4"}},
                            .compression = {{"model", "zlib"}},
                            .crypto = {{"cipher", "aes256"}},
                            .links = {{{"linknumber", "0"}, {"mcastport", "5405"}}},
                            .totem = {{"token", "1000"}},
                            .quorum = {{"wait_for_all", "1"}},
                            .overwrite = true,
                            .dry_run = true};
  return {{"make-pairing-code", {1, MakePairingCode{}}},
          {"pair-hosts", {2, pair}},
          {"forget-hosts", {3, ForgetHosts{{"server4"}}}},
          {"list-hosts", {4, ListHosts{}}},
          {"set-up-cluster", {5, set_up}},
          {"control-nodes", {6, ControlNodes{ClusterVerb::stop, {"server4"}, true}}},
          {"change-corosync", {7, ChangeCorosync{"totem {\n}\n", std::string(64, 'e'), true}}},
          {"distribute-fence-key", {8, DistributeFenceKey{"hv1", true}}},
          {"describe-nodes", {9, DescribeNodes{{"server1"}, examine}}},
          {"reload-corosync", {10, ReloadCorosync{}}},
          {"unblock-quorum", {11, UnblockQuorum{}}},
          {"keep-secret", {12, KeepSecret{"not a real one"}}},
          {"cause-fault-on",
           {13, CauseFaultOn{"server1", {DrillFault::panic, "", true, true, BootId{std::string(64, 'b')}}}}},
          {"ask-duetd-on", {14, AskDuetdOn{"server1", {"bytes"}}}},
          {"control-sbd-on", {15, ControlSbdOn{"server1", {SbdVerb::disable}}}}};
}

Named<SetupReply> sample_setup_replies() {
  const SetupResult result{Error{Errc::dangerous, "a", "b", "c"},
                           {Error{Errc::refused, "g", "h", "i"}},
                           "text",
                           {{"server4", Error{Errc::timeout, "d", "e", "f"}, facts(), std::string(64, '4')}},
                           {node('1')},
                           "bytes"};
  return {{"progress", {1, SetupProgress{"server1", "Succeeded", true}}}, {"result", {2, result}}};
}

}  // namespace duet::test
