#include "gui/models/logs/event_line.h"

#include <QCoreApplication>

#include "engine/diagnosis/tag_changes.h"
#include "engine/events/event_description.h"
#include "gui/models/common/engine_text.h"
#include "gui/models/common/event_access.h"
#include "gui/models/common/text_format.h"
#include "gui/models/common/wall_clock.h"
#include "gui/models/logs/logged_message.h"

namespace swimscope::gui {

namespace {

using events::EventDescription;

constexpr int kEventPreviewChars = 120;
/// Exceeds the size that a preview of that length decodes, so truncation does not change the text.
constexpr std::size_t kMaxEventPayloadBytes = 2100;

EventLogModel::Group toLogGroup(EventDescription::Category category) {
    switch (category) {
        case EventDescription::Category::Findings:
            return EventLogModel::Findings;
        case EventDescription::Category::Messages:
            return EventLogModel::Messages;
        default:
            return EventLogModel::Members;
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
    if (LoggedMessage::isMessage(report) || eventAs<events::RecipientsUpdated>(report)) {
        return true;
    }
    if (const auto* result = eventAs<swim::CommandResult>(report)) {
        // The row of a broadcast shows how many nodes it was sent to.
        return result->coverage && result->coverage->sentTo > 0;
    }
    if (const auto* update = eventAs<swim::NodeUpdated>(report)) {
        // Without the old metadata, only the diagnosis can report what changed.
        return !update->before;
    }
    // The status line shows the session's state and the poller's traffic.
    const bool isSessionState = eventAs<events::ConnectionState>(report) ||
                                eventAs<events::SessionStarted>(report) ||
                                eventAs<events::SessionEnded>(report);
    return isSessionState || eventAs<poller::InputRejected>(report);
}

/// Returns the name that memberlist has for an event of the local node, or "".
const char* findCallName(const events::EventRecord& report) {
    if (eventAs<swim::NodeJoined>(report)) {
        return "NotifyJoin";
    }
    if (eventAs<swim::NodeDied>(report) || eventAs<swim::NodeLeft>(report)) {
        return "NotifyLeave";
    }
    if (eventAs<swim::NodeUpdated>(report)) {
        return "NotifyUpdate";
    }
    if (eventAs<swim::NodeNameConflict>(report)) {
        return "NotifyConflict";
    }
    if (const auto* ack = eventAs<swim::ProbeAnswered>(report)) {
        if (ack->kind == swim::ProbeKind::Application) {
            return "Ping";
        }
        // probeNode() in state.go calls the delegate only for a direct ack.
        return ack->kind == swim::ProbeKind::Direct ? "NotifyPingComplete" : "";
    }
    if (const auto* pushPull = eventAs<swim::PushPullDone>(report)) {
        if (pushPull->initiated && pushPull->join) {
            return "Join";
        }
        return pushPull->userStateBytes > 0 ? "MergeRemoteState" : "";
    }
    const auto* appEvent = eventAs<app_protocols::AppEvent>(report);
    const bool isMessage = std::get_if<app_protocols::AppMessage>(appEvent) ||
                           std::get_if<app_protocols::QueryReceived>(appEvent);
    return isMessage ? "NotifyMsg" : "";
}

bool isRoutineLine(const events::EventRecord& report) {
    if (const auto* pushPull = eventAs<swim::PushPullDone>(report)) {
        return !pushPull->join;
    }
    if (const auto* ack = eventAs<swim::ProbeAnswered>(report)) {
        return ack->kind != swim::ProbeKind::Application;
    }
    if (const auto* gossip = eventAs<poller::GossipReceived>(report)) {
        // The message log has the sample, unless it is protocol traffic of Serf.
        return gossip->kind == poller::GossipKind::User;
    }
    return eventAs<swim::HealthChanged>(report) != nullptr;
}

/// Extends events::describeEvent() with acks and with the changes of metadata, which must not reach
/// the diagnostic log.
std::optional<EventDescription> describeForConsole(const events::EventRecord& report,
                                                   const std::string& reporter) {
    if (const auto* ack = eventAs<swim::ProbeAnswered>(report)) {
        base::Phrase summary = base::phrase("Ack received");
        if (ack->rtt) {
            summary = base::phrase("Ack after {0}",
                                   base::verbatim(TextFormat::rtt(ack->rtt).toStdString()));
        }
        return EventDescription{.kind = base::verbatim("ping"),
                                .node = ack->node,
                                .source = base::phrase("local probe"),
                                .summary = summary};
    }
    std::optional<EventDescription> event = events::describeEvent(report, reporter);
    if (const auto* update = eventAs<swim::NodeUpdated>(report)) {
        event->summary =
            diagnosis::formatTagChanges(update->before->meta(), update->member.identity->meta());
    }
    return event;
}

/// Adds a note to `text` if the time of the line is not when the finding began or ended.
base::Phrase markUnobservedTime(const diagnosis::FindingEvent& event, const base::Phrase& text) {
    using Kind = diagnosis::FindingEvent::Kind;
    if (event.kind == Kind::Began && !event.finding->isStartObserved()) {
        return diagnosis::markAsFirstObservation(text);
    }
    if (event.kind == Kind::Ended && !event.finding->isEndObserved() &&
        !event.finding->isNoLongerChecked()) {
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
    const auto event = describeForConsole(report, reporter ? reporter->wireBytes() : std::string());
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
    line.isRoutine = isRoutineLine(report);
    line.call = QLatin1String(findCallName(report));
    line.kind = translatePhrase(event->kind);
    line.source = translatePhrase(event->source);
    if (!event->peer.ip.empty() && line.source.toStdString() == event->peer.toString()) {
        line.peer = event->peer;
    }
    const auto* change = std::get_if<diagnosis::Change>(&report.event);
    const bool startsInLowercase = change || eventAs<swim::NodeUpdated>(report);
    line.detail =
        startsInLowercase ? translateCapitalized(event->text()) : translatePhrase(event->text());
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
