#include <gtest/gtest.h>

#include "engine/monitor/session/live/monitor/raft/raft_client.h"
#include "engine/node/app_protocols/tags.h"
#include "tests/engine/monitor/session/live/laptop.h"

namespace swimscope::session {
namespace {

/// Runs one query, in which each connection receives the next response byte by byte and then ends.
struct ScriptedRaftQuery {
    explicit ScriptedRaftQuery(const std::vector<std::string>& responses) {
        RaftClient client;
        client.query({}, parseRaftUrl("http://10.0.0.1:8500/consul/").value(), 1s);
        for (const std::string& response : responses) {
            std::vector<io::Action> actions;
            client.takeActions(actions);
            const auto& request = std::get<io::SendOnStream>(actions.at(actions.size() - 1));
            requests.emplace_back(base::asText(request.bytes));
            for (const char& byte : response) {
                client.streamData({}, request.id, base::asBytes(std::string_view(&byte, 1)));
            }
            client.streamEnded({}, request.id);
        }
        EXPECT_TRUE(client.isIdle());
        result = client.takeResults().at(0);
    }

    std::vector<std::string> requests;
    diagnosis::RaftQueried result;
};

TEST(RaftClient, SendsTwoFixedRequests) {
    const ScriptedRaftQuery query({"HTTP/1.1 200 OK\r\nContent-Length: 15\r\n\r\n\"10.4.0.3:4647\"",
                                   "HTTP/1.1 200 OK\r\nTransfer-Encoding: "
                                   "chunked\r\n\r\ne\r\n[\"[::1]:4647\"]\r\n0\r\n\r\n"});
    EXPECT_EQ(query.result.leader, "10.4.0.3:4647");
    EXPECT_EQ(query.result.peers, std::vector<std::string>{"[::1]:4647"});
    const std::string rest =
        "?stale HTTP/1.1\r\nHost: 10.0.0.1:8500\r\nUser-Agent: swimscope\r\nConnection: "
        "close\r\n\r\n";
    EXPECT_EQ(query.requests, (std::vector{"GET /consul/v1/status/leader" + rest,
                                           "GET /consul/v1/status/peers" + rest}));
}

TEST(RaftClient, ErrorsAndRedirectsAreNoAnswer) {
    const std::string ok = "HTTP/1.0 200 OK\r\n\r\n";
    EXPECT_FALSE(ScriptedRaftQuery({ok + "\"\"\n", ok + "[]"}).result.error);
    for (const std::vector<std::string>& responses : std::vector<std::vector<std::string>>{
             {"HTTP/1.1 500 Internal Server Error\r\n\r\n\"\""},
             {"HTTP/1.1 307 Temporary Redirect\r\nLocation: http://127.0.0.1/\r\n\r\n"},
             {"HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\n\"\""},
             {"SSH-2.0-OpenSSH\r\n\r\n"},
             {""},
             {ok + "\"ok\""},
             {ok + "\"\"" + std::string(HttpResponseParser::kMaxBytes, ' ')},
             {ok + "\"\"", ok + "[1]"}}) {
        EXPECT_TRUE(ScriptedRaftQuery(responses).result.error) << responses.back();
    }
}

TEST(RaftClient, OnlyATimeoutOnAnOpenConnectionIsAStall) {
    for (const bool isAccepted : {false, true}) {
        RaftClient client;
        client.query({}, parseRaftUrl("http://10.0.0.1:8500").value(), 1s);
        std::vector<io::Action> actions;
        client.takeActions(actions);
        if (isAccepted) {
            client.streamOpened({}, std::get<io::OpenStream>(actions.at(0)).id);
        }
        client.expire(base::Instant(1s));
        EXPECT_EQ(client.takeResults().at(0).isStalled, isAccepted);
    }
}

TEST(RaftClient, AcceptsOnlyPlainUrls) {
    for (const char* url : {"http://consul", "http://[::1]:4646/", "http://a.example:81/nomad"}) {
        EXPECT_TRUE(parseRaftUrl(url)) << url;
    }
    for (const char* url : {"", "a:8500", "https://a", "http://", "http://user:secret@a",
                            "http://a/?token=1", "http://a/\r\nX: 1", "http://a:99999"}) {
        EXPECT_FALSE(parseRaftUrl(url)) << url;
    }
}

/// A session that observes one Consul agent without an HTTP API.
struct ObservedConsulAgent {
    ObservedConsulAgent(const std::string& role, const std::string& raftApi, bool isLocal = false) {
        agent.meta = app_protocols::encodeTagMap({{"role", role}, {"dc", "dc1"}});
        if (isLocal) {
            agent.address.ip = *laptop.host.address();
        }
        agent.start(laptop.cluster);
        laptop.settings.mode = AccessMode::ObserveTcp;
        laptop.settings.seeds = {agent.address.toString()};
        laptop.settings.raftApi = raftApi;
        laptop.host.onAction = [this](const io::Action& action) {
            const auto* open = std::get_if<io::OpenStream>(&action);
            if (open && open->to != agent.address) {
                targets.insert(open->to.toString());
                times.push_back(laptop.cluster.now());
            }
        };
        laptop.start();
        laptop.cluster.runFor(2s);
    }

    Texts targets;
    std::vector<base::Instant> times;
    Program agent{"", ""};
    Laptop laptop;
};

TEST(RaftMonitor, QueriesOnlyServersALocalAgentOrTheUrl) {
    EXPECT_EQ(ObservedConsulAgent("consul", "auto").targets, Texts{"10.8.0.1:8500"});
    EXPECT_EQ(ObservedConsulAgent("node", "auto").targets, Texts{});
    EXPECT_EQ(ObservedConsulAgent("node", "auto", /*isLocal=*/true).targets,
              Texts{"127.0.0.1:8500"});
    EXPECT_EQ(ObservedConsulAgent("consul", "off").targets, Texts{});
    EXPECT_EQ(ObservedConsulAgent("consul", "http://10.7.0.1").targets, Texts{"10.7.0.1:80"});
    EXPECT_EQ(ObservedConsulAgent("web", "http://10.7.0.1").targets, Texts{});
}

TEST(RaftMonitor, WaitsAtMostTwoSecondsAndBacksOff) {
    ObservedConsulAgent observed("consul", "auto");
    const diagnosis::Check raft = observed.laptop.host.status().checks.back();
    EXPECT_EQ(raft.state, diagnosis::Check::State::NotChecked);
    EXPECT_NE(raft.text.english().find("set the Raft API"), std::string::npos);
    observed.laptop.cluster.runFor(11min);
    std::vector<std::int64_t> pauses;
    for (std::size_t i = 1; i < observed.times.size(); ++i) {
        pauses.push_back((observed.times[i] - observed.times[i - 1]) / 10s * 10);
    }
    EXPECT_EQ(pauses, (std::vector<std::int64_t>{20, 40, 80, 160, 300}));
}

}  // namespace
}  // namespace swimscope::session
