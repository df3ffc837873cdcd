#include "engine/cluster/cluster.h"

#include <chrono>
#include <csignal>
#include <functional>
#include <memory>
#include <stdexcept>
#include <string>
#include <system_error>
#include <thread>
#include <vector>

#include <arpa/inet.h>
#include <fcntl.h>
#include <gtest/gtest.h>
#include <netinet/in.h>
#include <poll.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include "tests/support/own_host.h"

namespace swimscope {
namespace {

using namespace std::chrono_literals;

/// A member on loopback with everything that it was told.
class Party {
public:
    explicit Party(Config config) {
        config.bind = config.bind == Config().bind ? test::anyPort() : config.bind;
        config.timing = Timing::Local;
        config.onJoin = [this](const Member& member) { joined.push_back(member); };
        config.onLeave = [this](const Member& member) { gone.push_back(member); };
        config.onUpdate = [this](const Member& member) { updated.push_back(member); };
        config.onMessage = [this](const Message& message) { messages.push_back(message); };
        config.onNotice = [this](const std::string& notice) { notices.push_back(notice); };
        std::string error;
        cluster = Cluster::create(std::move(config), error);
        EXPECT_TRUE(cluster) << error;
    }
    explicit Party(const std::string& name, std::vector<std::string> seeds = {})
        : Party(named(name, std::move(seeds))) {}

    static Config named(const std::string& name, std::vector<std::string> seeds = {}) {
        Config config;
        config.name = name;
        config.seeds = std::move(seeds);
        return config;
    }
    Cluster* operator->() const { return cluster.get(); }

    std::vector<Member> joined;
    std::vector<Member> gone;
    std::vector<Member> updated;
    std::vector<Message> messages;
    std::vector<std::string> notices;
    std::unique_ptr<Cluster> cluster;
};

/// Lets the parties handle what they are told until `done`; false when that takes two minutes.
bool handleUntil(const std::vector<Party*>& parties, const std::function<bool()>& done) {
    const auto limit = std::chrono::steady_clock::now() + 2min;
    while (!done()) {
        if (std::chrono::steady_clock::now() > limit) {
            return false;
        }
        for (Party* party : parties) {
            party->cluster->dispatch(5ms);
        }
    }
    return true;
}

TEST(Cluster, MembersMeetAndHearOfEachOther) {
    Config config = Party::named("a");
    config.meta = "blue";
    Party a(config);
    Party b("b", {a->address()});
    ASSERT_TRUE(
        handleUntil({&a, &b}, [&] { return a.joined.size() == 2 && b.joined.size() == 2; }));
    // Ourselves first, as memberlist tells it.
    EXPECT_EQ(b.joined[0].name, "b");
    EXPECT_EQ(b.joined[1].name, "a");
    EXPECT_EQ(b.joined[1].meta, "blue");
    EXPECT_EQ(b.joined[1].address, a->address());
    const std::vector<Member> members = b->members();
    ASSERT_EQ(members.size(), 2u);
    EXPECT_EQ(members[0].name, "a");
    EXPECT_EQ(members[1].name, "b");
}

TEST(Cluster, BytesArriveAsTheyWereSent) {
    Party a("a");
    Party b("b", {a->address()});
    ASSERT_TRUE(
        handleUntil({&a, &b}, [&] { return a.joined.size() == 2 && b.joined.size() == 2; }));
    const std::string bytes("\0\xff by stream", 12);
    std::vector<Outcome> ends;
    const auto then = [&ends](const Outcome& outcome) { ends.push_back(outcome); };
    b->send("a", bytes, then);
    ASSERT_TRUE(handleUntil({&a, &b}, [&] { return a.messages.size() == 1 && ends.size() == 1; }));
    EXPECT_EQ(a.messages[0].bytes, bytes);
    EXPECT_TRUE(a.messages[0].reliable);
    b->sendBestEffort("a", "datagram", then);
    b->broadcast("gossip", then);
    ASSERT_TRUE(handleUntil({&a, &b}, [&] { return a.messages.size() >= 3 && ends.size() == 3; }));
    for (const Outcome& outcome : ends) {
        EXPECT_TRUE(outcome.ok) << outcome.text;
    }
    EXPECT_FALSE(a.messages[1].reliable);
    EXPECT_EQ(a.messages[1].from, b->address());
}

TEST(Cluster, OfABurstEverythingArrivesThatIsSaidToHave) {
    // Both ends of each stream are in this process.
    rlimit files{};
    ::getrlimit(RLIMIT_NOFILE, &files);
    files.rlim_cur = files.rlim_max;
    ::setrlimit(RLIMIT_NOFILE, &files);
    Party a("a");
    Party b("b", {a->address()});
    ASSERT_TRUE(handleUntil({&a, &b}, [&] { return b.joined.size() == 2; }));
    constexpr std::size_t kBurst = 1500;
    std::size_t ended = 0;
    std::size_t delivered = 0;
    for (std::size_t i = 0; i < kBurst; ++i) {
        b->send("a", "one of many", [&](const Outcome& outcome) {
            ++ended;
            delivered += outcome.ok ? 1 : 0;
        });
    }
    EXPECT_TRUE(
        handleUntil({&a, &b}, [&] { return ended == kBurst && a.messages.size() >= delivered; }))
        << a.messages.size() << " of " << delivered;
    EXPECT_GT(delivered, 0u);
}

TEST(Cluster, AnyDurationMayBeGivenAndWorkMayBeEmpty) {
    for (const auto timeout :
         {std::chrono::nanoseconds::max(), 0ns, std::chrono::nanoseconds::min()}) {
        Party a("a");
        Party b("b", {a->address()});
        b->every(1ns, {});
        b->every(std::chrono::nanoseconds::max(), [] { ADD_FAILURE(); });
        ASSERT_TRUE(handleUntil({&a, &b}, [&] { return b.joined.size() == 2; }));
        EXPECT_EQ(b->leave(timeout), timeout > 0ns);
        EXPECT_TRUE(handleUntil({&a, &b}, [&] { return a.gone.size() == 1; }));
    }
}

TEST(Cluster, WhatDoesNotFitIsRefusedWithAReason) {
    Party a("a");
    Party b("b", {a->address()});
    ASSERT_TRUE(handleUntil({&a, &b}, [&] { return b.joined.size() == 2; }));
    std::vector<Outcome> ends;
    const auto then = [&ends](const Outcome& outcome) { ends.push_back(outcome); };
    b->send("nobody", "x", then);
    b->broadcast(std::string(1400, 'x'), then);
    b->setMeta(std::string(513, 'x'), then);
    b->ping("nobody", then);
    ASSERT_TRUE(handleUntil({&b}, [&] { return ends.size() == 4; }));
    for (const Outcome& outcome : ends) {
        EXPECT_FALSE(outcome.ok);
        EXPECT_FALSE(outcome.text.empty());
    }
}

TEST(Cluster, APingIsTimedAndNewMetadataIsHeard) {
    Party a("a");
    Party b("b", {a->address()});
    ASSERT_TRUE(
        handleUntil({&a, &b}, [&] { return a.joined.size() == 2 && b.joined.size() == 2; }));
    std::vector<Outcome> ends;
    b->ping("a", [&ends](const Outcome& outcome) { ends.push_back(outcome); });
    b->setMeta("green");
    ASSERT_TRUE(handleUntil({&a, &b}, [&] { return !ends.empty() && !a.updated.empty(); }));
    EXPECT_TRUE(ends[0].ok);
    EXPECT_GT(ends[0].took, 0ns);
    EXPECT_EQ(a.updated[0].meta, "green");
}

TEST(Cluster, WhoLeavesHasLeftAndWhoVanishesIsDead) {
    Party a("a");
    Party b("b", {a->address()});
    Party c("c", {a->address()});
    ASSERT_TRUE(handleUntil({&a, &b, &c}, [&] {
        return a.joined.size() == 3 && b.joined.size() == 3 && c.joined.size() == 3;
    }));
    EXPECT_TRUE(b->leave());
    ASSERT_TRUE(handleUntil({&a, &c}, [&] { return a.gone.size() == 1; }));
    EXPECT_EQ(a.gone[0].name, "b");
    EXPECT_EQ(a.gone[0].state, MemberState::Left);
    c.cluster.reset();
    ASSERT_TRUE(handleUntil({&a}, [&] { return a.gone.size() == 2; }));
    EXPECT_EQ(a.gone[1].name, "c");
    EXPECT_EQ(a.gone[1].state, MemberState::Dead);
    EXPECT_EQ(a->members().size(), 1u);
}

TEST(Cluster, SeedsMayStartLater) {
    const std::string seed = test::closedAddress(2);
    Party early("early", {seed});
    ASSERT_TRUE(handleUntil({&early}, [&] { return !early.notices.empty(); }));
    EXPECT_NE(early.notices[0].find(seed), std::string::npos) << early.notices[0];
    Config config = Party::named("late");
    config.bind = seed;
    Party late(config);
    ASSERT_TRUE(handleUntil({&early, &late}, [&] { return early.joined.size() == 2; }));
    EXPECT_TRUE(handleUntil({&early}, [&] { return early.notices.size() == 2; }));
}

TEST(Cluster, AHandlerThatTakesLongMakesNobodyThinkThatWeAreDead) {
    Party a("a");
    Party b("b", {a->address()});
    ASSERT_TRUE(
        handleUntil({&a, &b}, [&] { return a.joined.size() == 2 && b.joined.size() == 2; }));
    // Nobody handles anything for b, and a pings it all the same.
    int answered = 0;
    a->every(10ms, [&] {
        a->ping("b", [&answered](const Outcome& outcome) { answered += outcome.ok ? 1 : 0; });
    });
    ASSERT_TRUE(handleUntil({&a}, [&] { return answered >= 20; }));
    EXPECT_TRUE(a.gone.empty());
}

TEST(Cluster, HandlersMayCallBack) {
    Party a("a");
    std::vector<Member> seen;
    std::unique_ptr<Cluster> b;
    Config config = Party::named("b", {a->address()});
    config.bind = test::anyPort();
    config.onJoin = [&](const Member& member) {
        seen = b->members();
        if (member.name == "a") {
            b->send("a", "hello", [&](const Outcome&) {
                b->leave();
                b->stop();
            });
        }
    };
    std::string error;
    b = Cluster::create(config, error);
    ASSERT_TRUE(b) << error;
    b->run();
    EXPECT_EQ(seen.size(), 2u);
    ASSERT_TRUE(handleUntil({&a}, [&] { return !a.messages.empty() && !a.gone.empty(); }));
    EXPECT_EQ(a.messages[0].bytes, "hello");
}

TEST(Cluster, ASignalHandlerMayEndTheRun) {
    static Cluster* running = nullptr;
    Party a("a");
    running = a.cluster.get();
    const auto before = std::signal(SIGUSR1, [](int) { running->stop(); });
    a->every(1ms, [] { std::raise(SIGUSR1); });
    a->run();
    std::signal(SIGUSR1, before);
    EXPECT_FALSE(a.joined.empty());
}

TEST(Cluster, ItsDescriptorIsReadableWhileThereIsSomethingToTell) {
    Party a("a");
    pollfd waiting{a->fd(), POLLIN, 0};
    ASSERT_EQ(::poll(&waiting, 1, 60'000), 1);
    EXPECT_TRUE(a->dispatch());
    EXPECT_EQ(a.joined.size(), 1u);
    EXPECT_EQ(::poll(&waiting, 1, 0), 0);
    EXPECT_FALSE(a->dispatch());
}

TEST(Cluster, WhatAHandlerThrowsComesOutAndTheRestIsKept) {
    Party a("a");
    ASSERT_TRUE(handleUntil({&a}, [&] { return a.joined.size() == 1; }));
    int later = 0;
    a->ping("nobody", [](const Outcome&) { throw std::runtime_error("no"); });
    a->ping("nobody", [&later](const Outcome&) { ++later; });
    EXPECT_THROW(handleUntil({&a}, [] { return false; }), std::runtime_error);
    EXPECT_TRUE(handleUntil({&a}, [&] { return later == 1; }));
}

TEST(Cluster, AnyThreadMayAsk) {
    Party a("a");
    std::vector<std::thread> threads;
    for (int i = 0; i < 4; ++i) {
        threads.emplace_back([&a] {
            for (int round = 0; round < 50; ++round) {
                EXPECT_EQ(a->members().size(), 1u);
                a->broadcast("x");
            }
        });
    }
    for (std::thread& thread : threads) {
        thread.join();
    }
}

TEST(Cluster, OnlyTheSameKeyAndLabelAreACluster) {
    const std::string key = "8jTnC6WzYmdV6QsYsX8DqA==";
    Config config = Party::named("a");
    config.keys = {key};
    config.label = "blue";
    Party a(config);
    config.name = "b";
    config.seeds = {a->address()};
    Party b(config);
    Party stranger("stranger", {a->address()});
    ASSERT_TRUE(handleUntil({&a, &b, &stranger}, [&] {
        return b.joined.size() == 2 && !stranger.notices.empty() && !a.notices.empty();
    }));
    EXPECT_EQ(stranger.joined.size(), 1u);
}

/// Every open descriptor of this process that a child would inherit.
std::vector<int> inheritable() {
    std::vector<int> found;
    for (int fd = 0; fd < 1024; ++fd) {
        if (const int flags = ::fcntl(fd, F_GETFD); flags >= 0 && (flags & FD_CLOEXEC) == 0) {
            found.push_back(fd);
        }
    }
    return found;
}

TEST(Cluster, AChildProcessInheritsNothingOfIt) {
    const std::vector<int> before = inheritable();
    // A seed that says nothing keeps a dialled stream open, and its own dialling an accepted one.
    const int seed = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    sockaddr_in at{AF_INET, 0, {htonl(INADDR_LOOPBACK)}, {}};
    auto* address = reinterpret_cast<sockaddr*>(&at);
    socklen_t size = sizeof at;
    ASSERT_EQ(::bind(seed, address, size) | ::listen(seed, 1) | ::getsockname(seed, address, &size),
              0);
    Party a("a", {"127.0.0.1:" + std::to_string(ntohs(at.sin_port))});
    const int dialled = ::accept4(seed, nullptr, nullptr, SOCK_CLOEXEC);
    const int accepted = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    const std::string host = test::ownHost();
    at.sin_addr.s_addr = ::inet_addr(host.c_str());
    at.sin_port =
        htons(static_cast<std::uint16_t>(std::stoi(a->address().substr(host.size() + 1))));
    ASSERT_EQ(::connect(accepted, address, size), 0);
    // Streams are accepted in their order.
    Party b("b", {a->address()});
    ASSERT_TRUE(handleUntil({&a, &b}, [&] { return b.joined.size() == 2; }));
    EXPECT_EQ(inheritable(), before);
    for (const int fd : {seed, dialled, accepted}) {
        ::close(fd);
    }
}

TEST(Cluster, AForkedChildThatDestroysItLeavesTheParentAMember) {
    Party a("a");
    ASSERT_TRUE(handleUntil({&a}, [&] { return a.joined.size() == 1; }));
    const pid_t child = ::fork();
    if (child == 0) {
        a.cluster.reset();
        ::_exit(0);
    }
    int status = -1;
    ASSERT_EQ(::waitpid(child, &status, 0), child);
    EXPECT_EQ(status, 0);
    Party b("b", {a->address()});
    EXPECT_TRUE(handleUntil({&a, &b}, [&] { return a.joined.size() == 2; }));
}

TEST(Cluster, ANoticeHoldsNoControlCharacterOfAPeer) {
    const std::string name = "e\nvil\x1b[2J";
    Party a("a");
    Party first(name, {a->address()});
    ASSERT_TRUE(handleUntil({&a, &first}, [&] { return a.joined.size() == 2; }));
    EXPECT_EQ(a.joined[1].name, name);
    Party second(name, {a->address()});
    ASSERT_TRUE(handleUntil({&a, &second}, [&] { return !a.notices.empty(); }));
    EXPECT_NE(a.notices[0].find("vil"), std::string::npos) << a.notices[0];
    EXPECT_EQ(a.notices[0].find_first_of("\n\x1b"), std::string::npos) << a.notices[0];
}

/// The sanitizer needs descriptors itself to check an object of a type that it has not met before.
void meetTheTypesOfAFailedStart() {
    Party first("first");
    // By the second answer its thread has been once through its loop.
    EXPECT_EQ(first->members().size() + first->members().size(), 2u);
    Config second = Party::named("second");
    second.bind = first->address();
    std::string error;
    EXPECT_FALSE(Cluster::create(second, error));
    const std::system_error thrown(std::make_error_code(std::errc::too_many_files_open));
    const std::runtime_error& caught = thrown;
    error = caught.what();
}

TEST(Cluster, WithoutDescriptorsToSpareItSaysSoAndThrowsNothing) {
    meetTheTypesOfAFailedStart();
    rlimit usual{};
    ASSERT_EQ(::getrlimit(RLIMIT_NOFILE, &usual), 0);
    Config config = Party::named("a");
    config.bind = test::anyPort();
    std::unique_ptr<Cluster> cluster;
    for (rlimit few{0, usual.rlim_max}; !cluster && few.rlim_cur < usual.rlim_cur; ++few.rlim_cur) {
        std::string error;
        ::setrlimit(RLIMIT_NOFILE, &few);
        EXPECT_NO_THROW(cluster = Cluster::create(config, error));
        ::setrlimit(RLIMIT_NOFILE, &usual);
        EXPECT_TRUE(cluster || error.find("files") != std::string::npos) << error;
    }
    EXPECT_TRUE(cluster);
}

TEST(Cluster, AWrongSettingIsNamed) {
    const auto refusal = [](const std::function<void(Config&)>& change) {
        Config config = Party::named("a");
        config.bind = test::anyPort();
        change(config);
        std::string error;
        EXPECT_FALSE(Cluster::create(config, error));
        return error;
    };
    EXPECT_NE(refusal([](Config& c) { c.bind = "nowhere"; }).find("nowhere"), std::string::npos);
    EXPECT_NE(refusal([](Config& c) { c.seeds = {"a:b:c"}; }).find("a:b:c"), std::string::npos);
    EXPECT_NE(refusal([](Config& c) { c.advertise = "0.0.0.0"; }).find("0.0.0.0"),
              std::string::npos);
    for (const char* ofMany : {"224.0.0.1", "255.255.255.255", "[ff02::1]:7946"}) {
        EXPECT_NE(refusal([&](Config& c) { c.advertise = ofMany; }).find("others can reach"),
                  std::string::npos);
    }
    EXPECT_NE(refusal([](Config& c) { c.name.assign(256, 'n'); }).find("255"), std::string::npos);
    EXPECT_NE(refusal([](Config& c) { c.label.assign(256, 'l'); }).find("256"), std::string::npos);
    EXPECT_NE(refusal([](Config& c) { c.meta.assign(513, 'm'); }).find("513"), std::string::npos);
    EXPECT_FALSE(refusal([](Config& c) { c.keys = {"short"}; }).empty());
    Party a("a");
    EXPECT_NE(refusal([&](Config& c) { c.bind = a->address(); }).find("in use"), std::string::npos);
}

}  // namespace
}  // namespace swimscope
