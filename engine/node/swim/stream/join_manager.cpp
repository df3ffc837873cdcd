#include "engine/node/swim/stream/join_manager.h"

#include <utility>

#include "engine/common/io/contact_policy.h"

namespace swimscope::swim {

void JoinManager::start(CommandId id, Join command) {
    if (m_core.hasLeft) {
        m_core.emitFailure(
            id, {base::phrase("the local node has left"), base::ErrorCode::HasLeft},
            base::phrase("Cannot join: the local node has left and must be restarted first"));
        return;
    }
    const std::uint64_t join = ++m_lastJoinId;
    JoinSequence sequence(std::move(command.seeds), m_core.options.bindPort,
                          m_core.options.advertise, m_core.options.requireNodeNames);
    m_active.emplace(join, ActiveJoin{id, std::move(sequence), m_core.now, command.allowsMerge});
    advance(join);
}

void JoinManager::handleResolved(io::ResolveId id, std::span<const base::Endpoint> addresses,
                                 const base::LocalizedText& reason) {
    const auto found = m_lookups.find(id.value);
    if (found == m_lookups.end()) {
        return;
    }
    const std::uint64_t join = found->second;
    m_lookups.erase(found);
    if (m_core.options.contacts) {
        for (const base::Endpoint& address : addresses) {
            m_core.options.contacts->addSeed(address);
        }
    }
    if (const auto joining = m_active.find(join); joining != m_active.end()) {
        joining->second.sequence.lookupFinished(addresses, reason);
        advance(join);
    }
}

void JoinManager::handleSuccess(std::uint64_t join, std::size_t nodes) {
    if (const auto found = m_active.find(join); found != m_active.end()) {
        found->second.sequence.dialSucceeded(nodes);
        advance(join);
    }
}

void JoinManager::handleFailure(std::uint64_t join, base::Error reason) {
    if (const auto found = m_active.find(join); found != m_active.end()) {
        found->second.sequence.dialFailed(std::move(reason));
        advance(join);
    }
}

void JoinManager::advance(std::uint64_t join) {
    const auto found = m_active.find(join);
    if (found == m_active.end()) {
        return;
    }
    const JoinSequence::Step step = found->second.sequence.next();
    if (const auto* dial = std::get_if<JoinSequence::Dial>(&step)) {
        m_exchanges.pushPull(dial->to, join, dial->node, found->second.allowsMerge);
        return;
    }
    if (const auto* lookup = std::get_if<JoinSequence::Lookup>(&step)) {
        const std::uint64_t lookupId = ++m_lastLookup;
        m_lookups.emplace(lookupId, join);
        m_core.actions.emplace_back(
            io::Resolve{io::ResolveId{lookupId}, lookup->host, lookup->port});
        return;
    }
    const ActiveJoin finished = std::move(found->second);
    m_active.erase(found);
    const JoinSequence& sequence = finished.sequence;
    const base::Duration elapsed = m_core.now - finished.startedAt;
    if (sequence.ok()) {
        m_core.emitSuccess(finished.command, sequence.summary(), elapsed);
    } else {
        m_core.emitFailure(finished.command, sequence.cause(), sequence.summary(), elapsed);
    }
}

}  // namespace swimscope::swim
