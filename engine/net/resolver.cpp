#include "engine/net/resolver.h"

#include <algorithm>
#include <array>
#include <deque>
#include <map>
#include <sstream>
#include <utility>

#include <asio/ip/tcp.hpp>
#include <asio/read.hpp>
#include <asio/steady_timer.hpp>
#include <asio/write.hpp>

#include "engine/base/text_file.h"
#include "engine/net/asio_address.h"
#include "engine/net/dns_message.h"
#include "engine/net/limits.h"
#include "engine/net/open_socket.h"

namespace swimscope::net {

using asio::ip::tcp;

namespace {

constexpr std::uint16_t kDnsPort = 53;

void addUnique(std::vector<base::Endpoint>& list, const base::Endpoint& endpoint) {
    const bool known = std::find(list.begin(), list.end(), endpoint) != list.end();
    if (!known && list.size() < kMaxResolved) {
        list.push_back(endpoint);
    }
}

}  // namespace

std::optional<base::Endpoint> firstNameServer(const std::string& resolvConf) {
    std::istringstream lines(resolvConf);
    std::string line;
    while (std::getline(lines, line)) {
        std::istringstream fields(line);
        std::string keyword;
        std::string address;
        if (fields >> keyword >> address && keyword == "nameserver") {
            const auto ip = base::IpAddress::parse(address);
            if (ip) {
                return base::Endpoint{*ip, kDnsPort};
            }
        }
    }
    return std::nullopt;
}

/// Resolver state, used only on the loop's thread. Worker threads hold a weak pointer and request
/// IDs, so that loop objects are never destroyed on a worker.
struct Resolver::State : std::enable_shared_from_this<State> {
    State(Loop& eventLoop, ServerProvider serverProvider, Lookup systemFunction)
        : loop(eventLoop), server(std::move(serverProvider)), lookup(std::move(systemFunction)) {}

    void resolve(const std::string& host, std::uint16_t port, ResultCallback done);
    void querySystem(std::shared_ptr<Request> request);
    void startLookups();
    void handleLookup(std::uint64_t id, const LookupResult& answer);

    Loop& loop;
    ServerProvider server;
    Lookup lookup;
    std::deque<std::shared_ptr<Request>> waiting;
    std::map<std::uint64_t, std::shared_ptr<Request>> inFlight;
    std::uint64_t lastId = 0;
    bool destroyed = false;
};

/// One lookup in progress: the DNS query over TCP, followed by the system resolver if needed.
struct Resolver::Request : std::enable_shared_from_this<Request> {
    Request(std::shared_ptr<State> sharedState, std::string hostName, std::uint16_t defaultPort,
            ResultCallback callback)
        : state(std::move(sharedState)),
          host(std::move(hostName)),
          port(defaultPort),
          done(std::move(callback)),
          socket(state->loop.context()),
          timer(state->loop.context()) {}

    void queryDns(const base::Endpoint& server);
    void fallBackToSystemResolver();
    void resolveSrvTargets(const std::vector<SrvTarget>& targets);
    void complete(std::vector<base::Endpoint> addresses, base::LocalizedText reason) {
        // Unmap addresses so that a mapped IPv4 address does not count as a different one.
        for (base::Endpoint& address : addresses) {
            address.ip = address.ip.unmapped();
        }
        if (!state->destroyed) {
            done(std::move(addresses), std::move(reason));
        }
    }

    std::shared_ptr<State> state;
    std::string host;
    std::uint16_t port;
    ResultCallback done;
    tcp::socket socket;
    asio::steady_timer timer;
    base::Bytes query;
    base::Bytes reply;
    std::array<std::uint8_t, 2> length{};
    bool fellBack = false;

private:
    void sendQuery();
    void readLength();
    void readReply();
    void readAnswer();

    static constexpr std::uint16_t kQueryId = 1;
};

void Resolver::Request::queryDns(const base::Endpoint& server) {
    const auto message = encodeQuery(kQueryId, host);
    const auto address = toAsio(server.ip);
    if (!message || !address) {
        fallBackToSystemResolver();
        return;
    }
    const asio::ip::tcp::endpoint to(*address, server.port);
    if (openSocket(socket, to.protocol())) {
        fallBackToSystemResolver();
        return;
    }
    query = {static_cast<std::uint8_t>(message->size() >> 8),
             static_cast<std::uint8_t>(message->size())};
    query.insert(query.end(), message->begin(), message->end());
    timer.expires_after(kDnsTimeout);
    timer.async_wait([self = shared_from_this()](const asio::error_code& error) {
        if (!error) {
            self->fallBackToSystemResolver();
        }
    });
    socket.async_connect(to, [self = shared_from_this()](const asio::error_code& error) {
        error ? self->fallBackToSystemResolver() : self->sendQuery();
    });
}

void Resolver::Request::sendQuery() {
    asio::async_write(socket, asio::buffer(query),
                      [self = shared_from_this()](const asio::error_code& error, std::size_t) {
                          error ? self->fallBackToSystemResolver() : self->readLength();
                      });
}

void Resolver::Request::readLength() {
    asio::async_read(socket, asio::buffer(length),
                     [self = shared_from_this()](const asio::error_code& error, std::size_t) {
                         error ? self->fallBackToSystemResolver() : self->readReply();
                     });
}

void Resolver::Request::readReply() {
    reply.resize(static_cast<std::size_t>(length[0] << 8 | length[1]));
    asio::async_read(socket, asio::buffer(reply),
                     [self = shared_from_this()](const asio::error_code& error, std::size_t) {
                         error ? self->fallBackToSystemResolver() : self->readAnswer();
                     });
}

void Resolver::Request::readAnswer() {
    const auto found = decodeAnswer(reply, kQueryId);
    const bool service = isServiceName(host);
    if (fellBack || !found || (service ? found->services.empty() : found->addresses.empty())) {
        fallBackToSystemResolver();
        return;
    }
    fellBack = true;
    timer.cancel();
    if (service) {
        return resolveSrvTargets(found->services);
    }
    std::vector<base::Endpoint> addresses;
    for (const base::IpAddress& ip : found->addresses) {
        addUnique(addresses, {ip, port});
    }
    complete(std::move(addresses), {});
}

/// Resolves all SRV targets and combines their addresses. A target that is itself a service name is
/// rejected to prevent endless recursion.
void Resolver::Request::resolveSrvTargets(const std::vector<SrvTarget>& targets) {
    struct SrvLookupState {
        std::size_t pending;
        std::vector<base::Endpoint> addresses;
        base::LocalizedText reason;
    };
    const auto found = std::make_shared<SrvLookupState>(SrvLookupState{targets.size(), {}, {}});
    for (const SrvTarget& target : targets) {
        state->resolve(
            isServiceName(target.host) ? std::string() : target.host, target.port,
            [self = shared_from_this(), found](const std::vector<base::Endpoint>& addresses,
                                               const base::LocalizedText& reason) {
                for (const base::Endpoint& address : addresses) {
                    addUnique(found->addresses, address);
                }
                found->reason = reason.empty() ? found->reason : reason;
                if (--found->pending == 0) {
                    self->complete(found->addresses, found->addresses.empty()
                                                         ? found->reason
                                                         : base::LocalizedText());
                }
            });
    }
}

void Resolver::Request::fallBackToSystemResolver() {
    if (std::exchange(fellBack, true)) {
        return;
    }
    asio::error_code ignored;
    timer.cancel();
    socket.close(ignored);
    state->querySystem(shared_from_this());
}

void Resolver::State::resolve(const std::string& host, std::uint16_t port, ResultCallback done) {
    auto request = std::make_shared<Request>(shared_from_this(), host, port, std::move(done));
    if (const auto ip = base::IpAddress::parse(host)) {
        loop.post([request, ip = *ip] {
            request->complete({base::Endpoint{ip, request->port}}, {});
        });
        return;
    }
    if (host.empty() || host.size() > kMaxHostName) {
        loop.post([request] {
            request->complete({}, base::phrase("the host name must be 1 to 253 characters long"));
        });
        return;
    }
    const auto nameServer = host.find('.') == std::string::npos ? std::nullopt : server();
    if (nameServer) {
        request->queryDns(*nameServer);
    } else {
        querySystem(request);
    }
}

void Resolver::State::querySystem(std::shared_ptr<Request> request) {
    if (!destroyed) {
        waiting.push_back(std::move(request));
        startLookups();
    }
}

void Resolver::State::startLookups() {
    while (!waiting.empty() && inFlight.size() < kMaxLookups) {
        const std::uint64_t id = ++lastId;
        const std::string host = waiting.front()->host;
        inFlight.emplace(id, std::move(waiting.front()));
        waiting.pop_front();
        const auto onResult = [weak = weak_from_this(), id](const LookupResult& answer) {
            if (const auto state = weak.lock()) {
                state->handleLookup(id, answer);
            }
        };
        const bool started = loop.offload([lookupFunction = lookup, host, onResult] {
            return [onResult, answer = lookupFunction(host)] { onResult(answer); };
        });
        if (!started) {
            loop.post([onResult] {
                onResult({{}, base::phrase("cannot start a resolver thread")});
            });
        }
    }
}

void Resolver::State::handleLookup(std::uint64_t id, const LookupResult& answer) {
    const auto found = inFlight.find(id);
    if (found == inFlight.end()) {
        return;
    }
    const std::shared_ptr<Request> request = std::move(found->second);
    inFlight.erase(found);
    startLookups();
    std::vector<base::Endpoint> addresses;
    for (const base::IpAddress& ip : answer.ips) {
        addUnique(addresses, {ip, request->port});
    }
    base::LocalizedText reason;
    if (addresses.empty()) {
        reason = answer.reason.empty()
                     ? base::phrase("cannot resolve {0}", request->host)
                     : base::phrase("cannot resolve {0}: {1}", request->host, answer.reason);
    }
    request->complete(std::move(addresses), std::move(reason));
}

Resolver::ServerProvider makeNameServerProvider(std::string resolvConf) {
    return [path = std::move(resolvConf)] {
        const auto text = base::readTextFile(path, kMaxResolvConf);
        return firstNameServer(text ? *text : std::string());
    };
}

Resolver::Resolver(Loop& loop, ServerProvider server, Lookup lookup)
    : m_state(std::make_shared<State>(loop, std::move(server), std::move(lookup))) {}

Resolver::~Resolver() {
    m_state->destroyed = true;
    m_state->waiting.clear();
    m_state->inFlight.clear();
}

void Resolver::resolve(const std::string& host, std::uint16_t port, ResultCallback done) {
    m_state->resolve(host, port, std::move(done));
}

}  // namespace swimscope::net
