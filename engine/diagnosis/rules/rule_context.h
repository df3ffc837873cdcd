#pragma once

#include <vector>

#include "engine/diagnosis/finding.h"
#include "engine/diagnosis/rules/symptom.h"
#include "engine/diagnosis/state/address_history.h"
#include "engine/diagnosis/state/cluster_snapshot.h"
#include "engine/diagnosis/state/partitions.h"
#include "engine/diagnosis/state/stale_self_entries.h"
#include "engine/diagnosis/state/suspicion_tracker.h"

namespace swimscope::diagnosis {

/// All that causes look at; borrowed for one conclusion.
struct RuleContext {
    const ClusterSnapshot& snapshot;
    const Partitions& partitions;
    const SuspicionTracker& suspicions;
    const AddressHistory& names;
    /// Pairs that do not reach each other, as LinkFindings tells them.
    const std::vector<Finding>& badLinks;
    /// Members say that they cannot ping this computer, or our own node hears none of them.
    bool inboundUdpBlocked;
    /// Our own node's name; "" without one.
    const std::string& self;
    const StaleSelfEntries& staleSelfEntries;
};

/// What contradicts a healthy cluster now, in order of members. Our own nodes have no symptoms.
std::vector<Symptom> collectSymptoms(const RuleContext& context);

}  // namespace swimscope::diagnosis
