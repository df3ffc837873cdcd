#include "engine/diagnosis/rhythm.h"

#include <gtest/gtest.h>

namespace swimscope::diagnosis {
namespace {

using namespace std::chrono_literals;

/// Hundreds of members that cannot be reached make a round long, and whoever answered at its
/// beginning is still there.
TEST(Rhythm, ARoundThatTakesLongerIsWaitedFor) {
    Rhythm rhythm;
    watch::SweepProgress progress;
    progress.every = 5s;
    progress.took = 100ms;
    progress.done = true;
    rhythm.progress(progress);
    EXPECT_LT(*rhythm.patience(), 60s);
    progress.done = false;
    progress.took = 60s;
    rhythm.progress(progress);
    EXPECT_GT(*rhythm.patience(), 60s);
}

TEST(Rhythm, WhatWasReadBeforeARestCountsUntilItIsReadAgain) {
    Rhythm rhythm;
    watch::SweepProgress progress;
    progress.every = 30s;
    progress.done = true;
    rhythm.progress(progress);
    progress.every = 5s;
    progress.done = false;
    rhythm.progress(progress);
    EXPECT_GT(*rhythm.patience(), 36s);
    progress.done = true;
    rhythm.progress(progress);
    EXPECT_LT(*rhythm.patience(), 30s);
}

}  // namespace
}  // namespace swimscope::diagnosis
