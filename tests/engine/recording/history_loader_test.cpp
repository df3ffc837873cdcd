#include "engine/recording/history_loader.h"

#include "tests/engine/recording/store/store_fixture.h"

namespace swimscope::recording::store_test {

using HistoryLoading = StoreFixture;

TEST_F(HistoryLoading, IgnoresTheHistoryOfAnotherCluster) {
    EXPECT_FALSE(HistoryLoader(RecordingSettings{.file = path}).load(nullptr));
    startSession();
    writer->setSeeds({"a", "b"});
    emit(0s, makeStatus({makeMember("n1")}));
    commit(1s);
    EXPECT_TRUE(HistoryLoader(RecordingSettings{.file = path, .seeds = {"c", "b"}}).load(nullptr));

    HistoryLoader other(RecordingSettings{.file = path, .seeds = {"c"}});
    const poller::MemberView view;
    EXPECT_FALSE(other.load(nullptr));
    EXPECT_FALSE(other.load(&view));
}

}  // namespace swimscope::recording::store_test
