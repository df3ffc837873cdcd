#include "engine/node/wire/node_states.h"

#include <array>
#include <string>

#include <gtest/gtest.h>

namespace swimscope::wire {
namespace {

constexpr std::array<std::uint8_t, 4> kAddress{10, 0, 0, 1};
constexpr std::array<std::uint8_t, 6> kPlainVersions{1, 5, 2, 0, 0, 0};
constexpr std::array<std::uint8_t, 6> kSerfVersions{1, 5, 2, 2, 5, 4};

std::string joinNames(std::span<const PushNodeState> nodes) {
    std::string names;
    for (const PushNodeState& node : nodes) {
        names += node.name;
    }
    return names;
}

TEST(NodeStates, KeepsOrderOfMixedEncodings) {
    base::Bytes bytes = encoded(PushNodeState{"a", kAddress, 7946, {}, 1, 0, kPlainVersions});
    // {"Name": "b", "Meta": [1, 2]}
    const base::Bytes nonCanonical{0x82, 0xa4, 'N', 'a', 'm', 'e',  0xa1, 'b',
                                   0xa4, 'M',  'e', 't', 'a', 0x92, 1,    2};
    bytes.insert(bytes.end(), nonCanonical.begin(), nonCanonical.end());
    encode(PushNodeState{"c", kAddress, 7946, {}, 70000, 2, kPlainVersions}, bytes);
    bytes.push_back(0x07);
    base::BytesView rest(bytes);
    Scratch scratch;
    const auto nodes = NodeStates::decode(3, rest, scratch);
    ASSERT_TRUE(nodes);
    EXPECT_EQ(joinNames(nodes->all()), "abc");
    EXPECT_EQ(base::toHex((*nodes)[1].meta), "0102");
    EXPECT_EQ((*nodes)[1].port, 0) << "no field carries over from the previous entry";
    EXPECT_EQ((*nodes)[2].incarnation, 70000u);
    EXPECT_EQ(rest.size(), 1u);
}

TEST(NodeStates, DistrustsCountAndRejectsTruncation) {
    const base::Bytes bytes = encoded(PushNodeState{"a", kAddress, 7946, {}, 1, 0, kPlainVersions});
    Scratch scratch;
    base::BytesView whole(bytes);
    EXPECT_EQ(NodeStates::decode(~std::size_t{0}, whole, scratch)->size(), 1u);
    base::BytesView cut = base::BytesView(bytes).first(bytes.size() - 1);
    EXPECT_FALSE(NodeStates::decode(1, cut, scratch));
}

TEST(NodeStates, SamplesFirstOfEachStateAndVersions) {
    base::Bytes bytes;
    encode(PushNodeState{"a", kAddress, 1, {}, 1, 2, kPlainVersions}, bytes);
    encode(PushNodeState{"b", kAddress, 2, {}, 2, 2, kPlainVersions}, bytes);
    encode(PushNodeState{"c", kAddress, 1, {}, 1, 0, kPlainVersions}, bytes);
    encode(PushNodeState{"d", kAddress, 1, {}, 1, 0, kSerfVersions}, bytes);
    encode(PushNodeState{"e", kAddress, 1, {}, 1, 0, kPlainVersions}, bytes);
    encode(PushNodeState{"f", kAddress, 1, {}, 1, 0, {}}, bytes);
    base::BytesView rest(bytes);
    Scratch scratch;
    EXPECT_EQ(joinNames(NodeStates::decode(6, rest, scratch)->samples()), "acdf");
}

TEST(NodeStates, SamplesAllVersionCombinations) {
    base::Bytes bytes;
    for (std::uint8_t kind = 0; kind < 200; ++kind) {
        const std::array<std::uint8_t, 6> versions{1, 5, 2, 0, kind, 0};
        encode(PushNodeState{"a", kAddress, 1, {}, 1, 0, versions}, bytes);
    }
    base::BytesView rest(bytes);
    Scratch scratch;
    EXPECT_EQ(NodeStates::decode(200, rest, scratch)->samples().size(), 200u);
}

}  // namespace
}  // namespace swimscope::wire
