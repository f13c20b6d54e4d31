// SPDX-License-Identifier: Apache-2.0
// A configuration file in the place of duetd. Edits go through core/admin, so that a file takes and refuses exactly
// what the cluster would.
#include <unistd.h>

#include <cerrno>

#include "cli/formats/cib/cib_xml.hpp"
#include "cli/formats/config_text.hpp"
#include "cli/formats/size_limits.hpp"
#include "cli/shell/config_file.hpp"
#include "cli/shell/files.hpp"
#include "core/admin/admin.hpp"
#include "core/base/escape.hpp"
#include "core/base/format.hpp"
#include "core/codec/config_codec.hpp"
#include "platform/process/read_file.hpp"

namespace duet::cli {

namespace {

constexpr std::size_t largest_file = 16UL * 1024 * 1024;  // 1,000 resources take about 1 MiB

class FileConnection final : public Connection {
 public:
  /// Without a path it takes no changes.
  FileConnection(std::string path, ClusterView view, bool is_xml, bool as_pcs = false, std::string fingerprint = {})
      : path_{std::move(path)},
        view_{std::move(view)},
        is_xml_{is_xml},
        as_pcs_{as_pcs},
        fingerprint_{std::move(fingerprint)} {
    view_.generation = 2;
    if (!view_.effective.nodes.empty()) {
      view_.self = view_.effective.nodes.front().id;
      view_.node_name = view_.effective.nodes.front().name;
    }
  }

  Outcome<IpcReplyBody> call(IpcRequestBody body, const CallOptions& /*options*/) override {
    if (std::holds_alternative<GetCluster>(body)) {
      // No device of a file can be asked: whether one has ever answered is not what is wrong with it.
      for (const auto& device : view_.effective.devices) view_.state.devices[device.id].verified = true;
      return IpcReplyBody{view_};
    }
    const auto* change = std::get_if<AdminRequest>(&body);
    const auto* edits = change == nullptr ? nullptr : std::get_if<std::vector<ConfigEdit>>(&change->body);
    if (edits == nullptr || path_.empty()) return needs_cluster();
    AdminReply reply;
    auto config = apply_edits(view_.effective, *edits, change->confirmed);
    if (!config) {
      reply.error = config.error();
    } else if (!change->dry_run) {
      const auto text = DUET_TRY(is_xml_ ? as_cib(*config) : config_json(*config, Secrets::shown));
      if (auto written = write_named_file(path_, text); !written) {
        return failure({.what = formatted("the configuration cannot be written: {}", written.error().what)});
      }
      show(std::move(*config));
    }
    reply.position = view_.committed.position;
    return IpcReplyBody{std::move(reply)};
  }

 private:
  static std::unexpected<Failure> needs_cluster() {
    return failure({.code = Exit::usage,
                    .what = "this command needs a running cluster; a file holds only the configuration",
                    .fix = "leave out -f"});
  }
  [[nodiscard]] Outcome<std::string> as_cib(const ClusterConfig& config) const {
    ClusterView changed = view_;
    changed.effective = config;
    std::string xml = cib_xml(changed, {}, Secrets::shown, fingerprint_);
    if (as_pcs_) xml = with_old_role_names(std::move(xml));
    const auto root = parse_xml(xml);
    CibContext context;
    context.base.name = config.name;
    const auto again = root ? read_cib(*root, context) : std::unexpected(root.error());
    if (again && same_objects(again->config, config)) return xml;
    return failure({.what = "a CIB cannot hold this change, so the file was left as it is",
                    .why = "it has no place for some settings",
                    .fix = "make the change in the cluster, or in a file from 'duet export'"});
  }
  void show(ClusterConfig config) {
    ++view_.generation;
    view_.committed.config = config;
    view_.effective = std::move(config);
  }
  std::string path_;
  ClusterView view_;
  bool is_xml_;
  bool as_pcs_;
  std::string fingerprint_;  ///< of what the file was copied from: edits leave it as it is
};

/// Other mistakes are for `verify` to report, but these would keep whatever walks the resources from ending.
std::optional<ObjectId> id_inside_itself(const ClusterConfig& config) {
  for (const Clone& clone : config.clones) {
    if (config.clone(clone.child) != nullptr) return clone.child;
  }
  for (const Group& group : config.groups) {
    for (const ObjectId& member : group.members) {
      if (config.clone(member) != nullptr || config.group(member) != nullptr) return member;
    }
  }
  return std::nullopt;
}

Outcome<Cib> parse_cib_text(std::string_view text, const ConfigContext& context, CibContext cib_context) {
  if (cib_context.base.nodes.empty()) cib_context.base.nodes = context.nodes;
  const auto root = DUET_TRY(parse_xml(text));
  auto cib = read_cib(root, cib_context);
  if (!cib) return cib;
  if (auto lost = cib->texts(Fate::unsupported); !lost.empty()) {
    return failure({.code = Exit::data,
                    .what = "some of this CIB cannot be carried over",
                    .detail = std::move(lost),
                    .fix = "remove that from the file, or write the rest to another: duet import FILE NEW-FILE"});
  }
  for (const CibNote& note : cib->notes) {
    if (context.warn) context.warn(note.text);
  }
  return cib;
}

Outcome<Cib> parse_either(const std::string& path, std::string_view text, const ConfigContext& context,
                          CibContext cib_context) {
  if (looks_like_xml(text)) {
    auto cib = parse_cib_text(text, context, std::move(cib_context));
    return cib ? std::move(cib) : in_file(path, cib.error());
  }
  if (!cib_context.scope.empty() && cib_context.scope != "configuration") {
    return usage_failure("a scope can only be taken from a CIB", "duet cluster cib FILE");
  }
  auto config = parse_config_json(text, context);
  if (!config) return in_file(path, config.error());
  return Cib{std::move(*config), {}, {}};
}

}  // namespace

Outcome<std::string> text_of_file(const std::string& path) {
  auto text = read_file(path == "-" ? "/dev/stdin" : path, largest_file);
  if (text) return std::move(*text);
  if (text.error().code == Errc::limit) {
    return failure({.what = formatted("'{}' is too large", escape_line(path, 200)),
                    .why = formatted("a configuration file may have at most {} MiB", largest_file >> 20U),
                    .fix = size_limits_advice()});
  }
  return failure({.what = formatted("cannot read the configuration: {}", escape_line(text.error().what, 300)),
                  .fix = "create the file: duet config --output-format=json > FILE, or duet cluster cib FILE"});
}

std::unexpected<Failure> in_file(const std::string& path, Failure what) {
  what.what = formatted("'{}': {}", escape_line(path, 200), what.what);
  return failure(std::move(what));
}

Outcome<XmlElement> read_xml_file(const std::string& path) {
  const auto text = DUET_TRY(text_of_file(path));
  auto root = parse_xml(text);
  return root ? std::move(root) : in_file(path, root.error());
}

Outcome<Cib> read_config_file(const std::string& path, const ConfigContext& context, const ClusterConfig& base,
                              const std::string& scope) {
  const auto text = DUET_TRY(text_of_file(path));
  return parse_config_file(path, text, context, base, scope);
}

Outcome<Cib> parse_config_file(const std::string& path, std::string_view text, const ConfigContext& context,
                               const ClusterConfig& base, const std::string& scope) {
  auto file = parse_either(path, text, context, {base, scope, context.unix_ms});
  if (!file) return file;
  const auto fits = check_config_size(file->config, encode(file->config).size());
  return fits ? std::move(file) : in_file(path, fits.error());
}

Outcome<std::unique_ptr<Connection>> file_connection(const std::string& path, const ConfigContext& context,
                                                     bool may_create) {
  const bool is_new = may_create && ::access(path.c_str(), F_OK) != 0 && errno == ENOENT;
  const auto text = DUET_TRY(is_new ? Outcome<std::string>{"<configuration/>"} : text_of_file(path));
  return file_connection(path, text, context);
}

Outcome<std::unique_ptr<Connection>> file_connection(const std::string& path, std::string_view text,
                                                     const ConfigContext& context) {
  auto file = DUET_TRY(parse_either(path, text, context, {.unix_ms = context.unix_ms}));
  if (file.is_partial) {
    return failure({.code = Exit::data,
                    .what = formatted("'{}' holds only one section of a CIB", escape_line(path, 200)),
                    .fix = "save all of it: duet cluster cib FILE"});
  }
  if (const auto id = id_inside_itself(file.config)) {
    return in_file(path, {.code = Exit::data,
                          .what = formatted("'{}' is used as the id of two objects, or nested in the wrong kind",
                                            escape_line(*id, 80))});
  }
  ClusterView view;
  view.committed.position = file.commit.value_or(ConfigPosition{});
  view.effective = view.committed.config = std::move(file.config);
  return std::unique_ptr<Connection>{std::make_unique<FileConnection>(
      path == "-" ? "" : path, std::move(view), looks_like_xml(text), context.as_pcs, file.origin.fingerprint)};
}

std::unique_ptr<Connection> fixed_connection(ClusterView view) {
  return std::make_unique<FileConnection>("", std::move(view), true);
}

}  // namespace duet::cli
