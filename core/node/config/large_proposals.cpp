// SPDX-License-Identifier: Apache-2.0
// See large_proposals.hpp.
#include "core/node/config/large_proposals.hpp"

#include <algorithm>

#include "core/codec/stream_codec.hpp"

namespace duet::node {

Result<std::vector<StreamBody>> messages_for(const Propose& proposal) {
  const Bytes bytes = encode_proposal(proposal);
  const auto* edits = std::get_if<std::vector<ConfigEdit>>(&proposal.body.body);
  if (bytes.size() <= limits::stream_body && (edits == nullptr || edits->size() <= limits::edits_per_request))
    return std::vector<StreamBody>{proposal};
  if (bytes.size() > limits::change_size)
    return fail(Errc::limit, "the change is too large for one commit", {}, "split it");
  std::vector<StreamBody> chunks;
  for (std::size_t offset = 0; offset < bytes.size(); offset += limits::snapshot_chunk) {
    const ByteView part = ByteView{bytes}.subspan(offset, std::min(limits::snapshot_chunk, bytes.size() - offset));
    chunks.emplace_back(ProposalChunk{proposal.request,
                                      static_cast<std::uint32_t>(offset),
                                      static_cast<std::uint32_t>(bytes.size()),
                                      {part.begin(), part.end()}});
  }
  return chunks;
}

std::optional<Propose> ProposalAssembler::add(NodeId sender, const ProposalChunk& chunk) {
  ProposalChunk& whole = received_[sender];
  if (chunk.offset == 0) whole = {chunk.request, 0, chunk.total, {}};
  if (chunk.request != whole.request || chunk.offset != whole.data.size()) return std::nullopt;
  whole.data.append_range(chunk.data);
  if (whole.data.size() < whole.total) return std::nullopt;
  auto proposal = decode_proposal(received_.extract(sender).mapped().data);
  if (proposal) return std::move(*proposal);
  step_.log(Level::error, "a change from " + name_of(sender) + " cannot be read: " + proposal.error().why);
  return std::nullopt;
}

}  // namespace duet::node
