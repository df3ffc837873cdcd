#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "engine/sim/cluster/cluster.h"
#include "engine/sim/tracking/coverage_counter.h"
#include "engine/wire/packet_codec.h"

namespace swimscope::sim {

/// Finds the update that starts at a timeline mark and tracks which nodes have received it.
class DisseminationTracker final : public RunListener {
public:
    DisseminationTracker(const Cluster& cluster, const TimelineMark& mark);

    /// Updates the counts. Call this after every simulation event.
    void update();

    /// Returns true once the replay has reached the event that identifies the gossip update to
    /// track.
    bool isUpdateFound() const { return m_updateFound; }
    /// The next two functions are valid once isUpdateFound() returns true.
    const TrackedUpdate& trackedUpdate() const { return m_update; }
    const CoverageCounter& coverage() const { return *m_coverage; }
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
    bool isAtTimelineMark() const;
    void beginTracking(UpdateKind kind, HostId origin, std::uint32_t incarnation,
                       std::string_view text = {});
    void detectUpdateStart(HostId observer, const swim::Event& event);
    void detectRefutationStart(HostId observer, const swim::Event& event);
    bool containsUpdate(base::BytesView datagram);

    const Cluster& m_cluster;
    TimelineMark m_mark;
    bool m_updateFound = false;
    TrackedUpdate m_update;
    /// Set from the start of a candidate update. A refutation starts before its timeline mark.
    std::optional<CoverageCounter> m_coverage;
    bool m_readable = true;
    std::uint64_t m_transmissions = 0;
    wire::PacketDecoder m_decoder;
    wire::Security m_security;
};

}  // namespace swimscope::sim
