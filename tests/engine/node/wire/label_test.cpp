#include "engine/node/wire/label.h"

#include <gtest/gtest.h>

namespace swimscope::wire {
namespace {

using Verdict = LabelCheck::Verdict;

Security withLabel(std::string label, bool skip = false) {
    Security security;
    security.label = std::move(label);
    security.skipInboundLabelCheck = skip;
    return security;
}

Verdict verdictOn(const base::Bytes& bytes, const Security& security) {
    return checkLabel(bytes, security).verdict;
}

const base::Bytes kLabeled = {0xf4, 3, 'l', 'a', 'b', 8};
const base::Bytes kBare = {8, 1};

TEST(Label, StripsMatchingLabel) {
    const LabelCheck check = checkLabel(kLabeled, withLabel("lab"));
    EXPECT_EQ(check.verdict, Verdict::Accepted);
    EXPECT_EQ(check.headerLength, 5u);
    EXPECT_EQ(checkLabel(kBare, withLabel("")).headerLength, 0u);
    EXPECT_EQ(verdictOn(kBare, withLabel("")), Verdict::Accepted);
}

TEST(Label, RejectsMismatchedLabel) {
    EXPECT_EQ(verdictOn(kLabeled, withLabel("")), Verdict::Refused);
    EXPECT_EQ(verdictOn(kLabeled, withLabel("la")), Verdict::Refused);
    EXPECT_EQ(verdictOn(kBare, withLabel("lab")), Verdict::Refused);
    EXPECT_EQ(verdictOn({0xf4, 0}, withLabel("")), Verdict::Refused);
}

TEST(Label, TruncatedHeaderNeedsMoreData) {
    for (std::size_t length = 0; length < 5; ++length) {
        const base::Bytes cut(kLabeled.begin(), kLabeled.begin() + static_cast<long>(length));
        EXPECT_EQ(verdictOn(cut, withLabel("lab")), Verdict::NeedMore) << length;
    }
}

TEST(Label, SkipInboundCheckRequiresNoHeader) {
    EXPECT_EQ(verdictOn(kBare, withLabel("lab", /*skip=*/true)), Verdict::Accepted);
    EXPECT_EQ(verdictOn(kLabeled, withLabel("lab", /*skip=*/true)), Verdict::Refused);
}

TEST(Label, WritesHeaderOnlyWithLabel) {
    base::Bytes out;
    appendLabelHeader(withLabel(""), out);
    EXPECT_TRUE(out.empty());
    appendLabelHeader(withLabel("lab"), out);
    EXPECT_EQ(base::toHex(out), "f4036c6162");
}

TEST(Label, RoundTripsLongestLabel) {
    const Security security = withLabel(std::string(255, '\xff'));
    base::Bytes out;
    appendLabelHeader(security, out);
    EXPECT_EQ(checkLabel(out, security).headerLength, 257u);
}

}  // namespace
}  // namespace swimscope::wire
