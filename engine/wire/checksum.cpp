#include "engine/wire/checksum.h"

#include <array>

#include <zlib.h>

#if defined(__x86_64__)
#include <immintrin.h>
#endif

namespace swimscope::wire {

namespace {

std::uint32_t updateCrc(std::uint32_t crc, base::BytesView bytes) {
    return static_cast<std::uint32_t>(::crc32_z(crc, bytes.data(), bytes.size()));
}

#if defined(__x86_64__)

/// Returns x^exponent modulo the CRC-32 polynomial, bit-reflected. The result is shifted left by
/// one, because the product of two reflected values is shifted right by one.
constexpr std::uint64_t powerOfX(int exponent) {
    std::uint32_t value = 0x80000000u;
    for (; exponent > 0; --exponent) {
        value = (value >> 1) ^ ((value & 1) != 0 ? 0xedb88320u : 0);
    }
    return std::uint64_t{value} << 1;
}

constexpr std::size_t kLane = 16;
constexpr std::size_t kLanes = 4;

[[gnu::target("pclmul,sse2")]] __m128i load(const std::uint8_t* from) {
    return _mm_loadu_si128(reinterpret_cast<const __m128i*>(from));
}

/// Folds a 128-bit lane forward by `Bits` bits by multiplying its halves with powers of x.
template <int Bits>
[[gnu::target("pclmul,sse2")]] __m128i fold(__m128i lane) {
    constexpr auto kFirst = static_cast<long long>(powerOfX(Bits + 32));
    constexpr auto kSecond = static_cast<long long>(powerOfX(Bits - 32));
    const __m128i powers = _mm_set_epi64x(kSecond, kFirst);
    return _mm_xor_si128(_mm_clmulepi64_si128(lane, powers, 0x00),
                         _mm_clmulepi64_si128(lane, powers, 0x11));
}

/// Folds the input into 16 bytes with the same remainder. Processes four lanes at a time to hide
/// the latency of carry-less multiplication.
[[gnu::target("pclmul,sse2")]] std::uint32_t crc32Clmul(base::BytesView bytes) {
    const std::uint8_t* next = bytes.data();
    std::size_t remainingBytes = bytes.size();
    // The initial CRC register is all ones.
    __m128i first = _mm_xor_si128(load(next), _mm_cvtsi32_si128(-1));
    __m128i second = load(next + kLane);
    __m128i third = load(next + 2 * kLane);
    __m128i fourth = load(next + 3 * kLane);
    for (;;) {
        next += kLanes * kLane;
        remainingBytes -= kLanes * kLane;
        if (remainingBytes < kLanes * kLane) {
            break;
        }
        first = _mm_xor_si128(fold<512>(first), load(next));
        second = _mm_xor_si128(fold<512>(second), load(next + kLane));
        third = _mm_xor_si128(fold<512>(third), load(next + 2 * kLane));
        fourth = _mm_xor_si128(fold<512>(fourth), load(next + 3 * kLane));
    }
    second = _mm_xor_si128(fold<128>(first), second);
    third = _mm_xor_si128(fold<128>(second), third);
    fourth = _mm_xor_si128(fold<128>(third), fourth);
    for (; remainingBytes >= kLane; next += kLane, remainingBytes -= kLane) {
        fourth = _mm_xor_si128(fold<128>(fourth), load(next));
    }
    std::array<std::uint8_t, kLane> folded;
    _mm_storeu_si128(reinterpret_cast<__m128i*>(folded.data()), fourth);
    // `folded` already includes the initial CRC value, so zlib must start with a zero register.
    // zlib inverts its starting value, hence 0xffffffff.
    return updateCrc(updateCrc(0xffffffffu, folded), {next, remainingBytes});
}

#endif

}  // namespace

std::uint32_t crc32(base::BytesView bytes) {
#if defined(__x86_64__)
    // With zlib alone, the benchmark decodePacket/crc takes 56% longer and encodePacket/crc twice
    // as long.
    static const bool kHasClmul = __builtin_cpu_supports("pclmul") != 0;
    if (kHasClmul && bytes.size() >= kLanes * kLane) {
        return crc32Clmul(bytes);
    }
#endif
    return updateCrc(0, bytes);
}

}  // namespace swimscope::wire
