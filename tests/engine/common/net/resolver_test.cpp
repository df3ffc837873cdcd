#include "engine/common/net/resolver.h"

#include <array>
#include <cstdio>
#include <fstream>
#include <list>
#include <map>
#include <set>
#include <utility>

#include <asio/read.hpp>
#include <asio/write.hpp>
#include <gtest/gtest.h>
#include <unistd.h>

#include "engine/common/net/asio_address.h"
#include "engine/common/net/bound_socket.h"
#include "engine/common/net/limits.h"
#include "engine/common/net/sockets.h"
#include "tests/engine/common/net/run_until.h"

namespace swimscope::net {
namespace {

using asio::ip::tcp;

/// DNS server on TCP and UDP, with a resolv.conf file that names it.
class FakeDns {
public:
    enum Type : std::uint8_t { A = 1, Aaaa = 28, Srv = 33, Any = 255 };

    explicit FakeDns(Loop& loop)
        : m_bound(std::move((*Sockets::bind(loop, kAnyLoopbackPort))->boundSockets().front())),
          m_path(testing::TempDir() + "resolv.conf-" + std::to_string(::getpid()) + "-" +
                 std::to_string(m_bound.local.port)) {
        configure("");
        acceptConnection();
        receivePacket();
    }
    ~FakeDns() { std::remove(m_path.c_str()); }

    DnsServers servers() const { return {m_path, m_bound.local.port}; }
    /// Rewrites the file with `lines` before the line that names this server.
    void configure(const std::string& lines) {
        std::ofstream(m_path) << lines << "nameserver " << m_bound.local.ip.toString() << "\n";
    }
    void addAddress(const std::string& name, const std::string& text) {
        const base::IpAddress ip = base::IpAddress::parse(text).value();
        addRecord(name, ip.bytes().size() == 4 ? A : Aaaa, base::toBytes(ip.bytes()));
    }
    /// `target` has one label.
    void addService(const std::string& name, const std::string& target, std::uint8_t port) {
        base::Bytes data{0, 0, 0, 0, 0, port, static_cast<std::uint8_t>(target.size())};
        data.insert(data.end(), target.c_str(), target.c_str() + target.size() + 1);
        addRecord(name, Srv, data);
    }
    void addRecord(const std::string& name, Type type, base::Bytes data) {
        m_records.insert({name, {type, std::move(data)}});
    }

    /// Queries for these names get no response.
    std::set<std::string> ignored;
    bool truncatesUdp = false;
    /// The received queries, such as "tcp 255 seeds.example".
    std::vector<std::string> queries;

private:
    /// Returns the response, or nothing if the name is ignored.
    base::Bytes respond(base::BytesView query, bool isTcp) {
        std::string name;
        std::size_t at = 12;
        for (; query[at] != 0; at += query[at] + 1u) {
            name += name.empty() ? "" : ".";
            name += base::asText(query.subspan(at + 1, query[at]));
        }
        const std::uint8_t type = query[at + 2];
        queries.push_back((isTcp ? "tcp " : "udp ") + std::to_string(type) + " " + name);
        const bool truncated = truncatesUdp && !isTcp;
        base::Bytes response = base::toBytes(query.first(at + 5));
        response[2] = truncated ? 0x83 : 0x81;
        response[3] = m_records.contains(name) ? 0x80 : 0x83;
        response[11] = 0;
        for (const auto& [owner, record] : m_records) {
            if (owner == name && !truncated && (type == Any || type == record.first)) {
                ++response[7];
                response.insert(response.end(), {0xc0, 12, 0, record.first, 0, 1, 0, 0, 0, 60, 0,
                                                 static_cast<std::uint8_t>(record.second.size())});
                response.insert(response.end(), record.second.begin(), record.second.end());
            }
        }
        return ignored.contains(name) ? base::Bytes() : response;
    }
    void acceptConnection() {
        m_bound.acceptor.async_accept([this](const asio::error_code& error, tcp::socket socket) {
            if (!error) {
                serve(m_connections.emplace_back(std::move(socket)));
                acceptConnection();
            }
        });
    }
    void serve(tcp::socket& socket) {
        socket.async_wait(tcp::socket::wait_read, [this, &socket](asio::error_code error) {
            std::array<std::uint8_t, 2> length{};
            if (error || asio::read(socket, asio::buffer(length), error) == 0) {
                return;
            }
            base::Bytes query(length[1]);
            asio::read(socket, asio::buffer(query));
            if (base::Bytes response = respond(query, /*isTcp=*/true); !response.empty()) {
                response.insert(response.begin(), {static_cast<std::uint8_t>(response.size() >> 8),
                                                   static_cast<std::uint8_t>(response.size())});
                asio::write(socket, asio::buffer(response));
            }
            serve(socket);
        });
    }
    void receivePacket() {
        m_bound.udp.async_receive_from(
            asio::buffer(m_packet), m_sender, [this](const asio::error_code& error, std::size_t) {
                if (error) {
                    return;
                }
                if (const auto response = respond(m_packet, /*isTcp=*/false); !response.empty()) {
                    m_bound.udp.send_to(asio::buffer(response), m_sender);
                }
                receivePacket();
            });
    }

    BoundSocket m_bound;
    std::string m_path;
    std::multimap<std::string, std::pair<Type, base::Bytes>> m_records;
    std::list<tcp::socket> m_connections;
    std::array<std::uint8_t, 512> m_packet{};
    asio::ip::udp::endpoint m_sender;
};

struct ResolverTest : testing::Test {
    using Texts = std::vector<std::string>;

    /// Returns the addresses of `host` and sets `errorText`.
    Texts resolve(const std::string& host) { return resolve(resolver, host); }
    Texts resolve(Resolver& with, const std::string& host) {
        std::optional<Texts> texts;
        with.resolve(host, 7946, [&](const auto& addresses, const base::LocalizedText& reason) {
            texts.emplace();
            for (const base::Endpoint& address : addresses) {
                texts->push_back(address.toString());
            }
            errorText = reason;
        });
        EXPECT_FALSE(texts) << "resolve() must not invoke the callback synchronously";
        EXPECT_TRUE(runUntil(loop, [&] { return texts.has_value(); }));
        return texts.value_or(Texts());
    }

    Loop loop;
    FakeDns direct{loop};
    FakeDns system{loop};
    Resolver resolver{loop, direct.servers(), system.servers()};
    std::string errorText;
};

TEST_F(ResolverTest, ReturnsIpLiteralDirectly) {
    EXPECT_EQ(resolve("127.0.0.9"), Texts{"127.0.0.9:7946"});
    EXPECT_EQ(resolve("fe80::1%lo"), Texts{"[fe80::1%lo]:7946"});
    EXPECT_EQ(direct.queries, Texts());
    EXPECT_EQ(system.queries, Texts());
}

TEST_F(ResolverTest, NormalizesMappedLiteral) {
    std::vector<base::Endpoint> addresses;
    resolver.resolve("::ffff:127.0.0.9", 1, [&](auto found, auto) { addresses = found; });
    ASSERT_TRUE(runUntil(loop, [&] { return !addresses.empty(); }));
    EXPECT_EQ(addresses[0].ip, base::IpAddress::v4(127, 0, 0, 9));
}

TEST_F(ResolverTest, ResolvesLocalhostWithoutDns) {
    const Texts addresses = resolve("localhost");
    ASSERT_FALSE(addresses.empty()) << errorText;
    for (const std::string& address : addresses) {
        EXPECT_TRUE(base::Endpoint::parse(address)->ip.isLoopback()) << address;
    }
    EXPECT_EQ(direct.queries, Texts());
}

TEST_F(ResolverTest, AppliesSearchDomainsToNamesWithoutDot) {
    system.configure("search first.example second.example\n");
    system.addAddress("seed.second.example", "10.0.0.2");
    EXPECT_EQ(resolve("seed"), Texts{"10.0.0.2:7946"}) << errorText;
    EXPECT_EQ(direct.queries, Texts());
}

TEST_F(ResolverTest, RepeatsTruncatedQueryOverTcp) {
    system.truncatesUdp = true;
    system.addAddress("seeds.example", "10.0.0.2");
    EXPECT_EQ(resolve("seeds.example"), Texts{"10.0.0.2:7946"}) << errorText;
}

TEST_F(ResolverTest, ErrorNamesUnresolvedHost) {
    for (const std::string& host : {std::string(), std::string(kMaxHostName + 1, 'a')}) {
        EXPECT_EQ(resolve(host), Texts());
        EXPECT_EQ(errorText, "the host name must be 1 to 253 characters long");
    }
    EXPECT_EQ(resolve("unknown.example"), Texts());
    EXPECT_EQ(errorText, "cannot resolve unknown.example: Domain name not found");
    for (const std::string host : {"no such host", "empty..label"}) {
        EXPECT_EQ(resolve(host), Texts());
        EXPECT_TRUE(errorText.starts_with("cannot resolve " + host + ": ")) << errorText;
    }
}

TEST_F(ResolverTest, QueriesDnsForDottedNames) {
    for (const char* address : {"10.0.0.1", "::ffff:10.0.0.1", "::1"}) {
        direct.addAddress("seeds.example", address);
    }
    EXPECT_EQ(resolve("seeds.example"), (Texts{"10.0.0.1:7946", "[::1]:7946"})) << errorText;
    EXPECT_EQ(direct.queries, Texts{"tcp 255 seeds.example"});
    EXPECT_EQ(system.queries, Texts());
}

TEST_F(ResolverTest, LimitsTheNumberOfAddresses) {
    for (std::size_t i = 0; i < 2 * kMaxResolved; ++i) {
        direct.addAddress("seeds.example", "10.0.0." + std::to_string(i));
    }
    EXPECT_EQ(resolve("seeds.example").size(), kMaxResolved);
}

TEST_F(ResolverTest, ResolvesSrvTargets) {
    direct.addService("_gossip._tcp.example", "a", 1);
    direct.addService("_gossip._tcp.example", "b", 2);
    direct.addService("_gossip._tcp.example", "unknown", 3);
    system.addAddress("a", "10.0.0.1");
    system.addAddress("b", "10.0.0.2");
    Texts addresses = resolve("_gossip._tcp.example");
    std::sort(addresses.begin(), addresses.end());
    EXPECT_EQ(addresses, (Texts{"10.0.0.1:1", "10.0.0.2:2"}));
    EXPECT_EQ(errorText, "");
}

TEST_F(ResolverTest, SearchesSrvRecordsOverUdpInTheSearchDomains) {
    system.configure("search first.example second.example\n");
    system.addService("_gossip._tcp.ring.second.example", "a", 1);
    system.addAddress("a", "10.0.0.1");
    Resolver withoutTcp(loop, {direct.servers().resolvConf, 1}, system.servers());
    for (const char* name : {"_gossip._tcp.ring", "_gossip._tcp.ring.second.example"}) {
        EXPECT_EQ(resolve(name), Texts{"10.0.0.1:1"}) << errorText;
        EXPECT_EQ(resolve(withoutTcp, name), Texts{"10.0.0.1:1"}) << errorText;
    }
    for (const std::string& query : system.queries) {
        EXPECT_TRUE(query.starts_with("udp ")) << query;
    }
    EXPECT_EQ(resolve("_other._tcp.ring"), Texts());
    EXPECT_EQ(errorText, "cannot resolve _other._tcp.ring: Domain name not found");
}

TEST_F(ResolverTest, RejectsSrvTargetThatIsAServiceName) {
    direct.addService("_gossip._tcp.example", "_other", 1);
    system.addAddress("_other", "10.0.0.1");
    EXPECT_EQ(resolve("_gossip._tcp.example"), Texts());
    EXPECT_NE(errorText, "");
}

TEST_F(ResolverTest, FallsBackOnEmptyResponse) {
    system.addAddress("seeds.example", "10.0.0.2");
    EXPECT_EQ(resolve("seeds.example"), Texts{"10.0.0.2:7946"}) << errorText;
    EXPECT_EQ(direct.queries.size(), 1u);
}

TEST_F(ResolverTest, FallsBackOnMalformedResponse) {
    direct.addRecord("seeds.example", FakeDns::A, {10, 0});
    system.addAddress("seeds.example", "10.0.0.2");
    EXPECT_EQ(resolve("seeds.example"), Texts{"10.0.0.2:7946"}) << errorText;
}

TEST_F(ResolverTest, FallsBackIfServerIsUnreachable) {
    direct.addAddress("seeds.example", "10.0.0.1");
    direct.ignored = {"seeds.example"};
    system.addAddress("seeds.example", "10.0.0.2");
    EXPECT_EQ(resolve("seeds.example"), Texts{"10.0.0.2:7946"}) << errorText;
    Resolver refused(loop, {direct.servers().resolvConf, 1}, system.servers());
    EXPECT_EQ(resolve(refused, "seeds.example"), Texts{"10.0.0.2:7946"}) << errorText;
}

TEST_F(ResolverTest, QueriesOnlyTheFirstServerOfTheCurrentFile) {
    direct.addAddress("seeds.example", "10.0.0.1");
    system.addAddress("seeds.example", "10.0.0.2");
    direct.configure("# comment\nnameserver nonsense\n");
    EXPECT_EQ(resolve("seeds.example"), Texts{"10.0.0.1:7946"}) << errorText;
    direct.configure("nameserver " + test::loopbackHost(2) + "\n");
    EXPECT_EQ(resolve("seeds.example"), Texts{"10.0.0.2:7946"}) << errorText;
}

TEST_F(ResolverTest, SkipsDirectQueryWithoutUsableFile) {
    system.addAddress("seeds.example", "10.0.0.2");
    direct.configure(std::string(kMaxResolvConf, '\n'));
    for (const std::string& path : Texts{direct.servers().resolvConf, "/dev/zero", "/missing"}) {
        Resolver other(loop, {path, direct.servers().port}, system.servers());
        EXPECT_EQ(resolve(other, "seeds.example"), Texts{"10.0.0.2:7946"}) << path;
    }
    EXPECT_EQ(direct.queries, Texts());
}

TEST_F(ResolverTest, SlowLookupsDoNotBlockOthers) {
    system.ignored = {"slow"};
    system.addAddress("quick", "10.0.0.2");
    for (int i = 0; i < 50; ++i) {
        resolver.resolve("slow", 1, [](auto, auto) { ADD_FAILURE(); });
    }
    EXPECT_EQ(resolve("quick"), Texts{"10.0.0.2:7946"}) << errorText;
}

TEST_F(ResolverTest, NoCallbackAfterDestruction) {
    {
        Resolver shortLived(loop, direct.servers(), system.servers());
        for (const char* host : {"10.0.0.1", "", "localhost", "seed", "seeds.example"}) {
            shortLived.resolve(host, 1, [](auto, auto) { ADD_FAILURE(); });
        }
    }
    resolve("unknown.example");
}

TEST_F(ResolverTest, CallbackMayDestroyTheResolver) {
    auto owned = std::make_unique<Resolver>(loop, direct.servers(), system.servers());
    system.ignored = {"slow"};
    owned->resolve("slow", 1, [](auto, auto) { ADD_FAILURE(); });
    owned->resolve("unknown.example", 1, [&](auto, auto) { owned.reset(); });
    EXPECT_TRUE(runUntil(loop, [&] { return !owned; }));
}

}  // namespace
}  // namespace swimscope::net
