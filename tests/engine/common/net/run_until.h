#pragma once

#include <chrono>

#include <asio/io_context.hpp>

#include "engine/common/base/address.h"
#include "engine/common/net/loop.h"
#include "tests/support/loopback_address.h"

namespace swimscope::net {

/// Runs the loop until `done()` returns true. Returns false after one minute.
template <typename Predicate>
bool runUntil(Loop& loop, Predicate done) {
    const auto end = std::chrono::steady_clock::now() + std::chrono::seconds(60);
    while (!done()) {
        if (std::chrono::steady_clock::now() > end) {
            return false;
        }
        loop.context().run_one_for(std::chrono::milliseconds(200));
    }
    return true;
}

inline const base::Endpoint kAnyLoopbackPort{*base::IpAddress::parse(test::loopbackHost()), 0};

}  // namespace swimscope::net
