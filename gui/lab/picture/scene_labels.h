#pragma once

#include <QCoreApplication>
#include <QList>
#include <QString>
#include <optional>

#include "engine/capture/packet_kind.h"
#include "engine/lab/scene/scene.h"

namespace swimscope::gui {

/// The words of a picture. Both arguments must outlive this object.
class SceneLabels {
    Q_DECLARE_TR_FUNCTIONS(SceneLabels)

public:
    /// The symbol of a line: the glyph of its state, a countdown ring or a check mark.
    enum class Mark { None, State, Timer, Receipt };
    struct Line {
        QString text;
        /// Selects the color. Empty for a line that is not about a member's state.
        std::optional<swim::State> state = {};
        Mark mark = Mark::None;
        /// The remaining share of a suspicion timer, from 1 to 0.
        double remaining = 0;
        bool isUserData = false;
    };
    using Lines = QList<Line>;

    SceneLabels(const lab::Scene& scene, const lab::Display& display)
        : m_scene(scene), m_display(display) {}

    /// Returns "SWIM paper", "memberlist" or "memberlist with Lifeguard".
    static QString nameProtocol(sim::Protocol protocol);
    /// Returns a time or a duration, such as "2.5 s".
    static QString formatSeconds(base::Duration time, int decimals = 1);
    static QString formatPercent(double share);
    static QString formatLatency(const sim::Latency& latency);

    QString nameOf(lab::HostId host) const;
    /// Returns the time until a suspect entry becomes dead, or an empty string for another entry.
    QString formatTimer(const lab::Entry& entry) const;
    /// Returns the values that are drawn beside a node.
    Lines describeNode(lab::HostId host) const;
    /// Returns a word such as "crashed", or an empty string for a running node.
    QString describeStatus(lab::HostId host) const;
    /// Returns how a link differs from the default one.
    QStringList describeLink(const sim::Link& link) const;
    /// Returns the kind of the packet, such as "ping (TCP)".
    QString describeKind(const lab::Packet& packet) const;
    /// Returns the kind of the packet, followed by what it carries.
    Lines describePacket(const lab::Packet& packet) const;
    /// Returns the most significant content, as capture::classify() does. Ignores piggybacked
    /// content that the label omits, so that the label explains the color.
    capture::PacketKind classifyPacket(const lab::Packet& packet) const;
    /// Returns the state of the displayed protocol period at `now`, or an empty string.
    QString describeProbe(base::Instant now) const;
    /// Returns the time and the counts that concern the whole picture.
    Lines describeCluster() const;
    /// Returns the displayed options that apply to the protocol, under memberlist's names.
    QStringList describeSettings() const;

    /// These return one line of text for screen readers.
    QString summarizeNode(lab::HostId host) const;
    QString summarizePacket(const lab::Packet& packet) const;
    QString summarizePicture() const;

    /// Returns true if the nodes are too many for values beside them. Each node then has one glyph
    /// for its receipt of findBroadcast(), or else for findEntry().
    bool isCrowded() const;
    /// Returns a node's entry for the first subject, or null.
    const lab::Entry* findEntry(const lab::Node& node) const;
    /// Returns the broadcast of the first subject, or null if an update about the subject is newer.
    const lab::Spread* findBroadcast() const;
    /// Returns the remaining share of the entry's suspicion timer, if the timer is displayed.
    std::optional<double> measureTimer(const lab::Entry& entry) const;

private:
    bool isDisplayed(const lab::DataRecord& record) const;
    QString nameKind(const lab::Packet& packet) const;
    void addEntry(const lab::Entry& entry, Lines& lines) const;
    void addTransmissions(lab::HostId host, lab::HostId subject, Lines& lines) const;
    void addData(const lab::Node& node, Lines& lines) const;
    Line describeRecord(const lab::DataRecord& record) const;
    void addLegend(Lines& lines) const;

    const lab::Scene& m_scene;
    const lab::Display& m_display;
};

}  // namespace swimscope::gui
