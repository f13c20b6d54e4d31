// SPDX-License-Identifier: Apache-2.0
// What one node's keepalived.conf means: its instances and sync groups, after keepalived's defaults and corrections.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/ip_address.hpp"
#include "core/base/time.hpp"
#include "core/keepalived/source.hpp"

namespace duet::keepalived {

struct Address {
  Place place;
  net::IpAddress ip;
  unsigned prefix = 0;
  std::string interface = {};                ///< its `dev`, or else the instance's; empty if the file names none
  std::string label = {};                    ///< what follows "INTERFACE:"
  std::vector<std::string> parameters = {};  ///< the others of ocf:duet:IPaddr2, as NAME=VALUE
};

struct Route {
  Place place;
  std::string destination = {};  ///< ADDRESS/PREFIX
  std::string device = {};
  std::vector<std::string> parameters = {};  ///< the others of ocf:heartbeat:Route, as NAME=VALUE
  bool is_tracked = true;                    ///< the instance is at fault while the device is down
};

struct Program {
  std::vector<std::string> words;  ///< the first is an absolute path
  std::string user = {};           ///< USER or USER:GROUP; empty: root
};

struct Tracker {
  Place place;
  std::string name;       ///< valid in Duet
  std::string test = {};  ///< process=NAME, interface=NAME or url=URL; empty: the program
  Program program = {};
  Duration interval = 1s;
  Duration timeout = {};  ///< 0: the interval
  int rise = 1;
  int fall = 1;
  int weight = 0;
  bool is_reversed = false;
  bool fails_at_first = false;
};

struct Notify {
  Place place;
  std::string event;  ///< master, backup, fault, stop or any
  std::string name;   ///< valid in Duet
  Program program;
};

struct Instance {
  Place place;
  std::string name;
  int priority = 0;
  bool begins_as_master = false;
  bool preempts = true;
  Duration preempt_delay = {};
  bool needs_carrier = true;
  int announcements = 0;  ///< 0: the default
  std::optional<int> refresh_seconds = {};
  std::vector<Address> addresses = {};
  std::vector<Route> routes = {};
  std::vector<Notify> notifies = {};
};

/// What moves together: a sync group, or an instance that is in none.
struct Service {
  Place place;
  std::string name;
  bool is_sync_group = false;
  std::vector<Instance> instances = {};  ///< at least one, each with an address
  std::vector<Tracker> trackers = {};    ///< also the instances', as far as keepalived heeds them
  std::vector<Notify> notifies = {};     ///< of the sync group itself
};

struct Conf {
  std::string node;
  /// The main file first, then all that FindFiles gave. Of a script only the words that restart or stop something are
  /// kept, because the rest may have passwords.
  std::vector<File> files;
  std::vector<Finding> findings;  ///< what can be said without the other node's file
  std::vector<Service> services;

  /// Of all instances, also the excluded ones.
  [[nodiscard]] std::vector<Address> addresses() const;
};

/// `node` is the node's name. Up to its first dot, that is the id for lines with `@`.
/// What keepalived would skip with a message is a finding. Errors, with file and line: Errc::limit beyond a limit of
/// source.hpp; Errc::invalid_argument for a file that is no text, a template, or has a look-alike character.
[[nodiscard]] Result<Conf> read_conf(const File& main, std::string_view node, const FindFiles& find);

/// Reads the `files` of a Conf again, with the same result and on any machine.
[[nodiscard]] Result<Conf> read_conf(const std::vector<File>& files, std::string_view node);

/// Whether a line of the text begins with one of keepalived's main keywords.
[[nodiscard]] bool is_keepalived_conf(std::string_view text);

}  // namespace duet::keepalived
