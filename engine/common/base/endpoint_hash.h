#pragma once

#include <cstddef>
#include <functional>
#include <string_view>

#include "engine/common/base/address.h"

namespace swimscope::base {

/// Hash function for using Endpoint in unordered containers.
struct EndpointHash {
    std::size_t operator()(const Endpoint& endpoint) const {
        return std::hash<std::string_view>()(asText(endpoint.ip.bytes())) + endpoint.port;
    }
};

}  // namespace swimscope::base
