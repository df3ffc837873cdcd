// Usage: message_channel NAME IP:PORT [SEED ...]. Publishes each line of standard input to all
// members.
//
// Follows Alertmanager's design: messages of up to half a packet are gossiped and rebroadcast on
// first receipt. Larger messages are sent to each member over TCP, one at a time, through a bounded
// queue that counts dropped messages.
#include <csignal>
#include <deque>
#include <iostream>
#include <set>

#include <poll.h>
#include <swimscope/cluster.h>
#include <unistd.h>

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

/// Publishes the complete lines read from standard input. Returns false at end of input.
bool publishInput(Channel& channel, std::string& pending) {
    char buffer[65536];
    const ssize_t size = ::read(STDIN_FILENO, buffer, sizeof buffer);
    pending.append(buffer, size > 0 ? static_cast<std::size_t>(size) : 0);
    for (std::size_t end = 0; (end = pending.find('\n')) != std::string::npos;) {
        channel.publish(pending.substr(0, end));
        pending.erase(0, end + 1);
    }
    return size > 0;
}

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

    std::string pending;
    pollfd fds[] = {{cluster->fd(), POLLIN, 0}, {STDIN_FILENO, POLLIN, 0}};
    while (stopped == 0) {
        ::poll(fds, 2, 200);
        cluster->dispatch();
        if (fds[1].revents != 0 && !publishInput(channel, pending)) {
            fds[1].fd = -1;
        }
    }
    cluster->leave();
}
