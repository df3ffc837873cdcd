#include <gtest/gtest.h>

#include "engine/diagnosis/rules/likelihood.h"
#include "engine/sim/studies/diagnosis_study.h"

namespace swimscope::sim {
namespace {

using diagnosis::CauseCode;
using diagnosis::SymptomKind;

/// The table is what the simulator counts: a few of its lines are counted again.
TEST(SymptomCounts, MatchLikelihoodTable) {
    for (const CauseCode cause :
         {CauseCode::LocalFirewall, CauseCode::Hung, CauseCode::TcpBlocked}) {
        const SymptomCounts counts = countSymptoms(cause);
        for (std::size_t kind = 0; kind < diagnosis::kSymptomKindCount; ++kind) {
            const auto symptom = static_cast<SymptomKind>(kind);
            EXPECT_DOUBLE_EQ(double(counts.occurrences[kind]) / diagnosis::kTrainingRuns,
                             diagnosis::likelihood(cause, symptom).value_or(-1))
                << causeName(cause) << " and " << symptomName(symptom)
                << "; to renew the table: python3 tests/engine/sim/diagnosis_seeds.py "
                   "build/dev/bin/swimscope-node . --write";
        }
    }
}

}  // namespace
}  // namespace swimscope::sim
