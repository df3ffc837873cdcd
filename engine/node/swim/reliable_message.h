#pragma once

#include <cstddef>
#include <memory>

#include "engine/common/base/bytes.h"

namespace swimscope::swim {

/// A user message for TCP. Copies share the bytes, and may be used on different threads.
class ReliableMessage {
public:
    /// Creates a message that each connection compresses when it is established.
    ReliableMessage(const base::Bytes& payload = {});
    /// Compresses `payload` at once, on the calling thread. Use this for a message that is large or
    /// has several recipients, because a node sends no acks while it compresses. The message stays
    /// uncompressed if that is shorter.
    static ReliableMessage compress(base::BytesView payload);

    /// Returns the size of the payload in bytes, before compression.
    std::size_t size() const { return m_size; }
    /// Returns a value that only the copies of this message share.
    const void* identity() const { return m_encoded.get(); }
    /// Returns the input of wire::sealStream(). `isCompressionEnabled` has no effect on the result
    /// of compress().
    base::Bytes encode(bool isCompressionEnabled) const;

private:
    std::shared_ptr<const base::Bytes> m_encoded;
    std::size_t m_size = 0;
    /// True if compress() has created the message.
    bool m_isFinal = false;
};

}  // namespace swimscope::swim
