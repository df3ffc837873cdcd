// Usage: stress_member NAME IP:PORT SEED. A library node with 1,024 file descriptors and a slow
// handler. The input line "NODE SIZE..." sends one reliable message per size. Each message starts
// with its index. The first call of the handler blocks until the next input line.
#include <chrono>
#include <fstream>
#include <iostream>
#include <sstream>
#include <string>

#include <swimscope/cluster.h>
#include <sys/resource.h>

namespace {

/// Occupies the handler's thread with work that needs a free file descriptor.
void openFilesFor(std::chrono::microseconds duration) {
    const auto end = std::chrono::steady_clock::now() + duration;
    while (std::chrono::steady_clock::now() < end) {
        if (!std::ifstream("/dev/null")) {
            std::cout << "starved" << std::endl;
            return;
        }
    }
}

void sendBurst(swimscope::Cluster& cluster, std::istringstream line) {
    // More than the file descriptors, but few enough to fit in the send queue.
    constexpr std::size_t kMaxPending = 1500;
    static std::size_t pending = 0;
    std::string node;
    line >> node;
    for (std::size_t index = 0, size = 0; line >> size; ++index) {
        std::string bytes = std::to_string(index);
        bytes.resize(size, ' ');
        ++pending;
        cluster.send(node, bytes, [index](const swimscope::OperationResult& result) {
            --pending;
            std::cout << (result.ok ? "sent " : "failed ") << index << ' ' << result.text
                      << std::endl;
        });
        while (pending >= kMaxPending) {
            cluster.dispatch(std::chrono::seconds(1));
        }
    }
}

}  // namespace

int main(int argc, char** argv) {
    const rlimit limit{1024, 1024};
    if (argc != 4 || ::setrlimit(RLIMIT_NOFILE, &limit) != 0) {
        return 2;
    }
    swimscope::Config config;
    config.name = argv[1];
    config.bind = argv[2];
    config.seeds = {argv[3]};
    config.onNotice = [](swimscope::NoticeLevel, const std::string& notice) {
        std::cout << "notice " << notice << std::endl;
    };
    config.onMessage = [isFirst = true](const swimscope::Message& message) mutable {
        if (isFirst) {
            std::cin.get();
            isFirst = false;
        }
        openFilesFor(std::chrono::microseconds(500));
        std::cout << "received " << std::stoul(message.bytes) << ' ' << message.bytes.size()
                  << std::endl;
    };
    swimscope::Error error;
    const auto cluster = swimscope::Cluster::create(config, error);
    if (!cluster) {
        std::cerr << error.text << "\n";
        return 1;
    }
    while (cluster->members().size() < 2) {
        cluster->dispatch(std::chrono::seconds(1));
    }
    std::string line;
    std::getline(std::cin, line);
    sendBurst(*cluster, std::istringstream(line));
    cluster->run();
}
