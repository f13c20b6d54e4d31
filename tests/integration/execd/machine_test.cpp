// SPDX-License-Identifier: Apache-2.0
// Orders about the machine itself, given to a real duet-execd. None of them here starts or stops a unit: the systemd is
// the one of this machine. tests/e2e does that.
#include <sys/stat.h>

#include <csignal>
#include <fstream>
#include <memory>

#include "core/codec/machine_codec.hpp"
#include "tests/catch.hpp"
#include "tests/integration/execd/executor.hpp"

using namespace duet;
using namespace duet::test;

namespace {

const std::string change(32, 'c');
const std::string long_key = std::string(200, 'a') + 'b';

/// A connection as duet-admind has it.
class Admin {
 public:
  explicit Admin(const Executor& executor) {
    REQUIRE(eventually([&] {
      auto connection = ipc::Client::connect(executor.admin_socket(), {geteuid()});
      if (!connection) return false;
      connection_.emplace(std::move(*connection));
      return true;
    }));
  }
  std::uint64_t send(MachineOrderBody body) {
    REQUIRE(connection_->send(encode(MachineOrder{++number_, std::move(body)}), boot_now() + patience));
    return number_;
  }
  MachineReply receive() {
    const auto frame = connection_->receive(boot_now() + patience);
    REQUIRE(frame);
    const auto reply = decode_machine_reply(*frame);
    REQUIRE(reply);
    return *reply;
  }
  MachineReply ask(MachineOrderBody body) {
    const std::uint64_t number = send(std::move(body));
    const MachineReply reply = receive();
    CHECK(reply.number == number);
    return reply;
  }
  void send_bytes(const Bytes& bytes) { REQUIRE(connection_->send(bytes, boot_now() + patience)); }

 private:
  std::optional<ipc::Client> connection_;
  std::uint64_t number_ = 100;
};

std::string content_of(const std::string& path) {
  std::ifstream file{path};
  return {std::istreambuf_iterator<char>{file}, {}};
}

}  // namespace

TEST_CASE("execd machine: a file is staged, switched to and read", "[execd]") {
  Executor executor;
  executor.start();
  Admin admin{executor};
  CHECK_FALSE(admin.ask(StageFiles{change, {{FileKind::corosync_key, long_key}}}).error);
  const MachineReply before = admin.ask(ReadFile{FileKind::corosync_key});
  REQUIRE(before.file);
  CHECK_FALSE(before.file->exists);
  CHECK_FALSE(admin.ask(SwitchFiles{change}).error);
  const MachineReply after = admin.ask(ReadFile{FileKind::corosync_key});
  REQUIRE(after.file);
  CHECK(after.file->exists);
  CHECK(after.file->content.empty());
  CHECK(content_of(executor.directory() + "/etc/corosync/authkey") == long_key);
}

TEST_CASE("execd machine: an order that is refused is answered, and the next one is served", "[execd]") {
  Executor executor;
  executor.start();
  Admin admin{executor};
  const MachineReply refused = admin.ask(StageFiles{"../../etc/passwd", {{FileKind::corosync_key, long_key}}});
  REQUIRE(refused.error);
  CHECK(refused.error->code == Errc::malformed);
  admin.send_bytes({1, 2, 3});
  CHECK(admin.receive().error);
  CHECK(admin.ask(SwitchFiles{change}).error->code == Errc::not_found);
}

TEST_CASE("execd machine: a duet-execd killed while switching ends the switch when it comes again", "[execd]") {
  Executor executor;
  executor.start();
  {
    Admin admin{executor};
    REQUIRE_FALSE(admin.ask(StageFiles{change, {{FileKind::corosync_key, long_key}}}).error);
  }
  executor.stop(SIGKILL);
  const std::string own = executor.directory() + "/lib/duet-execd/";
  REQUIRE(rename((own + "staged").c_str(), (own + "switching").c_str()) == 0);
  executor.start();
  // Before it answers anybody; its socket is there earlier.
  CHECK_FALSE(Admin{executor}.ask(ReadFile{FileKind::corosync_key}).error);
  CHECK(content_of(executor.directory() + "/etc/corosync/authkey") == long_key);
}

TEST_CASE("execd machine: a password goes by stdin, whatever is not a clear yes is a no", "[execd]") {
  Executor executor;
  executor.install("own", "checkpw",
                   "cat > " + executor.scratch("stdin") + "; echo \"$@\" > " + executor.scratch("arguments") +
                       "\n"
                       "case $1 in right) exit 0;; crash) kill -SEGV $$;; slow) exec sleep 60;; *) exit 70;; esac");
  executor.start();
  Admin admin{executor};
  CHECK_FALSE(admin.ask(CheckPassword{"right", "geheim"}).error);
  CHECK(content_of(executor.scratch("stdin")) == "geheim");
  CHECK(content_of(executor.scratch("arguments")) == "right\n");
  for (const auto& [user, why] : {std::pair{"wrong", "user or password is wrong"},
                                  std::pair{"crash", "PAM gave no answer in time, or crashed"}}) {
    CAPTURE(user);
    const MachineReply reply = admin.ask(CheckPassword{user, "geheim"});
    REQUIRE(reply.error);
    CHECK(reply.error->code == Errc::not_permitted);
    CHECK(reply.error->why == why);
  }
  // A module that hangs: others are served meanwhile, duetd's orders too (L9).
  const std::uint64_t slow = admin.send(CheckPassword{"slow", "geheim"});
  CHECK_FALSE(admin.ask(CheckPassword{"right", "geheim"}).error);
  executor.install("ocf/test", "good", "exit 0");
  Client duetd{executor};
  CHECK(duetd.run(order(1, "good", Action::monitor)).outcome.exit_code == 0);
  const MachineReply late = admin.receive();
  CHECK(late.number == slow);
  REQUIRE(late.error);
  CHECK(late.error->why == "PAM gave no answer in time, or crashed");
}

TEST_CASE("execd machine: of who is no administrator the password is not looked at", "[execd]") {
  Executor executor;
  executor.install("own", "checkpw", std::string{"exec "} + DUET_CHECKPW + " \"$@\"");
  executor.start();
  Admin admin{executor};
  const MachineReply reply = admin.ask(CheckPassword{"nobody", "geheim"});
  REQUIRE(reply.error);
  CHECK(reply.error->why == "the user is not in the group haclient");  // PAM would say that the password is wrong
}

TEST_CASE("execd machine: without a checker every password is refused", "[execd]") {
  Executor executor;
  executor.start();
  Admin admin{executor};
  const MachineReply reply = admin.ask(CheckPassword{"root", "geheim"});
  REQUIRE(reply.error);
  CHECK(reply.error->code == Errc::not_permitted);
}

TEST_CASE("execd machine: a slow disk holds up neither duetd nor who asks for a password", "[execd]") {
  struct SlowDisk {
    SlowDisk() { std::ofstream{"/run/slow-disk"} << 2 * patience / 1ms; }  // for each fsync, or until it ends
    SlowDisk(const SlowDisk&) = delete;
    SlowDisk& operator=(const SlowDisk&) = delete;
    ~SlowDisk() { remove("/run/slow-disk"); }
  };
  Executor executor;
  executor.install("ocf/test", "good", "exit 0");
  executor.install("own", "checkpw", "exit 0");
  executor.start(SLOW_DISK);
  Admin admin{executor};
  Client duetd{executor};
  auto slow = std::make_unique<SlowDisk>();
  const std::uint64_t staging = admin.send(StageFiles{change, {{FileKind::corosync_key, long_key}}});
  CHECK(duetd.run(order(1, "good", Action::monitor)).outcome.exit_code == 0);
  CHECK_FALSE(admin.ask(CheckPassword{"right", "geheim"}).error);  // its answer comes first
  slow = nullptr;
  const MachineReply staged = admin.receive();
  CHECK(staged.number == staging);
  CHECK_FALSE(staged.error);

  slow = std::make_unique<SlowDisk>();
  // Nor does it hold up the next process, which finds either nothing staged or everything.
  admin.send(StageFiles{change, {{FileKind::corosync_key, long_key}}});
  CHECK_FALSE(admin.ask(CheckPassword{"right", "geheim"}).error);  // so the disk has begun
  const Instant told = boot_now();
  executor.stop(SIGTERM);
  CHECK(boot_now() - told < patience);  // the disk takes twice as long
}
