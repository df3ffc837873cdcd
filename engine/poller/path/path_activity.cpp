#include "engine/poller/path/path_activity.h"

#include <algorithm>

#include "engine/poller/path/packet_size_search.h"
#include "engine/poller/path/ping_series.h"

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
    } else if (m_tasks.size() >= kMaxPathProbes ||
               std::ranges::find(m_tasks, command, &Task::command) != m_tasks.end()) {
        context().completeCommand(
            id, /*ok=*/false,
            base::phrase("Cannot ping {0}: earlier probes are still pending", address.toString()));
    } else {
        m_tasks.push_back({id, command});
    }
}

void PathActivity::stop(base::Instant) {
    for (const Task& task : std::exchange(m_tasks, {})) {
        context().completeCommand(task.id, /*ok=*/false, base::phrase("Probe canceled"));
    }
}

bool PathActivity::handleAck(base::Instant now, const base::Endpoint&, const wire::Ack& ack) {
    return std::ranges::any_of(
        m_tasks, [&](Task& task) { return task.probe && task.probe->handleAck(now, ack.seqNo); });
}

bool PathActivity::handleNack(base::Instant, const base::Endpoint&, const wire::Nack& nack) {
    return std::ranges::any_of(
        m_tasks, [&](Task& task) { return task.probe && task.probe->handleNack(nack.seqNo); });
}

bool PathActivity::run(base::Instant now, Task& task) {
    // Only the start waits for the budget, because a pause would distort the measurement.
    if (!task.probe && now >= context().budget.availableAt()) {
        if (const auto* series = std::get_if<SendPingSeries>(&task.command)) {
            task.probe = std::make_unique<PingSeries>(now, context(), *series);
        } else {
            task.probe = std::make_unique<PacketSizeSearch>(
                now, context(), std::get<SendPaddedPings>(task.command));
        }
    }
    if (!task.probe || now < task.probe->deadline()) {
        return false;
    }
    std::optional<PollerEvent> result = task.probe->advance(now);
    if (!result) {
        return false;
    }
    context().emitEvent(*std::move(result));
    context().completeCommand(task.id, /*ok=*/true, base::phrase("Probe completed"));
    return true;
}

void PathActivity::expire(base::Instant now) {
    for (std::size_t i = 0; i < std::min(m_tasks.size(), kMaxRunningPathProbes);) {
        if (run(now, m_tasks[i])) {
            m_tasks.erase(m_tasks.begin() + static_cast<std::ptrdiff_t>(i));
        } else {
            ++i;
        }
    }
}

std::optional<base::Instant> PathActivity::deadline() const {
    std::optional<base::Instant> first;
    for (std::size_t i = 0; i < std::min(m_tasks.size(), kMaxRunningPathProbes); ++i) {
        const auto& probe = m_tasks[i].probe;
        const base::Instant due = probe ? probe->deadline() : context().budget.availableAt();
        first = std::min(first.value_or(due), due);
    }
    return first;
}

}  // namespace swimscope::poller
