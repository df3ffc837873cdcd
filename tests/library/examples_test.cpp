#include "running.h"
#include "tests/support/own_host.h"

namespace swimscope::examples {
namespace {

std::string program(const std::string& name) {
    return SWIMSCOPE_EXAMPLES "/" + name + "/" + name;
}

TEST(Hello, JoinsASeedThatComesLaterAndGreetsIt) {
    const std::string seed = test::closedAddress(1);
    Running late(program("hello"), {"late", test::anyPort(2), seed});
    ASSERT_TRUE(late.says("late is here"));
    Running first(program("hello"), {"first", seed});
    ASSERT_TRUE(late.says("first is here"));
    EXPECT_TRUE(first.says("heard: hello from late"));
    EXPECT_TRUE(late.says("heard: hello from first"));
    EXPECT_EQ(late.end(), 0);
    EXPECT_TRUE(first.says("late has gone"));
    EXPECT_EQ(first.end(), 0);
}

TEST(Hello, SaysWhyItCannotStart) {
    Running wrong(program("hello"), {"n", "192.0.2.1:1"});
    EXPECT_EQ(wrong.exitCode(), 1);
}

/// Two channels that know each other.
struct Channels {
    std::string seed = test::closedAddress(1);
    Running a{program("message_channel"), {"a", seed}};
    Running b{program("message_channel"), {"b", test::anyPort(2), seed}};
    Channels() {
        EXPECT_TRUE(a.says("member b"));
        EXPECT_TRUE(b.says("member a"));
    }
};

TEST(MessageChannel, GossipsWhatIsSmallAndStreamsWhatIsLarge) {
    Channels channels;
    channels.a.hears(std::string(700, 'x') + "\n");
    EXPECT_TRUE(channels.b.says("received 700 bytes by gossip"));
    channels.a.hears(std::string(701, 'x') + "\n");
    EXPECT_TRUE(channels.b.says("received 701 bytes by stream"));
    channels.b.hears("back\n");
    EXPECT_TRUE(channels.a.says("received 4 bytes by gossip"));
    EXPECT_EQ(channels.a.end(), 0);
    EXPECT_EQ(channels.b.end(), 0);
}

TEST(MessageChannel, DropsAndCountsWhatItsQueueCannotHold) {
    Channels channels;
    channels.b.signal(SIGSTOP);
    const std::string large = std::string(1000, 'x') + "\n";
    for (int i = 0; i < 250; ++i) {
        channels.a.hears(large);
    }
    EXPECT_TRUE(channels.a.says("dropped 1 so far"));
    channels.b.signal(SIGCONT);
    EXPECT_TRUE(channels.b.says("received 1000 bytes by stream"));
}

/// All that a server says to whoever connects.
std::string askAt(int port) {
    const int fd = ::socket(AF_INET, SOCK_STREAM, 0);
    sockaddr_in address{};
    address.sin_family = AF_INET;
    address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    address.sin_port = htons(static_cast<std::uint16_t>(port));
    EXPECT_EQ(::connect(fd, reinterpret_cast<sockaddr*>(&address), sizeof address), 0);
    std::string text;
    char buffer[4096];
    for (ssize_t size = 0; (size = ::read(fd, buffer, sizeof buffer)) > 0;) {
        text.append(buffer, static_cast<std::size_t>(size));
    }
    ::close(fd);
    return text;
}

TEST(OwnLoop, ServesItsClientsAndIsAMember) {
    const std::string seed = test::closedAddress(1);
    Running server(program("own_loop"), {"server", seed});
    ASSERT_TRUE(server.says("ask at port "));
    const int port = std::stoi(server.line.substr(server.line.rfind(' ')));
    Running other(program("hello"), {"other", test::anyPort(2), seed});
    ASSERT_TRUE(server.says("other is here"));
    const std::string members = askAt(port);
    EXPECT_NE(members.find("other " + test::ownHost(2) + ":"), std::string::npos) << members;
    EXPECT_NE(members.find("server " + seed), std::string::npos) << members;
    EXPECT_EQ(server.end(), 0);
    EXPECT_TRUE(other.says("server has gone"));
}

TEST(OwnTransport, NoticesADeathInVirtualTime) {
    Running first(program("own_transport"), {"7"});
    EXPECT_TRUE(first.says("five members"));
    EXPECT_TRUE(first.says("holds member-5 dead"));
    EXPECT_EQ(first.exitCode(), 0);
}

}  // namespace
}  // namespace swimscope::examples
