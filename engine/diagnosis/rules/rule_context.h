#pragma once

#include <vector>

#include "engine/diagnosis/finding.h"
#include "engine/diagnosis/rules/symptom.h"
#include "engine/diagnosis/state/address_history.h"
#include "engine/diagnosis/state/cluster_snapshot.h"
#include "engine/diagnosis/state/partitions.h"
#include "engine/diagnosis/state/suspicion_tracker.h"

namespace swimscope::diagnosis {

/// The input of the diagnosis rules. The references are valid for one evaluation.
struct RuleContext {
    const ClusterSnapshot& snapshot;
    const Partitions& partitions;
    const SuspicionTracker& suspicions;
    const AddressHistory& names;
    /// The findings for pairs of nodes that cannot reach each other, from LinkChecker.
    const std::vector<Finding>& badLinks;
    /// True if nodes cannot ping this host, or the local node receives no packets from them.
    bool inboundUdpBlocked;
    /// Name of the local node, or empty if not joined.
    const std::string& self;
};

/// Returns the current symptoms in member order. Nodes that are run by a Swimscope instance are
/// skipped, because they only monitor the cluster.
std::vector<Symptom> collectSymptoms(const RuleContext& context);

}  // namespace swimscope::diagnosis
