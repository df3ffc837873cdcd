#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "engine/common/base/phrase.h"
#include "engine/simulator/lab/scene/recorder.h"
#include "engine/simulator/sim/cluster/cluster.h"

namespace swimscope::lab {

/// One caption of the narration.
struct Moment {
    enum class Kind : std::uint8_t {
        Action,
        Ping,
        MissedAck,
        PingReq,
        RelayedAck,
        LateAck,
        Suspicion,
        Confirmation,
        Refutation,
        Death,
        PushPull,
        Join,
        Transmission,
        Delivery,
        HalfSpread,
        FullSpread,
        Summary
    };

    base::Instant at{};
    Kind kind = Kind::Action;
    HostId subject = kNoHost;
    /// The node at which the moment occurs.
    HostId actor = kNoHost;
    base::Phrase text;
    /// The IDs of the packets that the text describes. They are in flight at the moment.
    std::vector<std::uint64_t> packets = {};

    bool operator==(const Moment&) const = default;
};

/// Describes the consequences of the user's latest action, across all nodes.
///
/// An action starts a *story* about one node, its *subject*, and ends the previous story. Only a
/// dropped packet continues an open story. The *moments* of a story are:
/// - the first probe of the subject that misses its ack, with its ping-reqs and a late ack;
/// - the first suspicion, confirmation, refutation and death at each incarnation;
/// - the join of the subject, or the transmission and delivery of its message;
/// - the spread of each update about the subject, or of its broadcast.
///
/// A story is *open* while another moment is certain. It closes when the reachable nodes have an
/// update that will last, or else with a summary after a quiet time. A later event about the
/// subject opens the story again, up to kMaxStoryMoments, so that a flapping node is followed.
///
/// Moments state only what has occurred, and do not depend on how the run is advanced.
class Narrator final : private sim::RunListener {
public:
    /// Both arguments must outlive the narrator.
    Narrator(sim::Cluster& cluster, const Recorder& recorder);
    ~Narrator() override;
    Narrator(const Narrator&) = delete;
    Narrator& operator=(const Narrator&) = delete;

    /// Returns the subject of a fault that has not been applied yet.
    HostId findSubject(const sim::Fault& fault) const;
    /// Starts the story of a fault that has just been applied.
    void follow(const sim::Fault& fault, HostId subject);
    /// Call this after each Recorder::update().
    void update();
    /// Returns the next time at which update() must be called even if no event occurs.
    base::Instant nextInstant() const;

    /// Returns the moments of all stories, oldest first.
    const std::vector<Moment>& moments() const { return m_moments; }
    bool isOpen() const { return m_story && m_story->summaryAt; }

private:
    struct Story {
        sim::Fault fault;
        HostId subject = kNoHost;
        base::Instant start{};
        /// The index of the story's first moment.
        std::size_t firstMoment = 0;
        /// Empty while the story is closed.
        std::optional<base::Instant> summaryAt = {};
        /// The node whose probe has missed its ack, until that probe ends.
        HostId prober = kNoHost;
        /// The start and the number of receipts of the spread that was last evaluated.
        std::pair<base::Instant, std::size_t> progress = {};
        /// The kinds of the moments so far, each with the incarnation and state of its update.
        std::set<std::tuple<Moment::Kind, std::uint32_t, swim::State>> narrated = {};
    };

    void onEvent(const sim::HostEvent& record) override;
    void onTimersExpired(HostId host) override;

    void narrateInstant();
    void narrateJoin(HostId host, const swim::Event& event);
    void narrateProbeResult(HostId host, const swim::Event& event);
    void narrateMembership(HostId host, const swim::Event& event);
    void narrateDelivery(HostId host, const swim::Event& event);
    void narrateTimeout(HostId host);
    void narratePing(const Packet& packet);
    void narratePingReqs(const Packet& first);
    void narrateRelayedAck(const Packet& packet);
    void narratePushPull(const Packet& packet);
    void narrateMessage(const Packet& packet);
    void followSpread();
    void narrateTransmission(const Spread& spread);
    void narrateSpread(const Spread& spread);
    void summarize();

    /// Adds a moment and opens the story, unless the story has this kind for `update` already.
    void add(Moment::Kind kind, HostId actor, base::Phrase text, const Entry& update = {},
             std::vector<std::uint64_t> packets = {});
    bool hasNarrated(Moment::Kind kind, const Entry& update = {}) const;
    void close() { m_story->summaryAt.reset(); }

    template <typename... Faults>
    bool isStoryOf() const {
        return (std::holds_alternative<Faults>(m_story->fault) || ...);
    }
    base::Duration quietTime() const;
    const std::string& nameOf(HostId host) const { return m_cluster.host(host).name(); }
    bool isSubject(const swim::Member& member) const;
    bool isFollowedProbe(HostId prober, HostId target) const;
    /// Returns true if a followed probe that started before `time` is about to miss its ack.
    bool hasFailingProbeBefore(base::Instant time) const;
    /// Returns true if a packet that the receiver will read is in flight.
    bool isDelivering(HostId from, HostId to) const;
    /// Returns true if the host has a process that is not suspended.
    bool isResponsive(HostId host) const;
    bool isAwaitingJoin() const;
    bool canReceive(HostId host, const Spread& spread) const;
    bool isLasting(const Spread& spread) const;
    /// Returns the number of responsive nodes, other than the subject, that list it in `state`.
    std::size_t countEntries(std::optional<swim::State> state) const;
    /// Returns `host` if it is responsive, or else another node that is.
    HostId chooseActor(HostId host) const;
    base::Phrase describeSuspicion(HostId host, base::Instant deadline) const;
    base::Phrase describeLateAck(HostId host, swim::ProbeKind kind) const;
    base::Phrase describeResult() const;

    sim::Cluster& m_cluster;
    const Recorder& m_recorder;
    std::optional<Story> m_story;
    std::vector<Moment> m_moments;
    /// The subject of the latest fault that Heal repairs.
    HostId m_lastImpaired = 1;
    /// The events and the hosts with expired timers since the last update(). An action causes
    /// events before follow() is called.
    std::vector<std::pair<HostId, swim::Event>> m_events;
    std::vector<HostId> m_expired;
};

}  // namespace swimscope::lab
