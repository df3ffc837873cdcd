#include <csignal>
#include <iostream>

#include <swimscope/cluster.h>

static swimscope::Cluster* activeCluster = nullptr;

static void stopCluster(int) {
    activeCluster->stop();
}

int main() {
    swimscope::Config config;
    config.seeds = {"10.0.0.1:7946"};
    config.onJoin = [](const swimscope::Member& member) { std::cout << member.name << "\n"; };
    config.onNotice = [](swimscope::NoticeLevel, const std::string& notice) {
        std::cerr << notice << "\n";
    };

    swimscope::Error error;
    auto cluster = swimscope::Cluster::create(config, error);
    if (!cluster) {
        std::cerr << error.text << "\n";
        return 1;
    }
    activeCluster = cluster.get();
    std::signal(SIGINT, stopCluster);
    cluster->run();  // Returns after stop().
    const bool hasLeft = cluster->leave().ok;
    cluster->dispatch();  // Handles the remaining messages.
    return hasLeft ? 0 : 1;
}
