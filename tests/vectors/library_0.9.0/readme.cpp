#include <csignal>
#include <iostream>

#include <swimscope/cluster.h>

int main() {
    swimscope::Config config;
    config.seeds = {"10.0.0.5:7946"};
    config.onJoin = [](const swimscope::Member& member) {
        std::cout << member.name << " joined\n";
    };
    config.onMessage = [](const swimscope::Message& message) {
        std::cout << message.bytes << "\n";
    };

    swimscope::Error error;
    static auto cluster =
        swimscope::Cluster::create(config, error);  // Static for the signal handler
    if (!cluster) {
        std::cerr << error.text << "\n";
        return 1;
    }
    std::signal(SIGINT, [](int /*signal*/) { cluster->stop(); });
    cluster->broadcast("hello");
    cluster->run();
    const bool isSent = cluster->leave().ok;  // False if the broadcast was never sent
    cluster->dispatch();                      // Handles the remaining messages
    return isSent ? 0 : 1;
}
