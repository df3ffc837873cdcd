#include "gui/models/logs/event_text.h"

#include <QCoreApplication>
#include <QLocale>
#include <algorithm>

#include "engine/apps/app_protocol.h"
#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"
#include "gui/models/logs/change_text.h"
#include "gui/models/nodes/node_store.h"

namespace swimscope::gui {

namespace {

constexpr int kEventPreviewChars = 120;
/// Payload bytes stored per line. This is more than any preview displays.
constexpr std::size_t kMaxStoredPayloadBytes = 4 * kEventPreviewChars;

void truncatePayload(base::Bytes& payload, std::size_t& omitted) {
    if (payload.size() > kMaxStoredPayloadBytes) {
        omitted += payload.size() - kMaxStoredPayloadBytes;
        payload.resize(kMaxStoredPayloadBytes);
        payload.shrink_to_fit();
    }
}

std::size_t payloadSize(const events::EventRecord& report) {
    const auto* event = std::get_if<apps::AppEvent>(&report.event);
    const auto* message = event != nullptr ? std::get_if<apps::AppMessage>(event) : nullptr;
    const auto* user = event != nullptr ? std::get_if<apps::UserEvent>(event) : nullptr;
    return message != nullptr ? message->bytes.size() : user != nullptr ? user->payload.size() : 0;
}

std::shared_ptr<const events::EventRecord> makeTrimmedCopy(events::EventRecord report) {
    if (auto* message = std::get_if<apps::AppEvent>(&report.event)) {
        if (auto* bytes = std::get_if<apps::AppMessage>(message)) {
            truncatePayload(bytes->bytes, bytes->omitted);
        } else if (auto* user = std::get_if<apps::UserEvent>(message)) {
            truncatePayload(user->payload, user->omitted);
        }
    } else if (auto* pollerEvent = std::get_if<poller::PollerEvent>(&report.event)) {
        if (auto* gossip = std::get_if<poller::GossipReceived>(pollerEvent)) {
            gossip->bytes.resize(std::min(gossip->bytes.size(), kMaxStoredPayloadBytes));
        }
    } else if (auto* listing = std::get_if<events::MemberListing>(&report.event)) {
        listing->members.clear();
    }
    return std::make_shared<const events::EventRecord>(std::move(report));
}

QString escapeForDisplay(const std::string& raw) {
    return TextFormat::escapeForDisplay(raw);
}

QString displayName(std::string_view raw) {
    return TextFormat::nodeName(raw);
}

QString escapeForDisplay(const base::Endpoint& endpoint) {
    return TextFormat::escapeForDisplay(endpoint.toString());
}

/// Builds the log line for an event. Event types without a handle() overload produce no line. Kept
/// as one class because each event type needs its own overload.
class EventLineBuilder {
    Q_DECLARE_TR_FUNCTIONS(EventText)

public:
    EventLineBuilder(const events::EventRecord& report, const QString& reporter, bool showReporter)
        : m_record(report), m_reporter(reporter) {
        m_line.at = wallTime(report);
        m_line.instant = report.instant;
        m_line.reporter = reporter;
        m_line.showReporter = showReporter;
    }

    static QString formatRepeatedDetail(const EventLine& line) {
        return tr("%1 (%2 times, last at %3)")
            .arg(line.detail, TextFormat::number(line.repeatCount),
                 TextFormat::timeOfDay(line.lastAt));
    }
    static void setOverflowText(EventLine& line) {
        line.kind = tr("rejected");
        line.source = tr("multiple addresses");
        line.detail = tr("More incoming traffic was rejected (too many distinct errors to list)");
    }

    std::optional<EventLine> build() {
        const bool hasLine =
            std::visit([&](const auto& event) { return handle(event); }, m_record.event);
        return hasLine ? std::optional<EventLine>(std::move(m_line)) : std::nullopt;
    }

private:
    using Log = EventLogModel;

    template <typename T>
    bool handle(const T&) {
        return false;
    }
    bool handle(const swim::Event& event) {
        return std::visit([&](const auto& inner) { return handle(inner); }, event) &&
               prependReporter();
    }
    bool prependReporter() {
        if (m_line.showReporter && !m_reporter.isEmpty()) {
            m_line.source = tr("%1, %2", "event source: reporting node, origin of the information")
                                .arg(m_reporter, m_line.source);
        }
        return true;
    }
    bool handle(const poller::PollerEvent& event) {
        return std::visit([&](const auto& inner) { return handle(inner); }, event);
    }
    bool handle(const poller::FetchFailed& event) {
        // Do not log the failure if the node is dead or has left. Such a node is polled only to
        // confirm its state, so no response is expected.
        if (event.presumedDown) {
            return false;
        }
        m_line.isMergeable = true;
        return setLine(tr("poll failed"), displayName(event.name), Log::Warning,
                       escapeForDisplay(event.address), translatePhrase(event.reason));
    }
    bool handle(const poller::GossipReceived& event) {
        if (!event.isFirst) {
            return false;
        }
        const QString source = tr("gossip from %1").arg(displayName(event.sender));
        const QString incarnation = TextFormat::number(event.incarnation);
        switch (event.kind) {
            case poller::GossipKind::Alive:
                return setLine(tr("join"), displayName(event.node), Log::Info, source,
                               tr("Reported alive (incarnation %1)").arg(incarnation));
            case poller::GossipKind::Suspect:
                return setLine(tr("suspect"), displayName(event.node), Log::Warning, source,
                               tr("Suspected by %1 (incarnation %2)")
                                   .arg(displayName(event.from), incarnation));
            case poller::GossipKind::Dead:
                return event.from == event.node
                           ? setLine(tr("leave"), displayName(event.node), Log::Info, source,
                                     tr("Left gracefully"))
                           : setLine(tr("dead"), displayName(event.node), Log::Warning, source,
                                     tr("Declared dead by %1").arg(displayName(event.from)));
            case poller::GossipKind::User:
                break;
        }
        return setLine(tr("message"), {}, Log::Info, source,
                       TextFormat::preview(event.bytes, kEventPreviewChars));
    }
    bool handle(const apps::AppEvent& event) {
        return std::visit([&](const auto& inner) { return handle(inner); }, event) &&
               prependReporter();
    }

    bool handle(const swim::NodeJoined& event) {
        return setMemberLine(event.member, tr("join"), Log::Info, localSourceLabel(),
                             tr("%1 is alive at %2 (incarnation %3)")
                                 .arg(displayName(event.member.name()),
                                      escapeForDisplay(event.member.identity->address()),
                                      TextFormat::number(event.member.incarnation)));
    }
    bool handle(const swim::NodeSuspected& event) {
        return setMemberLine(
            event.member, tr("suspect"), Log::Warning, gossipSourceLabel(event.from),
            tr("Suspected by %1; will be declared dead in %2 unless refuted")
                .arg(displayName(event.from), formatTimeRemaining(event.deadline)));
    }
    bool handle(const swim::SuspicionConfirmed& event) {
        return setMemberLine(
            event.member, tr("confirm"), Log::Notice, gossipSourceLabel(event.from),
            tr("Suspicion confirmed by %1 (confirmations: %2); will be declared dead in %3 unless "
               "refuted")
                .arg(displayName(event.from), TextFormat::number(event.confirmations),
                     formatTimeRemaining(event.deadline)));
    }
    bool handle(const swim::NodeRefuted& event) {
        return setMemberLine(event.member, tr("refute"), Log::Notice, localSourceLabel(),
                             tr("Refuted the suspicion with incarnation %1")
                                 .arg(TextFormat::number(event.member.incarnation)));
    }
    bool handle(const swim::NodeDied& event) {
        return setMemberLine(event.member, tr("dead"), Log::Warning, gossipSourceLabel(event.from),
                             event.from.empty()
                                 ? tr("Declared dead")
                                 : tr("Declared dead by %1").arg(displayName(event.from)));
    }
    bool handle(const swim::NodeLeft& event) {
        return setMemberLine(event.member, tr("leave"), Log::Info, localSourceLabel(),
                             tr("Left gracefully"));
    }
    bool handle(const swim::NodeUpdated& event) {
        const auto tags = apps::readTags(event.member.identity->meta());
        const QString metaText =
            tags.empty() ? TextFormat::metadata(event.member.identity->meta(), kEventPreviewChars)
                         : TextFormat::tags(tags);
        setMemberLine(
            event.member, tr("update"), Log::Info, localSourceLabel(),
            metaText.isEmpty() ? tr("Metadata removed") : tr("Metadata updated: %1").arg(metaText));
        m_line.state.reset();
        return true;
    }
    bool handle(const swim::NodeNameConflict& event) {
        setMemberLine(
            event.existing, tr("conflict"), Log::Error, localSourceLabel(),
            tr("Name conflict: the node at %1 claims a name already used by the node at %2")
                .arg(escapeForDisplay(event.other),
                     escapeForDisplay(event.existing.identity->address())));
        m_line.state.reset();
        return true;
    }
    bool handle(const swim::NodeReaped& event) {
        return setLine(tr("reap"), displayName(event.name), Log::Info, localSourceLabel(),
                       tr("Reaped from the local node's member list"));
    }
    bool handle(const swim::SelfRefuted& event) {
        if (event.incarnation == 0) {
            return setLine(
                tr("suspected"), m_reporter, Log::Error, gossipSourceLabel(event.suspectedBy),
                event.suspectedBy.empty()
                    ? tr("Cannot refute a report about the local node: the report has the maximum "
                         "incarnation, so peers will ignore the local node's updates")
                    : tr("Cannot refute the suspicion from %1: the local node's incarnation is "
                         "already at its maximum")
                          .arg(displayName(event.suspectedBy)));
        }
        return setLine(
            tr("suspected"), m_reporter, Log::Notice, gossipSourceLabel(event.suspectedBy),
            event.suspectedBy.empty()
                ? tr("The local node refuted an incorrect report of its state (new incarnation: "
                     "%1)")
                      .arg(TextFormat::number(event.incarnation))
                : tr("The local node refuted a suspicion raised by %1 (new incarnation: %2)")
                      .arg(displayName(event.suspectedBy), TextFormat::number(event.incarnation)));
    }
    bool handle(const swim::NameTaken& event) {
        if (event.holder == base::Endpoint{}) {
            return setLine(tr("conflict"), m_reporter, Log::Notice, localSourceLabel(),
                           tr("Name conflict resolved"));
        }
        return setLine(tr("conflict"), m_reporter, Log::Error, localSourceLabel(),
                       tr("Peers still list the local node's name with a different address (%1). "
                          "The join cannot complete until that entry is reaped.")
                           .arg(escapeForDisplay(event.holder)));
    }
    bool handle(const swim::ProbeFailed& event) {
        const QString detail =
            event.nacksExpected == 0
                ? tr("Probe failed: no ack received")
                : tr("Probe failed: no ack received; %1 of %2 indirect probes returned a nack")
                      .arg(TextFormat::number(event.nacksReceived),
                           TextFormat::number(event.nacksExpected));
        return setLine(tr("probe"), displayName(event.node), Log::Notice, tr("local probe"),
                       detail);
    }
    bool handle(const swim::UdpBlocked& event) {
        return setLine(tr("probe"), displayName(event.node), Log::Warning, tr("local probe"),
                       tr("Responded only to the TCP fallback ping; UDP may be blocked"));
    }
    bool handle(const swim::HealthChanged& event) {
        return setLine(tr("health"), m_reporter, event.score == 0 ? Log::Info : Log::Notice,
                       localSourceLabel(),
                       event.score == 0
                           ? tr("Local health score is 0 (healthy)")
                           : tr("Local health score is %1 (degraded); probing is less frequent")
                                 .arg(TextFormat::number(event.score)));
    }
    bool handle(const swim::PushPullDone& event) {
        // Do not log an incoming push/pull that lists no nodes. It comes from a client that only
        // polls the member list, and such polls could flood the log.
        if (!event.initiated && !event.join && event.nodes == 0) {
            return false;
        }
        const QString detail = event.join
                                   ? tr("Join push/pull with %1 completed (%n node(s) received)",
                                        nullptr, static_cast<int>(event.nodes))
                                   : tr("Push/pull with %1 completed (%n node(s) received)",
                                        nullptr, static_cast<int>(event.nodes));
        return setLine(tr("push/pull"), {}, Log::Info, escapeForDisplay(event.peer),
                       detail.arg(escapeForDisplay(event.peer)));
    }
    bool handle(const swim::PeerInputRejected& event) {
        m_line.isMergeable = true;
        return setLine(tr("rejected"), {}, Log::Warning, escapeForDisplay(event.from),
                       translatePhrase(event.reason));
    }
    bool handle(const swim::CommandResult& event) {
        return event.final && !event.ok &&
               setLine(tr("command"), {}, Log::Warning, tr("user"),
                       translatePhrase(event.text.phrase()));
    }

    bool handle(const apps::AppMessage& event) {
        const QString sender =
            event.sender.empty() ? escapeForDisplay(event.from) : displayName(event.sender);
        const QString kindText = event.kind.empty() ? tr("message") : escapeForDisplay(event.kind);
        m_line.isMergeable = event.bytes.empty() && event.omitted == 0;
        return setLine(tr("message"), displayName(event.sender), Log::Info, sender,
                       tr("%1, %2: %3")
                           .arg(kindText,
                                TextFormat::byteSize(std::ssize(event.bytes) +
                                                     static_cast<qint64>(event.omitted)),
                                TextFormat::preview(event.bytes, kEventPreviewChars)));
    }
    bool handle(const apps::UserEvent& event) {
        const QString content = tr("%1: %2").arg(
            escapeForDisplay(event.name), TextFormat::preview(event.payload, kEventPreviewChars));
        return setLine(
            tr("user event"), {}, Log::Info, tr("gossip"),
            event.historical ? tr("%1 (sent before this session)").arg(content) : content);
    }
    bool handle(const apps::QueryReceived& event) {
        return setLine(
            tr("query"), displayName(event.from), Log::Info, tr("gossip"),
            tr("%1: %2").arg(escapeForDisplay(event.name), escapeForDisplay(event.summary)));
    }
    bool handle(const apps::StatusChanged& event) {
        const bool failed = event.status == "failed";
        return setLine(tr("status"), displayName(event.node), failed ? Log::Notice : Log::Info,
                       tr("Serf"), tr("Serf status: %1").arg(escapeForDisplay(event.status)));
    }

    bool handle(const events::SessionStarted& event) {
        return setLine(tr("session"), displayName(event.name), Log::Info, tr("session"),
                       tr("Started; listening on %1").arg(escapeForDisplay(event.address)));
    }
    bool handle(const events::SessionNotice& event) {
        return setLine(tr("notice"), {}, toLogSeverity(event.severity), tr("session"),
                       translatePhrase(event.text.phrase()));
    }
    bool handle(const events::MemberListing& event) {
        return event.lost && setLine(tr("resync"), {}, Log::Warning, tr("session"),
                                     tr("Some events were dropped before they could be displayed; "
                                        "the member list was reloaded"));
    }
    bool handle(const events::EndpointDiagnosed& event) {
        if (event.autoFixed) {
            // The problem was corrected automatically, and a separate notice already reports that.
            // Do not log it twice.
            return false;
        }
        const diagnosis::EndpointDiagnosis& finding = *event.finding;
        return setLine(tr("diagnosis"), {}, finding.isHealthy() ? Log::Info : Log::Error,
                       escapeForDisplay(finding.address), translatePhrase(finding.text));
    }
    bool handle(const events::ViewpointChanged& event) {
        if (event.reason == events::ViewpointChanged::Reason::Jump) {
            return setLine(tr("lab"), {}, Log::Info, tr("session"),
                           tr("Jumped to lab time %1 s; the log continues from this point")
                               .arg(QLocale().toString(
                                   base::toSeconds(m_record.instant.time_since_epoch()), 'f', 3)));
        }
        return setLine(tr("lab"), displayName(event.name), Log::Info, tr("session"),
                       event.name.empty()
                           ? tr("Now showing events from all nodes")
                           : tr("Now showing events as seen by %1").arg(displayName(event.name)));
    }
    bool handle(const events::SessionEnded& event) {
        return setLine(
            tr("session"), {}, Log::Info, tr("session"),
            event.reason.empty() ? tr("Session ended") : translatePhrase(event.reason.phrase()));
    }

    static Log::Severity toLogSeverity(events::SessionNotice::Severity severity) {
        switch (severity) {
            case events::SessionNotice::Severity::Info:
                return Log::Info;
            case events::SessionNotice::Severity::Warning:
                return Log::Warning;
            case events::SessionNotice::Severity::Error:
                return Log::Error;
        }
        return Log::Info;
    }

    bool setMemberLine(const swim::Member& member, const QString& kind, Log::Severity severity,
                       const QString& source, const QString& detail) {
        m_line.state = member.state;
        return setLine(kind, displayName(member.name()), severity, source, detail);
    }
    bool setLine(const QString& kind, const QString& node, Log::Severity severity,
                 const QString& source, const QString& detail) {
        m_line.kind = kind;
        m_line.node = node;
        m_line.severity = severity;
        m_line.source = source;
        m_line.detail = detail;
        return true;
    }
    QString gossipSourceLabel(const std::string& from) const {
        const QString name = displayName(from);
        return name.isEmpty() || name == m_reporter ? tr("local probe")
                                                    : tr("gossip from %1").arg(name);
    }
    QString localSourceLabel() const { return tr("local node"); }
    /// Formats the time from the current event until `deadline`.
    QString formatTimeRemaining(base::Instant deadline) const {
        const auto wait =
            std::chrono::duration_cast<std::chrono::milliseconds>(deadline - m_record.instant);
        return TextFormat::duration(wait.count());
    }

    const events::EventRecord& m_record;
    const QString& m_reporter;
    EventLine m_line;
};

/// Returns the filter category of an event: membership, application messages, or none (All).
EventLogModel::Group classifyEvent(const events::SessionEvent& event) {
    if (const auto* content = std::get_if<apps::AppEvent>(&event)) {
        return std::holds_alternative<apps::StatusChanged>(*content) ? EventLogModel::Members
                                                                     : EventLogModel::Messages;
    }
    if (const auto* pollerEvent = std::get_if<poller::PollerEvent>(&event)) {
        const auto* gossip = std::get_if<poller::GossipReceived>(pollerEvent);
        return gossip == nullptr                          ? EventLogModel::All
               : gossip->kind == poller::GossipKind::User ? EventLogModel::Messages
                                                          : EventLogModel::Members;
    }
    return EventLogModel::All;
}

std::optional<EventLine> describeEvent(const events::EventRecord& report, const QString& reporter,
                                       bool showReporter) {
    if (const auto* change = std::get_if<diagnosis::Change>(&report.event)) {
        return makeChangeLine(report, *change);
    }
    auto line = EventLineBuilder(report, reporter, showReporter).build();
    if (line) {
        line->group = line->state ? EventLogModel::Members : classifyEvent(report.event);
    }
    return line;
}

}  // namespace

std::size_t EventLine::memoryUsage() const {
    const qsizetype chars = kind.size() + node.size() + detail.size() + source.size();
    const std::size_t report = record ? sizeof(events::EventRecord) + payloadSize(*record) : 0;
    return sizeof(EventLine) + static_cast<std::size_t>(chars) * sizeof(QChar) + report;
}

QStringList EventLine::nodeNames() const {
    const auto* change = record ? std::get_if<diagnosis::Change>(&record->event) : nullptr;
    return change != nullptr ? affectedNodes(*change)
           : node.isEmpty()  ? QStringList()
                             : QStringList{node};
}

QString EventLine::detailWithCount() const {
    if (repeatCount < 2) {
        return detail;
    }
    return EventLineBuilder::formatRepeatedDetail(*this);
}

void EventLine::retranslate() {
    if (!record) {
        return convertToOverflowLine();
    }
    if (const auto rebuilt = describeEvent(*record, reporter, showReporter)) {
        kind = rebuilt->kind;
        node = rebuilt->node;
        detail = rebuilt->detail;
        source = rebuilt->source;
    }
}

void EventLine::convertToOverflowLine() {
    record = nullptr;
    EventLineBuilder::setOverflowText(*this);
}

std::optional<EventLine> makeEventLine(const events::EventRecord& report, const QString& reporter,
                                       bool showReporter) {
    auto line = describeEvent(report, reporter, showReporter);
    if (line) {
        line->record = makeTrimmedCopy(report);
    }
    return line;
}

}  // namespace swimscope::gui
