#pragma once

#include <cstddef>
#include <optional>
#include <string>

#include "engine/common/base/bytes.h"
#include "engine/node/wire/message.h"
#include "engine/node/wire/message_codec.h"

namespace swimscope::wire {

/// Reads the nodes of a possibly truncated push/pull body one at a time (see
/// StreamDecoder::partialPushPull()). Does not trust the declared counts, so its cost depends only
/// on the input size.
class PushPullReader {
public:
    /// `body` must outlive the reader and all values read from it.
    explicit PushPullReader(base::BytesView body);

    /// Returns false if the header is incomplete, in which case nothing else can be read.
    bool hasHeader() const { return m_header.has_value(); }
    /// Returns the header as received, without validation.
    const PushPullHeader& header() const { return *m_header; }

    /// Returns the next complete node, whose views are valid until the next call. Returns nullopt
    /// at the end, or if the input is truncated or corrupt.
    std::optional<PushNodeState> next();
    /// Returns the number of nodes that the header declares but that have not been read.
    std::size_t unreadNodeCount() const { return m_unreadNodeCount; }
    /// Returns the available part of the user state. Empty until all nodes have been read.
    base::BytesView userState() const;
    bool isUserStateComplete() const;

private:
    bool hasReadAllNodes() const { return m_header && m_unreadNodeCount == 0 && !m_corrupt; }

    base::BytesView m_rest;
    Scratch m_scratch;
    std::optional<PushPullHeader> m_header;
    std::size_t m_unreadNodeCount = 0;
    bool m_corrupt = false;
};

}  // namespace swimscope::wire
