// Usage: custom_loop NAME IP:PORT [SEED ...]. Adds a cluster node to an existing epoll loop.
//
// Clients that connect to TCP port PORT + 1 receive the list of live members.
#include <csignal>
#include <iostream>

#include <netinet/in.h>
#include <swimscope/cluster.h>
#include <sys/epoll.h>
#include <sys/signalfd.h>
#include <sys/socket.h>
#include <unistd.h>

namespace {

int listenOn(std::uint16_t port) {
    const int fd = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    const int enable = 1;
    ::setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &enable, sizeof enable);
    sockaddr_in address{};
    address.sin_family = AF_INET;
    address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    address.sin_port = htons(port);
    const bool ok = ::bind(fd, reinterpret_cast<const sockaddr*>(&address), sizeof address) == 0 &&
                    ::listen(fd, 16) == 0;
    return ok ? fd : -1;
}

int createSignalFd() {
    sigset_t set;
    sigemptyset(&set);
    sigaddset(&set, SIGINT);
    sigaddset(&set, SIGTERM);
    ::sigprocmask(SIG_BLOCK, &set, nullptr);
    return ::signalfd(-1, &set, SFD_CLOEXEC);
}

void addToEpoll(int epollFd, int fd) {
    epoll_event event{};
    event.events = EPOLLIN;
    event.data.fd = fd;
    ::epoll_ctl(epollFd, EPOLL_CTL_ADD, fd, &event);
}

void serveClient(int server, const swimscope::Cluster& cluster) {
    const int client = ::accept4(server, nullptr, nullptr, SOCK_CLOEXEC);
    std::string text;
    for (const swimscope::Member& member : cluster.members()) {
        text += member.name + " " + member.address() + "\n";
    }
    ::send(client, text.data(), text.size(), MSG_NOSIGNAL);
    ::close(client);
}

}  // namespace

int main(int argc, char** argv) {
    if (argc < 3) {
        std::cerr << "usage: custom_loop NAME IP:PORT [SEED ...]\n";
        return 2;
    }
    swimscope::Config config;
    config.name = argv[1];
    config.bind = argv[2];
    config.seeds.assign(argv + 3, argv + argc);
    config.onJoin = [](const swimscope::Member& member) {
        std::cout << member.name << " joined" << std::endl;
    };
    swimscope::Error error;
    const auto cluster = swimscope::Cluster::create(config, error);
    if (!cluster) {
        std::cerr << error.text << "\n";
        return 1;
    }
    const int port = cluster->localMember().port + 1;
    const int server = listenOn(static_cast<std::uint16_t>(port));
    if (server < 0) {
        std::cerr << "cannot listen on port " << port << "\n";
        return 1;
    }
    const int signalFd = createSignalFd();
    const int epollFd = ::epoll_create1(EPOLL_CLOEXEC);
    for (const int fd : {server, signalFd, cluster->fd()}) {
        addToEpoll(epollFd, fd);
    }
    std::cout << "listening on port " << port << std::endl;
    for (epoll_event event{}; event.data.fd != signalFd;) {
        if (::epoll_wait(epollFd, &event, 1, -1) != 1) {
            continue;
        }
        if (event.data.fd == cluster->fd()) {
            cluster->dispatch();
        } else if (event.data.fd == server) {
            serveClient(server, *cluster);
        }
    }
    cluster->leave();
}
