#pragma once

#include <cstddef>
#include <optional>
#include <span>
#include <vector>

#include "engine/swim/node_core.h"
#include "engine/swim/stream/exchange_manager.h"

namespace swimscope::swim {

/// Now and then a node exchanges everything with one other, which repairs what gossip missed
/// (protocol.md 5.10).
class PushPullScheduler {
public:
    PushPullScheduler(NodeCore& core, ExchangeManager& exchanges)
        : m_core(core), m_exchanges(exchanges) {}

    /// The first one comes a whole interval after a stagger.
    void start();
    void scheduleNext();
    /// It is time; it is left out while the last one still runs.
    void runPeriodic();
    /// At once, and beside the schedule: with some of `first`, or, where that is empty, of all.
    void syncNow(std::size_t count, std::span<const base::Endpoint> preferred = {});

private:
    std::vector<Slot> choosePeers(std::size_t count);
    io::ExchangeId exchangeWith(Slot row);

    NodeCore& m_core;
    ExchangeManager& m_exchanges;
    std::optional<io::ExchangeId> m_last;
};

}  // namespace swimscope::swim
