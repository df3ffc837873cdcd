#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "engine/sim/cluster/cluster.h"
#include "engine/sim/frame/lab_dissemination.h"
#include "engine/wire/packet_codec.h"

namespace swimscope::sim {

/// Finds the update that begins at a mark of a run, and from then on who knows it. A belief is
/// looked up in the tables of the nodes, since a node that never doubted hears a refutation without
/// a word; a text is what nodes say that they received. It is one class because who knows the news
/// follows from all that is sent, lost and done.
class DisseminationTracker final : public RunListener {
public:
    DisseminationTracker(const Cluster& cluster, const Mark& mark);

    /// After every event.
    void update();

    /// The beginning has been found, and nothing that comes can move it.
    bool found() const { return m_found; }
    UpdateKind kind() const { return m_kind; }
    HostId origin() const { return m_origin; }
    std::uint32_t incarnation() const { return m_incarnation; }
    const std::string& text() const { return m_text; }
    base::Instant startedAt() const { return m_startedAt; }

    /// One for every change.
    const std::vector<CoverageSample>& samples() const { return m_samples; }
    /// Those that know it, as counted last; the cluster may be gone by now.
    std::vector<HostId> informedHosts() const;
    std::uint32_t supersededCount() const { return m_superseded; }
    /// Datagrams that told it; nothing where they cannot be read.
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

    bool atMark() const;
    void begin(UpdateKind kind, HostId origin, std::uint32_t incarnation);
    void detectStart(HostId observer, const swim::Event& event);
    void detectRefutationStart(HostId observer, const swim::Event& event);
    UpdateStatus lookUpStatus(HostId host) const;
    UpdateStatus classifyEntry(HostId host, swim::State state, std::uint32_t incarnation) const;
    void markDirty(HostId host);
    /// All hosts: who is there and who knows.
    void recount();
    void recordSample();
    bool containsUpdate(base::BytesView datagram);

    const Cluster& m_cluster;
    Mark m_mark;
    std::string m_subjectName;
    bool m_found = false;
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
