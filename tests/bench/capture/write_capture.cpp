/// Usage: write_capture PACKETS >FILE
///
/// Writes the capture of a busy cluster of 20 nodes with the key "0123456789abcdef". It has 1,000
/// packets per second, and every second packet carries a broadcast, each of which has 20 copies.
#include <iostream>

#include "tests/support/gossip_capture.h"

int main(int argc, char** argv) {
    using namespace swimscope;
    constexpr int kNodes = 20;
    const int count = argc > 1 ? std::stoi(argv[1]) : 1'000'000;
    test::GossipCapture cluster;
    cluster.security.keyring = *wire::Keyring::create({}, base::asBytes("0123456789abcdef"));
    for (int node = 1; node <= kNodes; ++node) {
        cluster.send(node, node % kNodes + 1, cluster.alive(node, 1, R"({"role":"web"})"));
    }
    for (int round = 0; round < count / 4; ++round) {
        const int from = round % kNodes + 1;
        const int to = (from + round % (kNodes - 1)) % kNodes + 1;
        const base::Bytes broadcast =
            cluster.user(R"({"key":"k)" + std::to_string(round / 10) + R"(","value":")" +
                         std::string(100, 'v') + "\"}");
        cluster.send(from, to, cluster.ping(from, to));
        cluster.send(to, from, wire::encoded(wire::Ack{1, {}}));
        cluster.send(from, to, broadcast);
        cluster.send(to, to % kNodes + 1, broadcast);
        std::cout << cluster.file.takeBytes();
    }
    return std::cout.flush() ? 0 : 1;
}
