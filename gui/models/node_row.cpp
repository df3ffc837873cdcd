#include "gui/models/node_row.h"

#include <QCoreApplication>
#include <algorithm>

#include "gui/models/text_format.h"

namespace swimscope::gui {

namespace {

constexpr int kTagsChars = 200;

struct NodeRow {
    Q_DECLARE_TR_FUNCTIONS(NodeRow)
};

qint64 ageOf(const NodeRecord& record, qint64 now) {
    return std::max<qint64>(0, now - record.since);
}

bool isGone(const NodeRecord& record) {
    return record.state() == MemberState::Left || record.forgottenSince;
}

}  // namespace

QString stateText(const NodeRecord& record) {
    if (record.state() == MemberState::Alive && record.status == QLatin1String("leaving")) {
        return NodeRow::tr("leaving");
    }
    return TextFormat::stateWord(record.state());
}

QString accuserText(const Accuser& accuser) {
    QString how;
    switch (accuser.hand) {
        case Accuser::Hand::First:
            how = NodeRow::tr("first hand");
            break;
        case Accuser::Hand::Retold:
            how = NodeRow::tr("by gossip");
            break;
        case Accuser::Hand::Table:
            how = NodeRow::tr("by its table");
            break;
        case Accuser::Hand::Second:
            how = NodeRow::tr("passed on");
            break;
    }
    return accuser.dead ? NodeRow::tr("%1 declared it dead (%2)").arg(accuser.name, how)
                        : NodeRow::tr("%1 suspects it (%2)").arg(accuser.name, how);
}

QString accusersText(const NodeRecord& record) {
    const QStringList names = record.accuserNames();
    const auto unnamed = record.accuserCount - static_cast<int>(names.size());
    return names.join(QStringLiteral(", ")) +
           (unnamed > 0 ? QStringLiteral(" +%1").arg(unnamed) : QString());
}

QString tagsText(const NodeRecord& record) {
    return record.tags.empty() ? TextFormat::metadata(record.meta, kTagsChars)
                               : TextFormat::tags(record.tags);
}

std::optional<double> shownRtt(const NodeRecord& record) {
    if (record.self || isGone(record) || record.state() == MemberState::Dead) {
        return std::nullopt;
    }
    return record.presentRtt();
}

std::optional<double> shownLoss(const NodeRecord& record) {
    if (record.self || isGone(record)) {
        return std::nullopt;
    }
    return record.state() == MemberState::Dead ? std::optional<double>(100) : record.lossPercent();
}

QString spokenText(const NodeRecord& record, qint64 now) {
    QString text = NodeRow::tr("%1, %2 for %3")
                       .arg(record.name, stateText(record),
                            TextFormat::age(ageOf(record, now), record.sinceBefore));
    if (record.self) {
        text += NodeRow::tr(", this is us");
    }
    if (!record.accusers.empty()) {
        text += NodeRow::tr(", accused by %1").arg(accusersText(record));
    }
    if (record.disagreed()) {
        text += NodeRow::tr(", %1 of %2 observers agree")
                    .arg(record.agreeing())
                    .arg(record.observers());
    }
    if (record.judgement.unread) {
        text += NodeRow::tr(", not asked or no answer");
    }
    if (record.forgottenSince) {
        text +=
            record.told
                ? NodeRow::tr(", forgotten by the cluster since %1")
                      .arg(TextFormat::beginning(*record.forgottenSince, record.forgottenBefore))
                : NodeRow::tr(", forgotten by our member");
    }
    if (record.isAcknowledged()) {
        text += NodeRow::tr(", acknowledged");
    }
    if (record.demo && !record.running) {
        text += NodeRow::tr(", stopped by you");
    }
    return text;
}

}  // namespace swimscope::gui
