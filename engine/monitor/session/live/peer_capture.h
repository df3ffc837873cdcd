#pragma once

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "engine/monitor/capture/file/common_hosts.h"
#include "engine/monitor/capture/file/gossip_decoder.h"
#include "engine/monitor/events/capture_state.h"
#include "engine/monitor/session/live/mode_machine.h"
#include "engine/monitor/session/live/own_sockets.h"

namespace swimscope::session {

/// Merges the packets between other nodes with the session's own, and adds the path of each message
/// to its record. The packets come from SessionContext::peerTraffic, or from tcpdump between
/// start() and stop(). Reports events::CaptureState.
///
///  - A packet from or to the session comes from the session's tap, and any other from PeerTraffic,
///    so each packet appears once. Paths continue while the packet queue is disabled.
///  - Polls supply the names, the states and the product. No packet reaches the diagnosis.
///  - A packet that is read from a pipe is ignored unless its source or destination is a listed
///    node, because other clusters can use the same port.
///  - The poller is not a member, so a message that it receives is not part of a path. In Join
///    mode, it forwards the message to the local node, which then counts as the recipient.
///
/// Use only on the engine thread.
class PeerCapture {
public:
    /// All references must outlive the object.
    PeerCapture(const SessionConfig& config, Environment& environment, ClusterMonitor& monitor,
                ModeMachine& modes, EventOutbox& outbox)
        : m_config(config),
          m_environment(environment),
          m_monitor(monitor),
          m_modes(modes),
          m_outbox(outbox) {}
    PeerCapture(const PeerCapture&) = delete;

    /// Starts to read SessionContext::peerTraffic, if that is set.
    void startFromContext();
    /// Starts tcpdump for the listed nodes, or extends a running capture to them without a gap. If
    /// tcpdump fails later, events::CaptureState has the error.
    base::Status start();
    /// Ends the capture that start() has begun, if there is one, once its packets have arrived.
    /// Does not block.
    base::Status stop(base::Instant now);
    /// Makes tcpdump exit while the session ends, so that the destructor need not wait for it.
    void finish();
    bool isRunning() const {
        return m_state.kind == Kind::Running || m_state.kind == Kind::Stopping;
    }

    /// Tags a packet of the session; see capture::Tap::Sources::inspect. Requires isRunning().
    bool inspectOwnPacket(base::Instant now, capture::Packet& packet);
    void addOwnConnection(base::Instant now, const base::Endpoint& source);
    void expire(base::Instant now);
    /// Returns nullopt without a capture.
    std::optional<base::Instant> deadline() const;

private:
    using SortedNames = std::shared_ptr<const std::vector<std::string>>;

    using Kind = events::CaptureState::Kind;

    /// What is known about the current or the last capture.
    struct Facts {
        /// The addresses in tcpdump's filter. Empty for a pipe and the demo.
        std::set<base::Endpoint> filter{};
        capture::CommonHosts commonHosts{};
        bool hasPeerPackets = false;
        bool hasGaps = false;
        std::uint64_t droppedCount = 0;
        /// When the last loss was reported. Unset once the capture has delivered a later packet.
        std::optional<base::WallTime> lossReportedAt{};
        std::optional<base::Status> end{};
    };

    /// A tcpdump with a wider filter, which replaces the running one.
    struct Successor {
        std::shared_ptr<PeerTraffic> traffic;
        std::set<base::Endpoint> filter;
        /// True once it has started, so that the running one only drains.
        bool hasTakenOver = false;
    };

    std::set<base::Endpoint> selectAddresses() const;
    void setTraffic(std::shared_ptr<PeerTraffic> traffic);
    base::Status extend();
    void awaitSuccessor();
    void discardSuccessor();
    void beginPaths();
    /// Closes the records with a path, unless a message of the session is pending.
    void endPaths(base::Instant now);
    void endCapture(base::Instant now, base::Phrase error);
    void handleEnd(base::Instant now);
    std::vector<std::string> listUncoveredNodes() const;
    void reportState(base::Instant now);
    void addGap();
    void updateOwnSockets(base::Instant now);
    void updateNodes();
    void updateKeys();
    void takeTraffic(base::Instant now);
    void addPayload(base::Instant now, const capture::TransportPayload& payload);
    /// Returns the gossip address of the only node on the host of `source`, or else `source`.
    base::Endpoint findDialer(const base::Endpoint& source) const;
    void recordLinkTest(const capture::Packet& packet);
    /// Returns true for the ping or the ack that a ping-req of the poller has caused.
    bool matchLinkTest(const capture::Packet& packet);
    std::string findName(const base::Endpoint& address) const;
    std::vector<std::string_view> listNodes(base::WallTime time);
    base::Phrase findCaveat() const;
    base::Phrase findDemoCaveat() const;

    const SessionConfig& m_config;
    Environment& m_environment;
    ClusterMonitor& m_monitor;
    ModeMachine& m_modes;
    EventOutbox& m_outbox;
    capture::GossipDecoder m_decoder;
    std::optional<std::vector<base::Bytes>> m_decoderKeys;
    OwnSockets m_ownSockets;
    /// The address of the current or the last local node.
    base::Endpoint m_localAddress;

    /// The nodes of the status at `m_statusTime`.
    std::optional<base::Instant> m_statusTime;
    std::map<base::Endpoint, std::string> m_names;
    SortedNames m_currentLiveNodes = std::make_shared<std::vector<std::string>>();
    /// The live nodes at the times of recent messages, which a later join or failure must not
    /// change.
    std::map<base::WallTime, SortedNames> m_liveNodes;

    /// The poller's last ping-req by helper and target, with the sequence number of the helper's
    /// ping once that is known.
    std::map<std::pair<base::Endpoint, base::Endpoint>, std::optional<std::uint32_t>> m_linkTests;
    base::Instant m_nextUpdate{};

    /// Null while the state is Off.
    std::shared_ptr<PeerTraffic> m_traffic;
    std::optional<Successor> m_successor;
    /// Stopped captures whose destructor would still block.
    std::vector<std::shared_ptr<PeerTraffic>> m_stopping;
    Facts m_facts;
    events::CaptureState m_state;
    events::CaptureState m_reportedState;
    base::Instant m_nextReport{};
};

}  // namespace swimscope::session
