// SPDX-License-Identifier: Apache-2.0
// See drain.hpp.
#include "platform/net/drain.hpp"

#include <arpa/inet.h>
#include <linux/netfilter.h>
#include <linux/netfilter/nf_tables.h>
#include <linux/netfilter/nfnetlink.h>
#include <linux/netlink.h>
#include <sys/socket.h>

#include <array>
#include <bit>
#include <cerrno>
#include <system_error>

#include "platform/net/connections.hpp"
#include "platform/net/netlink.hpp"

namespace duet::net {

namespace {

/// NFT_TABLE_F_OWNER, which older headers lack.
constexpr std::uint32_t table_ends_with_socket = 2;
constexpr std::int32_t before_other_filters = -300;
/// A table is made by one datagram, which must fit into the socket's buffer of about 200 KiB.
constexpr std::size_t rules_per_table = 200;

Bytes joined(std::initializer_list<Bytes> parts) {
  Bytes all;
  for (const Bytes& part : parts) all.append_range(part);
  return all;
}

Bytes nft_bytes(unsigned type, ByteView value) {
  NetlinkMessage carrier{0, 0, {}};
  carrier.attribute(static_cast<std::uint16_t>(type), value);
  const ByteView attribute = carrier.finish(0).subspan(sizeof(nlmsghdr));
  return {attribute.begin(), attribute.end()};
}

Bytes nft_number(unsigned type, std::uint32_t value) {
  return nft_bytes(type, std::bit_cast<std::array<std::uint8_t, 4>>(htonl(value)));
}

Bytes nft_text(unsigned type, const std::string& text) {
  return nft_bytes(type, as_bytes(text + '\0'));
}

Bytes nft_nest(unsigned type, std::initializer_list<Bytes> parts) {
  return nft_bytes(type | NLA_F_NESTED, joined(parts));
}

Bytes nft_expression(const char* name, std::initializer_list<Bytes> data) {
  return nft_nest(NFTA_LIST_ELEM, {nft_text(NFTA_EXPR_NAME, name), nft_nest(NFTA_EXPR_DATA, data)});
}

Bytes nft_load(std::uint32_t header, std::uint32_t offset, std::uint32_t size) {
  return nft_expression("payload", {nft_number(NFTA_PAYLOAD_DREG, NFT_REG_1), nft_number(NFTA_PAYLOAD_BASE, header),
                                    nft_number(NFTA_PAYLOAD_OFFSET, offset), nft_number(NFTA_PAYLOAD_LEN, size)});
}

Bytes nft_equals(ByteView value) {
  return nft_expression("cmp", {nft_number(NFTA_CMP_SREG, NFT_REG_1), nft_number(NFTA_CMP_OP, NFT_CMP_EQ),
                                nft_nest(NFTA_CMP_DATA, {nft_bytes(NFTA_DATA_VALUE, value)})});
}

/// In the words of nft(8): ip daddr ADDRESS tcp flags syn / syn,ack drop
Bytes rule_against_syn(const IpAddress& address) {
  const bool is_four = address.family() == Family::ipv4;
  return nft_nest(
      NFTA_RULE_EXPRESSIONS,
      {nft_load(NFT_PAYLOAD_NETWORK_HEADER, is_four ? 16 : 24, is_four ? 4 : 16), nft_equals(address.bytes()),
       nft_expression("meta", {nft_number(NFTA_META_DREG, NFT_REG_1), nft_number(NFTA_META_KEY, NFT_META_L4PROTO)}),
       nft_equals(Bytes{IPPROTO_TCP}), nft_load(NFT_PAYLOAD_TRANSPORT_HEADER, 13, 1),
       nft_expression("bitwise", {nft_number(NFTA_BITWISE_SREG, NFT_REG_1), nft_number(NFTA_BITWISE_DREG, NFT_REG_1),
                                  nft_number(NFTA_BITWISE_LEN, 1),
                                  nft_nest(NFTA_BITWISE_MASK, {nft_bytes(NFTA_DATA_VALUE, Bytes{0x12})}),
                                  nft_nest(NFTA_BITWISE_XOR, {nft_bytes(NFTA_DATA_VALUE, Bytes{0})})}),
       nft_equals(Bytes{0x02}),
       nft_expression(
           "immediate",
           {nft_number(NFTA_IMMEDIATE_DREG, NFT_REG_VERDICT),
            nft_nest(NFTA_IMMEDIATE_DATA, {nft_nest(NFTA_DATA_VERDICT, {nft_number(NFTA_VERDICT_CODE, NF_DROP)})})})});
}

/// The program nft cannot be used, because its table would either end with it or outlast a killed agent.
Bytes filter_batch(const std::vector<IpAddress>& addresses) {
  const IpAddress& address = addresses.front();
  const auto message = [&](unsigned type, std::initializer_list<Bytes> attributes) {
    const auto family = static_cast<std::uint8_t>(address.family() == Family::ipv4 ? NFPROTO_IPV4 : NFPROTO_IPV6);
    NetlinkMessage made{static_cast<std::uint16_t>(type), NLM_F_REQUEST | NLM_F_CREATE,
                        joined({{family, NFNETLINK_V0, 0, NFNL_SUBSYS_NFTABLES}, joined(attributes)})};
    const ByteView bytes = made.finish(0);
    return Bytes{bytes.begin(), bytes.end()};
  };
  constexpr unsigned tables = NFNL_SUBSYS_NFTABLES * 256U;
  const std::string table = "duet-drain-" + address.to_string();
  const Bytes hook =
      nft_nest(NFTA_CHAIN_HOOK, {nft_number(NFTA_HOOK_HOOKNUM, NF_INET_LOCAL_IN),
                                 nft_number(NFTA_HOOK_PRIORITY, static_cast<std::uint32_t>(before_other_filters))});
  Bytes rules;
  for (const IpAddress& one : addresses) {
    rules.append_range(message(tables + NFT_MSG_NEWRULE, {nft_text(NFTA_RULE_TABLE, table),
                                                          nft_text(NFTA_RULE_CHAIN, "in"), rule_against_syn(one)}));
  }
  return joined(
      {message(NFNL_MSG_BATCH_BEGIN, {}),
       message(tables + NFT_MSG_NEWTABLE,
               {nft_text(NFTA_TABLE_NAME, table), nft_number(NFTA_TABLE_FLAGS, table_ends_with_socket)}),
       message(tables + NFT_MSG_NEWCHAIN, {nft_text(NFTA_CHAIN_TABLE, table), nft_text(NFTA_CHAIN_NAME, "in"), hook}),
       rules, message(NFNL_MSG_BATCH_END, {})});
}

/// The addresses are of one family.
Result<UniqueFd> add_filter(const std::vector<IpAddress>& addresses) {
  const auto refused = [](int code) {
    return fail(Errc::backend, "nftables: " + std::generic_category().message(code));
  };
  const Bytes batch = filter_batch(addresses);
  UniqueFd filter{socket(AF_NETLINK, SOCK_RAW | SOCK_CLOEXEC, NETLINK_NETFILTER)};
  if (!filter || send(filter.get(), batch.data(), batch.size(), 0) < 0) return refused(errno);
  // The kernel has processed the batch by now, and answers only with an error.
  struct {
    nlmsghdr header;
    int error;
  } answer{};
  if (recv(filter.get(), &answer, sizeof answer, MSG_DONTWAIT) > 0) return refused(-answer.error);
  return filter;
}

}  // namespace

Result<std::vector<UniqueFd>> hold_back_connections(const std::set<IpAddress>& addresses) {
  std::vector<std::vector<IpAddress>> tables;
  for (const IpAddress& address : addresses) {
    if (tables.empty() || tables.back().size() == rules_per_table || tables.back().front().family() != address.family())
      tables.emplace_back();
    tables.back().push_back(address);
  }
  std::vector<UniqueFd> filters;
  filters.reserve(tables.size());
  for (const std::vector<IpAddress>& table : tables) filters.push_back(DUET_TRY(add_filter(table)));
  return filters;
}

Result<std::set<IpAddress>> busy_addresses() {
  std::set<IpAddress> busy;
  DUET_TRY(read_connections([&](const IpAddress& local, const Client&) { busy.insert(local); }));
  return busy;
}

}  // namespace duet::net
