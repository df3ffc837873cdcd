#include "engine/monitor/diagnosis/state/member_index.h"

#include <algorithm>
#include <bit>
#include <map>
#include <numeric>

#include "engine/common/base/endpoint_hash.h"
#include "engine/common/io/contact_policy.h"

namespace swimscope::diagnosis {

namespace {

/// Keeps the rows whose address hash collides with that of another row. The hash is rotated by
/// `rotation` bits, and only its low bits are compared, so about 1 in 16 other rows is kept too.
void keepHashCollisions(std::vector<std::size_t>& rows, const std::vector<std::uint32_t>& hashes,
                        int rotation) {
    const std::size_t size = std::bit_ceil(16 * rows.size());
    std::vector<bool> once(size);
    std::vector<bool> twice(size);
    const auto bitOf = [&](std::size_t row) {
        return std::rotr(hashes[row], rotation) & (size - 1);
    };
    for (const std::size_t row : rows) {
        const std::size_t bit = bitOf(row);
        if (once[bit]) {
            twice[bit] = true;
        } else {
            once[bit] = true;
        }
    }
    std::erase_if(rows, [&](std::size_t row) { return !twice[bitOf(row)]; });
}

std::vector<std::size_t> findAddressCollisions(const MemberStatuses& members) {
    std::vector<std::uint32_t> hashes;
    for (const MemberStatus& member : members) {
        hashes.push_back(static_cast<std::uint32_t>(base::EndpointHash()(member.address())));
    }
    std::vector<std::size_t> rows(members.size());
    std::iota(rows.begin(), rows.end(), std::size_t{0});
    keepHashCollisions(rows, hashes, /*rotation=*/0);
    keepHashCollisions(rows, hashes, /*rotation=*/16);
    return rows;
}

std::vector<std::size_t> selectOnePerVersion(const MemberStatuses& members) {
    std::vector<std::size_t> found;
    std::map<std::string_view, std::size_t> slots;
    for (std::size_t row = 0; row < members.size(); ++row) {
        const MemberStatus& member = members[row];
        if (!member.wasEverListed() || member.isVisitor()) {
            continue;
        }
        const auto [slot, isNew] =
            slots.try_emplace(base::asText(member.identity()->versionBytes()), found.size());
        if (isNew) {
            found.push_back(row);
        } else if (members[found[slot->second]].verdict() != Verdict::Alive) {
            found[slot->second] = row;
        }
    }
    return found;
}

}  // namespace

bool isLivePeer(const MemberStatus& member) {
    const bool isDown = member.verdict() == Verdict::Dead || member.verdict() == Verdict::Left;
    return member.wasEverListed() && !member.isVisitor() && !isDown;
}

bool isUnicastAddress(const base::IpAddress& ip) {
    using enum io::AddressScope;
    const io::AddressScope scope = io::findScope(ip);
    return scope != Invalid && scope != Wildcard && scope != Multicast;
}

bool isDialablePeer(const MemberStatus& member) {
    return isLivePeer(member) && isUnicastAddress(member.address().ip);
}

bool isNormalizedName(std::string_view name) {
    return !name.empty() && std::all_of(name.begin(), name.end(), [](char letter) {
        const bool isVisibleAscii = letter > ' ' && letter <= '~';
        const bool isUppercase = letter >= 'A' && letter <= 'Z';
        return isVisibleAscii && !isUppercase;
    });
}

MemberIndex::MemberIndex(const MemberStatuses& members)
    : addressCollisions(findAddressCollisions(members)),
      versionSamples(selectOnePerVersion(members)) {
    std::string_view product;
    for (std::size_t row = 0; row < members.size(); ++row) {
        const MemberStatus& member = members[row];
        const app_protocols::MemberRole& role = *member.role();
        counts.add(member.nodeVerdict());
        if (isLivePeer(member) && (!isNormalizedName(member.name()) || !role.nodeId.empty())) {
            ambiguousIdentities.push_back(row);
        }
        if (!isDialablePeer(member)) {
            undialableOrAbsent.push_back(row);
        } else if (member.address().ip.isLoopback()) {
            ++loopbackCount;
        }
        if (role.isServer()) {
            servers.push_back(row);
        }
        if (!role.product.empty()) {
            if (!product.empty() && product != role.product) {
                hasSingleProduct = false;
            }
            product = role.product;
        }
        if (member.joinedAt()) {
            hasNewMembers = true;
        }
    }
}

bool MemberIndex::isAffected(const MemberStatus& before, const MemberStatus& after) {
    const bool hasNodeChanged = before.identity() != after.identity() ||
                                before.role() != after.role() ||
                                before.isVisitor() != after.isVisitor();
    const bool hasMembershipChanged = before.nodeVerdict() != after.nodeVerdict() ||
                                      before.joinedAt() != after.joinedAt() ||
                                      before.wasEverListed() != after.wasEverListed();
    return hasNodeChanged || hasMembershipChanged;
}

}  // namespace swimscope::diagnosis
