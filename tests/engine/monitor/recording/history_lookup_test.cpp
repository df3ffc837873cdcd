#include "engine/monitor/recording/history_lookup.h"

#include <filesystem>
#include <fstream>

#include "tests/engine/monitor/recording/store/store_fixture.h"

namespace swimscope::recording::store_test {

class HistoryLookup : public StoreFixture {
protected:
    /// Returns one node per letter. By default, they have the address that makeMember() uses.
    static IdentifyingNodes makeNodes(std::string_view names, std::uint8_t host = 1) {
        IdentifyingNodes nodes;
        for (const char name : names) {
            nodes.push_back(
                {wire::Identity::create(std::string(1, name), test::nodeAddress(host), {}, {}), 0,
                 wire::NodeState::Alive});
        }
        return nodes;
    }
    static std::string find(const RecordingSettings& settings, const IdentifyingNodes& list) {
        return findHistory(settings, list).path;
    }
    RecordingSettings inFolder(RecordingSettings settings) const {
        settings.folder = folder;
        return settings;
    }
    /// Records a session in the named file or in a new file of the folder, and returns the path.
    std::string record(const RecordingSettings& settings, std::string_view names, Offset at = 0s,
                       bool requiresEncryption = false) {
        path = settings.file.empty() ? makeHistoryPath(settings, makeNodes(names)) : settings.file;
        startSession(at);
        writer->setConnection({settings.profileId, settings.seeds, requiresEncryption});
        diagnosis::ClusterStatus status;
        for (const char name : names) {
            status.members.append(makeMember(std::string(1, name)));
        }
        emit(at, status);
        commit(at + 1s);
        writer.reset();
        return path;
    }
};

TEST_F(HistoryLookup, RequiresTheLabelAndTheCommand) {
    const RecordingSettings settings = inFolder({.label = "../eu", .via = "ssh a"});
    const std::string saved = record(settings, "abcde");
    EXPECT_EQ(std::filesystem::path(saved).parent_path(), folder);
    EXPECT_EQ(find(settings, makeNodes("def")), saved);
    EXPECT_EQ(find(inFolder({.label = "us", .via = "ssh a"}), makeNodes("abcde")), "");
    EXPECT_EQ(find(inFolder({.label = "../eu", .via = "ssh b"}), makeNodes("abcde")), "");
}

TEST_F(HistoryLookup, RequiresMostNodesOfTheListOrAllOfTheHistory) {
    const RecordingSettings settings = inFolder({});
    const std::string saved = record(settings, "abcd");
    for (const char* names : {"abcd", "abcx", "a", "ab", "abx", "abcdstuvwxyz"}) {
        EXPECT_EQ(find(settings, makeNodes(names)), saved) << names;
    }
    for (const char* names : {"abxy", "abcwxyz", "ax", "awxyz", "abvwxyz", "x"}) {
        EXPECT_EQ(find(settings, makeNodes(names)), "") << names;
    }
}

TEST_F(HistoryLookup, OneMovedNodeDoesNotSelectItsFormerHistory) {
    const RecordingSettings settings = inFolder({});
    const std::string saved = record(settings, "a");
    EXPECT_EQ(find(settings, makeNodes("a")), saved);
    EXPECT_EQ(find(settings, makeNodes("ax")), "");
}

TEST_F(HistoryLookup, NewClusterDoesNotGetTheFileOfOneThatBeganWithTheSameNodes) {
    const RecordingSettings settings = inFolder({});
    const std::string saved = record(settings, "ab");
    record({.file = saved}, "xy", 1h);
    EXPECT_EQ(find(settings, makeNodes("ab")), "");
    EXPECT_NE(makeHistoryPath(settings, makeNodes("ab")), saved);
}

TEST_F(HistoryLookup, EachSeedRequiresEncryptionAsInItsLastSession) {
    record(inFolder({.seeds = {"one", "two"}}), "ab", 1h, /*requiresEncryption=*/true);
    record(inFolder({.seeds = {"two"}}), "xy", 2h);
    EXPECT_TRUE(doSeedsRequireEncryption(inFolder({.seeds = {"one"}})));
    EXPECT_TRUE(doSeedsRequireEncryption(inFolder({.seeds = {"one", "two", "three"}})));
    EXPECT_FALSE(doSeedsRequireEncryption(inFolder({.seeds = {"two"}})));
}

TEST_F(HistoryLookup, AppliesOneRuleToAFolderAndANamedFile) {
    for (RecordingSettings settings : {inFolder({}), RecordingSettings{.file = folder + "/f"}}) {
        SCOPED_TRACE(settings.file);
        settings.seeds = {"prod-1", "prod-2"};
        const std::string saved = record(settings, "ab");

        settings.seeds = {"prod-2", "prod-1"};
        EXPECT_EQ(findKnownHistory(settings), saved);
        EXPECT_EQ(find(settings, makeNodes("ab", 2)), saved) << "new addresses";
        EXPECT_EQ(find(settings, makeNodes("xy")), "") << "another cluster at the seeds";
        settings.seeds = {"prod-2"};
        EXPECT_EQ(findKnownHistory(settings), "");
        EXPECT_EQ(find(settings, makeNodes("ab")), saved);
        EXPECT_EQ(find(settings, makeNodes("ab", 2)), "") << "only the same names";
    }
}

TEST_F(HistoryLookup, LoopbackSeedDoesNotIdentifyACluster) {
    for (const char* seed : {"127.0.0.1", "a/127.0.0.2:7946", "localhost:1", "::1", "[::1]:7946"}) {
        const RecordingSettings settings = inFolder({.label = seed, .seeds = {seed}});
        const std::string saved = record(settings, "ab");
        EXPECT_EQ(findKnownHistory(settings), "");
        EXPECT_EQ(find(settings, makeNodes("a")), saved);
        EXPECT_EQ(find(settings, makeNodes("ab", 2)), "");
    }
}

TEST_F(HistoryLookup, SwimscopeNodesIdentifyOnlyAClusterOfTheirOwn) {
    poller::MemberView view;
    const auto add = [&view](const char* name, std::string_view meta = {}) {
        view.rows.edit().push_back({makeMember(name, Verdict::Alive, meta).identity()});
    };
    add("local");
    EXPECT_TRUE(listIdentifyingNodes(view, "local").empty());
    add("tagged", "swimscope=0.6.0");
    add("swimscope-laptop");
    add("~swimscope-laptop-2");
    EXPECT_EQ(listIdentifyingNodes(view, "local"),
              IdentifyingNodes(view.rows.begin() + 1, view.rows.end()));
    add("a");
    EXPECT_EQ(listIdentifyingNodes(view, "local"), IdentifyingNodes{view.rows.back()});
}

TEST_F(HistoryLookup, FormerLocalNodeDoesNotSelectItsHistory) {
    const RecordingSettings settings = inFolder({});
    path = makeHistoryPath(settings, makeNodes("a"));
    startSession(0s);
    diagnosis::NodeEvaluation local;
    local.isVisitor = true;
    emit(0s, makeStatus({makeMember("a"), {makeMember("x").identity(), local}}));
    commit(1s);
    writer.reset();
    EXPECT_EQ(find(settings, makeNodes("x")), "");
    EXPECT_EQ(find(settings, makeNodes("a")), path);
}

TEST_F(HistoryLookup, OffersTheOnlyClusterThatListsASeed) {
    using Texts = std::vector<std::string>;
    const base::Endpoint node = test::nodeAddress(1);
    const auto offer = [&](const Texts& seeds, const std::string& label = {}) {
        const auto cluster =
            findClusterOfSeeds(inFolder({.label = label, .seeds = seeds}), node.port);
        return cluster ? cluster->seeds : Texts();
    };
    const Texts saved{"prod-1", "prod-2:9"};
    record(inFolder({.seeds = {"prod-1", "localhost", "prod-2:9"}}), "ab");
    EXPECT_EQ(offer({node.ip.toString()}), saved);
    EXPECT_EQ(offer({"other", "a/prod-2:9"}), saved);
    EXPECT_EQ(offer({node.ip.toString() + ":9", "prod-2", "localhost"}), Texts());
    EXPECT_EQ(offer({node.toString()}, "staging"), Texts());
    EXPECT_EQ(offer(saved), Texts()) << "the session polls the nodes of a known history";

    record(inFolder({.seeds = {"127.0.0.1"}}), "x", 1h);
    EXPECT_EQ(offer({node.toString()}), Texts()) << "two clusters have had the address";
    record(inFolder({.label = "eu", .seeds = {"127.0.0.1"}}), "x", 2h);
    EXPECT_EQ(offer({node.toString()}, "eu"), Texts{node.toString()});
}

TEST_F(HistoryLookup, KnownHistoryIsTheMostRecentOne) {
    const RecordingSettings settings = inFolder({.seeds = {"seed"}});
    record(settings, "ab", 1h);
    const std::string recent = record(settings, "cd", 3h);
    record(settings, "ef", 2h);
    EXPECT_EQ(findKnownHistory(settings), recent);
}

TEST_F(HistoryLookup, NoticesEachChangeOfAHistoryThatWasListed) {
    const RecordingSettings settings = inFolder({.seeds = {"old"}});
    const std::string first = record(settings, "ab");
    std::filesystem::last_write_time(first, std::filesystem::last_write_time(first) - 1h);
    record(inFolder({.seeds = {"other"}}), "cd");
    EXPECT_EQ(findKnownHistory(settings), first);

    record({.file = first, .seeds = {"new"}}, "ab", 1h);
    EXPECT_EQ(findKnownHistory(settings), "");
    EXPECT_EQ(findKnownHistory(inFolder({.seeds = {"new"}})), first);
    std::filesystem::remove(first);
    EXPECT_EQ(findKnownHistory(inFolder({.seeds = {"new"}})), "");
}

TEST_F(HistoryLookup, ReadsAHistoryAgainAfterAReadError) {
    const RecordingSettings settings = inFolder({.seeds = {"old"}});
    const std::string first = record(settings, "ab");
    const auto offset = std::stol(runSql(first,
                                         "SELECT (rootpage - 1) * page_size FROM sqlite_schema, "
                                         "pragma_page_size WHERE name = 'seeds'"));
    const auto modified = std::filesystem::last_write_time(first) - 1h;
    const auto writePageType = [&](char type) {
        std::fstream(first, std::ios::in | std::ios::out | std::ios::binary)
            .seekp(offset)
            .put(type);
        std::filesystem::last_write_time(first, modified);
    };
    record(inFolder({.seeds = {"other"}}), "cd");

    writePageType(0);
    EXPECT_EQ(findKnownHistory(settings), "");
    constexpr char kTableLeaf = 13;
    writePageType(kTableLeaf);
    EXPECT_EQ(findKnownHistory(settings), first);
}

TEST_F(HistoryLookup, ProfileContinuesAnUnnamedHistoryButNotThatOfAnotherProfile) {
    const std::string saved = record(inFolder({}), "ab");
    EXPECT_EQ(find(inFolder({.profileId = "one"}), makeNodes("ab")), saved);
    record({.file = saved, .profileId = "one"}, "ab", 1h);
    EXPECT_EQ(find(inFolder({}), makeNodes("ab")), saved);
    record({.file = saved}, "ab", 2h);

    const RecordingSettings other = inFolder({.profileId = "two"});
    EXPECT_EQ(find(other, makeNodes("ab")), "");
    EXPECT_NE(makeHistoryPath(other, makeNodes("ab")), saved);
}

}  // namespace swimscope::recording::store_test
