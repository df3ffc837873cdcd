#pragma once

#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "engine/monitor/poller/activity.h"
#include "engine/monitor/poller/probe/link_prober.h"

namespace swimscope::poller {

/// Measures connectivity by asking every live member to probe every other member. If the probes of
/// a pair fail from both ends, each direction is then tested separately.
class ConnectivityActivity final : public Activity {
public:
    using Activity::Activity;

    bool handleCommand(base::Instant now, PollerCommandId id,
                       const PollerCommand& command) override;
    void stop(base::Instant now) override;
    void expire(base::Instant now) override;
    std::optional<base::Instant> deadline() const override;

private:
    struct Round {
        PollerCommandId id = 0;
        /// Sorted by name.
        std::vector<LinkNode> nodes = {};
        /// Position of the next pair for selectLink().
        std::size_t position = 0;
        /// The round fails if no node has responded by this time.
        base::Instant responseDeadline{};
        /// The conclusive failures by node names, at most kMaxFailedLinks.
        std::map<std::pair<std::string, std::string>, LinkProbed> failed = {};
        std::size_t oneWayTestPairs = 0;
        std::map<LinkProbed::Verdict, std::size_t> counts = {};
    };

    void queueProbes();
    void recordResult(const LinkProbed& link);
    base::Phrase formatSummary();
    void endRound(bool ok, base::Phrase text);

    std::optional<Round> m_round;
    LinkProber m_prober{context(), context().options.linksPerHelper,
                        [this](base::Instant now) { expire(now); }};
};

}  // namespace swimscope::poller
