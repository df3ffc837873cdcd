#include "engine/monitor/diagnosis/state/gossip_lag_tracker.h"

#include "engine/monitor/diagnosis/limits.h"
#include "engine/monitor/diagnosis/thresholds.h"

namespace swimscope::diagnosis {

namespace {

std::optional<GossipLagTracker::Update> findMissingUpdate(const ViewMatrix& matrix,
                                                          const poller::MemberView& view) {
    const poller::MemberView* peer = nullptr;
    for (std::size_t i = 0; i < matrix.observers().size(); ++i) {
        const poller::MemberView& other = *matrix.view(i);
        if (&other != &view && (!peer || other.receivedAt > peer->receivedAt)) {
            peer = &other;
        }
    }
    if (!peer || peer->rows == view.rows || !peer->find(view.observer)) {
        return std::nullopt;
    }
    for (const poller::ViewRow& row : peer->rows) {
        const poller::ViewRow* own = view.find(row.name());
        if (row.state == wire::NodeState::Alive && (!own || own->incarnation < row.incarnation)) {
            return GossipLagTracker::Update{std::string(row.name()), row.incarnation,
                                            peer->receivedAt};
        }
    }
    return std::nullopt;
}

}  // namespace

void GossipLagTracker::handleView(const ViewMatrix& matrix, const poller::MemberView& view) {
    if (view.partial || view.observer.empty() || !canTrack(lags, view.observer)) {
        return;
    }
    Lag& lag = lags[view.observer];
    if (lag.missing) {
        const poller::ViewRow* row = view.find(lag.missing->member);
        const bool hasArrived = row && row->incarnation >= lag.missing->incarnation;
        if (hasArrived && lag.missing->isLate) {
            lag.lateUpdates.push_back(lag.missing->knownSince);
            lag.lastArrivalAt = view.requestedAt;
        }
        if (hasArrived || view.requestedAt > lag.missing->knownSince + kMaxConvergenceTime) {
            lag.missing.reset();
        }
    }
    if (auto update = lag.missing ? lag.missing : findMissingUpdate(matrix, view)) {
        update->isLate = view.requestedAt > update->knownSince + kLateUpdateTime;
        lag.missing = std::move(*update);
    }
    std::erase_if(lag.lateUpdates,
                  [&view](base::Instant at) { return view.requestedAt > at + kLateUpdateWindow; });
    if (!lag.missing && lag.lateUpdates.empty()) {
        lags.erase(view.observer);
    }
}

}  // namespace swimscope::diagnosis
