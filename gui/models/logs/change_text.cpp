#include "gui/models/logs/change_text.h"

#include <QCoreApplication>

#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"
#include "gui/models/common/wall_clock.h"

namespace swimscope::gui {

namespace {

using ChangeKind = diagnosis::Change::Kind;

struct ChangeText {
    Q_DECLARE_TR_FUNCTIONS(ChangeText)

public:
    static QString kindLabel(ChangeKind kind);
};

QString ChangeText::kindLabel(ChangeKind kind) {
    switch (kind) {
        case ChangeKind::Joined:
            return tr("join");
        case ChangeKind::Suspected:
            return tr("suspect");
        case ChangeKind::Died:
            return tr("dead");
        case ChangeKind::Returned:
            return tr("recovered");
        case ChangeKind::Left:
            return tr("leave");
        case ChangeKind::Disputed:
            return tr("disputed");
        case ChangeKind::Replaced:
            return tr("replaced");
        case ChangeKind::TagsChanged:
            return tr("update");
        case ChangeKind::Moved:
            return tr("moved");
        case ChangeKind::Restarted:
            return tr("restart");
        case ChangeKind::FindingBegan:
            return tr("finding");
        case ChangeKind::FindingEnded:
            return tr("resolved");
        case ChangeKind::ConnectionLost:
            return tr("offline");
        case ChangeKind::ConnectionRestored:
            return tr("reconnected");
    }
    return {};
}

std::optional<swim::State> resultingState(ChangeKind kind) {
    switch (kind) {
        case ChangeKind::Joined:
        case ChangeKind::Returned:
            return swim::State::Alive;
        case ChangeKind::Suspected:
            return swim::State::Suspect;
        case ChangeKind::Died:
            return swim::State::Dead;
        case ChangeKind::Left:
            return swim::State::Left;
        default:
            return std::nullopt;
    }
}

EventLogModel::Severity toLogSeverity(diagnosis::Severity severity) {
    switch (severity) {
        case diagnosis::Severity::Critical:
            return EventLogModel::Error;
        case diagnosis::Severity::Warning:
            return EventLogModel::Warning;
        case diagnosis::Severity::Info:
            break;
    }
    return EventLogModel::Info;
}

bool isFindingOrConnectionChange(ChangeKind kind) {
    return kind == ChangeKind::FindingBegan || kind == ChangeKind::FindingEnded ||
           kind == ChangeKind::ConnectionLost || kind == ChangeKind::ConnectionRestored;
}

}  // namespace

QStringList affectedNodes(const diagnosis::Change& change) {
    QStringList names;
    for (const std::string& name : change.culprits) {
        names << TextFormat::nodeName(name);
    }
    return change.node.empty() ? names : QStringList{TextFormat::nodeName(change.node)};
}

EventLine makeChangeLine(const events::EventRecord& report, const diagnosis::Change& change) {
    EventLine line;
    line.at = WallClock::fromEvent(report).toWallTime(change.at);
    line.instant = change.at;
    line.kind = ChangeText::kindLabel(change.kind);
    line.node = affectedNodes(change).join(QStringLiteral(", "));
    line.detail = translateCapitalized(change.text);
    line.source = ChangeText::tr("diagnosis", "event source: derived from all member views");
    line.severity = toLogSeverity(change.severity);
    line.state = resultingState(change.kind);
    line.group =
        isFindingOrConnectionChange(change.kind) ? EventLogModel::Findings : EventLogModel::Members;
    return line;
}

}  // namespace swimscope::gui
