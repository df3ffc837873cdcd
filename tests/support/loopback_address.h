#pragma once

#include <string>

#include <unistd.h>

/// Loopback addresses that are this process's alone. Tests run side by side, and on 127.0.0.1 the
/// kernel gives a port that one has closed to the next, which then answers in the place of the
/// dead. The cases with real peers have 127.64.0.0 to 127.191.255.255.
namespace swimscope::test {

/// `number` is 1 to 254.
inline std::string loopbackHost(int number = 1) {
    const int process = ::getpid();
    return "127." + std::to_string(192 + process / 256 % 63) + "." + std::to_string(process % 256) +
           "." + std::to_string(number);
}

/// To listen on: the kernel chooses the port.
inline std::string anyPort(int number = 1) {
    return loopbackHost(number) + ":0";
}

/// A place where nothing listens unless the test puts something there.
inline std::string closedAddress(int number) {
    return loopbackHost(number) + ":7946";
}

}  // namespace swimscope::test
