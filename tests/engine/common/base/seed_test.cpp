#include "engine/common/base/seed.h"

#include <gtest/gtest.h>

namespace swimscope::base {
namespace {

struct Form {
    const char* text;
    const char* name;
    const char* host;
    std::uint16_t port;
    bool literal;
};

TEST(Seed, AcceptsSrvPrefixesOnlyBeforeAnSrvName) {
    for (const std::string prefix : {"dnssrv+", "dnssrvnoa+"}) {
        const auto seed = parseSeed(prefix + "_gossip._tcp.loki", 7946);
        ASSERT_TRUE(seed);
        EXPECT_EQ(seed->host, "_gossip._tcp.loki");
        EXPECT_FALSE(parseSeed(prefix, 7946));
    }
    EXPECT_FALSE(parseSeed("dnssrvnoa+loki:7946", 7946));
}

TEST(Seed, RejectsCloudAutoJoin) {
    const std::string text = "provider=aws tag_key=role tag_value=server";
    const auto seed = parseSeed(splitAddresses({&text, 1}).front(), 7946);
    ASSERT_FALSE(seed);
    EXPECT_TRUE(seed.error().english().starts_with("cloud auto-join is not supported"));
}

TEST(Seed, ParsesAllAddressForms) {
    const Form forms[] = {
        {"10.0.0.1", "", "10.0.0.1", 7946, true},
        {"10.0.0.1:99", "", "10.0.0.1", 99, true},
        {"web/10.0.0.1:99", "web", "10.0.0.1", 99, true},
        {"host", "", "host", 7946, false},
        {"host.example:8301", "", "host.example", 8301, false},
        {"dns+loki.example:99", "", "loki.example", 99, false},
        {"n1/host.example", "n1", "host.example", 7946, false},
        {"::1", "", "::1", 7946, true},
        {"fd00::1:2", "", "fd00::1:2", 7946, true},
        {"[::1]", "", "::1", 7946, true},
        {"[::1]:77", "", "::1", 77, true},
        {"  10.0.0.1 ", "", "10.0.0.1", 7946, true},
    };
    for (const auto& form : forms) {
        const auto seed = parseSeed(form.text, 7946);
        ASSERT_TRUE(seed) << form.text;
        EXPECT_EQ(seed->name, form.name) << form.text;
        EXPECT_EQ(seed->host, form.host) << form.text;
        EXPECT_EQ(seed->port, form.port) << form.text;
        EXPECT_EQ(seed->ip.has_value(), form.literal) << form.text;
    }
}

TEST(Seed, RejectsNetworkAndMulticastAddresses) {
    EXPECT_EQ(parseSeed("10.0.0.0/24", 7946).error().text,
              "expected the address of one node, not a CIDR block");
    EXPECT_TRUE(parseSeed("10.0.0.1/10.0.0.1", 7946)) << "an IP address is a valid node name";
    EXPECT_FALSE(parseSeed("255.255.255.255", 7946));
    EXPECT_FALSE(parseSeed("224.0.0.1:7946", 7946));
}

TEST(Seed, RejectsMalformedSeeds) {
    for (const char* text : {"", "/host", "host:", "host:0", "host:99999", "host:x", ":80", "n/"}) {
        EXPECT_FALSE(parseSeed(text, 7946)) << text;
    }
}

TEST(Seed, RejectsPortWithoutHost) {
    EXPECT_EQ(parseSeed("8301", 7946).error().text,
              "a port must follow its host after a colon, as in HOST:8301");
    EXPECT_TRUE(parseSeed("8301a", 7946));
    EXPECT_TRUE(parseSeed("123456789012", 7946)) << "a container ID may consist of digits";
}

TEST(Seed, ColonsRequireValidIpv6) {
    EXPECT_FALSE(parseSeed("a:b:c:d:", 7946));
    EXPECT_FALSE(parseSeed("fe80::12345", 7946));
    EXPECT_TRUE(parseSeed("fd00::1", 7946));
    EXPECT_FALSE(parseSeed("fe80::1", 7946)) << "a link-local address requires an interface";
    EXPECT_EQ(parseSeed("fe80::1%1", 7946)->ip->toString(), "fe80::1%lo");
}

TEST(Seed, LinkLocalAddressKeepsInterface) {
    for (const char* text : {"fe80::1%lo", "[fe80::1%lo]:7946", "n/fe80::1%lo"}) {
        const auto seed = parseSeed(text, 7946);
        ASSERT_TRUE(seed) << text;
        ASSERT_TRUE(seed->ip) << text;
        EXPECT_EQ(seed->ip->toString(), "fe80::1%lo");
    }
    const auto nowhere = parseSeed("fe80::1%nosuch", 7946);
    ASSERT_FALSE(nowhere);
    EXPECT_EQ(nowhere.error().text, "network interface \"nosuch\" does not exist on this host");
}

TEST(Addresses, AcceptsFullWidthPunctuation) {
    EXPECT_EQ(splitAddresses(std::vector<std::string>{"10.0.0.1\uff1a1\uff0c10.0.0.2\u3001h"}),
              (std::vector<std::string>{"10.0.0.1:1", "10.0.0.2", "h"}));
}

TEST(Addresses, SplitsAtWhitespaceAndCommas) {
    const std::vector<std::string> texts{" a:1, n/b\t[::1]:2 ,", "", "fe80::1%lo"};
    EXPECT_EQ(splitAddresses(texts),
              (std::vector<std::string>{"a:1", "n/b", "[::1]:2", "", "fe80::1%lo"}));
}

TEST(IpPort, ParsesAllFormsWithDefaults) {
    const Endpoint defaults{IpAddress::v4(0, 0, 0, 0), 7946};
    const auto read = [&](const char* text) {
        const auto result = parseIpPort(text, defaults);
        return result ? result->toString() : "error";
    };
    EXPECT_EQ(read(""), "0.0.0.0:7946");
    EXPECT_EQ(read("127.0.0.1"), "127.0.0.1:7946");
    EXPECT_EQ(read("127.0.0.1:1"), "127.0.0.1:1");
    EXPECT_EQ(read(":0"), "0.0.0.0:0");
    EXPECT_EQ(read("::1"), "[::1]:7946");
    EXPECT_EQ(read("[::1]:5"), "[::1]:5");
    EXPECT_EQ(read("[::1]"), "[::1]:7946");
    EXPECT_EQ(read("[fe80::1%lo]:5"), "[fe80::1%lo]:5");
    for (const char* bad :
         {"host:1", "1.2.3.4:x", "1.2.3.4:65536", "1.2.3.4:", "[::1", "[]:", "fe80::1%nosuch"}) {
        EXPECT_EQ(read(bad), "error") << bad;
    }
}

}  // namespace
}  // namespace swimscope::base
