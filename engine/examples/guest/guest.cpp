// Usage: guest [NAME]. Joins a gossip cluster with the Swimscope library and runs until Ctrl+C.
#include <csignal>
#include <iostream>
#include <random>

#include <swimscope/cluster.h>

static const char* const lab = "127.0.0.1:17946";
static const char* const label = "";
static swimscope::Cluster* running = nullptr;

int main(int argc, char** argv) {
    swimscope::Config config;
    config.name = argc > 1 ? argv[1] : "guest-" + std::to_string(std::random_device()() % 100000);
    config.bind = "0.0.0.0:0";
    config.seeds = {lab};
    config.label = label;
    config.onJoin = [](const swimscope::Member& member) {
        std::cout << member.name << " is here" << std::endl;
    };
    config.onLeave = [](const swimscope::Member& member) {
        std::cout << member.name << " has gone" << std::endl;
    };
    config.onMessage = [](const swimscope::Message& message) {
        std::cout << "heard: " << message.bytes << std::endl;
    };
    config.onNotice = [](const std::string& notice) { std::cerr << notice << std::endl; };

    std::string error;
    const auto cluster = swimscope::Cluster::create(config, error);
    if (!cluster) {
        std::cerr << error << std::endl;
        return 1;
    }
    running = cluster.get();
    std::signal(SIGINT, [](int) { running->stop(); });
    cluster->run();
    cluster->leave();
}
