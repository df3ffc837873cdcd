#pragma once

#include <cstddef>
#include <cstdint>
#include <limits>
#include <string>
#include <vector>

#include "engine/base/bytes.h"
#include "engine/diagnosis/cluster_status.h"

namespace swimscope::diagnosis {

/// A 12-byte summary of a member for rules that compare members. An evaluation scans all members
/// many times, and an array of summaries is much faster to scan than the full statuses.
struct MemberTraits {
    /// Hash of the address. An IPv4-mapped IPv6 address hashes like the IPv4 address.
    std::uint32_t addressHash = 0;
    /// Small integer IDs for the member's protocol versions and product name. Equal values have
    /// equal IDs. After 254 distinct values, all further values get kOverflowId.
    std::uint8_t versionId = 0;
    std::uint8_t productId = 0;
    NodeVerdict nodeVerdict;
    /// True if a member list has included the member.
    bool wasEverListed : 1 = false;
    /// True if the member is the embedded node of this or another Swimscope instance.
    bool isSwimscopeNode : 1 = false;
    /// True if the member joined after monitoring began.
    bool isNew : 1 = false;
    /// True if the address is empty or unspecified.
    bool undialable : 1 = false;
    bool loopback : 1 = false;
    /// True if the name is printable ASCII without uppercase letters or spaces.
    bool hasNormalizedName : 1 = false;
    bool hasNodeId : 1 = false;

    Verdict verdict() const { return nodeVerdict.verdict; }
    static constexpr std::uint8_t kOverflowId = std::numeric_limits<std::uint8_t>::max();
    /// Returns true if the member has appeared in a member list, is neither dead nor left, and is
    /// not a Swimscope node. Only such members are compared with each other.
    bool isLivePeer() const {
        return wasEverListed && !isSwimscopeNode && verdict() != Verdict::Dead &&
               verdict() != Verdict::Left;
    }
    /// Returns true for a live peer whose address can be dialed.
    bool isDialable() const { return isLivePeer() && !undialable; }
    bool operator==(const MemberTraits&) const = default;
};
static_assert(sizeof(MemberTraits) == 12);

/// Computes MemberTraits and assigns the version and product IDs.
class MemberTraitsBuilder {
public:
    MemberTraits build(const MemberStatus& status);

private:
    std::vector<std::string> m_versions;
    /// ID 0 means no product.
    std::vector<std::string> m_products{std::string()};
};

/// Returns true if `name` has no characters that DNS or Consul would fold or ignore.
bool isNormalizedName(std::string_view name);

}  // namespace swimscope::diagnosis
