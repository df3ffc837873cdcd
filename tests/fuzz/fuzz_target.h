#pragma once

#include <cstddef>
#include <cstdint>

namespace swimscope::fuzz {

/// Runs one input, and returns 0. Aborts if the code under test violates a requirement.
using Target = int (*)(const std::uint8_t* data, std::size_t size);

/// Adds a target to the replay program. SWIMSCOPE_FUZZ_TARGET calls this function before main().
bool registerTarget(const char* name, Target target);

}  // namespace swimscope::fuzz

/// Starts the definition of a Target. Each libFuzzer program has one target. The replay program
/// has all of them, so that their headers are compiled only once.
#ifdef SWIMSCOPE_LIBFUZZER
#define SWIMSCOPE_FUZZ_TARGET(name) \
    extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
#else
#define SWIMSCOPE_FUZZ_TARGET(name)                                     \
    static int fuzz_##name(const std::uint8_t* data, std::size_t size); \
    [[maybe_unused]] static const bool kIsRegistered_##name =           \
        swimscope::fuzz::registerTarget(#name, fuzz_##name);            \
    static int fuzz_##name(const std::uint8_t* data, std::size_t size)
#endif
