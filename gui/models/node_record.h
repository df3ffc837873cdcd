#pragma once

#include <QString>
#include <QStringList>
#include <QVector>
#include <optional>
#include <vector>

#include "engine/diagnosis/cluster_status.h"
#include "engine/dialect/event.h"
#include "engine/swim/member.h"
#include "gui/models/member_state.h"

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
    diagnosis::Judgement judgement{diagnosis::Verdict::Alive};
    std::uint32_t incarnation = 0;

    MemberState state() const { return memberState(judgement); }
};

/// Somebody says that a node does not answer.
struct Accuser {
    /// What its word is worth, the best first.
    enum class Hand {
        First,   ///< it told us itself
        Retold,  ///< others gossip its word
        Table,   ///< its table says so, whoever it has that from
        Second,  ///< it has that from another's table
    };
    QString name;
    Hand hand = Hand::Retold;
    /// It declared the node dead, not only suspects it.
    bool dead = false;

    bool operator==(const Accuser&) const = default;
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
    diagnosis::Judgement judgement{diagnosis::Verdict::Alive};
    bool self = false;
    /// A node of the embedded demo; `running` says whether it is up.
    bool demo = false;
    bool running = true;
    std::uint32_t incarnation = 0;
    /// Milliseconds since the epoch. `sinceBefore` when it was so already as we first could see it.
    qint64 since = 0;
    bool sinceBefore = false;
    qint64 firstSeen = 0;
    base::Bytes meta;
    /// What `meta` says, and its places in the rings of Loki and the like.
    dialect::Tags tags;
    swim::Versions versions;
    /// Who suspects it or declared it dead, first hand first; at most kMaxAccusers are named.
    std::vector<Accuser> accusers;
    int accuserCount = 0;
    /// When a suspicion of our own member ends in death (ms since the epoch).
    std::optional<qint64> deathAt;
    /// The last thing that proved that it lives: an ack, its table, its pulse (ms since the epoch).
    std::optional<qint64> lastHeard;
    /// Serf's word for it, when the cluster speaks Serf: alive, leaving, left, failed.
    QString status;
    /// What the engine concluded of it; null in a lab, where the viewpoint's own word counts.
    std::optional<diagnosis::MemberStatus> told;
    /// Told by a session that only reads.
    bool read = false;
    /// Since when nobody lists it any more (ms since the epoch).
    std::optional<qint64> forgottenSince;
    bool forgottenBefore = false;
    /// Not known any more: the row goes when this change is shown.
    bool gone = false;
    /// At most kMaxRttSamples, oldest first.
    std::vector<RttSample> rtt;
    /// At most kMaxStateSpans, oldest first.
    std::vector<StateSpan> history;

    static constexpr std::size_t kMaxAccusers = 64;
    static constexpr std::size_t kMaxRttSamples = 600;
    static constexpr std::size_t kMaxStateSpans = 200;

    MemberState state() const { return memberState(judgement); }
    /// Present witnesses that say what the verdict says, of how many; 0 of 0 when there are none,
    /// and once we have left, since nobody was asked about that.
    int agreeing() const { return isJudged() ? static_cast<int>(told->agree()) : 0; }
    int observers() const { return isJudged() ? static_cast<int>(told->of()) : 0; }
    bool isAcknowledged() const { return told && told->acknowledged(); }
    /// Observers differ about it.
    bool disagreed() const { return agreeing() < observers(); }
    /// Share of the observers that hold the state shown, 0..100; nothing without observers.
    std::optional<double> agreement() const;
    QStringList accuserNames() const;
    /// Only an application's list names it: no table has a record of it.
    bool onlyNamed() const { return told && !told->recorded(); }
    /// What was concluded is about the state that is shown; of our own leaving we know first.
    bool isJudged() const {
        const bool justLeft = self && state() == MemberState::Left;
        return told && !(justLeft && told->verdict() != diagnosis::Verdict::Left);
    }
    RttSummary rttSummary() const;
    /// The newest answered one, milliseconds.
    std::optional<double> lastRtt() const;
    /// The same, or nothing once three pings in a row had no answer.
    std::optional<double> presentRtt() const;
    /// Share of pings without an answer, 0..100; nothing before enough pings.
    std::optional<double> lossPercent() const;

    /// Keeps the best word of each accuser, the better hands first.
    void addAccuser(Accuser accuser);
    void clearAccusers();
    void addSample(RttSample sample);
    void addSpan(StateSpan span);
    /// What was known of it from `at` on is not so (ms since the epoch).
    void takeBack(qint64 at);
    /// Another observer's eyes: what only the former one could know goes.
    void forgetObserver();
};

}  // namespace swimscope::gui
