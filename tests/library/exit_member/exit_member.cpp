// Usage: exit_member NAME IP:PORT SEED. A library node with encryption that exits after one input
// line. "send NODE COUNT" sends reliable messages and returns from main() at once. "leave" performs
// the shutdown of the guide, and prints the received messages, none of which was handled before.
#include <iostream>
#include <memory>
#include <string>

#include <swimscope/cluster.h>

namespace {

/// Its destructor runs after the exit handlers of everything that main() has initialized.
std::unique_ptr<swimscope::Cluster> cluster;

}  // namespace

int main(int argc, char** argv) {
    if (argc != 4) {
        return 2;
    }
    swimscope::Config config;
    config.name = argv[1];
    config.bind = argv[2];
    config.seeds = {argv[3]};
    config.keys = {"MDEyMzQ1Njc4OWFiY2RlZg=="};
    config.onMessage = [](const swimscope::Message& message) {
        std::cout << "received " << std::stoul(message.bytes) << '\n';
    };
    swimscope::Error error;
    cluster = swimscope::Cluster::create(config, error);
    if (!cluster || !cluster->waitForJoin().ok) {
        return 1;
    }
    std::string command;
    std::cin >> command;
    if (command == "leave") {
        cluster->leave();
        cluster->dispatch();
        std::cout << "done\n";
        return 0;
    }
    std::string node;
    int count = 0;
    std::cin >> node >> count;
    for (int i = 0; i < count; ++i) {
        cluster->send(node, std::to_string(i));
    }
    // Nothing listens on this port.
    cluster->sendReliableToAddress(cluster->localMember().ip + ":1", "lost");
}
