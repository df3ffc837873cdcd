// Usage: silent NAME IP [SEED]. A minimal library node that counts joins without logging them.
#include <iostream>

#include "engine/node/library/cluster.h"

int main(int argc, char** argv) {
    if (argc < 3) {
        std::cerr << "usage: silent NAME IP [SEED ...]\n";
        return 2;
    }
    std::size_t joined = 0;
    swimscope::Config config;
    config.name = argv[1];
    config.bind = argv[2];
    config.seeds.assign(argv + 3, argv + argc);
    config.onJoin = [&](const swimscope::Member&) { ++joined; };
    swimscope::Error error;
    const auto cluster = swimscope::Cluster::create(config, error);
    if (!cluster) {
        std::cerr << error.text << "\n";
        return 1;
    }
    std::cout << "ready" << std::endl;
    cluster->run();
}
