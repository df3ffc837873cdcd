#include <iostream>
#include <swimscope/cluster.h>

static void pauseProducer() {}

int main() {
swimscope::Config config;
swimscope::Error error;
const auto cluster = swimscope::Cluster::create(config, error);
const std::string name;
const std::string bytes;

const swimscope::OperationResult joined = cluster->waitForJoin(std::chrono::seconds(30));
if (!joined.ok) {
    std::cerr << joined.text << "\n";
}

config.onMessage = [](const swimscope::Message& message) { std::cout << message.bytes << "\n"; };

cluster->send("db-1", "hello");            // Over TCP, like SendReliable
cluster->sendBestEffort("db-1", "hello");  // In one UDP packet
cluster->broadcast("hello");               // By gossip; at most about 1,400 bytes

cluster->send("db-1", "goodbye");
if (const swimscope::OperationResult result = cluster->leave(); !result.ok) {
    std::cerr << result.text << "\n";
    return 1;
}

cluster->send(name, bytes, [&](const swimscope::OperationResult& result) {
    if (result.code == swimscope::ErrorCode::QueueFull) {
        pauseProducer();
    }
});

config.vetoAlive = [](const swimscope::Member& peer) -> swimscope::Rejection {
    if (peer.meta != "dc1") {
        return "wrong datacenter";
    }
    return std::nullopt;
};
}
