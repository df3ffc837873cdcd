#pragma once

#include <QTemporaryDir>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "engine/monitor/events/feed_builder.h"
#include "gui/bridge/session_models.h"
#include "tests/support/recorded_cluster.h"

namespace swimscope::gui::test {

/// A simulated cluster in which a worker with a new name starts every 5 seconds and runs for a
/// minute. Every second worker is killed, and the others leave. The workers take their addresses
/// from one /24 network. A recorded session observes the cluster and fills the GUI's models.
struct ChurningCluster {
    static constexpr base::Duration kStep = std::chrono::seconds(5);
    static constexpr std::size_t kSeeds = 3;
    static constexpr std::size_t kWorkers = 12;
    static constexpr std::size_t kAddresses = 240;

    ChurningCluster() : recorded(makeOptions()) {
        recorded.connect({.file = folder.filePath("churn.swimscope").toStdString()},
                         [](session::LiveSettings& settings) { settings.alwaysPing = true; });
        session::SimulatedHost& host = *recorded.hosts.back();
        host.onRecord = [this](const events::EventRecord& record) { handle(record); };
        // Expensive evaluations are less frequent, which shortens the test.
        host.readCpuTime = [time = base::Duration()]() mutable {
            return time += std::chrono::milliseconds(10);
        };
        advance();
    }

    void run(base::Duration duration) {
        for (auto steps = duration / kStep; steps > 0; --steps) {
            replaceWorker();
            advance();
        }
    }
    static std::string workerName(std::size_t number) { return "worker-" + std::to_string(number); }

    /// Returns the first change that was reported twice or never, or an empty string.
    std::string findMiscountedChange() const {
        using Kind = diagnosis::Change::Kind;
        for (const auto& [change, count] : m_changeCounts) {
            if (count > 1) {
                return change.first + " " + diagnosis::changeName(change.second) + " repeatedly";
            }
        }
        for (std::size_t number = 0; number + 3 * kWorkers < m_startedCount; ++number) {
            const std::string name = workerName(number);
            const Kind end = isKilled(number) ? Kind::Died : Kind::Left;
            for (const Kind kind : {Kind::Joined, end}) {
                if (!m_changeCounts.contains({name, kind})) {
                    return name + " never " + diagnosis::changeName(kind);
                }
            }
        }
        return {};
    }

    QTemporaryDir folder;
    swimscope::test::RecordedCluster recorded;
    std::unique_ptr<SessionModels> models = std::make_unique<SessionModels>();

private:
    static sim::ClusterOptions makeOptions() {
        sim::ClusterOptions options = swimscope::test::RecordedCluster::makeOptions(kSeeds);
        options.simulateSerf = false;
        return options;
    }
    static bool isKilled(std::size_t number) { return number % 2 == 0; }
    static sim::HostId hostOf(std::size_t number) {
        return static_cast<sim::HostId>(kSeeds + 1 + number % kAddresses);
    }
    void apply(const sim::Fault& fault) {
        base::check(static_cast<bool>(recorded.cluster.apply(fault)));
    }
    void replaceWorker() {
        const std::size_t number = m_startedCount++;
        if (number >= kWorkers && isKilled(number - kWorkers)) {
            apply(sim::Kill{hostOf(number - kWorkers)});
        } else if (number >= kWorkers) {
            apply(sim::LeaveGracefully{hostOf(number - kWorkers)});
        }
        if (number < kAddresses) {
            apply(sim::AddHost{.name = workerName(number)});
        } else {
            apply(sim::Restart{.host = hostOf(number), .nodeName = workerName(number)});
        }
    }
    void handle(const events::EventRecord& record) {
        m_feed.add(record, m_batch);
        if (const auto* change = std::get_if<diagnosis::Change>(&record.event)) {
            ++m_changeCounts[{change->node, change->kind}];
        }
    }
    void advance() {
        recorded.cluster.runFor(kStep);
        recorded.writer->commit();
        models->receive(std::exchange(m_batch, {}));
        QCoreApplication::processEvents();
    }

    std::size_t m_startedCount = 0;
    events::FeedBuilder m_feed;
    std::vector<events::FeedRecord> m_batch;
    std::map<std::pair<std::string, diagnosis::Change::Kind>, int> m_changeCounts;
};

}  // namespace swimscope::gui::test
