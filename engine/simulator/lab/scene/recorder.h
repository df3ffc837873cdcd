#pragma once

#include <deque>
#include <map>
#include <optional>
#include <set>
#include <vector>

#include "engine/common/base/phrase.h"
#include "engine/simulator/lab/scene/scene.h"
#include "engine/simulator/lab/scene/spread_tracker.h"
#include "engine/simulator/sim/cluster/cluster.h"

namespace swimscope::lab {

/// The explanation of one protocol event of a node.
struct Decision {
    base::Instant at{};
    base::Phrase text;
    /// True for a successful probe or push/pull.
    bool isRoutine = false;
};

/// Follows the packets, probes and decisions of a cluster, and captures its scenes.
class Recorder final : private sim::RunListener {
public:
    /// The cluster must not have run yet, and must outlive the recorder.
    explicit Recorder(sim::Cluster& cluster);
    ~Recorder() override;
    Recorder(const Recorder&) = delete;
    Recorder& operator=(const Recorder&) = delete;

    /// Call this after all events of an instant, and after each fault.
    void update();

    /// Returns the packets in flight, including those that arrive at the current instant.
    const std::vector<Packet>& packets() const { return m_packets; }
    /// Returns the current scene, with an empty focus.
    Scene captureScene() const;
    /// Returns the latest decisions of a host, oldest first.
    const std::deque<Decision>& decisions(HostId host) const { return findLog(host).decisions; }
    const std::optional<Probe>& latestProbe(HostId host) const { return findLog(host).probe; }
    const SpreadTracker& spreads() const { return m_spreads; }
    /// Returns the last lost packet of the latest action, if that action is a join, a message or a
    /// broadcast, and none of its packets has reached the same node.
    std::optional<Packet> findUndeliveredPacket() const;

private:
    /// The latest action, and the results of its packets.
    struct Attempt {
        sim::Fault fault;
        base::Instant start;
        std::set<HostId> reached = {};
        std::optional<Packet> lost = {};
    };

    struct HostLog {
        std::optional<Probe> probe = {};
        std::optional<Probe> previousProbe = {};
        std::set<HostId> failedProbes = {};
        /// The time of the latest failed probe.
        std::optional<base::Instant> failedAt = {};
        std::string message = {};
        std::deque<Decision> decisions = {};
    };

    void onEvent(const sim::HostEvent& record) override;
    void onMessageSent(const sim::MessageView& message) override;
    void onMessageLost(const sim::MessageView& message) override;
    void onFaultApplied(base::Instant now, const sim::Fault& fault) override;

    /// Returns null for a message that is not between two nodes.
    Packet* addPacket(const sim::MessageView& message);
    void trackDelivery(const Packet& packet);
    void trackProbe(Packet& packet);
    void addDecision(HostId host, const swim::Event& event, std::optional<std::uint32_t> helpers);
    const HostLog& findLog(HostId host) const;
    bool isBetweenPeriods(const HostLog& log) const;
    std::uint32_t findKeyNumber(base::BytesView key) const;
    Node captureNode(HostId id) const;

    sim::Cluster& m_cluster;
    std::vector<Packet> m_packets;
    std::optional<Attempt> m_attempt;
    std::uint64_t m_lastPacketId = 0;
    /// All keys, in the order in which they appeared.
    std::vector<base::Bytes> m_keys;
    std::map<HostId, HostLog> m_logs;
    SpreadTracker m_spreads;
};

}  // namespace swimscope::lab
