#pragma once

#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "engine/monitor/poller/activity.h"
#include "engine/monitor/poller/probe/link_prober.h"

namespace swimscope::poller {

/// Tests the links between nodes continuously. A routine probe must directly follow a poll of its
/// helper, so each poll starts a few probes, which rotate over the helper's peers. The sampler
/// needs no polls of its own, except for its first pass.
///
/// A failed link is retested until it works. It also starts a scan of both nodes: the probes
/// between a node and the reference nodes, in both directions. In a small cluster, all nodes are
/// reference nodes, so a scan covers the node's row and column of the link matrix.
class LinkSampler final : public Activity {
public:
    explicit LinkSampler(PollerContext& context);

    bool handleCommand(base::Instant now, PollerCommandId id,
                       const PollerCommand& command) override;
    void stop(base::Instant now) override;
    void expire(base::Instant now) override;
    std::optional<base::Instant> deadline() const override;

private:
    /// The names of the helper and the target.
    using Link = std::pair<std::string, std::string>;
    struct Failure {
        LinkProbed probed = {};
        base::Instant retestAt{};
        std::size_t count = 0;
    };
    /// A number of routine probes that may be sent. It grows with time.
    struct Allowance {
        double probes = 0;
        base::Instant updatedAt{};

        void accrue(base::Instant now, double perSecond, std::size_t limit);
    };
    struct Helper {
        Allowance allowance;
        /// The position of its next target in `m_nodes`.
        std::size_t position = 0;
    };
    /// The scans that belong to one incident. They probe each link once.
    struct Scans {
        base::Instant until = base::Instant::min();
        std::set<Link> links = {};
    };

    /// Returns both ends of the link, or nullopt if it must not be probed.
    std::optional<std::pair<LinkNode, LinkNode>> resolve(const Link& link) const;
    void updateNodes();
    void startSampling(base::Instant now);
    /// Queues the routine probes that follow a poll of the node `name`.
    void sampleLinksOf(base::Instant now, const std::string& name);
    void retestNextFailure(base::Instant now);
    void scan(base::Instant now, const std::string& node);
    void handleFailure(base::Instant now, LinkProbed& probed);
    void handleSuccess(base::Instant now, const LinkProbed& probed);
    /// Measures a link again if its RTT is unusual, along with three detours through other nodes.
    void checkRtt(base::Instant now, const LinkProbed& probed);

    LinkProber m_prober{context(), context().options.scanLinksPerHelper,
                        [this](base::Instant now) { expire(now); }};
    bool m_isSampling = false;
    /// A helper starts with what the other helpers have left of this allowance. It then has an
    /// equal share of the rate, so that the order of the polls favors no node.
    Allowance m_unused;
    std::map<std::string, Helper> m_helpers;
    /// Where the next new helper starts, so that the first pass reaches different targets.
    std::size_t m_position = 0;
    /// Names of the pingable nodes in a random but stable order, and the KnownMembers::revision()
    /// that they reflect. The order makes a link between any two groups come up early.
    std::vector<std::string> m_nodes;
    std::optional<std::uint64_t> m_revision;
    /// At most kMaxRetestedLinks entries.
    std::map<Link, Failure> m_failures;
    base::Instant m_nextRetest = base::Instant::min();
    Scans m_scans;
    std::deque<base::Duration> m_recentRtts;
    base::Instant m_nextRttCheck = base::Instant::min();
};

}  // namespace swimscope::poller
