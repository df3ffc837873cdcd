// Usage: hello NAME IP:PORT [SEED ...]. Sends a greeting to each member that joins. Runs until
// SIGINT or SIGTERM.
#include <csignal>
#include <iostream>

#include <swimscope/cluster.h>

static swimscope::Cluster* activeCluster = nullptr;

int main(int argc, char** argv) {
    if (argc < 3) {
        std::cerr << "usage: hello NAME IP:PORT [SEED ...]\n";
        return 2;
    }
    std::unique_ptr<swimscope::Cluster> cluster;
    swimscope::Config config;
    config.name = argv[1];
    config.bind = argv[2];
    config.seeds.assign(argv + 3, argv + argc);
    config.onJoin = [&](const swimscope::Member& member) {
        std::cout << member.name << " joined" << std::endl;
        if (member.name != cluster->name()) {
            cluster->send(member.name, "hello from " + cluster->name());
        }
    };
    config.onLeave = [](const swimscope::Member& member) {
        std::cout << member.name << " left or failed" << std::endl;
    };
    config.onMessage = [](const swimscope::Message& message) {
        std::cout << "received: " << message.bytes << std::endl;
    };
    config.onNotice = [](swimscope::NoticeLevel, const std::string& notice) {
        std::cerr << notice << std::endl;
    };

    swimscope::Error error;
    cluster = swimscope::Cluster::create(config, error);
    if (!cluster) {
        std::cerr << error.text << "\n";
        return 1;
    }
    activeCluster = cluster.get();
    std::signal(SIGINT, [](int) { activeCluster->stop(); });
    std::signal(SIGTERM, [](int) { activeCluster->stop(); });
    cluster->run();
    const swimscope::OperationResult result = cluster->leave();
    // Handles the messages that have arrived since run() returned.
    cluster->dispatch();
    if (!result.ok) {
        std::cerr << result.text << "\n";
        return 1;
    }
}
