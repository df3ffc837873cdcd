#include "engine/common/net/error_text.h"

#include <utility>

#include <asio/error.hpp>

namespace swimscope::net {

namespace {

/// Asio uses its own category for system errors, which never compares equal to std::errc.
std::error_code toSystemCategory(const std::error_code& error) {
    return error.category() == asio::error::get_system_category()
               ? std::error_code(error.value(), std::system_category())
               : error;
}

}  // namespace

base::Phrase describeError(const std::error_code& original) {
    const std::error_code error = toSystemCategory(original);
    if (error == std::errc::connection_refused) {
        return base::phrase("Connection refused");
    }
    if (error == std::errc::timed_out) {
        return base::phrase("Connection timed out");
    }
    if (error == std::errc::connection_reset) {
        return base::phrase("Connection reset by peer");
    }
    if (error == std::errc::broken_pipe) {
        return base::phrase("Broken pipe");
    }
    if (error == std::errc::host_unreachable) {
        return base::phrase("No route to host");
    }
    if (error == std::errc::network_unreachable) {
        return base::phrase("Network is unreachable");
    }
    if (error == std::errc::permission_denied) {
        return base::phrase("Permission denied");
    }
    if (error == std::errc::operation_not_permitted) {
        return base::phrase("Operation not permitted");
    }
    if (error == std::errc::invalid_argument) {
        return base::phrase(
            "Invalid argument (such as a blackhole route, or a link-local address without an "
            "interface)");
    }
    if (error == std::errc::message_size) {
        return base::phrase("Message too long");
    }
    return base::verbatim(error.message());
}

namespace {

io::Failure classifyError(const std::error_code& original) {
    const std::error_code error = toSystemCategory(original);
    using io::Failure;
    using std::errc;
    constexpr std::pair<errc, Failure> kFailures[] = {
        {errc::connection_refused, Failure::Refused},
        {errc::host_unreachable, Failure::Unreachable},
        {errc::network_unreachable, Failure::NoNetwork},
        {errc::network_down, Failure::NoNetwork},
        {errc::permission_denied, Failure::Forbidden},
        {errc::operation_not_permitted, Failure::Forbidden},
        {errc::timed_out, Failure::TimedOut},
        {errc::connection_reset, Failure::Reset},
        {errc::connection_aborted, Failure::Reset},
        {errc::broken_pipe, Failure::Reset},
        {errc::address_not_available, Failure::AddressUnavailable},
    };
    for (const auto& [code, failure] : kFailures) {
        if (error == code) {
            return failure;
        }
    }
    return Failure::Other;
}

}  // namespace

io::NetworkError toNetworkError(const std::error_code& error) {
    return {classifyError(error), describeError(error)};
}

}  // namespace swimscope::net
