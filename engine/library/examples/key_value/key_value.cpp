// Usage: key_value NAME IP:PORT [SEED ...]. A replicated key-value store. Reads KEY VALUE lines
// from standard input until it ends, and prints every change. Gossip spreads a write quickly, and
// push/pull repairs what a node missed. Both carry lines of the form "KEY VERSION VALUE".
#include <chrono>
#include <cstdint>
#include <iostream>
#include <map>
#include <mutex>
#include <sstream>
#include <thread>

#include <swimscope/cluster.h>

// The higher version wins, and then the greater value, so the order of merges does not matter.
using Entry = std::pair<std::uint64_t, std::string>;
using Store = std::map<std::string, Entry>;

static std::string encode(const Store& store) {
    std::ostringstream lines;
    for (const auto& [key, entry] : store) {
        lines << key << ' ' << entry.first << ' ' << entry.second << '\n';
    }
    return lines.str();
}

static void merge(swimscope::Cluster& cluster, Store& store, const std::string& text) {
    std::istringstream lines(text);
    std::string key;
    bool hasChanged = false;
    for (Entry entry; std::getline(lines >> key >> entry.first >> std::ws, entry.second);) {
        if (entry > store[key]) {
            store[key] = entry;
            hasChanged = true;
            cluster.broadcastNamed(key, encode({{key, entry}}));
            std::cout << key << " = " << entry.second << std::endl;
        }
    }
    if (hasChanged) {
        cluster.setState(encode(store));
    }
}

int main(int argc, char** argv) {
    if (argc < 3) {
        std::cerr << "usage: key_value NAME IP:PORT [SEED ...]\n";
        return 2;
    }
    Store store;
    std::mutex mutex;  // Protects the store.
    std::unique_ptr<swimscope::Cluster> cluster;
    const auto receive = [&](const std::string& text) {
        const std::lock_guard lock(mutex);
        merge(*cluster, store, text);
    };
    swimscope::Config config;
    config.name = argv[1];
    config.bind = argv[2];
    config.seeds.assign(argv + 3, argv + argc);
    config.onMessage = [&](const swimscope::Message& message) { receive(message.bytes); };
    config.onRemoteState = [&](const std::string& state, bool) { receive(state); };
    config.onNotice = [](swimscope::NoticeLevel, const std::string& notice) {
        std::cerr << notice << "\n";
    };

    std::string error;
    cluster = swimscope::Cluster::create(config, error);
    if (!cluster) {
        std::cerr << error << "\n";
        return 1;
    }
    // Only a join reunites the groups after a long partition.
    cluster->every(std::chrono::seconds(10), [&] { cluster->join(config.seeds); });
    std::thread handlers([&] { cluster->run(); });
    for (std::string key, value; std::getline(std::cin >> key >> std::ws, value);) {
        const std::lock_guard lock(mutex);
        merge(*cluster, store, encode({{key, {store[key].first + 1, value}}}));
    }
    cluster->stop();
    handlers.join();
    cluster->leave();
}
