#include "engine/session/live/monitor/poll_schedule.h"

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
    command.anySubnet = command.anySubnet || m_settings.allowAnySubnet;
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

void PollSchedule::handleProgress(const poller::PollProgress& progress) {
    m_hasBacklog = !progress.done && progress.requested < progress.known;
    if (!progress.done) {
        return;
    }
    if (m_pace != Pace::FullRate) {
        m_pace = progress.interval > m_settings.pollInterval ? Pace::BackedOff : Pace::Normal;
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
