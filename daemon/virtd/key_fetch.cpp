// SPDX-License-Identifier: Apache-2.0
// See key_fetch.hpp. Each packet of the helper begins with `good_mark`, then the key, the domains or nothing, or with
// `bad_mark`, then the texts of an error. `wait_mark` is `bad_mark` for Errc::try_again.
#include "daemon/virtd/key_fetch.hpp"

#include <unistd.h>

#include <sstream>

#include "core/base/escape.hpp"
#include "core/base/limits.hpp"
#include "core/base/wipe.hpp"
#include "daemon/virtd/key_source.hpp"
#include "daemon/virtd/order_channel.hpp"
#include "daemon/virtd/privileges.hpp"

namespace duet::virtd {

namespace {

constexpr char good_mark = '+';
constexpr char bad_mark = '-';
constexpr char wait_mark = '~';

void tell(const UniqueFd& socket, char kind, std::string_view text) {
  Bytes packet{static_cast<std::uint8_t>(kind)};
  packet.reserve(1 + text.size());  // a secret leaves no shorter copy behind
  packet.append_range(text);
  static_cast<void>(send_packet(socket.get(), packet, -1, true));  // if nobody listens, nobody waits
  wipe(packet);
}

void tell(const UniqueFd& socket, const Error& error) {
  const auto line = [](const std::string& text) { return escape_line(text, limits::text_length) + "\n"; };
  const char mark = error.code == Errc::try_again ? wait_mark : bad_mark;
  tell(socket, mark, line(error.what) + line(error.why) + line(error.fix));
}

/// The process without rights, from its beginning to its end.
int serve(const UniqueFd& socket, const std::string& from, const std::string& code, const std::string& user,
          bool needs_domains) {
  if (geteuid() == 0) {
    if (auto dropped = become(user); !dropped) return tell(socket, dropped.error()), 1;
  }
  auto source = KeySource::connect(from, code);
  if (!source) return tell(socket, source.error()), 1;
  const auto key = source->fetch(needs_domains);
  if (!key) return tell(socket, key.error()), 1;
  tell(socket, good_mark, key->key.view());
  tell(socket, good_mark, key->domains);
  const auto order = receive_packet(socket.get(), true);
  if (!order || !*order) return 0;
  const auto used = source->accepted();
  if (!used) return tell(socket, used.error()), 1;
  tell(socket, good_mark, "");
  return 0;
}

Result<SecretText> hear(const UniqueFd& socket) {
  auto packet = DUET_TRY(receive_packet(socket.get(), true));
  if (!packet || packet->bytes.empty()) return fail(Errc::backend, "the process that fetches the key died");
  Bytes& bytes = packet->bytes;
  const std::string_view text{reinterpret_cast<const char*>(bytes.data()) + 1, bytes.size() - 1};
  if (bytes.front() == static_cast<std::uint8_t>(good_mark)) {
    SecretText secret{text};
    wipe(bytes);
    return secret;
  }
  Error error{bytes.front() == static_cast<std::uint8_t>(wait_mark) ? Errc::try_again : Errc::refused, "", "", ""};
  std::istringstream lines{std::string{text}};
  for (std::string* line : {&error.what, &error.why, &error.fix}) std::getline(lines, *line);
  return std::unexpected{std::move(error)};
}

}  // namespace

Result<KeyFetch> KeyFetch::begin(const std::string& from, const std::string& code, const std::string& user,
                                 bool needs_domains) {
  auto channel = DUET_TRY(make_channel());
  const pid_t child = fork();
  if (child < 0) return fail(Errc::backend, "cannot start a process");
  if (child == 0) {
    channel.parser.reset();
    _exit(serve(channel.helper, from, code, user, needs_domains));
  }
  channel.helper.reset();
  auto key = DUET_TRY(hear(channel.parser));
  const auto domains = DUET_TRY(hear(channel.parser));
  return KeyFetch{std::move(channel.parser), std::move(key), domains.view()};
}

Result<void> KeyFetch::accepted() {
  const Bytes order{1};
  DUET_TRY(send_packet(helper_.get(), order, -1, true));
  DUET_TRY(hear(helper_));
  return {};
}

}  // namespace duet::virtd
