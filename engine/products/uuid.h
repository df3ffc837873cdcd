#pragma once

#include <cstdint>
#include <string>

namespace swimscope::products {

/// Returns a version 4 UUID (RFC 9562) in lowercase. Equal seeds give equal results.
std::string makeUuid(std::uint64_t seed);

}  // namespace swimscope::products
