#include "engine/node/app_protocols/serf/serf_query.h"

#include <algorithm>
#include <span>

#include "engine/common/msgpack/field.h"
#include "engine/common/msgpack/unpacker.h"
#include "engine/node/app_protocols/limits.h"
#include "engine/node/app_protocols/serf/serf_address_lookup.h"
#include "engine/node/app_protocols/serf/serf_codec.h"
#include "engine/node/app_protocols/serf/serf_key_codec.h"
#include "engine/node/app_protocols/serf/serf_keys.h"
#include "engine/payload/gossip_keys.h"

namespace swimscope::app_protocols {

namespace {

bool matchesNodeFilter(base::BytesView names, std::string_view node) {
    msgpack::Unpacker reader(names);
    bool selected = false;
    std::size_t count = 0;
    const bool ok = reader.readArray([&] {
        std::string name;
        ++count;
        if (count > kMaxFilterNames || !reader.read(name)) {
            return false;
        }
        if (name == node) {
            selected = true;
        }
        return true;
    });
    return ok && selected;
}

bool matchesExpression(std::string_view expression, std::string_view value) {
    const bool fromStart = expression.starts_with('^');
    const bool toEnd = expression.ends_with('$');
    if (fromStart) {
        expression.remove_prefix(1);
    }
    if (toEnd && !expression.empty()) {
        expression.remove_suffix(1);
    }
    if (expression.find_first_of("\\.+*?()|[]{}^$") != std::string_view::npos) {
        return false;
    }
    if (fromStart && toEnd) {
        return value == expression;
    }
    if (fromStart) {
        return value.starts_with(expression);
    }
    return toEnd ? value.ends_with(expression) : value.contains(expression);
}

bool matchesTagFilter(base::BytesView filter, const Tags& tags) {
    std::string expression;
    std::string tag;
    msgpack::Unpacker reader(filter);
    const bool ok =
        reader.readFields(msgpack::Field{"Expr", expression}, msgpack::Field{"Tag", tag});
    const auto found = tags.find(tag);
    return ok && matchesExpression(expression, found == tags.end() ? "" : found->second);
}

bool matchesFilter(base::BytesView filter, std::string_view node, const Tags& tags) {
    if (filter.empty()) {
        return false;
    }
    switch (filter[0]) {
        case 0:
            return matchesNodeFilter(filter.subspan(1), node);
        case 1:
            return matchesTagFilter(filter.subspan(1), tags);
        default:
            return false;
    }
}

/// Sends a packet to an address that a peer supplied. Ignores an invalid address.
void sendToPeerAddress(base::BytesView address, std::uint16_t port, base::Bytes bytes,
                       AppOutput& out) {
    const auto ip = base::IpAddress::fromBytes(address);
    const bool isValidIp = ip && (ip->isV4() || ip->isV6());
    if (isValidIp && port != 0 && !bytes.empty()) {
        out.commands.emplace_back(swim::SendToAddress{{ip->unmapped(), port}, std::move(bytes)});
    }
}

}  // namespace

bool matchesFilters(const SerfQuery& query, std::string_view node, const Tags& tags) {
    for (const base::Bytes& filter : query.filters) {
        if (!matchesFilter(filter, node, tags)) {
            return false;
        }
    }
    return true;
}

bool SerfQueries::recordQuery(const SerfQuery& query) {
    m_clock.witness(query.ltime);
    const std::string id = std::to_string(query.id);
    return m_seen.insert(query.ltime, m_clock.now(), base::toBytes(std::string_view(id)));
}

bool SerfQueries::handleQuery(base::BytesView bytes, const Tags& tags) {
    const auto query = decodeSerfQuery(bytes.subspan(1));
    if (!query) {
        return false;
    }
    if (!recordQuery(*query)) {
        return true;
    }
    if ((query->flags & kSerfFlagNoBroadcast) == 0) {
        m_broadcasts.queue(RebroadcastQueue::Kind::Queries, base::toBytes(bytes));
    }
    const bool isSelected = matchesFilters(*query, m_nodeName, tags);
    const bool isAcked = isSelected && (query->flags & kSerfFlagAck) != 0;
    const bool hasKey = payload::isKeyQuery(query->name);
    m_output.events.emplace_back(
        QueryReceived{.name = base::truncateText(query->name, kMaxDisplayedText),
                      .from = base::truncateText(query->sourceNode, kMaxDisplayedText),
                      .payload = hasKey ? base::Bytes() : query->payload,
                      .conflictsWith = conflictingNodeAddress(*query, m_nodeName),
                      .isAcked = isAcked,
                      .omitted = hasKey ? query->payload.size() : 0});
    if (isAcked) {
        respond(*query, kSerfFlagAck, {});
    }
    if (isSelected && hasKey) {
        respondToKeyQuery(*query);
    }
    return true;
}

void SerfQueries::respondToKeyQuery(const SerfQuery& query) {
    KeyQueryResult result = answerKeyQuery(query.name, query.payload, m_ring);
    if (result.command) {
        m_output.commands.push_back(*std::move(result.command));
    }
    respond(query, 0, encode(result.response));
}

void SerfQueries::respond(const SerfQuery& query, std::uint32_t flags, base::Bytes payload) {
    const SerfQueryResponse response{query.ltime, query.id, m_nodeName, flags, std::move(payload)};
    const SerfRelay relay{query.addr, query.port, {}, query.sourceNode, encode(response)};
    sendToPeerAddress(query.addr, query.port, relay.inner, m_output);
    if (query.relayFactor == 0) {
        return;
    }
    const base::Bytes bytes = encode(relay);
    std::vector<std::string> peers = m_members.livePeers(kMaxRelayCandidates);
    // Serf applies both conditions too.
    if (bytes.size() > kQueryResponseLimit || peers.size() < query.relayFactor) {
        return;
    }
    m_random.shuffle(std::span(peers));
    peers.resize(std::min<std::size_t>(query.relayFactor, kMaxResponseRelays));
    for (std::string& peer : peers) {
        m_output.commands.emplace_back(swim::SendBestEffort{std::move(peer), bytes});
    }
}

bool SerfQueries::handleRelay(base::BytesView bytes) {
    auto relay = decodeSerfRelay(bytes.subspan(1));
    if (relay) {
        sendToPeerAddress(relay->destAddr, relay->destPort, std::move(relay->inner), m_output);
    }
    return static_cast<bool>(relay);
}

}  // namespace swimscope::app_protocols
