#include "engine/monitor/poller/probe/reverse_probe_activity.h"

#include <algorithm>
#include <limits>
#include <utility>

#include "engine/monitor/poller/limits.h"
#include "engine/monitor/poller/probe/reverse_probe_name.h"

namespace swimscope::poller {

namespace {

/// Exceeds the longest common probe timeout (3 s in memberlist's WAN profile).
constexpr base::Duration kNackTimeout = std::chrono::seconds(5);
/// Retry interval while no pingable member is known.
constexpr base::Duration kEmptyRetryInterval = std::chrono::seconds(1);
/// A warning that inbound pings are blocked is emitted if no ping arrives for the first
/// kMissesBeforeWarning requests that ask members to ping this host.
constexpr std::size_t kMissesBeforeWarning = 3;
/// Maximum plausible growth of a sequence number per second. A node that exceeds it does not use a
/// counter (its numbers may be random), so no restart or probe rate is inferred.
constexpr double kMaxPingRate = 1000;

}  // namespace

bool ReverseProbeActivity::handleCommand(base::Instant now, PollerCommandId id,
                                         const PollerCommand& command) {
    const auto* request = std::get_if<RunReverseProbes>(&command);
    if (request == nullptr) {
        return false;
    }
    if (!context().options.self) {
        context().completeCommand(id, /*ok=*/false,
                                  base::phrase("Cannot run reverse probes: set an advertise "
                                               "address and port that nodes can reach"));
        return true;
    }
    if (m_id) {
        stop(now);
    }
    if (request->interval < base::Duration::zero()) {
        context().completeCommand(id, /*ok=*/true, base::phrase("Reverse probes stopped"));
        return true;
    }
    m_id = id;
    m_interval = std::max<base::Duration>(request->interval, std::chrono::seconds(1));
    m_spacing = request->spacing;
    m_measuresTimeout = request->measuresTimeout;
    m_sentCount = 0;
    m_next = now;
    m_missedCount = 0;
    m_suppressWarning = false;
    expire(now);
    return true;
}

void ReverseProbeActivity::stop(base::Instant) {
    if (m_id) {
        context().completeCommand(*m_id, /*ok=*/true, base::phrase("Reverse probes stopped"));
    }
    m_id.reset();
    m_probes.cancel();
}

void ReverseProbeActivity::sendNextProbe(base::Instant now) {
    const KnownMember* helper = context().knownMembers.nextPingable(m_lastTarget);
    if (helper == nullptr) {
        m_next = now + kEmptyRetryInterval;
        return;
    }
    m_next = context().probeLimiter.readyAt(now, helper->address());
    if (m_next > now) {
        return;
    }
    m_lastTarget = helper->name();
    const auto liveCount = static_cast<base::Duration::rep>(context().knownMembers.liveCount());
    ++m_sentCount;
    const base::Duration minSpacing =
        m_sentCount < kReverseProbeBurst ? base::Duration{} : m_spacing;
    m_next = now + std::max(m_interval / liveCount, minSpacing);
    if (m_probes.size() < kMaxPendingAcks && context().canRequestReversePing(helper->address())) {
        m_probes.add(probe(m_lastTarget, helper->address()));
    }
}

io::Task<> ReverseProbeActivity::probe(std::string name, base::Endpoint address) {
    const base::Instant end = context().now() + kNackTimeout;
    context().probeLimiter.recordRequest(context().now(), address);
    ReverseProbeReceived result;
    result.node = name;
    result.requestCount = context().probeLimiter.requestCount(address);
    Inbox inbox(context().waiters);
    const std::uint32_t seqNo = context().requestReversePing(inbox, address, kReverseProbeToken);
    inbox.expect(NackKey{seqNo});

    const Input first = co_await inbox.receive(end);
    if (first.kind != Input::Ping) {
        recordMiss();
        co_return;
    }
    const wire::Ping& ping = *first.ping;
    result.advertisedName = ping.sourceNode;
    result.advertisedAddress = {
        base::IpAddress::fromBytes(ping.sourceAddr).value_or(base::IpAddress{}).unmapped(),
        ping.sourcePort};
    result.source = first.from;
    result.seqNo = ping.seqNo;
    // Another node may have taken the member's address. Old versions omit the source name.
    if (ping.sourceNode.empty() || ping.sourceNode == name) {
        compareWithPreviousProbe({ping.seqNo, result.requestCount, context().now(), seqNo, address},
                                 result);
    }

    // The ping is not acked, so the member sends a nack one probe timeout later. Both packets take
    // the same path, so the time between their arrivals equals that timeout.
    if (m_measuresTimeout) {
        const Input second = co_await inbox.receive(end);
        if (second.kind == Input::Nack) {
            result.probeTimeout = second.elapsed - first.elapsed;
        }
    }
    m_suppressWarning = true;
    context().emitEvent(std::move(result));
}

/// Compares the sequence number of the member's ping with that of its previous ping to this host.
/// The increase gives the member's probe rate, and a decrease indicates a restart.
void ReverseProbeActivity::compareWithPreviousProbe(const Sample& current,
                                                    ReverseProbeReceived& result) {
    const auto found = m_last.find(result.node);
    // Two processes with one name have unrelated sequence numbers.
    if (found == m_last.end() || found->second.address != current.address) {
        const KnownMembers& known = context().knownMembers;
        if (m_last.size() > 2 * known.all().size()) {
            std::erase_if(m_last, [&known](const auto& entry) { return !known.find(entry.first); });
        }
        m_last[result.node] = current;
        return;
    }
    const Sample last = found->second;
    // Ignore a reordered ping. After a network outage, the ping for an older request may arrive
    // late.
    if (current.requestSeqNo - last.requestSeqNo > std::numeric_limits<std::uint32_t>::max() / 2) {
        return;
    }
    found->second = current;

    const base::Duration period = current.time - last.time;
    const bool hasDecreased = current.seqNo < last.seqNo;
    // A restarted node counts from zero, so its sequence number is its number of pings.
    const std::uint64_t pings = hasDecreased ? current.seqNo : current.seqNo - last.seqNo;
    if (static_cast<double>(pings) > kMaxPingRate * std::max(1.0, base::toSeconds(period))) {
        return;
    }
    result.restarted = hasDecreased;
    if (hasDecreased || current.requests < last.requests || period <= base::Duration{}) {
        return;
    }
    // The pings that the poller did not request are regular probes. With fewer pings than requests,
    // the member has restarted and counted past its old number, so the count is unknown.
    const std::uint64_t requested = current.requests - last.requests;
    if (pings >= requested) {
        result.probeCount = ProbeCount{static_cast<double>(pings - requested), period};
    }
}

void ReverseProbeActivity::recordMiss() {
    ++m_missedCount;
    if (m_missedCount >= kMissesBeforeWarning && !m_suppressWarning) {
        m_suppressWarning = true;
        context().emitEvent(PollerResult{
            *m_id, /*final=*/false, /*ok=*/false,
            base::phrase("No inbound pings received at {0}. A firewall or NAT is blocking them.",
                         context().options.self->toString())});
    }
}

void ReverseProbeActivity::expire(base::Instant now) {
    if (m_id && now >= m_next) {
        sendNextProbe(now);
    }
}

std::optional<base::Instant> ReverseProbeActivity::deadline() const {
    return m_id ? std::optional(m_next) : std::nullopt;
}

}  // namespace swimscope::poller
