#pragma once

#include <memory>
#include <vector>

#include "engine/common/base/time.h"
#include "engine/monitor/diagnosis/input/input.h"
#include "engine/monitor/diagnosis/product/product_list.h"
#include "engine/monitor/diagnosis/status/change.h"
#include "engine/monitor/diagnosis/status/cluster_status_ref.h"
#include "engine/monitor/diagnosis/status/suspicion_record.h"

namespace swimscope::diagnosis {

/// Without new events, the status is reevaluated after this interval to update time-dependent
/// results.
inline constexpr base::Duration kReevaluateInterval = std::chrono::seconds(1);

/// Analyzes one cluster. It stores the source and time of each input, and derives the findings and
/// a verdict for every member. Higher layers use these results and never recompute them.
///
/// An observer is a node whose member list has been fetched. Only responding observers count toward
/// a verdict. An observer is responding if it responded in the current poll round, or so recently
/// that its next poll is not overdue. Older data is kept with its timestamp but does not count.
///
/// The class uses no clock, thread or randomness: the same sequence of apply() and evaluate() calls
/// produces the same results. `now` must never decrease. Not thread-safe.
class Analyzer {
public:
    /// `products` must outlive the analyzer. `application` is a value of `--app`, which limits the
    /// products that may decode a state.
    explicit Analyzer(const ProductList& products,
                      std::string_view application = kDetectApplication);
    ~Analyzer();
    Analyzer(const Analyzer&) = delete;
    Analyzer& operator=(const Analyzer&) = delete;

    /// Returns a copy of `view` with `state` instead of `userState`. Returns `view` itself if it is
    /// already decoded or no product recognizes it. apply() calls this function too, but a caller
    /// that passes the view on calls it first, so that each response is decoded once.
    poller::MemberViewRef decodeState(poller::MemberViewRef view);
    /// Stores an input. Returns true if this or an earlier input requires a new evaluation.
    bool apply(base::Instant now, const Input& input);

    /// Returns the current cluster status. Reuses the previous object if it is recent and nothing
    /// has changed. Verdicts are updated incrementally, but any change reruns all rules.
    ClusterStatusRef evaluate(base::Instant now);
    /// Returns the changes that evaluate() has detected since the last call, oldest first.
    std::vector<Change> takeChanges();
    /// Returns the events of the findings since the last call, oldest first.
    std::vector<FindingEvent> takeFindingEvents();
    /// Returns each node whose unresolved suspicions have changed since the last call, together
    /// with those suspicions. A node that is no longer suspected has an empty list.
    std::vector<SuspectedNode> takeSuspicionChanges();

    /// Returns the cluster's product according to the inputs so far. Plain until one is detected.
    const Product& product() const;
    /// Returns true if the sender of `view` runs an instance that is registered in the cluster.
    bool isRegisteredInstance(const poller::MemberView& view) const;
    /// Returns true if nodes respond over TCP but none acks this host's UDP pings.
    bool isUdpUnavailable() const;
    /// Returns the median of the measured probe timeouts, or that of the LAN preset.
    base::Duration probeTimeout() const;
    /// Returns true if the invariants of FindingTracker hold.
    bool checkInvariants() const;

private:
    struct Impl;
    std::unique_ptr<Impl> m_impl;
};

}  // namespace swimscope::diagnosis
