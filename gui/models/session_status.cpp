#include "gui/models/session_status.h"

#include <QDateTime>
#include <algorithm>
#include <utility>

#include "engine/dialect/peek_state.h"
#include "gui/models/engine_text.h"
#include "gui/models/node_store.h"
#include "gui/models/text_format.h"
#include "gui/models/wall_clock.h"

namespace swimscope::gui {

namespace {

/// Rates are taken over this much of the past.
constexpr base::Duration kRateWindow = std::chrono::seconds(5);

/// Milliseconds between an answer and the report of it, at most.
constexpr qint64 kAnswerSlack = 500;

}  // namespace

SessionStatus::SessionStatus(QObject* parent) : QObject(parent) {}

SessionStatus::Phase SessionStatus::phase() const {
    return m_phase;
}

bool SessionStatus::isMember() const {
    using Kind = observe::ContactState::Kind;
    const Kind kind = m_contactState.kind;
    return m_phase == Phase::Joined &&
           (m_lab != LabKind::None || kind == Kind::Joined || kind == Kind::Alone);
}

QString SessionStatus::nodeName() const {
    return m_name;
}

QString SessionStatus::address() const {
    return m_address;
}

QString SessionStatus::dialect() const {
    return m_dialect;
}

QString SessionStatus::label() const {
    return m_label;
}

bool SessionStatus::encrypted() const {
    return m_encrypted;
}

bool SessionStatus::demo() const {
    return m_demo;
}

std::uint32_t SessionStatus::healthScore() const {
    return m_health;
}

std::uint64_t SessionStatus::dropped() const {
    return m_dropped;
}

std::uint64_t SessionStatus::rejected() const {
    return m_rejected;
}

QString SessionStatus::notice() const {
    return m_notice.text ? m_notice.text() : engineText(m_notice.persistent);
}

bool SessionStatus::noticeIsError() const {
    return m_notice.isError;
}

const diagnosis::ContactFinding* SessionStatus::failure() const {
    // Whom others list needs no seed any more.
    const bool joined = m_contactState.kind == observe::ContactState::Kind::Joined;
    return m_failures.empty() || joined ? nullptr : &m_failures.begin()->second;
}

void SessionStatus::setFailure(const diagnosis::ContactFinding& finding) {
    m_failures[finding.address] = finding;
    Q_EMIT changed();
}

void SessionStatus::clearFailures() {
    m_failures.clear();
    Q_EMIT changed();
}

void SessionStatus::starting(const QString& name, bool demo, ContactLevel contact, LabKind lab) {
    m_lab = lab;
    m_notice.persistent = {};
    m_contactState = {};
    m_contactState.level = contact;
    if (!watches() && lab == LabKind::None) {
        m_contactState.kind = observe::ContactState::Kind::Looking;
    }
    m_contactSince = 0;
    m_silentSince = 0;
    m_answers.clear();
    m_endedAt.reset();
    m_phase = Phase::Starting;
    m_name = name;
    m_address.clear();
    m_dialect.clear();
    m_label.clear();
    m_encrypted = false;
    m_tcpOnly = false;
    m_demo = demo;
    m_health = 0;
    m_traffic.clear();
    m_dropped = 0;
    m_rejected = 0;
    m_failures.clear();
    say();
    Q_EMIT changed();
}

void SessionStatus::leaving() {
    m_phase = Phase::Leaving;
    Q_EMIT changed();
}

qint64 SessionStatus::clock() const {
    return m_endedAt.value_or(QDateTime::currentMSecsSinceEpoch());
}

void SessionStatus::ended(const QString& reason) {
    m_phase = Phase::Ended;
    m_endedAt = QDateTime::currentMSecsSinceEpoch();
    m_traffic.clear();
    if (reason.isEmpty()) {
        say();
    } else {
        say([reason] { return reason; }, /*isError=*/true);
    }
    Q_EMIT changed();
}

void SessionStatus::enter(Phase phase) {
    if (m_phase != Phase::Leaving && m_phase != Phase::Ended) {
        m_phase = phase;
    }
}

void SessionStatus::apply(const std::vector<observe::Report>& reports) {
    bool any = false;
    for (const observe::Report& report : reports) {
        const bool told =
            report.observer == 0 &&
            std::visit([&](const auto& event) { return on(report, event); }, report.event);
        any = any || told;
    }
    if (any) {
        Q_EMIT changed();
    }
}

bool SessionStatus::on(const observe::Report&, const observe::Started& event) {
    // A watcher has not been let in by its start: it is in touch once somebody has answered.
    enter(watches() ? Phase::Starting : Phase::Joined);
    m_name = TextFormat::nodeName(event.name);
    m_address = TextFormat::text(event.address.toString());
    // What was found out while we joined still holds when we only read again.
    if (event.dialect != "auto" || m_dialect.isEmpty()) {
        m_dialect = TextFormat::text(event.dialect);
    }
    m_label = TextFormat::text(event.label);
    m_encrypted = event.encrypted;
    m_payloadLimits = event.payloadLimits;
    return true;
}

bool SessionStatus::on(const observe::Report& report, const observe::ContactState& event) {
    const auto age =
        std::chrono::duration_cast<std::chrono::milliseconds>(report.instant - event.since);
    m_contactSince = wallTime(report) - age.count();
    const bool lowered = !watches() && event.level != ContactLevel::Join;
    if (watches() && event.level == ContactLevel::Join) {
        m_traffic.clear();
    }
    m_contactState = event;
    if (event.kind == observe::ContactState::Kind::Joined) {
        // Whatever kept us out does so no longer.
        say();
    }
    if (event.level == ContactLevel::Join) {
        enter(Phase::Joined);
    } else if (lowered) {
        enter(Phase::Starting);
        m_answers.clear();
        m_traffic.clear();
    }
    return true;
}

bool SessionStatus::on(const observe::Report&, const observe::Notice& event) {
    if (event.persistent) {
        m_notice.persistent = event.text;
    } else if (event.severity == observe::Notice::Severity::Info) {
        // Good news ends a warning; an error stays until we have joined, or the next session.
        if (!m_notice.isError) {
            say();
        }
    } else {
        say([text = event.text] { return engineText(text); },
            event.severity == observe::Notice::Severity::Error);
    }
    return true;
}

bool SessionStatus::on(const observe::Report&, const observe::ViewpointChanged& event) {
    m_name = event.name.empty() ? QString() : TextFormat::nodeName(event.name);
    m_address = event.name.empty() ? QString() : TextFormat::text(event.address.toString());
    m_traffic.clear();
    m_health = 0;
    return true;
}

bool SessionStatus::on(const observe::Report& report, const observe::NodeFigures& event) {
    noteTraffic({report.instant, event.counters->packetsIn, event.counters->packetsOut});
    m_dropped = event.dropped;
    m_encrypted = event.encrypted;
    m_payloadLimits = event.payloadLimits;
    m_rejected = event.counters->rejected;
    m_health = event.counters->health;
    return true;
}

bool SessionStatus::on(const observe::Report&, const observe::Ended& event) {
    // A leave that was asked for ends when the bridge says so, and is no news then.
    if (m_phase == Phase::Leaving) {
        return false;
    }
    m_phase = Phase::Ended;
    m_endedAt = QDateTime::currentMSecsSinceEpoch();
    m_traffic.clear();
    say([reason = event.reason] { return engineText(reason); }, /*isError=*/false);
    return true;
}

bool SessionStatus::on(const observe::Report&, const swim::HealthChanged& event) {
    m_health = event.score;
    return true;
}

bool SessionStatus::on(const observe::Report&, const swim::PushPullDone& event) {
    if (!event.join || (!m_notice.text && m_failures.empty())) {
        return false;
    }
    m_failures.clear();
    if (!m_notice.isError) {
        say();
    }
    return true;
}

bool SessionStatus::on(const observe::Report&, const swim::NameTaken& event) {
    if (event.holder == base::Endpoint{}) {
        say();
        return true;
    }
    say(
        [holder = TextFormat::text(event.holder.toString())] {
            return tr("Peers still hold our name for %1; they must forget it before we are in")
                .arg(holder);
        },
        /*isError=*/false);
    return true;
}

bool SessionStatus::on(const observe::Report& report, const watch::Answered& event) {
    // Whom nobody takes in reads the cluster as well.
    enter(watches() ? Phase::Watching : m_phase);
    m_encrypted = event.view->encrypted;
    m_tcpOnly = event.view->tcpOnly;
    const bool ours = TextFormat::nodeName(event.view->observer) == m_name;
    if (m_dialect == QLatin1String("auto") && !event.view->partial && !ours) {
        const auto found = dialect::peekStateName(dialect::readPeekState(event.view->userState));
        m_dialect = found.empty() ? QStringLiteral("plain")
                                  : QString::fromLatin1(found.data(), qsizetype(found.size()));
    }
    const std::string& name = event.view->observer;
    m_answers[name.empty() ? event.view->asked.toString() : name] = wallTime(report);
    m_failures.erase(event.view->asked);
    m_failures.erase(base::Endpoint{});
    if (!m_notice.isError) {
        say();
    }
    return true;
}

bool SessionStatus::on(const observe::Report& report, const observe::Concluded& event) {
    std::erase_if(m_answers, [&event](const auto& item) {
        const diagnosis::MemberStatus* member = event.status->find(item.first);
        return member != nullptr && member->verdict() == diagnosis::Verdict::Left;
    });
    const auto& blind = event.status->blindSince;
    const qint64 since = blind ? WallClock::of(report).at(*blind) : 0;
    return std::exchange(m_silentSince, since) != since;
}

bool SessionStatus::on(const observe::Report&, const observe::Diagnosed& event) {
    if (event.finding->healthy() || event.mended) {
        return false;
    }
    m_failures[event.finding->address] = *event.finding;
    return true;
}

bool SessionStatus::on(const observe::Report& report, const watch::SweepProgress& event) {
    if (!event.done || event.answered == 0) {
        return false;
    }
    // Who did not answer in this round is no observer of it.
    const auto took = std::chrono::duration_cast<std::chrono::milliseconds>(event.took).count();
    const qint64 begin = wallTime(report) - took - kAnswerSlack;
    return std::erase_if(m_answers, [&](const auto& item) { return item.second < begin; }) > 0;
}

bool SessionStatus::on(const observe::Report& report, const observe::WatchCost& event) {
    if (!watches()) {
        return false;
    }
    m_rejected = event.rejected;
    noteTraffic({report.instant, event.bytesReceived, event.bytesSent});
    return true;
}

qint64 SessionStatus::oldestAnswer() const {
    qint64 oldest = 0;
    for (const auto& [observer, at] : m_answers) {
        oldest = oldest == 0 ? at : std::min(oldest, at);
    }
    return oldest;
}

PayloadLimits SessionStatus::roomOf(const swim::PayloadLimits& room) const {
    return {static_cast<int>(room.reliable), static_cast<int>(room.bestEffort),
            static_cast<int>(room.broadcast), m_dialect == QLatin1String("serf")};
}

void SessionStatus::say(std::function<QString()> notice, bool isError) {
    m_notice.text = std::move(notice);
    m_notice.isError = isError && m_notice.text;
}

void SessionStatus::noteTraffic(TrafficPoint point) {
    // Another life of the node counts from nothing.
    if (!m_traffic.empty() && (point.at < m_traffic.back().at || point.in < m_traffic.back().in ||
                               point.out < m_traffic.back().out)) {
        m_traffic.clear();
    }
    m_traffic.push_back(point);
    while (m_traffic.size() > 2 && point.at - m_traffic[1].at >= kRateWindow) {
        m_traffic.pop_front();
    }
}

SessionStatus::Flow SessionStatus::flow() const {
    if (m_traffic.size() < 2) {
        return {};
    }
    const TrafficPoint& first = m_traffic.front();
    const TrafficPoint& last = m_traffic.back();
    const double seconds = base::toSeconds(last.at - first.at);
    return seconds > 0 ? Flow{static_cast<double>(last.in - first.in) / seconds,
                              static_cast<double>(last.out - first.out) / seconds}
                       : Flow();
}

}  // namespace swimscope::gui

#include "moc_session_status.cpp"
