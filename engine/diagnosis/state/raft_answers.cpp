#include "engine/diagnosis/state/raft_answers.h"

#include "engine/diagnosis/limits.h"

namespace swimscope::diagnosis {

bool RaftAnswers::Answer::isCurrent(base::Instant now) const {
    constexpr std::chrono::seconds kValidity{25};
    return now < receivedAt + kValidity;
}

void RaftAnswers::add(base::Instant now, const RaftQueried& result) {
    std::erase_if(byAgent, [&](const auto& entry) {
        return entry.first == result.agent || !entry.second.isCurrent(now);
    });
    if (result.isFromUrl()) {
        urlError = result.error;
    }
    if (!result.error && byAgent.size() < kMaxRaftTargets) {
        byAgent.emplace(result.agent, Answer{result, now});
    }
}

}  // namespace swimscope::diagnosis
