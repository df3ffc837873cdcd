#pragma once

#include <cstdint>
#include <map>
#include <span>

#include "engine/node/swim/node_core.h"
#include "engine/node/swim/stream/exchange_manager.h"
#include "engine/node/swim/stream/join_sequence.h"

namespace swimscope::swim {

/// Runs join commands. Each join tries its seeds in turn and resolves host names as needed.
class JoinManager {
public:
    JoinManager(NodeCore& core, ExchangeManager& exchanges)
        : m_core(core), m_exchanges(exchanges) {}

    void start(CommandId id, Join command);
    void handleResolved(io::ResolveId id, std::span<const base::Endpoint> addresses,
                        const base::LocalizedText& reason);
    /// Called when a seed has returned its member list of `nodes` entries.
    void handleSuccess(std::uint64_t join, std::size_t nodes);
    void handleFailure(std::uint64_t join, base::Error reason);

private:
    struct ActiveJoin {
        CommandId command = 0;
        JoinSequence sequence;
        base::Instant startedAt{};
        bool allowsMerge = false;
    };

    void advance(std::uint64_t join);

    NodeCore& m_core;
    ExchangeManager& m_exchanges;
    std::map<std::uint64_t, ActiveJoin> m_active;
    /// Maps a lookup ID to the join that requested it.
    std::map<std::uint64_t, std::uint64_t> m_lookups;
    std::uint64_t m_lastJoinId = 0;
    std::uint64_t m_lastLookup = 0;
};

}  // namespace swimscope::swim
