// SPDX-License-Identifier: Apache-2.0
// See other_formats.hpp.
#include "cli/formats/other_formats.hpp"

#include <algorithm>
#include <array>
#include <string>

#include "cli/words/words.hpp"
#include "core/base/text.hpp"

namespace duet::cli {

namespace {

struct OtherFormat {
  std::string_view first_words;  ///< the words that a line in this format can begin with
  const char* name;
  const char* fix;
};

constexpr std::string_view command_words = "sudo pcs duet";

constexpr std::array other_text_formats{
    OtherFormat{"node primitive group clone ms master location colocation order property rsc_defaults op_defaults "
                "rsc_template fencing_topology crm configure",
                "in the syntax of crmsh ('crm configure show'), which Duet does not read",
                "save the CIB as XML on that cluster: cibadmin --query > cib.xml; then: duet import cib.xml"},
    OtherFormat{"Cluster Resources:", "the text that 'pcs config' or 'duet config' shows, which cannot be loaded",
                "on that cluster: pcs cluster cib FILE, or duet config backup FILE"},
    OtherFormat{command_words, "a list of commands",
                "duet verify FILE, duet apply -f FILE --dry-run, or duet diff -f FILE"},
    OtherFormat{"global_defs vrrp_instance vrrp_script vrrp_sync_group", "a keepalived.conf",
                "convert it to commands: duet import FILE NEW-FILE"},
    OtherFormat{"totem compatibility: nodelist quorum", "a corosync.conf, which holds no resources",
                "on that cluster: pcs cluster cib FILE, or duet config backup FILE"},
};

/// Drops a terminal's colours, byte order marks and the zero bytes of UTF-16.
std::string plain_beginning(std::string_view text) {
  std::string plain;
  bool in_colour = false;
  for (const char c : text.substr(0, 16UL * 1024)) {
    if (in_colour || c == '\x1b') {
      in_colour = c != 'm';
    } else if (c != '\0' && static_cast<unsigned char>(c) < 0x80) {
      plain += c == '\r' ? '\n' : c == '\t' ? ' ' : c;
    }
  }
  return plain;
}

bool is_compressed(std::string_view text) {
  return text.starts_with("BZh") || text.starts_with("\x1F\x8B") || text.starts_with("\3757zXZ");
}

struct TextKind {
  const OtherFormat* format = nullptr;
  bool is_structured = false;  ///< XML or JSON
};

TextKind kind_of_text(std::string_view text) {
  const std::string plain = plain_beginning(text);
  // Later lines are examined too, because a copy from a terminal begins with a prompt or a warning.
  for (std::string_view line : split(plain, '\n')) {
    line = trimmed_front(line, " ");
    if (line.starts_with('<') || line.starts_with('{')) return {.is_structured = true};
    const std::string_view word = line.substr(0, line.find(' '));
    for (const OtherFormat& format : other_text_formats) {
      if (std::ranges::contains(split(format.first_words, ' '), word)) return {&format};
    }
  }
  return {.is_structured = plain.starts_with('[')};
}

}  // namespace

std::optional<Failure> other_format(std::string_view text) {
  if (text.find_first_not_of(" \t\r\n") == std::string_view::npos) {
    return Failure{.code = Exit::data, .what = "it is empty", .fix = "check the command that was to write it"};
  }
  if (is_compressed(text)) {
    return Failure{.code = Exit::data,
                   .what = "it is a compressed file",
                   .fix = "unpack it first; the archive of 'pcs config backup' has the configuration in cib.xml"};
  }
  const OtherFormat* format = kind_of_text(text).format;
  if (format == nullptr) return std::nullopt;
  return Failure{.code = Exit::data, .what = std::string{"it is "} + format->name, .fix = format->fix};
}

bool may_be_commands(std::string_view text) {
  const TextKind kind = kind_of_text(text);
  return !is_compressed(text) && !kind.is_structured &&
         (kind.format == nullptr || kind.format->first_words == command_words);
}

}  // namespace duet::cli
