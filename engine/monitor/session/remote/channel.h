#pragma once

#include <functional>
#include <memory>
#include <string>

#include "engine/common/net/loop.h"
#include "engine/common/platform/descriptor.h"
#include "engine/monitor/session/remote/message.h"

namespace swimscope::session::remote {

/// Exchanges messages over a pair of pipes or a socket. It handles the greeting, the heartbeats and
/// the timeout. Use only on the loop's thread, which must ignore or block SIGPIPE. A handler may
/// destroy the channel, and no handler runs after that.
class Channel {
public:
    struct Handlers {
        std::function<void(Message)> onMessage;
        /// Called once, when the connection has ended. The reason is empty at the end of the input.
        std::function<void(base::Phrase reason)> onClosed;
        /// If set, the channel is the client side. Called after a greeting with a matching
        /// version; see checkStreamVersion().
        std::function<void()> onGreeting{};
        /// Receives each line that a client reads before the greeting.
        std::function<void(const std::string&)> onLine{};
    };

    /// Makes the descriptors non-blocking. A server sends its greeting at once.
    Channel(net::Loop& loop, platform::Descriptor input, platform::Descriptor output,
            Handlers handlers, std::size_t maxMessageBytes = kMaxMessageBytes);
    ~Channel();

    /// Connects to a service as a client. The service may have another release. Fails if the socket
    /// does not accept the connection.
    static base::Result<std::unique_ptr<Channel>> connect(net::Loop& loop, const std::string& path,
                                                          Handlers handlers);

    void send(const Message& message) { write(encodeMessage(message)); }
    /// Queues raw bytes. Closes the channel if more than kMaxPendingOutputBytes are waiting.
    void write(std::string bytes);
    /// Returns the size of the write() calls that have not completed.
    std::size_t queuedBytes() const;
    /// Closes the output once the queued bytes are written. Input is still delivered.
    void closeOutput();

private:
    struct Impl;
    std::shared_ptr<Impl> m_impl;
};

}  // namespace swimscope::session::remote
