#include "gui/models/logs/event_line.h"

#include <QCoreApplication>

#include "engine/events/event_description.h"
#include "gui/models/common/engine_text.h"
#include "gui/models/common/event_access.h"
#include "gui/models/common/text_format.h"
#include "gui/models/common/wall_clock.h"

namespace swimscope::gui {

namespace {

using events::EventDescription;

constexpr int kEventPreviewChars = 120;

EventLogModel::Group toLogGroup(EventDescription::Category category) {
    switch (category) {
        case EventDescription::Category::Members:
            return EventLogModel::Members;
        case EventDescription::Category::Findings:
            return EventLogModel::Findings;
        case EventDescription::Category::Messages:
            return EventLogModel::Messages;
        default:
            return EventLogModel::All;
    }
}

/// The status line shows the connection state and the poller's traffic. A failed poll is expected
/// if the node is dead or has left. A restored finding already has its line in the history.
bool isOmittedFromLog(const events::SessionEvent& event) {
    const auto* pollerEvent = std::get_if<poller::PollerEvent>(&event);
    const auto* failure = std::get_if<poller::FetchFailed>(pollerEvent);
    const auto* finding = std::get_if<diagnosis::FindingEvent>(&event);
    // The Messages page lists the replies to a query, of which there can be thousands.
    return std::holds_alternative<events::ConnectionState>(event) ||
           std::holds_alternative<events::SessionStarted>(event) ||
           std::holds_alternative<events::SessionEnded>(event) ||
           std::get_if<apps::QueryResponse>(std::get_if<apps::AppEvent>(&event)) != nullptr ||
           std::get_if<poller::InputRejected>(pollerEvent) != nullptr ||
           (finding != nullptr && finding->kind == diagnosis::FindingEvent::Kind::Restored) ||
           (failure != nullptr && failure->presumedDown);
}

}  // namespace

std::size_t EventLine::memoryUsage() const {
    const qsizetype chars = kind.size() + 2 * (node.size() + detail.size()) + source.size();
    return sizeof(EventLine) + static_cast<std::size_t>(chars) * sizeof(QChar);
}

QString EventLine::detailWithCount() const {
    return repeatCount < 2
               ? detail
               : tr("%1 (%2 times, last at %3)")
                     .arg(detail, TextFormat::number(repeatCount), TextFormat::timeOfDay(lastAt));
}

void EventLine::convertToOverflowLine() {
    kind = translatePhrase(base::phrase("rejected"));
    detail = translatePhrase(
        base::phrase("More incoming traffic was rejected (too many distinct errors to list)"));
    source = translatePhrase(base::phrase("multiple addresses"));
}

std::optional<EventLine> makeEventLine(const events::EventRecord& report, const QString& reporter) {
    const auto event = events::describeEvent(report, TextFormat::unescapeNodeName(reporter));
    if (!event || isOmittedFromLog(report.event)) {
        return std::nullopt;
    }
    EventLine line;
    line.instant = report.instant;
    line.at = line.reportedAt = wallTime(report);
    line.severity = event->severity;
    line.group = toLogGroup(event->category);
    line.state = event->state;
    line.isMergeable = event->isRepeatable;
    const auto* pushPull = eventAs<swim::PushPullDone>(report);
    line.isRoutine = (pushPull != nullptr && !pushPull->join) ||
                     eventAs<swim::HealthChanged>(report) != nullptr ||
                     eventAs<swim::SuspicionConfirmed>(report) != nullptr;
    line.kind = translatePhrase(event->kind);
    line.source = translatePhrase(event->source);
    const auto* change = std::get_if<diagnosis::Change>(&report.event);
    line.detail =
        change != nullptr ? translateCapitalized(event->text()) : translatePhrase(event->text());
    const QString content = event->payload
                                ? TextFormat::preview(*event->payload, kEventPreviewChars)
                                : QString::fromStdString(event->content);
    if (!content.isEmpty()) {
        line.detail = EventLine::tr("%1: %2").arg(line.detail, content);
    }
    if (!event->node.empty()) {
        line.nodeNames << TextFormat::nodeName(event->node);
    }
    if (change != nullptr) {
        // A change has its own time, because it can be detected late.
        line.instant = change->at;
        line.at = WallClock::fromEvent(report).toWallTime(change->at);
    } else if (const auto* update = eventAs<diagnosis::FindingEvent>(report)) {
        line.nodeNames = TextFormat::nodeNames(update->finding->nodes);
    }
    line.node = line.nodeNames.join(QStringLiteral(", "));
    return line;
}

}  // namespace swimscope::gui
