// SPDX-License-Identifier: Apache-2.0
// See key_pairs.hpp.
#include "daemon/execd/rollout/key_pairs.hpp"

#include <openssl/err.h>
#include <openssl/pem.h>

#include <algorithm>
#include <memory>

#include "core/base/format.hpp"
#include "platform/process/listing.hpp"

namespace duet::execd {

namespace {

/// Bounds for the files that are only searched. Larger ones are bundles of authorities.
constexpr std::size_t searched_files_max = 1000;
constexpr std::uintmax_t searched_size_max = 64UL * 1024;

using PemKey = std::shared_ptr<EVP_PKEY>;

struct PemKeys {
  PemKey secret = {};
  PemKey leaf = {};                    ///< of the first certificate
  std::vector<PemKey> certified = {};  ///< of all certificates
};

struct PemFile {
  PemKeys before = {};
  PemKeys after = {};
  bool is_listed = false;
  bool is_rolled_out = false;
};
using PemFiles = std::map<std::string, PemFile>;  ///< by path

bool is_same_key(const PemKey& one, const PemKey& other) {
  return one && other && EVP_PKEY_eq(one.get(), other.get()) == 1;
}

PemKeys keys_in(std::string_view text) {
  PemKeys keys;
  if (!text.contains("-----BEGIN ")) return keys;
  const auto input = [&] {
    return std::shared_ptr<BIO>{BIO_new_mem_buf(text.data(), static_cast<int>(text.size())), BIO_free};
  };
  std::string password;  // without one, the library would ask at the terminal
  keys.secret = {PEM_read_bio_PrivateKey(input().get(), nullptr, nullptr, password.data()), EVP_PKEY_free};
  const auto chain = input();
  while (
      const std::shared_ptr<X509> one{PEM_read_bio_X509_AUX(chain.get(), nullptr, nullptr, password.data()), X509_free})
    keys.certified.emplace_back(X509_get_pubkey(one.get()), EVP_PKEY_free);
  if (!keys.certified.empty()) keys.leaf = keys.certified.front();
  ERR_clear_error();
  return keys;
}

/// Whether a PEM block begins, and does not end before the next one.
bool is_cut_off(std::string_view text) {
  constexpr std::string_view begin = "-----BEGIN ";
  for (std::size_t at = text.find(begin), next = 0; at != std::string_view::npos; at = next) {
    next = text.find(begin, at + 1);
    if (at > 0 && text[at - 1] != '\n') continue;
    const std::string_view block = text.substr(0, next).substr(at + begin.size());
    const std::string end = formatted("-----END {}-----", block.substr(0, block.find('-')));
    if (!block.contains(end)) return true;
  }
  return false;
}

PemFile& add_pem_file(PemFiles& all, const std::string& path) {
  const auto [entry, is_new] = all.try_emplace(path);
  if (is_new)
    entry->second.after = entry->second.before = keys_in(SecretText{read_without_links(path).value_or("")}.view());
  return entry->second;
}

void add_pem_directory(PemFiles& all, const std::filesystem::path& directory) {
  for (const auto& entry : Listing{directory}) {
    if (all.size() >= searched_files_max) break;
    std::error_code ignored;
    if (!entry.is_symlink(ignored) && entry.file_size(ignored) <= searched_size_max) add_pem_file(all, entry.path());
  }
}

/// Whether the file's new key comes with certificates, in that file or else in the others, and fits none of them.
bool brings_foreign_key(const PemFile& file, const PemFiles& all) {
  std::vector<PemKey> certified = file.after.certified;
  for (const auto& [path, other] : all) {
    if (!file.after.leaf && other.is_rolled_out && other.after.leaf) certified.push_back(other.after.leaf);
  }
  return file.after.secret && !certified.empty() &&
         std::ranges::none_of(certified, [&](const PemKey& one) { return is_same_key(one, file.after.secret); });
}

/// The file that has the counterpart of this file's `half` today, if no file has it afterwards; otherwise empty.
std::string lost_counterpart(const PemFile& file, const PemFiles& all, PemKey PemKeys::*half,
                             PemKey PemKeys::*counterpart) {
  // Unlisted files may be mere backups or drafts, so they count only if no listed file has the counterpart.
  for (const bool only_listed : {true, false}) {
    std::string lost;
    for (const auto& [path, other] : all) {
      if (only_listed && !other.is_listed) continue;
      const bool fitted = is_same_key(file.before.*half, other.before.*counterpart);
      if ((fitted || other.is_rolled_out || !only_listed) && is_same_key(file.after.*half, other.after.*counterpart))
        return {};
      if (fitted && lost.empty()) lost = path;
    }
    if (!lost.empty()) return lost;
  }
  return {};
}

/// Whether the file holds only this half of a pair today, and only the other one afterwards.
bool changes_half(const PemFile& file, PemKey PemKeys::*half, PemKey PemKeys::*other) {
  return file.before.*half && !(file.before.*other) && file.after.*other && !(file.after.*half);
}

/// `has_both`: the command names both halves, so it would not help to advise that.
Result<void> pair_fault(const std::string& what, bool has_both) {
  return fail(Errc::invalid_config, what, "the service could not start",
              has_both ? "give the certificate the unencrypted key for which it was issued"
                       : "roll out the certificate together with its unencrypted key: in one file, or as NAME FILE "
                         "NAME FILE");
}

}  // namespace

Result<void> check_key_pairs(const ReadinessList& list, const std::vector<ListedContent>& files,
                             const std::string& etc_directory) {
  PemFiles all;
  std::vector<std::filesystem::path> directories;
  for (const ListedContent& wanted : files) {
    if (is_cut_off(wanted.content.view())) {
      return fail(Errc::invalid_config, formatted("the new {} is cut off", wanted.name),
                  "a certificate or key in it has no END line", "get the whole file, and roll it out again");
    }
    const std::filesystem::path path = list.files.at(wanted.name);
    PemFile& file = add_pem_file(all, path);
    file.after = keys_in(wanted.content.view());
    file.is_rolled_out = true;
    if (file.before.leaf || file.before.secret) directories.push_back(path.parent_path());
  }
  if (!directories.empty()) {
    for (const auto& [name, path] : list.files) add_pem_file(all, path).is_listed = true;
    for (const char* usual : {"/ssl/private", "/ssl/certs", "/pki/tls/private", "/pki/tls/certs"})
      directories.emplace_back(etc_directory + usual);
    for (const std::filesystem::path& directory : directories) add_pem_directory(all, directory);
  }
  const auto changing = [&](PemKey PemKeys::*half, PemKey PemKeys::*other) {
    return std::ranges::find_if(
        files, [&](const ListedContent& one) { return changes_half(all.at(list.files.at(one.name)), half, other); });
  };
  const auto gets_key = changing(&PemKeys::leaf, &PemKeys::secret);
  const auto gets_certificate = changing(&PemKeys::secret, &PemKeys::leaf);
  if (gets_key != files.end() && gets_certificate != files.end()) {
    return fail(Errc::invalid_config,
                formatted("{} would get a key, and {} a certificate", gets_key->name, gets_certificate->name),
                "the service could not start", "swap the two files in the command");
  }
  for (const ListedContent& wanted : files) {
    const PemFile& file = all.at(list.files.at(wanted.name));
    if (brings_foreign_key(file, all))
      return pair_fault(formatted("the key in the new {} does not match the certificate", wanted.name), true);
    if (const auto key = lost_counterpart(file, all, &PemKeys::leaf, &PemKeys::secret); !key.empty()) {
      return pair_fault(formatted("the first certificate in {} would no longer match a key in {}", wanted.name, key),
                        key != list.files.at(wanted.name) && all.at(key).is_rolled_out);
    }
    if (const auto leaf = lost_counterpart(file, all, &PemKeys::secret, &PemKeys::leaf); !leaf.empty()) {
      return pair_fault(formatted("{} would no longer have the key of the certificate in {}", wanted.name, leaf),
                        leaf != list.files.at(wanted.name) && all.at(leaf).is_rolled_out);
    }
  }
  return {};
}

}  // namespace duet::execd
