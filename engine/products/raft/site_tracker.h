#pragma once

#include <map>
#include <span>

#include "engine/products/raft/site.h"

namespace swimscope::products {

/// Decides whether each site has an outage, and reports the changes of its leader.
///
/// - If the HTTP API names a leader, there is no outage.
/// - If the API names none, there is an outage as soon as gossip shows no majority. Otherwise the
///   answers must last 15 seconds, and either come from most responding servers or list peers of
///   which half do not respond. Such an answer stays valid for a minute, because an error of the
///   API is no recovery. Fewer answers leave the outage unconfirmed.
/// - Without an answer, there is an outage if no group has a responding majority of Site::size(),
///   or if no leader was ever announced. A quorum that was lost through removals goes unseen.
///
/// It also computes the leader series, Site::raft:
///
/// - A name, if the API names a server that responds or that gossip does not know. The answer does
///   not count if that server has restarted since, or if its own answer differs.
/// - Unknown, if the servers that this host does not reach could form a majority.
/// - None during a confirmed outage, if a majority of the servers report no leader, or if an answer
///   from after the exit or hang of the leader names no successor.
/// - Otherwise unknown. A single server without a leader may be restarting or cut off.
///
/// A leader's announcement in gossip supersedes an older answer, so that no reported change of the
/// leader contradicts the series.
class SiteTracker final : public ProductTracker {
public:
    void handleView(const poller::MemberView&) override {}
    void update(const Observations& observed, Evidence& evidence,
                std::vector<Change>& changes) override;
    void summarize(const ClusterStatus& status, const ObservationStore& store,
                   ProductSummary& summary) const override;

    /// Return the results of the current evaluation, which are empty until all nodes were polled.
    static std::span<const Site> listSites(const RuleContext& context);
    static std::span<const ForeignAgent> listForeignAgents(const RuleContext& context);

private:
    /// The first and the last of the consecutive answers that named one leader.
    struct Term {
        std::string leader;
        base::Instant from;
        base::Instant until;
    };
    /// The earlier observations of one site.
    struct Record {
        /// The latest terms, oldest first.
        std::vector<Term> terms;
        /// See Site::silentSince.
        std::optional<base::Instant> silentSince;
        std::optional<RaftReport> lastReport;
        std::optional<base::Instant> leaderlessSince;
        /// The last leader that the API named. Empty after an outage, and unset at first.
        std::optional<std::string> leader;
        /// The highest Site::lastElection, and the time of the newest member view.
        std::optional<std::uint64_t> lastElection;
        base::Instant polledAt{};
        /// When `lastElection` last increased.
        base::Instant announcedAt = base::Instant::min();
        /// The last evaluation with an outage or with a leader from the API. A failure from before
        /// that time has not begun a later outage.
        base::Instant decidedAt = base::Instant::min();
        /// Set during an outage.
        std::optional<base::Instant> outageSince;
        bool mayHaveLeaderElsewhere = false;
        std::map<std::string, base::Instant> outsideRaftSince;
        std::map<std::string, base::Instant> detachedSince;
    };

    static void reportElection(const Observations& observed, const Site& site, Record& record,
                               std::vector<Change>& changes);
    static void trackAnswers(base::Instant now, Site& site, Record& record);
    static void trackOutage(const ClusterSnapshot& snapshot, Site& site, Record& record);
    static void trackUnreachedMajority(const ClusterSnapshot& snapshot, Site& site, Record& record);
    static void trackTerms(const ClusterSnapshot& snapshot, Site& site, Record& record);
    static void trackSilence(const Observations& observed, Site& site, Record& record);
    static void trackPeerSet(const ClusterSnapshot& snapshot, Site& site, Record& record);
    static void trackDetachedServers(Site& site, Record& record);
    Check checkRaft(base::Instant now, const RaftAnswers& answers) const;

    bool m_areServersCounted = false;
    std::vector<Site> m_sites;
    std::vector<ForeignAgent> m_foreignAgents;
    /// By pool name and Site::key. At most kMaxRaftSites.
    std::map<std::string, Record> m_records;
};

}  // namespace swimscope::products
