#include "engine/session/live/join/seed_joiner.h"

#include <algorithm>
#include <utility>

#include "engine/session/limits.h"
#include "engine/session/live/join/seed_cluster_check.h"

namespace swimscope::session {

using events::SessionNotice;

void SeedJoiner::start(base::Instant now, const std::vector<std::string>& peers, bool allowsMerge) {
    m_allowsMerge = allowsMerge;
    m_targets = m_seeds;
    for (const std::string& peer : peers) {
        if (!std::ranges::includes(seedAddresses(m_targets), seedAddresses({peer}))) {
            m_targets.push_back(peer);
        }
    }
    m_backoff = kSeedBackoffMin;
    if (isActive()) {
        contact(now);
    }
}

void SeedJoiner::watch(base::Instant from) {
    if (!m_nextAttempt) {
        m_nextAttempt = from;
        m_backoff = kSeedBackoffMin;
    }
}

void SeedJoiner::finish() {
    stop();
    m_failure = m_lastNotice = {};
    m_refusal.reset();
}

void SeedJoiner::stop() {
    m_targets.clear();
    m_awaitsPoll = false;
    m_nextAttempt.reset();
}

void SeedJoiner::expire(base::Instant now) {
    if (!m_nextAttempt || now < *m_nextAttempt) {
        return;
    }
    if (isActive() && !m_awaitsPoll) {
        contact(now);
    } else {
        finishPolling(now);
    }
}

void SeedJoiner::finishPolling(base::Instant now) {
    const bool wasContacting = std::exchange(m_awaitsPoll, false);
    const auto choice = wasContacting ? selectSeed(now) : std::nullopt;
    if (!choice) {
        m_actions.emplace_back(PollNow{});
        scheduleRetry(now, base::phrase("No seed has returned a member list"));
    } else if (m_hadMatch) {
        join({choice->seed});
    } else {
        // The network may have returned during the wait, after the better seeds were polled.
        contact(now);
    }
}

std::optional<ClusterFilter::SeedChoice> SeedJoiner::selectSeed(base::Instant now) const {
    return m_filter.selectSeed(m_targets, std::max(now - kSeedCheckValidity, m_failedAt));
}

void SeedJoiner::contact(base::Instant now) {
    if (m_allowsMerge) {
        join(m_targets);
        return;
    }
    m_awaitsPoll = true;
    m_hadMatch = selectSeed(now).has_value();
    m_nextAttempt = now + kPreJoinPollTimeout;
    handlePoll(now);
    if (m_awaitsPoll || hasFailed()) {
        for (const std::string& target : m_targets) {
            // Strip the optional "NAME/" prefix.
            m_actions.emplace_back(
                poller::PollerCommand(poller::FetchMembers{target.substr(target.find('/') + 1)}));
        }
    }
}

void SeedJoiner::handlePoll(base::Instant now) {
    if (!m_awaitsPoll) {
        return;
    }
    if (const auto choice = selectSeed(now); choice && choice->isFinal) {
        join({choice->seed});
    }
}

void SeedJoiner::join(std::vector<std::string> targets) {
    m_awaitsPoll = false;
    m_nextAttempt.reset();
    m_hasDialedSelf = false;
    m_actions.emplace_back(NodeCommand{swim::Join{std::move(targets), m_allowsMerge}, kSeedJoinId});
}

void SeedJoiner::handleResult(const JoinContext& context, const swim::CommandResult& result,
                              bool hasOnlyColocatedPeers) {
    if (!result.final || !isActive()) {
        return;
    }
    if (result.ok && hasOnlyColocatedPeers) {
        // The connection state reports this condition, so it needs no notice or diagnosis.
        clearRefusal();
        backOff(context.now);
        return;
    }
    const auto alive = context.node.countByState()[static_cast<std::size_t>(swim::State::Alive)];
    if (result.ok && (!m_hasDialedSelf || alive > 1)) {
        finish();
        m_actions.emplace_back(SessionNotice{SessionNotice::Severity::Info, result.text});
        return;
    }
    m_failedAt = context.now;
    if (result.ok) {
        scheduleRetry(context.now,
                      base::phrase("Cannot join any seed: {0}",
                                   base::phrase("the address belongs to the local node")));
    } else {
        scheduleRetry(context.now, result.text.phrase());
    }
}

void SeedJoiner::backOff(base::Instant now) {
    m_nextAttempt = now + m_backoff;
    m_backoff = std::min(2 * m_backoff, kSeedBackoffMax);
}

void SeedJoiner::scheduleRetry(base::Instant now, base::LocalizedText failure) {
    m_failure = std::move(failure);
    backOff(now);
    diagnose();
}

void SeedJoiner::diagnose() {
    if (m_pendingChecks > 0) {
        return;
    }
    m_diagnoses.clear();
    m_pendingChecks = std::min(m_seeds.size(), kMaxSeedsChecked);
    for (std::size_t i = 0; i < m_pendingChecks; ++i) {
        m_actions.emplace_back(poller::PollerCommand(poller::CheckEndpoint{m_seeds[i], {}}));
    }
}

bool SeedJoiner::addDiagnosis(diagnosis::EndpointDiagnosis diagnosis) {
    if (m_pendingChecks == 0) {
        return false;
    }
    m_diagnoses.push_back(std::move(diagnosis));
    return --m_pendingChecks == 0;
}

bool SeedJoiner::switchKey(const swim::Node& node) {
    // A diagnosis gives the index of the key in the poller's keyring, which equals the node's.
    const auto& keys = node.security().keyring.keys();
    for (const diagnosis::EndpointDiagnosis& diagnosis : m_diagnoses) {
        if (diagnosis.key && *diagnosis.key < keys.size()) {
            m_actions.emplace_back(NodeCommand{swim::KeyUse{keys[*diagnosis.key]}});
            m_actions.emplace_back(SessionNotice{
                SessionNotice::Severity::Warning,
                base::phrase("{0} Swimscope has switched to that key.", diagnosis.text)});
            return true;
        }
    }
    return false;
}

bool SeedJoiner::hasHealthySeed() const {
    return std::ranges::any_of(m_diagnoses, &diagnosis::EndpointDiagnosis::isHealthy);
}

void SeedJoiner::reportFailure() {
    const auto barrier = std::ranges::find_if(m_diagnoses, diagnosis::preventsJoin);
    if (barrier == m_diagnoses.end()) {
        m_refusal = std::nullopt;
    } else {
        m_refusal = base::phrase("{0} {1}", barrier->text, barrier->advice);
    }
    const diagnosis::EndpointDiagnosis& worst = diagnosis::worstDiagnosis(m_diagnoses);
    base::LocalizedText text;
    if (worst.isHealthy()) {
        text = base::phrase("{0}. Retrying.", m_failure.phrase());
    } else {
        text = base::phrase("Join failed and will be retried. {0} {1}", worst.text, worst.advice);
    }
    if (m_lastNotice == text) {
        return;
    }
    m_lastNotice = text;
    if (!worst.isHealthy()) {
        m_actions.emplace_back(events::EndpointDiagnosed{0, worst});
    }
    m_actions.emplace_back(SessionNotice{SessionNotice::Severity::Warning, text});
}

}  // namespace swimscope::session
