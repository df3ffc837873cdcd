#include "tests/gui/support/simulated_cluster.h"

#include <QAbstractEventDispatcher>
#include <QCoreApplication>
#include <QEvent>
#include <algorithm>
#include <array>
#include <iterator>
#include <list>
#include <mutex>
#include <utility>

#include <QtCore/qtestsupport_core.h>

#include "engine/common/base/check.h"
#include "engine/monitor/events/feed_builder.h"
#include "engine/monitor/recording/session_writer.h"
#include "engine/monitor/session/demo/example_programs.h"
#include "engine/monitor/session/limits.h"
#include "engine/node/app_protocols/tags.h"
#include "gui/bridge/connection_doctor.h"
#include "gui/bridge/session_bridge.h"
#include "gui/bridge/settings_mapping.h"
#include "tests/gui/support/timeout.h"
#include "tests/support/simulated_host.h"

namespace swimscope::gui::test {
namespace {

using namespace std::chrono_literals;

constexpr std::array kNodeNames{"web-1", "web-2", "api-1", "db-1", "cache-1"};
constexpr int kSpareAddresses = 9;
/// A fixed date, so that the intervals of a recording are the same in every run.
constexpr std::chrono::sys_days kStartDate = std::chrono::January / 15 / 2025;

base::Endpoint makeSpareEndpoint(int number) {
    return {base::IpAddress::v4(10, 0, 1, static_cast<std::uint8_t>(number)), 7946};
}

sim::ClusterOptions makeClusterOptions(const SimulatedCluster::Options& options) {
    sim::ClusterOptions cluster;
    cluster.nodes = 0;
    cluster.seed = options.seed;
    cluster.node = sim::ClusterOptions::defaultNodeOptions(options.timing);
    cluster.security.keys = options.keys;
    cluster.simulateSerf = options.isSerf;
    cluster.meta = [isSerf = options.isSerf](sim::HostId id) {
        if (isSerf) {
            // The second value must be escaped in rich text and in format strings.
            return app_protocols::encodeTagMap(
                {{"role", "web"}, {"zone", id % 2 == 0 ? "a" : "<b>&%1"}});
        }
        return *app_protocols::encodeTagText({{"role", "web"}, {"zone", id % 2 == 0 ? "a" : "b"}});
    };
    return cluster;
}

}  // namespace

/// The simulator and the hosts of the sessions. Every access needs `mutex`, because a bridge
/// destroys its session on another thread.
class SimulatedCluster::Network {
public:
    /// The simulator cannot detach a host, so the host outlives its session.
    struct SessionHost {
        explicit SessionHost(sim::Cluster& simulator, std::uint64_t seed) : host(simulator, seed) {}

        std::optional<recording::SessionWriter> writer;
        session::SimulatedHost host;
    };

    Network(const Options& options, base::WallTime now)
        : cluster(makeClusterOptions(options)), bootTime(now) {
        for (std::size_t i = 0; i < options.nodes; ++i) {
            require(sim::AddHost{i < kNodeNames.size() ? kNodeNames[i] : ""});
            cluster.runFor(100ms);
        }
        // A stopped host refuses connections. It is killed before any node receives its join.
        require(sim::AddHost{"spare"});
        const sim::HostId spare = cluster.find("spare");
        require(sim::Kill{spare});
        for (int number = 1; number <= kSpareAddresses; ++number) {
            cluster.forwardPort(makeSpareEndpoint(number), spare);
        }
        cluster.runFor(5s);
    }

    void require(const sim::Fault& fault) { base::check(static_cast<bool>(cluster.apply(fault))); }
    base::WallTime wallTime() const { return bootTime + cluster.now().time_since_epoch(); }
    bool isInUse(const base::IpAddress& ip) const {
        return std::ranges::any_of(sessions, [&ip](const SessionHost& session) {
            return session.host.isStarted() && session.host.address() == ip;
        });
    }
    base::IpAddress chooseAddress(const std::string& bind) const {
        for (int number = 1; number <= kSpareAddresses; ++number) {
            if (const base::Endpoint spare = makeSpareEndpoint(number); spare.toString() == bind) {
                return spare.ip;
            }
        }
        std::uint8_t last = 1;
        while (isInUse(base::IpAddress::v4(10, 0, 2, last))) {
            ++last;
        }
        return base::IpAddress::v4(10, 0, 2, last);
    }

    std::mutex mutex;
    sim::Cluster cluster;
    const base::WallTime bootTime;
    std::list<SessionHost> sessions;
};

class SimulatedCluster::Session final : public session::Session {
public:
    Session(std::shared_ptr<Network> network, Network::SessionHost& session)
        : m_network(std::move(network)), m_host(session.host), m_writer(session.writer) {}
    /// Unlike a real session, does not wait for a leave that the bridge has not completed.
    ~Session() override {
        const std::lock_guard lock(m_network->mutex);
        m_host.finish();
        m_host.crash();
        m_host.records.clear();
        if (m_writer) {
            m_writer->commit();
            m_writer.reset();
        }
    }

    swim::CommandId submit(session::SessionCommand command) override {
        const std::lock_guard lock(m_network->mutex);
        return m_host.submit(std::move(command));
    }
    bool takeFeed(events::FeedBatch& batch) override {
        const std::lock_guard lock(m_network->mutex);
        batch.records.clear();
        if (auto history = m_writer ? m_writer->takeJournalHistory() : std::nullopt) {
            batch.records.push_back({m_network->cluster.now(), m_network->wallTime(), *history});
        }
        for (events::EventRecord& record : m_host.records) {
            m_feed.add(std::move(record), batch.records);
        }
        m_host.records.clear();
        return !batch.records.empty();
    }
    recording::RecordingState recordingState() const override {
        const std::lock_guard lock(m_network->mutex);
        return m_writer ? m_writer->state() : recording::RecordingState();
    }
    void configureRecording(const recording::RecordingSettings& settings, bool clear) override {
        const std::lock_guard lock(m_network->mutex);
        if (m_writer) {
            m_writer->reconfigure(settings, clear);
        }
    }

private:
    const std::shared_ptr<Network> m_network;
    session::SimulatedHost& m_host;
    std::optional<recording::SessionWriter>& m_writer;
    events::FeedBuilder m_feed;
};

class SimulatedCluster::Demo final : public session::DemoCluster {
public:
    Demo(std::shared_ptr<Network> network, session::LiveSettings settings)
        : m_network(std::move(network)), m_settings(std::move(settings)) {
        for (const char* name : kNodeNames) {
            m_nodes.push_back({name, m_network->cluster.addressOf(m_network->cluster.find(name))});
        }
    }

    std::vector<session::DemoNode> nodes() const override { return m_nodes; }
    std::vector<session::ExampleProgram> examplePrograms() const override {
        return session::makeExamplePrograms(m_settings, joinAddress());
    }
    std::shared_ptr<session::PeerTraffic> traffic() const override { return nullptr; }
    std::shared_ptr<net::SharedClock> clock() const override { return nullptr; }
    // Only the test advances the simulator, so the playback has no effect.
    session::DemoPlayback playback() const override { return m_playback; }
    void setPlaying(bool isPlaying) override { m_playback.isPlaying = isPlaying; }
    void setSlowMotion(bool isSlowMotion) override { m_playback.isSlowMotion = isSlowMotion; }
    void step() override { m_playback.isPlaying = false; }
    void followMessage(session::DemoMessage) override {}
    void followLocalNode(const std::string&, session::DemoNode::State) override {}
    bool canAddNode() const override { return false; }
    base::Status addNode() override { return base::Error{base::verbatim("No further node")}; }
    base::Status resume(const std::string& name) override {
        std::ranges::find(m_nodes, name, &session::DemoNode::name)->state = State::Running;
        const std::lock_guard lock(m_network->mutex);
        return m_network->cluster.apply(sim::Resume{m_network->cluster.find(name)});
    }
    bool isRelaying() const override { return m_isRelaying; }
    bool canStopRelaying() const override { return true; }
    void setRelaying(bool isEnabled) override { m_isRelaying = isEnabled; }
    void expectDirectMessage(const std::string&, const base::Bytes&) override {}
    bool isPartitioned() const override { return m_isPartitioned; }
    base::Status degrade(const std::string& name, session::DemoNode::State state) override {
        return change(name, state);
    }
    base::Status restart(const std::string& name) override { return change(name, State::Running); }
    void partition() override {
        const std::lock_guard lock(m_network->mutex);
        sim::Cluster& cluster = m_network->cluster;
        for (const char* inside : {"web-1", "api-1"}) {
            for (const char* outside : {"web-2", "db-1", "cache-1"}) {
                m_network->require(sim::Cut{cluster.find(inside), cluster.find(outside)});
            }
        }
        m_isPartitioned = true;
    }
    void heal() override {
        const std::lock_guard lock(m_network->mutex);
        m_network->require(sim::Heal{});
        for (session::DemoNode& node : m_nodes) {
            if (node.state < State::Killed) {
                node.state = State::Running;
            }
        }
        m_isPartitioned = false;
    }

private:
    using State = session::DemoNode::State;

    base::Status change(const std::string& name, State state) {
        const auto node = std::ranges::find(m_nodes, name, &session::DemoNode::name);
        if (node == m_nodes.end()) {
            return base::Error{base::verbatim("Unknown node: " + name)};
        }
        const std::lock_guard lock(m_network->mutex);
        sim::Cluster& cluster = m_network->cluster;
        const sim::HostId host = cluster.find(name);
        const State previous = std::exchange(node->state, state);
        if (state == State::Lossy) {
            return cluster.apply(sim::SetLoss{{host}, /*probability=*/0.2});
        }
        if (state == State::Frozen) {
            return cluster.apply(sim::Pause{host});
        }
        if (state == State::Killed) {
            return cluster.apply(sim::Kill{host});
        }
        if (state == State::Left) {
            return cluster.apply(sim::LeaveGracefully{host});
        }
        if (previous == State::Frozen || previous == State::Left) {
            static_cast<void>(cluster.apply(sim::Kill{host}));
        }
        if (previous >= State::Frozen) {
            m_network->require(sim::Restart{host});
        }
        return cluster.apply(sim::JoinHosts{host, {}});
    }

    const std::shared_ptr<Network> m_network;
    const session::LiveSettings m_settings;
    std::vector<session::DemoNode> m_nodes;
    session::DemoPlayback m_playback;
    bool m_isPartitioned = false;
    bool m_isRelaying = true;
};

SimulatedCluster::SimulatedCluster() : m_wallTime(std::make_shared<base::WallTime>(kStartDate)) {
    reset({});
}

SimulatedCluster::~SimulatedCluster() = default;

void SimulatedCluster::attach(SessionBridge& bridge) {
    m_bridges << &bridge;
    bridge.status().clock().setTimeSource([time = m_wallTime] { return *time; });
    bridge.setSessionFactory(
        [this](const ConnectionSettings& settings) { return startSession(settings); });
    bridge.setDemoFactory([this](const session::LiveSettings& settings) {
        reset({.timing = settings.timing.value_or(swim::Timing::Lan), .keys = settings.keys});
        return std::unique_ptr<session::DemoCluster>(std::make_unique<Demo>(m_network, settings));
    });
}

void SimulatedCluster::attach(ConnectionDoctor& doctor) {
    m_doctors << &doctor;
    doctor.setSessionFactory([this](session::LiveSettings settings, const auto&, const auto&) {
        return startSession(std::move(settings), nullptr);
    });
}

void SimulatedCluster::advance(base::Duration duration) {
    drain();
    run(duration);
    drain();
}

bool SimulatedCluster::advanceUntil(const std::function<bool()>& isDone) {
    constexpr base::Duration kStep = 250ms;
    drain();
    for (base::Duration elapsed{}; elapsed < 1min && !isDone(); elapsed += kStep) {
        run(kStep);
        drain();
    }
    return isDone();
}

void SimulatedCluster::drain() {
    const auto processAllEvents = [this] {
        if (!QTest::qWaitFor([this] { return processEvents(); }, kTimeoutMs)) {
            qFatal("Cannot drain the bridges: timeout");
        }
    };
    processAllEvents();
    // The refresh comes second, because the events mark the changed part of the history.
    for (const QPointer<SessionBridge>& bridge : QList(m_bridges)) {
        if (bridge && bridge->isRunning()) {
            bridge->historyBridge().refresh();
        }
    }
    processAllEvents();
}

bool SimulatedCluster::processEvents() {
    // The lists are copied, because a slot can open or close a window.
    for (const QPointer<ConnectionDoctor>& doctor : QList(m_doctors)) {
        if (doctor) {
            doctor->processSessionEvents();
        }
    }
    for (const QPointer<SessionBridge>& bridge : QList(m_bridges)) {
        if (bridge) {
            bridge->memberViews().startPendingBuild();
            bridge->processSessionEvents();
        }
    }
    // An event can post further events. The limit applies if a timer is always due.
    constexpr int kMaxPasses = 10;
    bool hadEvents = true;
    for (int pass = 0; pass < kMaxPasses && hadEvents; ++pass) {
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
        hadEvents = QAbstractEventDispatcher::instance()->processEvents(QEventLoop::AllEvents);
    }
    const auto isBusy = [](const QPointer<SessionBridge>& bridge) {
        return bridge && bridge->hasPendingWork();
    };
    const auto hasEvents = [](const Network::SessionHost& session) {
        return !session.host.records.empty();
    };
    const std::lock_guard lock(m_network->mutex);
    return std::ranges::none_of(m_bridges, isBusy) &&
           std::ranges::none_of(m_network->sessions, hasEvents);
}

void SimulatedCluster::run(base::Duration duration) {
    const std::lock_guard lock(m_network->mutex);
    sim::Cluster& cluster = m_network->cluster;
    for (const base::Instant end = cluster.now() + duration; cluster.now() < end;) {
        cluster.runUntil(std::min(end, cluster.now() + session::kCommitInterval));
        for (Network::SessionHost& session : m_network->sessions) {
            if (session.writer) {
                session.writer->commit();
            }
        }
    }
    *m_wallTime = m_network->wallTime();
}

void SimulatedCluster::reset(const Options& options) {
    m_network = std::make_shared<Network>(options, *m_wallTime);
    *m_wallTime = m_network->wallTime();
}

std::string SimulatedCluster::seed() const {
    const std::lock_guard lock(m_network->mutex);
    return m_network->cluster.addressOf(1).toString();
}

QString SimulatedCluster::spareAddress(int number) {
    base::check(number >= 1 && number <= kSpareAddresses);
    return QString::fromStdString(makeSpareEndpoint(number).toString());
}

std::size_t SimulatedCluster::size() const {
    const std::lock_guard lock(m_network->mutex);
    return m_network->cluster.size();
}

base::Status SimulatedCluster::apply(const sim::Fault& fault) {
    const std::lock_guard lock(m_network->mutex);
    return m_network->cluster.apply(fault);
}

sim::Cluster& SimulatedCluster::simulator() const {
    return m_network->cluster;
}

void SimulatedCluster::kill(const QString& node) {
    const std::lock_guard lock(m_network->mutex);
    m_network->require(sim::Kill{m_network->cluster.find(node.toStdString())});
}

void SimulatedCluster::send(const QString& from, const QString& to, const std::string& text) {
    const std::lock_guard lock(m_network->mutex);
    m_network->cluster.sendCommand(
        m_network->cluster.find(from.toStdString()),
        swim::SendBestEffort{to.toStdString(), base::toBytes(std::string_view(text))});
}

bool SimulatedCluster::hasSession() const {
    const std::lock_guard lock(m_network->mutex);
    return std::ranges::any_of(m_network->sessions, [](const Network::SessionHost& session) {
        return session.host.isStarted();
    });
}

void SimulatedCluster::setSessionAddress(std::optional<base::IpAddress> ip) {
    const std::lock_guard lock(m_network->mutex);
    for (Network::SessionHost& session : m_network->sessions) {
        if (session.host.isStarted()) {
            session.host.setAddress(ip);
            return;
        }
    }
}

SimulatedCluster::SessionResult SimulatedCluster::startSession(const ConnectionSettings& settings) {
    auto live = applyConsents(settings);
    if (!live) {
        return live.error();
    }
    return startSession(*std::move(live), settings.packets);
}

SimulatedCluster::SessionResult SimulatedCluster::startSession(
    session::LiveSettings settings, std::shared_ptr<capture::PacketQueue> packets) {
    if (settings.isDemo()) {
        // A join recognizes the real demo by its nodes on loopback, and needs no consent.
        settings.acceptedRisks.merge(events::JoinRiskKinds(events::listProgramRisks()));
    }
    settings.source = {};
    const std::lock_guard lock(m_network->mutex);
    const base::IpAddress ip = m_network->chooseAddress(std::exchange(settings.bind, {}));
    if (m_network->isInUse(ip)) {
        return base::Error{base::verbatim("Cannot bind: address already in use")};
    }
    Network::SessionHost& session =
        m_network->sessions.emplace_back(m_network->cluster, m_network->sessions.size() + 1);
    session.host.setAddress(ip);
    session.host.bootTime = m_network->bootTime;
    session.host.packets = std::move(packets);
    if (settings.recording) {
        session.host.entrySink = &session.writer.emplace(*settings.recording);
    }
    if (const base::Status status = session.host.start(std::move(settings)); !status) {
        session.host.crash();
        session.writer.reset();
        return status.error();
    }
    return std::unique_ptr<session::Session>(std::make_unique<Session>(m_network, session));
}

}  // namespace swimscope::gui::test
