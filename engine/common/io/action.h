#pragma once

#include <cstddef>
#include <memory>
#include <string>
#include <variant>

#include "engine/common/base/address.h"
#include "engine/common/base/bytes.h"
#include "engine/common/base/time.h"
#include "engine/common/io/exchange_id.h"

/// Actions that a StateMachine requests from its driver, such as sending a UDP packet or opening a
/// stream. The driver performs them in order.
namespace swimscope::io {

struct SendDatagram {
    base::Endpoint to;
    base::Bytes bytes;
};

/// Opens a TCP connection to `to`. The driver responds with streamOpened(), or with streamFailed()
/// within `timeout`. `node` is the expected node name, if known, for transports that route by name.
struct OpenStream {
    ExchangeId id;
    base::Endpoint to;
    base::Duration timeout{};
    std::string node = {};
};

/// An object that is sent on a stream in place of encoded bytes. Used only between two state
/// machines in the same process.
struct Payload {
    virtual ~Payload() = default;
    /// Returns the encoded size in bytes.
    virtual std::size_t size() const = 0;
};
using PayloadRef = std::shared_ptr<const Payload>;

/// Writes bytes to a stream. A driver that connects state machines in the same process may accept a
/// Payload object instead of bytes. Data sent before streamOpened() is buffered until the stream is
/// open.
struct SendOnStream {
    ExchangeId id;
    base::Bytes bytes;
    PayloadRef payload = nullptr;
};

/// Closes a stream after flushing pending data. No further input is delivered for `id`.
struct CloseStream {
    ExchangeId id;
};

/// Resolves a host name to all its addresses. The driver responds with resolved().
struct Resolve {
    ResolveId id;
    std::string host;
    std::uint16_t port = 0;
};

using Action = std::variant<SendDatagram, OpenStream, SendOnStream, CloseStream, Resolve>;

}  // namespace swimscope::io
