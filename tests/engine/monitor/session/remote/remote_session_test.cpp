#include <csignal>
#include <filesystem>
#include <fstream>

#include <fcntl.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <sys/stat.h>
#include <unistd.h>

#include "engine/common/base/text_file.h"
#include "engine/common/platform/process.h"
#include "engine/monitor/recording/store/store_reader.h"
#include "engine/monitor/session/remote/attach_server.h"
#include "engine/monitor/session/remote/message.h"
#include "engine/monitor/session/remote/stream_follower.h"
#include "engine/node/app_protocols/app_protocol.h"
#include "engine/node/app_protocols/member_role.h"
#include "tests/engine/monitor/session/live/session_harness.h"
#include "tests/support/status_entry.h"

namespace swimscope::session::remote {
namespace {

using testing::HasSubstr;
using testing::Not;
using ConnectionKind = events::ConnectionState::Kind;

/// A remote host that is a folder. Its PATH contains only system tools and `bin`.
class RemoteHost {
public:
    RemoteHost() { std::filesystem::create_directories(folder / "bin"); }
    ~RemoteHost() { std::filesystem::remove_all(folder); }

    void install() const {
        std::filesystem::create_symlink(SWIMSCOPE_NODE, folder / "bin/swimscope-node");
    }
    void writeScript(const std::string& name, const std::string& body) const {
        std::ofstream(folder / name) << "#!/bin/sh\n" << body << "\n";
        std::filesystem::permissions(folder / name, std::filesystem::perms::owner_all);
    }
    /// Returns `settings` with a command that runs `prologue` and then its arguments on this host.
    LiveSettings route(LiveSettings settings, const std::string& prologue = {}) const {
        writeScript("via", "cd " + folder.string() + "; echo $$ >pid\n" + prologue +
                               "\nexec env -i HOME=$PWD PATH=$PWD/bin:/usr/bin \"$@\"");
        settings.source = ViaSource{folder / "via"};
        return settings;
    }
    void killEngine(int signal = SIGKILL) const {
        int pid = 0;
        ASSERT_TRUE(std::ifstream(folder / "pid") >> pid);
        ::kill(pid, signal);
    }

    const std::filesystem::path folder =
        std::filesystem::temp_directory_path() / ("swimscope-remote-" + std::to_string(::getpid()));
};

bool awaitConnection(SessionHarness& session, ConnectionKind kind) {
    return session.awaitLast<events::ConnectionState>(
        [kind](const events::ConnectionState& state) { return state.kind == kind; });
}

bool awaitAlive(SessionHarness& session, std::size_t count) {
    return session.awaitLast<events::StatusEvaluated>(
        [count](const events::StatusEvaluated& update) {
            return !update.status->isPaused && update.status->counts.alive == count;
        });
}

std::string awaitEndReason(LiveSettings settings, SessionContext context = {}) {
    SessionHarness session(std::move(settings), std::move(context));
    const auto* ended = session.awaitEvent<events::SessionEnded>();
    return ended ? ended->reason.text() : "the session did not end";
}

LiveSettings joinerSettings(SessionHarness& peer) {
    LiveSettings settings = memberSettings("remote");
    settings.seeds = {addressOf(peer)};
    return settings;
}

TEST(RemoteSession, JoinsSendsAndLeavesWhenDestroyed) {
    const RemoteHost host;
    host.install();
    // The local timing preset allows only one second for a TCP message.
    const auto withLanTiming = [](LiveSettings settings) {
        settings.timing = swim::Timing::Lan;
        return settings;
    };
    SessionHarness peer(withLanTiming(memberSettings("peer")));
    SessionHarness session(
        host.route(withLanTiming(joinerSettings(peer)), "printf 'Welcome\\nno newline'"));
    ASSERT_TRUE(awaitConnection(session, ConnectionKind::Joined));
    EXPECT_TRUE(session.awaitEvent<events::JournalEntry>([](const auto& entry) {
        return entry.singleJoinCount() == 1 && entry.makeSingleJoin(0).node() == "peer";
    }));

    // The payload exceeds the capacity of a pipe.
    const base::Bytes large(200'000, 0xfe);
    EXPECT_TRUE(session.execute(SendCommand{"peer", large}).ok);
    EXPECT_TRUE(peer.awaitEvent<events::MessageRecord>(
        [&large](const events::MessageRecord& message) { return *message.payload == large; }));
    peer.submit(SendCommand{"remote", base::toBytes(std::string_view("reply"))});
    EXPECT_TRUE(session.awaitEvent<events::MessageRecord>([](const events::MessageRecord& message) {
        return base::asText(*message.payload) == "reply";
    }));
    EXPECT_TRUE(session.execute(MembersCommand{}).ok);
    EXPECT_EQ(session.awaitEvent<events::MemberListing>()->members.size(), 2U);

    session.end();
    EXPECT_TRUE(peer.awaitNode<swim::NodeLeft>("remote"));
}

TEST(RemoteSession, RefusesAPollerCommandThatTheProtocolLacks) {
    const RemoteHost host;
    host.install();
    SessionHarness session(host.route(memberSettings("remote")));
    EXPECT_FALSE(session.execute(poller::PollerCommand(poller::ScanLinks{"a"})).ok);
    EXPECT_TRUE(session.execute(MembersCommand{}).ok);
}

TEST(RemoteSession, LocalAndRemoteSessionsReceiveTheEarlierJournal) {
    const RemoteHost host;
    host.install();
    SessionHarness peer(memberSettings("peer"));
    LiveSettings settings = joinerSettings(peer);
    settings.recording = {.file = host.folder / "history.swimscope"};
    SessionHarness first(settings);
    ASSERT_TRUE(awaitConnection(first, ConnectionKind::Joined));
    first.end();
    settings.mode = AccessMode::Observe;
    const auto hasJoin = [](const events::FeedRecord& record) {
        const auto* history = record.as<events::JournalHistory>();
        return history && std::ranges::count(*history->entries, events::JournalKind::ClusterJoined,
                                             &events::JournalEntry::kind) == 1;
    };
    for (const LiveSettings& next : {settings, host.route(settings)}) {
        SessionHarness session(next);
        EXPECT_TRUE(session.await(
            [&](const auto&) { return std::ranges::any_of(session.feed(), hasJoin); }));
    }
}

TEST(RemoteSession, DoesNotMaskResults) {
    const RemoteHost host;
    host.install();
    SessionHarness session(host.route(memberSettings("remote")));
    const std::string name(32, 'n');
    EXPECT_THAT(session.execute(AcknowledgeCommand{name}).text.text(), HasSubstr(name));
}

TEST(RemoteSession, ReconnectsAndLeavesGapInHistory) {
    const RemoteHost host;
    host.install();
    SessionHarness peer(memberSettings("peer"));
    LiveSettings settings = host.route(observerSettings(addressOf(peer)));
    settings.recording = {.file = host.folder / "history.swimscope"};
    SessionHarness session(settings);
    ASSERT_TRUE(awaitAlive(session, 1));

    host.killEngine();
    ASSERT_TRUE(session.awaitEvent<events::ConnectionState>(
        [](const auto& state) { return state.kind == ConnectionKind::Reconnecting; }));
    const auto* paused = session.awaitEvent<events::StatusEvaluated>(
        [](const auto& update) { return update.status->isPaused; });
    ASSERT_TRUE(paused);
    EXPECT_FALSE(paused->status->headline.isHealthy());
    EXPECT_TRUE(paused->status->connectionLostSince);
    EXPECT_THAT(paused->status->headline.text.english(), HasSubstr("Remote connection lost"));
    ASSERT_TRUE(awaitAlive(session, 1));
    EXPECT_TRUE(session.execute(RefreshCommand{}).ok);
    session.end();

    const auto reader = recording::StoreReader::open(settings.recording->file);
    ASSERT_TRUE(reader);
    EXPECT_EQ((*reader)->readOutline(*(*reader)->readInfo()->extent)->observed.size(), 2U);
}

/// Returns the messages for an engine that starts and evaluates once.
std::string encodeFirstResults() {
    recording::SegmentEncoder encoder(true, recording::SegmentEncoder::Purpose::Stream);
    base::Bytes block;
    encoder.encode({{}, {}, recording::Keyframe{}}, block);
    encoder.encode({{}, {}, test::makeStatusEvent()}, block);
    return encodeMessage(EntryBlock{std::string(base::asText(block))});
}

TEST(RemoteSession, IsNotCurrentWhileOnlyHeartbeatsOrSingleBytesArrive) {
    const RemoteHost host;
    std::ofstream(host.folder / "start") << kGreetingPrefix << streamVersion() << "\n"
                                         << encodeFirstResults();
    std::ofstream(host.folder / "heartbeat") << encodeMessage(Heartbeat{});
    // All scripts are written first. A command that starts meanwhile would inherit the open file,
    // which then cannot be executed (ETXTBSY).
    std::vector<std::string> names;
    for (const std::string filler : {"cat heartbeat", "printf '\\1'"}) {
        names.push_back("engine" + std::to_string(names.size()));
        host.writeScript(names.back(), "cd " + host.folder.string() + "; cat start\n" +
                                           "for i in $(seq 200); do " + filler +
                                           " || exit; sleep 1; done");
    }
    std::deque<SessionHarness> sessions;
    for (const std::string& name : names) {
        LiveSettings settings = observerSettings("127.0.0.1:1");
        settings.source = ViaSource{host.folder / name};
        sessions.emplace_back(settings);
    }
    for (SessionHarness& session : sessions) {
        const auto* lost = session.awaitEvent<events::ConnectionState>(
            [](const auto& state) { return state.kind == ConnectionKind::Reconnecting; });
        ASSERT_TRUE(lost);
        EXPECT_THAT(lost->text.english(), HasSubstr("No current results"));
        EXPECT_TRUE(session.awaitEvent<events::StatusEvaluated>([](const auto& update) {
            return update.status->connectionLostSince && !update.status->headline.isHealthy();
        }));
    }
}

TEST(RemoteSession, BacksOffUntilAPollRoundCompletes) {
    const RemoteHost host;
    host.install();
    SessionHarness peer(memberSettings("peer"));
    SessionHarness session(
        host.route(observerSettings(addressOf(peer)), "rm fail 2>/dev/null && exit 255"));
    const auto awaitRetryDelay = [&session](const std::string& delay) {
        return session.awaitEvent<events::ConnectionState>([&](const auto& state) {
            return state.text.english().ends_with("(retry interval: " + delay + ")");
        });
    };
    ASSERT_TRUE(awaitAlive(session, 1));
    std::ofstream(host.folder / "fail").close();
    host.killEngine();
    ASSERT_TRUE(awaitRetryDelay("2 s"));

    session.clearEvents();
    ASSERT_TRUE(
        session.awaitEvent<poller::PollProgress>([](const auto& round) { return round.done; }));
    host.killEngine();
    EXPECT_TRUE(awaitRetryDelay("1 s"));
}

TEST(RemoteSession, RestoresModeAndTagsAfterReconnection) {
    const RemoteHost host;
    host.install();
    SessionHarness peer(memberSettings("peer"));
    LiveSettings settings = joinerSettings(peer);
    settings.mode = AccessMode::Observe;
    SessionHarness session(host.route(settings));
    ASSERT_TRUE(session.execute(SetModeCommand{AccessMode::Join}).ok);
    ASSERT_TRUE(awaitConnection(session, ConnectionKind::Joined));
    ASSERT_TRUE(session.execute(SetTagsCommand{{{"zone", "b"}}}).ok);

    session.clearEvents();
    host.killEngine();
    const auto* joined = session.awaitEvent<events::JournalEntry>([](const auto& entry) {
        return entry.callback == "NotifyJoin" && entry.node() == "remote";
    });
    ASSERT_TRUE(joined);
    EXPECT_EQ(app_protocols::readTags(joined->identity->meta())["zone"], "b");
}

/// Ends the remote engine and waits until the next one has joined.
bool rejoin(const RemoteHost& host, SessionHarness& session) {
    host.killEngine(SIGTERM);
    if (!awaitConnection(session, ConnectionKind::Reconnecting)) {
        return false;
    }
    session.reports.clear();
    return awaitConnection(session, ConnectionKind::Joined);
}

TEST(RemoteSession, KeepsKeysMetadataAndSeedsAfterReconnection) {
    const RemoteHost host;
    host.install();
    const base::Bytes primary(32, 'p');
    const base::Bytes added(16, 'a');
    LiveSettings settings = memberSettings("peer");
    settings.keys = {primary};
    SessionHarness peer(settings);
    std::ofstream(host.folder / "keys") << base::toHex(primary);
    settings = host.route(memberSettings("remote"));
    settings.remoteKeyFile = "keys";
    SessionHarness session(settings);
    ASSERT_TRUE(session.execute(JoinCommand{{addressOf(peer)}}).ok);
    ASSERT_TRUE(awaitConnection(session, ConnectionKind::Joined));
    ASSERT_TRUE(session.execute(KeysCommand{KeysCommand::Action::Add, added}).ok);
    ASSERT_TRUE(session.execute(SetMetaCommand{}).ok);

    ASSERT_TRUE(rejoin(host, session));
    const auto* joined = session.awaitEvent<events::JournalEntry>([](const auto& entry) {
        return entry.callback == "NotifyJoin" && entry.node() == "remote";
    });
    ASSERT_TRUE(joined);
    EXPECT_TRUE(app_protocols::isSwimscope(joined->identity->meta()));
    EXPECT_THAT(session.execute(KeysCommand{}).text.text(), HasSubstr("2 keys"));
    EXPECT_TRUE(session.execute(KeysCommand{KeysCommand::Action::Remove, added}).ok)
        << "the added key is not the primary key";
}

TEST(RemoteSession, SamplesTheLocalNodeAlsoAfterReconnection) {
    const RemoteHost host;
    host.install();
    SessionHarness peer(memberSettings("peer"));
    SessionHarness session(host.route(joinerSettings(peer)));
    session.submit(WatchCommand{.localNode = true});
    ASSERT_TRUE(awaitConnection(session, ConnectionKind::Joined));
    ASSERT_TRUE(rejoin(host, session));
    session.submit(BroadcastCommand{base::toBytes("hello")});
    EXPECT_TRUE(session.awaitEvent<events::LocalNodeSample>([](const auto& sample) {
        return std::ranges::any_of(sample.queue, [](const events::QueuedBroadcast& queued) {
            return queued.content.english() == "hello" && queued.transmitLimit > 0;
        });
    }));
}

TEST(RemoteSession, RefusesACapture) {
    const RemoteHost host;
    host.install();
    SessionHarness peer(memberSettings("peer"));
    SessionHarness session(host.route(observerSettings(addressOf(peer))));
    ASSERT_TRUE(awaitAlive(session, 1));
    const auto result = session.execute(CaptureCommand{});
    EXPECT_FALSE(result.ok);
    EXPECT_THAT(result.text.text(), HasSubstr("Run tcpdump on the host of a node"));
}

TEST(RemoteSession, StaysPausedAfterReconnection) {
    const RemoteHost host;
    host.install();
    SessionHarness peer(memberSettings("peer"));
    SessionHarness session(host.route(observerSettings(addressOf(peer))));
    ASSERT_TRUE(awaitAlive(session, 1));
    ASSERT_TRUE(session.execute(SetPollingCommand{.paused = true, .rateLimit = 64'000}).ok);
    session.clearEvents();
    host.killEngine();
    EXPECT_TRUE(session.awaitEvent<events::PollingState>(
        [](const auto& state) { return state.isPaused && state.rateLimit == 64'000; }));
}

TEST(RemoteSession, NeverReceivesTheKeysOfTheRemoteKeyFile) {
    const RemoteHost host;
    LiveSettings encrypted = memberSettings("peer");
    encrypted.keys = {base::Bytes(16, 'k')};
    SessionHarness peer(encrypted);
    std::ofstream(host.folder / "keys") << base::toHex(encrypted.keys.front());
    host.writeScript("bin/swimscope-node", "'" SWIMSCOPE_NODE "' \"$@\" | tee output");
    LiveSettings settings = host.route(joinerSettings(peer));
    settings.remoteKeyFile = "keys";
    SessionHarness session(settings);
    ASSERT_TRUE(awaitConnection(session, ConnectionKind::Joined));
    session.end();
    const auto output = base::readFile(host.folder / "output", kMaxMessageBytes);
    ASSERT_TRUE(output);
    EXPECT_THAT(*output, HasSubstr("peer"));
    EXPECT_THAT(*output, Not(HasSubstr(std::string(16, 'k'))));
}

TEST(RemoteSession, FailsCommandsWhileDisconnected) {
    const RemoteHost host;
    host.install();
    SessionHarness peer(memberSettings("peer"));
    SessionHarness session(host.route(joinerSettings(peer), "[ -e used ] && exit 255; : >used"));
    ASSERT_TRUE(awaitConnection(session, ConnectionKind::Joined));
    host.killEngine();
    ASSERT_TRUE(awaitConnection(session, ConnectionKind::Reconnecting));
    EXPECT_FALSE(session.execute(PingCommand{"peer"}).ok);
    EXPECT_TRUE(session.execute(LeaveCommand{}).ok);
    EXPECT_TRUE(session.awaitEvent<events::SessionEnded>());
}

TEST(RemoteSession, ReportsMessageThatWasPendingWhenTheConnectionBroke) {
    const RemoteHost host;
    host.install();
    SessionHarness peer(memberSettings("peer"));
    SessionHarness session(host.route(joinerSettings(peer)));
    ASSERT_TRUE(awaitConnection(session, ConnectionKind::Joined));
    host.killEngine(SIGSTOP);
    const swim::CommandResult result = session.execute(SendCommand{"peer", base::Bytes(1, 'x')});
    EXPECT_FALSE(result.ok);
    EXPECT_THAT(result.text.text(), HasSubstr("may have been executed"));
    EXPECT_EQ(std::ranges::count_if(session.reports,
                                    [](const auto& record) {
                                        return findEvent<events::MessageRecord>(record) != nullptr;
                                    }),
              1);
    EXPECT_TRUE(session.awaitEvent<events::MessageRecord>()->hasFailed());
}

TEST(RemoteSession, StopsReconnectingAfterAuthenticationFailure) {
    const RemoteHost host;
    host.install();
    SessionHarness peer(memberSettings("peer"));
    SessionHarness session(host.route(
        observerSettings(addressOf(peer)),
        "[ -e used ] && echo 'a@b: Permission denied (password).' >&2 && exit 255; : >used"));
    ASSERT_TRUE(awaitAlive(session, 1));
    host.killEngine();
    const auto* ended = session.awaitEvent<events::SessionEnded>();
    ASSERT_TRUE(ended);
    EXPECT_THAT(ended->reason.text(), HasSubstr("Permission denied (password). Check"));
}

TEST(RemoteSession, SummarizesTheWarningAboutAChangedHostKey) {
    const RemoteHost host;
    SessionHarness session(host.route(
        observerSettings("127.0.0.1:1"),
        "echo 'Host key for b has changed and you have requested strict checking.' >&2; exit 255"));
    const auto* ended = session.awaitEvent<events::SessionEnded>();
    ASSERT_TRUE(ended);
    EXPECT_THAT(ended->reason.text(), HasSubstr("Cannot connect: The host key has changed"));
}

TEST(RemoteSession, AcceptsAssignmentsAndListsInCommand) {
    const RemoteHost host;
    host.install();
    SessionHarness peer(memberSettings("peer"));
    for (const char* prefix : {"A=1 ", "export A=1; ", "cd / && A=1 "}) {
        LiveSettings settings = host.route(observerSettings(addressOf(peer)), "[ $A ] || exit 255");
        std::get<ViaSource>(settings.source).command.insert(0, prefix);
        SessionHarness session(settings);
        EXPECT_TRUE(awaitAlive(session, 1)) << prefix;
    }
}

TEST(RemoteSession, DoesNotRejoinIfConnectionBreaksDuringLeave) {
    const RemoteHost host;
    host.install();
    SessionHarness peer(memberSettings("peer"));
    SessionHarness session(host.route(joinerSettings(peer)));
    ASSERT_TRUE(awaitConnection(session, ConnectionKind::Joined));
    host.killEngine(SIGSTOP);
    session.submit(LeaveCommand{});
    host.killEngine();
    EXPECT_TRUE(session.awaitEvent<events::SessionEnded>());
}

TEST(RemoteSession, UsesKeysFromPipeOrRemoteFile) {
    const RemoteHost host;
    host.install();
    LiveSettings encrypted = memberSettings("peer");
    encrypted.keys = {base::Bytes(16, 'k')};
    SessionHarness peer(encrypted);
    LiveSettings settings = host.route(observerSettings(addressOf(peer)));

    settings.remoteKeyFile = "keys";
    EXPECT_THAT(awaitEndReason(settings), HasSubstr("No such file"));
    std::ofstream(host.folder / "keys") << base::toHex(encrypted.keys.front());
    SessionHarness fromFile(settings);
    EXPECT_TRUE(awaitAlive(fromFile, 1));

    settings.remoteKeyFile.clear();
    settings.keys = encrypted.keys;
    SessionHarness fromPipe(settings);
    EXPECT_TRUE(awaitAlive(fromPipe, 1));
}

TEST(RemoteSession, ReadsEitherKeyFileAgainAfterADecryptionFailure) {
    const RemoteHost host;
    host.install();
    LiveSettings encrypted = memberSettings("peer");
    encrypted.keys = {base::Bytes(32, 'n')};
    SessionHarness peer(encrypted);
    const base::Bytes outdated(32, 'o');
    for (const bool isRemote : {true, false}) {
        std::ofstream(host.folder / "keys") << base::toHex(outdated);
        LiveSettings settings = host.route(observerSettings(addressOf(peer)));
        settings.keys = {outdated};
        (isRemote ? settings.remoteKeyFile : settings.keyFile) = host.folder / "keys";
        SessionHarness session(settings);
        ASSERT_TRUE(session.awaitEvent<poller::FetchFailed>());
        std::ofstream(host.folder / "keys") << base::toHex(encrypted.keys.front());
        EXPECT_TRUE(awaitAlive(session, 1)) << isRemote;
    }
}

TEST(RemoteSession, RunsProgramDirectlyWithoutRemoteShell) {
    const RemoteHost host;
    host.install();
    SessionHarness peer(memberSettings("peer"));
    SessionHarness session(
        host.route(observerSettings(addressOf(peer)), "[ \"$1\" = sh ] && exit 126"));
    EXPECT_TRUE(awaitAlive(session, 1));
}

TEST(RemoteSession, ExplainsFailureToStart) {
    const RemoteHost host;
    const LiveSettings settings = observerSettings("127.0.0.1:1");
    EXPECT_THAT(awaitEndReason(host.route(settings, "echo 'Permission denied' >&2; exit 255")),
                HasSubstr("Permission denied"));
    EXPECT_THAT(awaitEndReason(host.route(settings, "yes | head -c 100000")),
                HasSubstr("login scripts"));
    EXPECT_THAT(awaitEndReason(host.route(settings, "exec </dev/null")),
                HasSubstr("standard input"));
    EXPECT_THAT(awaitEndReason(host.route(settings, "echo swimscope-stream 9.9.9")),
                HasSubstr("runs swimscope-node 9.9.9"));
    EXPECT_THAT(awaitEndReason(host.route(settings, "printf 'swimscope-stream " + streamVersion() +
                                                        "\\n\\377\\377\\377\\377'")),
                HasSubstr("invalid data"));

    host.writeScript("bin/swimscope-node", "echo swimscope-stream 0.0.1-00");
    host.writeScript("bin/uname", "echo Linux m68k");
    const std::string reason = awaitEndReason(host.route(settings));
    EXPECT_THAT(reason, HasSubstr("has swimscope-node 0.0.1-00"));
    EXPECT_THAT(reason, HasSubstr("no static swimscope-node for Linux m68k"));
}

/// Installs a kubectl with one pod that has no shell, and returns the settings for that pod. The
/// file `debug` contains the pod's debug container, and `calls` lists the arguments of all calls.
LiveSettings installKubectl(const RemoteHost& host, const std::string& address) {
    host.install();
    const std::size_t colon = address.find(':');
    host.writeScript("bin/kubectl",
                     "cd " + host.folder.string() + "; ip=" + address.substr(0, colon) + R"sh(
        echo "$*" >>calls
        case "$*" in
        config*) echo "it's prod" ;;
        *"get service"*) echo '{"metadata": {"namespace": "ns"}, "spec": {"selector": {"a": "b"}}}' ;;
        *"get pods"*) d=$(cat debug); printf '{"items": [{"metadata": {"name": "app-0"},
            "spec": {"containers": [{"name": "app"}], "ephemeralContainers": [%s]},
            "status": {"phase": "Running", "podIP": "%s", "ephemeralContainerStatuses": [%s],
                "containerStatuses": [{"name": "app",
                    "state": {"running": {"startedAt": "2020-01-01T00:00:00Z"}}}]}}]}' "$d" $ip "$d" ;;
        *" debug "*) echo '{"name": "swimscope-1", "state": {"running": {}}}' >debug ;;
        *"-c app"*) echo 'executable file not found' >&2; exit 1 ;;
        *) echo $$ >pid; exec sh ;;
        esac)sh");
    LiveSettings settings = observerSettings(address);
    settings.seeds.clear();
    settings.source = KubeSource{.target = "svc/app" + address.substr(colon)};
    return settings;
}

SessionContext findKubectlOn(const RemoteHost& host) {
    return {.askpassEnvironment = {"PATH=" + host.folder.string() + "/bin:/usr/bin"}};
}

TEST(RemoteSession, AddsEachDebugContainerOnlyAfterItsApproval) {
    const RemoteHost host;
    SessionHarness peer(memberSettings("peer"));
    SessionHarness session(installKubectl(host, addressOf(peer)), findKubectlOn(host));
    for (const ConnectionKind kind : {ConnectionKind::Connecting, ConnectionKind::Reconnecting}) {
        ASSERT_TRUE(session.awaitEvent<events::ConnectionState>([kind](const auto& state) {
            return state.kind == kind &&
                   state.approval == events::ConnectionState::Approval::DebugContainer;
        }));
        EXPECT_FALSE(std::filesystem::exists(host.folder / "debug"));
        EXPECT_TRUE(session.execute(ApproveCommand{}).ok);
        ASSERT_TRUE(awaitAlive(session, 1));
        EXPECT_FALSE(session.execute(ApproveCommand{}).ok);
        std::filesystem::remove(host.folder / "debug");
        host.killEngine();
    }
    EXPECT_TRUE(session.awaitEvent<events::StatusEvaluated>([](const auto& update) {
        return update.status->podNames.contains("peer") &&
               update.status->podNames.at("peer") == "app-0";
    }));
    EXPECT_THAT(*base::readFile(host.folder / "calls", kMaxMessageBytes),
                HasSubstr("--context=it's prod --namespace=ns debug app-0"));
}

TEST(RemoteSession, DoesNotRepeatADebugContainerThatCannotStart) {
    const RemoteHost host;
    LiveSettings settings = installKubectl(host, "127.0.0.1:1");
    settings.kube()->allowDebugContainer = true;
    std::ofstream(host.folder / "debug") << R"({"name": "swimscope-1", "image": "busybox",
        "state": {"waiting": {"reason": "ErrImagePull", "message": "no route"}}})";
    EXPECT_THAT(awaitEndReason(settings, findKubectlOn(host)),
                HasSubstr("busybox (ErrImagePull: no route)"));
    EXPECT_THAT(awaitEndReason(settings, {.askpassEnvironment = {"PATH=/nonexistent"}}),
                HasSubstr("kubectl is not installed"));
}

TEST(RemoteSession, CommandDoesNotInheritKeys) {
    const RemoteHost host;
    ::setenv("SWIMSCOPE_KEYS", "secret", /*replace=*/1);
    const std::string reason = awaitEndReason(
        host.route(observerSettings("127.0.0.1:1"), "echo \"[$SWIMSCOPE_KEYS]\" >&2; exit 255"));
    ::unsetenv("SWIMSCOPE_KEYS");
    EXPECT_THAT(reason, HasSubstr("[]"));
}

TEST(RemoteSession, RejectsCommandWithControlCharacters) {
    LiveSettings settings = observerSettings("127.0.0.1:1");
    settings.source = ViaSource{"ssh bastion\nrm file"};
    EXPECT_THAT(SessionHarness(settings).error, HasSubstr("expected one line"));
}

/// Returns the start of the session's recording once it is in a file.
std::optional<base::WallTime> awaitRecordingStart(SessionHarness& session) {
    if (!session.await([&session](const auto&) {
            const recording::RecordingState state = session->recordingState();
            return state.isPersistent && !state.location.empty();
        })) {
        return std::nullopt;
    }
    const auto extent =
        (*recording::StoreReader::open(session->recordingState().location))->readInfo()->extent;
    return extent ? std::optional(extent->from) : std::nullopt;
}

TEST(AttachedSession, ShowsServiceHistoryAndIsReadOnly) {
    const RemoteHost host;
    SessionHarness peer(memberSettings("peer"));
    LiveSettings monitored = observerSettings(addressOf(peer));
    const auto feed = std::make_shared<EntryFeed>();
    monitored.recording = {.file = host.folder / "service.swimscope"};
    SessionHarness service(monitored, {.entrySink = feed});
    const auto serviceStart = awaitRecordingStart(service);
    ASSERT_TRUE(serviceStart);

    net::Loop loop;
    const auto server = AttachServer::listen(loop, host.folder / "socket", [&] {
        return std::map<std::string, AttachServer::Cluster>{
            {"only", {feed, monitored.recording->file}}};
    });
    ASSERT_TRUE(server);
    std::thread thread = platform::startThreadWithoutSignals([&loop] { loop.run(); });

    LiveSettings settings;
    settings.source = AttachSource{.socket = host.folder / "socket"};
    settings.recording.emplace();
    SessionHarness attached(settings);
    EXPECT_TRUE(awaitAlive(attached, 1));
    EXPECT_EQ(awaitRecordingStart(attached), serviceStart);
    EXPECT_FALSE(attached.execute(SetModeCommand{AccessMode::Join}).ok);
    const std::string copy = attached->recordingState().location;
    const recording::TimeRange allTime{*serviceStart, base::WallTime::max()};
    EXPECT_EQ((*recording::StoreReader::open(copy))->readOutline(allTime)->observed.size(), 1U);
    attached.end();
    EXPECT_FALSE(std::filesystem::exists(copy));
    loop.stop();
    thread.join();
}

/// Returns the temporary recording that this process has opened to download a history.
std::string findOpenDownload() {
    for (const auto& entry : std::filesystem::directory_iterator("/proc/self/fd")) {
        std::error_code ignored;
        const std::filesystem::path target = std::filesystem::read_symlink(entry, ignored);
        if (target.filename().string().starts_with("swimscope-history")) {
            return target;
        }
    }
    return {};
}

TEST(AttachedSession, FollowsLiveDataDuringTheDownload) {
    const RemoteHost host;
    std::ofstream(host.folder / "start")
        << kGreetingPrefix << streamVersion() << "\n"
        << encodeMessage(HistoryChunk{"history", 8}) << encodeFirstResults();
    ASSERT_EQ(::mkfifo((host.folder / "rest").c_str(), 0600), 0);
    LiveSettings settings = host.route({}, "exec cat start rest");
    settings.source = AttachSource{.via = settings.via()};
    settings.recording.emplace();
    SessionHarness attached(settings);
    EXPECT_TRUE(attached.awaitEvent<events::StatusEvaluated>());
}

TEST(AttachedSession, FollowsLiveDataDuringTheImport) {
    const RemoteHost host;
    std::ofstream(host.folder / "start") << kGreetingPrefix << streamVersion() << "\n"
                                         << encodeMessage(HistoryChunk{"history", 8});
    ASSERT_EQ(::mkfifo((host.folder / "rest").c_str(), 0600), 0);
    LiveSettings settings = host.route({}, "exec cat start rest");
    settings.source = AttachSource{.via = settings.via()};
    settings.recording.emplace();
    SessionHarness attached(settings);
    ASSERT_TRUE(attached.awaitEvent<events::SessionNotice>(
        [](const auto& notice) { return notice.text.text().starts_with("Downloading"); }));
    attached.clearEvents();

    // The import waits for this lock.
    const platform::Descriptor file(::open(findOpenDownload().c_str(), O_RDWR | O_CLOEXEC));
    struct flock lock{};
    lock.l_type = F_WRLCK;
    ASSERT_EQ(::fcntl(file.get(), F_OFD_SETLK, &lock), 0);
    std::ofstream rest(host.folder / "rest");
    rest << encodeMessage(HistoryChunk{}) << encodeFirstResults() << std::flush;
    ASSERT_TRUE(attached.awaitEvent<events::StatusEvaluated>());
    EXPECT_FALSE(std::ranges::any_of(attached.reports, findEvent<events::SessionNotice>))
        << "the import has not ended";

    lock.l_type = F_UNLCK;
    ASSERT_EQ(::fcntl(file.get(), F_OFD_SETLK, &lock), 0);
    rest.close();
    EXPECT_TRUE(attached.awaitEvent<events::SessionNotice>([](const auto& notice) {
        return notice.text.text().starts_with("Cannot load the service's history");
    }));
}

TEST(StreamFollower, RejectsMissingKeyframeAndFutureTimes) {
    const base::WallTime now(std::chrono::years(55));
    const auto apply = [now](const std::vector<recording::Entry>& entries) {
        recording::SegmentEncoder encoder(true, recording::SegmentEncoder::Purpose::Stream);
        base::Bytes block;
        for (const recording::Entry& entry : entries) {
            encoder.encode(entry, block);
        }
        StreamFollower follower({}, /*isAttached=*/false, nullptr, now);
        follower.beginConnection(now);
        return static_cast<bool>(follower.applyBlock(block, now));
    };
    const recording::Entry keyframe{{}, now, recording::Keyframe{}};
    const recording::Entry evaluation{{}, now, test::makeStatusEvent()};
    EXPECT_TRUE(apply({keyframe, evaluation}));
    EXPECT_FALSE(apply({evaluation}));
    EXPECT_FALSE(apply({keyframe, keyframe}));
    EXPECT_FALSE(
        apply({keyframe, {base::Instant(2 * kMaxClockLead), now, test::makeStatusEvent()}}));
}

TEST(StreamFollower, LimitsTheMemoryAndCpuTimeOfABlock) {
    const base::WallTime now(std::chrono::years(55));
    const auto apply = [now](const recording::Entry& entry, std::size_t count,
                             base::Duration maxCpuTime) {
        recording::SegmentEncoder encoder(true, recording::SegmentEncoder::Purpose::Stream);
        base::Bytes block;
        encoder.encode({{}, now, recording::Keyframe{}}, block);
        for (std::size_t i = 0; i < count; ++i) {
            encoder.encode(entry, block);
        }
        StreamFollower follower({}, /*isAttached=*/false, nullptr, now);
        follower.beginConnection(now);
        return static_cast<bool>(follower.applyBlock(block, now, maxCpuTime));
    };
    constexpr std::size_t kTextBytes = base::kMaxArgumentBytes;
    events::JournalEntry notice;
    notice.text = base::verbatim(std::string(kTextBytes, 'x'));
    const recording::Entry large{{}, now, events::SessionEvent(notice)};
    EXPECT_TRUE(apply(large, 10, std::chrono::hours(1)));
    EXPECT_FALSE(apply(large, kMaxBlockExpansion / kTextBytes + 1, std::chrono::hours(1)));
    EXPECT_FALSE(apply({{}, now, test::makeStatusEvent()}, 1000, base::Duration::zero()));
}

}  // namespace
}  // namespace swimscope::session::remote
