// SPDX-License-Identifier: Apache-2.0
// See haproxy_files.hpp.
#include "daemon/execd/readiness/haproxy_files.hpp"

#include <algorithm>
#include <array>
#include <set>
#include <sstream>

#include "core/base/text.hpp"
#include "platform/process/listing.hpp"
#include "platform/process/read_file.hpp"

namespace duet::execd {

std::string content_of_configuration(const std::vector<std::string>& arguments) {
  std::string content;
  for (const std::string& path : arguments) {
    std::set<std::filesystem::path> files;
    std::error_code error;
    for (const auto& entry : Listing{path}) {
      if (entry.path().extension() == ".cfg") files.insert(entry.path());
    }
    if (std::filesystem::is_regular_file(path, error)) files.insert(path);
    for (const std::filesystem::path& file : files) content += read_file(file).value_or("");
  }
  return content;
}

bool is_haproxy_configuration(const std::vector<std::string>& arguments, const std::filesystem::path& file) {
  return std::ranges::any_of(arguments, [&](const std::string& argument) {
    std::error_code error;
    return file == std::filesystem::weakly_canonical(argument, error) ||
           (file.extension() == ".cfg" && std::filesystem::equivalent(argument, file.parent_path(), error));
  });
}

bool may_name_file(const std::string& configuration, const std::filesystem::path& file) {
  // haproxy looks for these beside a certificate.
  constexpr auto companions =
      std::to_array<std::string_view>({".key", ".ocsp", ".issuer", ".sctl", ".rsa", ".ecdsa", ".dsa"});
  if (std::ranges::contains(companions, file.extension().native())) return true;
  std::istringstream lines{configuration};
  for (std::string line; std::getline(lines, line);) {
    std::erase_if(line, [](char c) { return c == '"' || c == '\''; });
    bool takes_directory = false;
    for (const std::string& word : split_at_blanks(line.substr(0, line.find('#')))) {
      if (word.contains(file.filename().native())) return true;
      if (std::error_code error; takes_directory && (!word.starts_with('/') || word.contains('$') ||
                                                     std::filesystem::equivalent(word, file.parent_path(), error)))
        return true;
      takes_directory = word == "crt" || word == "ca-file" || word == "ca-verify-file" || word == "issuers-chain-path";
    }
  }
  return false;
}

}  // namespace duet::execd
