// Usage: key_value NAME IP:PORT [SEED ...]. A replicated key-value store. Reads KEY VALUE lines
// from standard input until it ends, and prints every change. The exit status is 1 if a write was
// not sent. Messages and states are lines of the form "KEY VERSION VALUE".
#include <algorithm>
#include <chrono>
#include <cstdint>
#include <ctime>
#include <iostream>
#include <map>
#include <mutex>
#include <sstream>
#include <thread>

#include <swimscope/channel.h>

class Store {
public:
    /// Stores the lines that are newer than the local entries. Returns true if there were any.
    bool merge(const std::string& text) {
        const std::lock_guard lock(m_mutex);
        std::istringstream lines(text);
        bool hasChanged = false;
        for (std::string line; std::getline(lines, line);) {
            std::istringstream fields(line);
            std::string key;
            Entry entry;
            std::getline(fields >> key >> entry.first >> std::ws, entry.second);
            if (fields && entry > m_entries[key]) {
                m_entries[key] = entry;
                hasChanged = true;
                std::cout << key << " = " << entry.second << std::endl;
            }
        }
        return hasChanged;
    }
    /// Returns the line for a new value. Its version is at least the Unix time, so that it also
    /// replaces an older value that has not arrived yet.
    std::string encodeWrite(const std::string& key, const std::string& value) {
        const std::lock_guard lock(m_mutex);
        const auto now = static_cast<std::uint64_t>(std::time(nullptr));
        return encode(key, {std::max(m_entries[key].first + 1, now), value});
    }
    std::string encodeAll() {
        const std::lock_guard lock(m_mutex);
        std::string text;
        for (const auto& [key, entry] : m_entries) {
            text += encode(key, entry);
        }
        return text;
    }

private:
    // The higher version wins, and then the greater value, so the order of merges does not matter.
    using Entry = std::pair<std::uint64_t, std::string>;

    static std::string encode(const std::string& key, const Entry& entry) {
        return key + ' ' + std::to_string(entry.first) + ' ' + entry.second + '\n';
    }

    std::mutex m_mutex;
    std::map<std::string, Entry> m_entries;
};

int main(int argc, char** argv) {
    if (argc < 3) {
        std::cerr << "usage: key_value NAME IP:PORT [SEED ...]\n";
        return 2;
    }
    swimscope::Config config;
    config.name = argv[1];
    config.bind = argv[2];
    config.seeds.assign(argv + 3, argv + argc);
    config.rejoinInterval = std::chrono::seconds(10);
    config.onNotice = [](swimscope::NoticeLevel, const std::string& notice) {
        std::cerr << notice << "\n";
    };
    config.onJoin = [](const swimscope::Member& member) {
        std::cout << member.name + " joined\n" << std::flush;
    };

    Store store;
    swimscope::Replica replica;
    replica.mergeMessage = [&](const std::string& message) { return store.merge(message); };
    replica.mergeState = [&](const std::string& state) { store.merge(state); };
    replica.localState = [&] { return store.encodeAll(); };
    replica.nameMessage = [](std::string_view line) {
        return std::string(line.substr(0, line.find(' ')));
    };

    swimscope::Error error;
    const auto channel = swimscope::Channel::create(config, replica, error);
    if (!channel) {
        std::cerr << error.text << "\n";
        return 1;
    }
    swimscope::Cluster& cluster = channel->cluster();
    // The first node of a cluster is alone, and continues. Its peers will join it.
    cluster.waitForJoin();
    // Merges the seed's state, so that the first writes get higher versions.
    cluster.dispatch();
    std::thread handlers([&] { cluster.run(); });
    for (std::string key, value; std::getline(std::cin >> key >> std::ws, value);) {
        const std::string message = store.encodeWrite(key, value);
        store.merge(message);
        channel->publish(message);
    }
    const swimscope::OperationResult result = cluster.leave(std::chrono::seconds(30));
    cluster.stop();
    handlers.join();
    if (!result.ok) {
        std::cerr << result.text << "\n";
        return 1;
    }
}
