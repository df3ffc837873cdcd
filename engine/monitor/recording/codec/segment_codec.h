#pragma once

#include <memory>
#include <optional>

#include "engine/common/base/bytes.h"
#include "engine/common/base/result.h"
#include "engine/monitor/recording/entry.h"

namespace swimscope::recording {

/// Encodes the entries of one segment as length-delimited protobuf messages. Later entries refer to
/// the names, identities and member lists of earlier ones, and each events::StatusEvaluated is
/// stored as the difference from the previous one. Not thread-safe.
///
/// An allow-list decides what is written. Known gossip keys are masked. Session events that
/// repeat an input are omitted.
class SegmentEncoder {
public:
    /// A stream also contains the events that a replay does without or takes from the inputs, so
    /// that a remote session emits the same events as a local one.
    enum class Purpose : std::uint8_t { Recording, Stream };

    /// If `includePayloads` is false, messages and user events keep only their size.
    explicit SegmentEncoder(bool includePayloads, Purpose purpose = Purpose::Recording);
    ~SegmentEncoder();

    /// Appends the encoding of `entry` to `out`, or nothing if the entry is not on the allow-list.
    /// Appends nothing and returns false if the entry exceeds a limit of the format.
    bool encode(const Entry& entry, base::Bytes& out);
    /// Returns an estimate of SegmentDecoder::expansion() for all entries so far.
    std::uint64_t expansion() const;

private:
    struct Impl;
    std::unique_ptr<Impl> m_impl;
};

/// Decodes the output of one SegmentEncoder, for a replay or a remote session. It restores each
/// status from its delta and decides nothing itself. The input is untrusted. Not thread-safe.
class SegmentDecoder {
public:
    /// All decoded monotonic times are shifted so that the encoder's zero becomes `origin`. Wall
    /// times are meaningful only with the default origin.
    explicit SegmentDecoder(base::Instant origin = {});
    ~SegmentDecoder();

    /// Restarts the count toward the limit on the decoded size of a segment, for an endless stream.
    void resetExpansionLimit();
    /// Returns that count: the number of bytes that the entries have allocated so far.
    std::uint64_t expansion() const;
    /// Returns the size of the decoded member views that are still in use, here or by the caller.
    std::size_t retainedBytes() const;
    /// Decodes the next entry and removes its bytes from the front of `bytes`. Skips entries of
    /// unknown types. Returns nullopt once `bytes` is empty, and an error for malformed input.
    base::Result<std::optional<Entry>> decode(base::BytesView& bytes);

private:
    struct Impl;
    std::unique_ptr<Impl> m_impl;
};

}  // namespace swimscope::recording
