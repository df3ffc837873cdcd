#include "engine/poller/probe/reverse_probe_activity.h"

#include <algorithm>
#include <limits>
#include <utility>

#include "engine/poller/limits.h"

namespace swimscope::poller {

namespace {

/// Exceeds the longest common probe timeout (3 s in memberlist's WAN profile).
constexpr base::Duration kNackTimeout = std::chrono::seconds(5);
/// Retry interval while no pingable member is known.
constexpr base::Duration kEmptyRetryInterval = std::chrono::seconds(1);
constexpr const char* kReverseProbeToken = "swimscope-pulse-";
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
    m_pending.clear();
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
    const std::uint32_t seqNo = context().sender.nextSeqNo();
    PendingProbe pending;
    pending.name = helper->name();
    pending.address = helper->address();
    pending.token = kReverseProbeToken + std::to_string(seqNo);
    context().probeLimiter.recordRequest(now, helper->address());
    pending.requests = context().probeLimiter.requestCount(helper->address());
    const std::string token = pending.token;
    if (m_pending.add(seqNo, now + kNackTimeout, std::move(pending))) {
        ++context().indirectProbes;
        context().sender.sendIndirectPing(
            helper->address(), seqNo, context().options.localAddressFor(helper->address()), token);
    }
}

bool ReverseProbeActivity::handlePing(base::Instant now, const base::Endpoint& from,
                                      const wire::Ping& ping) {
    const std::string_view prefix = kReverseProbeToken;
    if (ping.node.substr(0, prefix.size()) != prefix) {
        return false;
    }
    std::uint32_t number = 0;
    for (const char digit : ping.node.substr(prefix.size())) {
        number = number * 10 + static_cast<std::uint32_t>(digit - '0');
    }
    PendingProbe* pending = m_pending.find(number);
    if (pending == nullptr || pending->token != ping.node || pending->pingedAt) {
        return true;
    }
    pending->pingedAt = now;
    ReverseProbeReceived& result = pending->result;
    result.node = pending->name;
    result.advertisedName = ping.sourceNode;
    result.advertisedAddress = {
        base::IpAddress::fromBytes(ping.sourceAddr).value_or(base::IpAddress{}).unmapped(),
        ping.sourcePort};
    result.source = from;
    result.seqNo = ping.seqNo;
    result.requestCount = pending->requests;
    // Another node may have taken the member's address. Old versions omit the source name.
    if (ping.sourceNode.empty() || ping.sourceNode == pending->name) {
        compareWithPreviousProbe(now, number, *pending);
    }
    return true;
}

/// Compares the sequence number of the member's ping with that of its previous ping to this host.
/// The increase gives the member's probe rate, and a decrease indicates a restart.
void ReverseProbeActivity::compareWithPreviousProbe(base::Instant now, std::uint32_t number,
                                                    PendingProbe& pending) {
    ReverseProbeReceived& result = pending.result;
    const auto found = m_last.find(pending.name);
    // Two processes with one name have unrelated sequence numbers.
    if (found != m_last.end() && found->second.address == pending.address) {
        const PreviousProbe& last = found->second;
        // Ignore a reordered ping. After a network outage, the ping for an older request may arrive
        // late.
        if (number - last.requestSeqNo > std::numeric_limits<std::uint32_t>::max() / 2) {
            return;
        }
        const bool counted = pending.requests >= last.requests;
        const bool hasDecreased = result.seqNo < last.seqNo;
        // A restarted node counts from zero, so its sequence number is its number of pings.
        const std::uint64_t all = hasDecreased ? result.seqNo : result.seqNo - last.seqNo;
        const bool isCounter = static_cast<double>(all) <=
                               kMaxPingRate * std::max(1.0, base::toSeconds(now - last.time));
        result.restarted = isCounter && hasDecreased;
        const bool isMonotonic = isCounter && !hasDecreased;
        if (isMonotonic && counted && now > last.time) {
            const std::uint64_t requested = pending.requests - last.requests;
            // The member's sequence number grows by one for each ping that the poller requested and
            // for each regular probe, so the difference is the number of regular probes. If the
            // number grew by less than the requests alone, the member must have restarted and
            // counted past its old value. The probe count is then unknown.
            if (all >= requested) {
                result.probeCount =
                    ProbeCount{static_cast<double>(all - requested), now - last.time};
            }
        }
    } else if (const KnownMembers& known = context().knownMembers;
               m_last.size() > 2 * known.all().size()) {
        std::erase_if(m_last, [&known](const auto& entry) { return !known.find(entry.first); });
    }
    m_last[pending.name] = {result.seqNo, pending.requests, now, number, pending.address};
}

bool ReverseProbeActivity::handleNack(base::Instant now, const base::Endpoint&,
                                      const wire::Nack& nack) {
    auto pending = m_pending.take(nack.seqNo);
    if (!pending) {
        return false;
    }
    if (pending->pingedAt) {
        // The poller leaves the member's ping unacked, so the member sends a nack one probe timeout
        // later. Both packets take the same path to this host, so the time between their arrivals
        // equals that timeout.
        pending->result.probeTimeout = now - *pending->pingedAt;
    }
    finish(*pending);
    return true;
}

void ReverseProbeActivity::finish(const PendingProbe& pending) {
    if (pending.pingedAt) {
        m_missedCount = 0;
        m_suppressWarning = true;
        context().emitEvent(pending.result);
        return;
    }
    ++m_missedCount;
    if (m_missedCount >= kMissesBeforeWarning && !m_suppressWarning && m_id) {
        m_suppressWarning = true;
        context().emitEvent(PollerResult{
            *m_id, /*final=*/false, /*ok=*/false,
            base::phrase("No inbound pings received at {0}. A firewall or NAT is blocking them.",
                         context().options.self->toString())});
    }
}

void ReverseProbeActivity::expire(base::Instant now) {
    while (const auto pending = m_pending.takeDue(now)) {
        finish(*pending);
    }
    if (m_id && now >= m_next) {
        sendNextProbe(now);
    }
}

std::optional<base::Instant> ReverseProbeActivity::deadline() const {
    const auto overdue = m_pending.deadline();
    if (!m_id) {
        return overdue;
    }
    return overdue ? std::min(*overdue, m_next) : m_next;
}

}  // namespace swimscope::poller
