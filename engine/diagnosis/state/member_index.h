#pragma once

#include <cstddef>
#include <span>
#include <vector>

#include "engine/diagnosis/cluster_status.h"
#include "engine/diagnosis/state/member_traits.h"

namespace swimscope::diagnosis {

/// Precomputed results of a scan over all members, for rules that compare members. The index is
/// rebuilt only when a member's summary (MemberTraits) changes, so an idle cluster is not
/// rescanned. All lists hold row indexes in ascending order.
struct MemberIndex {
    explicit MemberIndex(std::span<const MemberTraits> members);

    VerdictCounts counts;
    /// Members that may share an address with another member. Includes a few false positives.
    std::vector<std::size_t> addressCollisions;
    /// Live peers that must be checked for duplicate IDs or similar names, because they have a node
    /// ID or a name that is not normalized.
    std::vector<std::size_t> ambiguousIdentities;
    /// `undialableOrAbsent` lists the members that have no usable address, are dead or left, never
    /// appeared in a member list, or are run by Swimscope (see MemberTraits::isDialable()).
    /// `loopbackCount` is the number of other members that have a loopback address.
    std::vector<std::size_t> undialableOrAbsent;
    std::size_t loopbackCount = 0;
    /// One representative member for each distinct set of protocol versions. It is the first alive
    /// member with those versions or, if none is alive, the last member. Omits Swimscope nodes and
    /// members that no member list has included.
    std::vector<std::size_t> versionSamples;
    /// True if all members that identify a product run the same one.
    bool hasSingleProduct = true;
    bool hasNewMembers = false;
};

}  // namespace swimscope::diagnosis
