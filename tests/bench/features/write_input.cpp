/// Writes an input of features.py:
///
///   write_input capture PATH SEED PACKETS FORMAT   Also writes the schema to PATH.proto.
///   write_input recording PATH SEED NODES MINUTES
///   write_input histories FOLDER SEED COUNT

#include <chrono>
#include <format>
#include <fstream>
#include <print>
#include <random>
#include <string>
#include <vector>

#include "tests/support/gossip_capture.h"
#include "tests/support/recorded_cluster.h"
#include "tests/support/sensor_schema.h"

namespace {

using namespace swimscope;
using namespace std::chrono_literals;

/// Returns a home.State of about 200 bytes in any format.
std::string makeState(std::mt19937& random, const std::string& format) {
    static const payload::SchemaRef kSchema = test::loadSensorSchema({"State"});
    std::string readings;
    for (int i = 0; i < 3; ++i) {
        readings +=
            std::format(R"({}{{"room":"payment-service-{}","temp":{},"id":{}{}}})",
                        i == 0 ? "" : ",", random() % 500, random() % 100, random(),
                        format == "protobuf"
                            ? R"(,"samples":[4,5],"counters":{"a":1},"host":"ip-10-12-200-31.eu")"
                            : R"(,"unit":"C")");
    }
    const std::string notation = std::format(R"({}({{"readings":[{}]}}))", format, readings);
    return std::string(base::asText(test::encodeNotation(notation, kSchema)));
}

/// Writes 1,000 packets per second of a busy cluster with the key "0123456789abcdef". Every second
/// packet carries a broadcast, which has six copies on average. The format "none" has only probes.
void writeCapture(const std::string& path, std::mt19937 random, int packets,
                  const std::string& format) {
    constexpr int kNodes = 20;
    std::ofstream(path + ".proto") << test::kSensorProto;
    std::ofstream file(path, std::ios::binary);
    test::GossipCapture cluster;
    cluster.security.keyring = *wire::Keyring::create({}, base::asBytes("0123456789abcdef"));
    for (int node = 1; node <= kNodes; ++node) {
        cluster.send(node, node % kNodes + 1, cluster.alive(node, 1, R"({"role":"web"})"));
    }
    const auto pickPeer = [&random](int node) {
        return (node + static_cast<int>(random() % (kNodes - 1))) % kNodes + 1;
    };
    base::Bytes broadcast;
    const bool hasMessages = format != "none";
    for (int round = 0; round < packets / (hasMessages ? 4 : 2); ++round) {
        if (hasMessages && (broadcast.empty() || random() % 3 == 0)) {
            broadcast = test::GossipCapture::user(makeState(random, format));
        }
        const int from = pickPeer(round);
        const int to = pickPeer(from);
        cluster.send(from, to, cluster.ping(from, to));
        cluster.send(to, from, wire::encoded(wire::Ack{1, {}}));
        if (hasMessages) {
            cluster.send(from, to, broadcast);
            cluster.send(to, pickPeer(to), broadcast);
        }
        file << cluster.file.takeBytes();
    }
    base::check(file.flush().good());
}

/// Records a Serf cluster in which a node crashes and restarts every minute.
void writeRecording(const std::string& path, std::mt19937 random, std::size_t nodes, int minutes) {
    test::RecordedCluster recorded(nodes);
    recorded.connect({.file = path});
    for (int minute = 0; minute < minutes; ++minute) {
        const auto victim = static_cast<sim::HostId>(2 + random() % (nodes - 1));
        recorded.run(10s);
        base::check(recorded.cluster.apply(sim::Kill{victim}).has_value());
        recorded.run(40s);
        base::check(recorded.cluster.apply(sim::Restart{victim}).has_value());
        recorded.run(10s);
    }
    recorded.writer->finish();
    recorded.kill();
}

/// Records one history for each of `count` clusters.
void writeHistories(const std::string& folder, std::mt19937 random, int count) {
    for (int i = 0; i < count; ++i) {
        test::RecordedCluster recorded(3 + random() % 10);
        // The retention would delete a history from 1970.
        recorded.setWallOffset(std::chrono::system_clock::now().time_since_epoch() - 1h);
        // The profiles keep the histories apart, although their nodes have the same names.
        recorded.connect({.folder = folder, .profileId = std::to_string(i)});
        recorded.run(5s);
        recorded.writer->finish();
        recorded.kill();
    }
}

}  // namespace

int main(int argc, char** argv) {
    const std::vector<std::string> arguments(argv + 1, argv + argc);
    const std::string kind = arguments.empty() ? "" : arguments.front();
    if (arguments.size() != (kind == "histories" ? 4 : 5)) {
        std::println(stderr, "Invalid arguments: expected those of features.py");
        return 2;
    }
    const std::mt19937 random(std::stoul(arguments[2]));
    const int size = std::stoi(arguments[3]);
    if (kind == "capture") {
        writeCapture(arguments[1], random, size, arguments[4]);
    } else if (kind == "recording") {
        writeRecording(arguments[1], random, static_cast<std::size_t>(size),
                       std::stoi(arguments[4]));
    } else {
        writeHistories(arguments[1], random, size);
    }
}
