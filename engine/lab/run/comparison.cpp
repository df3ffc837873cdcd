#include "engine/lab/run/comparison.h"

#include <algorithm>

namespace swimscope::lab {

std::vector<Action> selectActionsFor(const Run& run, sim::Protocol protocol) {
    std::vector<Action> actions = run.actions();
    if (protocol != run.protocol()) {
        std::erase_if(actions, [](const Action& action) {
            return std::holds_alternative<sim::DropPacket>(action.fault);
        });
    }
    return actions;
}

Comparison::Comparison(const Run& run) : m_end(run.now()) {
    for (const sim::Protocol protocol : sim::kProtocols) {
        m_runs.push_back(
            std::make_unique<Run>(run.lesson(), protocol, selectActionsFor(run, protocol)));
    }
}

bool Comparison::advance(std::uint64_t budget) {
    return std::ranges::all_of(m_runs,
                               [&](const auto& run) { return run->advance(m_end, budget); });
}

std::vector<ProtocolResult> Comparison::results() const {
    std::vector<ProtocolResult> results;
    for (const auto& run : m_runs) {
        const sim::Statistics& statistics = run->cluster().statistics();
        results.push_back({run->protocol(), statistics.suspicions(), statistics.falseDeaths(),
                           statistics.healthyNodeFalseDeaths(), statistics.detectionQuantile(0.5),
                           run->cluster().traffic().messages()});
    }
    return results;
}

}  // namespace swimscope::lab
