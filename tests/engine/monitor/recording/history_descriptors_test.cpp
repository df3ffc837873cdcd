// Tests that the lookup of a history needs the same few file descriptors for any number of files.
#include <algorithm>
#include <filesystem>
#include <string>

#include <sys/resource.h>

#include "engine/monitor/recording/history_lookup.h"
#include "tests/engine/monitor/recording/store/store_fixture.h"

namespace swimscope::recording::store_test {

class ManyHistories : public StoreFixture {
protected:
    ManyHistories() { ::getrlimit(RLIMIT_NOFILE, &m_limit); }
    ~ManyHistories() override { ::setrlimit(RLIMIT_NOFILE, &m_limit); }

    static IdentifyingNodes listOnly(const std::string& name) {
        return {{wire::Identity::create(name, test::nodeAddress(1), {}, {}), 0,
                 wire::NodeState::Alive}};
    }
    void allowDescriptors(rlim_t more) const {
        rlim_t highest = 0;
        for (const auto& entry : std::filesystem::directory_iterator("/proc/self/fd")) {
            highest = std::max<rlim_t>(highest, std::stoul(entry.path().filename()));
        }
        const rlimit lowered{highest + more, m_limit.rlim_max};
        ASSERT_EQ(::setrlimit(RLIMIT_NOFILE, &lowered), 0);
    }

private:
    rlimit m_limit{};
};

TEST_F(ManyHistories, OldestIsFoundWithFewerDescriptorsThanFiles) {
    RecordingSettings settings{.folder = folder};
    std::string oldest;
    for (int i = 0; i < 30; ++i) {
        const std::string name = "node-" + std::to_string(i);
        path = makeHistoryPath(settings, listOnly(name));
        startSession(i * 1min);
        writer->setConnection({"", {name + ".example"}, /*requiresEncryption=*/true});
        emit(i * 1min, makeStatus({makeMember(name)}));
        commit(i * 1min + 1s);
        writer.reset();
        if (i == 0) {
            oldest = path;
        }
    }
    settings.seeds = {"node-0.example"};
    allowDescriptors(10);
    EXPECT_EQ(findHistory(settings, listOnly("node-0")).path, oldest);
    EXPECT_EQ(findKnownHistory(settings), oldest);
    EXPECT_TRUE(doSeedsRequireEncryption(settings));
}

}  // namespace swimscope::recording::store_test
