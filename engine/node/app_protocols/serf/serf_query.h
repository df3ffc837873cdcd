#pragma once

#include <string>
#include <string_view>

#include "engine/common/base/random.h"
#include "engine/node/app_protocols/app_protocol.h"
#include "engine/node/app_protocols/serf/lamport.h"
#include "engine/node/app_protocols/serf/rebroadcast_queue.h"
#include "engine/node/app_protocols/serf/seen_ring.h"
#include "engine/node/app_protocols/serf/serf_members.h"
#include "engine/node/app_protocols/serf/serf_message.h"

namespace swimscope::app_protocols {

/// Returns true if all filters of the query select this node. Tag filters are Go regular
/// expressions, but only literal text with optional ^ and $ anchors is supported, to avoid running
/// a regex engine on untrusted input. Other expressions never match.
bool matchesFilters(const SerfQuery& query, std::string_view node, const Tags& tags);

/// Reports, acknowledges and rebroadcasts Serf queries, responds to key queries, and relays the
/// responses of other members.
class SerfQueries {
public:
    /// Messages to send are added to `broadcasts` and `output`. All references must outlive this
    /// object.
    SerfQueries(std::string nodeName, const SerfMembers& members, base::Random& random,
                RebroadcastQueue& broadcasts, AppOutput& output)
        : m_nodeName(std::move(nodeName)),
          m_members(members),
          m_random(random),
          m_broadcasts(broadcasts),
          m_output(output) {}

    void setKeyring(const wire::Keyring& ring) { m_ring = &ring; }
    /// Handle a message including its type byte. Return false if it is malformed.
    bool handleQuery(base::BytesView bytes, const Tags& tags);
    bool handleRelay(base::BytesView bytes);
    /// Advances the Lamport clock past the query. Returns true if the query is new.
    bool recordQuery(const SerfQuery& query);

    std::uint64_t lamportTime() const { return m_clock.now(); }
    void mergeLamportTime(std::uint64_t peerTime) { m_clock.advanceTo(peerTime); }

private:
    void respondToKeyQuery(const SerfQuery& query);
    void respond(const SerfQuery& query, std::uint32_t flags, base::Bytes payload);

    std::string m_nodeName;
    const SerfMembers& m_members;
    base::Random& m_random;
    RebroadcastQueue& m_broadcasts;
    AppOutput& m_output;
    const wire::Keyring* m_ring = nullptr;
    LamportClock m_clock;
    SeenRing m_seen;
};

}  // namespace swimscope::app_protocols
