#include "engine/monitor/session/live/monitor/raft/raft_client.h"

#include <algorithm>
#include <utility>

#include "engine/common/json/json.h"
#include "engine/monitor/diagnosis/limits.h"

namespace swimscope::session {

namespace {

bool isRaftAddress(const json::Value& value) {
    if (value.type != json::Type::String || value.text.size() > diagnosis::kMaxRaftAddressBytes) {
        return false;
    }
    return base::parsePort(base::splitHostPort(value.text).port.value_or("")).has_value();
}

bool isLeaderResponse(const json::Value& value) {
    return isRaftAddress(value) || (value.type == json::Type::String && value.text.empty());
}

bool isPeersResponse(const json::Value& value) {
    // Go encodes an empty slice as null.
    const bool isList = value.type == json::Type::Array || value.type == json::Type::Null;
    return isList && value.children.size() <= diagnosis::kMaxRaftPeers &&
           std::ranges::all_of(value.children, isRaftAddress);
}

/// Without "stale", a server would forward the request to the leader and wait if there is none.
std::string formatRaftRequest(const RaftTarget& target, const char* resource) {
    const std::string host = target.hostName.empty()
                                 ? target.addresses.front().toString()
                                 : target.hostName + ':' + std::to_string(target.port);
    return "GET " + target.pathPrefix + "/v1/status/" + resource +
           "?stale HTTP/1.1\r\nHost: " + host +
           "\r\nUser-Agent: swimscope\r\nConnection: close\r\n\r\n";
}

}  // namespace

void RaftClient::query(base::Instant now, RaftTarget target, base::Duration timeout) {
    if (target.addresses.empty()) {
        const io::ResolveId id{add({target, now + timeout})};
        m_actions.emplace_back(io::Resolve{id, target.hostName, target.port});
    } else {
        sendRequest(now, {std::move(target), now + timeout});
    }
}

std::vector<diagnosis::RaftQueried> RaftClient::takeResults() {
    return std::exchange(m_results, {});
}

std::uint64_t RaftClient::add(Query query) {
    // Outbound streams have odd IDs.
    const std::uint64_t id = std::exchange(m_nextId, m_nextId + 2);
    m_queries.emplace(id, std::move(query));
    return id;
}

std::optional<RaftClient::Query> RaftClient::take(std::uint64_t id) {
    auto entry = m_queries.extract(id);
    if (!entry) {
        return std::nullopt;
    }
    return std::move(entry.mapped());
}

void RaftClient::sendRequest(base::Instant now, Query query) {
    const base::Endpoint address = query.target.addresses.front();
    const base::Duration connectTimeout =
        std::max(query.deadline - now, base::Duration()) / std::ssize(query.target.addresses);
    const std::string request = formatRaftRequest(query.target, query.leader ? "peers" : "leader");
    query.parser = std::make_unique<HttpResponseParser>();
    const io::ExchangeId id{add(std::move(query))};
    m_actions.emplace_back(io::OpenStream{id, address, connectTimeout});
    m_actions.emplace_back(io::SendOnStream{id, base::toBytes(std::string_view(request))});
}

void RaftClient::handleResponse(base::Instant now, io::ExchangeId id,
                                const base::Result<std::string>& body) {
    Query query = *take(id.value);
    m_actions.emplace_back(io::CloseStream{id});
    if (!body) {
        fail(query, body.error().phrase());
        return;
    }
    const std::optional<json::Value> value = json::parse(*body, /*maxDepth=*/1);
    const auto isValid = query.leader ? isPeersResponse : isLeaderResponse;
    if (!value || !isValid(*value)) {
        fail(query, base::phrase("the response is not a Raft status"));
        return;
    }
    if (!query.leader) {
        query.leader = value->text;
        sendRequest(now, std::move(query));
        return;
    }
    diagnosis::RaftQueried& result = m_results.emplace_back();
    result.agent = query.target.agent;
    result.isFromLoopback = query.target.addresses.front().ip.isLoopback();
    if (result.isFromUrl()) {
        result.urlHost = query.target.addresses.front();
    }
    result.leader = *query.leader;
    for (const json::Value& peer : value->children) {
        result.peers.push_back(peer.text);
    }
}

void RaftClient::fail(const Query& query, base::Phrase reason) {
    m_results.push_back({.agent = query.target.agent, .error = std::move(reason)});
}

void RaftClient::streamOpened(base::Instant, io::ExchangeId id) {
    // Both responses must come from the same agent, so drop the other addresses.
    if (const auto query = m_queries.find(id.value); query != m_queries.end()) {
        query->second.target.addresses.resize(1);
        query->second.wasAccepted = true;
    }
}

void RaftClient::streamData(base::Instant now, io::ExchangeId id, base::BytesView bytes) {
    const auto query = m_queries.find(id.value);
    if (query == m_queries.end()) {
        return;
    }
    const auto body = query->second.parser->feed(base::asText(bytes));
    if (body) {
        handleResponse(now, id, *body);
    }
}

void RaftClient::streamEnded(base::Instant now, io::ExchangeId id) {
    if (const auto query = m_queries.find(id.value); query != m_queries.end()) {
        handleResponse(now, id, query->second.parser->finish());
    }
}

void RaftClient::streamFailed(base::Instant now, io::ExchangeId id, const io::NetworkError& error) {
    std::optional<Query> query = take(id.value);
    if (!query) {
        return;
    }
    std::vector<base::Endpoint>& addresses = query->target.addresses;
    addresses.erase(addresses.begin());
    if (addresses.empty()) {
        fail(*query, error.reason.phrase());
    } else {
        sendRequest(now, *std::move(query));
    }
}

void RaftClient::resolved(base::Instant now, io::ResolveId id,
                          std::span<const base::Endpoint> addresses,
                          const base::LocalizedText& reason) {
    std::optional<Query> query = take(id.value);
    if (!query) {
        return;
    }
    if (addresses.empty()) {
        fail(*query, reason.phrase());
    } else {
        query->target.addresses.assign(addresses.begin(), addresses.end());
        sendRequest(now, *std::move(query));
    }
}

void RaftClient::expire(base::Instant now) {
    for (const auto& [id, query] : m_queries) {
        if (now < query.deadline) {
            continue;
        }
        if (query.parser) {
            m_actions.emplace_back(io::CloseStream{{id}});
        }
        fail(query, base::phrase("timed out"));
        m_results.back().isStalled = query.wasAccepted;
    }
    std::erase_if(m_queries, [now](const auto& entry) { return now >= entry.second.deadline; });
}

std::optional<base::Instant> RaftClient::deadline() const {
    std::optional<base::Instant> first;
    for (const auto& [id, query] : m_queries) {
        first = std::min(query.deadline, first.value_or(query.deadline));
    }
    return first;
}

void RaftClient::takeActions(std::vector<io::Action>& out) {
    out.clear();
    out.swap(m_actions);
}

}  // namespace swimscope::session
