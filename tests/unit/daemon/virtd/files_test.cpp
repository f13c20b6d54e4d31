// SPDX-License-Identifier: Apache-2.0
// Key, configuration and orders on real files and sockets.
#include "daemon/virtd/files.hpp"

#include <fcntl.h>
#include <sys/socket.h>
#include <sys/stat.h>

#include <array>
#include <filesystem>
#include <fstream>

#include "core/fencehost/power_wire.hpp"
#include "daemon/virtd/helper.hpp"
#include "daemon/virtd/options.hpp"
#include "daemon/virtd/order_channel.hpp"
#include "platform/process/read_file.hpp"
#include "tests/catch.hpp"

namespace duet::virtd {

namespace {

/// A directory that goes with the test.
struct FilesFolder {
  std::string path;
  FilesFolder() {
    std::string pattern = std::filesystem::temp_directory_path() / "duet-virtd-test-XXXXXX";
    REQUIRE(mkdtemp(pattern.data()) != nullptr);
    path = pattern;
  }
  ~FilesFolder() { std::filesystem::remove_all(path); }
  FilesFolder(const FilesFolder&) = delete;
  FilesFolder& operator=(const FilesFolder&) = delete;
  std::string file(const char* name, const std::string& content, mode_t mode = 0600) const {
    const std::string full = path + "/" + name;
    std::ofstream{full, std::ios::binary} << content;
    REQUIRE(chmod(full.c_str(), mode) == 0);
    return full;
  }
};

Options parse(std::vector<std::string> words) {
  words.insert(words.begin(), "duet-virtd");
  std::vector<char*> argv;
  for (std::string& word : words) argv.push_back(word.data());
  argv.push_back(nullptr);
  auto options = read_options(static_cast<int>(words.size()), argv.data());
  REQUIRE(options);
  return *options;
}

}  // namespace

TEST_CASE("files: a key is taken only from a file of its owner alone", "[virtd][V28]") {
  const FilesFolder folder;
  std::vector<std::string> warnings;
  CHECK(read_key_file(folder.file("good", std::string(5000, 'k')), warnings)->size() == 4096);
  CHECK(warnings.empty());
  CHECK(read_key_file(folder.file("short", "1234567"), warnings)->size() == 7);
  CHECK(warnings.size() == 1);
  CHECK(read_key_file(folder.file("open", std::string(64, 'k'), 0644), warnings).error().code == Errc::not_permitted);
  CHECK_FALSE(read_key_file(folder.file("empty", ""), warnings));
  CHECK_FALSE(read_key_file(folder.file("zero", std::string(64, '\0')), warnings));
  CHECK(read_key_file(folder.path + "/missing", warnings).error().code == Errc::not_found);
  CHECK(read_key_file(folder.path, warnings).error().code == Errc::invalid_argument);
}

TEST_CASE("files: a configuration is replaced whole, and what was there is kept", "[virtd]") {
  const FilesFolder folder;
  const std::string path = folder.path + "/fence_virt.conf";
  REQUIRE(replace_with_backup(path, "first"));
  REQUIRE(replace_with_backup(path, "second"));
  REQUIRE(replace_with_backup(path, "third"));
  CHECK(*read_file(path) == "third");
  CHECK(*read_file(path + ".bak") == "second");
  CHECK_FALSE(std::filesystem::exists(path + ".new"));
}

TEST_CASE("files: a pid file is held by one", "[virtd]") {
  const FilesFolder folder;
  const auto first = write_pid_file(folder.path + "/pid");
  REQUIRE(first);
  CHECK(*read_file(folder.path + "/pid") == std::to_string(getpid()));
  CHECK(write_pid_file(folder.path + "/pid").error().code == Errc::busy);
}

TEST_CASE("order_channel: packets keep their borders and carry a descriptor", "[virtd]") {
  auto pair = make_channel();
  REQUIRE(pair);
  CHECK(receive_packet(pair->helper.get(), false).error().code == Errc::try_again);
  REQUIRE(send_packet(pair->parser.get(), as_bytes("one"), pair->helper.get(), false));
  REQUIRE(send_packet(pair->parser.get(), as_bytes("second"), -1, false));
  auto first = receive_packet(pair->helper.get(), false);
  REQUIRE((first && *first));
  CHECK((*first)->bytes.size() == 3);
  CHECK((*first)->descriptor);
  auto second = receive_packet(pair->helper.get(), false);
  REQUIRE((second && *second));
  CHECK((*second)->bytes.size() == 6);
  CHECK_FALSE((*second)->descriptor);
  const Bytes large(fencehost::power_message_max + 1);
  REQUIRE(send_packet(pair->parser.get(), large, -1, false));
  CHECK(receive_packet(pair->helper.get(), false).error().code == Errc::malformed);
  pair->parser.reset();
  auto end = receive_packet(pair->helper.get(), false);
  REQUIRE(end);
  CHECK_FALSE(end->has_value());
}

TEST_CASE("order_channel: a connection that the other side closed is not open", "[virtd][S8]") {
  std::array<int, 2> ends{};
  REQUIRE(socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends.data()) == 0);
  const UniqueFd ours{ends[0]};
  UniqueFd theirs{ends[1]};
  CHECK(still_open(ours.get()));
  theirs.reset();
  CHECK_FALSE(still_open(ours.get()));
}

TEST_CASE("helper: only local URIs need no network", "[virtd]") {
  CHECK(all_local({"qemu:///system", "lxc:///system", "test:///path/to.xml", "qemu+unix:///system"}));
  CHECK_FALSE(all_local({"qemu:///system", "qemu+ssh://host/system"}));
  CHECK_FALSE(all_local({"qemu://host/system"}));
  CHECK_FALSE(all_local({"qemu+tcp:///system"}));
  CHECK_FALSE(all_local({"nonsense"}));
}

TEST_CASE("options: the original's letters, and errors for what is unknown", "[virtd]") {
  const Options all = parse({"-F", "-d", "99", "-f", "/c", "-p", "/pid", "-w"});
  CHECK(all.job == Job::serve);
  CHECK(all.foreground);
  CHECK(all.debug == 99);
  CHECK(all.conf_file == "/c");
  CHECK(all.pid_file == "/pid");
  CHECK(all.wait_for_init);
  CHECK(parse({"-c"}).job == Job::configure);
  CHECK(parse({"-l"}).job == Job::list_plugins);
  CHECK(parse({"-V"}).job == Job::version);
  CHECK(parse({"--check"}).job == Job::check);
  CHECK(parse({"--status"}).job == Job::show_status);
  CHECK(parse({"-h"}).job == Job::help);
  for (std::vector<std::string> words :
       {std::vector<std::string>{"-x"}, {"-d", "many"}, {"-f"}, {"--nothing"}, {"word"}}) {
    words.insert(words.begin(), "duet-virtd");
    std::vector<char*> argv;
    for (std::string& word : words) argv.push_back(word.data());
    argv.push_back(nullptr);
    CAPTURE(words[1]);
    CHECK_FALSE(read_options(static_cast<int>(words.size()), argv.data()));
  }
}

}  // namespace duet::virtd
