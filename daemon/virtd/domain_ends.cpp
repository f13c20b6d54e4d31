// SPDX-License-Identifier: Apache-2.0
// See domain_ends.hpp.
#include "daemon/virtd/domain_ends.hpp"

#include "core/base/text.hpp"

namespace duet::virtd {

DomainReport DomainReport::of(Kind what, std::size_t uri_index, std::string_view domain, Instant now) {
  DomainReport report{now, what, static_cast<std::uint32_t>(uri_index)};
  domain.copy(report.uuid.data(), report.uuid.size() - 1);
  return report;
}

void DomainEnds::note(const DomainReport& report) {
  const std::lock_guard lock{mutex_};
  if (report.kind == DomainReport::Kind::gap) {
    running_.clear();
    ends_.clear();
    needs_list_ = true;
    return;
  }
  const std::string uuid{report.uuid.data()};
  const auto seen = running_.extract(uuid);
  doubted_.insert(uuid);
  if (report.kind == DomainReport::Kind::doubt) {
    std::erase_if(ends_, [&](const End& end) { return end.domain.uuid == uuid; });
  } else if (seen && seen.mapped().host == report.host) {
    if (ends_.size() == gone_max) ends_.pop_front();
    ends_.push_back({seen.mapped(), report.at});
  }
}

bool DomainEnds::look() {
  if (needs_list_) {
    const auto all = hypervisor_.list();
    if (!all) return true;
    for (const virt::Domain& domain : *all) doubted_.insert(domain.uuid);
    needs_list_ = false;
  }
  std::erase_if(doubted_, [this](const std::string& uuid) { return settle(uuid); });
  return !doubted_.empty();
}

/// Returns false if the domain must be looked at again.
bool DomainEnds::settle(const std::string& uuid) {
  const auto domain = hypervisor_.find(uuid, virt::Detail::state);
  if (!domain) return domain.error().code == Errc::not_found;
  {
    // A defined domain answers for itself. If it vanishes later, it was undefined, perhaps to run on another host.
    const std::lock_guard lock{mutex_};
    std::erase_if(ends_, [&](const End& end) {
      return end.domain.uuid == uuid ? domain->persistent : end.domain.name == domain->name;
    });
  }
  if (const auto nodes = permissions_.sources_of({domain->name, uuid}); nodes && nodes->empty()) return true;
  if (domain->state != virt::State::running) return domain->state == virt::State::shut_off;
  const auto exact = hypervisor_.find(uuid, virt::Detail::migration);
  if (!exact || exact->state != virt::State::running || exact->migration != virt::Migration::none) return false;
  running_[uuid] = *exact;
  return true;
}

std::optional<virt::Domain> DomainEnds::find(std::string_view name_or_uuid, Instant now) {
  const std::lock_guard lock{mutex_};
  for (const End& end : ends_) {
    const bool is_meant = end.domain.name == name_or_uuid || same_word(end.domain.uuid, name_or_uuid);
    if (is_meant && now - end.at <= gone_for) return end.domain;
  }
  return std::nullopt;
}

}  // namespace duet::virtd
