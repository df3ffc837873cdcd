#include "gui/models/nodes/node_text.h"

#include <QCoreApplication>
#include <algorithm>

#include "engine/monitor/diagnosis/status/unreachable_node.h"
#include "gui/models/common/saturating.h"
#include "gui/models/common/text_format.h"

namespace swimscope::gui {

namespace {

constexpr int kTagsChars = 200;

struct NodeRow {
    Q_DECLARE_TR_FUNCTIONS(NodeRow)
};

bool hasLeftOrBeenReaped(const NodeRecord& record) {
    return record.state() == MemberState::Left || record.reapedAt;
}

}  // namespace

QString stateText(const NodeRecord& record) {
    if (record.state() == MemberState::Alive && record.isLeaving()) {
        return NodeRow::tr("leaving");
    }
    if (record.state() == MemberState::Left && record.status.wasRemoved()) {
        return NodeRow::tr("left (failed)");
    }
    if (record.state() == MemberState::Dead && diagnosis::isOnlyUnreachable(record.status)) {
        return record.isHung ? NodeRow::tr("hung") : NodeRow::tr("unreachable");
    }
    return TextFormat::stateLabel(record.state());
}

QString describeSuspecter(const Suspecter& suspecter) {
    if (suspecter.declaredDead && !suspecter.hasSentDeadMessage()) {
        return NodeRow::tr("Listed as dead by %1").arg(suspecter.name.escaped());
    }
    QString sourceText;
    switch (suspecter.source) {
        case Suspecter::Source::Direct:
            sourceText = NodeRow::tr("reported directly");
            break;
        case Suspecter::Source::Gossip:
            sourceText = NodeRow::tr("via gossip");
            break;
        case Suspecter::Source::MemberList:
            sourceText = NodeRow::tr("from its member list");
            break;
        case Suspecter::Source::SecondHand:
            sourceText = NodeRow::tr("learned from a peer");
            break;
    }
    return suspecter.declaredDead
               ? NodeRow::tr("Declared dead by %1 (%2)").arg(suspecter.name.escaped(), sourceText)
               : NodeRow::tr("Suspected by %1 (%2)").arg(suspecter.name.escaped(), sourceText);
}

QString suspectedByText(const NodeRecord& record) {
    const QStringList names = escapeAll(record.suspecterNames());
    const auto unnamed = record.suspecterCount - static_cast<int>(names.size());
    return names.join(QStringLiteral(", ")) +
           (unnamed > 0 ? QStringLiteral(" +%1").arg(unnamed) : QString());
}

QString tagValueText(const NodeRecord& record, const QString& key,
                     Qt::CaseSensitivity sensitivity) {
    for (const auto& [name, value] : record.tags) {
        if (TextFormat::escapeForDisplay(name).compare(key, sensitivity) == 0) {
            return TextFormat::escapeForDisplay(value);
        }
    }
    return {};
}

QString tagsText(const NodeRecord& record) {
    return record.tags.empty() ? TextFormat::metadata(record.meta(), kTagsChars, record.schema)
                               : TextFormat::tags(record.tags);
}

std::optional<base::Duration> displayedRtt(const NodeRecord& record) {
    if (record.isLocal || hasLeftOrBeenReaped(record) || record.state() == MemberState::Dead) {
        return std::nullopt;
    }
    return record.isRttOld ? std::nullopt : record.currentRtt();
}

QString displayedRttText(const NodeRecord& record) {
    const std::optional<base::Duration> rtt = displayedRtt(record);
    if (!rtt) {
        return {};
    }
    const QString text = TextFormat::rtt(rtt);
    return record.isRttOverTcp ? NodeRow::tr("%1 (TCP)", "round-trip time").arg(text) : text;
}

std::optional<double> displayedLoss(const NodeRecord& record) {
    if (record.isLocal || !record.isMeasured || hasLeftOrBeenReaped(record)) {
        return std::nullopt;
    }
    return record.state() == MemberState::Dead ? std::optional<double>(100) : record.lossPercent();
}

QString accessibleSummary(const NodeRecord& record, base::WallTime now) {
    QString text = NodeRow::tr("%1, %2 for %3")
                       .arg(record.name().escaped(), stateText(record),
                            TextFormat::age(timeBetween(record.since, now),
                                            record.status.isStartTimeEstimated()));
    if (record.isLocal) {
        text += NodeRow::tr(", local node");
    }
    if (!record.suspectedBy.empty()) {
        text += NodeRow::tr(", suspected by %1").arg(suspectedByText(record));
    }
    if (record.hasDisagreement()) {
        text += NodeRow::tr(", %1 of %2 nodes agree")
                    .arg(record.agreeingCount())
                    .arg(record.observerCount());
    }
    if (record.verdict().indirect) {
        text += NodeRow::tr(", reported by peers only");
    }
    if (record.reapedAt) {
        text +=
            NodeRow::tr(", reaped from all member lists (%1)")
                .arg(TextFormat::startTime(*record.reapedAt, record.status.isReapTimeEstimated()));
    }
    if (record.findingSeverity != diagnosis::Severity::Info) {
        text += NodeRow::tr(", named in an active finding");
    }
    if (record.status.isAcknowledged()) {
        text += NodeRow::tr(", acknowledged");
    }
    return text;
}

}  // namespace swimscope::gui
