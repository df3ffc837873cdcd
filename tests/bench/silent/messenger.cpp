// Usage: messenger NAME IP [SEED]. A library node that sends and counts user messages. It reads
// commands from standard input, and prints a line when a command is complete:
//
//   load PATH           Read the file from which messages are cut.
//   members COUNT       Wait for COUNT peers, which become the recipients.
//   tcp SIZE COUNT      Send the next COUNT parts of the file to each recipient.
//   udp SIZE COUNT      Send them as packets to the first recipient.
//   receive SIZE COUNT  Wait for COUNT messages of SIZE bytes.
#include <fstream>
#include <iostream>
#include <iterator>
#include <stdexcept>

#include "engine/node/library/cluster.h"

namespace {

class Messenger {
public:
    bool start(swimscope::Config config, swimscope::Error& error) {
        config.onMessage = [this](const swimscope::Message& message) {
            m_receivedBytes += message.bytes.size();
        };
        m_cluster = swimscope::Cluster::create(config, error);
        return m_cluster != nullptr;
    }

    void load(const std::string& path) {
        std::ifstream file(path);
        m_text.assign(std::istreambuf_iterator<char>(file), {});
    }

    void waitForPeers(std::size_t count) {
        dispatchUntil([&] { return m_cluster->members().size() > count; });
        for (const swimscope::Member& member : m_cluster->members()) {
            if (member.name != m_cluster->name()) {
                m_peers.push_back(member.name);
            }
        }
    }

    void send(bool reliable, std::size_t size, std::size_t count) {
        std::size_t pending = count * m_peers.size();
        const auto onResult = [&](const auto&...) { --pending; };
        for (std::size_t i = 0; i < count; ++i) {
            const std::string_view message = nextMessage(size);
            if (!reliable) {
                m_cluster->sendBestEffort(m_peers.front(), message, onResult);
            } else if (m_peers.size() == 1) {
                m_cluster->send(m_peers.front(), message, onResult);
            } else {
                m_cluster->sendToMembers(m_peers, message, onResult);
            }
        }
        dispatchUntil([&] { return pending == 0; });
    }

    void receive(std::size_t bytes) {
        dispatchUntil([&] { return m_receivedBytes >= bytes; });
        m_receivedBytes -= bytes;
    }

private:
    std::string_view nextMessage(std::size_t size) {
        if (m_offset + size > m_text.size()) {
            m_offset = 0;
        }
        m_offset += size;
        return std::string_view(m_text).substr(m_offset - size, size);
    }

    void dispatchUntil(const std::function<bool()>& isDone) {
        const auto deadline = std::chrono::steady_clock::now() + std::chrono::seconds(30);
        while (!isDone()) {
            if (std::chrono::steady_clock::now() > deadline) {
                throw std::runtime_error("Cannot complete the command: timeout");
            }
            m_cluster->dispatch(std::chrono::seconds(1));
        }
    }

    std::unique_ptr<swimscope::Cluster> m_cluster;
    std::vector<std::string> m_peers;
    std::string m_text;
    std::size_t m_offset = 0;
    std::size_t m_receivedBytes = 0;
};

}  // namespace

int main(int argc, char** argv) {
    if (argc < 3) {
        std::cerr << "usage: messenger NAME IP [SEED ...]\n";
        return 2;
    }
    swimscope::Config config;
    config.name = argv[1];
    config.bind = argv[2];
    config.seeds.assign(argv + 3, argv + argc);
    Messenger messenger;
    if (swimscope::Error error; !messenger.start(config, error)) {
        std::cerr << error.text << "\n";
        return 1;
    }
    std::cout << "ready" << std::endl;
    for (std::string command; std::cin >> command;) {
        std::string path;
        std::size_t size = 0;
        std::size_t count = 0;
        if (command == "load") {
            std::cin >> path;
            messenger.load(path);
        } else if (command == "members") {
            std::cin >> count;
            messenger.waitForPeers(count);
        } else if (command == "receive") {
            std::cin >> size >> count;
            messenger.receive(size * count);
        } else {
            std::cin >> size >> count;
            messenger.send(command == "tcp", size, count);
        }
        std::cout << "done" << std::endl;
    }
}
