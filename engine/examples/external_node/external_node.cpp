// Usage: external_node [NAME]. Joins a gossip cluster with the Swimscope library and runs until
// Ctrl+C.
#include <csignal>
#include <iostream>
#include <random>

#include <swimscope/cluster.h>

static const char* const lab = "127.0.0.1:17946";
static const char* const label = "";
static swimscope::Cluster* activeCluster = nullptr;

int main(int argc, char** argv) {
    swimscope::Config config;
    config.name =
        argc > 1 ? argv[1] : "external-" + std::to_string(std::random_device()() % 100000);
    config.bind = "0.0.0.0:0";
    config.seeds = {lab};
    config.label = label;
    config.onJoin = [](const swimscope::Member& member) {
        std::cout << member.name << " joined" << std::endl;
    };
    config.onLeave = [](const swimscope::Member& member) {
        std::cout << member.name << " left or failed" << std::endl;
    };
    config.onMessage = [](const swimscope::Message& message) {
        std::cout << "received: " << message.bytes << std::endl;
    };
    config.onNotice = [](const std::string& notice) { std::cerr << notice << std::endl; };

    std::string error;
    const auto cluster = swimscope::Cluster::create(config, error);
    if (!cluster) {
        std::cerr << error << std::endl;
        return 1;
    }
    activeCluster = cluster.get();
    std::signal(SIGINT, [](int) { activeCluster->stop(); });
    cluster->run();
    cluster->leave();
}
