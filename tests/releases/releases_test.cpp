// SPDX-License-Identifier: Apache-2.0
// The files of each earlier release open, and nothing in them is lost. What is expected comes from that release: its
// bytes, and what it printed about them.

#include <cstring>
#include <filesystem>
#include <fstream>
#include <nlohmann/json.hpp>
#include <set>
#include <sstream>

#include "cli/formats/config_text.hpp"
#include "cli/render/history_json.hpp"
#include "core/agentapi/kept_secrets.hpp"
#include "core/base/digest.hpp"
#include "core/base/format.hpp"
#include "core/base/text.hpp"
#include "core/codec/event_codec.hpp"
#include "core/codec/handover_codec.hpp"
#include "core/node/node_core.hpp"
#include "daemon/admind/common/memory.hpp"
#include "daemon/alertd/saved_state.hpp"
#include "daemon/duetd/stored_view.hpp"
#include "daemon/execd/rollout/file_steps.hpp"
#include "platform/listed/consent.hpp"
#include "platform/process/replaced_files.hpp"
#include "platform/process/run_record.hpp"
#include "platform/store/event_file.hpp"
#include "platform/store/store_image.hpp"
#include "status/event_json.hpp"
#include "status/incidents.hpp"
#include "status/moves.hpp"
#include "tests/catch.hpp"
#include "tests/prerequisites.hpp"
#include "tests/unit/cli/fixture.hpp"
#include "tests/unit/platform/store/store_samples.hpp"

namespace duet::released {
namespace {

namespace fs = std::filesystem;
using Commands = std::vector<std::vector<std::string>>;
using nlohmann::json;
using test::TemporaryDirectory;

std::set<fs::path> releases() {
  std::set<fs::path> folders;
  for (const auto& entry : fs::directory_iterator{DUET_RELEASES}) {
    if (entry.is_directory()) folders.insert(entry.path());
  }
  REQUIRE_FALSE(folders.empty());
  return folders;
}

/// The release `first`, and the later ones.
std::set<fs::path> releases_from(const char* first) {
  auto folders = releases();
  std::erase_if(folders, [&](const fs::path& one) { return ::strverscmp(one.filename().c_str(), first) < 0; });
  REQUIRE_FALSE(folders.empty());
  return folders;
}

std::string content(const fs::path& path) {
  const std::ifstream file{path};
  CAPTURE(path);
  REQUIRE(file.is_open());
  std::ostringstream text;
  text << file.rdbuf();
  return text.str();
}

/// Today's text has every value of the release's. It may have more keys.
void check_keeps(const json& then, const json& now) {
  for (const json& change : json::diff(then, now)) {
    INFO(change.dump());
    CHECK((change.at("op") == "add" && !change.at("path").get<std::string>().ends_with("/-")));
  }
}

std::string replaced(std::string text, std::string_view old, std::string_view by) {
  if (const std::size_t at = text.find(old); at != std::string::npos) text.replace(at, old.size(), by);
  return text;
}

/// From 0.6.0 on, an export masks the path of the webhook's URL.
std::string with_whole_url(const fs::path& file) {
  return file.stem() == "export" ? replaced(content(file), ":9/<hidden>", ":9/duet") : content(file);
}

void check_keeps_file(const fs::path& then, const std::string& now) {
  CAPTURE(then);
  json released = json::parse(with_whole_url(then));
  if (released.value("schema", "") == "duet.config/1") released["schema"] = "duet.config/2";  // which includes it
  released.erase("secret_references");                                                        // only a backup has them
  check_keeps(released, json::parse(now));
}

/// The object with that id in an export; null if there is none. Its operations are left out: the agent suggests them.
json object_in(const json& part, const std::string& id) {
  if (!part.is_structured()) return {};
  if (part.is_object() && part.value("id", json{}) == id) {
    json found = part;
    found.erase("operations");
    return found;
  }
  for (const json& inner : part) {
    if (json found = object_in(inner, id); !found.is_null()) return found;
  }
  return {};
}

/// The nodes printed their times in UTC.
void use_utc() {
  ::setenv("TZ", "UTC", 1);
  ::tzset();
}

void install(const fs::path& file, const fs::path& folder) {
  fs::copy(file, folder);
  fs::permissions(folder / file.filename(), fs::perms::owner_read | fs::perms::owner_write);
}

/// A state directory with a copy of the release's store.
struct StoreCopy : TemporaryDirectory {
  explicit StoreCopy(const fs::path& release) {
    for (const auto& entry : fs::directory_iterator{DUET_RELEASED_STORES / release.filename()}) install(entry, path());
  }

  [[nodiscard]] StoreFile open() const {
    auto store = StoreFile::open(StateDirectory::open(path()).value());
    if (!store) FAIL(store.error().what << ": " << store.error().why);
    return std::move(*store);
  }

  /// The body of each row, not decoded.
  [[nodiscard]] std::multiset<std::string> rows() const {
    auto rows = Rows::open(file("store.db")).value();
    std::multiset<std::string> bodies;
    std::string damage;
    for (const Table table : all_tables) {
      const auto found = rows.read(table, Rows::Order::by_key, damage);
      for (const Row& row : found.value()) bodies.insert(to_hex(row.body));
    }
    CHECK(damage.empty());
    return bodies;
  }
};

std::multiset<std::string> rows_of(const StoreImage& image) {
  std::multiset<std::string> bodies;
  for (const StoreRecord& record : records_of(image)) bodies.insert(to_hex(encode(record)));
  return bodies;
}

ClusterConfig stored_config(const fs::path& release) {
  return stored_view(StoreCopy{release}.open().take_image(), "server4").effective;
}

/// The configuration that these commands give an empty cluster. They are forced: the fake agents lack parameters.
std::string rebuilt_by(const Commands& commands, const fs::path& release) {
  cli::test::FakeDaemon daemon;
  daemon.view = cli::test::empty_view();
  daemon.view.effective.name = stored_config(release).name;
  for (std::vector<std::string> words : commands) {
    words.emplace_back("--force");
    const auto done = cli::test::duet(daemon, words, {.input = {"a-secret"}});
    CAPTURE(words, done.err);
    REQUIRE(done.code == 0);
  }
  return cli::config_json(daemon.view.effective);
}

std::vector<ClusterEvent> stored_events(const fs::path& release) {
  const TemporaryDirectory state;
  install(release / "events", state.path());
  const auto loop = Loop::create().value();
  const EventFile::Handlers handlers{[](std::uint64_t) { return std::vector<ClusterEvent>{}; },
                                     [](const std::string& why) { FAIL_CHECK(why); }};
  return EventFile{*loop, state.path(), handlers, {}}.load();
}

/// A node with the release's unfinished roll-out. The path in the record is changed to a file of the test.
struct RolloutCopy : TemporaryDirectory, execd::FileUsers {
  RolloutCopy(const fs::path& release, const std::string& stage) {
    constexpr std::string_view on_the_node = "/etc/haproxy/hosts.map";
    std::string record = content(release / "rollout-tried");
    record.replace(record.find(on_the_node), on_the_node.size(), target);
    fs::create_directory(file("duet-execd"));
    fs::permissions(file("duet-execd"), fs::perms::owner_all);
    std::ofstream{file("duet-execd/" + stage)} << record;
    std::ofstream{target} << "new\n";
  }

  Result<execd::StepReport> test(const ReadinessList& /*list*/, const std::vector<ListedContent>& /*files*/) override {
    return fail(Errc::refused, "the end of a roll-out needs no test");
  }
  Result<execd::StepReport> reload(const ReadinessList& /*list*/, const std::vector<std::string>& names,
                                   bool /*checked*/) override {
    for (const std::string& name : names) reloaded += name;
    return {};
  }

  std::string target = file("hosts.map");
  std::string reloaded;
  execd::FileSteps steps{file("readiness.conf"), path(), *this};
};

}  // namespace

TEST_CASE("releases: every row of a store is read with all its fields", "[releases]") {
  for (const fs::path& release : releases()) {
    CAPTURE(release);
    const StoreImage image = StoreCopy{release}.open().take_image();
    CAPTURE(image.damaged);
    REQUIRE(image.damaged.empty());
    CHECK(rows_of(image) == StoreCopy{release}.rows());
    CHECK(image.joins.size() == 2);
    CHECK(image.solo.epoch > 0);
    CHECK(image.evidence.at(0).node == cli::test::server1);
    CHECK(std::ranges::contains(image.fencing, "vmfence", &FenceEvent::device));
    CHECK(image.stop_failed.at(0).resource == "stuck");
    CHECK(image.overrides.at(0).command == "resource disable app");
    CHECK(std::ranges::contains(image.verified_devices, "vmfence"));
    if (!releases_from("0.6.0").contains(release)) CHECK(image.verified_devices.size() == 1);
  }
}

TEST_CASE("releases: a store has the configuration and history that its release printed", "[releases]") {
  use_utc();
  for (const fs::path& release : releases()) {
    CAPTURE(release);
    check_keeps_file(release / "export.json", cli::config_json(stored_config(release)));
    HistoryReply history;
    history.items = stored_history(StoreCopy{release}.open().take_image(), {StoreFile::history}).items;
    json printed = json::parse(content(release / "history.json"));
    // Commit 1 is derived from corosync.conf, and no version stores it.
    std::erase_if(printed.at("commits").get_ref<json::array_t&>(), [](const json& one) { return one["commit"] == 1; });
    CHECK(history.items.size() > 15);
    check_keeps(printed, json::parse(cli::history_json(history)));
  }
}

TEST_CASE("releases: a store has its node attributes", "[releases]") {
  for (const fs::path& release : releases_from("0.2.0")) {
    CAPTURE(release);
    const StoreImage image = StoreCopy{release}.open().take_image();
    Attributes values;
    for (const AttributeWrite& write : image.attributes) values[write.key.name] = write.value.value_or("");
    CHECK(values["site"] == "north");
    CHECK(values["pingd"] == "1000");
    CHECK(values["position"] == "42");
  }
}

TEST_CASE("releases: a store takes new records and keeps the old ones", "[releases]") {
  for (const fs::path& release : releases()) {
    CAPTURE(release);
    const StoreCopy store{release};
    StoreImage expected = store.open().take_image();
    REQUIRE(store.open().write({StoreDevice{"added"}}));
    expected.verified_devices.emplace_back("added");
    const StoreImage image = store.open().take_image();
    CHECK(image.damaged.empty());
    CHECK(rows_of(image) == rows_of(expected));
  }
}

TEST_CASE("releases: an event file has the events that its release printed", "[releases]") {
  use_utc();
  for (const fs::path& release : releases_from("0.2.0")) {
    CAPTURE(release);
    const auto events = stored_events(release);
    CHECK(events.size() > 30);
    CHECK(to_hex(encode_event_records(events)) == to_hex(as_bytes(content(release / "events"))));
    const ClusterConfig config = stored_config(release);
    json read = json::array();
    for (const ClusterEvent& event : events) read.push_back(json::parse(cli::event_json(event, config).dump()));
    check_keeps(json::parse(content(release / "events.json")).at("events"), read);
  }
}

TEST_CASE("releases: an event file has the moves that its release printed", "[releases]") {
  use_utc();
  for (const fs::path& release : releases_from("0.4.0")) {
    CAPTURE(release);
    const auto moves = cli::moves_in(stored_events(release));
    CHECK(std::ranges::count(moves, MoveCause::fencing, [](const MoveRecord& move) { return move.reason.cause; }) > 0);
    CHECK(std::ranges::count(moves, "hagroup", &MoveRecord::service) >= 3);
    check_keeps(json::parse(content(release / "events.json")).at("moves"), json::parse(cli::moves_json(moves).dump()));
  }
}

TEST_CASE("releases: an event file has the incidents that its release printed", "[releases]") {
  use_utc();
  for (const fs::path& release : releases_from("0.6.0")) {
    CAPTURE(release);
    const ClusterView view = stored_view(StoreCopy{release}.open().take_image(), "server4");
    json printed = json::parse(content(release / "events.json")).at("incidents");
    const json lasting = printed.at(0).at("began");  // only the running duetd knew its present state
    printed.erase(0);
    json read = json::array();
    for (const cli::Incident& incident : cli::incidents_in(stored_events(release), view)) {
      json one = json::parse(cli::incident_json(incident, view.effective).dump());
      if (one.at("began") != lasting) read.push_back(std::move(one));
    }
    for (json& incident : printed) {  // no record stores its sentence or its steps
      incident.erase("text");
      incident.erase("events");
    }
    CHECK(printed.size() > 5);
    check_keeps(printed, read);
  }
}

TEST_CASE("releases: a node has the fencing delay that it had learnt, and the time behind it", "[releases]") {
  for (const fs::path& release : releases_from("0.6.0")) {
    CAPTURE(release);
    const ClusterConfig config = stored_config(release);
    REQUIRE(is_secret_reference(config.device("ipmi-server1")->parameters.at("password")));
    const NodeCore node{{config.nodes.back().id, "server4", config.name, config.nodes, "1"},
                        StoreCopy{release}.open().take_image()};
    const DelayStatus delay = node.view({}, {}).delay.value();
    CHECK(node.fencing_delay() == delay.learnt_ms * 1ms);
    CHECK(formatted("{} has needed up to {:.1f} s to power {} off, so Duet has raised the fencing delay to {}s\n",
                    delay.devices, static_cast<double>(delay.took_ms) / 1000, delay.target,
                    delay.learnt_ms / 1000) == content(release / "learnt-delay.txt"));
  }
}

TEST_CASE("releases: a consent covers the same places", "[releases]") {
  test::skip_unless_root();
  for (const fs::path& release : releases_from("0.6.0")) {
    CAPTURE(release);
    const TemporaryDirectory etc;
    fs::create_directory(etc.file("duet"));
    fs::permissions(etc.file("duet"), fs::perms::owner_all);
    std::string text = content(release / "consent");
    while (text.contains("\n/etc/")) text = replaced(text, "\n/etc/", "\n" + etc.path() + "/");
    std::ofstream{etc.file("duet/consent")} << text;
    fs::permissions(etc.file("duet/consent"), fs::perms::owner_read);
    const Consent consent = read_consent(etc.path()).value();
    CHECK(consent.is_decided);
    CHECK(consent.paths == std::vector<std::string>{etc.file("haproxy"), etc.file("nginx"), etc.file("apache2"),
                                                    etc.file("httpd"), "/srv/site"});
  }
}

TEST_CASE("releases: a file of commands makes the objects that its release made of it", "[releases]") {
  for (const fs::path& release : releases_from("0.6.0")) {
    CAPTURE(release);
    const Commands commands{cli::test::words_of("resource create VIP ocf:heartbeat:Dummy --group hagroup"),
                            {"apply", "-f", release / "commands.duet"}};
    const json made = json::parse(rebuilt_by(commands, release));
    const json then = json::parse(content(release / "export.json"));
    for (const char* id : {"edge", "note", "filed", "location-edge-server4-200", "filed-last"}) {
      CAPTURE(id);
      REQUIRE_FALSE(object_in(then, id).is_null());
      check_keeps(object_in(then, id), object_in(made, id));
    }
  }
}

TEST_CASE("releases: each line of a readiness.conf keeps its meaning", "[releases]") {
  using Programs = std::map<std::string, std::vector<std::string>>;
  for (const fs::path& release : releases_from("0.4.0")) {
    CAPTURE(release);
    const auto list = parse_readiness_list(content(release / "readiness.conf"));
    REQUIRE(list);
    CHECK(list->files == std::map<std::string, std::string>{{"haproxy.cfg", "/etc/haproxy/haproxy.cfg"},
                                                            {"hosts.map", "/etc/haproxy/hosts.map"},
                                                            {"hosts", "/etc/hosts"}});
    CHECK(list->replaceable == std::set<std::string>{"haproxy.cfg", "hosts.map"});
    CHECK(list->reloads == Programs{{"hosts.map", {"/usr/bin/systemctl", "reload", "haproxy"}}});
    CHECK(list->tests == Programs{{"words", {"/usr/bin/test", "two words", "!=", "three more words"}}});
  }
}

TEST_CASE("releases: an unfinished roll-out can be kept or undone", "[releases]") {
  const bool keeps = GENERATE(true, false);
  for (const fs::path& release : releases_from("0.4.0")) {
    CAPTURE(release, keeps);
    RolloutCopy node{release, "rollout-tried"};
    const std::string marker = content(release / "rollout-marker");
    REQUIRE(node.steps.unfinished() == marker);
    const std::string change = marker.substr(0, marker.find(' '));
    REQUIRE(node.steps.take({keeps ? FileStep::keep : FileStep::restore, change, "hosts.map"}));
    CHECK(content(node.target) == (keeps ? "new\n" : "old\n\nlines\n"));
    CHECK(node.reloaded == (keeps ? "" : "hosts.map"));
    CHECK(node.steps.unfinished().empty());
  }
}

TEST_CASE("releases: a file that was still on trial is put back", "[releases]") {
  for (const fs::path& release : releases_from("0.4.0")) {
    CAPTURE(release);
    RolloutCopy node{release, "rollout-trying"};  // the same record has this name during the trial
    REQUIRE(node.steps.restore_untried());
    CHECK(content(node.target) == "old\n\nlines\n");
  }
}

TEST_CASE("releases: a replaced file is listed with its successor", "[releases]") {
  for (const fs::path& release : releases_from("0.5.0")) {
    CAPTURE(release);
    const auto files = list_replaced_files(release).value();
    REQUIRE(files.size() == 1);
    CHECK(files[0].name == "haproxy.cfg");
    CHECK(files[0].number == 1);
    CHECK(files[0].successor == to_hex(sha256(as_bytes(content(files[0].path) + "# rolled out\n"))).substr(0, 12));
  }
}

TEST_CASE("releases: the state of duet-admind has its nodes and the outcomes of its jobs", "[releases]") {
  for (const fs::path& release : releases_from("0.5.0")) {
    CAPTURE(release);
    const TemporaryDirectory directory;
    install(release / "admind-state", directory.path());
    fs::rename(directory.file("admind-state"), directory.file("state"));
    const auto memory = admind::Memory::open(directory.path()).value();
    CHECK(memory->find("server1"));
    const std::vector<KeptJob> jobs = memory->state().jobs;
    for (const auto kind : {PlannedJob::Kind::crash_test, PlannedJob::Kind::rollout}) {
      CHECK(std::ranges::any_of(jobs, [&](const KeptJob& kept) {
        return kept.job.kind == kind && kept.job.state == PlannedJob::State::succeeded;
      }));
    }
    REQUIRE(memory->update([](AdmindState&) {}));
    CHECK(to_hex(as_bytes(content(directory.file("state")))) == to_hex(as_bytes(content(release / "admind-state"))));
  }
}

TEST_CASE("releases: the file of secrets has the value to which the store refers", "[releases]") {
  for (const fs::path& release : releases_from("0.5.0")) {
    CAPTURE(release);
    const ClusterConfig config = stored_config(release);
    Attributes options = std::ranges::find(config.alerts, "ops", &Alert::id)->options;
    REQUIRE(is_secret_reference(options.at("secret")));
    REQUIRE(reveal_secrets(options, content(release / "duet-secrets")));
    CHECK(options.at("secret") == "example-key-of-the-fixtures");
  }
}

TEST_CASE("releases: a backup has the references to the store's secrets", "[releases]") {
  for (const fs::path& release : releases_from("0.6.0")) {
    CAPTURE(release);
    CHECK(json::parse(content(release / "backup.json")).at("secret_references") ==
          json::parse(cli::backup_json(stored_config(release))).at("secret_references"));
  }
}

TEST_CASE("releases: the set-up command of a backup asks for the same cluster", "[releases]") {
  for (const fs::path& release : releases_from("0.5.0")) {
    CAPTURE(release);
    const std::string line = content(release / "setup.txt");
    REQUIRE(line.starts_with("duet "));
    cli::test::FakeDaemon daemon;
    const auto done = cli::test::duet(daemon, line.substr(5, line.find('\n') - 5));
    CAPTURE(done.err);
    REQUIRE(done.code == 0);
    const auto& wanted = std::get<SetUpCluster>(daemon.admind.requests.at(0));
    CHECK(wanted.name == stored_config(release).name);
    CHECK(wanted.nodes.size() == 2);
  }
}

TEST_CASE("releases: the handover of a duetd is read with all its fields", "[releases]") {
  for (const fs::path& release : releases_from("0.4.0")) {
    CAPTURE(release);
    const TemporaryDirectory run;
    install(release / "handover", run.path());
    const Bytes bytes = RunRecord::open(run.path(), "handover").value().load();
    const Handover handover = decode_handover(bytes).value_or(Handover{});
    CHECK(handover.machine_lost);
    CHECK(to_hex(encode(handover)) == to_hex(bytes));
  }
}

TEST_CASE("releases: an alert queue is read whole, and its notifications are delivered in order", "[releases]") {
  for (const fs::path& release : releases_from("0.2.0")) {
    CAPTURE(release);
    const std::string text = content(release / "alert-queue.json");
    const auto state = alertd::parse_state(text);
    REQUIRE(state);
    check_keeps_file(release / "alert-queue.json", alertd::to_text(*state));
    alertd::Outbox outbox;
    outbox.configure({*std::ranges::find(state->setup.alerts, "ops", &Alert::id)});
    outbox.restore(state->queues);
    const json waiting = json::parse(text).at("queues").at("ops").at("waiting");
    CHECK(waiting.size() > 3);
    for (const json& notification : waiting) {
      CHECK(outbox.take_due({}).at(0).notification.id == notification.at("id").get<std::string>());
      outbox.finished("ops", {}, {});
    }
    CHECK(outbox.take_due({}).empty());
  }
}

TEST_CASE("releases: an export and a backup each rebuild the configuration", "[releases]") {
  for (const fs::path& release : releases()) {
    const Commands ways{{"apply", "-f", release / "export.json"},
                        {"apply", "-f", release / "export.cmd"},
                        {"config", "restore", release / "backup.json"}};
    for (const auto& way : ways) {
      Commands commands;
      // The files hide secrets, so the administrator enters those first.
      if (releases_from("0.2.0").contains(release)) {
        commands = {cli::test::words_of("alert create id=log path=/usr/bin/false"),
                    cli::test::words_of("alert create id=ops type=webhook url=https://example.org secret=-")};
      }
      if (releases_from("0.6.0").contains(release)) {
        commands.push_back(cli::test::words_of("alert update ops options url=http://127.0.0.1:9/duet"));
        commands.push_back(cli::test::words_of("stonith create vmfence fence_xvm"));  // keeps its place in the list
        commands.push_back(cli::test::words_of("stonith create ipmi-server1 fence_ipmilan password=-"));
      }
      commands.push_back(way);
      check_keeps_file(way[0] == "apply" ? release / "export.json" : fs::path{way.back()},
                       rebuilt_by(commands, release));
    }
  }
}

TEST_CASE("releases: an export as commands rebuilds the configuration", "[releases]") {
  for (const fs::path& release : releases()) {
    Commands commands;
    // words_of() knows no backslash.
    std::istringstream lines{replaced(with_whole_url(release / "export.cmd"), R"(\')", R"("'")")};
    for (std::string line; std::getline(lines, line);) {
      if (line.starts_with("duet ")) commands.push_back(cli::test::words_of(line.substr(5)));
    }
    check_keeps_file(release / "export.json", rebuilt_by(commands, release));
  }
}

TEST_CASE("releases: the report of a crash test is listed whole", "[releases]") {
  for (const fs::path& release : releases()) {
    CAPTURE(release);
    const TemporaryDirectory state;
    fs::create_directory(state.file("drills"));
    install(release / "crash-test.json", state.file("drills"));
    cli::test::FakeDaemon daemon;
    const cli::test::Call call{.root = true, .state_directory = state.path()};
    CHECK_THAT(cli::test::duet(daemon, "crash-test --list", call).out,
               Catch::Contains("server1 poweroff  PASS  service back after "));
    json then = json::parse(content(release / "crash-test.json"));
    for (json& method : then.at("methods")) method.erase("effect");  // help text, which no report stores
    check_keeps(then, json::parse(cli::test::duet(daemon, "crash-test --list --output-format=json", call).out));
  }
}

}  // namespace duet::released
