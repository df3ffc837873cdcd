#pragma once

#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "engine/sim/cluster/cluster.h"
#include "engine/sim/lesson/lesson.h"

namespace swimscope::sim {

/// Decodes every packet of a small cluster and captures its scenes. The cluster must outlive it.
class LessonRecorder final : private RunListener {
public:
    explicit LessonRecorder(Cluster& cluster);
    ~LessonRecorder() override;
    LessonRecorder(const LessonRecorder&) = delete;
    LessonRecorder& operator=(const LessonRecorder&) = delete;

    /// Returns the packets in the order in which they were sent.
    const std::vector<LessonPacket>& packets() const { return m_packets; }
    /// Call this after each step of the cluster, because listeners receive only UDP packets.
    void collectTcpMessages();
    /// Returns nullopt if `observer` is not running or does not list `subject`.
    std::optional<LessonEntry> findEntry(HostId observer, HostId subject) const;
    /// Returns the current scene, without packets.
    LessonScene captureScene();

private:
    void onEvent(const events::EventRecord& record) override;
    void onMessageSent(const MessageView& message) override { addPacket(message, false); }
    void onMessageLost(const MessageView& message) override;
    void addPacket(const MessageView& message, bool isLost);

    Cluster& m_cluster;
    std::vector<LessonPacket> m_packets;
    KeyNumbers m_keys;
    /// The senders and times of the TCP messages in m_packets.
    std::set<std::pair<HostId, base::Instant>> m_tcpMessages;
    /// By observer and name of the suspect node.
    std::map<std::pair<HostId, std::string>, base::Instant> m_deadlines;
    std::map<HostId, HostId> m_probed;
    std::map<HostId, std::set<HostId>> m_failedProbes;
};

}  // namespace swimscope::sim
