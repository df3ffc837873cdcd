#include "engine/node/swim/probe/prober.h"

#include <utility>

#include "engine/node/swim/limits.h"
#include "engine/node/swim/reply_address.h"
#include "engine/node/wire/message_codec.h"

namespace swimscope::swim {

void Prober::start() {
    const base::Duration interval = m_core.options.probeInterval;
    if (interval > base::Duration{}) {
        m_tickAt = m_core.now + m_core.randomStagger(interval);
        m_core.timers.set({TimerKind::ProbeTick, 0}, m_tickAt);
    }
}

void Prober::tick() {
    m_tickAt += m_core.options.probeInterval;
    if (m_tickAt <= m_core.now) {
        // Skip ticks that were missed, such as while the process was suspended.
        m_tickAt = m_core.now + m_core.options.probeInterval;
    }
    m_core.timers.set({TimerKind::ProbeTick, 0}, m_tickAt);
    if (m_probe) {
        m_tickPending = true;
        return;
    }
    startProbe();
}

Slot Prober::pickTarget() {
    for (std::size_t attempts = 0; attempts < m_core.table.size(); ++attempts) {
        const Slot row = m_core.table.nextProbeTarget(m_core.random);
        if (row == MemberTable::kNone) {
            m_updater.reap();
            continue;
        }
        const State state = m_core.table.state(row);
        const bool isAliveOrSuspect = state == State::Alive || state == State::Suspect;
        if (row != m_core.self && isAliveOrSuspect && m_core.canContactRow(row)) {
            return row;
        }
    }
    return MemberTable::kNone;
}

void Prober::startProbe() {
    const Slot row = pickTarget();
    if (row == MemberTable::kNone) {
        return;
    }
    const MemberRef member = m_core.table.view(row);
    ++m_core.counters.probes;
    m_target = destinationAddress(*member.identity);
    m_probe.emplace(std::string(member.name()), member.incarnation, m_core.nextSeqNo(), m_core.now,
                    m_core.now + m_core.awareness.scaleTimeout(m_core.options.probeInterval));
    if (m_core.awareness.score() > 0) {
        ++m_core.counters.probesDegraded;
    }
    m_core.timers.set({TimerKind::ProbeDeadline, 0}, m_probe->deadline());
    if (!isSendable(m_target)) {
        probeIndirectly();
        return;
    }
    m_core.timers.set({TimerKind::ProbeTimeout, 0}, m_core.now + m_core.options.probeTimeout);
    const base::Bytes ping = encodePing(m_probe->seqNo(), member.name());
    if (member.state == State::Alive || !m_core.options.buddySystem) {
        m_gossip.sendWithPiggyback(m_target, ping);
        return;
    }
    // Attach the suspect message so that the target can refute immediately (buddy system).
    const base::Bytes suspect =
        wire::encoded(wire::Suspect{member.incarnation, member.name(), m_core.options.name});
    const base::BytesView messages[] = {ping, suspect};
    m_gossip.send(m_target, messages, /*crc=*/member.identity->versions().pMax >= 5);
}

void Prober::probeIndirectly() {
    if (!m_probe || m_probe->step() != Probe::Step::Direct) {
        return;
    }
    m_core.timers.cancel({TimerKind::ProbeTimeout, 0});
    m_probe->startIndirect();
    const Slot row = m_core.table.find(m_probe->targetName());
    if (row == MemberTable::kNone) {
        return;
    }
    const auto canRelay = [this, row](Slot other) {
        return other != row && m_core.isEligiblePeer(other);
    };
    const Identity& target = m_core.table.identity(row);
    for (const Slot slot :
         m_core.table.pickRandomRows(m_core.options.indirectChecks, m_core.random, canRelay)) {
        const Identity& helper = m_core.table.identity(slot);
        wire::IndirectPing request;
        request.seqNo = m_probe->seqNo();
        request.target = target.ipBytes();
        request.port = target.address().port;
        request.node = m_probe->targetName();
        request.nack = helper.versions().pMax >= 4;
        request.sourceAddr = m_core.options.advertise.ip.bytes();
        request.sourcePort = m_core.options.advertise.port;
        request.sourceNode = m_core.options.name;
        if (request.nack) {
            m_probe->expectNack();
        }
        m_gossip.sendWithPiggyback(destinationAddress(helper), wire::encoded(request));
    }
    if (target.versions().pMax >= 3 && isSendable(m_target)) {
        sendTcpPing();
    }
}

void Prober::handleProbeAck(base::BytesView payload) {
    ProbeAnswered event{
        m_probe->targetName(), ProbeKind::Direct, m_probe->roundTrip(m_core.now), {}};
    if (m_probe->step() == Probe::Step::Direct) {
        event.payload = base::toBytes(payload);
    } else {
        event.kind = ProbeKind::Indirect;
    }
    m_core.emit(std::move(event));
    m_core.applyHealthDelta(-1);
    finishProbe();
}

void Prober::finishProbe() {
    m_core.timers.cancel({TimerKind::ProbeTimeout, 0});
    m_core.timers.cancel({TimerKind::ProbeDeadline, 0});
    m_core.counters.probeTimes.add(m_core.now - m_probe->sentAt());
    if (m_probe->step() != Probe::Step::Direct) {
        awaitLateAck();
    }
    const auto stream = m_probe->stream();
    m_probe.reset();
    if (stream) {
        m_exchanges.close(*stream);
    }
    if (m_tickPending) {
        m_tickPending = false;
        startProbe();
    }
}

void Prober::awaitLateAck() {
    std::erase_if(m_overduePings,
                  [this](const auto& entry) { return m_core.now >= entry.second.expiresAt; });
    if (m_core.options.lateAckTime > base::Duration::zero()) {
        m_overduePings[m_probe->seqNo()] = {m_probe->targetName(), m_target, m_probe->sentAt(),
                                            m_core.now + m_core.options.lateAckTime};
    }
}

void Prober::handleLateAck(std::uint32_t seqNo, base::BytesView payload) {
    const auto found = m_overduePings.find(seqNo);
    // A relayed ack has the same sequence number, but another source.
    if (found == m_overduePings.end() || !m_core.source.isSameAddress(found->second.to)) {
        return;
    }
    const OverduePing& ping = found->second;
    if (m_core.now < ping.expiresAt) {
        m_core.emit(ProbeAnswered{ping.node, ProbeKind::Late, m_core.now - ping.sentAt,
                                  base::toBytes(payload)});
    }
    m_overduePings.erase(found);
}

void Prober::handleDeadline() {
    if (!m_probe) {
        return;
    }
    // The probe interval has ended. If the probe timeout is configured to be at least as long as
    // the interval, the indirect pings have not been sent yet, so send them now.
    probeIndirectly();
    const Probe probe = *m_probe;
    if (probe.hasStreamAck()) {
        m_core.emit(ProbeAnswered{probe.targetName(), ProbeKind::Stream, std::nullopt, {}});
        m_core.emit(UdpBlocked{probe.targetName()});
        m_core.applyHealthDelta(-1);
        finishProbe();
        return;
    }
    ++m_core.counters.probesFailed;
    m_core.emit(ProbeFailed{probe.targetName(), probe.nacksExpected(), probe.nacksReceived()});
    m_updater.handleSuspect(probe.incarnation(), probe.targetName(), m_core.options.name);
    m_core.applyHealthDelta(probe.healthPenalty());
    finishProbe();
}

void Prober::ping(CommandId id, const SendPing& command) {
    const auto to = m_core.resolveTarget(id, command.node, command.to);
    if (!to) {
        return;
    }
    const std::uint32_t seqNo = m_core.nextSeqNo();
    const std::string target = command.node.empty() ? to->toString() : command.node;
    m_appPings.insert_or_assign(seqNo, RequestedPing{id, target, *to, m_core.now});
    m_core.timers.set({TimerKind::AppPing, seqNo}, m_core.now + m_core.options.probeTimeout);
    m_gossip.sendWithPiggyback(*to, encodePing(seqNo, command.node));
}

base::Bytes Prober::encodePing(std::uint32_t seqNo, std::string_view node) const {
    wire::Ping ping;
    ping.seqNo = seqNo;
    ping.node = node;
    ping.sourceAddr = m_core.options.advertise.ip.bytes();
    ping.sourcePort = m_core.options.advertise.port;
    ping.sourceNode = m_core.options.name;
    return wire::encoded(ping);
}

void Prober::sendTcpPing() {
    const auto& disabled = m_core.options.disableTcpPingsFor;
    const base::Duration remaining = m_probe->deadline() - m_core.now;
    const bool isDisabled =
        m_core.options.disableTcpPings || (disabled && disabled(m_probe->targetName()));
    if (isDisabled || remaining <= base::Duration{}) {
        return;
    }
    m_probe->setStream(m_exchanges.ping(m_target, m_probe->seqNo(), m_probe->targetName(),
                                        encodePing(m_probe->seqNo(), m_probe->targetName()),
                                        remaining));
}

void Prober::handlePingTimeout(std::uint32_t seqNo) {
    const auto found = m_appPings.find(seqNo);
    if (found != m_appPings.end()) {
        const RequestedPing ping = std::move(found->second);
        m_appPings.erase(found);
        m_core.emitFailure(ping.command, {base::phrase("No response from {0}", ping.node),
                                          base::ErrorCode::Timeout});
    }
}

void Prober::relayPing(const wire::IndirectPing& request, const base::Endpoint& target,
                       const base::Endpoint& requester) {
    if (m_relays.size() >= kMaxRelays) {
        m_core.emitRejection(m_core.source,
                             base::phrase("indirect ping dropped: too many pending requests"));
        return;
    }
    const std::uint32_t seqNo = m_core.nextSeqNo();
    m_relays.insert_or_assign(seqNo, Relay{requester, request.seqNo, request.nack});
    m_core.timers.set({TimerKind::Relay, seqNo}, m_core.now + m_core.options.probeTimeout);
    m_gossip.sendWithPiggyback(target, encodePing(seqNo, request.node));
}

void Prober::handleRelayTimeout(std::uint32_t seqNo) {
    const auto found = m_relays.find(seqNo);
    if (found == m_relays.end()) {
        return;
    }
    const Relay relay = found->second;
    m_relays.erase(found);
    if (relay.nack) {
        m_gossip.sendWithPiggyback(relay.requester, wire::encoded(wire::Nack{relay.seqNo}));
    }
}

void Prober::handleAck(std::uint32_t seqNo, base::BytesView payload) {
    if (m_probe && m_probe->seqNo() == seqNo) {
        m_core.recordResponder();
        // In a later step, the source may be the member that relayed the ping.
        if (m_core.options.peerFilter && m_probe->step() == Probe::Step::Direct) {
            m_core.options.peerFilter->handleAck(m_core.source, m_target);
        }
        handleProbeAck(payload);
    }
    // The ack that has just ended a probe in its indirect step can be a late one too.
    handleLateAck(seqNo, payload);
    if (const auto found = m_appPings.find(seqNo); found != m_appPings.end()) {
        const RequestedPing ping = std::move(found->second);
        m_appPings.erase(found);
        m_core.timers.cancel({TimerKind::AppPing, seqNo});
        const base::Duration elapsed = m_core.now - ping.sentAt;
        m_core.emit(
            ProbeAnswered{ping.node, ProbeKind::Application, elapsed, base::toBytes(payload)});
        m_core.emitSuccess(ping.command, base::phrase("Ack from {0}", ping.node), elapsed);
        return;
    }
    if (const auto found = m_relays.find(seqNo); found != m_relays.end()) {
        const Relay relay = found->second;
        m_relays.erase(found);
        m_core.timers.cancel({TimerKind::Relay, seqNo});
        m_gossip.sendWithPiggyback(relay.requester,
                                   wire::encoded(wire::Ack{relay.seqNo, std::nullopt}));
    }
}

void Prober::handleNack(std::uint32_t seqNo) {
    if (m_probe && m_probe->seqNo() == seqNo) {
        m_probe->recordNack();
    }
}

void Prober::handleStreamAck(std::uint32_t seqNo) {
    if (m_probe && m_probe->seqNo() == seqNo) {
        m_probe->recordStreamAck();
    }
}

void Prober::handleSendFailure(const base::Endpoint& to, const io::NetworkError& error) {
    if (m_probe && m_probe->step() == Probe::Step::Direct && to == m_target) {
        probeIndirectly();
    }
    for (auto it = m_appPings.begin(); it != m_appPings.end();) {
        if (it->second.to == to) {
            m_core.timers.cancel({TimerKind::AppPing, it->first});
            m_core.emitFailure(
                it->second.command, {error.reason, base::ErrorCode::Unreachable},
                base::phrase("Cannot send a ping to {0}: {1}", it->second.node, error.reason));
            it = m_appPings.erase(it);
        } else {
            ++it;
        }
    }
}

}  // namespace swimscope::swim
