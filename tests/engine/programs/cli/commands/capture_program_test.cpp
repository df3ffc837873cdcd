#include "engine/programs/cli/commands/capture_program.h"

#include <cstdio>
#include <map>
#include <sstream>

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include "engine/common/base/text_file.h"
#include "engine/node/app_protocols/serf/serf_codec.h"
#include "tests/engine/programs/cli/json_lines.h"
#include "tests/support/gossip_capture.h"
#include "tests/support/sensor_schema.h"

namespace swimscope::cli {
namespace {

using namespace std::chrono_literals;

class CaptureProgram : public testing::Test, public test::GossipCapture {
protected:
    using Texts = std::vector<std::string>;
    static constexpr const char* kKey = "Y2FwdHVyZS10ZXN0LWtleQ==";

    void encrypt(std::string_view key = "capture-test-key") {
        security.keyring = *wire::Keyring::create({}, base::asBytes(key));
    }
    int replayBytes(const std::string& bytes, options::Arguments arguments) {
        const test::TemporaryCapture input(bytes), outFile(""), errFile("");
        arguments.insert(arguments.begin(), input.path());
        const auto parsed = parseReplayOptions(arguments);
        if (!parsed.options) {
            return parsed.exitCode;
        }
        std::FILE* const out = std::fopen(outFile.path().c_str(), "w");
        std::FILE* const err = std::fopen(errFile.path().c_str(), "w");
        const int code = runReplay(*parsed.options, {-1, fileno(out), fileno(err)});
        std::fclose(out);
        std::fclose(err);
        output = *base::readFile(outFile.path(), 100'000'000);
        errors = *base::readFile(errFile.path(), 100'000);
        return code;
    }
    int replay(options::Arguments arguments = {}) {
        arguments.emplace_back("--json");
        return replayBytes(file.bytes(), arguments);
    }
    /// Returns the values of `keys` in each object, without quotes.
    static Texts listValues(const nlohmann::json& objects, const Texts& keys) {
        Texts rows;
        for (const nlohmann::json& json : objects) {
            std::string row;
            for (const std::string& key : keys) {
                row += " " + (json.contains(key) ? json[key].dump() : "-");
            }
            std::erase(row, '"');
            rows.push_back(row.substr(1));
        }
        return rows;
    }
    Texts select(const std::string& event, const Texts& keys) const {
        return listValues(selectLines(output, event), keys);
    }
    Texts entries(const Texts& keys) const {
        nlohmann::json objects;
        std::istringstream in(output);
        for (std::string line; std::getline(in, line);) {
            if (const auto json = nlohmann::json::parse(line); json.contains("category")) {
                objects.push_back(json);
            }
        }
        return listValues(objects, keys);
    }
    /// Returns the text, the origin, and the nodes with and without a copy.
    Texts spreads() const {
        nlohmann::json messages = selectLines(output, "message");
        for (nlohmann::json& message : messages) {
            message["sent"] = message["unknown"] = nlohmann::json::array();
            for (const nlohmann::json& recipient : message.at("recipients")) {
                message.at(recipient.at("status").get<std::string>())
                    .push_back(recipient.at("node"));
            }
        }
        return listValues(messages, {"text", "origin", "sent", "unknown"});
    }
    Texts nodes(const Texts& keys = {"node", "state"}) const {
        return listValues(selectLines(output, "capture").at(0).at("members"), keys);
    }
    bool hasError(const std::string& text) const { return errors.find(text) != std::string::npos; }

    base::Bytes listOne(int node, wire::NodeState state, bool isJoin = false) const {
        const std::string text = name(node);
        const base::Endpoint at = address(node);
        const wire::PushNodeState entry{text, at.ip.bytes(),           port, {},
                                        1,    static_cast<int>(state), {}};
        return wire::encodePushPull(isJoin, {&entry, 1}, {});
    }

    std::string output;
    std::string errors;
};

TEST_F(CaptureProgram, FiltersMessagesByNamedFields) {
    const test::ScratchFolder folder;
    const std::string proto = folder.write("sensor.proto", test::kSensorProto);
    send(1, 2, user("\x07\x0a\x05heath\x10\x90\x03"));
    send(1, 2, user("\x07\x0a\x04hall\x10\x10"));
    send(1, 2, user("\x07\x08\x01"));
    const auto select = [&](const std::string& expression) {
        EXPECT_EQ(replay({"--proto", proto, "--proto-type", "7=Reading", "--filter", expression}),
                  0);
        return selectLines(output, "message");
    };
    const nlohmann::json hot = select("field.temp>90");
    ASSERT_EQ(hot.size(), 1U);
    EXPECT_EQ(hot[0]["named"].dump(),
              R"({"fits":true,"type":"home.Reading","value":{"room":"heath","temp":200}})");
    EXPECT_EQ(hot[0]["decoded"]["text"], R"({"1":"heath","2":400})");
    EXPECT_TRUE(hasError("The filter matches 1 of 3 messages."));
    EXPECT_EQ(select("field.1=1").at(0).at("named").at("fits"), false);

    EXPECT_EQ(replay({"--filter", "temp>90"}), 2);
    EXPECT_EQ(replay({"--proto", proto, "--proto-type", "Absent"}), 2);
    EXPECT_EQ(replay({"--proto", folder.write("draft.proto", "message {")}), 2);
}

TEST_F(CaptureProgram, EqualUdpMessagesShareARecordWhileCopiesKeepComing) {
    send(2, 1, user("a"));
    send(2, 4, user("b"));
    send(1, 2, user("a"));
    pingAround(4);
    file.time += 9s;
    send(1, 3, user("a"));
    file.time += 11s;
    send(3, 4, user("a"));
    ASSERT_EQ(replay(), 0);
    EXPECT_EQ(spreads(), (Texts{"a n2 [n1,n3] [n4]", "b n2 [n4] [n1,n3]", "a n3 [n4] [n1,n2]"}));
    EXPECT_EQ(select("message", {"copyCount", "caveats"}), (Texts{"3 []", "1 []", "1 []"}));
    EXPECT_EQ(errors, "");
}

TEST_F(CaptureProgram, AClockThatJumpsBackDoesNotMergeMessages) {
    send(1, 2, user("a"));
    file.time -= 1h;
    send(1, 2, user("a"));
    file.time += 11s;
    send(1, 2, user("a"));
    replay();
    EXPECT_EQ(spreads().size(), 3u);
}

TEST_F(CaptureProgram, OnlyPresentNodesOfTheSameClusterAreMissed) {
    pingAround(4);
    send(1, 2, wire::encoded(wire::Dead{1, "n4", "n1"}));
    send(1, 2, user("a"));
    send(1, 2, wire::encoded(wire::Dead{1, "n3", "n1"}));
    dial(5, 1, listOne(5, wire::NodeState::Alive, /*isJoin=*/true));
    port = 8302;
    send(1, 9, ping(1, 9));
    replay();
    EXPECT_EQ(spreads(), Texts{"a n1 [n2] [n3]"});
}

TEST_F(CaptureProgram, DecryptsBothDirectionsWithTheLabelOfThePackets) {
    encrypt();
    security.label = "prod";
    pingAround(3);
    dial(1, 2, listOne(1, wire::NodeState::Alive), listOne(3, wire::NodeState::Suspect));
    dial(3, 1, wire::encodeUserStream(base::asBytes("reliable")));
    ASSERT_EQ(replay({"--key", kKey}), 0);
    EXPECT_EQ(spreads(), Texts{"reliable n3 [n1] []"});
    EXPECT_EQ(nodes(), (Texts{"n1 alive", "n2 unknown", "n3 suspect"}));
    EXPECT_EQ(select("suspected", {"text"}), Texts{"n3 is suspect in the member list of n2"});

    EXPECT_EQ(replay({"--key", kKey, "--label", "prod"}), 0);
    EXPECT_EQ(replay({"--key", kKey, "--label", "test"}), 1);
    EXPECT_TRUE(hasError("the label \"prod\"")) << errors;
    EXPECT_EQ(replay(), 1);
    EXPECT_TRUE(hasError("is encrypted")) << errors;
    EXPECT_EQ(replay({"--key", "d3Jvbmctd3Jvbmctd3JvIQ=="}), 1);
    EXPECT_TRUE(hasError("No given key")) << errors;
}

TEST_F(CaptureProgram, NamesAHostWithAnotherKey) {
    pingAround(3);
    send(1, 2, user("plaintext"));
    encrypt("another-test-key");
    send(3, 1, ping(3, 1));
    EXPECT_EQ(replay({"--key", kKey}), 0);
    EXPECT_TRUE(hasError("the first from 10.0.0.3")) << errors;
    EXPECT_EQ(select("message", {"caveats"}),
              Texts{"[Some packets of the capture could not be decoded]"});
}

TEST_F(CaptureProgram, ReportsEachSuspicionOnceAndIgnoresStaleGossip) {
    pingAround(3);
    send(3, 1, alive(3, 1, "old"));
    send(1, 2, wire::encoded(wire::Suspect{1, "n3", "n1"}));
    send(2, 3, wire::encoded(wire::Suspect{1, "n3", "n1"}));
    send(3, 1, alive(3, 2, "new"));
    send(2, 1, wire::encoded(wire::Suspect{1, "n3", "n2"}));
    send(2, 1, alive(3, 1, "old"));
    send(1, 3, wire::encoded(wire::Suspect{4, "n2", "n1"}));
    file.time += 1h;
    pingAround(3);
    replay();
    EXPECT_EQ(entries({"event", "node", "from"}),
              (Texts{"gossip n3 -", "suspected n3 n1", "refuted n3 -", "updated n3 -",
                     "gossip n3 n2", "suspected n2 n1"}));
    EXPECT_EQ(nodes({"state", "meta"}), (Texts{"unknown -", "suspect -", "alive new"}));
}

TEST_F(CaptureProgram, ALowerIncarnationAppliesOnlyAfterTheReap) {
    pingAround(3);
    send(3, 1, alive(3, 7));
    send(3, 1, alive(3, 1));
    send(3, 1, wire::encoded(wire::Dead{7, "n3", "n3"}));
    send(3, 2, alive(3, 7));
    file.time += 31s;
    send(2, 1, alive(3, 1));
    replay();
    EXPECT_EQ(entries({"state", "incarnation"}), (Texts{"alive 7", "left 7", "alive 1"}));
}

TEST_F(CaptureProgram, ADuplicateNameIsASecondNode) {
    pingAround(2);
    send(3, 2, wire::encoded(wire::Ping{1, "n2", address(3).ip.bytes(), port, "n1"}));
    send(2, 3, user("a"));
    replay();
    EXPECT_EQ(spreads(), Texts{"a n2 [n1 (10.0.0.3:7946)] [n1]"});
}

TEST_F(CaptureProgram, ANodeBehindNatIsOneNode) {
    send(2, 101, ping(2, 1));
    send(101, 2, ping(1, 2));
    send(2, 101, ping(2, 1));
    send(101, 2, user("a"));
    replay();
    EXPECT_EQ(spreads(), Texts{"a n1 [n2] []"});
    EXPECT_EQ(nodes({"address"}), (Texts{"10.0.0.1:7946", "10.0.0.2:7946"}));
}

TEST_F(CaptureProgram, GossipAboutAFormerNodeDoesNotRenameItsAddress) {
    pingAround(2);
    send(1, 2, wire::encoded(wire::Ping{1, "n2", address(1).ip.bytes(), port, "successor"}));
    send(2, 1, ping(2, 1));
    send(2, 1, alive(1, 1));
    send(1, 2, user("a"));
    replay();
    EXPECT_EQ(select("message", {"origin"}), Texts{"successor"});
}

TEST_F(CaptureProgram, AnObservingSwimscopeAddsNoMembers) {
    pingAround(2);
    send(9, 1, wire::encoded(wire::Ping{1, "n2", {}, 0, {}}));
    send(1, 9, wire::encoded(wire::Ping{1, "swimscope-pulse-7", {}, 0, {}}));
    send(1, 2, user("a"));
    replay();
    EXPECT_EQ(spreads(), Texts{"a n1 [n2] []"});
}

TEST_F(CaptureProgram, ReadsTheTcpTransportOfDskit) {
    for (const base::Bytes& message : {ping(1, 2), user("a")}) {
        const std::string sender = address(1).toString();
        file.addTcp({{address(1).ip, ++lastEphemeralPort}, address(2)},
                    std::string{1, static_cast<char>(sender.size())} + sender +
                        encodePacket({message}) + std::string(16, 'x'));
    }
    replay();
    EXPECT_EQ(spreads(), Texts{"a n1 [n2] []"});
}

TEST_F(CaptureProgram, ShowsSerfEventsButNoIntentsOrKeys) {
    app_protocols::SerfQuery query;
    query.name = "_serf_install-key";
    query.payload = base::toBytes("the-new-secret-k");
    app_protocols::SerfUserEvent event;
    event.name = "deploy";
    for (const base::Bytes& message :
         {encode(query), encode(event), encode(app_protocols::SerfJoin{1, "n1"})}) {
        send(1, 2, user(base::asText(message)));
    }
    replay({"--packets"});
    EXPECT_EQ(select("message", {"delivery", "name", "origin"}),
              Texts{"userEvent deploy 10.0.0.1:7946"});
    EXPECT_EQ(select("packet", {"from", "to"}), Texts(3, "10.0.0.1:7946 10.0.0.2:7946"));
    EXPECT_EQ(output.find(base::toHex(query.payload)), std::string::npos);
}

TEST_F(CaptureProgram, StatesThatItHasOnlyOneHost) {
    for (int peer = 2; peer < 50; ++peer) {
        send(peer, 1, user("a"));
    }
    EXPECT_EQ(replay(), 0);
    EXPECT_EQ(select("message", {"caveats"}),
              Texts{"[The capture has only the traffic of 10.0.0.1]"});
    EXPECT_TRUE(hasError("only the traffic of 10.0.0.1")) << errors;
}

TEST_F(CaptureProgram, DnsIsNeitherGossipNorEncrypted) {
    using namespace std::string_literals;
    for (int id = 0; id < 14 * 256; ++id) {
        file.addUdp(
            {address(1), address(2)},
            test::encodeBigEndian(id, 2) + "\1\0\0\1\0\0\0\0\0\0\16quickbrownfoxj\3dev\0\0\1\0\1"s);
    }
    EXPECT_EQ(replay({"--packets"}), 1);
    EXPECT_EQ(output, "");
    EXPECT_TRUE(hasError("No gossip") && hasError("tcpdump")) << errors;
}

TEST_F(CaptureProgram, ACutOrDamagedCaptureGetsOneNotice) {
    pingAround(3);
    send(1, 2, user("a"));
    pingAround(3);
    EXPECT_EQ(replayBytes(file.bytes().substr(0, file.bytes().size() - 5), {"--json"}), 1);
    EXPECT_EQ(spreads(), Texts{"a n1 [n2] [n3]"});
    EXPECT_TRUE(hasError("after frame 6")) << errors;

    file = test::CaptureBuilder(test::CaptureBuilder::Link::Ethernet, 68);
    pingAround(3);
    EXPECT_EQ(replay(), 1);
    EXPECT_TRUE(hasError("at 68 bytes") && hasError("-s 0")) << errors;
    EXPECT_EQ(std::ranges::count(errors, '\n'), 1);
}

TEST_F(CaptureProgram, ACutRefutationLeavesNoNodeDead) {
    file = test::CaptureBuilder(test::CaptureBuilder::Link::Ethernet, 96);
    send(1, 2, wire::encoded(wire::Dead{1, "n3", "n1"}));
    send(3, 2, alive(3, 2, "role=web"));
    replay();
    EXPECT_EQ(entries({"state"}), Texts{"dead"});
    EXPECT_EQ(nodes(), (Texts{"10.0.0.1:7946 unknown", "10.0.0.2:7946 unknown"}));
}

TEST_F(CaptureProgram, ARestartOfAllNodesResetsTheirIncarnations) {
    send(1, 2, alive(1, 1, "old"));
    send(2, 1, alive(2, 5, "old"));
    dial(2, 1, listOne(2, wire::NodeState::Alive, /*isJoin=*/true),
         listOne(1, wire::NodeState::Alive));
    send(1, 2, wire::encoded(wire::Dead{1, "n2", "n1"}));
    replay();
    EXPECT_EQ(nodes({"state", "meta"}), (Texts{"alive ", "dead "}));
}

TEST_F(CaptureProgram, ALeaveThatIsPushedToSeveralPeersIsOneEntry) {
    pingAround(4);
    for (const int peer : {1, 2, 3}) {
        dial(4, peer, listOne(4, wire::NodeState::Left));
    }
    replay();
    EXPECT_EQ(entries({"state"}), Texts{"left"});
}

TEST_F(CaptureProgram, ADeadNodeThatStillPingsIsDisputedAndCanMissMessages) {
    pingAround(4);
    send(1, 2, wire::encoded(wire::Dead{1, "n4", "n1"}));
    send(4, 3, ping(4, 3));
    send(1, 2, user("a"));
    replay();
    EXPECT_EQ(nodes().back(), "n4 disputed");
    EXPECT_EQ(spreads(), Texts{"a n1 [n2] [n3,n4]"});
    send(3, 4, wire::encoded(wire::Dead{1, "n4", "n3"}));
    replay();
    EXPECT_EQ(nodes().back(), "n4 dead");
}

TEST_F(CaptureProgram, AFailureAppliesToOneAddressOfAName) {
    pingAround(2);
    send(3, 1, wire::encoded(wire::Ping{1, "n1", address(3).ip.bytes(), port, "n2"}));
    send(1, 2, wire::encoded(wire::Dead{1, "n2", "n1"}));
    send(1, 3, wire::encoded(wire::Dead{1, "n2", "n1"}));
    send(3, 1, wire::encoded(wire::Dead{2, "n2", "n2"}));
    replay();
    EXPECT_EQ(entries({"node"}), (Texts{"n2", "n2 (10.0.0.3:7946)"}));
    EXPECT_EQ(nodes(), (Texts{"n1 unknown", "n2 dead", "n2 (10.0.0.3:7946) left"}));
}

TEST_F(CaptureProgram, TheAliasOfASeedIsNoNode) {
    dial(2, 99, listOne(2, wire::NodeState::Alive, /*isJoin=*/true),
         listOne(1, wire::NodeState::Alive));
    replay();
    EXPECT_EQ(nodes(), (Texts{"n1 alive", "n2 alive"}));
}

TEST_F(CaptureProgram, EachTcpMessageHasItsOwnLine) {
    pingAround(4);
    const std::string start(100'000, 'x');
    dial(1, 2, wire::encodeUserStream(base::asBytes(start + "a")));
    dial(1, 3, wire::encodeUserStream(base::asBytes(start + "b")));
    dial(1, 4, wire::encodeUserStream(base::asBytes(start + "a")));
    replay();
    EXPECT_EQ(select("message", {"result", "text"}),
              (Texts{"Sent to n2 " + start + "a", "Sent to n3 " + start + "b",
                     "Sent to n4 " + start + "a"}));
    EXPECT_EQ(select("capture", {"messageCount", "rejectedCount"}), Texts{"3 0"});
}

TEST_F(CaptureProgram, NeitherRandomPacketsNorAnUnfinishedStreamNeedAKey) {
    encrypt();
    pingAround(3);
    const std::string stream = encodeStream(listOne(1, wire::NodeState::Alive));
    file.addTcp({{address(1).ip, 5000}, address(2)}, stream.substr(0, stream.size() - 1));
    std::string noise = encodePacket({ping(1, 2)}) + "x";
    for (int first = 0; first < 1000; ++first) {
        noise[0] = static_cast<char>(first);
        file.addUdp({address(8), address(9)}, noise);
    }
    EXPECT_EQ(replay({"--key", kKey}), 0);
    EXPECT_EQ(errors, "");
}

TEST_F(CaptureProgram, ReportsTheFragmentsThatAPortFilterDrops) {
    file.addIp(test::CaptureFlow{address(1), address(2)}.udpPacket("12345678",
                                                                   {.hasMoreFragments = true}));
    pingAround(20);
    EXPECT_EQ(replay(), 0);
    EXPECT_TRUE(hasError("without a port filter")) << errors;
}

TEST_F(CaptureProgram, TextIsEscapedAndInTheOrderOfTime) {
    send(1, 2, user("first"));
    send(1, 2, wire::encoded(wire::Suspect{1, "\x1b[2J", "n1"}));
    for (int i = 0; i < 500; ++i) {
        pingAround(3);
    }
    ASSERT_EQ(replayBytes(file.bytes(), {"--all"}), 0);
    ASSERT_NE(output.find("Suspected by n1"), std::string::npos);
    EXPECT_LT(output.find("first seen from n1"), output.find("Suspected by n1"));
    EXPECT_NE(output.find("UDP from n1 to n2"), std::string::npos);
    EXPECT_EQ(output.find('\x1b'), std::string::npos);
    EXPECT_EQ(replay({"--at", "+1s"}), 2);
}

}  // namespace
}  // namespace swimscope::cli
