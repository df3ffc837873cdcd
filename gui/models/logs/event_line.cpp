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
/// Exceeds the size that a preview of that length decodes, so truncation does not change the text.
constexpr std::size_t kMaxEventPayloadBytes = 2100;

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

bool isOmittedFromLog(const events::EventRecord& report) {
    if (const auto* failure = eventAs<poller::FetchFailed>(report)) {
        // A failed poll is expected if the node is dead or has left.
        return failure->presumedDown;
    }
    if (const auto* finding = eventAs<diagnosis::FindingEvent>(report)) {
        // A restored finding already has its line in the history.
        return finding->kind == diagnosis::FindingEvent::Kind::Restored;
    }
    if (const auto* appEvent = eventAs<app_protocols::AppEvent>(report)) {
        // The Messages pane lists the replies to a query, of which there can be thousands.
        return std::holds_alternative<app_protocols::QueryResponse>(*appEvent);
    }
    if (eventAs<events::RecipientsUpdated>(report)) {
        // The counts arrive seconds later and would appear to belong to another message.
        return true;
    }
    if (eventAs<swim::NodeUpdated>(report)) {
        // The diagnosis reports a metadata update with the old and new values.
        return true;
    }
    // The status line shows the session's state and the poller's traffic.
    const bool isSessionState = eventAs<events::ConnectionState>(report) ||
                                eventAs<events::SessionStarted>(report) ||
                                eventAs<events::SessionEnded>(report);
    return isSessionState || eventAs<poller::InputRejected>(report);
}

/// Adds a note to `text` if the time of the line is not when the finding began or ended.
base::Phrase markUnobservedTime(const diagnosis::FindingEvent& event, const base::Phrase& text) {
    using Kind = diagnosis::FindingEvent::Kind;
    const bool isFirstStart = event.kind == Kind::Began && event.finding->occurrences <= 1;
    if (isFirstStart && !event.finding->isStartObserved()) {
        return diagnosis::markAsFirstObservation(text);
    }
    if (event.kind == Kind::Ended && !event.finding->isEndObserved()) {
        return base::phrase("{0} (exact end not observed)", text);
    }
    return text;
}

}  // namespace

std::size_t EventLine::memoryUsage() const {
    const qsizetype preview = payload.isEmpty() ? 0 : kEventPreviewChars;
    const qsizetype chars =
        kind.size() + 2 * (node.size() + detail.size() + preview) + source.size();
    return sizeof(EventLine) + static_cast<std::size_t>(chars) * sizeof(QChar) +
           static_cast<std::size_t>(payload.size());
}

QString EventLine::detailText() const {
    if (payload.isEmpty()) {
        return detail;
    }
    if (m_preview.isEmpty()) {
        m_preview = TextFormat::preview(toBytesView(payload), kEventPreviewChars);
    }
    return tr("%1: %2").arg(detail, m_preview);
}

QString EventLine::detailWithCount() const {
    if (!lastAt) {
        return detailText();
    }
    return tr("%1 (%2 times, last at %3)")
        .arg(detailText(), TextFormat::number(repeatCount), TextFormat::timeOfDay(*lastAt));
}

void EventLine::namePeer(const NodeName& name) {
    source = name.escaped();
    if (severity == EventLogModel::Severity::Info) {
        detail.replace(peerAddress(), source);
    }
}

QString EventLine::peerAddress() const {
    return peer ? QString::fromStdString(peer->toString()) : QString();
}

void EventLine::convertToOverflowLine() {
    peer.reset();
    kind = translatePhrase(base::phrase("rejected"));
    detail = translatePhrase(
        base::phrase("More incoming traffic was rejected (too many distinct errors to list)"));
    source = translatePhrase(base::phrase("multiple addresses"));
}

std::optional<EventLine> makeEventLine(const events::EventRecord& report,
                                       const std::optional<NodeName>& reporter) {
    if (isOmittedFromLog(report)) {
        return std::nullopt;
    }
    const auto event =
        events::describeEvent(report, reporter ? reporter->wireBytes() : std::string());
    if (!event) {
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
    line.isRoutine =
        (pushPull != nullptr && !pushPull->join) || eventAs<swim::HealthChanged>(report) != nullptr;
    line.kind = translatePhrase(event->kind);
    line.source = translatePhrase(event->source);
    if (!event->peer.ip.empty() && line.source.toStdString() == event->peer.toString()) {
        line.peer = event->peer;
    }
    const auto* change = std::get_if<diagnosis::Change>(&report.event);
    line.detail =
        change != nullptr ? translateCapitalized(event->text()) : translatePhrase(event->text());
    if (event->payload) {
        line.payload = QByteArray::fromStdString(
            base::truncateText(base::asText(*event->payload), kMaxEventPayloadBytes));
    }
    if (!event->node.empty()) {
        line.nodeNames << NodeName(event->node);
    }
    if (change != nullptr) {
        // A change has its own time, because it can be detected late.
        line.instant = change->at;
        line.at = WallClock::fromEvent(report).toWallTime(change->at);
    } else if (const auto* update = eventAs<diagnosis::FindingEvent>(report)) {
        line.nodeNames = toNodeNames(update->finding->nodes);
        line.detail = translatePhrase(markUnobservedTime(*update, event->text()));
    }
    line.node = escapeAll(line.nodeNames).join(QStringLiteral(", "));
    return line;
}

}  // namespace swimscope::gui
