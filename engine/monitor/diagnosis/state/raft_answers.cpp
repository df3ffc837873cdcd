#include "engine/monitor/diagnosis/state/raft_answers.h"

#include <algorithm>

#include "engine/monitor/diagnosis/limits.h"

namespace swimscope::diagnosis {

bool RaftAnswers::Answer::isCurrent(base::Instant now) const {
    constexpr std::chrono::seconds kValidity{25};
    return now < receivedAt + kValidity;
}

void RaftAnswers::add(base::Instant now, const RaftQueried& result) {
    std::erase_if(byAgent, [&](const auto& entry) {
        return entry.first == result.agent || !entry.second.isCurrent(now);
    });
    failures.erase(result.agent);
    if (!result.error) {
        if (byAgent.size() < kMaxRaftTargets) {
            byAgent.emplace(result.agent, Answer{result, now});
        }
        return;
    }
    if (failures.size() == kMaxRaftTargets) {
        failures.erase(std::ranges::min_element(
            failures, {}, [](const auto& entry) { return entry.second.receivedAt; }));
    }
    failures.emplace(result.agent, Answer{result, now});
}

const RaftQueried* RaftAnswers::findFailure(const base::Endpoint& agent) const {
    const auto found = failures.find(agent);
    return found == failures.end() ? nullptr : &found->second.result;
}

}  // namespace swimscope::diagnosis
