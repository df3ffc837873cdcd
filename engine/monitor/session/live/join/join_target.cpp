#include "engine/monitor/session/live/join/join_target.h"

#include <algorithm>
#include <utility>

namespace swimscope::session {

std::vector<std::string> uniteSeeds(std::vector<std::string> seeds,
                                    const std::vector<std::string>& more) {
    for (const std::string& seed : more) {
        if (!std::ranges::contains(seeds, seed)) {
            seeds.push_back(seed);
        }
    }
    return seeds;
}

std::string formatSeed(const std::vector<std::string>& seeds, const base::Endpoint& address) {
    for (const std::string& seed : seeds) {
        if (containsAddress({seed}, address)) {
            return seed;
        }
    }
    return address.toString();
}

JoinTarget::JoinTarget(CurrentSettings& settings, const PeerTracker& peers,
                       std::shared_ptr<KnownNodes> sessionMembers)
    : m_settings(settings),
      m_peers(peers),
      m_sessionMembers(std::move(sessionMembers)),
      m_candidateMembers(std::make_shared<KnownNodes>(*m_sessionMembers)) {}

void JoinTarget::begin(JoinCommand request, bool followsReplacement) {
    m_followsReplacement = followsReplacement;
    m_request = std::move(request);
    m_acceptsAnyPeer = listSeeds().empty() || m_settings.config().settings.allowMerge;
}

void JoinTarget::settle(const KnownNodes& members) {
    *m_sessionMembers = members;
    m_candidateMembers.reset();
    // The cluster is now the session's, and the consent does not extend to its successor.
    m_followsReplacement = false;
    m_settings.withdrawConsent({events::JoinRisk::Kind::OtherCluster});
}

void JoinTarget::completeRequest(bool wereSeedsUsed) {
    if (wereSeedsUsed) {
        m_settings.addJoinSeeds(m_request.seeds);
    }
    m_request = {};
}

void JoinTarget::discardRequest() {
    if (!m_request.seeds.empty()) {
        m_request = {};
        m_candidateMembers = std::make_shared<KnownNodes>(*m_sessionMembers);
    }
}

std::shared_ptr<KnownNodes> JoinTarget::formerMembers() const {
    return m_candidateMembers ? m_candidateMembers : m_sessionMembers;
}

std::vector<std::string> JoinTarget::listSeeds() const {
    return uniteSeeds(m_request.seeds, m_settings.config().settings.seeds);
}

std::vector<std::string> JoinTarget::listDialTargets(const SeedSelector& selector) const {
    std::vector<std::string> targets;
    for (const poller::MemberViewRef& view : selector.listViews(allowsMerge())) {
        targets.push_back(formatSeed(selector.seeds(), view->address));
    }
    // memberlist dials every seed, although one without a poll may belong to another cluster.
    return m_settings.config().settings.allowMerge ? uniteSeeds(targets, selector.seeds())
                                                   : targets;
}

bool JoinTarget::allowsMerge() const {
    const LiveSettings& settings = m_settings.config().settings;
    // The consent to a merge applies to the first join only.
    const bool isAccepted =
        settings.acceptedRisks.contains(events::JoinRisk::Kind::Merge) && !m_peers.hadPeers();
    return settings.allowMerge || m_request.allowMerge || isAccepted;
}

std::shared_ptr<ClusterFilter> JoinTarget::makeFilter(const NodeSetup& setup,
                                                      const NodeAddress& address) const {
    using Admission = ClusterFilter::Admission;
    Admission admission = setup.isInProgramCluster ? Admission::MembersOnly : Admission::NewNodes;
    if (m_acceptsAnyPeer) {
        admission = Admission::AnyPeer;
    }
    return std::make_shared<ClusterFilter>(
        setup.name, admission, m_sessionMembers,
        [&address](const base::IpAddress& ip) { return address.isOwnIp(ip); });
}

}  // namespace swimscope::session
