// The node table, the history, JSON and the metrics report the same RTT and loss.

#include <QtTest>
#include <deque>
#include <set>

#include "engine/monitor/events/feed_builder.h"
#include "engine/programs/cli/output/feed_printer.h"
#include "engine/programs/cli/output/status_json.h"
#include "engine/programs/service/metrics.h"
#include "engine/simulator/sim/cluster/host.h"
#include "gui/models/nodes/node_store.h"
#include "tests/gui/support/test_program.h"
#include "tests/support/recorded_cluster.h"

namespace swimscope::gui::ping_agreement {

using namespace std::chrono_literals;

/// A node that handles its UDP packets late or not at all. It probes no peer, and its TCP is
/// unaffected, so the membership stays stable.
class SlowPeer final : public io::StateMachine {
public:
    SlowPeer(sim::Cluster& cluster, std::uint8_t number)
        : m_cluster(cluster),
          m_node(makeOptions(number), {}, m_application, number),
          m_random(number) {
        m_id = cluster.attach(*this, m_node.options().advertise,
                              [this] { m_node.takeEvents(m_events); });
        m_node.start(cluster.now());
        m_node.submitCommand(cluster.now(), /*id=*/1, swim::Join{{"10.8.0.1"}});
        cluster.drainActions(m_id);
    }

    void datagram(base::Instant now, const base::Endpoint& from, base::BytesView bytes) override {
        if (m_random.nextBelow(100) < lossPercent) {
            return;
        }
        m_cluster.scheduleAt(now + delay, [this, from, packet = base::toBytes(bytes)] {
            m_node.datagram(m_cluster.now(), from, packet);
            m_cluster.drainActions(m_id);
        });
    }
    void datagramFailed(base::Instant, const base::Endpoint&, const io::NetworkError&) override {}
    void streamOpened(base::Instant now, io::ExchangeId id) override {
        m_node.streamOpened(now, id);
    }
    void streamAccepted(base::Instant now, io::ExchangeId id, const base::Endpoint& from) override {
        m_node.streamAccepted(now, id, from);
    }
    void streamData(base::Instant now, io::ExchangeId id, base::BytesView bytes) override {
        m_node.streamData(now, id, bytes);
    }
    void streamEnded(base::Instant now, io::ExchangeId id) override { m_node.streamEnded(now, id); }
    void streamFailed(base::Instant now, io::ExchangeId id,
                      const io::NetworkError& error) override {
        m_node.streamFailed(now, id, error);
    }
    void resolved(base::Instant, io::ResolveId, std::span<const base::Endpoint>,
                  const base::LocalizedText&) override {}
    void expire(base::Instant now) override { m_node.expire(now); }
    std::optional<base::Instant> deadline() const override { return m_node.deadline(); }
    void takeActions(std::vector<io::Action>& out) override { m_node.takeActions(out); }

    base::Duration delay{};
    std::uint64_t lossPercent = 0;

private:
    static swim::Options makeOptions(std::uint8_t number) {
        swim::Options options = swim::Options::preset(swim::Timing::Lan);
        options.name = "n" + std::to_string(number);
        options.advertise = {base::IpAddress::v4(10, 8, 0, number), 7946};
        options.probeInterval = 1h;
        return options;
    }

    sim::Cluster& m_cluster;
    sim::SimulatedApplication m_application;
    swim::Node m_node;
    base::Random m_random;
    sim::HostId m_id = sim::kNoHost;
    std::vector<swim::Event> m_events;
};

/// What one consumer reports. An absent RTT is 0.
struct Reading {
    const char* source;
    double rttMs;
    double lossRate;
};

/// Returns the number that follows the last match of `prefix`.
std::optional<double> findLastNumber(const std::string& text, const std::string& prefix) {
    const std::size_t at = text.rfind(prefix);
    if (at == std::string::npos) {
        return std::nullopt;
    }
    const QString rest = QString::fromStdString(text.substr(at + prefix.size(), 40));
    return QRegularExpression("^[-+.e0-9]*").match(rest).captured().toDouble();
}

/// A recorded session on three slow peers, whose events also reach the other consumers.
class Consumers {
public:
    explicit Consumers(events::AccessMode mode) {
        for (std::uint8_t number = 1; number <= 3; ++number) {
            m_peers.emplace_back(m_world.cluster, number);
        }
        m_world.cluster.runFor(5s);
        m_world.connect({}, [mode](session::LiveSettings& settings) {
            settings.mode = mode;
            settings.seeds = {"10.8.0.1"};
            settings.alwaysPing = true;
        });
        m_world.hosts.back()->onRecord = [this](const events::EventRecord& record) {
            std::vector<events::FeedRecord> feed;
            m_feed.add(record, feed);
            for (const events::FeedRecord& item : feed) {
                handle(item);
            }
        };
        m_world.run(20s);
    }

    /// Runs until the fault has displaced all earlier pings, and then for the measured time.
    void run(base::Duration delay, std::uint64_t lossPercent) {
        for (SlowPeer& peer : m_peers) {
            peer.delay = delay;
            peer.lossPercent = lossPercent;
        }
        m_world.run(4min);
        m_pingJson.clear();
        healths.clear();
        udpChecks.clear();
        m_world.run(kMeasuredTime);
    }

    std::vector<Reading> read() const {
        const NodeRecord& record = *m_table.find(NodeName("n3"));
        const std::string verdicts = cli::verdictsJson(*m_service.status, {});
        const std::string metrics = service::formatMetrics({}, {&m_service, 1});
        return {
            {"table", base::toMilliseconds(record.currentRtt().value_or(0s)),
             record.lossPercent().value() / 100},
            readSparkline(record),
            readHistory(),
            {"JSON", findLastNumber(m_pingJson, R"("rttMs":)").value_or(0),
             findLastNumber(verdicts, R"("lossRate":)").value()},
            {"metrics",
             1000 * findLastNumber(metrics, R"(percentile="50",transport="udp"} )").value_or(0),
             findLastNumber(metrics, R"(ping_loss_ratio{cluster=""} )").value()},
        };
    }

    std::set<diagnosis::Health> healths;
    std::set<std::string> udpChecks;

private:
    static constexpr base::Duration kMeasuredTime = 2min;

    void handle(const events::FeedRecord& record) {
        m_table.apply(record);
        m_service.handle(record, [](logging::Level, const std::string&) {});
        healths.insert(m_service.status->headline.health);
        for (const diagnosis::Check& check : m_service.status->checks) {
            if (check.kind == diagnosis::Check::Kind::Udp) {
                udpChecks.insert(check.text.english());
            }
        }
        const QString line = QString::fromStdString(m_printer.format(record));
        if (line.contains(R"("event":"ping")") && line.contains(R"("via":"udp")") &&
            !line.contains("null")) {
            m_pingJson += line.toStdString();
        }
    }
    Reading readSparkline(const NodeRecord& record) const {
        std::vector<RttSample> samples = record.rtt;
        std::erase_if(samples, [this](const RttSample& sample) {
            return sample.at < m_world.now() - kMeasuredTime;
        });
        const auto gaps =
            std::ranges::count_if(samples, [](const RttSample& sample) { return !sample.rtt; });
        return {"sparkline", base::toMilliseconds(summarizeRtt(samples).median.value_or(0s)),
                static_cast<double>(gaps) / static_cast<double>(samples.size())};
    }
    Reading readHistory() const {
        const auto summary =
            m_world.openReader()->readSummary({m_world.now() - kMeasuredTime, m_world.now()});
        double lost = 0;
        double total = 0;
        base::Duration rtt{};
        for (const recording::RttRollup& bucket : summary->rtt) {
            lost += bucket.lost;
            total += bucket.lost + bucket.answered;
            rtt = std::max(rtt, bucket.p50);
        }
        return {"history", base::toMilliseconds(rtt), lost / total};
    }

    /// Precedes `m_world`, because attached nodes must outlive the simulated network.
    std::deque<SlowPeer> m_peers;
    swimscope::test::RecordedCluster m_world{1};
    events::FeedBuilder m_feed;
    cli::FeedPrinter m_printer{{.json = true}};
    NodeStore m_table;
    service::ClusterState m_service;
    std::string m_pingJson;
};

class PingAgreementTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void consumersAgree_data() {
        QTest::addColumn<bool>("isJoined");
        QTest::addColumn<int>("delayMs");
        QTest::addColumn<int>("lossPercent");
        // The timeouts are 0.5 s (probe), 1 s (poller and probe interval) and 11 s (late ack).
        for (const bool isJoined : {false, true}) {
            const char* mode = isJoined ? "join" : "observe";
            for (const int delayMs : {37, 470, 530, 970, 1030, 3140, 10'900, 11'100}) {
                QTest::addRow("%s, %d ms", mode, delayMs) << isJoined << delayMs << 0;
            }
            for (const int delayMs : {37, 3140}) {
                QTest::addRow("%s, %d ms, lossy", mode, delayMs) << isJoined << delayMs << 27;
            }
        }
    }
    void consumersAgree() {
        QFETCH(bool, isJoined);
        QFETCH(int, delayMs);
        QFETCH(int, lossPercent);
        Consumers consumers(isJoined ? events::AccessMode::Join : events::AccessMode::Observe);
        consumers.run(std::chrono::milliseconds(delayMs), static_cast<std::uint64_t>(lossPercent));

        const bool isTooLate = delayMs > 11'000;
        const double expectedRtt = isTooLate ? 0 : delayMs;
        const double expectedLoss = isTooLate ? 1 : lossPercent / 100.0;
        // The consumers sample random loss over different windows, of as few as 40 pings.
        const double tolerance = lossPercent > 0 ? 0.17 : 0;
        for (const auto& [source, rttMs, lossRate] : consumers.read()) {
            const QString text = QString("%1: %2 ms, loss %3").arg(source).arg(rttMs).arg(lossRate);
            QVERIFY2(std::abs(rttMs - expectedRtt) < 3, qPrintable(text));
            QVERIFY2(std::abs(lossRate - expectedLoss) <= tolerance, qPrintable(text));
        }
    }

    void statusSteadilyNamesACommonDelay() {
        for (const auto mode : {events::AccessMode::Observe, events::AccessMode::Join}) {
            Consumers consumers(mode);
            consumers.run(3s, /*lossPercent=*/0);
            QVERIFY(!consumers.healths.contains(diagnosis::Health::Healthy));
            QCOMPARE(consumers.udpChecks,
                     std::set<std::string>{"UDP: 3 of 3 nodes acked pings late, after about 3 s"});
        }
    }
};

SWIMSCOPE_GUI_TEST(PingAgreementTest)

}  // namespace swimscope::gui::ping_agreement

#include "ping_agreement_test.moc"
