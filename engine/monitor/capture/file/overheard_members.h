#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "engine/monitor/capture/file/node_directory.h"
#include "engine/monitor/capture/packet.h"
#include "engine/monitor/capture/pcap/pcap_reader.h"
#include "engine/monitor/events/feed.h"

namespace swimscope::capture {

/// Converts a time of a capture to the instant that its events and its status use.
inline base::Instant toCaptureInstant(base::WallTime time) {
    return base::Instant(time.time_since_epoch());
}

/// Derives the nodes and their states from captured gossip.
///
/// The states have memberlist's precedence: the higher incarnation wins, and then dead over suspect
/// over alive. No timer runs, so a suspicion lasts until a packet ends it.
///
/// A restart resets the incarnation, so two reports apply at any incarnation: an alive message
/// about a node that its peers have reaped, and the sender's own entry in a push/pull. The sender's
/// own alive message can be stale, because a refutation does not replace it in the broadcast queue.
class OverheardMembers {
public:
    /// Reads the messages of `packet`, and returns the new journal entries and suspicions. Replaces
    /// the ephemeral port of a TCP connection with the dialer's gossip port, if that is known.
    std::vector<events::FeedValue> add(Packet& packet, TransportPayload::Kind kind);
    /// Makes the status show every state as unknown. A short snapshot length keeps suspect and dead
    /// messages but cuts the longer alive messages, so recovered nodes would stay dead.
    void discardStates();

    /// Returns the name of the node at `address`, or else the address.
    std::string findName(const base::Endpoint& address) const;
    /// See CapturedCluster.
    std::string findNodeName(const base::Endpoint& address) const;
    std::vector<std::string_view> listLiveNodes(const base::Endpoint& peer,
                                                base::WallTime time) const;

    /// Empty for a plain program, and until metadata, a message or a push/pull shows the product.
    const std::string& productId() const { return m_productId; }
    /// Ignores a product outside the application that setApplication() has selected.
    void setProductId(std::string_view id);
    /// Sets the value of --app.
    void setApplication(std::string_view application);
    /// Returns null if nothing has changed since the last call.
    diagnosis::ClusterStatusRef takeStatus(base::WallTime now);

private:
    void detectProduct(const Packet& packet);
    void readPacketMessage(const Packet& packet, const Part& part);
    void readProbeSource(const Packet& packet, const auto& probe);
    void readPingTarget(const Packet& packet, std::string_view name);
    void readAlive(const Packet& packet, const wire::Alive& alive);
    void readFailure(const Packet& packet, wire::NodeState state, const auto& message);
    /// Returns any node of the cluster.
    const OverheardNode* readPushPullNames(const Packet& packet, const OverheardNode* listener,
                                           bool isRequest);
    void readPushPullStates(const Packet& packet);
    void applyEntry(const Packet& packet, OverheardNode& node, const wire::PushNodeState& entry);
    void setState(OverheardNode& node, wire::NodeState state, std::uint32_t incarnation,
                  base::WallTime time);
    void setMetadata(OverheardNode& node, const wire::PushNodeState& entry);
    /// Returns a routine entry for a report that `node` has `state`.
    events::JournalEntry describeReport(const Packet& packet, const OverheardNode& node,
                                        wire::NodeState state, std::uint32_t incarnation,
                                        std::string_view author) const;
    void reportSuspicions(const OverheardNode& node, base::WallTime time);

    NodeDirectory m_nodes;
    std::vector<events::FeedValue> m_values;
    std::string m_productId;
    /// Empty while the application is detected.
    std::string m_application;
    bool m_hasStates = true;
    /// The NodeDirectory::version() of the last status. Unset if a node has changed since.
    std::optional<std::uint64_t> m_reportedVersion = 0;
};

}  // namespace swimscope::capture
