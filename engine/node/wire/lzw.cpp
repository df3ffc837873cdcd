#include "engine/node/wire/lzw.h"

#include <algorithm>
#include <array>
#include <bit>
#include <cstring>

namespace swimscope::wire {

namespace {

constexpr std::uint32_t kClear = 256;
constexpr std::uint32_t kEnd = 257;
constexpr std::uint32_t kFirstFreeCode = 258;
constexpr unsigned kFirstWidth = 9;
constexpr unsigned kMaxWidth = 12;
constexpr std::uint32_t kCodes = 1u << kMaxWidth;
/// Strings up to this length are copied with one fixed-size copy. The benchmark lzwDecompress
/// takes 24% to 38% longer with a variable-size copy.
constexpr std::uint32_t kCopyChunk = 32;
/// The initial output capacity assumes kTypicalRatio, the typical compression ratio of a member
/// list. The output then grows in steps of up to kGrowthStep bytes.
constexpr std::size_t kTypicalRatio = 16;
constexpr std::size_t kGrowthStep = 65536;

/// Appends codes to a buffer, LSB first.
class BitWriter {
public:
    explicit BitWriter(base::Bytes& out) : m_out(out), m_next(out.data() + out.size()) {}

    /// Grows the buffer for `codes` further calls of put().
    void ensureSpace(std::size_t codes) {
        const auto used = static_cast<std::size_t>(m_next - m_out.data());
        m_out.resize(used + codes * kMaxWidth / 8 + 2);
        m_next = m_out.data() + used;
    }
    void put(std::uint32_t code, unsigned width) {
        m_bits |= std::uint64_t{code} << m_count;
        m_count += width;
        // Always write two bytes, because branching on the number of complete bytes is
        // unpredictable.
        m_next[0] = static_cast<std::uint8_t>(m_bits);
        m_next[1] = static_cast<std::uint8_t>(m_bits >> 8);
        m_next += m_count / 8;
        m_bits >>= m_count & ~7u;
        m_count &= 7u;
    }
    void finish() {
        if (m_count > 0) {
            *m_next++ = static_cast<std::uint8_t>(m_bits);
        }
        m_out.resize(static_cast<std::size_t>(m_next - m_out.data()));
    }

private:
    base::Bytes& m_out;
    std::uint8_t* m_next;
    std::uint64_t m_bits = 0;
    unsigned m_count = 0;
};

class BitReader {
public:
    explicit BitReader(base::BytesView input) : m_input(input) {}

    bool get(unsigned width, std::uint32_t& code) {
        const std::size_t first = m_position / 8;
        const std::uint8_t* at = m_input.data() + first;
        std::uint32_t word = 0;
        if (first + 4 <= m_input.size()) {
            word = at[0] | at[1] << 8 | at[2] << 16 | std::uint32_t{at[3]} << 24;
        } else if (m_position + width <= 8 * m_input.size()) {
            for (std::size_t i = 0; first + i < m_input.size(); ++i) {
                word |= std::uint32_t{at[i]} << 8 * i;
            }
        } else {
            return false;
        }
        code = word >> m_position % 8 & ((1u << width) - 1);
        m_position += width;
        return true;
    }

private:
    base::BytesView m_input;
    /// Read position in bits.
    std::size_t m_position = 0;
};

/// Table in which entry i holds the byte value i. It is padded so that a fixed-size copy stays in
/// bounds.
constexpr auto kLiterals = [] {
    std::array<std::uint8_t, kClear + kCopyChunk> bytes{};
    for (std::size_t i = 0; i < kClear; ++i) {
        bytes[i] = static_cast<std::uint8_t>(i);
    }
    return bytes;
}();

}  // namespace

/// String table of the encoder. Each string is an earlier string, its prefix, plus one byte. LZW
/// writes the code of the prefix whenever it adds a string, so the table also lists the output.
struct LzwEncoder::Table {
    /// A collision costs a mispredicted branch, so at most one slot in eight is used.
    static constexpr std::size_t kSlotsPerString = 8;
    static constexpr std::uint32_t kHashFactor = 0x9e3779b1;

    /// Open-addressing hash table of codes, with 0 for a free slot. A short input clears and uses
    /// only the first slots.
    std::array<std::uint16_t, kCodes * kSlotsPerString> slots;
    /// For each code, the code of the prefix in the upper bits and the last byte in the lower 8.
    std::array<std::uint32_t, kCodes> keys;

    /// Replaces the table with the strings at the start of `input`, and removes them from `input`.
    /// Returns the first unused code, which is kCodes if the table is full.
    std::uint32_t build(base::BytesView& input) {
        if (input.empty()) {
            return kFirstFreeCode;
        }
        const std::size_t size =
            std::bit_ceil(std::min(slots.size(), input.size() * kSlotsPerString));
        const int shift = 32 - std::countr_zero(size);
        std::fill_n(slots.begin(), size, 0);

        // The hash and the code limit bound both indices. Checking them again, as std::array does,
        // makes sending a message of 100 kB about 20% slower.
        std::uint16_t* const slotAt = slots.data();
        std::uint32_t* const keyAt = keys.data();
        std::uint32_t freeCode = kFirstFreeCode;
        std::uint32_t prefix = input[0];
        // The hash depends on the bytes of the string and not on the code of its prefix, so the CPU
        // can start a lookup before the previous one has finished.
        std::uint32_t hash = (prefix + 1) << 8;
        for (std::size_t i = 1; i < input.size(); ++i) {
            const std::uint8_t next = input[i];
            const std::uint32_t key = prefix << 8 | next;
            hash = (hash + next) * kHashFactor;
            std::size_t slot = hash >> shift;
            while (slotAt[slot] != 0 && keyAt[slotAt[slot]] != key) [[unlikely]] {
                // The stride depends on the key, so strings with equal hashes form no long chain.
                slot = (slot + (key * kHashFactor >> shift | 1)) & (size - 1);
            }
            if (slotAt[slot] != 0) {
                prefix = slotAt[slot];
                continue;
            }
            slotAt[slot] = static_cast<std::uint16_t>(freeCode);
            keyAt[freeCode++] = key;
            if (freeCode == kCodes) {
                input = input.subspan(i);
                return freeCode;
            }
            prefix = next;
            hash = (prefix + 1) << 8;
        }
        input = {};
        keys[freeCode] = prefix << 8;
        return freeCode + 1;
    }
};

// The table is not initialized, so a node that sends only packets never touches most of its pages.
LzwEncoder::LzwEncoder() : m_table(new Table) {}
LzwEncoder::~LzwEncoder() = default;

void LzwEncoder::encode(base::BytesView input, base::Bytes& out) {
    BitWriter bits(out);
    unsigned width = kFirstWidth;
    std::uint32_t freeCode = 0;
    do {
        freeCode = m_table->build(input);
        // The two additional codes are the clear code and the end code.
        bits.ensureSpace(freeCode - kFirstFreeCode + 2);
        bits.put(kClear, width);
        width = kFirstWidth;
        for (std::uint32_t code = kFirstFreeCode; code < freeCode; ++code) {
            bits.put(m_table->keys[code] >> 8, width);
            if (code == 1u << width) {
                ++width;
            }
        }
    } while (freeCode == kCodes);
    bits.put(kEnd, width);
    bits.finish();
}

/// String table of the decoder. Each new string is the previous string plus the next byte, so it
/// already occurs in the output. An entry therefore needs only an offset and a length instead of a
/// prefix chain.
struct LzwDecoder::Table {
    struct Entry {
        std::uint32_t start = 0;
        std::uint32_t length = 0;
    };
    /// Entries for literals are offsets into kLiterals.
    std::array<Entry, kCodes> entries;

    Table() {
        for (std::uint32_t code = 0; code < kClear; ++code) {
            entries[code] = {code, 1};
        }
    }
};

struct LzwDecoder::Run {
    Table& table;
    base::Bytes& out;
    /// Offset in `out` at which the output of this decoding run starts. All other offsets and sizes
    /// are relative to this offset.
    std::size_t begin;
    std::uint8_t* first;
    std::size_t limit;
    std::size_t available;
    std::size_t size = 0;
    std::uint32_t high = kEnd;
    unsigned width = kFirstWidth;
    Table::Entry previous{};

    void clear() {
        high = kEnd;
        width = kFirstWidth;
        previous = {};
    }

    /// Grows the output by at least `more` bytes, which must fit within the limit.
    void ensureSpace(std::size_t more) {
        const std::size_t newSize = std::min(limit, size + more + std::min(size, kGrowthStep));
        if (begin + newSize > out.capacity()) {
            // Reserve explicitly, because the vector would otherwise double its capacity.
            out.reserve(begin + std::min(limit, newSize + newSize / 2));
        }
        out.resize(begin + newSize);
        first = out.data() + begin;
        available = newSize;
    }

    /// Copies literals and table strings through one code path to avoid an unpredictable branch.
    void copyEntry(Table::Entry entry, bool literal) {
        const std::array<const std::uint8_t*, 2> sources{first, kLiterals.data()};
        const std::uint8_t* from = sources[literal] + entry.start;
        std::uint8_t* to = first + size;
        if (entry.length <= kCopyChunk && size + kCopyChunk <= available) {
            std::array<std::uint8_t, kCopyChunk> chunk;
            std::memcpy(chunk.data(), from, kCopyChunk);
            std::memcpy(to, chunk.data(), kCopyChunk);
        } else {
            std::memmove(to, from, entry.length);
        }
        // A code may refer to the entry that is just being defined (LZW's KwKwK case). The string's
        // last byte then equals its first byte, which was only just written, so copy the last byte
        // again.
        to[entry.length - 1] = from[entry.length - 1];
    }

    LzwResult decodeDataCode(std::uint32_t code) {
        // All codes up to `high` are defined. Directly after a clear code, only the literals are
        // defined.
        if (code > high) {
            return LzwResult::Corrupt;
        }
        if (previous.length != 0) {
            table.entries[high] = {previous.start, previous.length + 1};
        }
        const Table::Entry entry = table.entries[code];
        if (size + entry.length > available) {
            if (size + entry.length > limit) {
                return LzwResult::TooLarge;
            }
            ensureSpace(entry.length);
        }
        copyEntry(entry, code < kClear);
        previous = {static_cast<std::uint32_t>(size), entry.length};
        size += entry.length;
        grow();
        return LzwResult::Ok;
    }

    void grow() {
        ++high;
        if (high < 1u << width) {
            return;
        }
        if (width < kMaxWidth) {
            ++width;
            return;
        }
        // The table is full, so add no entries until the next clear code.
        --high;
        previous = {};
    }

    LzwResult process(base::BytesView input) {
        BitReader bits(input);
        std::uint32_t code = 0;
        while (bits.get(width, code)) {
            if (code == kEnd) {
                return LzwResult::Ok;
            }
            if (code == kClear) {
                clear();
                continue;
            }
            const LzwResult result = decodeDataCode(code);
            if (result != LzwResult::Ok) {
                return result;
            }
        }
        return LzwResult::Corrupt;
    }
};

LzwDecoder::LzwDecoder() : m_table(std::make_unique<Table>()) {}
LzwDecoder::~LzwDecoder() = default;

LzwResult LzwDecoder::decode(base::BytesView input, std::size_t maxOutput, base::Bytes& out,
                             std::size_t& written) {
    const std::size_t begin = out.size();
    const LzwResult result = decodePartial(input, maxOutput, out);
    written = out.size() - begin;
    if (result != LzwResult::Ok) {
        out.resize(begin);
    }
    return result;
}

LzwResult LzwDecoder::decodePartial(base::BytesView input, std::size_t maxOutput,
                                    base::Bytes& out) {
    const std::size_t begin = out.size();
    const std::size_t available = std::min({maxOutput, input.size() * 4, kGrowthStep});
    out.reserve(begin + std::min(maxOutput, input.size() * kTypicalRatio));
    out.resize(begin + available);
    Run run{*m_table, out, begin, out.data() + begin, maxOutput, available};
    const LzwResult result = run.process(input);
    out.resize(begin + run.size);
    return result;
}

namespace {

LzwDecoder& threadLocalDecoder() {
    thread_local LzwDecoder decoder;
    return decoder;
}

}  // namespace

void lzwCompress(base::BytesView input, base::Bytes& out) {
    thread_local LzwEncoder encoder;
    encoder.encode(input, out);
}

LzwResult lzwDecompress(base::BytesView input, std::size_t maxOutput, base::Bytes& out) {
    std::size_t written = 0;
    return lzwDecompress(input, maxOutput, out, written);
}

LzwResult lzwDecompress(base::BytesView input, std::size_t maxOutput, base::Bytes& out,
                        std::size_t& written) {
    return threadLocalDecoder().decode(input, maxOutput, out, written);
}

LzwResult lzwDecompressPartial(base::BytesView input, std::size_t maxOutput, base::Bytes& out) {
    return threadLocalDecoder().decodePartial(input, maxOutput, out);
}

}  // namespace swimscope::wire
