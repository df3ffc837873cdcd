#include "engine/watch/pulse.h"

#include <algorithm>
#include <limits>
#include <utility>

#include "engine/watch/limits.h"

namespace swimscope::watch {

namespace {

/// Longer than the longest probe timeout that is usual: 3 s, of memberlist's WAN profile.
constexpr base::Duration kNackWait = std::chrono::seconds(5);
/// Between two looks whether anybody is known by now.
constexpr base::Duration kLookAgain = std::chrono::seconds(1);
constexpr const char* kPulseToken = "swimscope-pulse-";
/// So many requests without a ping, from the first on, are worth a sentence.
constexpr std::size_t kUnheard = 3;

}  // namespace

bool PulseActivity::command(base::Instant now, CommandId id, const Command& command) {
    const auto* ask = std::get_if<TakePulses>(&command);
    if (ask == nullptr) {
        return false;
    }
    if (!context().options.self) {
        context().settle(
            id, /*ok=*/false,
            base::sentence(
                "no member can ping us: say at which address and port we can be reached"));
        return true;
    }
    if (m_id) {
        stop(now);
    }
    if (ask->every < base::Duration::zero()) {
        context().settle(id, /*ok=*/true, base::sentence("stopped"));
        return true;
    }
    m_id = id;
    m_every = std::max<base::Duration>(ask->every, std::chrono::seconds(1));
    m_next = now;
    m_unheard = 0;
    m_complained = false;
    expire(now);
    return true;
}

void PulseActivity::stop(base::Instant) {
    if (m_id) {
        context().settle(*m_id, /*ok=*/true, base::sentence("stopped"));
    }
    m_id.reset();
    m_asked.clear();
}

void PulseActivity::askNext(base::Instant now) {
    const KnownMember* helper = context().contacts.pingableAfter(m_lastAsked);
    if (helper == nullptr) {
        m_next = now + kLookAgain;
        return;
    }
    m_next = context().budget.readyAt(now, helper->address());
    if (m_next > now) {
        return;
    }
    m_lastAsked = helper->name();
    const auto living = static_cast<base::Duration::rep>(context().contacts.living());
    m_next = now + m_every / living;
    const std::uint32_t seqNo = context().sender.nextSeqNo();
    Asked asked;
    asked.name = helper->name();
    asked.token = kPulseToken + std::to_string(seqNo);
    context().budget.spend(now, helper->address());
    asked.requests = context().budget.askedOf(helper->address());
    const std::string token = asked.token;
    if (m_asked.add(seqNo, now + kNackWait, std::move(asked))) {
        ++context().borrowed;
        context().sender.borrowedPing(helper->address(), seqNo,
                                      context().options.selfFor(helper->address()), token);
    }
}

bool PulseActivity::ping(base::Instant now, const base::Endpoint& from, const wire::Ping& ping) {
    const std::string_view prefix = kPulseToken;
    if (ping.node.substr(0, prefix.size()) != prefix) {
        return false;
    }
    std::uint32_t number = 0;
    for (const char digit : ping.node.substr(prefix.size())) {
        number = number * 10 + static_cast<std::uint32_t>(digit - '0');
    }
    Asked* asked = m_asked.find(number);
    if (asked == nullptr || asked->token != ping.node || asked->pingedAt) {
        return true;
    }
    asked->pingedAt = now;
    PulseTaken& pulse = asked->pulse;
    pulse.node = asked->name;
    pulse.claimedName = ping.sourceNode;
    pulse.claimedAddress = {
        base::IpAddress::fromBytes(ping.sourceAddr).value_or(base::IpAddress{}).unmapped(),
        ping.sourcePort};
    pulse.source = from;
    pulse.seqNo = ping.seqNo;
    compare(now, number, *asked);
    return true;
}

/// With the pulse before.
void PulseActivity::compare(base::Instant now, std::uint32_t number, Asked& asked) {
    PulseTaken& pulse = asked.pulse;
    const auto found = m_last.find(asked.name);
    if (found != m_last.end()) {
        const Last& last = found->second;
        // After a gap in the network the ping for an older request may come behind that for a
        // newer.
        if (number - last.number > std::numeric_limits<std::uint32_t>::max() / 2) {
            return;
        }
        const bool counted = asked.requests >= last.requests;
        pulse.restarted = pulse.seqNo < last.seqNo;
        if (!pulse.restarted && counted && now > last.at) {
            const std::uint64_t all = pulse.seqNo - last.seqNo;
            const std::uint64_t forUs = asked.requests - last.requests;
            // With fewer pings than we asked for, it was started anew and has overtaken its number.
            if (all >= forUs) {
                pulse.probed = ProbeCount{static_cast<double>(all - forUs), now - last.at};
            }
        }
    } else if (m_last.size() >= kMaxHosts) {
        m_last.clear();
    }
    m_last[asked.name] = {pulse.seqNo, asked.requests, now, number};
}

bool PulseActivity::nack(base::Instant now, const base::Endpoint&, const wire::Nack& nack) {
    auto asked = m_asked.take(nack.seqNo);
    if (!asked) {
        return false;
    }
    if (asked->pingedAt) {
        // The ping and the nack took the same way to us.
        asked->pulse.probeTimeout = now - *asked->pingedAt;
    }
    finish(*asked);
    return true;
}

void PulseActivity::finish(const Asked& asked) {
    if (asked.pingedAt) {
        m_unheard = 0;
        m_complained = true;
        context().tell(asked.pulse);
        return;
    }
    ++m_unheard;
    if (m_unheard >= kUnheard && !m_complained && m_id) {
        m_complained = true;
        context().tell(
            Outcome{*m_id, /*final=*/false, /*ok=*/false,
                    base::sentence("no member's ping arrives at {0}: a firewall or address "
                                   "translation is in between",
                                   context().options.self->toString())});
    }
}

void PulseActivity::expire(base::Instant now) {
    while (const auto asked = m_asked.takeDue(now)) {
        finish(*asked);
    }
    if (m_id && now >= m_next) {
        askNext(now);
    }
}

std::optional<base::Instant> PulseActivity::deadline() const {
    const auto overdue = m_asked.deadline();
    if (!m_id) {
        return overdue;
    }
    return overdue ? std::min(*overdue, m_next) : m_next;
}

}  // namespace swimscope::watch
