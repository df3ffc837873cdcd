#pragma once

#include <cstddef>
#include <string_view>
#include <vector>

#include "engine/monitor/diagnosis/status/member_status.h"
#include "engine/monitor/diagnosis/status/verdict_counts.h"

namespace swimscope::diagnosis {

/// Returns true if the member has appeared in a member list, is neither dead nor left, and is not a
/// Swimscope node. Only such members are compared with each other.
bool isLivePeer(const MemberStatus& member);
/// Returns true for a live peer whose address is neither empty nor unspecified.
bool isDialablePeer(const MemberStatus& member);
/// Returns false for an empty, unspecified, multicast or broadcast address.
bool isUnicastAddress(const base::IpAddress& ip);
/// Returns true if `name` has no characters that DNS or Consul would fold or ignore.
bool isNormalizedName(std::string_view name);

/// Results of a scan over all members, for rules that compare members. The index is kept between
/// evaluations, because a scan of 50,000 members takes many times longer than the rest of an
/// evaluation (tests/bench/diagnosis_bench.cpp). All lists contain rows in ascending order.
struct MemberIndex {
    explicit MemberIndex(const MemberStatuses& members);
    /// Returns true if replacing `before` with `after` can change the index.
    static bool isAffected(const MemberStatus& before, const MemberStatus& after);

    VerdictCounts counts;
    /// Members that may share an address with another member. Includes a few false positives.
    std::vector<std::size_t> addressCollisions;
    /// Live peers that must be checked for duplicate IDs or similar names, because they have a node
    /// ID or a name that is not normalized.
    std::vector<std::size_t> ambiguousIdentities;
    /// The members for which isDialablePeer() is false, and the number of other members that have a
    /// loopback address.
    std::vector<std::size_t> undialableOrAbsent;
    std::size_t loopbackCount = 0;
    /// One representative member for each distinct set of protocol versions. It is the first alive
    /// member with those versions or, if none is alive, the last member. Omits Swimscope nodes and
    /// members that no member list has included.
    std::vector<std::size_t> versionSamples;
    /// The Consul and Nomad servers, whatever their verdict.
    std::vector<std::size_t> servers;
    /// True if all members that identify a product run the same one.
    bool hasSingleProduct = true;
    bool hasNewMembers = false;
};

}  // namespace swimscope::diagnosis
