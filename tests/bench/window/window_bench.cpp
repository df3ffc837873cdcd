// Prints the CPU use and the longest pause of the main window for a healthy cluster and for one in
// which every node stalls. The argument is the number of nodes (default: 1,000). The session is
// simulated in advance and played in real time, so the figures exclude the engine and the recorder.

#include <QAbstractEventDispatcher>
#include <QApplication>
#include <QTimer>
#include <algorithm>
#include <cstdio>
#include <ctime>

#include "engine/common/platform/process.h"
#include "engine/monitor/events/feed_builder.h"
#include "gui/widgets/style/theme.h"
#include "tests/gui/support/window_fixture.h"
#include "tests/support/recorded_cluster.h"

namespace {

using namespace swimscope;
using namespace std::chrono_literals;

/// The first part of the session is delivered at once, and the window then has time to settle.
constexpr auto kWarmUp = 60s;
constexpr auto kSettleTime = 4s;
constexpr auto kMeasuredTime = 20s;

/// The output of a simulated session.
struct Capture final : recording::EntrySink {
    void add(recording::Entry entry) override { entries.push_back(std::move(entry)); }

    std::vector<recording::Entry> entries;
    std::deque<events::EventRecord> records;
};

Capture simulate(std::size_t nodes, bool hasTrouble) {
    Capture capture;
    sim::Cluster cluster(test::RecordedCluster::makeOptions(nodes));
    session::SimulatedHost host(cluster);
    host.entrySink = &capture;
    host.bootTime = std::chrono::system_clock::now() - kWarmUp;
    // The rate of evaluations depends on their CPU time, as in a real session.
    host.readCpuTime = platform::threadCpuTime;
    session::LiveSettings settings = host.makeSettings(events::AccessMode::Observe);
    settings.seeds = {cluster.addressOf(1).toString()};
    settings.allowAnySubnet = true;
    base::check(static_cast<bool>(host.start(std::move(settings))));
    cluster.runFor(kWarmUp - 10s);
    for (sim::HostId id = 1; id <= nodes; ++id) {
        base::check(!hasTrouble || cluster.apply(sim::Stall{id, 4s, 6s}));
        cluster.runFor(base::Duration(10s) / static_cast<std::int64_t>(nodes));
    }
    cluster.runFor(kSettleTime + kMeasuredTime);
    std::printf("%zu nodes. %s\n", nodes, host.status().headline.text.english().c_str());
    capture.records = std::move(host.records);
    host.entrySink = nullptr;
    return capture;
}

/// Plays a capture, and adds the CPU time of doing so to `cost`.
class PlayedSession final : public session::Session {
public:
    PlayedSession(const Capture& capture, base::Duration& cost)
        : m_capture(capture), m_cost(cost) {}

    swim::CommandId submit(session::SessionCommand) override { return 1; }
    recording::RecordingState recordingState() const override { return m_writer.state(); }
    bool takeFeed(events::FeedBatch& batch) override {
        const auto before = platform::threadCpuTime();
        const base::Instant now(kWarmUp + (std::chrono::steady_clock::now() - m_start));
        while (m_entry < m_capture.entries.size() && m_capture.entries[m_entry].at <= now) {
            m_writer.add(m_capture.entries[m_entry++]);
        }
        if (now >= m_nextCommit) {
            m_writer.commit();
            m_nextCommit = now + session::kCommitInterval;
        }
        batch.records.clear();
        while (m_record < m_capture.records.size() && m_capture.records[m_record].instant <= now) {
            m_feed.add(m_capture.records[m_record++], batch.records);
        }
        m_cost += platform::threadCpuTime() - before;
        return !batch.records.empty();
    }

private:
    const Capture& m_capture;
    base::Duration& m_cost;
    const std::chrono::steady_clock::time_point m_start = std::chrono::steady_clock::now();
    recording::SessionWriter m_writer{recording::RecordingSettings()};
    events::FeedBuilder m_feed;
    base::Instant m_nextCommit{};
    std::size_t m_entry = 0;
    std::size_t m_record = 0;
};

void runEventLoop(std::chrono::milliseconds duration) {
    QEventLoop loop;
    QTimer::singleShot(duration, Qt::PreciseTimer, &loop, &QEventLoop::quit);
    loop.exec();
}

void measure(const Capture& capture, gui::Tab page, const char* name) {
    base::Duration sessionCost{};
    gui::test::WindowFixture fixture([&](const gui::ConnectionSettings&) {
        return std::unique_ptr<session::Session>(
            std::make_unique<PlayedSession>(capture, sessionCost));
    });
    gui::ConnectionSettings settings;
    settings.mode = gui::AccessMode::Observe;
    settings.seeds = {"127.0.0.1"};
    fixture.window->resize(1440, 900);
    base::check(fixture.window->startSession(settings).isEmpty());
    fixture.window->showTab(page);
    runEventLoop(kSettleTime);

    // A pause is the CPU time of one iteration of the event loop, so other load has no effect.
    sessionCost = {};
    base::Duration longest{};
    base::Duration last = platform::threadCpuTime();
    const QObject context;
    QObject::connect(QAbstractEventDispatcher::instance(), &QAbstractEventDispatcher::awake,
                     &context, [&] {
                         const base::Duration now = platform::threadCpuTime() - sessionCost;
                         longest = std::max(longest, now - std::exchange(last, now));
                     });
    const std::clock_t start = std::clock();
    runEventLoop(kMeasuredTime);
    const double seconds =
        static_cast<double>(std::clock() - start) / CLOCKS_PER_SEC - base::toSeconds(sessionCost);
    base::check(fixture.bridge->history().isAvailable());
    std::printf("  %-14s %5.1f%% of a core, longest pause %4.0f ms\n", name,
                100 * seconds / base::toSeconds(kMeasuredTime), base::toMilliseconds(longest));
    std::fflush(stdout);
}

}  // namespace

int main(int argc, char** argv) {
    const QApplication application(argc, argv);
    const std::size_t nodes = argc > 1 ? QByteArray(argv[1]).toUInt() : 1000;
    if (nodes == 0) {
        std::fputs("Invalid node count: expected a positive number\n", stderr);
        return 2;
    }
    gui::ThemeNotifier::instance().apply(gui::ThemeChoice::Light);
    for (const bool hasTrouble : {false, true}) {
        const Capture capture = simulate(nodes, hasTrouble);
        measure(capture, gui::Tab::Timeline, "Timeline");
        measure(capture, gui::Tab::Cluster, "Cluster");
        measure(capture, gui::Tab::Compare, "Compare");
    }
    std::puts("Goals: 5% of a core when healthy, and pauses of at most 100 ms");
}
