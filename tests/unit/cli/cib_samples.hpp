// SPDX-License-Identifier: Apache-2.0
// Small CIBs for tests.
#pragma once

#include <string>

namespace duet::cli::test {

inline std::string dummy_xml(const std::string& id, const std::string& content = {}) {
  return "<primitive id='" + id + "' class='ocf' provider='heartbeat' type='Dummy'>" + content + "</primitive>";
}

inline std::string pair_xml(const std::string& set, const std::string& name, const std::string& value) {
  return "<" + set + "><nvpair name='" + name + "' value='" + value + "'/></" + set + ">";
}

/// A CIB with the nodes server1 and server4. `status` is the content of the status section, which is omitted if empty.
inline std::string cib_of(const std::string& sections, const std::string& status = {}) {
  return "<cib have-quorum='1' execution-date='1000000'><configuration><nodes><node id='1' uname='server1'/>"
         "<node id='2' uname='server4'/></nodes>" +
         sections + "</configuration>" + (status.empty() ? "" : "<status>" + status + "</status>") + "</cib>";
}

}  // namespace duet::cli::test
