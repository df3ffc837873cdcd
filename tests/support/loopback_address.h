#pragma once

#include <string>

#include <unistd.h>

/// Loopback addresses private to this process. Tests run in parallel, and on 127.0.0.1 another test
/// could reuse a closed port and respond in place of a dead node. The range 127.64.0.0 to
/// 127.191.255.255 is reserved for the test cases with real peers.
namespace swimscope::test {

/// Returns this process's loopback IP address with the last octet `number` (1 to 254).
inline std::string loopbackHost(int number = 1) {
    const int process = ::getpid();
    return "127." + std::to_string(192 + process / 256 % 63) + "." + std::to_string(process % 256) +
           "." + std::to_string(number);
}

/// Returns a bind address with port 0, so that the kernel chooses the port.
inline std::string anyPort(int number = 1) {
    return loopbackHost(number) + ":0";
}

/// Returns an address on which nothing listens unless the test binds it.
inline std::string closedAddress(int number) {
    return loopbackHost(number) + ":7946";
}

}  // namespace swimscope::test
