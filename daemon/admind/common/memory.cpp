// SPDX-License-Identifier: Apache-2.0
// The file: the encoded state and its SHA-256.
#include "daemon/admind/common/memory.hpp"

#include <algorithm>

#include "core/base/digest.hpp"
#include "core/base/limits.hpp"
#include "core/codec/node_codec.hpp"
#include "core/setup/node_entries.hpp"

namespace duet::admind {
namespace {

constexpr const char* state_file = "state";
constexpr const char* file_before = "state.previous";
constexpr std::size_t digest_size = 32;

Result<AdmindState> load(const DurableDirectory& directory, const char* name) {
  const auto content = DUET_TRY(directory.read(name, node_body_max + digest_size));
  const ByteView bytes = as_bytes(content);
  const std::size_t size = bytes.size() < digest_size ? 0 : bytes.size() - digest_size;
  const Sha256 digest = sha256(bytes.first(size));
  if (!std::equal(digest.begin(), digest.end(), bytes.begin() + static_cast<std::ptrdiff_t>(size), bytes.end())) {
    return fail(Errc::malformed, directory.path() + '/' + name + " is corrupt", "",
                "remove it and pair the nodes again: duet cluster auth");
  }
  return decode_admind_state(bytes.first(size));
}

Result<void> save(const DurableDirectory& directory, const AdmindState& state) {
  const Bytes bytes = encode(state);
  const Sha256 digest = sha256(bytes);
  std::string content{bytes.begin(), bytes.end()};
  content.append(digest.begin(), digest.end());
  DUET_TRY(directory.keep(state_file, file_before));
  return directory.write(state_file, content, 0600);
}

bool has_key(const std::vector<KnownNode>& nodes, const std::string& fingerprint) {
  return std::any_of(nodes.begin(), nodes.end(),
                     [&](const KnownNode& node) { return node.fingerprint == fingerprint; });
}

}  // namespace

Result<std::unique_ptr<Memory>> Memory::open(const std::string& directory) {
  auto opened = DUET_TRY(DurableDirectory::open(directory, "."));
  Result<AdmindState> state = load(opened, state_file);
  if (!state && (state.error().code == Errc::malformed || opened.has(file_before))) {
    if (auto before = load(opened, file_before)) {
      state = std::move(*before);
      // Else the next save would keep the damaged file in the place of this one. A disk that refuses this refuses the
      // save, too.
      static_cast<void>(opened.keep(file_before, state_file));
    }
  }
  if (!state && state.error().code != Errc::not_found) return std::unexpected{state.error()};
  return std::unique_ptr<Memory>{new Memory{std::move(opened), state ? std::move(*state) : AdmindState{}}};
}

AdmindState Memory::state() const {
  const std::lock_guard lock{mutex_};
  return state_;
}

Result<void> Memory::update(const std::function<void(AdmindState&)>& edit) {
  std::vector<std::string> lost;
  {
    const std::lock_guard writing{writing_};
    const AdmindState before = state();
    AdmindState next = before;
    edit(next);
    if (next.nodes.size() > limits::nodes) {
      return fail(Errc::limit, "too many nodes are authorized here", std::to_string(next.nodes.size()),
                  "remove some: duet host deauth NODE");
    }
    if (auto saved = save(directory_, next); !saved) {
      static_cast<void>(save(directory_, before));  // the file may have been replaced before the disk failed
      return saved;
    }
    for (const KnownNode& node : before.nodes) {
      if (!has_key(next.nodes, node.fingerprint)) lost.push_back(node.fingerprint);
    }
    const std::lock_guard lock{mutex_};
    state_ = std::move(next);
  }
  for (const std::string& fingerprint : lost) {
    if (distrusted_) distrusted_(fingerprint);
  }
  return {};
}

std::optional<KnownNode> Memory::find(const std::string& name) const {
  const std::lock_guard lock{mutex_};
  for (const KnownNode& node : state_.nodes) {
    if (node.name == name) return node;
  }
  const auto former = former_names_.find(name);
  if (former == former_names_.end()) return std::nullopt;
  const auto node = std::ranges::find(state_.nodes, former->second, &KnownNode::fingerprint);
  return node == state_.nodes.end() ? std::nullopt : std::optional{*node};
}

void Memory::follow(const std::vector<KnownNode>& entries) {
  const std::lock_guard writing{writing_};
  const AdmindState before = state();
  AdmindState next = before;
  next.nodes = setup::follow_entries(before.nodes, entries);
  if (encode(next) == encode(before)) return;
  // An unfinished change must still find its members after a restart.
  for (std::size_t i = 0; i < next.nodes.size(); ++i) {
    std::ranges::replace(next.decision.waiting, before.nodes[i].name, next.nodes[i].name);
    if (next.record.staged) std::ranges::replace(next.record.staged->members, before.nodes[i].name, next.nodes[i].name);
  }
  static_cast<void>(save(directory_, next));
  const std::lock_guard lock{mutex_};
  for (std::size_t i = 0; i < next.nodes.size(); ++i) {
    if (next.nodes[i].name != before.nodes[i].name) former_names_[before.nodes[i].name] = before.nodes[i].fingerprint;
  }
  state_ = std::move(next);
}

std::optional<KnownNode> Memory::owner_of(const std::string& fingerprint) const {
  const std::lock_guard lock{mutex_};
  for (const KnownNode& node : state_.nodes) {
    if (node.fingerprint == fingerprint) return node;
  }
  return std::nullopt;
}

Result<void> Memory::trust(const KnownNode& node) {
  return update([&](AdmindState& state) {
    std::erase_if(state.nodes, [&](const KnownNode& other) { return other.name == node.name; });
    state.nodes.push_back(node);
  });
}

Result<void> Memory::forget(const std::string& fingerprint) {
  return update([&](AdmindState& state) {
    std::erase_if(state.nodes, [&](const KnownNode& node) { return node.fingerprint == fingerprint; });
  });
}

}  // namespace duet::admind
