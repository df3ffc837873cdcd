#pragma once

#include <cstddef>
#include <cstdint>
#include <limits>
#include <string>
#include <vector>

#include "engine/base/bytes.h"
#include "engine/diagnosis/cluster_status.h"

namespace swimscope::diagnosis {

/// What causes that compare members ask of each of them, in twelve bytes: for one conclusion a
/// large cluster is gone through many times, and its members lie far apart in memory.
struct MemberTraits {
    /// Of its address, IPv4 in IPv6 as IPv4: equal for one place, and seldom for two.
    std::uint32_t addressHash = 0;
    /// Numbers of the version bytes and of the product that its record announces; equal for equal
    /// ones, and kMany for all beyond the first 254.
    std::uint8_t versionId = 0;
    std::uint8_t productId = 0;
    NodeVerdict nodeVerdict;
    /// It has a record.
    bool hasRecord : 1 = false;
    /// Another node of ours.
    bool isSwimscope : 1 = false;
    /// It was not there when we began to look.
    bool isNew : 1 = false;
    /// Its address is none that others could dial.
    bool undialable : 1 = false;
    bool loopback : 1 = false;
    /// Its name is in small letters and plain ASCII.
    bool hasNormalizedName : 1 = false;
    bool hasNodeId : 1 = false;

    Verdict verdict() const { return nodeVerdict.verdict; }
    static constexpr std::uint8_t kOverflowId = std::numeric_limits<std::uint8_t>::max();
    /// It counts when members are compared: neither gone nor ours.
    bool isLivePeer() const {
        return hasRecord && !isSwimscope && verdict() != Verdict::Dead &&
               verdict() != Verdict::Left;
    }
    /// It is present, at an address that can be dialled.
    bool isDialable() const { return isLivePeer() && !undialable; }
    bool operator==(const MemberTraits&) const = default;
};
static_assert(sizeof(MemberTraits) == 12);

/// Reads them off, and keeps the numbers.
class TraitsReader {
public:
    MemberTraits read(const MemberStatus& status);

private:
    std::vector<std::string> m_versions;
    /// The first one is none.
    std::vector<std::string> m_products{std::string()};
};

/// Without letters that DNS and Consul take for others.
bool isNormalizedName(std::string_view name);

}  // namespace swimscope::diagnosis
