#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "engine/common/base/text_file.h"
#include "engine/simulator/lab/run/saved_run.h"

namespace swimscope::lab {
namespace {

TEST(StoredRun, OfRelease080ReplaysAndIsSavedAgainUnchanged) {
    const auto file = base::readFile(SWIMSCOPE_VECTORS "/lab_0.8.0.run", 10'000);
    ASSERT_TRUE(file) << file.error();
    const auto saved = readRun(*file);
    ASSERT_TRUE(saved) << saved.error();
    lab::Run run(saved->lesson, saved->protocol, saved->actions);
    run.advance(saved->end);
    EXPECT_EQ(base::english(run.problems()), std::vector<std::string>());
    // The text has the options, the actions, the script and the hash of the whole trace.
    EXPECT_EQ(writeRun(run), *file);
}

}  // namespace
}  // namespace swimscope::lab
