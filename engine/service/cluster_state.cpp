#include "engine/service/cluster_state.h"

#include <algorithm>
#include <utility>

#include "engine/diagnosis/incident.h"
#include "engine/events/ping_results.h"
#include "engine/service/limits.h"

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

void handleFindingEvents(ClusterState& state, const LogHandler& log) {
    const std::vector<diagnosis::Incident> incidents = diagnosis::listIncidents(*state.status);
    for (const diagnosis::FindingEvent& event : state.findingEvents) {
        handleFinding(state, event, diagnosis::findIncident(incidents, event.finding->id), log);
    }
    state.findingEvents.clear();
}

void updatePings(ClusterState& state, const events::EventRecord& record) {
    std::deque<diagnosis::PingResult>& pings = state.pings;
    for (diagnosis::PingResult& result : events::classifyPings(state.pingClassifier, record)) {
        const auto position =
            std::ranges::upper_bound(pings, result.at, {}, &diagnosis::PingResult::at);
        pings.insert(position, std::move(result));
    }
    while (!pings.empty() &&
           (pings.size() > kMaxRttSamples || record.instant - pings.front().at > kRttWindow)) {
        pings.pop_front();
    }
}

void updateEpoch(ClusterState& state, const events::EventRecord& record) {
    const base::WallTime epoch = record.wallTime - record.instant.time_since_epoch();
    // Following the jitter between the two clocks would change the timestamps in every scrape.
    if (std::chrono::abs(epoch - state.epoch) > std::chrono::seconds(1)) {
        state.epoch = epoch;
    }
}

}  // namespace

void ClusterState::handle(const events::EventRecord& record, const LogHandler& log) {
    const bool wasUp = isUp();
    updatePings(*this, record);
    const events::SessionEvent* event = &record.event;
    const auto* round = std::get_if<poller::PollProgress>(std::get_if<poller::PollerEvent>(event));
    if (round != nullptr && round->done) {
        if (!lastRound && round->answered == 0) {
            log(Level::Warning, "Cannot reach the cluster: no seed has responded yet");
        }
        lastRound = {record.wallTime, round->elapsed};
        if (round->answered > 0) {
            hasResponded = true;
        }
    } else if (const auto* update = std::get_if<events::StatusUpdated>(event)) {
        updateEpoch(*this, record);
        status = update->status;
        handleFindingEvents(*this, log);
    } else if (const auto* finding = std::get_if<diagnosis::FindingEvent>(event)) {
        findingEvents.push_back(*finding);
    } else if (const auto* change = std::get_if<diagnosis::Change>(event)) {
        changes[change->kind] += std::max<std::size_t>(change->newcomers.size(), 1);
    } else if (const auto* metrics = std::get_if<events::PollerMetrics>(event)) {
        traffic = *metrics;
    } else if (const auto* notice = std::get_if<events::SessionNotice>(event)) {
        const bool isInfo = notice->severity == events::SessionNotice::Severity::Info;
        log(isInfo ? Level::Info : Level::Warning, notice->text);
    } else if (const auto* diagnosed = std::get_if<events::EndpointDiagnosed>(event)) {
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
