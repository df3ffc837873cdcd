#pragma once

#include <cstdint>

namespace swimscope::session {

/// Returns an unpredictable seed from the system. Apart from encryption nonces, this is the
/// engine's only source of nondeterministic randomness.
std::uint64_t randomSeed();

}  // namespace swimscope::session
