// Usage: serf_member NAME IP:PORT SEED. A library node that Serf agents accept as a member.
#include <csignal>
#include <iostream>

#include <swimscope/cluster.h>

static swimscope::Cluster* activeCluster = nullptr;

int main(int argc, char** argv) {
    if (argc != 4) {
        return 2;
    }
    swimscope::Config config;
    config.name = argv[1];
    config.bind = argv[2];
    config.seeds = {argv[3]};
    config.delegateVersion = 4;
    config.timing = swimscope::Timing::Local;
    config.onJoin = [](const swimscope::Member& member) {
        std::cout << member.name << " joined" << std::endl;
    };
    config.onNotice = [](swimscope::NoticeLevel, const std::string& notice) {
        std::cerr << notice << std::endl;
    };
    swimscope::Error error;
    const auto cluster = swimscope::Cluster::create(config, error);
    if (!cluster) {
        std::cerr << error.text << "\n";
        return 1;
    }
    activeCluster = cluster.get();
    std::signal(SIGTERM, [](int) { activeCluster->stop(); });
    cluster->run();
    cluster->leave();
}
