#include "engine/programs/service/cluster_state.h"

#include <algorithm>
#include <utility>

#include "engine/monitor/diagnosis/findings/incident.h"
#include "engine/monitor/events/suspicion_count.h"
#include "engine/monitor/poller/limits.h"
#include "engine/programs/service/limits.h"

namespace swimscope::service {

namespace {

using diagnosis::Finding;
using logging::Level;

Level levelOf(diagnosis::Severity severity) {
    switch (severity) {
        case diagnosis::Severity::Critical:
            return Level::Error;
        case diagnosis::Severity::Warning:
            return Level::Warning;
        default:
            return Level::Info;
    }
}

void handleFinding(ClusterState& state, const diagnosis::FindingEvent& event,
                   const diagnosis::Incident* incident, const LogHandler& log) {
    using Kind = diagnosis::FindingEvent::Kind;
    const Finding& finding = *event.finding;
    const std::string& incidentId = incident ? incident->id : finding.id;
    if (event.kind == Kind::Began && incidentId == finding.id) {
        ++state.incidentsStarted[finding.cause];
    }
    if (event.kind != Kind::Changed || event.isNotable) {
        const char* step =
            event.kind == Kind::Restored ? "restored" : diagnosis::findingStateName(finding.state);
        if (finding.isNoLongerChecked()) {
            step = "no longer checked";
        }
        log(finding.isAlarm() ? levelOf(finding.severity) : Level::Info,
            "finding " + finding.id + " " + step + ": " +
                diagnosis::severityName(finding.severity) + " " + finding.code() + ": " +
                finding.text.english() + " (incident " + incidentId + ")");
    }
}

void handleStatus(ClusterState& state, const events::StatusUpdate& update, const LogHandler& log) {
    state.status = update.status;
    const std::vector<diagnosis::Incident> incidents = diagnosis::listIncidents(*state.status);
    for (const diagnosis::FindingEvent& event : update.findingEvents) {
        handleFinding(state, event, diagnosis::findIncident(incidents, event.finding->id), log);
    }
    for (const diagnosis::Change& change : update.changes) {
        // The journal supplies the suspicions, because most are refuted before a verdict changes.
        if (change.kind != diagnosis::Change::Kind::Suspected) {
            state.changes[change.kind] += std::max<std::size_t>(change.newcomers.size(), 1);
        }
    }
}

void updatePings(ClusterState& state, const events::FeedRecord& record) {
    std::deque<diagnosis::PingResult>& pings = state.pings;
    const auto* ping = record.as<events::Ping>();
    if (ping && ping->kind == events::Ping::Kind::Result) {
        const auto position =
            std::ranges::upper_bound(pings, ping->result.at, {}, &diagnosis::PingResult::at);
        pings.insert(position, ping->result);
    } else if (ping && ping->kind == events::Ping::Kind::Timeout) {
        state.lastPingTimeout = record.instant;
    }
    const base::Instant lateAckHorizon = record.instant - poller::kLateAckTime;
    state.pingsSettledUntil =
        state.lastPingTimeout >= lateAckHorizon ? lateAckHorizon : record.instant;
    while (!pings.empty() &&
           (pings.size() > kMaxRttSamples || record.instant - pings.front().at > kRttWindow)) {
        pings.pop_front();
    }
}

void updateEpoch(ClusterState& state, const events::FeedRecord& record) {
    const base::WallTime epoch = record.wallTime - record.instant.time_since_epoch();
    // Following the jitter between the two clocks would change the timestamps in every scrape.
    if (std::chrono::abs(epoch - state.epoch) > std::chrono::seconds(1)) {
        state.epoch = epoch;
    }
}

}  // namespace

void ClusterState::handle(const events::FeedRecord& record, const LogHandler& log) {
    const bool wasUp = isUp();
    updatePings(*this, record);
    const auto* round = record.as<events::PollRound>();
    const auto* entry = record.as<events::JournalEntry>();
    if (round != nullptr && round->done) {
        if (!lastRound && round->answered == 0) {
            log(Level::Warning, "Cannot reach the cluster: no seed has responded yet");
        }
        lastRound = {record.wallTime, round->elapsed};
        if (round->answered > 0) {
            hasResponded = true;
        }
    } else if (const auto* update = record.as<events::StatusUpdate>()) {
        updateEpoch(*this, record);
        handleStatus(*this, *update, log);
    } else if (const auto* metrics = record.as<events::PollerMetrics>()) {
        traffic = *metrics;
    } else if (entry && events::isCountedSuspicion(*entry)) {
        ++changes[diagnosis::Change::Kind::Suspected];
    } else if (entry && entry->kind == events::JournalKind::Notice) {
        const bool isInfo = entry->severity < events::JournalSeverity::Warning;
        log(isInfo ? Level::Info : Level::Warning, entry->text.english());
    } else if (const auto* diagnosed = record.as<events::EndpointDiagnosed>()) {
        // While the cluster is up, the problem of a seed is a finding.
        if (!diagnosed->finding->isHealthy() && !wasUp) {
            log(Level::Warning, diagnosed->finding->text.english());
        }
    }
    if (isUp() != wasUp) {
        if (wasUp) {
            log(Level::Error, "Connection lost: no node is responding");
        } else {
            log(Level::Info, "Connected");
        }
    }
}

void ClusterState::resetSession() {
    ClusterState next;
    next.name = name;
    next.sessionFailures = sessionFailures;
    next.incidentsStarted = incidentsStarted;
    next.changes = changes;
    *this = std::move(next);
}

}  // namespace swimscope::service
