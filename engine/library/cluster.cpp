#include "engine/library/cluster.h"

#include <algorithm>
#include <atomic>
#include <future>
#include <locale>
#include <optional>
#include <type_traits>
#include <utility>
#include <variant>

#include "engine/base/seed.h"
#include "engine/library/inbox.h"
#include "engine/library/member_conversion.h"
#include "engine/library/member_thread.h"
#include "engine/library/pending_messages.h"
#include "engine/library/veto.h"
#include "engine/platform/process.h"
#include "engine/swim/limits.h"

namespace swimscope {

namespace {

template <typename Bytes>
std::string toText(const Bytes& bytes) {
    return std::string(base::asText(bytes));
}

/// Errors of the lower layers start in lowercase, because the programs embed them in sentences.
std::string capitalizeError(std::string text) {
    if (!text.empty()) {
        text.front() = std::toupper(text.front(), std::locale::classic());
    }
    return text;
}

/// Returns the endpoint of "IP:PORT".
base::Result<base::Endpoint> parseDestination(std::string_view address) {
    const auto to = base::parseIpPort(address, /*defaults=*/{});
    if (!to || to->ip.empty() || to->port == 0) {
        return base::Error{base::verbatim("Invalid address: expected IP:PORT"),
                           base::ErrorCode::InvalidArgument};
    }
    return *to;
}

/// Returns a callback for `count` results, which passes the first failure or else a success to
/// `done` after the last one.
library::CompletionCallback combineResults(std::size_t count, library::CompletionCallback done) {
    struct Progress {
        std::size_t remaining;
        swim::CommandResult combined;
        library::CompletionCallback done;
    };
    const std::string text =
        "Sent to " + std::to_string(count) + " of " + std::to_string(count) + " peers (TCP)";
    const auto progress = std::make_shared<Progress>(
        Progress{count, library::makeSuccess(base::verbatim(text)), std::move(done)});
    return [progress](const swim::CommandResult& result) {
        if (progress->combined.ok && !result.ok) {
            progress->combined = result;
        }
        --progress->remaining;
        if (progress->remaining == 0) {
            progress->done(progress->combined);
        }
    };
}

/// Limits the timeout, because an extreme one would overflow the deadline.
library::Deadline makeDeadline(std::chrono::nanoseconds timeout) {
    return std::chrono::steady_clock::now() +
           std::clamp(timeout, base::Duration{}, swim::kMaxCommandTimeout);
}

}  // namespace

struct Cluster::Impl {
    library::MemberThread& node() const {
        library::throwIfInVeto();
        return *member;
    }
    /// Queues the result for the dispatching thread. Thread-safe.
    void report(const Callback& callback, OperationResult result) {
        if (callback) {
            inbox.put([callback, result = std::move(result)] { callback(result); });
        } else if (!result.ok && handlers.onNotice) {
            inbox.put(library::Notice{NoticeLevel::Warning, std::move(result.text)});
        }
    }
    /// Wraps a callback so that the result is passed from the background thread to the dispatching
    /// thread.
    library::CompletionCallback wrapCallback(Callback callback) {
        return [this, callback = std::move(callback)](const swim::CommandResult& result) {
            if (callback || !result.ok) {
                report(callback, library::toOperationResult(result));
            }
        };
    }
    /// Like wrapCallback(), for an operation that flush() waits for.
    library::CompletionCallback trackMessage(Callback callback) {
        library::throwIfInVeto();
        return [this, ticket = pending.add(),
                callback = std::move(callback)](const swim::CommandResult& result) {
            if (!callback && result.ok) {
                // Formatting a result costs as much as a tenth of a UDP message.
                pending.complete(ticket, {.ok = true, .text = {}});
            } else {
                completeMessage(ticket, callback, library::toOperationResult(result));
            }
        };
    }
    void completeMessage(library::PendingMessages::Ticket ticket, const Callback& callback,
                         const OperationResult& result) {
        // In this order, a dispatch() after flush() invokes the callbacks of all flushed messages.
        report(callback, result);
        pending.complete(ticket, result);
    }
    void handle(const library::MemberChange& change) {
        using Kind = library::MemberChange::Kind;
        const auto* handler = &handlers.onUpdate;
        if (change.kind == Kind::Join) {
            handler = &handlers.onJoin;
        } else if (change.kind == Kind::Leave) {
            handler = &handlers.onLeave;
        }
        if (*handler) {
            (*handler)(library::toMember(*change.identity, change.state));
        }
    }
    void handle(const swim::MessageReceived& message) const {
        const bool isReliable = message.via == swim::MessageTransport::Stream;
        if (isReliable) {
            member->resumeMessages();
        }
        handlers.onMessage({message.from.toString(), toText(message.bytes), isReliable});
    }
    void handle(const library::RemoteState& remote) const {
        handlers.onRemoteState(remote.state, remote.join);
    }
    void handle(const library::CompletedPing& ping) const {
        handlers.onPingComplete(library::toMember(*ping.member.identity, ping.member.state),
                                ping.rtt, ping.payload);
    }
    void handle(const swim::NodeNameConflict& conflict) const {
        handlers.onConflict(library::toMember(*conflict.existing.identity, conflict.existing.state),
                            conflict.other.toString());
    }
    void handle(const library::Notice& notice) const {
        if (handlers.onNotice) {
            handlers.onNotice(notice.level, base::printable(notice.text));
        }
    }
    void handle(const library::JoinStatus& status) const {
        handlers.onJoinState(status.state, status.result);
    }
    void handle(const library::Inbox::Work& work) const { work(); }

    const int process = platform::processId();
    /// Only the handlers of this copy are used.
    Config handlers;
    library::Inbox inbox;
    library::PendingMessages pending;
    std::unique_ptr<library::MemberThread> member;
    std::atomic<bool> stopped = false;
    static_assert(std::atomic<bool>::is_always_lock_free);
};

std::string Member::address() const {
    const bool isV6 = ip.contains(':');
    return (isV6 ? "[" + ip + "]" : ip) + ":" + std::to_string(port);
}

void Timer::cancel() const {
    if (m_isCanceled) {
        *m_isCanceled = true;
    }
}

Cluster::Cluster(std::unique_ptr<Impl> impl) : m_impl(std::move(impl)) {}

Cluster::~Cluster() {
    // Leak the state in a forked child. It shares the sockets and the epoll instance with its
    // parent, so an orderly shutdown would stop the parent from receiving.
    if (m_impl->process != platform::processId()) {
        [[maybe_unused]] const Impl* leaked = m_impl.release();
    }
}

std::unique_ptr<Cluster> Cluster::create(Config config, Error& error) {
    auto impl = std::make_unique<Impl>();
    if (!impl->inbox.isValid()) {
        error = {ErrorCode::System, "Too many open files"};
        return nullptr;
    }
    auto member = library::MemberThread::start(config, impl->inbox);
    if (!member) {
        error = {library::toPublicCode(member.failure().code), capitalizeError(member.error())};
        return nullptr;
    }
    impl->member = *std::move(member);
    impl->handlers = std::move(config);
    return std::unique_ptr<Cluster>(new Cluster(std::move(impl)));
}

std::string Cluster::name() const {
    return m_impl->node().name();
}

std::string Cluster::address() const {
    return m_impl->node().address().toString();
}

std::vector<Member> Cluster::members() const {
    std::vector<Member> members;
    for (const swim::Member& member : m_impl->node().liveMembers()) {
        members.push_back(library::toMember(*member.identity, member.state));
    }
    return members;
}

std::size_t Cluster::memberCount() const {
    return m_impl->node().liveCount();
}

std::optional<Member> Cluster::findMember(std::string_view name) const {
    const std::optional<swim::Member> member = m_impl->node().findLiveMember(name);
    if (!member) {
        return std::nullopt;
    }
    return library::toMember(*member->identity, member->state);
}

Member Cluster::localMember() const {
    const swim::Member member = m_impl->node().localMember();
    return library::toMember(*member.identity, member.state);
}

unsigned Cluster::healthScore() const {
    return m_impl->node().healthScore();
}

Metrics Cluster::metrics() const {
    return m_impl->node().metrics();
}

std::size_t Cluster::broadcastLimit() const {
    return m_impl->node().broadcastLimit();
}

JoinState Cluster::joinState() const {
    return m_impl->node().waitForJoin(makeDeadline({})).state;
}

OperationResult Cluster::waitForJoin(std::chrono::nanoseconds timeout) const {
    return m_impl->node().waitForJoin(makeDeadline(timeout)).result;
}

void Cluster::join(std::vector<std::string> seeds, Callback callback) {
    m_impl->node().join(std::move(seeds),
                        std::bind_front(&Impl::report, m_impl.get(), std::move(callback)));
}

void Cluster::broadcast(std::string_view bytes, Callback callback) {
    broadcastNamed(/*name=*/{}, bytes, std::move(callback));
}

void Cluster::broadcastNamed(std::string_view name, std::string_view bytes, Callback callback) {
    m_impl->node().broadcast(std::string(name), base::toBytes(bytes),
                             m_impl->trackMessage(std::move(callback)));
}

void Cluster::send(std::string_view member, std::string_view bytes, Callback callback) {
    m_impl->node().send({{std::string(member), m_impl->trackMessage(std::move(callback))}},
                        base::asBytes(bytes));
}

void Cluster::sendToMembers(const std::vector<std::string>& members, std::string_view bytes,
                            MemberCallback callback) {
    // All results go to the same object, which may have state.
    const auto shared = std::make_shared<MemberCallback>(std::move(callback));
    std::vector<library::MemberThread::Recipient> recipients;
    for (const std::string& member : members) {
        Callback forMember;
        if (*shared) {
            forMember = [shared, member](const OperationResult& result) {
                (*shared)(member, result);
            };
        }
        recipients.push_back({member, m_impl->trackMessage(std::move(forMember))});
    }
    m_impl->node().send(std::move(recipients), base::asBytes(bytes));
}

void Cluster::sendToPeers(std::string_view bytes, Callback callback) {
    library::MemberThread& node = m_impl->node();
    std::vector<swim::Member> peers = node.liveMembers();
    std::erase_if(peers, [&node](const swim::Member& peer) { return peer.name() == node.name(); });
    if (peers.empty()) {
        m_impl->completeMessage(
            m_impl->pending.add(), callback,
            {.text = "Cannot send: no other member is alive", .code = ErrorCode::NoPeers});
        return;
    }
    const library::CompletionCallback done =
        combineResults(peers.size(), m_impl->trackMessage(std::move(callback)));
    std::vector<library::MemberThread::Recipient> recipients;
    recipients.reserve(peers.size());
    for (const swim::Member& peer : peers) {
        recipients.push_back({std::string(peer.name()), done});
    }
    node.send(std::move(recipients), base::asBytes(bytes));
}

void Cluster::sendReliableToAddress(std::string_view address, std::string_view bytes,
                                    Callback callback) {
    library::CompletionCallback done = m_impl->trackMessage(std::move(callback));
    if (const auto to = parseDestination(address)) {
        m_impl->node().send({{to->toString(), std::move(done), *to}}, base::asBytes(bytes));
    } else {
        done(library::makeFailure(to.failure()));
    }
}

void Cluster::sendBestEffort(std::string_view member, std::string_view bytes, Callback callback) {
    m_impl->node().postCommand(swim::SendBestEffort{std::string(member), base::toBytes(bytes)},
                               m_impl->trackMessage(std::move(callback)));
}

void Cluster::sendToAddress(std::string_view address, std::string_view bytes, Callback callback) {
    library::CompletionCallback done = m_impl->trackMessage(std::move(callback));
    if (const auto to = parseDestination(address)) {
        m_impl->node().postCommand(swim::SendToAddress{*to, base::toBytes(bytes)}, std::move(done));
    } else {
        done(library::makeFailure(to.failure()));
    }
}

OperationResult Cluster::flush(std::chrono::nanoseconds timeout) {
    library::throwIfInVeto();
    return m_impl->pending.flush(makeDeadline(timeout));
}

void Cluster::ping(std::string_view member, Callback callback) {
    m_impl->node().postCommand(swim::SendPing{std::string(member)},
                               m_impl->wrapCallback(std::move(callback)));
}

void Cluster::pingAddress(std::string_view address, Callback callback) {
    library::MemberThread& node = m_impl->node();
    library::CompletionCallback done = m_impl->wrapCallback(std::move(callback));
    if (const auto to = parseDestination(address)) {
        node.postCommand(swim::SendPing{/*node=*/{}, *to}, std::move(done));
    } else {
        done(library::makeFailure(to.failure()));
    }
}

void Cluster::setMeta(std::string_view meta, Callback callback) {
    m_impl->node().setMeta(std::string(meta), m_impl->trackMessage(std::move(callback)));
}

void Cluster::setState(std::string_view state, Callback callback) {
    m_impl->node().setState(std::string(state), m_impl->trackMessage(std::move(callback)));
}

void Cluster::setAckPayload(std::string_view payload, Callback callback) {
    m_impl->node().setAckPayload(std::string(payload), m_impl->wrapCallback(std::move(callback)));
}

void Cluster::addKey(std::string_view key, Callback callback) {
    m_impl->node().changeKey(library::KeyChange::Add, key,
                             m_impl->wrapCallback(std::move(callback)));
}

void Cluster::useKey(std::string_view key, Callback callback) {
    m_impl->node().changeKey(library::KeyChange::Use, key,
                             m_impl->wrapCallback(std::move(callback)));
}

void Cluster::removeKey(std::string_view key, Callback callback) {
    m_impl->node().changeKey(library::KeyChange::Remove, key,
                             m_impl->wrapCallback(std::move(callback)));
}

void Cluster::setGossipVerify(bool incoming, bool outgoing, Callback callback) {
    m_impl->node().postCommand(swim::SetGossipVerify{incoming, outgoing},
                               m_impl->wrapCallback(std::move(callback)));
}

OperationResult Cluster::leave(std::chrono::nanoseconds timeout) {
    const library::Deadline deadline = makeDeadline(timeout);
    const bool hasLeft = m_impl->node().leave().wait_until(deadline) == std::future_status::ready;
    m_impl->pending.keepFailures();
    if (OperationResult flushed = m_impl->pending.flush(deadline); !flushed.ok) {
        return flushed;
    }
    if (!hasLeft) {
        return {.text = "The leave message is still being gossiped", .code = ErrorCode::Timeout};
    }
    return {.ok = true, .text = "Left the cluster"};
}

void Cluster::run() {
    library::throwIfInVeto();
    while (!m_impl->stopped.exchange(false)) {
        dispatch(std::chrono::hours(1));
    }
}

void Cluster::stop() {
    m_impl->stopped = true;
    m_impl->inbox.wake();
}

bool Cluster::dispatch(std::chrono::nanoseconds timeout) {
    library::throwIfInVeto();
    m_impl->inbox.wait(timeout);
    // Process only the events that are already queued. Handlers may queue more events, so draining
    // the whole queue might never end.
    const std::size_t due = m_impl->inbox.size();
    for (std::size_t i = 0; i < due; ++i) {
        if (const auto item = m_impl->inbox.next()) {
            std::visit([this](const auto& value) { m_impl->handle(value); }, *item);
        }
    }
    m_impl->inbox.clearWakeup();
    return due > 0;
}

int Cluster::fd() const {
    return m_impl->inbox.fd();
}

Timer Cluster::every(std::chrono::nanoseconds interval, std::function<void()> work) {
    const auto isCanceled = std::make_shared<std::atomic<bool>>(false);
    if (work) {
        m_impl->node().runPeriodically({interval, std::move(work), isCanceled});
    }
    return Timer(isCanceled);
}

}  // namespace swimscope
