#include "engine/diagnosis/archive/archive.h"

#include <bit>
#include <cmath>

#include "engine/diagnosis/limits.h"

namespace swimscope::diagnosis {

Archive::Archive(Mode mode, base::BytesView input)
    : m_mode(mode),
      m_input(input),
      m_budget(std::min(kMaxLoadedBytes, kMinLoadedBytes + kMaxLoadExpansion * input.size())) {}

bool Archive::require(bool condition) {
    m_isValid = m_isValid && (condition || m_mode != Mode::Load);
    return hasLoaded();
}

bool Archive::allocate(std::uint64_t bytes) {
    m_budget -= require(bytes <= m_budget) ? bytes : 0;
    return hasLoaded();
}

void Archive::addToHash(std::uint64_t value) {
    constexpr std::uint64_t kFnvPrime = 0x100000001b3;
    m_hash = (std::rotl(m_hash, 5) ^ value) * kFnvPrime;
}

std::uint64_t Archive::transferNumber(std::uint64_t value, std::uint64_t max) {
    if (m_mode == Mode::Hash) {
        addToHash(max);
        return std::min<std::uint64_t>(max, 1);
    }
    if (m_mode == Mode::Save) {
        std::uint64_t rest = value;
        for (; rest >= 0x80; rest >>= 7) {
            m_output.push_back(static_cast<std::uint8_t>(rest | 0x80));
        }
        m_output.push_back(static_cast<std::uint8_t>(rest));
        return value;
    }
    std::uint64_t loaded = 0;
    for (int shift = 0; require(!m_input.empty() && shift < 64); shift += 7) {
        const std::uint8_t byte = m_input.front();
        m_input = m_input.subspan(1);
        loaded |= std::uint64_t{byte & 0x7fU} << shift;
        if (byte < 0x80) {
            return require(loaded <= max) ? loaded : 0;
        }
    }
    return 0;
}

/// Uses zigzag encoding, so that small negative numbers are short.
std::int64_t Archive::transferSigned(std::int64_t value) {
    const std::uint64_t code = transferNumber(
        static_cast<std::uint64_t>(value) << 1 ^ static_cast<std::uint64_t>(value >> 63),
        UINT64_MAX);
    return static_cast<std::int64_t>(code >> 1 ^ (0 - (code & 1)));
}

std::size_t Archive::transferSize(std::size_t size, std::size_t elementBytes) {
    const auto count = static_cast<std::size_t>(transferNumber(size, INT32_MAX));
    // Every element takes at least one byte.
    require(count <= m_input.size());
    allocate(std::uint64_t{count} * elementBytes);
    return m_isValid ? count : 0;
}

std::size_t Archive::transferEnumerator(std::size_t value,
                                        const std::vector<std::string_view>& names) {
    for (std::size_t i = 0; m_mode == Mode::Hash && i < names.size(); ++i) {
        for (const char letter : names[i]) {
            addToHash(static_cast<std::uint8_t>(letter));
        }
    }
    const auto index = static_cast<std::size_t>(transferNumber(value, names.size() - 1));
    require(!isLoading() || !names[index].empty());
    return index;
}

void Archive::transferBuiltIn(double& value) {
    addToHash('f');
    const std::uint64_t bits = transferNumber(std::bit_cast<std::uint64_t>(value), UINT64_MAX);
    store(value, std::bit_cast<double>(bits));
    require(std::isfinite(value));
}

void Archive::transferBuiltIn(std::string& text) {
    addToHash('s');
    const std::size_t size = transferSize(text.size(), 1);
    if (m_mode == Mode::Save) {
        m_output.insert(m_output.end(), text.begin(), text.end());
    } else if (m_mode == Mode::Load) {
        text = base::asText(m_input.first(size));
        m_input = m_input.subspan(size);
    }
}

void Archive::transferBuiltIn(base::Duration& duration) {
    addToHash('d');
    const base::Duration loaded(transferSigned(duration.count()));
    store(duration, std::clamp(loaded, -durationLimit, durationLimit));
}

void Archive::transferBuiltIn(base::Instant& instant) {
    addToHash('i');
    const base::Duration loaded(transferSigned(instant.time_since_epoch().count()));
    // Instant::min() and max() are valid only in a field that has them as its default value.
    if (loaded != instant.time_since_epoch()) {
        store(instant, base::Instant(std::clamp(loaded, -kMaxInstant, kMaxInstant)));
    }
}

void Archive::transferBuiltIn(base::WallTime& time) {
    using WallTime = base::WallTime;
    addToHash(WallTime::period::den);
    store(time, WallTime(WallTime::duration(transferSigned(time.time_since_epoch().count()))));
}

}  // namespace swimscope::diagnosis
