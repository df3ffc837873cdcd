#include "engine/monitor/diagnosis/status/cause_code.h"

#include <gtest/gtest.h>

#include "engine/products/products.h"

namespace swimscope::diagnosis {
namespace {

TEST(CauseCode, NamesRoundTrip) {
    for (const CauseCode code : products::all().causes()) {
        EXPECT_FALSE(std::string_view(causeName(code)).empty());
        EXPECT_EQ(products::all().parseCause(causeName(code)), code);
    }
}

TEST(CauseCode, RuleOfAProductRunsBeforeTheRuleThatItNames) {
    const CauseCode ring = products::all().parseCause("ring-unhealthy").value();
    EXPECT_LT(CauseCode(CauseCode::LinkBroken), ring);
    EXPECT_LT(ring, CauseCode(CauseCode::Dead));
    EXPECT_NE(ring, CauseCode(CauseCode::Dead));
}

TEST(CauseCode, RejectsUnknownName) {
    EXPECT_EQ(products::all().parseCause("weather"), std::nullopt);
}

}  // namespace
}  // namespace swimscope::diagnosis
