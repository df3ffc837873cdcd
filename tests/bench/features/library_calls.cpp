/// Usage: library_calls IP NODES SEED_ADDRESS
///
/// Joins a cluster of NODES nodes, and measures the calls of the library for features.py.

#include <chrono>
#include <functional>
#include <stdexcept>
#include <string>
#include <vector>

#include "engine/common/base/check.h"
#include "engine/node/library/cluster.h"
#include "tests/bench/features/meter.h"

namespace {

using namespace std::chrono_literals;

void measure(const std::string& name, int repetitions, const std::function<void(int)>& call) {
    const swimscope::bench::Meter meter;
    for (int i = 0; i < repetitions; ++i) {
        call(i);
    }
    meter.report(name);
}

}  // namespace

int main(int argc, char** argv) {
    using swimscope::base::check;
    check(argc == 4);
    swimscope::Config config;
    config.name = "bench";
    config.bind = argv[1];
    config.seeds = {argv[3]};
    const std::size_t count = std::stoul(argv[2]) + 1;
    std::unique_ptr<swimscope::Cluster> cluster;
    measure("`create` and join", 1, [&](int) {
        swimscope::Error error;
        cluster = swimscope::Cluster::create(config, error);
        check(cluster && cluster->waitForJoin() && cluster->memberCount() == count);
    });
    std::vector<std::string> peers;
    for (const swimscope::Member& member : cluster->members()) {
        if (member.name != config.name) {
            peers.push_back(member.name);
        }
    }
    const auto peer = [&peers](int i) { return peers[static_cast<std::size_t>(i) % peers.size()]; };
    // Starts an operation, and waits for its result.
    const auto await = [&cluster](const auto& start) {
        bool isDone = false;
        start([&isDone](const swimscope::OperationResult& result) {
            if (!result) {
                throw std::runtime_error(result.text);
            }
            isDone = true;
        });
        while (!isDone) {
            check(cluster->dispatch(30s));
        }
    };
    const std::string message(200, 'm');
    measure("100 `members`", 100, [&](int) { check(cluster->members().size() == count); });
    measure("10,000 `findMember`", 10'000,
            [&](int i) { check(cluster->findMember(peer(i)).has_value()); });
    measure("1,000 `ping`", 1000,
            [&](int i) { await([&](auto done) { cluster->ping(peer(i), done); }); });
    measure("1,000 `sendBestEffort`", 1000, [&](int i) {
        await([&](auto done) { cluster->sendBestEffort(peer(i), message, done); });
    });
    measure("`sendToPeers`", 1,
            [&](int) { await([&](auto done) { cluster->sendToPeers(message, done); }); });
    // The gossip interval paces their results, so only the calls are measured. The node's thread
    // has handled them when metrics() returns.
    measure("100 `broadcast` and `setMeta`", 100, [&](int i) {
        cluster->broadcast(message + std::to_string(i));
        cluster->setMeta("version=" + std::to_string(i));
        check(cluster->metrics().queuedBroadcasts > 0);
    });
}
