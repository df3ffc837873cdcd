#pragma once

#include <cstdint>
#include <memory>

#include "engine/common/base/bytes.h"

namespace swimscope::wire {

enum class LzwResult {
    Ok,
    Corrupt,   ///< Invalid code or missing end code.
    TooLarge,  ///< The output would exceed the given maximum.
};

/// Encoder for Go's LZW variant: LSB first, 8-bit literals, 9- to 12-bit codes and a leading clear
/// code (protocol.md 3.1). Reuses its string table between calls.
class LzwEncoder {
public:
    LzwEncoder();
    ~LzwEncoder();

    /// Compresses `input` and appends the result to `out`.
    void encode(base::BytesView input, base::Bytes& out);

private:
    struct Table;
    std::unique_ptr<Table> m_table;
};

/// Decoder for the output of LzwEncoder and of all Go releases, with or without the leading clear
/// code.
class LzwDecoder {
public:
    LzwDecoder();
    ~LzwDecoder();

    /// Appends at most `maxOutput` decompressed bytes to `out`. On failure, `out` is restored, but
    /// `written` still reports the bytes produced so that the caller can account for the work.
    LzwResult decode(base::BytesView input, std::size_t maxOutput, base::Bytes& out,
                     std::size_t& written);
    /// Like decode(), but keeps the output produced before a failure.
    LzwResult decodePartial(base::BytesView input, std::size_t maxOutput, base::Bytes& out);

private:
    struct Run;
    struct Table;
    std::unique_ptr<Table> m_table;
};

/// Convenience functions that use a thread-local encoder and decoder, so that all nodes of a
/// simulation share their tables.
void lzwCompress(base::BytesView input, base::Bytes& out);
LzwResult lzwDecompress(base::BytesView input, std::size_t maxOutput, base::Bytes& out);
LzwResult lzwDecompress(base::BytesView input, std::size_t maxOutput, base::Bytes& out,
                        std::size_t& written);
LzwResult lzwDecompressPartial(base::BytesView input, std::size_t maxOutput, base::Bytes& out);

}  // namespace swimscope::wire
