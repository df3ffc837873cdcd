#include "engine/products/raft/raft_product.h"
#include "engine/products/raft/site_tracker.h"

namespace swimscope::products {

namespace {

void reportForeignAgents(const RuleContext& context, Reporter& out) {
    for (const ForeignAgent& agent : SiteTracker::listForeignAgents(context)) {
        FindingBuilder& finding = out.add(agent.node).culprit(agent.node);
        const ProductTraits& traits = agent.product->traits();
        if (traits.servers->hasRegions) {
            finding
                .text(phrase("Region mismatch: {0} is in {1}, not {2}", agent.node, agent.site,
                             agent.expectedSite))
                .evidence(phrase(
                    "Each region has too few servers, and their total equals bootstrap_expect"))
                .advice(phrase("Set the region of {0} to {1}.", agent.node, agent.expectedSite));
        } else {
            finding
                .text(phrase("Datacenter mismatch: {0} is in {1}, not {2}", agent.node, agent.site,
                             agent.expectedSite))
                .evidence(phrase("{0} agents reject a LAN peer whose dc tag differs from their own",
                                 traits.name))
                .advice(phrase("Set the datacenter of {0} to {1}. If {2} is intended, join the "
                               "agent to the servers of that datacenter.",
                               agent.node, agent.expectedSite, agent.site));
        }
    }
}

/// Regions share a pool, and two working datacenters can be observed together. The servers of
/// another site are misplaced only if they cannot form a Raft cluster of their own.
bool isMisplacedSite(const Site& site, const Site& home) {
    if (site.name == home.name || site.pool->product != home.pool->product || site.pool->isWan) {
        return false;
    }
    if (!site.pool->hasOnlyServers) {
        return site.pool == home.pool || site.hasNeverElected;
    }
    const bool areAllRunning = site.lost.empty() && home.lost.empty();
    return areAllRunning && site.expect == home.expect &&
           site.responding.size() + home.responding.size() == home.expect;
}

}  // namespace

std::vector<ForeignAgent> extractForeignAgents(const Observations& observed,
                                               std::vector<Site>& sites) {
    if (sites.empty() || sites.front().pool->isWan || sites.front().responding.empty()) {
        return {};
    }
    const Site home = sites.front();
    std::map<std::string, std::string> siteNames;
    std::vector<std::size_t> responders = home.pool->responders;
    for (const Site& site : sites) {
        if (isMisplacedSite(site, home)) {
            for (const std::string& name : site.responding) {
                siteNames.emplace(name, site.name);
            }
            std::ranges::copy(site.pool->responders, std::back_inserter(responders));
        }
    }
    std::erase_if(sites, [&home](const Site& site) { return isMisplacedSite(site, home); });
    // Consul agents reject a node of another datacenter, so only its own view has its tags.
    if (!home.pool->hasOnlyServers && observed.partitions.isPartitioned()) {
        for (const std::size_t responder : responders) {
            const poller::MemberView& view = observed.snapshot.view(responder);
            const poller::ViewRow* row = view.find(view.observer);
            if (!row) {
                continue;
            }
            const auto role = observed.products().describeMember(row->identity->meta());
            if (role.productId == home.traits().id && role.site() != home.name) {
                siteNames.emplace(view.observer, role.site());
            }
        }
    }
    std::vector<ForeignAgent> agents;
    for (const auto& [node, site] : siteNames) {
        agents.push_back({node, site, home.name, home.pool->product});
    }
    return agents;
}

Rule makeDatacenterMismatchRule() {
    using enum Fact;
    return {
        .code = "datacenter-mismatch",
        .severity = Severity::Warning,
        .kind = RuleKind::IndependentCause,
        .precedes = CauseCode::KeyMismatch,
        .explains = {ReportedDead, ReportedSuspect, Missing, Reaped, LinkDown},
        .cluster = {.report = reportForeignAgents},
    };
}

}  // namespace swimscope::products
