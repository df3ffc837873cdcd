#pragma once

#include <cstddef>
#include <optional>
#include <span>
#include <vector>

#include "engine/swim/node_core.h"
#include "engine/swim/stream/exchange_manager.h"

namespace swimscope::swim {

/// Starts periodic push/pull exchanges with a random peer, to repair state that gossip missed
/// (protocol.md 5.10).
class PushPullScheduler {
public:
    PushPullScheduler(NodeCore& core, ExchangeManager& exchanges)
        : m_core(core), m_exchanges(exchanges) {}

    /// Schedules the first exchange for one full interval after a random stagger.
    void start();
    void scheduleNext();
    /// Starts the periodic exchange, unless the previous one is still running.
    void runPeriodic();
    /// Starts up to `count` extra exchanges immediately, with `preferred` addresses or, if there
    /// are none, with random peers.
    void syncNow(std::size_t count, std::span<const base::Endpoint> preferred = {});

private:
    std::vector<Slot> choosePeers(std::size_t count);
    io::ExchangeId exchangeWith(Slot row);

    NodeCore& m_core;
    ExchangeManager& m_exchanges;
    std::optional<io::ExchangeId> m_last;
};

}  // namespace swimscope::swim
