#pragma once

#include <QString>
#include <optional>
#include <vector>

#include "engine/monitor/diagnosis/status/finding.h"
#include "engine/monitor/diagnosis/status/member_status.h"
#include "engine/monitor/diagnosis/status/pool_summary.h"
#include "engine/node/app_protocols/event.h"
#include "engine/node/swim/member.h"
#include "engine/payload/schema.h"
#include "gui/models/common/member_state.h"
#include "gui/models/common/node_name.h"

namespace swimscope::gui {

/// Result of one ping, or of all pings in a time bucket of a recording.
struct RttSample {
    base::WallTime at{};
    /// Unset if the ping was lost. The median of a bucket.
    std::optional<base::Duration> rtt{};
    /// The highest round-trip time of a bucket.
    std::optional<base::Duration> peak{};
};

/// A period in a node's state history, starting at `at`.
struct StateSpan {
    base::WallTime at{};
    diagnosis::NodeVerdict verdict{diagnosis::Verdict::Alive};
    std::uint32_t incarnation = 0;

    MemberState state() const { return verdict.state(); }
};

/// A node that suspects another node or has declared it dead.
struct Suspecter {
    /// How the suspicion became known, most reliable source first.
    enum class Source {
        Direct,      ///< Reported by the suspecter itself.
        Gossip,      ///< Relayed by other nodes through gossip.
        MemberList,  ///< Found in the suspecter's member list; origin unknown.
        /// The suspecter did not probe the node itself but adopted the suspicion from another
        /// node's member list.
        SecondHand,
    };
    NodeName name;
    Source source = Source::Gossip;
    /// True if the suspecter declared or lists the node dead rather than only suspecting it.
    bool declaredDead = false;

    /// Returns false if only the member list has the node as dead, which every survivor's does.
    bool hasSentDeadMessage() const { return declaredDead && source != Source::MemberList; }
    bool operator==(const Suspecter&) const = default;
};

/// Ping statistics of a node. Times cover successful pings only.
struct RttSummary {
    std::size_t samples = 0;
    /// Unset if no ping has succeeded.
    std::optional<base::Duration> min;
    std::optional<base::Duration> median;
    std::optional<base::Duration> peak;
};
RttSummary summarizeRtt(const std::vector<RttSample>& samples);

/// Returns false for a node of which only the name is known.
bool hasKnownAddress(const diagnosis::MemberStatus& status);

/// The engine's status of one node, and the data that the GUI adds. The record remains after the
/// node dies or leaves.
struct NodeRecord {
    explicit NodeRecord(diagnosis::MemberStatus initialStatus,
                        payload::SchemaRef initialSchema = {});

    diagnosis::MemberStatus status;
    /// Names the fields of the metadata and of the ack payload.
    payload::SchemaRef schema;
    /// Start of verdict(). If status.isStartTimeEstimated(), the actual start may be earlier.
    base::WallTime since{};
    bool isLocal = false;
    /// True if the node was the local node before a change of the mode.
    bool wasLocal = false;
    /// Tags or fields of meta() (see app_protocols::readDisplayTags()). For products such as Loki,
    /// the tags also describe the node's membership in the product's hash rings.
    app_protocols::Tags tags;
    /// The previous values of the tags that the latest update changed. Empty for an added tag.
    app_protocols::Tags replacedTags;
    /// Payload of the latest UDP ack. Empty if there is none or it was not stored.
    base::Bytes ackPayload;
    /// Nodes that suspect this node or declared it dead, most reliable source first. At most
    /// kMaxSuspecters are stored.
    std::vector<Suspecter> suspectedBy;
    int suspecterCount = 0;
    /// Time at which the local node's suspicion timer expires.
    std::optional<base::WallTime> suspicionDeadline;
    /// Time of the last sign of life (an ack, a member list or a reverse probe).
    std::optional<base::WallTime> lastSeen;
    /// The node that has replaced this dead node.
    std::optional<NodeName> successor;
    /// The highest severity of the active findings that list the node as a culprit.
    diagnosis::Severity findingSeverity = diagnosis::Severity::Info;
    /// True if one of those findings is an alarm that the user has not acknowledged.
    bool hasUnacknowledgedAlarm = false;
    /// True if one of those findings has the cause Hung.
    bool isHung = false;
    /// Name of the node's Kubernetes pod, or an empty string.
    QString pod;
    /// Unset for a server of a datacenter or region that has no known leader.
    std::optional<diagnosis::RaftRole> raftRole = diagnosis::RaftRole::None;
    /// True if the record comes from a session in Observe mode.
    bool isPolled = false;
    /// False if the state is known only from overheard gossip, without any ping or poll.
    bool isMeasured = true;
    /// Time since which no member list contains the node.
    std::optional<base::WallTime> reapedAt;
    /// True if the node is no longer known. Its row is removed when the model applies the change.
    bool pendingRemoval = false;
    /// At most kMaxRttSamples, oldest first.
    std::vector<RttSample> rtt;
    /// True from the stop of the routine pings until the first sample after they have resumed.
    bool isRttOld = false;
    /// True if the latest sample was measured over TCP.
    bool isRttOverTcp = false;
    /// At most kMaxStateSpans, oldest first.
    std::vector<StateSpan> history;

    static constexpr std::size_t kMaxSuspecters = 64;
    static constexpr std::size_t kMaxRttSamples = 600;
    static constexpr std::size_t kMaxStateSpans = 200;

    NodeName name() const { return NodeName(status.name()); }
    /// The view is valid until `status` changes.
    base::BytesView meta() const { return status.identity()->meta(); }
    /// Returns an empty string if the address is unknown.
    QString addressText() const;
    /// Returns "alive", "leaving", "left" or "failed", or an empty string outside a Serf cluster.
    QString serfStatusText() const;
    /// Returns true if Serf reports a graceful leave in progress.
    bool isLeaving() const;
    bool isDeadOrLeft() const;
    /// Returns true for a dead or left node that is acknowledged or replaced, or has been dead
    /// for five minutes or left for 20 seconds. Views give such nodes the least prominent place.
    bool isLongGone(base::WallTime now) const;

    diagnosis::NodeVerdict verdict() const { return status.nodeVerdict(); }
    MemberState state() const { return verdict().state(); }
    /// agreeingCount() returns the number of responding observers that agree with the verdict.
    /// observerCount() returns the number of all responding observers.
    int agreeingCount() const { return static_cast<int>(status.agreeingObserverCount()); }
    int observerCount() const { return static_cast<int>(status.observerCount()); }
    /// Returns true if some observers disagree with the verdict.
    bool hasDisagreement() const { return agreeingCount() < observerCount(); }
    /// Returns the percentage of observers (0-100) that report the displayed state, or nullopt if
    /// there are none.
    std::optional<double> agreementPercent() const;
    NodeNames suspecterNames() const;
    /// Returns true if the node appears only in the application's own membership data and has no
    /// memberlist entry.
    bool isListedOnlyByApp() const { return !status.wasEverListed(); }
    /// Returns the round-trip time of the last successful ping.
    std::optional<base::Duration> lastRtt() const;
    /// Returns lastRtt(), or nullopt if the last three pings all timed out.
    std::optional<base::Duration> currentRtt() const;
    /// Returns the percentage of pings that timed out (0-100), or nullopt if there are too few
    /// samples.
    std::optional<double> lossPercent() const;

    /// Rebuilds `tags` from `status`.
    void updateTags();
    /// Adds or updates a suspecter, keeping its most reliable source. The list stays sorted by
    /// source.
    void addSuspecter(Suspecter suspecter);
    void clearSuspecters();
    void addSample(RttSample sample);
    void addStateSpan(StateSpan span);
};

}  // namespace swimscope::gui
