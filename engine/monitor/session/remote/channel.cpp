#include "engine/monitor/session/remote/channel.h"

#include <array>
#include <cerrno>
#include <deque>
#include <utility>

#include <asio/io_context.hpp>
#include <asio/posix/stream_descriptor.hpp>
#include <asio/write.hpp>

#include "engine/common/base/format.h"
#include "engine/common/net/timer_set.h"
#include "engine/common/platform/terminal.h"
#include "engine/common/platform/unix_socket.h"

namespace swimscope::session::remote {

struct Channel::Impl : std::enable_shared_from_this<Impl> {
    Impl(net::Loop& loop, Handlers callbacks, std::size_t maxMessageBytes)
        : handlers(std::move(callbacks)),
          input(loop.context()),
          output(loop.context()),
          timers(loop),
          parser(maxMessageBytes) {}

    const Handlers handlers;
    asio::posix::stream_descriptor input;
    asio::posix::stream_descriptor output;
    net::TimerSet timers;
    StreamParser parser;
    std::array<char, 65536> buffer{};
    std::deque<std::string> queue;
    std::size_t queuedBytes = 0;
    /// Counted in heartbeat intervals, so that a suspend or a busy thread causes no timeout.
    base::Duration silence{};
    bool requiresSameRelease = true;
    bool hasGreeting = false;
    bool isOutputClosing = false;
    bool isClosed = false;

    void read();
    /// Dispatches one line or message. Returns false if none is complete.
    base::Result<bool> dispatch();
    void write(std::string bytes);
    void writeNext();
    void sendHeartbeats();
    /// Closes the channel from a later turn of the loop, so that no caller is interrupted.
    void closeSoon(const base::Phrase& reason);
    void close(base::Phrase reason);
    void closeDescriptors();
};

void Channel::Impl::read() {
    input.async_read_some(asio::buffer(buffer), [this, self = shared_from_this()](
                                                    asio::error_code error, std::size_t count) {
        if (error || isClosed) {
            close({});
            return;
        }
        silence = {};
        parser.feed({buffer.data(), count});
        base::Result<bool> dispatched = true;
        while (dispatched && *dispatched && !isClosed) {
            dispatched = dispatch();
        }
        if (dispatched) {
            read();
        } else {
            close(dispatched.error().phrase());
        }
    });
}

base::Result<bool> Channel::Impl::dispatch() {
    if (hasGreeting) {
        auto message = parser.takeMessage();
        if (!message) {
            return message.error();
        }
        if (*message && !std::holds_alternative<Heartbeat>(**message)) {
            handlers.onMessage(std::move(**message));
        }
        return message->has_value();
    }
    const auto line = parser.takeLine();
    if (!line || !*line) {
        return line ? base::Result<bool>(false) : line.error();
    }
    // A login script can print text without a final newline.
    const std::string& text = **line;
    const std::size_t start = text.find(kGreetingPrefix);
    if (start == std::string::npos) {
        if (handlers.onLine) {
            handlers.onLine(text);
        }
        return true;
    }
    const std::string version = text.substr(start + kGreetingPrefix.size());
    if (const base::Status status = checkStreamVersion(version, requiresSameRelease); !status) {
        return status.error();
    }
    hasGreeting = true;
    sendHeartbeats();
    handlers.onGreeting();
    return true;
}

void Channel::Impl::write(std::string bytes) {
    if (isClosed || isOutputClosing) {
        return;
    }
    if (queuedBytes + bytes.size() > kMaxPendingOutputBytes) {
        isOutputClosing = true;
        closeSoon(base::phrase("The connection is too slow"));
        return;
    }
    queuedBytes += bytes.size();
    queue.push_back(std::move(bytes));
    if (queue.size() == 1) {
        writeNext();
    }
}

void Channel::Impl::writeNext() {
    if (queue.empty()) {
        if (isOutputClosing) {
            asio::error_code ignored;
            output.close(ignored);
        }
        return;
    }
    asio::async_write(output, asio::buffer(queue.front()),
                      [this, self = shared_from_this()](asio::error_code error, std::size_t) {
                          // After a write error, the input can still contain the explanation.
                          if (error) {
                              isOutputClosing = true;
                          }
                          queuedBytes -= queue.front().size();
                          queue.pop_front();
                          writeNext();
                      });
}

void Channel::Impl::sendHeartbeats() {
    timers.after(kHeartbeatInterval, [this] {
        const base::Duration timeout = handlers.onGreeting ? kClientTimeout : kServerTimeout;
        silence += kHeartbeatInterval;
        if (silence > timeout) {
            close(base::phrase("No data has arrived for {0}", base::formatDuration(timeout)));
            return;
        }
        if (queue.empty()) {
            write(encodeMessage(Heartbeat{}));
        }
        sendHeartbeats();
    });
}

void Channel::Impl::closeSoon(const base::Phrase& reason) {
    timers.after({}, [this, reason] { close(reason); });
}

void Channel::Impl::close(base::Phrase reason) {
    if (!isClosed) {
        const std::shared_ptr<Impl> self = shared_from_this();
        closeDescriptors();
        handlers.onClosed(std::move(reason));
    }
}

void Channel::Impl::closeDescriptors() {
    isClosed = true;
    timers.cancel();
    asio::error_code ignored;
    input.close(ignored);
    output.close(ignored);
}

Channel::Channel(net::Loop& loop, platform::Descriptor input, platform::Descriptor output,
                 Handlers handlers, std::size_t maxMessageBytes)
    : m_impl(std::make_shared<Impl>(loop, std::move(handlers), maxMessageBytes)) {
    for (auto [stream, descriptor] :
         {std::pair(&m_impl->input, &input), std::pair(&m_impl->output, &output)}) {
        asio::error_code error;
        stream->assign(descriptor->get(), error);
        if (error) {
            m_impl->closeSoon(base::verbatim(error.message()));
        } else {
            descriptor->release();
        }
    }
    if (!m_impl->handlers.onGreeting) {
        m_impl->hasGreeting = true;
        m_impl->write(std::string(kGreetingPrefix) + streamVersion() + "\n");
        m_impl->sendHeartbeats();
    }
    m_impl->read();
}

Channel::~Channel() {
    m_impl->closeDescriptors();
}

base::Result<std::unique_ptr<Channel>> Channel::connect(net::Loop& loop, const std::string& path,
                                                        Handlers handlers) {
    platform::Descriptor socket = platform::connectUnixSocket(path);
    if (!socket) {
        const int error = errno;
        const std::string reason = std::generic_category().message(error);
        return base::Error{
            error == EACCES
                ? base::phrase("{0}: {1}. Check that the user is in the socket's group.", path,
                               reason)
                : base::phrase("{0}: {1}. Check that swimscope-node serve is running and has this "
                               "path as its socket setting.",
                               path, reason)};
    }
    platform::Descriptor output = platform::duplicate(socket.get());
    auto channel =
        std::make_unique<Channel>(loop, std::move(socket), std::move(output), std::move(handlers));
    // A service keeps running while its package is upgraded.
    channel->m_impl->requiresSameRelease = false;
    return channel;
}

void Channel::write(std::string bytes) {
    m_impl->write(std::move(bytes));
}

std::size_t Channel::queuedBytes() const {
    return m_impl->queuedBytes;
}

void Channel::closeOutput() {
    if (m_impl->isOutputClosing) {
        return;
    }
    m_impl->isOutputClosing = true;
    if (m_impl->queue.empty()) {
        m_impl->writeNext();
    }
}

}  // namespace swimscope::session::remote
