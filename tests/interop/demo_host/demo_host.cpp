// Runs the demo cluster for the interoperability tests until the input ends.
// Usage: demo_host APP lan|local LABEL DIRECTORY. DIRECTORY receives the example programs.
// Prints the join address, and then "ok" or an error for each input line such as "kill web-1".
#include <fstream>
#include <iostream>
#include <string>
#include <vector>

#include "engine/monitor/session/demo/demo_cluster.h"

using namespace swimscope;
using session::DemoCluster;

namespace {

base::Status execute(DemoCluster& demo, const std::string& line) {
    const std::string name = line.substr(line.find(' ') + 1);
    if (line.starts_with("kill ")) {
        return demo.kill(name);
    }
    if (line.starts_with("freeze ")) {
        return demo.degrade(name, session::DemoNode::State::Frozen);
    }
    if (line.starts_with("restart ")) {
        return demo.restart(name);
    }
    if (line == "heal") {
        demo.heal();
        return {};
    }
    return base::Error{base::verbatim("Unknown command: " + line)};
}

}  // namespace

int main(int argc, char** argv) {
    const std::vector<std::string> arguments(argv + 1, argv + argc);
    session::LiveSettings settings;
    settings.app = arguments.at(0);
    settings.timing = arguments.at(1) == "lan" ? swim::Timing::Lan : swim::Timing::Local;
    settings.label = arguments.at(2);
    const auto started = DemoCluster::start(settings);
    if (!started) {
        std::cerr << started.error().english() << '\n';
        return 1;
    }
    DemoCluster& demo = **started;
    for (const session::ExampleProgram& program : demo.examplePrograms()) {
        if (!program.fileName.empty()) {
            std::ofstream(arguments.at(3) + "/" + program.fileName) << program.source;
        }
    }
    std::cout << "address " << demo.joinAddress().toString() << std::endl;
    for (std::string line; std::getline(std::cin, line);) {
        const base::Status status = execute(demo, line);
        std::cout << (status ? std::string("ok") : status.error().english()) << std::endl;
    }
    return 0;
}
