#include "gui/pages/nodes/node_status_text.h"

#include <QCoreApplication>

#include "engine/monitor/diagnosis/status/unreachable_node.h"
#include "gui/models/common/node_label.h"
#include "gui/models/common/saturating.h"
#include "gui/models/common/text_format.h"

namespace swimscope::gui {
namespace {

/// Maximum number of suspecters named in the text. The table's tooltip lists more.
constexpr int kMaxSuspectersNamed = 5;

struct NodeStatusText {
    Q_DECLARE_TR_FUNCTIONS(NodeStatusText)
};

QString bold(const QString& text) {
    return QStringLiteral("<b>%1</b> ").arg(text.toHtmlEscaped());
}

/// `total` includes the nodes whose names are not known.
QString formatSuspecters(const NodeNames& knownNames, qsizetype total,
                         const diagnosis::ClusterStatus* status) {
    QStringList names;
    for (const NodeName& name : knownNames.mid(0, kMaxSuspectersNamed)) {
        names << labelNode(name, status);
    }
    const auto more = static_cast<int>(total - names.size());
    const QString all = TextFormat::joinList(names);
    return more > 0 ? NodeStatusText::tr("%1 and %n more", nullptr, more).arg(all) : all;
}

/// Names the origins of a suspicion if they are known. Gossip spreads a suspicion to every member
/// list, so an entry there does not show that the node's own probe failed.
QString describeSuspecters(const NodeRecord& record, const diagnosis::ClusterStatus* status) {
    NodeNames origins;
    for (const Suspecter& suspecter : record.suspectedBy) {
        if (suspecter.source != Suspecter::Source::MemberList) {
            origins << suspecter.name;
        }
    }
    if (origins.isEmpty()) {
        return NodeStatusText::tr("Reported by %1.")
            .arg(formatSuspecters(record.suspecterNames(), record.suspecterCount, status));
    }
    return NodeStatusText::tr("Suspected by %1.")
        .arg(formatSuspecters(origins, origins.size(), status));
}

QString describeSuspectNode(const NodeRecord& record, base::WallTime now,
                            const diagnosis::ClusterStatus* status) {
    QString text = bold(NodeStatusText::tr("Suspect for %1.")
                            .arg(TextFormat::age(timeBetween(record.since, now),
                                                 record.status.isStartTimeEstimated())));
    if (record.suspicionDeadline && *record.suspicionDeadline > now) {
        text += NodeStatusText::tr(
                    "Will be declared dead in at most %1 unless it refutes the suspicion.")
                    .arg(TextFormat::duration(timeBetween(now, *record.suspicionDeadline))) +
                QLatin1Char(' ');
    }
    if (!record.suspectedBy.empty()) {
        text += describeSuspecters(record, status).toHtmlEscaped();
    }
    return text;
}

QString describeDisputedNode(const NodeRecord& record, base::WallTime now) {
    const QString age =
        TextFormat::age(timeBetween(record.since, now), record.status.isStartTimeEstimated());
    const bool answers =
        record.verdict().verdict == diagnosis::Verdict::Alive && !record.verdict().indirect;
    const QString title = bold(NodeStatusText::tr("Disputed for %1.").arg(age));
    if (answers) {
        return title + NodeStatusText::tr(
                           "The node responds to Swimscope, but %1 of %2 nodes do "
                           "not report it as alive.")
                           .arg(record.observerCount() - record.agreeingCount())
                           .arg(record.observerCount());
    }
    return title +
           NodeStatusText::tr("Reported as %3 by %1 of %2 nodes.")
               .arg(record.agreeingCount())
               .arg(record.observerCount())
               .arg(TextFormat::stateLabel(toMemberState(toNodeState(record.verdict().verdict))));
}

QString describeDeadNode(const NodeRecord& record, const diagnosis::ClusterStatus* status) {
    const QString start = TextFormat::startTime(record.since, record.status.isStartTimeEstimated());
    if (diagnosis::isOnlyUnreachable(record.status) && record.isHung) {
        return bold(NodeStatusText::tr("Hung.")) +
               NodeStatusText::tr(
                   "Marked dead since %1. The node accepts TCP connections, but does not respond.")
                   .arg(start.toHtmlEscaped());
    }
    if (diagnosis::isOnlyUnreachable(record.status)) {
        const QString title = bold(NodeStatusText::tr("Unreachable from here."));
        if (record.status.reapedSince()) {
            return title + NodeStatusText::tr(
                               "Marked dead since %1, and no longer listed. The node may "
                               "still be running, for example behind a partition.")
                               .arg(start.toHtmlEscaped());
        }
        return title +
               NodeStatusText::tr(
                   "Marked dead since %1, by %2 of %3 nodes. The node may still be running, "
                   "for example behind a partition.")
                   .arg(start.toHtmlEscaped())
                   .arg(record.agreeingCount())
                   .arg(record.observerCount());
    }
    QString since = bold(NodeStatusText::tr("Dead since %1.").arg(start));
    NodeNames declaredBy;
    for (const Suspecter& suspecter : record.suspectedBy) {
        if (suspecter.hasSentDeadMessage()) {
            declaredBy << suspecter.name;
        }
    }
    if (declaredBy.isEmpty()) {
        return since;
    }
    const QString names = formatSuspecters(declaredBy, declaredBy.size(), status);
    return since + NodeStatusText::tr("Declared dead by %1.").arg(names).toHtmlEscaped();
}

QString describeLeftNode(const NodeRecord& record, base::WallTime now) {
    const QString age =
        TextFormat::age(timeBetween(record.since, now), record.status.isStartTimeEstimated());
    QString since = bold(NodeStatusText::tr("Left %1 ago.").arg(age));
    if (record.status.wasRemoved()) {
        return since + NodeStatusText::tr(
                           "The node failed and was then marked as left, usually by force-leave or "
                           "autopilot.");
    }
    // A leave that was not observed looks the same as a failure and a force-leave.
    if (record.status.isStartTimeEstimated()) {
        return since;
    }
    return since + NodeStatusText::tr("The node left gracefully.");
}

/// Gives times instead of ages, because a capture can be days old.
QString describeCapturedState(const NodeRecord& record) {
    if (record.state() == MemberState::Unknown) {
        return bold(NodeStatusText::tr("State unknown.")) +
               NodeStatusText::tr("No packet in the capture reports a state for this node.");
    }
    return NodeStatusText::tr("The newest state in the capture is <b>%1</b>, first seen at %2.")
        .arg(TextFormat::stateLabel(record.state()), TextFormat::timeOfDay(record.since));
}

QString describeState(const NodeRecord& record, base::WallTime now,
                      const diagnosis::ClusterStatus* status) {
    switch (record.state()) {
        case MemberState::Suspect:
            return describeSuspectNode(record, now, status);
        case MemberState::Dead:
            return describeDeadNode(record, status);
        case MemberState::Left:
            return describeLeftNode(record, now);
        case MemberState::Disputed:
            return describeDisputedNode(record, now);
        case MemberState::Unknown:
            return bold(NodeStatusText::tr("State unknown.")) +
                   NodeStatusText::tr("No responding node reports a state for this node.");
        case MemberState::Alive:
            break;
    }
    if (record.verdict().indirect) {
        return bold(NodeStatusText::tr("State not verified.")) +
               NodeStatusText::tr(
                   "Other nodes report this node as alive, but Swimscope "
                   "either did not poll it or received no response.");
    }
    return QString();
}

}  // namespace

QString nodeStatusText(const NodeRecord& record, base::WallTime now,
                       const diagnosis::ClusterStatus* status) {
    if (!record.isMeasured) {
        return describeCapturedState(record);
    }
    QString text = describeState(record, now, status);
    if (record.successor) {
        text = text.trimmed() + QLatin1Char(' ') +
               NodeStatusText::tr("Appears to have been replaced by %1.")
                   .arg(record.successor->escaped().toHtmlEscaped());
    }
    if (record.status.isAcknowledged()) {
        text = text.trimmed() + QLatin1Char(' ') + NodeStatusText::tr("Acknowledged.");
    }
    if (!record.reapedAt) {
        return text;
    }
    QString reaped;
    if (record.status.isOnlyInHistory()) {
        reaped = NodeStatusText::tr("Known only from the history. No responding node lists it.");
    } else if (record.serfStatusText().isEmpty()) {
        reaped =
            NodeStatusText::tr("Reaped from all member lists as of %1.")
                .arg(TextFormat::startTime(*record.reapedAt, record.status.isReapTimeEstimated()));
    } else {
        reaped = NodeStatusText::tr("Reaped by memberlist. Serf still lists the node as %1.")
                     .arg(record.serfStatusText().toHtmlEscaped());
    }
    return text.isEmpty() ? reaped : text.trimmed() + QLatin1Char(' ') + reaped;
}

}  // namespace swimscope::gui
