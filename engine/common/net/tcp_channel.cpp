#include "engine/common/net/tcp_channel.h"

#include <algorithm>
#include <array>
#include <map>
#include <optional>
#include <span>
#include <utility>

#include <asio/steady_timer.hpp>

#include "engine/common/net/asio_address.h"
#include "engine/common/net/limits.h"
#include "engine/common/net/open_socket.h"
#include "engine/common/net/tcp_stream.h"
#include "engine/common/platform/descriptor.h"

namespace swimscope::net {

using asio::ip::tcp;
using io::ExchangeId;
using io::Failure;

/// Listeners and streams. Pending Asio handlers keep this state alive after the channel is
/// destroyed.
struct TcpChannel::State final : TcpStream::Owner, std::enable_shared_from_this<State> {
    struct Listener {
        tcp::acceptor acceptor;
        asio::steady_timer backoffTimer;
        base::Duration backoff = kAcceptBackoffMin;
        bool accepting = false;
    };

    State(Loop& eventLoop, std::vector<tcp::acceptor> acceptors, TcpChannel::Owner& channelOwner)
        : loop(eventLoop), owner(&channelOwner) {
        for (tcp::acceptor& acceptor : acceptors) {
            asio::error_code ignored;
            acceptor.non_blocking(true, ignored);
            listeners.push_back({std::move(acceptor), asio::steady_timer(loop.context())});
        }
    }

    void streamOpened(TcpStream& stream) override { owner->onStreamOpened(stream.id()); }
    void streamData(TcpStream& stream, base::BytesView bytes) override;
    void streamPaused(TcpStream& stream) override { owner->onStreamPaused(stream.id()); }
    void streamEnded(TcpStream& stream) override { owner->onStreamEnded(stream.id()); }
    void streamFailed(TcpStream& stream, const io::NetworkError& error) override {
        owner->onStreamFailed(stream.id(), error);
    }
    void streamClosed(TcpStream& stream) override;
    bool admitRead(TcpStream& stream) override;
    std::span<std::uint8_t> readBuffer() override { return buffer; }

    void acceptAll() {
        for (std::size_t i = 0; i < listeners.size(); ++i) {
            accept(i);
        }
    }
    void accept(std::size_t listener);
    void retryAccept(std::size_t listener);
    bool canAccept() const;
    void releaseBudget(ExchangeId id);
    void addAccepted(tcp::socket socket);
    std::shared_ptr<TcpStream> find(ExchangeId id) const;

    Loop& loop;
    /// Never resized, because pending handlers refer to listeners by index.
    std::vector<Listener> listeners;
    bool admitsConnections = true;
    /// Null after the channel is destroyed, at which point all streams are closed.
    TcpChannel::Owner* owner;
    std::map<ExchangeId, std::shared_ptr<TcpStream>> streams;
    std::uint64_t lastAccepted = 0;
    std::size_t acceptedOpen = 0;
    /// Bytes delivered by each inbound stream that the owner has not closed, and their sum.
    std::map<ExchangeId, std::size_t> bytesByStream;
    std::size_t inboundBytes = 0;
    /// The only inbound stream that is read beyond kInboundReadBudget and its allowance.
    std::optional<ExchangeId> priorityStream;
    /// Read buffer shared by all streams. Data is delivered before the next read.
    std::array<std::uint8_t, kReceiveBuffer> buffer;
};

namespace {

bool isInboundId(ExchangeId id) {
    return id.value % 2 == 0;
}

}  // namespace

void TcpChannel::State::accept(std::size_t listener) {
    tcp::acceptor& acceptor = listeners[listener].acceptor;
    if (!acceptor.is_open()) {
        return;
    }
    if (!admitsConnections && !platform::waitReadable({acceptor.native_handle()}, {})) {
        asio::error_code ignored;
        acceptor.close(ignored);
        return;
    }
    if (listeners[listener].accepting) {
        return;
    }
    listeners[listener].accepting = true;
    acceptor.async_wait(tcp::acceptor::wait_read,
                        [self = shared_from_this(), listener](asio::error_code error) {
                            Listener& ready = self->listeners[listener];
                            ready.accepting = false;
                            if (!self->owner) {
                                return;
                            }
                            if (error || !self->canAccept()) {
                                self->retryAccept(listener);
                                return;
                            }
                            tcp::socket socket(self->loop.context());
                            error = acceptSocket(ready.acceptor, socket);
                            if (error && error != asio::error::would_block) {
                                self->retryAccept(listener);
                                return;
                            }
                            ready.backoff = kAcceptBackoffMin;
                            if (!error) {
                                self->addAccepted(std::move(socket));
                            }
                            self->accept(listener);
                        });
}

bool TcpChannel::State::canAccept() const {
    return acceptedOpen < kMaxInboundConnections && owner->canAccept();
}

bool TcpChannel::State::admitRead(TcpStream& stream) {
    if (!isInboundId(stream.id()) || inboundBytes < kInboundReadBudget) {
        return true;
    }
    if (bytesByStream[stream.id()] < kInboundReadAllowance) {
        return true;
    }
    if (!priorityStream) {
        priorityStream = stream.id();
    }
    return priorityStream == stream.id();
}

void TcpChannel::State::streamData(TcpStream& stream, base::BytesView bytes) {
    if (isInboundId(stream.id())) {
        bytesByStream[stream.id()] += bytes.size();
        inboundBytes += bytes.size();
    }
    owner->onStreamData(stream.id(), bytes);
}

void TcpChannel::State::releaseBudget(ExchangeId id) {
    if (const auto entry = bytesByStream.extract(id)) {
        inboundBytes -= entry.mapped();
    }
    if (!priorityStream) {
        return;
    }
    if (inboundBytes < kInboundReadBudget) {
        priorityStream.reset();
        for (const auto& entry : streams) {
            entry.second->resumeReading();
        }
    } else if (priorityStream == id) {
        priorityStream.reset();
        const auto oldest = std::ranges::find_if(
            streams, [](const auto& entry) { return entry.second->isPaused(); });
        if (oldest != streams.end()) {
            priorityStream = oldest->first;
            oldest->second->resumeReading();
        }
    }
}

void TcpChannel::State::retryAccept(std::size_t listener) {
    Listener& failed = listeners[listener];
    failed.backoffTimer.expires_after(failed.backoff);
    failed.backoff = std::min(failed.backoff * 2, kAcceptBackoffMax);
    failed.backoffTimer.async_wait(
        [self = shared_from_this(), listener](const asio::error_code& error) {
            if (!error) {
                self->accept(listener);
            }
        });
}

void TcpChannel::State::addAccepted(tcp::socket socket) {
    asio::error_code error;
    const tcp::endpoint from = socket.remote_endpoint(error);
    if (error) {
        return;
    }
    lastAccepted += 2;
    const ExchangeId id{lastAccepted};
    const auto stream = std::make_shared<TcpStream>(*this, id, std::move(socket));
    stream->adopt();
    streams.emplace(id, stream);
    ++acceptedOpen;
    owner->onStreamAccepted(id, fromAsio(from));
    if (!stream->isClosed()) {
        stream->startReading();
    }
}

void TcpChannel::State::streamClosed(TcpStream& stream) {
    const bool wasAccepted = isInboundId(stream.id());
    if (streams.erase(stream.id()) > 0 && wasAccepted) {
        --acceptedOpen;
        releaseBudget(stream.id());
        acceptAll();
    }
}

std::shared_ptr<TcpStream> TcpChannel::State::find(ExchangeId id) const {
    const auto found = streams.find(id);
    return found == streams.end() ? nullptr : found->second;
}

TcpChannel::TcpChannel(Loop& loop, std::vector<tcp::acceptor> acceptors, Owner& owner)
    : m_state(std::make_shared<State>(loop, std::move(acceptors), owner)) {}

TcpChannel::~TcpChannel() {
    m_state->owner = nullptr;
    asio::error_code ignored;
    for (State::Listener& listener : m_state->listeners) {
        listener.acceptor.close(ignored);
        listener.backoffTimer.cancel();
    }
    while (!m_state->streams.empty()) {
        const std::shared_ptr<TcpStream> stream = m_state->streams.begin()->second;
        stream->closeNow();
    }
}

void TcpChannel::start() {
    m_state->acceptAll();
}

void TcpChannel::stopListening() {
    m_state->admitsConnections = false;
    for (State::Listener& listener : m_state->listeners) {
        // The kernel keeps the queued connections, and adds none while the queue exceeds this size.
        asio::error_code ignored;
        listener.acceptor.listen(/*backlog=*/0, ignored);
    }
    m_state->acceptAll();
}

bool TcpChannel::isReceiving() const {
    const auto isOpen = [](const State::Listener& listener) { return listener.acceptor.is_open(); };
    const auto isReading = [](const auto& entry) {
        return isInboundId(entry.first) && !entry.second->isClosing();
    };
    return std::ranges::any_of(m_state->listeners, isOpen) ||
           std::ranges::any_of(m_state->streams, isReading);
}

void TcpChannel::open(ExchangeId id, const base::Endpoint& to, base::Duration timeout) {
    auto stream = std::make_shared<TcpStream>(*m_state, id, tcp::socket(m_state->loop.context()));
    if (!m_state->streams.emplace(id, stream).second) {
        return;
    }
    const auto address = toAsio(to.ip);
    if (!address) {
        stream->failLater(
            {Failure::Unreachable, base::phrase("invalid destination address {0}", to.toString())});
        return;
    }
    stream->dial({*address, to.port}, timeout);
}

void TcpChannel::send(ExchangeId id, base::Bytes bytes) {
    if (const auto stream = m_state->find(id)) {
        stream->append(std::move(bytes));
    }
}

void TcpChannel::close(ExchangeId id) {
    const auto stream = m_state->find(id);
    if (!stream) {
        return;
    }
    if (isInboundId(id) && stream->isAwaitingInput()) {
        stream->reset();
    } else {
        stream->close();
    }
    m_state->releaseBudget(id);
}

bool TcpChannel::hasOutboundStream(const base::Endpoint& from) const {
    return std::any_of(m_state->streams.begin(), m_state->streams.end(), [&](const auto& entry) {
        return !isInboundId(entry.first) && fromAsio(entry.second->localEndpoint()) == from;
    });
}

base::Endpoint TcpChannel::findLocalAddress(io::ExchangeId id) const {
    return fromAsio(m_state->streams.at(id)->localEndpoint());
}

bool TcpChannel::isIdle() const {
    return m_state->streams.empty();
}

}  // namespace swimscope::net
