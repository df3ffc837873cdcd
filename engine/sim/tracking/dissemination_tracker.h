#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "engine/sim/cluster/cluster.h"
#include "engine/sim/frame/lab_dissemination.h"
#include "engine/wire/packet_codec.h"

namespace swimscope::sim {

/// Finds the update that starts at a timeline mark and tracks which nodes have received it. User
/// messages are tracked through node events. State updates are looked up in the member lists
/// instead, because events would miss some receivers: a node that never suspected a member emits no
/// event for that member's refutation. Kept as one class because the set of informed nodes depends
/// on every sent packet, every lost packet and every fault.
class DisseminationTracker final : public RunListener {
public:
    DisseminationTracker(const Cluster& cluster, const TimelineMark& mark);

    /// Updates the counts. Call this after every simulation event.
    void update();

    /// Returns true once the replay has reached the event that identifies the gossip update to
    /// track.
    bool isUpdateFound() const { return m_updateFound; }
    UpdateKind kind() const { return m_kind; }
    HostId origin() const { return m_origin; }
    std::uint32_t incarnation() const { return m_incarnation; }
    const std::string& text() const { return m_text; }
    base::Instant startedAt() const { return m_startedAt; }

    /// Returns one sample for each change in the number of informed or running nodes.
    const std::vector<CoverageSample>& samples() const { return m_samples; }
    /// Returns the hosts that had the update at the last count. Safe to call after the cluster is
    /// destroyed.
    std::vector<HostId> informedHosts() const;
    std::uint32_t supersededCount() const { return m_superseded; }
    /// Returns the number of UDP packets that carried the update, or nullopt if packets are
    /// encrypted or compressed.
    std::optional<std::uint64_t> transmissions() const {
        return m_readable ? std::optional(m_transmissions) : std::nullopt;
    }

    void onEvent(const events::EventRecord& record) override;
    void onMessageSent(const MessageView& message) override;
    void onMessageLost(const MessageView& message) override;
    void onMessageArrived(const MessageView& message) override;
    void onFaultApplied(base::Instant now, const Fault& fault) override;

private:
    enum class UpdateStatus : std::uint8_t { Missing, Received, Superseded };

    bool isAtTimelineMark() const;
    void beginTracking(UpdateKind kind, HostId origin, std::uint32_t incarnation);
    void detectUpdateStart(HostId observer, const swim::Event& event);
    void detectRefutationStart(HostId observer, const swim::Event& event);
    UpdateStatus lookUpStatus(HostId host) const;
    UpdateStatus classifyEntry(HostId host, swim::State state, std::uint32_t incarnation) const;
    void markDirty(HostId host);
    /// Recounts the running and informed hosts from scratch.
    void recount();
    void recordSample();
    bool containsUpdate(base::BytesView datagram);

    const Cluster& m_cluster;
    TimelineMark m_mark;
    std::string m_subjectName;
    bool m_updateFound = false;
    bool m_tracking = false;
    UpdateKind m_kind = UpdateKind::Text;
    HostId m_origin = kNoHost;
    std::uint32_t m_incarnation = 0;
    std::string m_text;
    base::Instant m_startedAt{};

    std::vector<UpdateStatus> m_statuses;
    std::vector<HostId> m_dirty;
    std::vector<CoverageSample> m_samples;
    std::uint32_t m_informed = 0;
    std::uint32_t m_members = 0;
    std::uint32_t m_superseded = 0;
    base::Instant m_nextCount{};
    bool m_recount = false;
    bool m_readable = true;
    std::uint64_t m_transmissions = 0;
    wire::PacketDecoder m_decoder;
    wire::Security m_security;
};

}  // namespace swimscope::sim
