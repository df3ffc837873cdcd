#pragma once

#include <QString>
#include <QStringList>
#include <QVector>
#include <optional>
#include <vector>

#include "engine/apps/event.h"
#include "engine/diagnosis/cluster_status.h"
#include "engine/swim/member.h"
#include "gui/models/common/member_state.h"

namespace swimscope::gui {

/// One measured or missed ping.
struct RttSample {
    /// Milliseconds since the epoch.
    qint64 at = 0;
    /// Milliseconds; negative is a ping without an answer.
    double rttMs = -1;
};

/// From `at` on the node was held to be this.
struct StateSpan {
    qint64 at = 0;
    diagnosis::NodeVerdict verdict{diagnosis::Verdict::Alive};
    std::uint32_t incarnation = 0;

    MemberState state() const { return toMemberState(verdict); }
};

/// Somebody says that a node does not answer.
struct Suspecter {
    /// What its word is worth, the best first.
    enum class Source {
        Direct,      ///< it told us itself
        Gossip,      ///< others gossip its word
        MemberList,  ///< its table says so, whoever it has that from
        SecondHand,  ///< it has that from another's table
    };
    QString name;
    Source source = Source::Gossip;
    /// It declared the node dead, not only suspects it.
    bool declaredDead = false;

    bool operator==(const Suspecter&) const = default;
};

/// Statistics of a node's answered pings; everything in milliseconds.
struct RttSummary {
    std::size_t samples = 0;
    /// Nothing while no ping was answered.
    std::optional<double> min;
    std::optional<double> median;
    std::optional<double> p99;
    /// As NodeRecord::lossPercent().
    std::optional<double> lossPercent;
};

/// Everything the window knows of one node, kept after it died or left.
struct NodeRecord {
    /// TextFormat::nodeName() of the name on the wire.
    QString name;
    QString address;
    diagnosis::NodeVerdict verdict{diagnosis::Verdict::Alive};
    bool isLocal = false;
    /// A node of the embedded demo; `running` says whether it is up.
    bool demo = false;
    bool running = true;
    std::uint32_t incarnation = 0;
    /// Milliseconds since the epoch. `sinceIsUpperBound` when it was so already as we first could
    /// see it.
    qint64 since = 0;
    bool sinceIsUpperBound = false;
    qint64 firstSeen = 0;
    base::Bytes meta;
    /// What `meta` says, and its places in the rings of Loki and the like.
    apps::Tags tags;
    swim::Versions versions;
    /// Who suspects it or declared it dead, first hand first; at most kMaxAccusers are named.
    std::vector<Suspecter> suspectedBy;
    int suspecterCount = 0;
    /// When a suspicion of our own member ends in death (ms since the epoch).
    std::optional<qint64> suspicionDeadline;
    /// The last thing that proved that it lives: an ack, its table, its pulse (ms since the epoch).
    std::optional<qint64> lastSeen;
    /// Serf's word for it, when the cluster speaks Serf: alive, leaving, left, failed.
    QString serfStatus;
    /// What the engine concluded of it; null in a lab, where the viewpoint's own word counts.
    std::optional<diagnosis::MemberStatus> memberStatus;
    /// Told by a session that only reads.
    bool isPolled = false;
    /// Since when nobody lists it any more (ms since the epoch).
    std::optional<qint64> reapedAt;
    bool reapedAtIsUpperBound = false;
    /// Not known any more: the row goes when this change is shown.
    bool pendingRemoval = false;
    /// At most kMaxRttSamples, oldest first.
    std::vector<RttSample> rtt;
    /// At most kMaxStateSpans, oldest first.
    std::vector<StateSpan> history;

    static constexpr std::size_t kMaxSuspecters = 64;
    static constexpr std::size_t kMaxRttSamples = 600;
    static constexpr std::size_t kMaxStateSpans = 200;

    MemberState state() const { return toMemberState(verdict); }
    /// Present witnesses that say what the verdict says, of how many; 0 of 0 when there are none,
    /// and once we have left, since nobody was asked about that.
    int agreeingCount() const {
        return hasCurrentVerdict() ? static_cast<int>(memberStatus->agreeing()) : 0;
    }
    int observerCount() const {
        return hasCurrentVerdict() ? static_cast<int>(memberStatus->voters()) : 0;
    }
    bool isAcknowledged() const { return memberStatus && memberStatus->acknowledged(); }
    /// Observers differ about it.
    bool hasDisagreement() const { return agreeingCount() < observerCount(); }
    /// Share of the observers that hold the state shown, 0..100; nothing without observers.
    std::optional<double> agreementPercent() const;
    QStringList suspecterNames() const;
    /// Only an application's list names it: no table has a record of it.
    bool isListedOnlyByApp() const { return memberStatus && !memberStatus->hasRecord(); }
    /// What was concluded is about the state that is shown; of our own leaving we know first.
    bool hasCurrentVerdict() const {
        const bool justLeft = isLocal && state() == MemberState::Left;
        return memberStatus && !(justLeft && memberStatus->verdict() != diagnosis::Verdict::Left);
    }
    RttSummary rttSummary() const;
    /// The newest answered one, milliseconds.
    std::optional<double> lastRtt() const;
    /// The same, or nothing once three pings in a row had no answer.
    std::optional<double> currentRtt() const;
    /// Share of pings without an answer, 0..100; nothing before enough pings.
    std::optional<double> lossPercent() const;

    /// Keeps the best word of each accuser, the better hands first.
    void addSuspecter(Suspecter suspecter);
    void clearSuspecters();
    void addSample(RttSample sample);
    void addSpan(StateSpan span);
    /// What was known of it from `at` on is not so (ms since the epoch).
    void rewindTo(qint64 at);
    /// Another observer's eyes: what only the former one could know goes.
    void clearViewpointData();
};

}  // namespace swimscope::gui
