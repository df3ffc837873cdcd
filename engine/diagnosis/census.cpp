#include "engine/diagnosis/census.h"

#include <array>
#include <bit>
#include <cstdint>
#include <optional>

namespace swimscope::diagnosis {

namespace {

/// Of so many rows those whose place has these bits in common with another's: a sieve that lets one
/// in sixteen through by chance.
template <typename RowOf>
std::vector<std::size_t> sieved(std::span<const MemberTraits> members, std::size_t rows,
                                RowOf rowOf, int turn) {
    const std::size_t size = std::bit_ceil(16 * rows);
    std::vector<bool> once(size);
    std::vector<bool> twice(size);
    const auto bitOf = [&](std::size_t i) {
        return std::rotr(members[rowOf(i)].place, turn) & (size - 1);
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

std::vector<std::size_t> findCrowded(std::span<const MemberTraits> members) {
    const std::vector<std::size_t> some = sieved(
        members, members.size(), [](std::size_t i) { return i; }, /*turn=*/0);
    return sieved(
        members, some.size(), [&some](std::size_t i) { return some[i]; }, /*turn=*/16);
}

std::vector<std::size_t> findOneOfEachVersion(std::span<const MemberTraits> members) {
    std::vector<std::size_t> found;
    std::array<std::optional<std::size_t>, MemberTraits::kMany + 1> placeOf;
    for (std::size_t row = 0; row < members.size(); ++row) {
        const MemberTraits& traits = members[row];
        if (!traits.recorded || traits.swimscope) {
            continue;
        }
        std::optional<std::size_t>& place = placeOf[traits.versions];
        if (!place || traits.versions == MemberTraits::kMany) {
            place = found.size();
            found.push_back(row);
        } else if (members[found[*place]].verdict() != Verdict::Alive) {
            found[*place] = row;
        }
    }
    return found;
}

}  // namespace

Census::Census(std::span<const MemberTraits> members)
    : crowded(findCrowded(members)), oneOfEachVersion(findOneOfEachVersion(members)) {
    constexpr std::uint8_t kNoProduct = 0;
    std::uint8_t product = kNoProduct;
    for (std::size_t row = 0; row < members.size(); ++row) {
        const MemberTraits& traits = members[row];
        counts.add(traits.judgement);
        if (traits.present() && (!traits.plainName || traits.hasNodeId)) {
            mistakable.push_back(row);
        }
        if (traits.placed()) {
            atLoopback += traits.loopback ? 1 : 0;
        } else {
            unplaced.push_back(row);
        }
        if (traits.product != kNoProduct) {
            oneProduct = oneProduct && traits.product != MemberTraits::kMany &&
                         (product == kNoProduct || product == traits.product);
            product = traits.product;
        }
        anybodyCame = anybodyCame || traits.came;
    }
}

}  // namespace swimscope::diagnosis
