#include "engine/monitor/diagnosis/evidence/pools.h"

#include <algorithm>
#include <map>

#include "engine/monitor/diagnosis/evidence/evidence.h"

namespace swimscope::diagnosis {

namespace {

/// Returns the product of the sample's metadata, of the responder's state, or of the cluster.
const Product& findPoolProduct(const Observations& observed, const MemberStatus& sample,
                               const poller::MemberView& view) {
    if (sample.role()->productId.empty() && view.state) {
        return observed.products().findProduct(view.state);
    }
    return observed.productOf(sample);
}

std::string findProgramName(const Observations& observed, const MemberStatus& sample,
                            const poller::MemberView& view) {
    if (!sample.role()->product.empty()) {
        return sample.role()->product;
    }
    return view.state ? view.state->programName : observed.store.appStates.programName();
}

std::vector<Pool> groupResponders(const Observations& observed) {
    const bool areSeparate = observed.partitions.areSeparateClusters();
    std::map<std::pair<bool, std::size_t>, Pool> byKey;
    for (std::size_t responder = 0; responder < observed.snapshot.responderCount(); ++responder) {
        const MemberStatus* sample = findPoolSample(observed.snapshot, responder);
        if (!sample) {
            continue;
        }
        const poller::MemberView& view = observed.snapshot.view(responder);
        const Product& product = findPoolProduct(observed, *sample, view);
        const std::optional<ServerTraits>& servers = product.traits().servers;
        const bool hasOnlyServers = product.isInServerPool(sample->name(), *sample->role());
        const bool isWan = hasOnlyServers && servers && !servers->sitePoolName.empty();
        const std::size_t cluster = areSeparate ? observed.partitions.groupIndex(responder) : 0;
        Pool& pool = byKey[{isWan, cluster}];
        if (pool.responders.empty()) {
            pool.product = &product;
            pool.hasOnlyServers = hasOnlyServers;
            pool.isWan = isWan;
            pool.summary.application = findProgramName(observed, *sample, view);
            if (servers) {
                pool.summary.pool = isWan ? servers->serverPoolName : servers->sitePoolName;
                pool.summary.hasServers = true;
                pool.summary.hasRegions = servers->hasRegions;
            }
        }
        pool.responders.push_back(responder);
    }
    std::vector<Pool> pools;
    for (auto& entry : byKey) {
        pools.push_back(std::move(entry.second));
    }
    return pools;
}

void countPoolNodes(const Observations& observed, Pool& pool, bool isOnlyPool) {
    const ClusterSnapshot& snapshot = observed.snapshot;
    if (isOnlyPool) {
        const VerdictCounts& counts = snapshot.memberIndex().counts;
        pool.summary.nodeCount = snapshot.memberCount();
        pool.liveCount = counts.total() - counts.dead - counts.left;
        return;
    }
    for (std::size_t member = 0; member < snapshot.memberCount(); ++member) {
        if (!isListedInPool(observed, pool, member)) {
            continue;
        }
        ++pool.summary.nodeCount;
        const Verdict verdict = snapshot.verdict(member);
        if (verdict != Verdict::Dead && verdict != Verdict::Left) {
            ++pool.liveCount;
        }
    }
}

}  // namespace

const MemberStatus* findPoolSample(const ClusterSnapshot& snapshot, std::size_t responder) {
    const poller::MemberView& view = snapshot.view(responder);
    const MemberStatus* sample = findStatus(snapshot, view.observer);
    for (auto row = view.rows.begin(); !sample || sample->runsSwimscope(); ++row) {
        if (row == view.rows.end()) {
            return nullptr;
        }
        sample = findStatus(snapshot, row->name());
    }
    return sample;
}

bool isListedInPool(const Observations& observed, const Pool& pool, std::size_t member) {
    const ClusterSnapshot& snapshot = observed.snapshot;
    return std::any_of(pool.responders.begin(), pool.responders.end(), [&](std::size_t responder) {
        if (snapshot.reportedState(member, responder)) {
            return true;
        }
        const RetainedMembers* retained = observed.store.appStates.retainedMembers();
        return retained && snapshot.verdict(member) != Verdict::Alive &&
               retained->isRetained(snapshot.responderName(responder), snapshot.memberName(member));
    });
}

std::vector<Pool> findPools(const Observations& observed) {
    std::vector<Pool> pools = groupResponders(observed);
    for (Pool& pool : pools) {
        countPoolNodes(observed, pool, pools.size() == 1);
    }
    std::stable_sort(pools.begin(), pools.end(), [](const Pool& a, const Pool& b) {
        return a.summary.nodeCount > b.summary.nodeCount;
    });
    return pools;
}

}  // namespace swimscope::diagnosis
