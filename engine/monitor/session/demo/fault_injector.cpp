#include "engine/monitor/session/demo/fault_injector.h"

#include <algorithm>

#include "engine/monitor/session/limits.h"

namespace swimscope::session {

void FaultInjector::resume(base::Instant now) {
    m_isFrozen = false;
    for (const auto& [id, stream] : m_backlog) {
        m_machine.streamAccepted(now, id, stream.from);
        if (!stream.bytes.empty()) {
            m_machine.streamData(now, id, stream.bytes);
        }
        if (stream.hasEnded) {
            m_machine.streamEnded(now, id);
        }
    }
    m_backlog.clear();
}

void FaultInjector::datagram(base::Instant now, const base::Endpoint& from, base::BytesView bytes) {
    if (m_sources.linkTo(from).isCut) {
        return;
    }
    m_sources.onReceived(from, bytes);
    if (!m_isFrozen) {
        m_machine.datagram(now, from, bytes);
    }
}

void FaultInjector::datagramFailed(base::Instant now, const base::Endpoint& to,
                                   const io::NetworkError& error) {
    if (!m_isFrozen) {
        m_machine.datagramFailed(now, to, error);
    }
}

void FaultInjector::streamOpened(base::Instant now, io::ExchangeId id) {
    if (!m_isFrozen) {
        m_machine.streamOpened(now, id);
    }
}

void FaultInjector::streamAccepted(base::Instant now, io::ExchangeId id,
                                   const base::Endpoint& from) {
    if (!m_isFrozen) {
        m_machine.streamAccepted(now, id, from);
        return;
    }
    if (m_backlog.size() == kMaxFrozenStreams) {
        closeWaitingStream(m_backlog.begin()->first);
    }
    m_backlog.emplace(id, WaitingStream{from});
}

void FaultInjector::streamData(base::Instant now, io::ExchangeId id, base::BytesView bytes) {
    if (!m_isFrozen) {
        m_machine.streamData(now, id, bytes);
    } else if (const auto waiting = m_backlog.find(id); waiting != m_backlog.end()) {
        base::Bytes& stored = waiting->second.bytes;
        stored.insert(stored.end(), bytes.begin(), bytes.end());
        if (stored.size() > kMaxFrozenStreamBytes) {
            closeWaitingStream(id);
        }
    }
}

void FaultInjector::streamPaused(base::Instant now, io::ExchangeId id) {
    if (!m_isFrozen) {
        m_machine.streamPaused(now, id);
    }
}

void FaultInjector::streamEnded(base::Instant now, io::ExchangeId id) {
    if (!m_isFrozen) {
        m_machine.streamEnded(now, id);
    } else if (const auto waiting = m_backlog.find(id); waiting != m_backlog.end()) {
        waiting->second.hasEnded = true;
    }
}

void FaultInjector::streamFailed(base::Instant now, io::ExchangeId id,
                                 const io::NetworkError& error) {
    if (m_isFrozen) {
        m_backlog.erase(id);
    } else {
        m_machine.streamFailed(now, id, error);
    }
}

void FaultInjector::resolved(base::Instant now, io::ResolveId id,
                             std::span<const base::Endpoint> addresses,
                             const base::LocalizedText& reason) {
    if (!m_isFrozen) {
        m_machine.resolved(now, id, addresses, reason);
    }
}

void FaultInjector::expire(base::Instant now) {
    while (!m_delayed.empty() && m_delayed.begin()->first <= now) {
        m_actions.emplace_back(std::move(m_delayed.begin()->second));
        m_delayed.erase(m_delayed.begin());
    }
    if (!m_isFrozen) {
        m_machine.expire(now);
    }
}

std::optional<base::Instant> FaultInjector::deadline() const {
    const std::optional<base::Instant> timer = m_isFrozen ? std::nullopt : m_machine.deadline();
    if (m_delayed.empty()) {
        return timer;
    }
    return std::min(m_delayed.begin()->first, timer.value_or(base::Instant::max()));
}

void FaultInjector::takeActions(std::vector<io::Action>& out) {
    // A failed connection can cause further actions, such as a connection to the next seed.
    for (m_machine.takeActions(out); !out.empty(); m_machine.takeActions(out)) {
        for (io::Action& action : out) {
            route(m_sources.now(), std::move(action));
        }
    }
    out.swap(m_actions);
    for (const io::Action& action : out) {
        if (const auto* packet = std::get_if<io::SendDatagram>(&action)) {
            m_sources.onSent(packet->to, packet->bytes);
        }
    }
}

void FaultInjector::route(base::Instant now, io::Action action) {
    const auto* open = std::get_if<io::OpenStream>(&action);
    if (auto* packet = std::get_if<io::SendDatagram>(&action)) {
        routeDatagram(now, std::move(*packet));
    } else if (open != nullptr && m_sources.linkTo(open->to).isCut) {
        // The driver ignores the remaining actions of a stream that it has not opened.
        m_machine.streamFailed(now, open->id, {io::Failure::Unreachable, {}});
    } else {
        m_actions.push_back(std::move(action));
    }
}

void FaultInjector::routeDatagram(base::Instant now, io::SendDatagram packet) {
    const LinkConditions link = m_sources.linkTo(packet.to);
    const bool isLost = m_random.nextDouble() < link.loss;
    if (link.isCut || isLost) {
        return;
    }
    if (link.delay == base::Duration::zero()) {
        m_actions.emplace_back(std::move(packet));
    } else if (m_delayed.size() < kMaxDelayedPackets) {
        m_delayed.emplace(now + link.delay, std::move(packet));
    }
}

void FaultInjector::closeWaitingStream(io::ExchangeId id) {
    m_backlog.erase(id);
    m_actions.emplace_back(io::CloseStream{id});
}

}  // namespace swimscope::session
