// Prints the CPU time in microseconds that the sender and the receiver need for one TCP connection
// without memberlist, and then for one UDP packet. The sender writes 200 bytes, and waits until the
// receiver closes the connection.
#include <array>
#include <barrier>
#include <cstdio>
#include <cstdlib>
#include <ctime>
#include <iostream>
#include <thread>

#include <arpa/inet.h>
#include <sys/socket.h>
#include <unistd.h>

namespace {

constexpr int kConnections = 2000;
constexpr ssize_t kSize = 200;

void check(bool ok) {
    if (!ok) {
        std::perror("Cannot use the socket");
        std::_Exit(1);
    }
}

/// Returns the CPU time of the calling thread per call of `work`, in microseconds.
double measure(auto work) {
    timespec start{};
    timespec end{};
    clock_gettime(CLOCK_THREAD_CPUTIME_ID, &start);
    for (int i = 0; i < kConnections; ++i) {
        work();
    }
    clock_gettime(CLOCK_THREAD_CPUTIME_ID, &end);
    return (1e6 * (end.tv_sec - start.tv_sec) + 1e-3 * (end.tv_nsec - start.tv_nsec)) /
           kConnections;
}

}  // namespace

int main() {
    sockaddr_in loopback{AF_INET, 0, {htonl(INADDR_LOOPBACK)}, {}};
    auto* address = reinterpret_cast<sockaddr*>(&loopback);
    socklen_t length = sizeof loopback;
    const int listener = socket(AF_INET, SOCK_STREAM, 0);
    check(bind(listener, address, length) == 0 && listen(listener, 1) == 0);
    check(getsockname(listener, address, &length) == 0);

    double receiveTime = 0;
    std::thread receiver([&] {
        receiveTime = measure([&] {
            std::array<char, kSize> message{};
            const int stream = accept(listener, nullptr, nullptr);
            check(recv(stream, message.data(), kSize, MSG_WAITALL) == kSize);
            close(stream);
        });
    });
    const double sendTime = measure([&] {
        std::array<char, kSize> message{};
        const int stream = socket(AF_INET, SOCK_STREAM, 0);
        check(connect(stream, address, length) == 0);
        check(write(stream, message.data(), kSize) == kSize);
        check(read(stream, message.data(), kSize) == 0);
        close(stream);
    });
    receiver.join();
    std::cout << sendTime << " " << receiveTime << "\n";

    const int inbound = socket(AF_INET, SOCK_DGRAM, 0);
    const int outbound = socket(AF_INET, SOCK_DGRAM, 0);
    check(bind(inbound, address, length) == 0);
    // As in beside_go.py, a batch fits in the receive buffer.
    constexpr int kBatch = 50;
    std::barrier batchEnd(2);
    const auto inBatches = [&batchEnd](const auto& transfer) {
        return measure([&, count = 0]() mutable {
            std::array<char, kSize> message{};
            check(transfer(message.data()) == kSize);
            if (++count % kBatch == 0) {
                batchEnd.arrive_and_wait();
            }
        });
    };
    receiver = std::thread([&] {
        receiveTime = inBatches([&](char* data) { return recv(inbound, data, kSize, 0); });
    });
    const double packetTime =
        inBatches([&](char* data) { return sendto(outbound, data, kSize, 0, address, length); });
    receiver.join();
    std::cout << packetTime << " " << receiveTime << "\n";
}
