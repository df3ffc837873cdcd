#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "engine/node/app_protocols/app_protocol.h"
#include "engine/node/app_protocols/serf/serf_message.h"

namespace swimscope::app_protocols {

/// Encodes a node filter: type byte 0 followed by the node names.
base::Bytes encodeNodeFilter(const std::vector<std::string>& names);
/// Encodes a tag filter: type byte 1 followed by a Go regular expression and the tag name.
base::Bytes encodeTagFilter(std::string_view expression, std::string_view tag);

/// Returns the Serf message for `query`, without the Lamport time, ID and source.
SerfQuery toSerfQuery(const UserQuery& query);

/// Collects the acks and responses to the local node's queries. Emits at most one ack and one
/// response per node and query, and one QueryFinished per query.
class SerfQueryTracker {
public:
    /// Starts collecting for `message`. Fails if kMaxOpenQueries queries are open.
    base::Status add(base::Instant now, const SerfQuery& message, const QueryContext& context);
    /// Ignores a response that is late, repeated or for another node's query.
    void handleResponse(base::Instant now, SerfQueryResponse response, AppOutput& out);
    std::optional<base::Instant> deadline() const;
    void expire(base::Instant now, AppOutput& out);

private:
    struct Replies {
        bool isExpected = false;
        bool hasAck = false;
        bool hasResponse = false;
    };
    struct OpenQuery {
        swim::CommandId command = 0;
        std::uint32_t id = 0;
        base::Instant sentAt{};
        base::Instant deadline{};
        std::map<std::string, Replies> nodes{};
        std::size_t maxNodes = 0;
        /// Number of expected nodes that have not responded.
        std::size_t outstanding = 0;
    };

    static QueryFinished summarize(const OpenQuery& query);

    /// Indexed by Lamport time.
    std::map<std::uint64_t, OpenQuery> m_open;
};

}  // namespace swimscope::app_protocols
