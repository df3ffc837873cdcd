#include "engine/diagnosis/state/member_index.h"

#include <algorithm>
#include <bit>
#include <map>
#include <numeric>

#include "engine/base/endpoint_hash.h"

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
        (once[bitOf(row)] ? twice : once)[bitOf(row)] = true;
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
        if (!member.wasEverListed() || member.isSwimscopeNode()) {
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
    return member.wasEverListed() && !member.isSwimscopeNode() &&
           member.verdict() != Verdict::Dead && member.verdict() != Verdict::Left;
}

bool isDialablePeer(const MemberStatus& member) {
    const base::IpAddress ip = member.address().ip;
    return isLivePeer(member) && !ip.empty() && !ip.isUnspecified();
}

bool isNormalizedName(std::string_view name) {
    return !name.empty() && std::all_of(name.begin(), name.end(), [](char letter) {
        return letter > ' ' && letter < 0x7f && !(letter >= 'A' && letter <= 'Z');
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
        if (isDialablePeer(member)) {
            loopbackCount += member.address().ip.isLoopback() ? 1 : 0;
        } else {
            undialableOrAbsent.push_back(row);
        }
        if (role.isServer()) {
            servers.push_back(row);
        }
        if (!role.product.empty()) {
            hasSingleProduct = hasSingleProduct && (product.empty() || product == role.product);
            product = role.product;
        }
        hasNewMembers = hasNewMembers || member.joinedAt();
    }
}

bool MemberIndex::isAffected(const MemberStatus& before, const MemberStatus& after) {
    return before.identity() != after.identity() || before.nodeVerdict() != after.nodeVerdict() ||
           before.role() != after.role() || before.joinedAt() != after.joinedAt() ||
           before.wasEverListed() != after.wasEverListed() ||
           before.isSwimscopeNode() != after.isSwimscopeNode();
}

}  // namespace swimscope::diagnosis
