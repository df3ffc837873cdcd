#include <iostream>
#include <map>
#include <sstream>
#include <thread>
#include <swimscope/channel.h>

int main() {
std::mutex mutex;
std::map<std::string, int> scores;
const auto merge = [&](const std::string& text) {
    const std::lock_guard lock(mutex);
    std::istringstream input(text);
    bool isNew = false;
    for (std::pair<std::string, int> entry; input >> entry.first >> entry.second;) {
        isNew |= entry.second > scores[entry.first];
        scores[entry.first] = std::max(scores[entry.first], entry.second);
    }
    return isNew;
};
swimscope::Replica replica;
replica.mergeMessage = merge;  // Returns true if the message was new.
replica.mergeState = merge;
replica.localState = [&] {
    const std::lock_guard lock(mutex);
    std::string text;
    for (const auto& [name, score] : scores) {
        text += name + " " + std::to_string(score) + "\n";
    }
    return text;
};

swimscope::Config config;
config.seeds = {"10.0.0.1:7946"};
config.rejoinInterval = std::chrono::seconds(10);
swimscope::Error error;
const auto channel = swimscope::Channel::create(config, replica, error);
if (!channel) {
    std::cerr << error.text << "\n";
    return 1;
}
swimscope::Cluster& cluster = channel->cluster();
cluster.waitForJoin();
std::thread handlers([&] { cluster.run(); });
for (std::string line; std::getline(std::cin, line);) {
    merge(line);  // The channel does not merge your own messages.
    channel->publish(line);
}
const bool isSent = cluster.leave().ok;
cluster.stop();
handlers.join();
return isSent ? 0 : 1;
}
