#include "tests/gui/random_actions/session_factory.h"

#include <algorithm>
#include <optional>
#include <string>
#include <utility>
#include <variant>

#include "engine/apps/tags.h"
#include "engine/recording/session_writer.h"
#include "gui/bridge/settings_mapping.h"
#include "tests/support/simulated_host.h"

namespace swimscope::gui::test {
namespace {

using namespace std::chrono_literals;

sim::ClusterOptions drawCluster(base::Random& random, const session::LiveSettings& settings) {
    sim::ClusterOptions options;
    options.nodes = 1 + random.nextBelow(9);
    options.seed = random.next();
    options.converged = true;
    options.security.keys = settings.keys;
    options.simulateSerf = random.nextBelow(2) == 0;
    if (options.simulateSerf) {
        options.meta = [](sim::HostId id) {
            return apps::encodeTagMap({{"role", "web"}, {"zone", id % 2 == 0 ? "a" : "<b>&%1"}});
        };
    }
    return options;
}

/// Runs a LiveEngine and its cluster on the caller's thread. Each takeEvents() advances the time.
class SimulatedSession final : public session::Session {
public:
    SimulatedSession(std::uint64_t seed, const session::LiveSettings& settings,
                     base::WallTime& wallTime)
        : m_random(seed), m_wallTime(wallTime), m_cluster(drawCluster(m_random, settings)) {
        m_host.bootTime = wallTime;
        if (settings.recording) {
            m_host.entrySink = &m_writer.emplace(*settings.recording);
        }
    }

    base::Status start(session::LiveSettings settings,
                       std::shared_ptr<capture::PacketQueue> packets) {
        m_host.packets = std::move(packets);
        settings.seeds = {m_cluster.addressOf(1).toString()};
        settings.source = {};
        // The loopback address of a demo session cannot reach the simulated nodes.
        settings.bind.clear();
        return m_host.start(std::move(settings));
    }
    swim::CommandId submit(session::SessionCommand command) override {
        return m_host.submit(std::move(command));
    }
    bool takeEvents(events::EventBatch& batch) override {
        if (m_random.nextBelow(8) == 0) {
            // A fault that does not fit the state of its node is rejected and has no effect.
            static_cast<void>(m_cluster.apply(drawFault()));
        }
        if (m_random.nextBelow(m_host.address() ? 200 : 30) == 0) {
            toggleNetwork();
        }
        m_cluster.runFor(500ms);
        m_wallTime = std::max(m_wallTime, m_host.bootTime + m_cluster.now().time_since_epoch());
        if (m_writer && m_random.nextBelow(4) == 0) {
            m_writer->commit();
        }
        batch.records.assign(m_host.records.begin(), m_host.records.end());
        m_host.records.clear();
        return !batch.records.empty();
    }
    recording::RecordingState recordingState() const override {
        return m_writer ? m_writer->state() : recording::RecordingState();
    }
    void configureRecording(const recording::RecordingSettings& settings, bool clear) override {
        if (m_writer) {
            m_writer->reconfigure(settings, clear);
        }
    }

private:
    sim::HostId drawHost() {
        return static_cast<sim::HostId>(1 + m_random.nextBelow(m_cluster.size()));
    }
    sim::Fault drawFault() {
        const sim::HostId host = drawHost();
        const sim::HostId other = drawHost();
        sim::Partition partition{{{}, {}}};
        for (sim::HostId id = 1; id <= m_cluster.size(); ++id) {
            partition.groups[id <= host ? 0 : 1].push_back(id);
        }
        const std::string name = "<i>新&\x1b%2 " + std::string(host * 9, 'w');
        const sim::Fault faults[] = {
            sim::Kill{host},
            sim::Pause{host},
            sim::Resume{host},
            sim::Restart{host},
            sim::Restart{host, /*newAddress=*/true},
            sim::LeaveGracefully{host},
            sim::Cut{host, other, /*oneWay=*/host < other},
            partition,
            sim::Heal{},
            sim::SetLoss{{host}, 0.3},
            sim::AddHost{name},
            sim::SetMeta{host, apps::encodeTagMap({{"version", std::to_string(other)}})},
            sim::BroadcastText{host, base::toBytes(std::string_view(name))},
        };
        return faults[m_random.nextBelow(std::size(faults))];
    }
    void toggleNetwork() {
        const auto last = static_cast<std::uint8_t>(1 + m_random.nextBelow(2));
        m_host.setAddress(m_host.address() ? std::nullopt
                                           : std::optional(base::IpAddress::v4(10, 9, 0, last)));
    }

    base::Random m_random;
    base::WallTime& m_wallTime;
    std::optional<recording::SessionWriter> m_writer;
    sim::Cluster m_cluster;
    session::SimulatedHost m_host{m_cluster};
};

}  // namespace

SessionFactory::Result SessionFactory::start(ConnectionSettings settings) {
    auto live = applyConsents(settings);
    if (!live) {
        return base::Error{live.error()};
    }
    return startSimulated(*std::move(live), settings.packets);
}

SessionFactory::Result SessionFactory::startSimulated(
    session::LiveSettings settings, std::shared_ptr<capture::PacketQueue> packets) {
    auto started = std::make_unique<SimulatedSession>(m_random.next(), settings, m_wallTime);
    if (const base::Status status = started->start(std::move(settings), std::move(packets));
        !status) {
        return base::Error{status.error()};
    }
    return std::unique_ptr<session::Session>(std::move(started));
}

}  // namespace swimscope::gui::test
