#include <future>
#include <iostream>
#include <print>

#include <swimscope/cluster.h>

int main() {
    swimscope::Config config;
    swimscope::Error error;
    const auto cluster = swimscope::Cluster::create(config, error);

    const swimscope::OperationResult joined = cluster->waitForJoin(std::chrono::seconds(30));
    if (!joined) {
        std::cerr << joined.text << "\n";
    }

    const std::vector<std::uint8_t> record = {0x08, 0x2a};
    std::promise<swimscope::OperationResult> promise;
    auto sent = promise.get_future();
    cluster->send("db-1", record, [promise = std::move(promise)](const auto& result) mutable {
        promise.set_value(result);
    });
    std::println("{}", sent.get());  // Another thread must be in run().

    cluster->send("db-1", "goodbye");
    if (const swimscope::OperationResult result = cluster->leave(); !result) {
        std::cerr << result.text << "\n";
        return 1;
    }
}
