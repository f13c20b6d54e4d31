// SPDX-License-Identifier: Apache-2.0
// duet-virtd setup: a file that the daemon reads; what was there stays, and the same command again changes nothing.
#include "daemon/virtd/set_up.hpp"

#include <stdlib.h>
#include <sys/stat.h>

#include <filesystem>
#include <fstream>
#include <sstream>

#include "core/fencehost/host_config.hpp"
#include "tests/catch.hpp"

using namespace duet;
using namespace duet::virtd;

namespace {

struct SetUpFolder {
  SetUpFolder() {
    std::string name = std::filesystem::temp_directory_path().string() + "/duet-set-up-XXXXXX";
    path = mkdtemp(name.data());
  }
  ~SetUpFolder() { std::filesystem::remove_all(path); }
  SetUpFolder(const SetUpFolder&) = delete;
  SetUpFolder& operator=(const SetUpFolder&) = delete;
  std::string path;
};

std::string content(const std::string& path) {
  std::ostringstream text;
  text << std::ifstream{path}.rdbuf();
  return text.str();
}

fencehost::HostConfig read(const fencehost::ConfNode& root) {
  return fencehost::read_host_config(root).value();
}

const std::string pair_domains = "192.0.2.1:Node1,2001:db8::1:Node1,192.0.2.4:Node4";

/// A host that has been set up before, on libvirt's test driver, whose one domain is called "test".
struct SetUpHost {
  explicit SetUpHost(const std::string& groups)
      : root{configured(fencehost::parse_conf("backends { libvirt { uri = \"test:///default\"; } }\n" + groups).value(),
                        {}, "lo")
                 .value()} {}
  Result<bool> limit(const std::string& typed, const std::string& offered, bool is_new = false) {
    SetUpWishes wishes;
    wishes.domains = typed;
    return limit_key(root, is_new, wishes, offered, [this](const std::string& line) { said += line + "\n"; });
  }
  [[nodiscard]] bool allows(const char* address, const char* domain) const {
    return fencehost::Permissions{read(root).groups}.allows(net::parse_address(address).value(), {domain, "none"});
  }

  fencehost::ConfNode root;
  std::string said;
};

}  // namespace

TEST_CASE("set-up: a new host is refused until the pair's machines are named", "[virtd]") {
  const SetUpFolder folder;
  Options options;
  options.conf_file = folder.path + "/fence_virt.conf";
  options.set_up.interface = "lo";
  options.set_up.key_file = folder.path + "/cluster/fence_xvm.key";
  std::string said;
  CHECK(set_up(options, [&said](const std::string& line) { said += line + "\n"; }) == 1);
  CHECK_THAT(said, Catch::Contains("--domains=") && Catch::Contains("--fence-map="));
  CHECK(std::filesystem::is_empty(folder.path));
}

TEST_CASE("set-up: a pair is added to the groups that exist", "[virtd]") {
  SetUpHost host{R"(groups { group { ip = "192.0.2.9"; uuid = "web"; } })"};
  const bool typed = GENERATE(false, true);
  CHECK(host.limit(typed ? pair_domains : "", typed ? "" : pair_domains).value());
  CHECK(host.allows("192.0.2.9", "web"));
  CHECK(host.allows("192.0.2.1", "Node4"));
  CHECK_FALSE(host.allows("192.0.2.1", "web"));
  CHECK_FALSE(host.allows("192.0.2.9", "Node1"));
  CHECK_FALSE(host.limit(pair_domains, "").value());
  CHECK(host.limit("192.0.2.1:Node1,192.0.2.5:Node4", "").value());  // a new address
  CHECK(host.allows("192.0.2.5", "Node1"));
  CHECK(read(host.root).groups->size() == 2);
}

TEST_CASE("set-up: a node's offer neither limits an existing host nor takes a listed domain", "[virtd]") {
  SetUpHost open{""};
  CHECK_FALSE(open.limit("", pair_domains).value());
  CHECK_FALSE(read(open.root).groups);
  CHECK_THAT(open.said, Catch::Contains("still controls every domain") && Catch::Contains(pair_domains));
  SetUpHost shared{R"(groups { group { ip = "192.0.2.9"; uuid = "6695eb01-f6a4-8304-79aa-97f2502e193f"; } })"};
  CHECK_FALSE(shared.limit("", "192.0.2.1:Node1,192.0.2.4:test").value());  // the same domain by its name
  CHECK_FALSE(shared.allows("192.0.2.1", "test"));
  CHECK_FALSE(shared.limit("", "localhost:Node1", true));
}

TEST_CASE("set-up: without a file the defaults, the interface, and only the nodes may ask", "[virtd]") {
  auto root = configured(std::nullopt, {}, "virbr0");
  REQUIRE(root);
  REQUIRE(limit_key(*root, true, {}, pair_domains, [](const std::string&) {}));
  const auto config = read(*root);
  CHECK(config.interface == "virbr0");
  CHECK(config.key_file == "/etc/cluster/fence_xvm.key");
  CHECK(config.uris == std::vector<std::string>{"qemu:///system"});
  REQUIRE(config.groups);
  REQUIRE(config.groups->size() == 1);
  CHECK(config.groups->front().addresses.size() == 3);
  CHECK(config.groups->front().domains == std::vector<std::string>{"Node1", "Node4"});
  CHECK(config.warnings.empty());
}

TEST_CASE("set-up: what the file says stays, unless an option says otherwise", "[virtd]") {
  const auto before = fencehost::parse_conf(
      "fence_virtd { listener = \"multicast\"; backend = \"libvirt\"; }\n"
      "listeners { multicast { interface = \"br7\"; port = \"1300\"; key_file = \"/etc/k\"; } }\n"
      "backends { libvirt { uri = \"lxc:///system\"; } }\n"
      "groups { group { ip = \"192.0.2.9\"; uuid = \"web\"; } }\n");
  REQUIRE(before);
  const auto same = configured(*before, {}, "");
  REQUIRE(same);
  CHECK(fencehost::write_conf(*same).value() == fencehost::write_conf(*before).value());
  SetUpWishes wishes;
  wishes.uri = "qemu:///system";
  const auto changed = configured(*before, wishes, "br8");
  REQUIRE(changed);
  const auto config = read(*changed);
  CHECK(config.interface == "br8");
  CHECK(config.port == 1300);
  CHECK(config.uris == std::vector<std::string>{"qemu:///system"});
  CHECK(config.groups->front().domains == std::vector<std::string>{"web"});
}

TEST_CASE("set-up: its options belong to it alone, and a node to its code", "[virtd]") {
  const auto read_words = [](std::vector<std::string> words) {
    std::vector<char*> argv;
    for (std::string& word : words) argv.push_back(word.data());
    const int count = static_cast<int>(argv.size());
    argv.push_back(nullptr);
    return read_options(count, argv.data());
  };
  const auto options =
      read_words({"duet-virtd", "setup", "--interface=br0", "-f", "/x", "--from=server1", "--token=C"});
  REQUIRE(options);
  CHECK(options->job == Job::set_up);
  CHECK(options->conf_file == "/x");
  CHECK(options->set_up.interface == "br0");
  CHECK(options->set_up.token == "C");
  CHECK(options->set_up.restart);
  CHECK_FALSE(read_words({"duet-virtd", "setup", "--no-restart"})->set_up.restart);
  CHECK_FALSE(read_words({"duet-virtd", "--interface=br0"}));
  CHECK_FALSE(read_words({"duet-virtd", "setup", "--from=server1"}));
  CHECK_FALSE(read_words({"duet-virtd", "setup", "--uri="}));
}

TEST_CASE("set-up: nodes and domains as they are typed", "[virtd]") {
  const auto nodes = read_node_domains("server1:Node1,2001:db8::4:Node4;server9:web 3");
  REQUIRE(nodes);
  REQUIRE(nodes->size() == 3);
  CHECK(nodes->at(1).node == "2001:db8::4");
  CHECK(nodes->at(1).domain == "Node4");
  CHECK(nodes->at(2).domain == "web 3");
  for (const char* wrong : {"server1", "server1:", ":Node1", "server1:Node1,,"}) CHECK_FALSE(read_node_domains(wrong));
}

TEST_CASE("set-up: file and key are made once, for root's eyes only", "[virtd]") {
  const SetUpFolder folder;
  Options options;
  options.conf_file = folder.path + "/fence_virt.conf";
  options.set_up.interface = "lo";
  options.set_up.uri = "test:///default";
  options.set_up.domains = pair_domains;
  options.set_up.key_file = folder.path + "/cluster/fence_xvm.key";
  std::string said;
  const auto print = [&said](const std::string& line) { said += line + "\n"; };
  static_cast<void>(set_up(options, print));  // the checks depend on the machine
  CHECK_THAT(said,
             Catch::Contains("fence_virt.conf written, interface lo\n") && Catch::Contains("fence_xvm.key created"));
  const std::string conf = content(options.conf_file);
  const std::string key = content(options.set_up.key_file);
  CHECK(key.size() == 4096);
  struct stat about {};
  REQUIRE(stat(options.set_up.key_file.c_str(), &about) == 0);
  CHECK((about.st_mode & 0777) == 0600);
  said.clear();
  static_cast<void>(set_up(options, print));
  CHECK_THAT(said, Catch::Contains("fence_virt.conf exists and is left unchanged\n") && !Catch::Contains("created"));
  CHECK(content(options.conf_file) == conf);
  CHECK(content(options.set_up.key_file) == key);
}

TEST_CASE("set-up: a file that cannot be read is not replaced", "[virtd]") {
  const SetUpFolder folder;
  Options options;
  options.conf_file = folder.path + "/fence_virt.conf";
  std::ofstream{options.conf_file} << "fence_virtd { listener = ";
  std::string said;
  CHECK(set_up(options, [&said](const std::string& line) { said += line + "\n"; }) == 1);
  CHECK_THAT(said, Catch::StartsWith("not set up: "));
  CHECK(content(options.conf_file) == "fence_virtd { listener = ");
}
