#pragma once

#include "engine/products/dskit/dskit_tracker.h"

namespace swimscope::products {

Rule makeRingUnavailableRule();
Rule makeRingUnhealthyRule();
Rule makeRingAddressRule();
/// Returns true if the owner is known to serve no requests. An owner that may only be starting, or
/// whose address has not been polled yet, does not count.
bool hasOwnerFailed(const RuleContext& context, const PartitionRing& ring,
                    const PartitionOwner& owner, RecheckRequests& rechecks);
/// Returns true if the instance is known to serve no requests, under the same conditions.
bool hasInstanceFailed(const RuleContext& context, const RingStatus& ring, const std::string& id,
                       RecheckRequests& rechecks);

/// Returns true if the ring is unavailable once its unhealthy instances are confirmed to have
/// failed.
bool mayBeUnavailable(const RuleContext& context, const RingStatus& ring);

Phrase adviseRestoringIngesters(const std::vector<std::string>& nodes);

/// Loki's part of mayBeUnavailable() and of ring-unavailable. They have no effect for another
/// product. The ring must receive the writes.
bool mayHaveLostLokiQuorum(const RuleContext& context, const RingStatus& ring);
void reportLostLokiQuorum(const RuleContext& context, const RingStatus& ring, Reporter& out);

/// dskit's part of bad-advertise-address.
void reportWrongGossipAddresses(const RuleContext& context, const DskitTracker& dskit,
                                Reporter& out);

/// dskit's part of merged: the rings of several products in one gossip pool.
void reportMixedRings(const DskitTracker& dskit, Reporter& out);
/// Returns the responders that are named after one ring instance but run on different hosts, by
/// instance ID.
std::map<std::string_view, std::vector<std::size_t>> findSharedInstanceIds(
    const ClusterSnapshot& snapshot, const DskitTracker& dskit);
/// dskit's part of duplicate-id.
void reportSharedInstanceIds(const RuleContext& context, const DskitTracker& dskit, Reporter& out);
/// dskit's part of clock-skew.
void reportRingClocks(const RuleContext& context, const DskitTracker& dskit, Reporter& out);
/// dskit's part of state-diverged.
void reportOutdatedRings(const DskitTracker& dskit, Reporter& out);

/// Returns the tracker, which exists whenever one of dskit's rules runs.
inline const DskitTracker& findDskit(const RuleContext& context) {
    return *context.store.appStates.find<DskitTracker>();
}

}  // namespace swimscope::products
