#include "engine/monitor/poller/path/path_activity.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "engine/monitor/poller/path/packet_size_search.h"
#include "engine/monitor/poller/path/ping_series.h"

namespace swimscope::poller {

bool PathActivity::handleCommand(base::Instant now, PollerCommandId id,
                                 const PollerCommand& command) {
    if (const auto* series = std::get_if<SendPingSeries>(&command)) {
        enqueue(id, *series, series->address);
    } else if (const auto* padded = std::get_if<SendPaddedPings>(&command)) {
        enqueue(id, *padded, padded->address);
    } else {
        return false;
    }
    expire(now);
    return true;
}

void PathActivity::enqueue(PollerCommandId id, const Command& command,
                           const base::Endpoint& address) {
    if (!context().knownMembers.canPing(address)) {
        context().completeCommand(
            id, /*ok=*/false,
            base::phrase("Cannot ping {0}: the node is TCP-only or excluded from pings",
                         address.toString()));
    } else if (m_probes.size() >= kMaxPathProbes ||
               std::ranges::find(m_probes, command, &Probe::command) != m_probes.end()) {
        context().completeCommand(
            id, /*ok=*/false,
            base::phrase("Cannot ping {0}: earlier probes are still pending", address.toString()));
    } else {
        m_probes.push_back({id, command});
    }
}

void PathActivity::stop(base::Instant) {
    m_tasks.cancel();
    for (const Probe& probe : m_probes) {
        context().completeCommand(probe.id, /*ok=*/false, base::phrase("Probe canceled"));
    }
    m_probes.clear();
    m_runningCount = 0;
}

io::Task<> PathActivity::run(std::list<Probe>::iterator probe) {
    ++m_runningCount;
    PollerEvent result;
    if (const auto* series = std::get_if<SendPingSeries>(&probe->command)) {
        result = co_await runPingSeries(context(), series->address, series->node);
    } else {
        const auto& padded = std::get<SendPaddedPings>(probe->command);
        result = co_await searchPacketSize(context(), padded.address, padded.node);
    }
    context().emitEvent(std::move(result));
    context().completeCommand(probe->id, /*ok=*/true, base::phrase("Probe completed"));
    m_probes.erase(probe);
    --m_runningCount;
    expire(context().now());
}

/// Only the start of a probe waits for the budget, because a pause would distort the measurement.
void PathActivity::expire(base::Instant now) {
    while (canStartProbe() && now >= context().budget.availableAt()) {
        m_tasks.add(run(std::next(m_probes.begin(), static_cast<std::ptrdiff_t>(m_runningCount))));
    }
}

std::optional<base::Instant> PathActivity::deadline() const {
    return canStartProbe() ? std::optional(context().budget.availableAt()) : std::nullopt;
}

}  // namespace swimscope::poller
