#pragma once

#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "engine/capture/packet.h"
#include "engine/session/live/mode_machine.h"

namespace swimscope::session {

/// Merges the UDP packets of the demo's nodes with the session's own, and adds the path of
/// each message to its record. A packet from or to the session comes from the session's tap, and
/// any other from DemoTraffic, so each packet appears once. Paths continue while the packet queue
/// is disabled.
///
/// The poller is no node. In Join mode it passes its copies to the local node, so they count for
/// that node. Otherwise they are not part of a path. Use only on the engine thread.
class DemoCapture {
public:
    /// Requires SessionContext::packets and demoTraffic. All references must outlive the object.
    DemoCapture(const SessionConfig& config, ClusterMonitor& monitor, ModeMachine& modes,
                EventOutbox& outbox);
    DemoCapture(const DemoCapture&) = delete;

    /// Tags a packet of the session; see capture::Tap::Sources::inspect.
    bool inspectOwnPacket(base::Instant now, capture::Packet& packet);
    void expire(base::Instant now);
    base::Instant deadline() const { return m_nextUpdate; }

private:
    void takeTraffic(base::Instant now);
    bool isOwnAddress(const base::Endpoint& address);
    void recordLinkTest(const capture::Packet& packet);
    /// Returns true for the ping or the ack that a ping-req of the poller has caused.
    bool matchLinkTest(const capture::Packet& packet);
    std::string findName(const base::Endpoint& address) const;
    std::vector<std::string_view> listNodes(base::WallTime time);
    base::Phrase findCaveat() const;

    const SessionConfig& m_config;
    ClusterMonitor& m_monitor;
    ModeMachine& m_modes;
    EventOutbox& m_outbox;
    /// The address of the current or the last local node.
    base::Endpoint m_localAddress;
    /// The live nodes at the times of recent messages, which a later join or failure must not
    /// change.
    std::map<base::WallTime, std::vector<std::string>> m_liveNodes;
    /// The poller's last ping-req by helper and target, with the sequence number of the helper's
    /// ping once that is known.
    std::map<std::pair<base::Endpoint, base::Endpoint>, std::optional<std::uint32_t>> m_linkTests;
    base::Instant m_nextUpdate{};
};

}  // namespace swimscope::session
