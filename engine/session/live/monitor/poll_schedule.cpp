#include "engine/session/live/monitor/poll_schedule.h"

#include <utility>

#include "engine/poller/limits.h"
#include "engine/session/limits.h"

namespace swimscope::session {

namespace {

bool needsAttention(const diagnosis::ClusterStatus& status) {
    return status.headline.severity != diagnosis::Severity::Info || status.undecidedUntil;
}

}  // namespace

void PollSchedule::start(const diagnosis::ClusterStatus& restored) {
    for (const diagnosis::MemberStatus& member : restored.members) {
        if (m_restoredSeeds.size() < kMaxRestoredSeeds &&
            member.verdict() != diagnosis::Verdict::Left && !member.address().ip.empty()) {
            m_restoredSeeds.push_back(member.address().toString());
        }
    }
    m_isStarted = m_settings.autoStart;
    restart();
}

poller::PollCluster PollSchedule::complete(poller::PollCluster command) const {
    if (command.seeds.empty()) {
        command.interval = m_settings.pollInterval;
        command.idleBackoff = m_settings.idleBackoff && m_pace != Pace::FullRate;
        for (const std::string& seed : m_settings.seeds) {
            // Strip the optional "NAME/" prefix.
            command.seeds.push_back(seed.substr(seed.find('/') + 1));
        }
        if (m_localNode) {
            command.seeds.push_back(m_localNode->toString());
        }
    }
    command.seeds.insert(command.seeds.end(), m_restoredSeeds.begin(), m_restoredSeeds.end());
    return command;
}

void PollSchedule::restart() {
    if (m_isStarted) {
        m_hasBacklog = false;
        m_pace = m_pace == Pace::BackedOff ? Pace::Normal : m_pace;
        m_poller.submitInternal(complete({}));
    }
}

void PollSchedule::requestPoll() {
    if (!m_hasBacklog) {
        restart();
    }
}

void PollSchedule::cancelBackoff() {
    if (m_pace == Pace::BackedOff) {
        restart();
    }
}

void PollSchedule::handleProgress(const poller::PollProgress& progress, std::size_t memberCount) {
    m_hasBacklog = !progress.done && progress.requested < progress.known;
    if (!progress.done) {
        return;
    }
    if (m_pace != Pace::FullRate) {
        m_pace = progress.interval > m_settings.pollInterval ? Pace::BackedOff : Pace::Normal;
    }
    if (std::exchange(m_skippedCount, progress.skipped) != progress.skipped &&
        progress.skipped > 0) {
        // The poller tracks at most kMaxHosts hosts. In a larger cluster the count is a lower
        // bound, so append "+".
        m_outbox.notify(
            events::SessionNotice::Severity::Warning,
            base::phrase(
                "Skipped {0} nodes outside the seeds' subnets, because a member list can "
                "contain arbitrary addresses. To poll them, run \"poll --any-subnet\" in "
                "the console or \"swimscope-node status --any-subnet\".",
                std::to_string(progress.skipped) + (memberCount > poller::kMaxHosts ? "+" : "")));
    }
}

void PollSchedule::tick(const diagnosis::ClusterStatus& status) {
    const bool attention = needsAttention(status);
    if (m_pace == (attention ? Pace::BackedOff : Pace::FullRate)) {
        m_pace = attention ? Pace::FullRate : Pace::Normal;
        restart();
    }
}

bool PollSchedule::isIdle(const diagnosis::ClusterStatus& status) const {
    return m_pace == Pace::BackedOff && !needsAttention(status);
}

}  // namespace swimscope::session
