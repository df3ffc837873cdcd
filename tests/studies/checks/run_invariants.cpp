#include "tests/studies/checks/run_invariants.h"

#include <string>
#include <variant>

#include "engine/node/swim/limits.h"
#include "engine/node/swim/options.h"
#include "engine/node/wire/limits.h"

namespace swimscope::sim {

void QueuesWithinLimits::onSample(const GroundTruth&, HostId observer, const NodeSample& sample,
                                  Violations& violations) {
    if (sample.queued > swim::kMaxQueuedBroadcasts) {
        violations.add({name(), observer, sample.now,
                        std::to_string(sample.queued) + " broadcasts are queued, but only " +
                            std::to_string(swim::kMaxQueuedBroadcasts) + " are allowed"});
    }
}

void DeadlinesInFuture::onSample(const GroundTruth&, HostId observer, const NodeSample& sample,
                                 Violations& violations) {
    if (sample.expired && sample.deadline && *sample.deadline <= sample.now) {
        violations.add({name(), observer, sample.now,
                        "after expire() the deadline is " +
                            std::to_string((sample.now - *sample.deadline).count()) +
                            " ns in the past"});
    }
}

void PacketsWithinBufferSize::onMessage(const MessageView& message) {
    const std::size_t limit = m_options.optionsFor(message.from).udpBufferSize + wire::kCrcHeader;
    if (message.transport == Transport::Datagram && message.size > limit) {
        m_oversized.try_emplace(
            {message.from, message.to},
            Violation{name(), message.from, message.sent,
                      "a UDP packet has " + std::to_string(message.size) + " bytes, but only " +
                          std::to_string(limit) + " are allowed"});
    }
}

void PacketsWithinBufferSize::onFaultApplied(const GroundTruth&, base::Instant, const Fault& fault,
                                             Violations&) {
    const auto* send = std::get_if<SendText>(&fault);
    if (send != nullptr && !send->reliable) {
        m_uncheckedLinks.emplace(send->host, send->to);
    }
}

void PacketsWithinBufferSize::onRunEnded(const GroundTruth&, base::Instant,
                                         Violations& violations) {
    for (const auto& [link, violation] : m_oversized) {
        if (!m_uncheckedLinks.contains(link)) {
            violations.add(violation);
        }
    }
}

void ProbeRateWithinLimit::onEvent(const RowChange& change, Violations& violations) {
    const auto* answer = std::get_if<swim::ProbeAnswered>(&change.event);
    const bool isProbeAck = answer != nullptr && answer->kind != swim::ProbeKind::Application &&
                            answer->kind != swim::ProbeKind::Late;
    if (!isProbeAck && !std::holds_alternative<swim::ProbeFailed>(change.event)) {
        return;
    }
    auto& recent = m_recentProbes[{change.observer, change.truth.host(change.observer).generation}];
    const base::Duration interval = m_options.optionsFor(change.observer).probeInterval;
    while (!recent.empty() && change.now - recent.front() >= interval) {
        recent.pop_front();
    }
    recent.push_back(change.now);
    if (recent.size() > kMaxProbesPerInterval) {
        violations.add({name(), change.observer, change.now,
                        std::to_string(recent.size()) + " probes ended within one probe interval"});
    }
}

void NoFalseDeath::onEvent(const RowChange& change, Violations& violations) {
    const GroundTruth& truth = change.truth;
    if (truth.host(change.observer).affected) {
        return;
    }
    const auto healthy = [&truth](HostId id) {
        return id != kNoHost && truth.host(id).running && !truth.host(id).affected;
    };
    if (const auto* failed = std::get_if<swim::ProbeFailed>(&change.event);
        failed != nullptr && healthy(truth.find(failed->node))) {
        violations.add(
            {name(), change.observer, change.now,
             "the probe of " + failed->node + " failed although no fault affects either node"});
    }
    if (std::holds_alternative<swim::NodeDied>(change.event) && !truth.degraded &&
        healthy(change.subject)) {
        violations.add(
            {name(), change.observer, change.now,
             truth.host(change.subject).name + " was declared dead although it is healthy"});
    }
}

void BroadcastsDelivered::onFaultApplied(const GroundTruth& truth, base::Instant now,
                                         const Fault& fault, Violations&) {
    const auto* broadcast = std::get_if<BroadcastText>(&fault);
    if (broadcast == nullptr || truth.degraded ||
        swim::retransmitLimit(m_retransmitMult, truth.size()) < kMinRetransmitLimit) {
        return;
    }
    PendingBroadcast sent{broadcast->host, truth.host(broadcast->host).generation, now, {}};
    for (HostId id = 1; id <= truth.size(); ++id) {
        const ActualHostState& host = truth.host(id);
        if (id != broadcast->host && host.running && !host.affected) {
            sent.recipients[id] = host.generation;
        }
    }
    if (2 * (sent.recipients.size() + 1) >= truth.size()) {
        m_sent[broadcast->bytes] = std::move(sent);
    }
}

void BroadcastsDelivered::onEvent(const RowChange& change, Violations&) {
    const auto* message = std::get_if<swim::MessageReceived>(&change.event);
    if (message == nullptr) {
        return;
    }
    if (const auto found = m_sent.find(message->bytes); found != m_sent.end()) {
        found->second.recipients.erase(change.observer);
    }
}

void BroadcastsDelivered::onRunEnded(const GroundTruth& truth, base::Instant now,
                                     Violations& violations) {
    if (truth.degraded) {
        return;
    }
    for (const auto& [bytes, sent] : m_sent) {
        const ActualHostState& sender = truth.host(sent.from);
        if (now - sent.at < kBroadcastTimeout || !sender.running ||
            sender.generation != sent.generation) {
            continue;
        }
        for (const auto& [id, generation] : sent.recipients) {
            const ActualHostState& host = truth.host(id);
            if (host.running && host.generation == generation && !host.affected) {
                violations.add({name(), id, now,
                                host.name + " did not receive a broadcast from " + sender.name +
                                    " (" + std::to_string(bytes.size()) + " bytes)"});
            }
        }
    }
}

}  // namespace swimscope::sim
