#include "engine/service/cluster_state.h"

#include <algorithm>
#include <utility>

namespace swimscope::service {

namespace {

using diagnosis::Finding;
using logging::Level;

const Finding* findSameFinding(const std::vector<Finding>& findings, const Finding& wanted) {
    const auto found = std::ranges::find_if(findings, [&](const Finding& finding) {
        return finding.cause == wanted.cause && finding.subject == wanted.subject;
    });
    return found == findings.end() ? nullptr : &*found;
}

void logFinding(const LogHandler& log, Level level, const std::string& event,
                const Finding& finding) {
    log(level, "finding " + event + ": " + diagnosis::severityName(finding.severity) + " " +
                   diagnosis::causeName(finding.cause) + ": " + finding.text.english());
}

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

void updateStatus(ClusterState& state, diagnosis::ClusterStatusRef status, const LogHandler& log) {
    const diagnosis::ClusterStatusRef before = std::exchange(state.status, std::move(status));
    for (const Finding& finding : before->findings) {
        if (findSameFinding(state.status->findings, finding) == nullptr) {
            const Finding* ended = findSameFinding(state.status->resolvedFindings, finding);
            logFinding(log, Level::Info, ended && ended->supersededBy ? "superseded" : "resolved",
                       finding);
        }
    }
    for (const Finding& finding : state.status->findings) {
        const Finding* old = findSameFinding(before->findings, finding);
        if (old == nullptr) {
            ++state.findingsStarted[static_cast<std::size_t>(finding.cause)];
        }
        if (old == nullptr || old->severity != finding.severity) {
            logFinding(log, levelOf(finding.severity), old ? "changed" : "active", finding);
        }
    }
}

void updateEpoch(ClusterState& state, const events::EventRecord& record) {
    const auto epoch = std::chrono::time_point_cast<ClusterState::WallTime::duration>(
        record.wallTime - record.instant.time_since_epoch());
    // Following the jitter between the two clocks would change the timestamps in every scrape.
    if (std::chrono::abs(epoch - state.epoch) > std::chrono::seconds(1)) {
        state.epoch = epoch;
    }
}

}  // namespace

void ClusterState::handle(const events::EventRecord& record, const LogHandler& log) {
    const bool wasUp = isUp();
    const events::SessionEvent* event = &record.event;
    const auto* round = std::get_if<poller::PollProgress>(std::get_if<poller::PollerEvent>(event));
    if (round != nullptr && round->done) {
        if (!lastRound && round->answered == 0) {
            log(Level::Warning, "Cannot reach the cluster: no seed has responded yet");
        }
        lastRound = {record.wallTime, round->elapsed};
        hasResponded = hasResponded || round->answered > 0;
    } else if (const auto* update = std::get_if<events::StatusUpdated>(event)) {
        updateEpoch(*this, record);
        updateStatus(*this, update->status, log);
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
    next.findingsStarted = findingsStarted;
    next.changes = changes;
    *this = std::move(next);
}

}  // namespace swimscope::service
