// SPDX-License-Identifier: Apache-2.0
// See examination.hpp. A check that cannot be made, for example while systemd does not answer, is not a readiness
// fault: the node's fitness already reports the cause.
#include "daemon/execd/readiness/examination.hpp"

#include <algorithm>
#include <set>

#include "core/base/digest.hpp"
#include "core/base/format.hpp"
#include "core/base/shell_word.hpp"
#include "core/base/text.hpp"
#include "core/model/config/dlm.hpp"
#include "core/model/config/known_agents.hpp"
#include "core/model/options/service_check.hpp"
#include "daemon/execd/readiness/dlm.hpp"
#include "daemon/execd/readiness/haproxy_binds.hpp"
#include "daemon/execd/readiness/haproxy_files.hpp"
#include "daemon/execd/readiness/resource_units.hpp"
#include "daemon/execd/readiness/server_processes.hpp"
#include "daemon/execd/readiness/software.hpp"
#include "daemon/execd/readiness/storage.hpp"
#include "daemon/execd/readiness/unit_needs.hpp"
#include "daemon/execd/readiness/volume_group.hpp"
#include "platform/listed/list.hpp"
#include "platform/listed/script.hpp"
#include "platform/process/gate_marks.hpp"
#include "platform/process/read_file.hpp"

namespace duet::execd {

namespace {

/// The first ephemeral port. The kernel chooses such ports, so the service would get a different one on the other node.
constexpr std::uint16_t first_chosen_port = 32768;

std::string value_in(const Attributes& attributes, const char* name) {
  const auto found = attributes.find(name);
  return found == attributes.end() ? "" : found->second;
}

bool is_switched_on(const ReadinessSubject& subject, const char* setting) {
  return parse_bool(value_in(subject.settings, setting)).value_or(true);
}

ServiceNote address_fault(const ReadinessSubject& subject, const net::Network& network) {
  const std::string text = subject.parameter(subject.agent.address_parameter());
  const auto address = net::IpAddress::parse(text);
  std::string name = subject.parameter("nic");
  name = name.substr(0, name.find(':'));  // eth0:1 is a label on eth0
  const net::Link* link = network.find_link(name);
  if (name.empty()) {
    if (!address || text.starts_with("127.")) return {};
    const auto connection = net::find_connection(network, *address);
    if (!connection && subject.follows) return {};
    if (!connection) return {subject.resource, worded("no interface that is up has the network of {}", vouched(text))};
    link = connection->link;
  }
  if (subject.follows && (link == nullptr || !link->up)) return {};
  if (link == nullptr) return {subject.resource, worded("the interface {} does not exist", vouched(name))};
  if (link->usable() || !is_switched_on(subject, check_carrier_name)) return {};
  // The agents bring up an interface that is down.
  return {subject.resource,
          worded("the interface {} {}", vouched(link->name), vouched(link->up ? "has no carrier" : "is down")),
          {},
          !link->up};
}

enum class Occasion : std::uint8_t { routine, request, draft };

class Examiner {
 public:
  Examiner(const std::vector<ReadinessSubject>& subjects, const ReadinessMachine& machine)
      : subjects_{subjects}, machine_{machine}, units_{subjects, machine.unit} {
    later_.add("/run");
    for (const ReadinessSubject& subject : subjects_) survey(subject);
  }

  Readiness run() {
    for (const ReadinessSubject& subject : subjects_) {
      machine_.turns_to(subject.resource);
      if (is_switched_on(subject, readiness_name)) examine(subject);
      for (const std::string& name : listed_names(value_in(subject.settings, ready_test_name))) {
        const TestVerdict tested = run_listed_test(subject, name);
        if (tested.verdict != TestOutcome::failed) continue;
        listed_test(name) ? fault(subject, tested.text) : doubt(subject, tested.text);
      }
      digest_listed_files(subject);
      examine_scripts(subject);
    }
    report_unfinished_rollout();
    compare_rolled_out_files();
    return std::move(found_);
  }

  std::vector<TestVerdict> test_users_of(const std::string& file) {
    std::vector<TestVerdict> verdicts;
    for (const ReadinessSubject& subject : subjects_) {
      if (!names_file(subject.settings, file)) continue;
      std::ranges::move(run_listed_tests(subject), std::back_inserter(verdicts));
      verdicts.push_back(test_configuration(subject, Occasion::draft));
    }
    return verdicts;
  }

  TestVerdict test_named_unit(const std::string& unit) {
    const auto known = std::ranges::find(subjects_, unit, unit_name_of);
    return test_configuration(known != subjects_.end() ? *known : ReadinessSubject{"", {"systemd", "", unit}},
                              Occasion::request);
  }

 private:
  const std::optional<units::UnitDescription>& describe(const std::string& unit) { return units_.describe(unit); }
  const units::UnitDescription* unit_of(const ReadinessSubject& subject) { return units_.unit_of(subject); }
  std::optional<Mount> mount_of(const ReadinessSubject& subject) { return units_.mount_of(subject); }

  /// Records how a resource affects the others: the paths that it provides and the ports that it holds.
  void survey(const ReadinessSubject& subject) {
    const units::UnitDescription* unit = unit_of(subject);
    const auto mount = mount_of(subject);
    if (const char* name = subject.agent.address_parameter()) floating_addresses_.push_back(subject.parameter(name));
    if (mount) managed_mounts_.push_back(*mount);
    if (!subject.active) {
      if (mount) later_.add(mount->directory);
      if (agent_kind(subject.agent) == AgentKind::symlink) later_.add(subject.parameter("link"));
      has_storage_elsewhere_ = has_storage_elsewhere_ || mount.has_value();
    }
    for (const std::string& directory : unit != nullptr ? unit->own_directories : std::vector<std::string>{}) {
      if (is_missing(directory, later_, machine_.root_directory)) later_.add(directory);
    }
    std::string cgroup = value_in(machine_.agent_cgroups, subject.resource.c_str());
    if (unit != nullptr && !unit->cgroup.empty() && subject.active) cgroup = machine_.cgroup_mount + unit->cgroup;
    if (cgroup.empty()) return;
    const std::set<std::uint64_t> ids = cgroup_ids(cgroup);
    managed_cgroups_.insert(ids.begin(), ids.end());
    std::set<std::string> endpoints;
    for (const net::Listener& listener : machine_.listeners) {
      if (ids.contains(listener.cgroup) && listener.port < first_chosen_port) endpoints.insert(listener.endpoint);
    }
    for (const std::string& endpoint : endpoints) {
      if (found_.listeners.size() < Readiness::listeners_max) found_.listeners.push_back({subject.resource, endpoint});
    }
  }

  static Sentence note_text(const Sentence& text) {
    return text.escaped(ServiceNote::text_length - 3);  // "..." may follow
  }

  void add(ServiceNote fault) {
    fault.text = note_text(fault.text);
    fault.quote = note_text(fault.quote);
    if (fault.text.empty()) return;
    std::vector<ServiceNote>& faults = found_.faults;
    // In a full list a doubt makes room for a fault. Otherwise the node would seem able to serve.
    const auto lesser = std::ranges::find(faults, true, &ServiceNote::is_doubt);
    if (faults.size() == Readiness::faults_max && !fault.is_doubt && lesser != faults.end()) faults.erase(lesser);
    if (faults.size() < Readiness::faults_max) faults.push_back(std::move(fault));
  }

  /// The resource could not serve on this node.
  void fault(const ReadinessSubject& subject, const Sentence& text, std::string_view quote = {}) {
    add({.resource = subject.resource, .text = text, .quote = std::string{quote}});
  }

  /// Something needs a repair, but the resource may serve all the same.
  void doubt(const ReadinessSubject& subject, const Sentence& text) {
    add({.resource = subject.resource, .text = text, .is_doubt = true});
  }

  void add_digest(const ReadinessSubject& subject, const std::string& name, const std::string& content) {
    if (found_.files.size() >= Readiness::files_max) {
      if (!name.empty()) doubt(subject, worded("the file {} is not compared: at most 64 are", vouched(name)));
      return;
    }
    found_.files.push_back({subject.resource, name, to_hex(sha256(as_bytes(content)))});
  }

  void examine(const ReadinessSubject& subject) {
    const units::UnitDescription* unit = unit_of(subject);
    if (unit != nullptr && unit->load_state != "loaded" && unit->load_state != "not-found" &&
        subject.agent.may_be_unit()) {
      return fault(subject,
                   vouched(unit->load_state == "masked"
                               ? formatted("{} is masked; systemctl unmask {}", unit_name_of(subject),
                                           shell_word(unit_name_of(subject)))
                               : formatted("systemd cannot load {} ({})", unit_name_of(subject), unit->load_state)));
    }
    if (!subject.may_start_at_boot()) examine_boot(subject);
    examine_started_units(subject);
    if (agent_kind(subject.agent) == AgentKind::volume_group)
      add(volume_group_fault(subject, managed_mounts_, machine_));
    if (is_dlm_agent(subject.agent)) doubt(subject, vouched(dlm_fault(subject, machine_)));
    if (subject.uses_dlm() && std::ranges::none_of(subjects_, is_dlm_agent, &ReadinessSubject::agent))
      doubt(subject, vouched(outside_dlm_fault(machine_)));
    if (!subject.active) examine_ports(subject);
    examine_configuration(subject);
    if (const auto mount = mount_of(subject); mount && subject.active)
      doubt(subject, vouched_around(renamed_device_fault(*mount, machine_.root_directory), {quotation(mount->device)}));
    if (subject.active) return;
    if (subject.agent.address_parameter() != nullptr && machine_.network)
      add(address_fault(subject, *machine_.network));
    if (unit != nullptr && subject.agent.standard == "systemd") {
      const UnitSurroundings around{[this](const std::string& name) { return describe(name); }, later_,
                                    machine_.root_directory, has_storage_elsewhere_, subject.follows};
      fault(subject, vouched(unmet_need(unit_name_of(subject), *unit, around)));
    }
    if (subject.follows) return;
    if (agent_kind(subject.agent) == AgentKind::file_system) {
      const std::string device = subject.parameter("device");
      fault(subject, vouched_around(device_fault(device, later_), {quotation(device)}));
    }
    if (unit != nullptr) fault(subject, vouched(device_fault(unit->mounted_device, later_)));
  }

  void examine_started_units(const ReadinessSubject& subject) {
    if (const auto tie = units_.tie_of(subject, false))
      add({.resource = subject.resource,
           .text = vouched(tie_text(tie->text)),
           .is_doubt = true,
           .bars_takeover = true});
    if (subject.may_start_at_boot()) return;
    for (const std::string& name : units_.leftovers_of(subject)) {
      // One that does not run may be a disabled resource, which is no subject.
      if (const auto& unit = describe(name); unit && unit->active_state == "active")
        return doubt(subject, worded("its stop leaves {0} running; add PartOf={1} to {0}", vouched(name),
                                     vouched(unit_name_of(subject))));
    }
  }

  /// Finds a start at boot. That matters on the active node too, which may next boot while its peer runs the resource.
  void examine_boot(const ReadinessSubject& subject) {
    const auto mount = mount_of(subject);
    if (const std::string line = mount ? mounted_by_fstab(*mount, machine_.etc_directory + "/fstab") : "";
        !line.empty()) {
      return doubt(
          subject,
          worded("/etc/fstab mounts {} outside the cluster; remove that line, or give it noauto alone", vouched(line)));
    }
    std::vector<std::string> names = packaged_units(subject.agent, subject.parameters);
    if (!unit_name_of(subject).empty()) names.push_back(unit_name_of(subject));
    for (const std::string& name : names) {
      const auto& unit = describe(name);
      if (!unit || unit->load_state != "loaded") continue;
      if (const AgentTraits& traits = traits_of(subject.agent); traits.shares_pid_file) {
        return doubt(subject, vouched(formatted("a restart of {} would break the cluster's {}; systemctl mask {}", name,
                                                subject.agent.type, traits.units)));
      }
      const std::string by_hand = std::string{"/run/duet/"} + open_gate_file;
      if (units::is_gated(*unit) && !is_missing(by_hand, {}, machine_.root_directory))
        return doubt(subject, worded("{} can start outside the cluster; rm {}", vouched(name), vouched(by_hand)));
      const auto cause = units::boot_cause(*unit, [this](const std::string& other) { return describe(other); });
      if (!cause) continue;
      return doubt(subject, vouched(cause->empty()
                                        ? formatted("{} starts at boot, outside the cluster; systemctl disable {}",
                                                    name, shell_word(name))
                                        : formatted("{} is started at boot by {}, outside the cluster", name, *cause)));
    }
  }

  Result<ConfigTest> config_test(const ReadinessSubject& subject, const LaterPaths& later) {
    const units::UnitDescription* unit = unit_of(subject);
    if (!is_switched_on(subject, readiness_name)) return fail(Errc::not_found, "it has readiness=false");
    if (unit == nullptr && subject.agent.may_be_unit()) return fail(Errc::not_found, "systemd does not answer");
    const auto is_later = [&](const std::string& file) {
      return later.contain(file.substr(file.starts_with('-') ? 1 : 0));
    };
    const auto elsewhere = fail(Errc::not_found, "its files are below /run or on the cluster's storage");
    if (unit != nullptr &&
        (std::ranges::any_of(unit->environment_files, is_later) || std::ranges::any_of(unit->programs, is_later)))
      return elsewhere;
    auto config = unit != nullptr ? config_test_of(*unit) : config_test_of(subject, machine_.program_directory);
    if (!config) return config;
    if (std::ranges::any_of(config->files, is_later)) return elsewhere;
    for (const auto& bind : config->test.surroundings.binds) config->is_prepared |= is_later(bind.first);
    if (unit != nullptr && starts_helpers(*unit, [this](const std::string& name) { return describe(name); }))
      config->is_prepared = true;
    return config;
  }

  /// The paths that a test cannot rely on. A routine test can coincide with a stop, so it must not keep the cluster's
  /// file systems busy.
  [[nodiscard]] LaterPaths out_of_reach(Occasion occasion) const {
    LaterPaths paths = later_;
    if (occasion != Occasion::routine) return paths;
    for (const Mount& mount : managed_mounts_) paths.add(mount.directory);
    return paths;
  }

  TestVerdict test_configuration(const ReadinessSubject& subject, Occasion occasion) {
    const units::UnitDescription* unit = unit_of(subject);
    const TestCircumstances now{out_of_reach(occasion), floating_addresses_,
                                unit != nullptr && unit->ambient_capabilities != 0, occasion == Occasion::draft};
    auto config = config_test(subject, now.later);
    if (config && occasion == Occasion::routine && subject.active && subject.follows && !subject.on_both) {
      const std::string provider = value_in(subject.settings, "starts-after");
      config = fail(Errc::busy, formatted("it runs here after {}, which may provide storage that a routine test would "
                                          "keep busy; this needs no repair, and a roll-out tests it here too",
                                          provider.empty() ? "another resource" : provider));
    }
    if (!config)
      return {subject.resource, TestOutcome::untested, vouched(config.error().what), software_of(subject, unit)};
    TestSurroundings& around = config->test.surroundings;
    for (const Mount& mount : managed_mounts_) around.storage.push_back(mount.directory);
    around.sees_storage = occasion != Occasion::routine;
    return judge_configuration(subject.resource, *config, now, machine_.test);
  }

  /// Without the server's own words, which can repeat a secret.
  Sentence failed_test_text(const ReadinessSubject& subject, const TestVerdict& tested) {
    const std::string place = place_of_complaint(tested.software, tested.text);
    if (!place.empty()) return worded("its configuration fails the test at {}", vouched(place));
    const ConfigTest config = config_test(subject, later_).value_or(ConfigTest{});
    for (const std::string& file : config.files) {
      if (is_missing(file, later_, machine_.root_directory))
        return worded("its configuration {} does not exist", vouched(file));
    }
    return worded("its configuration fails the test");
  }

  void examine_configuration(const ReadinessSubject& subject) {
    if (!unit_name_of(subject).ends_with(".service") && !is_server(agent_kind(subject.agent))) return;
    const TestVerdict tested = test_configuration(subject, Occasion::routine);
    if (tested.verdict == TestOutcome::failed) {
      fault(subject, failed_test_text(subject, tested), tested.text);
    } else if (found_.tests.size() < Readiness::tests_max) {
      found_.tests.push_back({subject.resource, tested.verdict == TestOutcome::passed ? "" : note_text(tested.text)});
    }
    if (tested.software != Software::haproxy) return;
    const auto config = config_test(subject, out_of_reach(Occasion::routine));
    if (!config) return;
    const std::string content = content_of_configuration(config->files);
    add_digest(subject, "", content);
    if (!subject.follows && !config->is_prepared && config->test.surroundings.binds.empty())
      examine_binds(subject, content);
  }

  /// haproxy's test opens no socket.
  void examine_binds(const ReadinessSubject& subject, const std::string& configuration) {
    const auto keeps_it_down = [&](const ServiceNote& one) {
      return one.resource == subject.resource && !one.is_doubt;
    };
    if (!machine_.network || std::ranges::any_of(found_.faults, keeps_it_down)) return;
    std::vector<net::Listener> foreign = machine_.listeners;
    std::erase_if(foreign, [&](const auto& one) { return subject.active || managed_cgroups_.contains(one.cgroup); });
    const std::string wrong = new_bind_fault(
        "", configuration, foreign,
        [this](const net::IpAddress& address) { return can_bind_address(address, *machine_.network, subjects_); },
        read_file(machine_.etc_directory + "/hosts").value_or(""));
    if (!wrong.empty()) fault(subject, worded("it cannot bind an address of its configuration"), wrong);
  }

  void examine_ports(const ReadinessSubject& subject) {
    for (const net::Listener& listener : machine_.listeners) {
      const auto collides = [&](const std::string& wanted) { return endpoints_collide(wanted, listener.endpoint); };
      if (managed_cgroups_.contains(listener.cgroup) || std::ranges::none_of(subject.listeners, collides)) continue;
      return fault(subject, worded("its TCP port {0} is taken; ss -ltnp sport = :{0} shows by whom", listener.port));
    }
  }

  const Result<ReadinessList>& list() {
    if (!list_) list_ = read_list_and_places(machine_.etc_directory + "/duet/readiness.conf");
    return *list_;
  }

  Result<std::vector<std::string>> listed_test(const std::string& name) {
    if (!list()) return std::unexpected{list().error()};
    if (list()->tests.contains(name)) return list()->tests.at(name);
    return fail(Errc::not_found, formatted("{} has no line 'test {} PROGRAM'", readiness_list_path, name));
  }

  Result<std::string> listed_file(const ReadinessSubject& subject, const std::string& name) {
    if (!list()) return std::unexpected{list().error()};
    if (list()->files.contains(name)) return list()->files.at(name);
    if (std::string path = path_of_ready_file(list()->places, subject.agent, name); !path.empty()) return path;
    return fail(Errc::not_found, formatted("{} has no line 'file {} PATH'", readiness_list_path, name));
  }

  TestVerdict run_listed_test(const ReadinessSubject& subject, const std::string& name) {
    const ObjectId& id = subject.resource;
    const auto command = listed_test(name);
    if (!command) return {id, TestOutcome::failed, vouched(command.error().what)};
    // The test may need the service to be stopped, but a clone has no idle node.
    if (subject.active && !subject.on_both && !subject.runs_on_peer)
      return {id, TestOutcome::untested, worded("the test {} runs only on the idle node", vouched(name))};
    if (later_.contain(command->front()))
      return {id, TestOutcome::untested,
              worded("the test {} is below /run or on the cluster's storage", vouched(name))};
    const auto tested = machine_.test({Software::other, *command}, [](std::string_view) { return false; });
    if (tested) return {id, TestOutcome::passed, vouched(command->front())};
    return {id, TestOutcome::failed, worded("the test {} fails: {}", vouched(name), failure_of_test(tested.error()))};
  }

  std::vector<TestVerdict> run_listed_tests(const ReadinessSubject& subject) {
    std::vector<TestVerdict> verdicts;
    for (const std::string& name : listed_names(value_in(subject.settings, ready_test_name)))
      verdicts.push_back(run_listed_test(subject, name));
    return verdicts;
  }

  /// The resource can start without them, so these are doubts.
  void examine_scripts(const ReadinessSubject& subject) {
    for (const auto& [name, value] : subject.settings) {
      if (!name.starts_with(needed_script_prefix)) continue;
      const auto script = listed_script(list(), name.substr(needed_script_prefix.size())).and_then(prepare_script);
      if (!script) doubt(subject, vouched(script.error().what));
    }
  }

  void digest_listed_files(const ReadinessSubject& subject) {
    for (const std::string& name : listed_names(value_in(subject.settings, ready_files_name))) {
      const auto path = listed_file(subject, name);
      if (!path) doubt(subject, vouched(path.error().what));
      if (!path || (later_.contain(*path) && !subject.active)) continue;
      const auto content = read_compared(subject.resource, *path, machine_.now, found_.expiring);
      if (content) {
        add_digest(subject, name, *content);
      } else {
        doubt(subject, vouched(content.error().what));
      }
    }
  }

  void compare_rolled_out_files() {
    if (!list()) return;
    const auto is_compared = [this](const ReadinessSubject& subject, const std::string& path) {
      return is_switched_on(subject, readiness_name) && (subject.active || !later_.contain(path));
    };
    RecordNews news;
    const RolledOutQuestion question{subjects_,     list()->places, machine_.rolled_out,
                                     machine_.peer, is_compared,    machine_.now};
    for (const ServiceNote& note : examine_rolled_out(question, found_, news))
      add({.resource = note.resource, .text = vouched(note.text), .is_doubt = true});
    machine_.learns(news);
  }

  void report_unfinished_rollout() {
    const std::string& name = machine_.unfinished_rollout;
    if (name.empty()) return;
    const FilePlaces places = list() ? list()->places : FilePlaces{};
    const auto readers = readers_of(places, name, path_of_name(places, name), subjects_, &ReadinessSubject::resource,
                                    &ReadinessSubject::settings);
    for (const ReadinessSubject& subject : subjects_) {
      if (!names_file(subject.settings, name) && !std::ranges::contains(readers, subject.resource)) continue;
      doubt(subject, worded("the roll-out of {} is unfinished; it ends by itself once both nodes answer",
                            vouched(name.substr(name.rfind('/') + 1))));
    }
  }

  const std::vector<ReadinessSubject>& subjects_;
  const ReadinessMachine& machine_;
  ResourceUnits units_;
  LaterPaths later_;
  std::vector<std::string> floating_addresses_;
  std::vector<Mount> managed_mounts_;
  bool has_storage_elsewhere_ = false;
  std::set<std::uint64_t> managed_cgroups_;
  std::optional<Result<ReadinessList>> list_;
  Readiness found_;
};

}  // namespace

Readiness examine_readiness(const std::vector<ReadinessSubject>& subjects, const ReadinessMachine& machine) {
  return Examiner{subjects, machine}.run();
}

std::vector<ServiceNote> address_faults(const std::vector<ReadinessSubject>& subjects, const net::Network& network) {
  std::vector<ServiceNote> faults;
  for (const ReadinessSubject& subject : subjects) {
    if (subject.active || subject.agent.address_parameter() == nullptr || !is_switched_on(subject, readiness_name))
      continue;
    if (ServiceNote fault = address_fault(subject, network); !fault.text.empty()) faults.push_back(std::move(fault));
  }
  return faults;
}

bool can_bind_address(const net::IpAddress& address, const net::Network& network,
                      const std::vector<ReadinessSubject>& subjects) {
  const auto is_floating = [&](const ReadinessSubject& one) {
    const char* const name = one.agent.address_parameter();
    if (name == nullptr) return false;
    const auto floating = net::IpAddress::parse(one.parameter(name));
    return !floating || *floating == address;  // a host name may stand for any
  };
  const char* const family = address.family() == net::Family::ipv4 ? "ipv4" : "ipv6";
  return std::ranges::any_of(network.addresses, [&](const auto& own) { return own.address == address; }) ||
         std::ranges::any_of(subjects, is_floating) || address.to_string().starts_with("127.") ||
         read_file(formatted("/proc/sys/net/{}/ip_nonlocal_bind", family)) != "0\n";
}

TestVerdict test_unit(const std::vector<ReadinessSubject>& subjects, const std::string& unit,
                      const ReadinessMachine& machine) {
  // Doctor asks about each unit, and the examiner begins by asking systemd about all of them.
  if (const auto described = machine.unit(unit)) {
    if (const auto config = config_test_of(*described); !config)
      return {"", TestOutcome::untested, vouched(config.error().what)};
  }
  return Examiner{subjects, machine}.test_named_unit(unit);
}

std::vector<TestVerdict> test_users_of_file(const std::vector<ReadinessSubject>& subjects, const std::string& name,
                                            const ReadinessMachine& machine) {
  return Examiner{subjects, machine}.test_users_of(name);
}

}  // namespace duet::execd
