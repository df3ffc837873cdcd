#include "engine/diagnosis/state/member_index.h"

#include <array>
#include <bit>
#include <cstdint>
#include <optional>

namespace swimscope::diagnosis {

namespace {

/// Returns the rows whose address hash collides with that of another row. The hash is rotated by
/// `rotation` bits, and only its low bits are compared. About 1 in 16 rows is returned as a false
/// positive.
template <typename RowOf>
std::vector<std::size_t> findHashCollisions(std::span<const MemberTraits> members, std::size_t rows,
                                            RowOf rowOf, int rotation) {
    const std::size_t size = std::bit_ceil(16 * rows);
    std::vector<bool> once(size);
    std::vector<bool> twice(size);
    const auto bitOf = [&](std::size_t i) {
        return std::rotr(members[rowOf(i)].addressHash, rotation) & (size - 1);
    };
    for (std::size_t i = 0; i < rows; ++i) {
        const std::size_t bit = bitOf(i);
        (once[bit] ? twice : once)[bit] = true;
    }
    std::vector<std::size_t> left;
    for (std::size_t i = 0; i < rows; ++i) {
        if (twice[bitOf(i)]) {
            left.push_back(rowOf(i));
        }
    }
    return left;
}

std::vector<std::size_t> findAddressCollisions(std::span<const MemberTraits> members) {
    const std::vector<std::size_t> some = findHashCollisions(
        members, members.size(), [](std::size_t i) { return i; }, /*rotation=*/0);
    return findHashCollisions(
        members, some.size(), [&some](std::size_t i) { return some[i]; }, /*rotation=*/16);
}

std::vector<std::size_t> selectOnePerVersion(std::span<const MemberTraits> members) {
    std::vector<std::size_t> found;
    std::array<std::optional<std::size_t>, MemberTraits::kOverflowId + 1> slotByVersion;
    for (std::size_t row = 0; row < members.size(); ++row) {
        const MemberTraits& traits = members[row];
        if (!traits.wasEverListed || traits.isSwimscopeNode) {
            continue;
        }
        std::optional<std::size_t>& slot = slotByVersion[traits.versionId];
        if (!slot || traits.versionId == MemberTraits::kOverflowId) {
            slot = found.size();
            found.push_back(row);
        } else if (members[found[*slot]].verdict() != Verdict::Alive) {
            found[*slot] = row;
        }
    }
    return found;
}

}  // namespace

MemberIndex::MemberIndex(std::span<const MemberTraits> members)
    : addressCollisions(findAddressCollisions(members)),
      versionSamples(selectOnePerVersion(members)) {
    constexpr std::uint8_t kNoProduct = 0;
    std::uint8_t product = kNoProduct;
    for (std::size_t row = 0; row < members.size(); ++row) {
        const MemberTraits& traits = members[row];
        counts.add(traits.nodeVerdict);
        if (traits.isLivePeer() && (!traits.hasNormalizedName || traits.hasNodeId)) {
            ambiguousIdentities.push_back(row);
        }
        if (traits.isDialable()) {
            loopbackCount += traits.loopback ? 1 : 0;
        } else {
            undialableOrAbsent.push_back(row);
        }
        if (traits.productId != kNoProduct) {
            hasSingleProduct = hasSingleProduct && traits.productId != MemberTraits::kOverflowId &&
                               (product == kNoProduct || product == traits.productId);
            product = traits.productId;
        }
        hasNewMembers = hasNewMembers || traits.isNew;
    }
}

}  // namespace swimscope::diagnosis
