// Runs the engine of the course natively: one JSON request per line, and one response per line.

#include <iostream>
#include <string>

#include "engine/simulator/course/course.h"

int main() {
    swimscope::course::Course course([](const std::string&, swimscope::lab::Font) { return 0.0; });
    for (std::string line; std::getline(std::cin, line);) {
        std::cout << course.handle(line) << '\n' << std::flush;
    }
}
