#include <cstdlib>

#include "running.h"
#include "tests/support/loopback_address.h"

namespace swimscope::examples {
namespace {

std::string program(const std::string& name) {
    // follow_guide.cmake selects its own build.
    const char* selected = std::getenv("SWIMSCOPE_EXAMPLES");
    const std::string folder = selected != nullptr ? selected : SWIMSCOPE_EXAMPLES;
    return folder + "/" + name + "/" + name;
}

TEST(Hello, JoinsLateSeedAndSendsGreeting) {
    const std::string seed = test::closedAddress(1);
    ExampleProcess late(program("hello"), {"late", test::anyPort(2), seed});
    ASSERT_TRUE(late.waitForOutput("late joined"));
    ExampleProcess first(program("hello"), {"first", seed});
    ASSERT_TRUE(late.waitForOutput("first joined"));
    EXPECT_TRUE(first.waitForOutput("received: hello from late"));
    EXPECT_TRUE(late.waitForOutput("received: hello from first"));
    EXPECT_EQ(late.terminate(), 0);
    EXPECT_TRUE(first.waitForOutput("late left or failed"));
    EXPECT_EQ(first.terminate(), 0);
}

TEST(Hello, ExitsWithErrorIfBindFails) {
    ExampleProcess wrong(program("hello"), {"n", "192.0.2.1:1"});
    EXPECT_EQ(wrong.exitCode(), 1);
}

TEST(KeyValue, ReplicatesValueThatIsTooLargeForGossip) {
    const std::string seed = test::closedAddress(1);
    const std::string value(2000, 'x');
    ExampleProcess first(program("key_value"), {"first", seed});
    first.writeInput("large " + value + "\n");
    ASSERT_TRUE(first.waitForOutput("large = "));
    ExampleProcess late(program("key_value"), {"late", test::anyPort(2), seed});
    EXPECT_TRUE(late.waitForOutput("large = " + value));
}

TEST(KeyValue, ReplicatesValueWithSpaces) {
    const std::string seed = test::closedAddress(1);
    ExampleProcess first(program("key_value"), {"first", seed});
    first.writeInput("greeting hello world\nsize 2\n");
    ASSERT_TRUE(first.waitForOutput("size = 2"));
    ExampleProcess late(program("key_value"), {"late", test::anyPort(2), seed});
    EXPECT_TRUE(late.waitForOutput("greeting = hello world"));
}

TEST(KeyValue, ExitsWithSuccessOnlyIfItsWritesWereSent) {
    const std::string seed = test::closedAddress(1);
    const auto write = [&seed](const std::string& key, std::size_t size) {
        ExampleProcess writer(program("key_value"), {key, test::anyPort(2), seed});
        writer.writeInput(key + " " + std::string(size, 'x') + "\n");
        writer.closeInput();
        return writer.exitCode();
    };
    EXPECT_EQ(write("small", 5), 1);
    EXPECT_EQ(write("large", 5000), 1);

    ExampleProcess first(program("key_value"), {"first", seed});
    ASSERT_TRUE(first.waitForOutput("first joined"));
    EXPECT_EQ(write("small", 5), 0);
    EXPECT_TRUE(first.waitForOutput("small = xxxxx"));
    EXPECT_EQ(write("large", 5000), 0);
    EXPECT_TRUE(first.waitForOutput("large = " + std::string(5000, 'x')));
}

/// Connects to `port` and returns everything that the server sends.
std::string readFromPort(int port) {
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

TEST(CustomLoop, ServesClientsWhileJoined) {
    const std::string seed = test::closedAddress(1);
    ExampleProcess server(program("custom_loop"), {"server", seed});
    ASSERT_TRUE(server.waitForOutput("listening on port "));
    const int port = std::stoi(server.line.substr(server.line.rfind(' ')));
    ExampleProcess other(program("hello"), {"other", test::anyPort(2), seed});
    ASSERT_TRUE(server.waitForOutput("other joined"));
    const std::string members = readFromPort(port);
    EXPECT_NE(members.find("other " + test::loopbackHost(2) + ":"), std::string::npos) << members;
    EXPECT_NE(members.find("server " + seed), std::string::npos) << members;
    EXPECT_EQ(server.terminate(), 0);
    EXPECT_TRUE(other.waitForOutput("server left or failed"));
}

TEST(CustomTransport, DetectsFailureInVirtualTime) {
    ExampleProcess first(program("custom_transport"), {"7"});
    EXPECT_TRUE(first.waitForOutput("5 nodes converged"));
    EXPECT_TRUE(first.waitForOutput("marked node-5 dead"));
    EXPECT_EQ(first.exitCode(), 0);
}

}  // namespace
}  // namespace swimscope::examples
