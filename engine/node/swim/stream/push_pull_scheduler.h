#pragma once

#include <cstddef>
#include <optional>
#include <span>
#include <vector>

#include "engine/node/swim/node_core.h"
#include "engine/node/swim/stream/exchange_manager.h"

namespace swimscope::swim {

/// Starts periodic push/pull exchanges with a random peer, to repair state that gossip missed
/// (protocol.md 5.10).
class PushPullScheduler {
public:
    PushPullScheduler(NodeCore& core, ExchangeManager& exchanges)
        : m_core(core), m_exchanges(exchanges) {}

    /// Schedules the first exchange. The delay is a random stagger plus one full interval.
    void start();
    void scheduleNext();
    /// Starts the periodic exchange, unless the previous one is still running.
    void runPeriodic();
    /// Starts up to `count` extra exchanges immediately. Contacts the `preferred` addresses, or
    /// random peers if `preferred` is empty.
    void syncNow(std::size_t count, std::span<const base::Endpoint> preferred = {});

private:
    std::vector<Slot> choosePeers(std::size_t count);
    io::ExchangeId startPushPull(Slot row);

    NodeCore& m_core;
    ExchangeManager& m_exchanges;
    std::optional<io::ExchangeId> m_last;
};

}  // namespace swimscope::swim
