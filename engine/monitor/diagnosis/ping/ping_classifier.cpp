#include "engine/monitor/diagnosis/ping/ping_classifier.h"

#include <algorithm>
#include <utility>

#include "engine/monitor/poller/limits.h"

namespace swimscope::diagnosis {

std::optional<PingResult> readPing(base::Instant now, const poller::PingCompleted& ping) {
    if (ping.viaTcp && !ping.isTcpSample) {
        return std::nullopt;
    }
    if (!ping.rtt) {
        return PingResult{ping.node, now, PingOutcome::Lost, {}, ping.viaTcp};
    }
    return PingResult{ping.node, now, ping.isLate ? PingOutcome::Late : PingOutcome::Acked,
                      ping.rtt, ping.viaTcp};
}

std::optional<PingResult> readPing(base::Instant now, const swim::ProbeAnswered& answer) {
    if (answer.rtt) {
        const bool isLate = answer.kind == swim::ProbeKind::Late;
        return PingResult{answer.node, now, isLate ? PingOutcome::Late : PingOutcome::Acked,
                          answer.rtt};
    }
    if (answer.kind == swim::ProbeKind::Indirect) {
        return PingResult{answer.node, now, PingOutcome::Indirect};
    }
    if (answer.kind == swim::ProbeKind::Stream) {
        return PingResult{answer.node, now, PingOutcome::Lost};
    }
    return std::nullopt;
}

std::optional<PingResult> readPing(base::Instant now, const swim::Event& event) {
    if (const auto* answer = std::get_if<swim::ProbeAnswered>(&event)) {
        return readPing(now, *answer);
    }
    if (const auto* failure = std::get_if<swim::ProbeFailed>(&event)) {
        return PingResult{failure->node, now, PingOutcome::Lost};
    }
    return std::nullopt;
}

void PingClassifier::add(PingResult report) {
    if (!report.rtt) {
        m_pending.push_back(std::move(report));
        return;
    }
    if (report.outcome == PingOutcome::Late) {
        const auto timeout = std::ranges::find_if(m_pending, [&report](const PingResult& pending) {
            return pending.node == report.node && report.at - pending.at <= *report.rtt;
        });
        if (timeout != m_pending.end()) {
            m_pending.erase(timeout);
        }
    }
    m_acks.push_back(std::move(report));
}

std::vector<PingResult> PingClassifier::takeResults(base::Instant now) {
    std::vector<PingResult> results;
    while (!m_pending.empty()) {
        const bool hasExpired = now - m_pending.front().at > poller::kLateAckTime;
        if (!hasExpired && m_pending.size() <= kMaxPending) {
            break;
        }
        results.push_back(std::move(m_pending.front()));
        m_pending.erase(m_pending.begin());
    }
    for (PingResult& ack : std::exchange(m_acks, {})) {
        results.push_back(std::move(ack));
    }
    return results;
}

std::optional<base::Instant> PingClassifier::pendingSince() const {
    return m_pending.empty() ? std::nullopt : std::optional(m_pending.front().at);
}

}  // namespace swimscope::diagnosis
