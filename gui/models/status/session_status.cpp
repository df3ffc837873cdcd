#include "gui/models/status/session_status.h"

#include <QDateTime>
#include <algorithm>
#include <utility>

#include "engine/apps/user_state.h"
#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"
#include "gui/models/common/wall_clock.h"
#include "gui/models/nodes/node_store.h"

namespace swimscope::gui {

namespace {

/// Time window over which traffic rates are averaged.
constexpr base::Duration kRateWindow = std::chrono::seconds(5);

/// Maximum expected delay between the arrival of a poll response and the event that reports it.
constexpr qint64 kMaxEventDelayMs = 500;

}  // namespace

SessionStatus::SessionStatus(QObject* parent) : QObject(parent) {}

SessionStatus::Phase SessionStatus::phase() const {
    return m_phase;
}

bool SessionStatus::isMember() const {
    using Kind = events::ConnectionState::Kind;
    const Kind kind = m_connectionState.kind;
    return m_phase == Phase::Joined &&
           (m_labKind != LabKind::None || kind == Kind::Joined || kind == Kind::Alone);
}

QString SessionStatus::nodeName() const {
    return m_name;
}

QString SessionStatus::address() const {
    return m_address;
}

QString SessionStatus::applicationName() const {
    return m_app;
}

QString SessionStatus::label() const {
    return m_label;
}

bool SessionStatus::isEncrypted() const {
    return m_encrypted;
}

bool SessionStatus::isDemo() const {
    return m_demo;
}

std::uint32_t SessionStatus::healthScore() const {
    return m_health;
}

std::uint64_t SessionStatus::droppedEventCount() const {
    return m_droppedEventCount;
}

std::uint64_t SessionStatus::rejectedPacketCount() const {
    return m_rejectedPacketCount;
}

QString SessionStatus::notice() const {
    return m_notice.text ? m_notice.text() : translatePhrase(m_notice.persistent);
}

bool SessionStatus::isErrorNotice() const {
    return m_notice.isError;
}

const diagnosis::EndpointDiagnosis* SessionStatus::failure() const {
    // Do not report an unreachable seed once the local node has joined, because the seed is no
    // longer needed.
    const bool joined = m_connectionState.kind == events::ConnectionState::Kind::Joined;
    return m_failures.empty() || joined ? nullptr : &m_failures.begin()->second;
}

void SessionStatus::setFailure(const diagnosis::EndpointDiagnosis& finding) {
    m_failures[finding.address] = finding;
    Q_EMIT changed();
}

void SessionStatus::clearFailures() {
    m_failures.clear();
    Q_EMIT changed();
}

void SessionStatus::setStarting(const QString& name, bool demo, AccessMode mode, LabKind lab) {
    m_labKind = lab;
    m_notice.persistent = {};
    m_connectionState = {};
    m_connectionState.mode = mode;
    if (!isObserving() && lab == LabKind::None) {
        m_connectionState.kind = events::ConnectionState::Kind::Connecting;
    }
    m_connectionStateStartTime = 0;
    m_connectionLostSince = 0;
    m_responseTimes.clear();
    m_endedAt.reset();
    m_phase = Phase::Starting;
    m_name = name;
    m_address.clear();
    m_app.clear();
    m_label.clear();
    m_encrypted = false;
    m_tcpOnly = false;
    m_demo = demo;
    m_health = 0;
    m_traffic.clear();
    m_droppedEventCount = 0;
    m_rejectedPacketCount = 0;
    m_failures.clear();
    setNotice();
    Q_EMIT changed();
}

void SessionStatus::setLeaving() {
    m_phase = Phase::Leaving;
    Q_EMIT changed();
}

qint64 SessionStatus::referenceTime() const {
    return m_endedAt.value_or(QDateTime::currentMSecsSinceEpoch());
}

void SessionStatus::setEnded(const QString& reason) {
    m_phase = Phase::Ended;
    m_endedAt = QDateTime::currentMSecsSinceEpoch();
    m_traffic.clear();
    if (reason.isEmpty()) {
        setNotice();
    } else {
        setNotice([reason] { return reason; }, /*isError=*/true);
    }
    Q_EMIT changed();
}

void SessionStatus::advancePhase(Phase phase) {
    if (m_phase != Phase::Leaving && m_phase != Phase::Ended) {
        m_phase = phase;
    }
}

void SessionStatus::apply(const std::vector<events::EventRecord>& reports) {
    bool any = false;
    for (const events::EventRecord& report : reports) {
        const bool handled =
            report.observer == 0 &&
            std::visit([&](const auto& event) { return handle(report, event); }, report.event);
        any = any || handled;
    }
    if (any) {
        Q_EMIT changed();
    }
}

bool SessionStatus::handle(const events::EventRecord&, const events::SessionStarted& event) {
    // In Observe mode, the session counts as connected only after a node has responded.
    advancePhase(isObserving() ? Phase::Starting : Phase::Joined);
    m_name = TextFormat::nodeName(event.name);
    m_address = TextFormat::escapeForDisplay(event.address.toString());
    // After a switch from Join mode to Observe mode, the session reports the cluster's application
    // as "auto". Keep the application that was already detected, such as Serf.
    if (event.app != "auto" || m_app.isEmpty()) {
        m_app = TextFormat::escapeForDisplay(event.app);
    }
    m_label = TextFormat::escapeForDisplay(event.label);
    m_encrypted = event.encrypted;
    m_payloadLimits = event.payloadLimits;
    return true;
}

bool SessionStatus::handle(const events::EventRecord& report,
                           const events::ConnectionState& event) {
    const auto age =
        std::chrono::duration_cast<std::chrono::milliseconds>(report.instant - event.since);
    m_connectionStateStartTime = wallTime(report) - age.count();
    const bool downgraded = !isObserving() && event.mode != AccessMode::Join;
    if (isObserving() && event.mode == AccessMode::Join) {
        m_traffic.clear();
    }
    m_connectionState = event;
    if (event.kind == events::ConnectionState::Kind::Joined) {
        // The join succeeded, so any earlier error is obsolete.
        setNotice();
    }
    if (event.mode == AccessMode::Join) {
        advancePhase(Phase::Joined);
    } else if (downgraded) {
        advancePhase(Phase::Starting);
        m_responseTimes.clear();
        m_traffic.clear();
    }
    return true;
}

bool SessionStatus::handle(const events::EventRecord&, const events::SessionNotice& event) {
    if (event.persistent) {
        m_notice.persistent = event.text;
    } else if (event.severity == events::SessionNotice::Severity::Info) {
        // An informational notice clears the displayed warning. It does not clear an error, which
        // remains until the local node joins or a new session starts.
        if (!m_notice.isError) {
            setNotice();
        }
    } else {
        setNotice([text = event.text] { return translatePhrase(text); },
                  event.severity == events::SessionNotice::Severity::Error);
    }
    return true;
}

bool SessionStatus::handle(const events::EventRecord&, const events::ViewpointChanged& event) {
    m_name = event.name.empty() ? QString() : TextFormat::nodeName(event.name);
    m_address =
        event.name.empty() ? QString() : TextFormat::escapeForDisplay(event.address.toString());
    m_traffic.clear();
    m_health = 0;
    return true;
}

bool SessionStatus::handle(const events::EventRecord& report, const events::NodeMetrics& event) {
    addTrafficSample({report.instant, event.counters->packetsIn, event.counters->packetsOut});
    m_droppedEventCount = event.dropped;
    m_encrypted = event.encrypted;
    m_payloadLimits = event.payloadLimits;
    m_rejectedPacketCount = event.counters->rejected;
    m_health = event.counters->health;
    return true;
}

bool SessionStatus::handle(const events::EventRecord&, const events::SessionEnded& event) {
    // If the user requested the leave, the end of the session is reported separately, and no notice
    // is needed.
    if (m_phase == Phase::Leaving) {
        return false;
    }
    m_phase = Phase::Ended;
    m_endedAt = QDateTime::currentMSecsSinceEpoch();
    m_traffic.clear();
    setNotice([reason = event.reason] { return translatePhrase(reason); }, /*isError=*/false);
    return true;
}

bool SessionStatus::handle(const events::EventRecord&, const swim::HealthChanged& event) {
    m_health = event.score;
    return true;
}

bool SessionStatus::handle(const events::EventRecord&, const swim::PushPullDone& event) {
    if (!event.join || (!m_notice.text && m_failures.empty())) {
        return false;
    }
    m_failures.clear();
    if (!m_notice.isError) {
        setNotice();
    }
    return true;
}

bool SessionStatus::handle(const events::EventRecord&, const swim::NameTaken& event) {
    if (event.holder == base::Endpoint{}) {
        setNotice();
        return true;
    }
    setNotice(
        [holder = TextFormat::escapeForDisplay(event.holder.toString())] {
            return tr("Peers still list the local node's name with a different address (%1). The "
                      "join cannot complete until that entry is reaped.")
                .arg(holder);
        },
        /*isError=*/false);
    return true;
}

bool SessionStatus::handle(const events::EventRecord& report, const poller::FetchSucceeded& event) {
    // Only in Observe mode does a successful poll mean that the session is connected. Polls also
    // run after a refused join, and must not change the phase then.
    advancePhase(isObserving() ? Phase::Observing : m_phase);
    m_encrypted = event.view->encrypted;
    m_tcpOnly = event.view->tcpOnly;
    const bool isLocal = TextFormat::nodeName(event.view->observer) == m_name;
    if (m_app == QLatin1String("auto") && !event.view->partial && !isLocal) {
        const auto found = apps::userStateName(apps::decodeUserState(event.view->userState));
        m_app = found.empty() ? QStringLiteral("plain")
                              : QString::fromLatin1(found.data(), qsizetype(found.size()));
    }
    const std::string& name = event.view->observer;
    m_responseTimes[name.empty() ? event.view->address.toString() : name] = wallTime(report);
    m_failures.erase(event.view->address);
    m_failures.erase(base::Endpoint{});
    if (!m_notice.isError) {
        setNotice();
    }
    return true;
}

bool SessionStatus::handle(const events::EventRecord& report, const events::StatusUpdated& event) {
    std::erase_if(m_responseTimes, [&event](const auto& item) {
        const diagnosis::MemberStatus* member = event.status->find(item.first);
        return member != nullptr && member->verdict() == diagnosis::Verdict::Left;
    });
    const auto& lostSince = event.status->connectionLostSince;
    const qint64 since = lostSince ? WallClock::fromEvent(report).toWallTime(*lostSince) : 0;
    return std::exchange(m_connectionLostSince, since) != since;
}

bool SessionStatus::handle(const events::EventRecord&, const events::EndpointDiagnosed& event) {
    if (event.finding->isHealthy() || event.autoFixed) {
        return false;
    }
    m_failures[event.finding->address] = *event.finding;
    return true;
}

bool SessionStatus::handle(const events::EventRecord& report, const poller::PollProgress& event) {
    if (!event.done || event.answered == 0) {
        return false;
    }
    // Remove observers that did not respond in this poll round.
    const auto durationMs =
        std::chrono::duration_cast<std::chrono::milliseconds>(event.elapsed).count();
    const qint64 begin = wallTime(report) - durationMs - kMaxEventDelayMs;
    return std::erase_if(m_responseTimes, [&](const auto& item) { return item.second < begin; }) >
           0;
}

bool SessionStatus::handle(const events::EventRecord& report, const events::PollerMetrics& event) {
    if (!isObserving()) {
        return false;
    }
    m_rejectedPacketCount = event.rejected;
    addTrafficSample({report.instant, event.bytesReceived, event.bytesSent});
    return true;
}

qint64 SessionStatus::oldestResponseTime() const {
    qint64 oldest = 0;
    for (const auto& [observer, at] : m_responseTimes) {
        oldest = oldest == 0 ? at : std::min(oldest, at);
    }
    return oldest;
}

MessageSizeLimits SessionStatus::toMessageSizeLimits(const swim::PayloadLimits& limits) const {
    return {static_cast<int>(limits.reliable), static_cast<int>(limits.bestEffort),
            static_cast<int>(limits.broadcast), m_app == QLatin1String("serf")};
}

void SessionStatus::setNotice(std::function<QString()> notice, bool isError) {
    m_notice.text = std::move(notice);
    m_notice.isError = isError && m_notice.text;
}

void SessionStatus::addTrafficSample(TrafficSample point) {
    // A restarted node's counters begin at zero again.
    if (!m_traffic.empty() && (point.at < m_traffic.back().at || point.in < m_traffic.back().in ||
                               point.out < m_traffic.back().out)) {
        m_traffic.clear();
    }
    m_traffic.push_back(point);
    while (m_traffic.size() > 2 && point.at - m_traffic[1].at >= kRateWindow) {
        m_traffic.pop_front();
    }
}

SessionStatus::TrafficRate SessionStatus::trafficRate() const {
    if (m_traffic.size() < 2) {
        return {};
    }
    const TrafficSample& first = m_traffic.front();
    const TrafficSample& last = m_traffic.back();
    const double seconds = base::toSeconds(last.at - first.at);
    return seconds > 0 ? TrafficRate{static_cast<double>(last.in - first.in) / seconds,
                                     static_cast<double>(last.out - first.out) / seconds}
                       : TrafficRate();
}

}  // namespace swimscope::gui

#include "moc_session_status.cpp"
