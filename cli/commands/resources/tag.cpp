// SPDX-License-Identifier: Apache-2.0
// tag config, create, update and delete.

#include <algorithm>

#include "cli/change/change.hpp"
#include "cli/commands/handlers.hpp"
#include "cli/render/simple_json.hpp"
#include "cli/words/arguments.hpp"
#include "cli/words/lookup.hpp"
#include "cli/words/tags.hpp"
#include "cli/words/words.hpp"
#include "core/base/format.hpp"

namespace duet::cli {

namespace {

/// Returns the tags in `names`, or all tags if `names` is empty.
Outcome<Tags> named_tags(Shell& shell, const std::vector<std::string>& names) {
  const auto view = DUET_TRY(shell.view());
  Tags tags = tags_of(view->effective);
  for (const std::string& name : names) {
    if (tags.contains(name)) continue;
    return failure({.code = Exit::not_found, .what = "no tag " + cited(name), .fix = "duet tag", .subject = name});
  }
  std::erase_if(tags, [&](const auto& tag) { return !names.empty() && !std::ranges::contains(names, tag.first); });
  return tags;
}

Outcome<Exit> store_tags(Shell& shell, const Invocation& call, const Tags& wanted) {
  const auto view = DUET_TRY(shell.view());
  const ClusterConfig& config = view->effective;
  Tags known = tags_of(config);
  std::map<ObjectId, Attributes> changes;
  for (const auto& [tag, members] : wanted) {
    if (known[tag] == members) continue;
    const std::string name = std::string{tag_prefix} + tag;
    for (const ObjectId& id : known[tag]) changes[id][name] = "";
    for (std::size_t position = 0; const ObjectId& id : members) {
      DUET_TRY(need(config, id, Wanted::resource));
      if (std::ranges::count(members, id) > 1) return usage_failure(id + " is named twice", "name it once");
      changes[id][name] = std::to_string(++position);
    }
  }
  if (changes.empty()) return unchanged_config(shell, call);
  std::vector<ConfigEdit> edits;
  edits.reserve(changes.size());
  for (auto& [id, meta] : changes) edits.emplace_back(UpdateResource{id, {}, std::move(meta), {}});
  return submit(shell, call, {.body = std::move(edits)});
}

std::unexpected<Failure> not_in_tag(const std::string& id, const std::string& tag) {
  return failure({.code = Exit::not_found,
                  .what = formatted("{} is not in the tag {}", cited(id), tag),
                  .fix = "duet tag config " + tag});
}

}  // namespace

Outcome<Exit> tag_config(Shell& shell, const Invocation& call) {
  const auto tags = DUET_TRY(named_tags(shell, call.args));
  if (shell.format == Format::json) {
    shell.out(lists_json("duet.tags/1", "tags", tags));
    return Exit::ok;
  }
  if (tags.empty()) shell.note("No tags defined\n");
  for (const auto& [tag, members] : tags) shell.out(formatted("{}\n  {}\n", tag, join(members, "\n  ")));
  return Exit::ok;
}

Outcome<Exit> tag_create(Shell& shell, const Invocation& call) {
  const auto view = DUET_TRY(shell.view());
  const std::string& tag = call.args[0];
  DUET_TRY(check_id(tag, "tag"));
  if (need(view->effective, tag, Wanted::resource_or_device)) {
    return failure(
        {.code = Exit::exists, .what = tag + " is already the id of a resource", .fix = "choose another id"});
  }
  if (const Tags known = tags_of(view->effective); known.contains(tag) && known.at(tag) != call.args_from(1)) {
    return failure({.code = Exit::exists,
                    .what = formatted("the tag {} already exists with other members", tag),
                    .fix = formatted("duet tag update {} add ID... remove ID...", tag)});
  }
  return store_tags(shell, call, {{tag, call.args_from(1)}});
}

Outcome<Exit> tag_update(Shell& shell, const Invocation& call) {
  const std::string& tag = call.args[0];
  auto tags = DUET_TRY(named_tags(shell, {tag}));
  if (call.has("before") && call.has("after")) return usage_failure("--before and --after exclude each other");
  const auto neighbour = call.value(call.has("before") ? "before" : "after");
  std::vector<ObjectId>& members = tags.at(tag);
  std::vector<ObjectId> added;
  for (std::string verb; const std::string& word : call.args_from(1)) {
    if (word == "add" || word == "remove") {
      verb = word;
    } else if (verb.empty()) {
      return usage_failure("'add' or 'remove' is missing", formatted("duet tag update {} add ID", tag));
    } else if (verb == "remove") {
      if (std::erase(members, word) == 0) return not_in_tag(word, tag);
    } else if (neighbour || !std::ranges::contains(members, word)) {
      std::erase(members, word);
      added.push_back(word);
    }
  }
  if (neighbour && added.empty()) return usage_failure("--before and --after need something to add");
  const auto place = neighbour ? std::ranges::find(members, *neighbour) : members.end();
  if (neighbour && place == members.end()) return not_in_tag(*neighbour, tag);
  members.insert(call.has("after") ? place + 1 : place, added.begin(), added.end());
  if (members.empty()) return usage_failure("a tag cannot be empty", "duet tag delete " + tag);
  return store_tags(shell, call, tags);
}

Outcome<Exit> tag_delete(Shell& shell, const Invocation& call) {
  auto tags = DUET_TRY(named_tags(shell, call.args));
  for (auto& [tag, members] : tags) members.clear();
  return store_tags(shell, call, tags);
}

}  // namespace duet::cli
