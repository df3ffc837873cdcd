#include "engine/programs/cli/terminal/console.h"

#include <gtest/gtest.h>

namespace swimscope::cli {
namespace {

template <typename T>
T parseAs(const std::string& line) {
    const auto result = parseConsoleLine(line);
    EXPECT_TRUE(result) << line << ": " << result.error();
    const auto* command = result ? std::get_if<session::SessionCommand>(&*result) : nullptr;
    const auto* predicate = command ? std::get_if<T>(command) : nullptr;
    EXPECT_TRUE(predicate) << line;
    return predicate ? *predicate : T{};
}

std::string text(const base::Bytes& bytes) {
    return std::string(base::asText(bytes));
}

TEST(Console, ParsesCommandsWithoutArguments) {
    parseAs<session::MembersCommand>("members");
    parseAs<session::LeaveCommand>("  leave ");
    parseAs<session::HealthCommand>("health");
    EXPECT_TRUE(std::holds_alternative<HelpRequest>(*parseConsoleLine("help")));
    EXPECT_TRUE(std::holds_alternative<QuitRequest>(*parseConsoleLine("quit")));
}

TEST(Console, ParsesJoin) {
    EXPECT_EQ(parseAs<session::JoinCommand>("join a b/c:1").seeds,
              (std::vector<std::string>{"a", "b/c:1"}));
}

TEST(Console, ParsesPing) {
    EXPECT_EQ(parseAs<session::PingCommand>("ping n1").node, "n1");
    EXPECT_EQ(parseAs<session::PingCommand>("ping n1 10.0.0.1:9").address, "10.0.0.1:9");
}

TEST(Console, ParsesMeta) {
    EXPECT_EQ(text(parseAs<session::SetMetaCommand>("meta a  b").meta), "a  b");
    EXPECT_TRUE(parseAs<session::SetMetaCommand>("meta").meta.empty());
    EXPECT_TRUE(parseAs<session::SetMetaCommand>("meta --yes a").confirmed);
    EXPECT_EQ(text(parseAs<session::SetMetaCommand>("meta --yes a").meta), "a");
    EXPECT_FALSE(parseAs<session::SetMetaCommand>("meta a --yes").confirmed);
}

TEST(Console, ParsesAcknowledge) {
    EXPECT_EQ(parseAs<session::AcknowledgeCommand>("acknowledge db-1").subject, "db-1");
    EXPECT_FALSE(parseAs<session::AcknowledgeCommand>("acknowledge --undo db-1").acknowledged);
}

TEST(Console, ParsesTag) {
    EXPECT_TRUE(parseAs<session::SetTagsCommand>("tag --yes a=1").confirmed);
    EXPECT_EQ(parseAs<session::SetTagsCommand>("tag a=1 b= c=x=y").tags,
              (app_protocols::Tags{{"a", "1"}, {"b", ""}, {"c", "x=y"}}));
}

TEST(Console, ParsesEvent) {
    const session::UserEventCommand event =
        parseAs<session::UserEventCommand>("event deploy 1.2 now");
    EXPECT_EQ(event.name, "deploy");
    EXPECT_EQ(text(event.payload), "1.2 now");
    EXPECT_FALSE(event.coalesce);
    EXPECT_TRUE(parseAs<session::UserEventCommand>("event --coalesce deploy").coalesce);
}

TEST(Console, ParsesConnectivity) {
    EXPECT_FALSE(parseAs<session::ConnectivityCommand>("connectivity").confirmed);
    EXPECT_TRUE(parseAs<session::ConnectivityCommand>("connectivity --yes").confirmed);
}

TEST(Console, ParsesQuery) {
    const app_protocols::UserQuery query =
        parseAs<session::QueryCommand>(
            "query --node a --tag role=db --node b --timeout 2s load 1 m")
            .query;
    EXPECT_EQ(query.name, "load");
    EXPECT_EQ(text(query.payload), "1 m");
    EXPECT_EQ(query.nodes, (std::vector<std::string>{"a", "b"}));
    EXPECT_EQ(query.tags, (app_protocols::Tags{{"role", "db"}}));
    EXPECT_EQ(query.timeout, std::chrono::seconds(2));
    for (const char* line : {"query", "query --node", "query --node a", "query --tag x load",
                             "query --timeout x load", "query --nodes a load"}) {
        EXPECT_FALSE(parseConsoleLine(line)) << line;
    }
}

TEST(Console, SendIsReliableByDefault) {
    const session::SendCommand send = parseAs<session::SendCommand>("send n1 hello  world ");
    EXPECT_EQ(send.node, "n1");
    EXPECT_EQ(text(send.payload), "hello  world");
    EXPECT_TRUE(send.reliable);
    EXPECT_EQ(send.envelope, std::nullopt);
    EXPECT_EQ(parseAs<session::SendCommand>("send --no-envelope n1 x").envelope, false);
    EXPECT_EQ(send.contentType, "text/plain");
    const session::SendCommand quick = parseAs<session::SendCommand>("send --udp --envelope n1 x");
    EXPECT_FALSE(quick.reliable);
    EXPECT_TRUE(quick.envelope);
    EXPECT_EQ(parseAs<session::SendCommand>("send --format hex n1 00 ff").payload,
              (base::Bytes{0, 0xff}));
    EXPECT_EQ(
        text(parseAs<session::SendCommand>(R"(send --type-byte 1 --format msgpack n1 {"k": "x y"})")
                 .payload),
        "\x01\x81\xa1k\xa3x y");
    EXPECT_FALSE(parseConsoleLine("send --type-byte 256 n1 x"));
    EXPECT_FALSE(parseConsoleLine("broadcast --type-byte"));
    EXPECT_FALSE(parseConsoleLine("broadcast --format xml 10"));
    EXPECT_EQ(text(parseAs<session::BroadcastCommand>("broadcast --envelope hi all").payload),
              "hi all");
    EXPECT_EQ(text(parseAs<session::SendCommand>("send n1 --envelope").payload), "--envelope");
}

TEST(Console, KeepsQuotesInsideAPayload) {
    for (const std::string typed : {R"({"a":1})", R"("a":"b")", R"(say "hi")", R"(a\n)"}) {
        EXPECT_EQ(text(parseAs<session::SendCommand>("send n " + typed).payload), typed);
        EXPECT_EQ(text(parseAs<session::BroadcastCommand>("broadcast " + typed).payload), typed);
        EXPECT_EQ(text(parseAs<session::UserEventCommand>("event e " + typed).payload), typed);
        EXPECT_EQ(text(parseAs<session::SetMetaCommand>("meta " + typed).meta), typed);
    }
}

TEST(Console, DoesNotSendAnUnknownOptionAsText) {
    EXPECT_FALSE(parseConsoleLine("broadcast --raw hi"));
    EXPECT_FALSE(parseConsoleLine("send --raw n hi"));
    EXPECT_FALSE(parseConsoleLine("event --hex e 00"));
    EXPECT_EQ(text(parseAs<session::BroadcastCommand>(R"(broadcast "--hex")").payload), "--hex");
}

TEST(Console, SupportsQuotesAndEscapes) {
    EXPECT_EQ(parseAs<session::PingCommand>("ping \"a b\"").node, "a b");
    EXPECT_EQ(parseAs<session::PingCommand>(R"(ping "a\"b\\c")").node, "a\"b\\c");
    EXPECT_EQ(text(parseAs<session::SendCommand>("send n \"x  y\"").payload), "x  y");
    EXPECT_EQ(text(parseAs<session::SendCommand>("send n \"\"").payload), "");
    EXPECT_FALSE(parseConsoleLine("ping \"a"));
    EXPECT_FALSE(parseConsoleLine(R"(ping "a\")"));
}

TEST(Console, ParsesVerifyCommands) {
    const session::SetVerificationCommand both =
        parseAs<session::SetVerificationCommand>("verify both off");
    EXPECT_EQ(both.incoming, false);
    EXPECT_EQ(both.outgoing, false);
    const session::SetVerificationCommand out =
        parseAs<session::SetVerificationCommand>("verify outgoing on");
    EXPECT_FALSE(out.incoming);
    EXPECT_EQ(out.outgoing, true);
    EXPECT_FALSE(parseAs<session::SetVerificationCommand>("verify").incoming);
    for (const char* bad : {"verify on", "verify in on", "verify incoming", "verify both on off"}) {
        EXPECT_FALSE(parseConsoleLine(bad)) << bad;
    }
}

TEST(Console, ParsesKeyCommands) {
    EXPECT_EQ(parseAs<session::KeysCommand>("keys").action, session::KeysCommand::Action::List);
    EXPECT_EQ(parseAs<session::KeysCommand>("keys list").action,
              session::KeysCommand::Action::List);
    const session::KeysCommand add =
        parseAs<session::KeysCommand>("keys add AAECAwQFBgcICQoLDA0ODw==");
    EXPECT_EQ(add.action, session::KeysCommand::Action::Add);
    EXPECT_EQ(add.key.size(), 16u);
    EXPECT_EQ(parseAs<session::KeysCommand>("keys use AAECAwQFBgcICQoLDA0ODw==").action,
              session::KeysCommand::Action::Use);
    EXPECT_EQ(parseAs<session::KeysCommand>("keys remove 000102030405060708090a0b0c0d0e0f").action,
              session::KeysCommand::Action::Remove);
    for (const char* bad : {"keys add", "keys add !", "keys frob AAAA", "keys list x"}) {
        EXPECT_FALSE(parseConsoleLine(bad)) << bad;
    }
}

TEST(Console, ParsesPollingCommands) {
    const auto parse = [](const char* line) {
        return std::get<session::SetPollingCommand>(
            std::get<session::SessionCommand>(*parseConsoleLine(line)));
    };
    EXPECT_EQ(parse("pause").paused, true);
    EXPECT_EQ(parse("resume").paused, false);
    EXPECT_EQ(parse("interval 2s").interval, std::chrono::seconds(2));
    EXPECT_EQ(parse("rate-limit 64k").rateLimit, 64'000u);
    EXPECT_EQ(parse("rate-limit 2MB/s").rateLimit, 2'000'000u);
    for (const char* bad : {"pause x", "interval", "rate-limit k", "rate-limit -1", "refresh x"}) {
        EXPECT_FALSE(parseConsoleLine(bad)) << bad;
    }
}

TEST(Console, SendsAPayloadAsItIsShown) {
    const auto encode = [](const std::string& arguments) {
        return base::toHex(parseAs<session::BroadcastCommand>("broadcast " + arguments).payload);
    };
    EXPECT_EQ(encode(R"(type(1,msgpack({7:bytes("a")})))"), "018107c40161");
    EXPECT_EQ(encode(R"(type(1,{7:bytes("a")}) · msgpack (guess))"), "018107c40161");
    EXPECT_EQ(encode(R"(--format msgpack type(1,{7:bytes("a")}))"), "018107c40161");
    EXPECT_EQ(encode(R"(--sample 92ce0000010001 [256,2])"), "92ce0000010002");
    EXPECT_EQ(encode(R"(--format text hex("00"))"), base::toHex(base::asBytes(R"(hex("00"))")));
    for (const std::string refused :
         {R"({7:bytes("a")})", R"({"a":"b… · msgpack)", "key=****************", R"(gob({"A":1}))",
          "JSON([1])", R"x("msgpack ([1])")x", R"(base64("a"))"}) {
        EXPECT_FALSE(parseConsoleLine("broadcast " + refused)) << refused;
    }
}

TEST(Console, RejectsInvalidLineWithUsage) {
    for (const char* bad : {"", "   ", "frob", "join", "send n", "send", "broadcast", "event",
                            "ping", "ping a b c", "tag", "tag a", "tag =b", "members x", "leave x",
                            "health x", "send --format hex n zz", "acknowledge"}) {
        const auto result = parseConsoleLine(bad);
        ASSERT_FALSE(result) << bad;
        EXPECT_FALSE(result.error().text.empty());
    }
    EXPECT_EQ(parseConsoleLine("ping").error().text, "Usage: ping NODE [IP[:PORT]]");
}

TEST(Console, RejectsRemovedCommands) {
    for (const std::string name : {"contact", "peek", "sweep", "tap", "links", "find"}) {
        const auto parsed = parseConsoleLine(name);
        ASSERT_FALSE(parsed) << name;
        EXPECT_EQ(parsed.error().english(),
                  "Unknown command \"" + name + "\". Run \"help\" to list the commands.");
    }
}

TEST(Console, SuggestsAlternativesToStatus) {
    EXPECT_NE(parseConsoleLine("status").error().english().find("members"), std::string::npos);
}

TEST(Console, ParsesModeCommand) {
    EXPECT_FALSE(parseAs<session::SetModeCommand>("mode").mode);
    EXPECT_EQ(parseAs<session::SetModeCommand>("mode observe").mode, events::AccessMode::Observe);
    EXPECT_EQ(parseAs<session::SetModeCommand>("mode observe-tcp").mode,
              events::AccessMode::ObserveTcp);
    EXPECT_EQ(parseAs<session::SetModeCommand>("mode join").mode, events::AccessMode::Join);
    EXPECT_FALSE(parseConsoleLine("mode peek"));
    EXPECT_FALSE(parseConsoleLine("mode tap"));
}

TEST(Console, HelpListsEveryCommand) {
    const std::string help = "\n" + helpText();
    for (const char* name :
         {"members", "join", "leave", "send", "broadcast", "event", "ping", "meta", "tag", "health",
          "keys", "connectivity", "doctor", "help", "quit", "acknowledge", "mode"}) {
        EXPECT_NE(help.find(std::string("\n") + name), std::string::npos) << name;
    }
}

TEST(Console, CompletesCommandsOptionsAndNodes) {
    const std::vector<std::string> nodes{"web-1", "web-2", "db"};
    using Candidates = std::vector<std::string>;
    EXPECT_EQ(completeConsoleLine("me", nodes).candidates, (Candidates{"members", "meta"}));
    EXPECT_EQ(completeConsoleLine("ping we", nodes).candidates, (Candidates{"web-1", "web-2"}));
    EXPECT_EQ(completeConsoleLine("ping we", nodes).from, 5u);
    EXPECT_EQ(completeConsoleLine("send --u", nodes).candidates, (Candidates{"--udp"}));
    EXPECT_EQ(completeConsoleLine("send d", nodes).candidates, (Candidates{"db"}));
    EXPECT_EQ(completeConsoleLine("keys a", nodes).candidates, (Candidates{"add"}));
    EXPECT_TRUE(completeConsoleLine("members ", nodes).candidates.empty());
    EXPECT_EQ(completeConsoleLine("", nodes).candidates.size(), 27u);
}

TEST(Console, QuotesCompletionsWithSpecialCharacters) {
    const std::vector<std::string> nodes{"web 1", "web 2", "web", "say \"hi\"", "back\\slash"};
    using Candidates = std::vector<std::string>;
    EXPECT_EQ(completeConsoleLine("ping we", nodes).candidates,
              (Candidates{"\"web 1\"", "\"web 2\"", "\"web\""}));
    EXPECT_EQ(completeConsoleLine("ping \"web 2", nodes).candidates, (Candidates{"\"web 2\""}));
    EXPECT_EQ(completeConsoleLine("ping \"web 2", nodes).from, 5u);
    EXPECT_EQ(completeConsoleLine("ping sa", nodes).candidates, (Candidates{"\"say \\\"hi\\\"\""}));
    EXPECT_EQ(completeConsoleLine("ping back", nodes).candidates, (Candidates{"back\\slash"}));
}

TEST(Console, CompletedNamesRoundTrip) {
    for (const std::string name : {"web 1", "say \"hi\"", "a\\\"b c", "tab\tname", "plain"}) {
        const Completion found = completeConsoleLine("ping ", {name});
        ASSERT_EQ(found.candidates.size(), 1u) << name;
        const auto line = parseConsoleLine("ping " + found.candidates.front());
        ASSERT_TRUE(line) << name;
        EXPECT_EQ(std::get<session::PingCommand>(std::get<session::SessionCommand>(*line)).node,
                  name);
    }
}

}  // namespace
}  // namespace swimscope::cli
