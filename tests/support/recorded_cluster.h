#pragma once

#include <chrono>
#include <functional>
#include <memory>
#include <utility>

#include "engine/common/base/time.h"
#include "engine/monitor/recording/replayer.h"
#include "engine/monitor/recording/session_writer.h"
#include "engine/node/app_protocols/tags.h"
#include "tests/support/polled_cluster.h"
#include "tests/support/simulated_host.h"

namespace swimscope::test {

/// A simulated Serf cluster that a recorded session observes. The wall clock starts at the epoch.
struct RecordedCluster {
    explicit RecordedCluster(std::size_t nodes) : cluster(makeOptions(nodes)) {}
    explicit RecordedCluster(sim::ClusterOptions options) : cluster(std::move(options)) {}

    static sim::ClusterOptions makeOptions(std::size_t nodes) {
        sim::ClusterOptions options = convergedCluster(nodes);
        options.simulateSerf = true;
        options.meta = [](sim::HostId id) {
            return app_protocols::encodeTagMap(
                {{"role", "web"}, {"zone", id % 2 == 0 ? "a" : "b"}});
        };
        return options;
    }

    /// Ends the recording of the current session without a final commit.
    void kill() {
        if (!hosts.empty()) {
            hosts.back()->entrySink = nullptr;
        }
        writer.reset();
    }
    /// Starts a session after kill(). `adjust` can change the settings of that session.
    void connect(const recording::RecordingSettings& settings,
                 const std::function<void(session::LiveSettings&)>& adjust = {}) {
        kill();
        writer = std::make_unique<recording::SessionWriter>(settings);
        auto& host = *hosts.emplace_back(std::make_unique<session::SimulatedHost>(cluster));
        host.setAddress(base::IpAddress::v4(10, 9, 0, static_cast<std::uint8_t>(hosts.size())));
        host.entrySink = writer.get();
        host.bootTime += wallOffset;
        host.onRecord = [](const events::EventRecord&) {};
        session::LiveSettings live = host.makeSettings(events::AccessMode::Observe);
        live.seeds = {cluster.addressOf(1).toString()};
        live.recording = settings;
        live.allowAnySubnet = true;
        if (adjust) {
            adjust(live);
        }
        base::check(static_cast<bool>(host.start(std::move(live))));
    }
    /// Runs the cluster and commits at the recorder's interval.
    void run(base::Duration duration) {
        for (const base::Instant end = cluster.now() + duration; cluster.now() < end;) {
            cluster.runFor(session::kCommitInterval);
            writer->commit();
        }
    }
    /// Sets the wall clock of the current and all later sessions to now() plus `offset`.
    void setWallOffset(base::Duration offset) {
        wallOffset = offset;
        if (!hosts.empty()) {
            hosts.back()->bootTime = base::WallTime(offset);
        }
    }
    base::WallTime now() const {
        return base::WallTime(
            std::chrono::floor<std::chrono::milliseconds>(cluster.now().time_since_epoch()));
    }
    std::unique_ptr<recording::StoreReader> openReader() const {
        return *recording::StoreReader::open(writer->state().location);
    }

    sim::Cluster cluster;
    base::Duration wallOffset{};
    std::unique_ptr<recording::SessionWriter> writer;
    /// The simulator cannot detach a host, so the hosts of earlier sessions stay.
    std::vector<std::unique_ptr<session::SimulatedHost>> hosts;
};

}  // namespace swimscope::test
