#include "engine/monitor/diagnosis/findings/description_selector.h"

#include <gtest/gtest.h>

namespace swimscope::diagnosis {
namespace {

TEST(DescriptionSelector, KeepsEvidenceOfTheFaultAndNotOfItsOnsetOrRecovery) {
    for (int length = 17; length < 400; length += 13) {
        DescriptionSelector selector;
        Finding finding;
        for (int second = 0; second < length + 11; ++second) {
            const bool isFault = second >= 3 && second < length;
            finding.evidence = {base::verbatim(isFault ? "1 of 3" : "2 of 3")};
            selector.addSample(base::Instant(std::chrono::seconds(second)), finding);
        }
        EXPECT_EQ(selector.selected().evidence.at(0).english(), "1 of 3") << length;
    }
}

}  // namespace
}  // namespace swimscope::diagnosis
