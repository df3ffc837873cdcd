#include "engine/node/library/cluster.h"

#include <algorithm>
#include <atomic>
#include <locale>
#include <optional>
#include <utility>

#include "engine/common/base/seed.h"
#include "engine/common/platform/process.h"
#include "engine/node/library/cluster_impl.h"
#include "engine/node/library/member_conversion.h"
#include "engine/node/library/member_thread.h"
#include "engine/node/library/veto.h"
#include "engine/node/swim/limits.h"

namespace swimscope {

namespace {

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

/// Limits the timeout, because an extreme one would overflow the deadline.
library::Deadline makeDeadline(std::chrono::nanoseconds timeout) {
    return std::chrono::steady_clock::now() +
           std::clamp(timeout, base::Duration{}, swim::kMaxCommandTimeout);
}

}  // namespace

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
        return;
    }
    m_impl->shutDown();
}

std::unique_ptr<Cluster> Cluster::create(Config config, Error& error) {
    auto impl = std::make_unique<Impl>();
    if (!impl->inbox.isValid()) {
        error = {ErrorCode::System, "Too many open files"};
        return nullptr;
    }
    auto member = library::MemberThread::start(config, impl->inbox);
    if (!member) {
        error = {library::toPublicCode(member.error().code), capitalizeError(member.error().text)};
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

void Cluster::join(std::vector<std::string> seeds, Completion callback) {
    m_impl->node().join(std::move(seeds),
                        std::bind_front(&Impl::report, m_impl.get(), callback.release()));
}

void Cluster::broadcast(Payload bytes, Completion callback) {
    broadcastNamed(/*name=*/{}, bytes, std::move(callback));
}

void Cluster::broadcastNamed(std::string_view name, Payload bytes, Completion callback) {
    m_impl->node().broadcast(std::string(name), base::toBytes(bytes.view()),
                             m_impl->trackMessage(callback.release()));
}

void Cluster::send(std::string_view member, Payload bytes, Completion callback) {
    m_impl->node().send({{std::string(member), m_impl->trackMessage(callback.release())}},
                        base::asBytes(bytes.view()));
}

void Cluster::sendToMembers(const std::vector<std::string>& members, Payload bytes,
                            MemberCompletion callback) {
    // All results go to the same object, which may have state.
    const auto shared = std::make_shared<MemberCallback>(callback.release());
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
    m_impl->node().send(std::move(recipients), base::asBytes(bytes.view()));
}

void Cluster::sendToPeers(Payload bytes, Completion callback) {
    m_impl->sendToPeers(bytes.view(), callback.release(), library::Origin::Direct);
}

void Cluster::sendReliableToAddress(std::string_view address, Payload bytes, Completion callback) {
    library::CompletionCallback done = m_impl->trackMessage(callback.release());
    if (const auto to = parseDestination(address)) {
        m_impl->node().send({{to->toString(), std::move(done), *to}}, base::asBytes(bytes.view()));
    } else {
        done(library::makeFailure(to.error()));
    }
}

void Cluster::sendBestEffort(std::string_view member, Payload bytes, Completion callback) {
    m_impl->node().postPacket(
        swim::SendBestEffort{std::string(member), base::toBytes(bytes.view())},
        m_impl->trackMessage(callback.release()));
}

void Cluster::sendToAddress(std::string_view address, Payload bytes, Completion callback) {
    library::CompletionCallback done = m_impl->trackMessage(callback.release());
    if (const auto to = parseDestination(address)) {
        m_impl->node().postPacket(swim::SendToAddress{*to, base::toBytes(bytes.view())},
                                  std::move(done));
    } else {
        done(library::makeFailure(to.error()));
    }
}

OperationResult Cluster::flush(std::chrono::nanoseconds timeout) {
    library::throwIfInVeto();
    return m_impl->pending.flush(makeDeadline(timeout));
}

void Cluster::ping(std::string_view member, Completion callback) {
    m_impl->node().postCommand(swim::SendPing{std::string(member)},
                               m_impl->wrapCallback(callback.release()));
}

void Cluster::pingAddress(std::string_view address, Completion callback) {
    library::MemberThread& node = m_impl->node();
    library::CompletionCallback done = m_impl->wrapCallback(callback.release());
    if (const auto to = parseDestination(address)) {
        node.postCommand(swim::SendPing{/*node=*/{}, *to}, std::move(done));
    } else {
        done(library::makeFailure(to.error()));
    }
}

void Cluster::setMeta(Payload meta, Completion callback) {
    m_impl->node().setMeta(std::string(meta.view()), m_impl->trackMessage(callback.release()));
}

void Cluster::setState(Payload state, Completion callback) {
    m_impl->node().setState(std::string(state.view()), m_impl->trackMessage(callback.release()));
    m_impl->hasPublishedState = !state.view().empty();
}

void Cluster::setAckPayload(Payload payload, Completion callback) {
    m_impl->node().setAckPayload(std::string(payload.view()),
                                 m_impl->wrapCallback(callback.release()));
}

void Cluster::addKey(std::string_view key, Completion callback) {
    m_impl->node().changeKey(library::KeyChange::Add, key,
                             m_impl->wrapCallback(callback.release()));
}

void Cluster::useKey(std::string_view key, Completion callback) {
    m_impl->node().changeKey(library::KeyChange::Use, key,
                             m_impl->wrapCallback(callback.release()));
}

void Cluster::removeKey(std::string_view key, Completion callback) {
    m_impl->node().changeKey(library::KeyChange::Remove, key,
                             m_impl->wrapCallback(callback.release()));
}

void Cluster::setGossipVerify(bool incoming, bool outgoing, Completion callback) {
    m_impl->node().postCommand(swim::SetGossipVerify{incoming, outgoing},
                               m_impl->wrapCallback(callback.release()));
}

OperationResult Cluster::leave(std::chrono::nanoseconds timeout) {
    library::throwIfInVeto();
    return m_impl->leave(makeDeadline(timeout));
}

void Cluster::run() {
    library::throwIfInVeto();
    while (!m_impl->stopped.exchange(false)) {
        m_impl->dispatchQueued(std::chrono::hours(1));
    }
    m_impl->dispatchLastMessages();
}

void Cluster::stop() {
    m_impl->stopped = true;
    m_impl->inbox.wake();
}

bool Cluster::dispatch(std::chrono::nanoseconds timeout) {
    library::throwIfInVeto();
    const bool hadEvents = m_impl->dispatchQueued(timeout);
    const bool hadLastEvents = m_impl->dispatchLastMessages();
    return hadEvents || hadLastEvents;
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
