#pragma once

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "engine/monitor/diagnosis/status/cause_code.h"
#include "engine/monitor/diagnosis/status/check.h"
#include "engine/monitor/diagnosis/status/member_status.h"
#include "engine/monitor/poller/member_view.h"
#include "engine/node/app_protocols/event.h"
#include "engine/node/app_protocols/member_role.h"
#include "engine/node/app_protocols/serf/serf_address_lookup.h"
#include "engine/node/wire/identity.h"

namespace swimscope::diagnosis {

class FindingBuilder;
class Reporter;
struct Change;
struct ClusterStatus;
struct Conclusions;
struct Evidence;
struct ObservationStore;
struct Observations;
struct RuleContext;

/// The capability of an application that keeps listing failed and left nodes after memberlist has
/// reaped them, as Serf does for a day. These lists count toward the verdicts.
class RetainedMembers {
public:
    /// Number of nodes that list a member as failed and as left.
    struct StatusCount {
        std::uint32_t failed = 0;
        std::uint32_t left = 0;
    };
    using StatusCounts = std::map<std::string, StatusCount, std::less<>>;

    /// Returns the counts for all failed or left members, using only the lists of the nodes for
    /// which `isResponding` returns true.
    virtual StatusCounts statusCounts(
        const std::function<bool(const std::string& node)>& isResponding) const = 0;
    /// Returns true if the latest list of `observer` has `member` as failed or left.
    virtual bool isRetained(std::string_view observer, std::string_view member) const = 0;
    /// Stores the response to a status or address lookup. `role` is derived from its metadata.
    virtual void handleLookup(base::Instant now, const app_protocols::SerfMemberAddress& reported,
                              app_protocols::MemberRole role) = 0;
    /// Returns the role from the member's last lookup, or null.
    virtual const app_protocols::MemberRole* findRole(std::string_view member) const = 0;
    /// Returns the address and the metadata from the member's last lookup, or null.
    virtual wire::IdentityRef findIdentity(std::string_view member) const = 0;

protected:
    ~RetainedMembers() = default;
};

/// The capability of an application whose processes register as instances in the replicated state,
/// as in dskit's hash rings. A node keeps its row for as long as its instance is registered.
class InstanceRegistry {
public:
    /// The nodes that need a row although no member list has them, and those that no longer do.
    struct RowChanges {
        std::vector<std::string> added;
        std::vector<std::string> removed;
    };

    /// Assigns the instances to the nodes. Called at the start of each evaluation.
    virtual RowChanges updateInstances(base::Instant now, const ObservationStore& store,
                                       const Conclusions& previous) = 0;
    /// Returns the tags that describe the node's registrations. Empty if it has none.
    virtual const app_protocols::Tags& nodeTags(std::string_view node) const = 0;
    /// Returns true if `former` crashed and `successor` is a new process of the same instance.
    virtual bool isRestartAfterCrash(const MemberStatus& former,
                                     const std::string& successor) const = 0;
    /// Returns true if the sender of `view` runs a registered instance.
    virtual bool isInstance(const poller::MemberView& view) const = 0;
    /// Returns the nodes that had registered in another cluster before they joined.
    virtual std::set<std::string_view> listNodesFromOtherClusters() const = 0;
    /// Adds the instances of each partition group to `finding`. Returns true if the copies of the
    /// registry prove that the groups were one cluster.
    virtual bool describeGroups(const std::vector<std::vector<std::string>>& groups,
                                FindingBuilder& finding) const = 0;

protected:
    ~InstanceRegistry() = default;
};

/// What a product contributes to the status, apart from its findings. The phrases are lowercase
/// parts of the headline, and may be empty.
struct ProductSummary {
    /// See ProductTraits::requiredChecks.
    std::vector<Check> checks;
    /// See ClusterStatus::mergedState.
    poller::DecodedStateRef mergedState;
    /// The condition of the service, such as "3 of 3 ingesters healthy".
    base::Phrase condition;
    /// A fault that may still pass, and its nodes. The status is then Converging at best.
    base::Phrase transition;
    std::vector<std::string> transitionNodes;
};

/// Keeps what one application's rules need between evaluations. Each Analyzer creates a tracker
/// when it first detects the application. Not thread-safe.
class ProductTracker {
public:
    virtual ~ProductTracker() = default;

    /// Stores a response. `view.state` is not null and belongs to the tracker's application.
    virtual void handleView(const poller::MemberView& view) = 0;
    /// Discards the state that `node` has returned.
    virtual void removeView(const std::string& /*node*/) {}

    /// Return null if the application lacks the capability or has no such data yet.
    virtual RetainedMembers* retainedMembers() { return nullptr; }
    virtual InstanceRegistry* instanceRegistry() { return nullptr; }
    /// Returns the role of a node if the state shows more than `role`, which is from its metadata.
    virtual std::optional<app_protocols::MemberRole> refineRole(
        std::string_view /*node*/, const app_protocols::MemberRole& /*role*/) const {
        return std::nullopt;
    }
    /// Adds facts, symptoms and probe requests after the generic collectors, whose results it
    /// must not change.
    virtual void collectEvidence(const Observations&, Evidence&) const {}
    /// Advances the tracker once per evaluation, after all collectors and before the rules. It may
    /// add evidence and append events.
    virtual void update(const Observations&, Evidence&, std::vector<Change>&) {}
    /// Adds findings to a built-in rule that any product can have: bad-advertise-address,
    /// duplicate-id, merged or state-diverged. Also called for a shared rule.
    virtual void report(CauseCode /*rule*/, const RuleContext&, Reporter&) const {}
    /// Called at the end of each evaluation. `status` lacks its checks and its headline.
    virtual void summarize(const ClusterStatus& /*status*/, const ObservationStore&,
                           ProductSummary&) const {}
};

}  // namespace swimscope::diagnosis
