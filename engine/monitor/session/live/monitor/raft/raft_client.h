#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "engine/common/io/state_machine.h"
#include "engine/monitor/diagnosis/input/input.h"
#include "engine/monitor/session/live/monitor/raft/http_response_parser.h"
#include "engine/monitor/session/live/monitor/raft/raft_target.h"

namespace swimscope::session {

/// Reads the leader and the Raft peers from the HTTP API of Consul and Nomad. A query is two GET
/// requests, each on its own connection. The requests contain no token and no text from a peer.
class RaftClient final : public io::StateMachine {
public:
    /// Starts a query, which has exactly one result within `timeout`.
    void query(base::Instant now, RaftTarget target, base::Duration timeout);
    std::vector<diagnosis::RaftQueried> takeResults();
    bool isIdle() const { return m_queries.empty(); }

    // The client has no listening sockets.
    void datagram(base::Instant, const base::Endpoint&, base::BytesView) override {}
    void datagramFailed(base::Instant, const base::Endpoint&, const io::NetworkError&) override {}
    void streamAccepted(base::Instant, io::ExchangeId, const base::Endpoint&) override {}

    void streamOpened(base::Instant now, io::ExchangeId id) override;
    void streamData(base::Instant now, io::ExchangeId id, base::BytesView bytes) override;
    void streamEnded(base::Instant now, io::ExchangeId id) override;
    void streamFailed(base::Instant now, io::ExchangeId id, const io::NetworkError& error) override;
    void resolved(base::Instant now, io::ResolveId id, std::span<const base::Endpoint> addresses,
                  const base::LocalizedText& reason) override;
    void expire(base::Instant now) override;
    std::optional<base::Instant> deadline() const override;
    void takeActions(std::vector<io::Action>& out) override;

private:
    struct Query {
        /// The first of its addresses is the current one.
        RaftTarget target;
        base::Instant deadline;
        /// Set after the first response.
        std::optional<std::string> leader = {};
        /// Null while the host name is being resolved.
        std::unique_ptr<HttpResponseParser> parser = {};
        /// True once the API has accepted a connection.
        bool wasAccepted = false;
    };

    std::uint64_t add(Query query);
    std::optional<Query> take(std::uint64_t id);
    void sendRequest(base::Instant now, Query query);
    void handleResponse(base::Instant now, io::ExchangeId id,
                        const base::Result<std::string>& body);
    void fail(const Query& query, base::Phrase reason);

    /// By the ID of the current stream or lookup.
    std::map<std::uint64_t, Query> m_queries;
    std::uint64_t m_nextId = 1;
    std::vector<io::Action> m_actions;
    std::vector<diagnosis::RaftQueried> m_results;
};

}  // namespace swimscope::session
