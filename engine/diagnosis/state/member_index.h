#pragma once

#include <cstddef>
#include <span>
#include <vector>

#include "engine/diagnosis/cluster_status.h"
#include "engine/diagnosis/state/member_traits.h"

namespace swimscope::diagnosis {

/// What takes a look at every member, for causes that compare them. It holds for as long as their
/// traits do, so that a large cluster in which nothing changes is not gone through again. Lists are
/// of rows, in order.
struct MemberIndex {
    explicit MemberIndex(std::span<const MemberTraits> members);

    VerdictCounts counts;
    /// Who may stand at one place with another: all that do, and a few more.
    std::vector<std::size_t> addressCollisions;
    /// Present ones who may be taken for another: by a name that is not plain, or by a node ID.
    std::vector<std::size_t> ambiguousIdentities;
    /// Who is not MemberTraits::isDialable(); and how many of the others are at loopback addresses.
    std::vector<std::size_t> undialableOrAbsent;
    std::size_t loopbackCount = 0;
    /// Of those with a record, nodes of ours aside: for each kind of versions the first one that is
    /// alive, or else the last one.
    std::vector<std::size_t> versionSamples;
    /// Of those who name a product.
    bool hasSingleProduct = true;
    bool hasNewMembers = false;
};

}  // namespace swimscope::diagnosis
