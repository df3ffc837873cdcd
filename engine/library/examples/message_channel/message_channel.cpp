// Usage: message_channel NAME IP:PORT [SEED ...]. Publishes each line of standard input to all
// members.
//
// Follows Alertmanager's design: messages of up to half a packet are gossiped and rebroadcast on
// first receipt. Larger messages are sent to each member over TCP, one at a time, through a bounded
// queue that counts dropped messages.
#include <csignal>
#include <deque>
#include <iostream>
#include <memory>
#include <mutex>
#include <set>
#include <thread>
#include <utility>

#include <swimscope/cluster.h>

namespace {

constexpr std::size_t kMaxGossipSize = 1400 / 2;
constexpr std::size_t kMaxQueued = 200;
constexpr std::size_t kMaxSeen = 1000;

class Channel {
public:
    explicit Channel(swimscope::Cluster& cluster) : m_cluster(cluster) {}

    void publish(const std::string& message) {
        if (message.size() <= kMaxGossipSize) {
            markSeen(message);
            m_cluster.broadcast(message);
        } else if (m_queue.size() >= kMaxQueued) {
            std::cout << "queue full, messages dropped: " << ++m_dropped << std::endl;
        } else {
            m_queue.push_back(message);
            sendNext();
        }
    }

    void handleMessage(const swimscope::Message& message) {
        if (!message.reliable) {
            if (!markSeen(message.bytes)) {
                return;
            }
            m_cluster.broadcast(message.bytes);
        }
        std::cout << "received " << message.bytes.size() << " bytes via "
                  << (message.reliable ? "TCP" : "gossip") << std::endl;
    }

private:
    void sendNext() {
        while (m_pendingSends == 0 && !m_queue.empty()) {
            for (const swimscope::Member& member : m_cluster.members()) {
                if (member.name != m_cluster.name()) {
                    ++m_pendingSends;
                    m_cluster.send(member.name, m_queue.front(),
                                   [this](const swimscope::OperationResult&) { onSendFinished(); });
                }
            }
            m_queue.pop_front();
        }
    }
    void onSendFinished() {
        --m_pendingSends;
        sendNext();
    }

    /// Records a message. Returns false if it is a duplicate.
    bool markSeen(const std::string& message) {
        if (!m_seen.insert(message).second) {
            return false;
        }
        m_seenOrder.push_back(message);
        if (m_seenOrder.size() > kMaxSeen) {
            m_seen.erase(m_seenOrder.front());
            m_seenOrder.pop_front();
        }
        return true;
    }

    swimscope::Cluster& m_cluster;
    std::deque<std::string> m_queue;
    std::size_t m_pendingSends = 0;
    std::size_t m_dropped = 0;
    std::set<std::string> m_seen;
    std::deque<std::string> m_seenOrder;
};

/// Passes the lines of standard input from the reader thread to the main thread.
class InputLines {
public:
    void readAll() {
        for (std::string line; std::getline(std::cin, line);) {
            const std::lock_guard lock(m_mutex);
            m_lines.push_back(line);
        }
    }
    std::deque<std::string> take() {
        const std::lock_guard lock(m_mutex);
        return std::exchange(m_lines, {});
    }

private:
    std::mutex m_mutex;
    std::deque<std::string> m_lines;
};

volatile std::sig_atomic_t stopped = 0;

}  // namespace

int main(int argc, char** argv) {
    if (argc < 3) {
        std::cerr << "usage: message_channel NAME IP:PORT [SEED ...]\n";
        return 2;
    }
    Channel* activeChannel = nullptr;
    swimscope::Config config;
    config.name = argv[1];
    config.bind = argv[2];
    config.seeds.assign(argv + 3, argv + argc);
    config.onJoin = [](const swimscope::Member& member) {
        std::cout << member.name << " joined" << std::endl;
    };
    config.onMessage = [&](const swimscope::Message& message) {
        activeChannel->handleMessage(message);
    };
    std::string error;
    const auto cluster = swimscope::Cluster::create(config, error);
    if (!cluster) {
        std::cerr << error << "\n";
        return 1;
    }
    Channel channel(*cluster);
    activeChannel = &channel;
    std::signal(SIGINT, [](int) { stopped = 1; });
    std::signal(SIGTERM, [](int) { stopped = 1; });

    // The reader may still be blocked at exit, so it must not use C stdio or flush std::cout.
    std::ios::sync_with_stdio(false);
    std::cin.tie(nullptr);
    const auto input = std::make_shared<InputLines>();
    std::thread([input] { input->readAll(); }).detach();
    while (stopped == 0) {
        cluster->dispatch(std::chrono::milliseconds(50));
        for (const std::string& line : input->take()) {
            channel.publish(line);
        }
    }
    cluster->leave();
}
