#include "engine/node/library/member_thread.h"

#include <algorithm>
#include <optional>
#include <random>
#include <stdexcept>
#include <variant>

#include "engine/common/base/key_parser.h"
#include "engine/common/net/local_address.h"
#include "engine/common/platform/process.h"
#include "engine/node/library/member_conversion.h"
#include "engine/node/swim/limits.h"
#include "engine/node/wire/limits.h"

namespace swimscope::library {

namespace {

constexpr SendFailure kMemberDead{base::ErrorCode::NodeGone, "the member was marked dead"};
constexpr SendFailure kMemberLeft{base::ErrorCode::NodeGone, "the member has left"};

std::uint64_t randomSeed() {
    std::random_device device;
    return std::uint64_t{device()} << 32 | device();
}

bool hasLivePeer(const swim::Node& node) {
    if (!node.hasLeft()) {
        return node.liveCount() > 1;
    }
    // A node whose name is taken leaves without changing its own entry.
    const std::optional<swim::Member> local = node.find(node.options().name);
    return node.liveCount() > (local && wire::isLiveState(local->state) ? 1U : 0U);
}

swim::Command makeKeyCommand(KeyChange change, const base::Bytes& key) {
    switch (change) {
        case KeyChange::Add:
            return swim::KeyAdd{key};
        case KeyChange::Use:
            return swim::KeyUse{key};
        case KeyChange::Remove:
            break;
    }
    return swim::KeyRemove{key};
}

}  // namespace

base::Result<std::unique_ptr<MemberThread>> MemberThread::start(Config config, Inbox& inbox) {
    auto settings = parseConfig(config);
    if (!settings) {
        return base::Error{settings.error().text, base::ErrorCode::InvalidArgument};
    }
    try {
        std::unique_ptr<MemberThread> member(
            new MemberThread(std::move(config), inbox, settings->options.tcpTimeout));
        if (const base::Status status = member->bind(*std::move(settings)); !status) {
            return status.error();
        }
        member->run();
        return member;
    } catch (const std::runtime_error& error) {
        // Startup failed because the system could not provide a file descriptor, a thread or an
        // entropy source.
        return base::Error{base::verbatim(error.what())};
    }
}

MemberThread::MemberThread(Config config, Inbox& inbox, base::Duration tcpTimeout)
    : m_config(std::move(config)),
      m_inbox(inbox),
      m_sends([this] { return m_loop.now(); }, tcpTimeout) {
    m_delegate.meta = std::move(m_config.meta);
    m_delegate.state = std::move(m_config.state);
    m_delegate.ack = std::move(m_config.ackPayload);
}

MemberThread::~MemberThread() {
    m_loop.stop();
    if (m_thread.joinable()) {
        m_thread.join();
    }
}

base::Status MemberThread::bind(Settings settings) {
    auto sockets = net::Sockets::bind(m_loop, settings.bind);
    if (!sockets) {
        return sockets.error();
    }
    const base::Endpoint bound = (*sockets)->localEndpoint();
    m_address = settings.advertise.value_or(bound);
    if (m_address.port == 0) {
        m_address.port = bound.port;
    }
    if (m_address.ip.isUnspecified()) {
        m_address.ip = net::chooseAdvertiseAddress(bound.ip, settings.routeHint);
        if (m_address.ip.isLoopback()) {
            postNotice(
                NoticeLevel::Warning,
                "this host has no network address, so the local node is reachable only from this "
                "host");
        }
    }
    swim::Options& options = settings.options;
    options.advertise = m_address;
    options.bulkEvents = true;
    options.bindPort = bound.port;
    if (base::Status status = options.validate(); !status) {
        return base::Error{status.error().text, base::ErrorCode::InvalidArgument};
    }
    m_config.name = options.name;
    m_node = std::make_unique<swim::Node>(std::move(options), std::move(settings.security),
                                          m_delegate, randomSeed());
    m_driver = std::make_unique<net::Driver>(m_loop, *std::move(sockets), *m_node,
                                             [this](base::Instant) { drain(); });
    m_driver->setAcceptCondition([this] { return m_node->canAcceptStream(); });
    m_joiner = std::make_unique<Joiner>(m_config, m_loop, *m_node, m_inbox, bound,
                                        std::bind_front(&MemberThread::submit, this));
    return {};
}

void MemberThread::run() {
    m_loop.post([this] {
        m_node->start(m_loop.now());
        m_driver->start();
        m_joiner->start();
    });
    m_thread = platform::startThreadWithoutSignals([this] { m_loop.run(); });
}

std::vector<swim::Member> MemberThread::liveMembers() {
    std::vector<swim::Member> members = invokeBlocking([this] { return m_node->members(); });
    std::erase_if(members,
                  [](const swim::Member& member) { return !wire::isLiveState(member.state); });
    return members;
}

std::optional<swim::Member> MemberThread::findLiveMember(std::string_view name) {
    auto member = invokeBlocking([this, name] { return m_node->find(name); });
    if (member && !wire::isLiveState(member->state)) {
        return std::nullopt;
    }
    return member;
}

swim::Member MemberThread::localMember() {
    return invokeBlocking([this] { return m_leftMember ? *m_leftMember : *m_node->find(name()); });
}

unsigned MemberThread::healthScore() {
    return invokeBlocking([this] { return m_node->timerSnapshot().health; });
}

Metrics MemberThread::metrics() {
    return invokeBlocking([this] {
        Metrics metrics = toMetrics(m_node->counters());
        metrics.queuedBroadcasts += m_delegate.queue.size();
        metrics.queuedSends = m_sends.size();
        metrics.queuedEvents = m_inbox.size();
        return metrics;
    });
}

std::size_t MemberThread::broadcastLimit() {
    return invokeBlocking([this] { return m_node->payloadLimits().broadcast; });
}

MemberThread::Departure MemberThread::leave() {
    return invokeBlocking([this] {
        if (m_node->hasLeft()) {
            return m_departure;
        }
        m_isShuttingDown = true;
        m_leftMember = m_node->find(name());
        m_leftMember->state = swim::State::Left;
        const auto announced = std::make_shared<std::promise<void>>();
        m_departure = {announced->get_future(), m_handover.emplace().get_future()};
        if (!hasLivePeer(*m_node)) {
            endHandover(Handover::NoPeerListed);
        }
        // The command has no timeout, because each caller applies its own.
        submit(swim::Leave{/*timeout=*/{}, swim::kAnnouncementPushPulls},
               [announced](const swim::CommandResult&) { announced->set_value(); });
        return m_departure;
    });
}

void MemberThread::endHandover(Handover result) {
    if (m_handover) {
        m_handover->set_value(result);
        m_handover.reset();
    }
}

void MemberThread::stopListening() {
    invokeBlocking([this] {
        m_isShuttingDown = true;
        m_driver->stopListening();
        m_driver->flush();
    });
}

bool MemberThread::isReceiving() {
    return invokeBlocking([this] {
        // A paused message can outlive its connection. It waits for room, and then for a timer that
        // is already due.
        const bool isTimerDue = m_node->deadline().value_or(base::Instant::max()) <= m_loop.now();
        return m_driver->isReceiving() || !m_inbox.hasRoomForTcpMessage() || isTimerDue;
    });
}

void MemberThread::join(std::vector<std::string> seeds, Cluster::Callback done) {
    m_loop.post(
        [this, seeds = std::move(seeds), done = std::move(done)] { m_joiner->join(seeds, done); });
}

JoinStatus MemberThread::waitForJoin(Deadline deadline) {
    const Joiner* joiner = invokeBlocking([this] { return m_joiner.get(); });
    return joiner->waitForJoin(deadline);
}

void MemberThread::send(std::vector<Recipient> recipients, base::BytesView payload) {
    // The exact limit depends on the keys, which only the background thread can read.
    const bool canFit = payload.size() <= wire::kMaxUserMessage;
    const base::BytesView content = canFit ? payload : base::BytesView();
    const auto message = m_config.enableCompression ? swim::ReliableMessage::compress(content)
                                                    : swim::ReliableMessage(base::toBytes(content));
    m_loop.post(
        [this, recipients = std::move(recipients), message, size = payload.size()]() mutable {
            base::Status status = m_node->payloadLimits().check(size, /*isReliable=*/true);
            if (size == 0) {
                status = base::Error{
                    base::verbatim("Cannot send an empty message: the receiver would discard it"),
                    base::ErrorCode::InvalidArgument};
            }
            for (Recipient& recipient : recipients) {
                if (status) {
                    m_sends.add({{std::move(recipient.name), message, recipient.address},
                                 std::move(recipient.done)});
                } else {
                    recipient.done(makeFailure(status.error()));
                }
            }
            m_driver->flush();
        });
}

void MemberThread::broadcast(std::string name, base::Bytes bytes, CompletionCallback done) {
    m_loop.post(
        [this, name = std::move(name), bytes = std::move(bytes), done = std::move(done)]() mutable {
            base::Status status = checkSize("Broadcast name", name.size(), kMaxBroadcastName);
            if (status) {
                status = checkSize("Broadcast", bytes.size(), m_node->payloadLimits().broadcast);
            }
            if (!status) {
                done(makeFailure(status.error()));
                return;
            }
            auto finish = [this, start = m_loop.now(),
                           done = std::move(done)](swim::CommandResult result) {
                result.elapsed = m_loop.now() - start;
                done(result);
            };
            m_delegate.queue.add(std::move(name), std::move(bytes), std::move(finish));
            // Start the gossip timer if the node was idle.
            m_driver->flush();
        });
}

void MemberThread::postCommand(swim::Command command, CompletionCallback done) {
    m_loop.post([this, command = std::move(command), done = std::move(done)]() mutable {
        // The RTT of a ping must not include the time of earlier packets.
        flushPackets();
        submit(std::move(command), std::move(done));
    });
}

void MemberThread::postPacket(swim::Command command, CompletionCallback done) {
    m_loop.post([this, command = std::move(command), done = std::move(done)]() mutable {
        submitWithoutFlush(std::move(command), std::move(done));
        ++m_batchedPackets;
        if (m_batchedPackets == 1) {
            // This handler follows those of the packets that are already queued.
            m_loop.post([this] { flushPackets(); });
        } else if (m_batchedPackets == kMaxBatchedPackets) {
            flushPackets();
        }
    });
}

void MemberThread::flushPackets() {
    m_batchedPackets = 0;
    m_driver->flush();
}

void MemberThread::setMeta(std::string meta, CompletionCallback done) {
    m_loop.post([this, meta = std::move(meta), done = std::move(done)]() mutable {
        if (const base::Status status = checkMeta(meta); !status) {
            done(makeFailure(status.error()));
            return;
        }
        m_delegate.meta = std::move(meta);
        submit(swim::UpdateNode{}, std::move(done));
    });
}

void MemberThread::setState(std::string state, CompletionCallback done) {
    m_loop.post([this, state = std::move(state), done = std::move(done)]() mutable {
        if (const base::Status status = checkState(state); !status) {
            done(makeFailure(status.error()));
            return;
        }
        m_delegate.state = std::move(state);
        done(makeSuccess(base::verbatim("State updated")));
    });
}

void MemberThread::setAckPayload(std::string payload, CompletionCallback done) {
    m_loop.post([this, payload = std::move(payload), done = std::move(done)]() mutable {
        if (const base::Status status = checkAckPayload(payload); !status) {
            done(makeFailure(status.error()));
            return;
        }
        m_delegate.ack = std::move(payload);
        done(makeSuccess(base::verbatim("Ack payload updated")));
    });
}

void MemberThread::changeKey(KeyChange change, std::string_view text, CompletionCallback done) {
    m_loop.post([this, change, keys = base::parseKeys(text), done = std::move(done)] {
        if (!m_node->security().encryptionEnabled()) {
            done(makeFailure(base::ErrorCode::InvalidArgument,
                             "Cannot change keys: Config::keys is empty"));
        } else if (!keys) {
            done(makeFailure(base::ErrorCode::InvalidArgument,
                             "Cannot change keys: " + keys.error().english()));
        } else {
            submitKeys(change, *keys, done);
        }
    });
}

void MemberThread::submitKeys(KeyChange change, std::vector<base::Bytes> keys,
                              const CompletionCallback& done) {
    // A text that is both hexadecimal and base64 yields two keys. As in Config::keys, both are
    // installed and the first one is the primary key.
    if (change == KeyChange::Use) {
        keys.resize(1);
    }
    if (change == KeyChange::Remove) {
        // The last result is reported, so it must belong to an installed key if there is one.
        const std::vector<base::Bytes> installed = m_node->security().keyring.keys();
        std::stable_partition(keys.begin(), keys.end(), [&installed](const base::Bytes& key) {
            return std::ranges::count(installed, key) == 0;
        });
    }
    swim::CommandResult last;
    for (const base::Bytes& key : keys) {
        // A key command completes before submit() returns.
        submit(makeKeyCommand(change, key), [&last](const auto& result) { last = result; });
        if (!last.ok) {
            break;
        }
    }
    done(last);
}

void MemberThread::resumeMessages() {
    m_loop.post([this] { m_driver->flush(); });
}

void MemberThread::runPeriodically(PeriodicWork periodic) {
    m_loop.post([this, shared = std::make_shared<PeriodicWork>(std::move(periodic))] {
        scheduleRepeating(shared);
    });
}

/// Queues the work for the application after its interval. The next interval starts only when the
/// application runs the work, so invocations never accumulate.
void MemberThread::scheduleRepeating(const std::shared_ptr<PeriodicWork>& periodic) {
    const Inbox::Work invoke = [this, periodic] {
        if (!*periodic->isCanceled) {
            m_loop.post([this, periodic] { scheduleRepeating(periodic); });
            periodic->work();
        }
    };
    m_loop.after(periodic->interval, [this, periodic, invoke] {
        if (!*periodic->isCanceled) {
            m_inbox.put(invoke);
        }
    });
}

void MemberThread::submit(swim::Command command, CompletionCallback done) {
    submitWithoutFlush(std::move(command), std::move(done));
    m_driver->flush();
}

void MemberThread::submitWithoutFlush(swim::Command command, CompletionCallback done) {
    m_callbacks.emplace(++m_lastId, std::move(done));
    m_node->submitCommand(m_loop.now(), m_lastId, std::move(command));
}

void MemberThread::drain() {
    std::vector<swim::Event> events;
    // An event can start a command, and a command can fail at once with another event.
    do {
        startSends();
        m_node->takeEvents(events);
        // A handler must not see an older count than its event implies.
        m_liveCount = m_node->liveCount();
        for (swim::Event& event : events) {
            handleEvent(event);
        }
    } while (!events.empty());
    m_joiner->update();
    m_delegate.hasPeers = hasLivePeer(*m_node);
    if (m_isShuttingDown && !m_delegate.hasPeers && !m_delegate.queue.empty()) {
        m_delegate.queue.finishAll(
            makeFailure(base::ErrorCode::HasLeft,
                        "Cannot broadcast: the local node is shutting down and has no peers"));
    }
    if (m_driver->isIdle()) {
        endHandover(Handover::NoPeerReached);
    }
    m_node->setMessagesPaused(!m_inbox.hasRoomForTcpMessage());
    m_delegate.transmitLimit =
        swim::retransmitLimit(m_node->options().retransmitMult, m_node->liveCount());
}

void MemberThread::startSends() {
    while (auto next = m_sends.takeNext()) {
        auto complete = [this, name = next->command.node,
                         done = std::move(next->done)](const swim::CommandResult& result) {
            done(result);
            if (!result.ok) {
                failBacklogIfDeparted(name);
            }
        };
        submit(std::move(next->command), std::move(complete));
    }
}

void MemberThread::failBacklogIfDeparted(const std::string& name) {
    const auto member = m_node->find(name);
    if (!member) {
        return;
    }
    if (member->state == swim::State::Dead) {
        m_sends.failWaiting(name, kMemberDead);
    } else if (member->state == swim::State::Left) {
        m_sends.failWaiting(name, kMemberLeft);
    }
}

void MemberThread::handleEvent(swim::Event& event) {
    if (m_config.onNotice) {
        if (auto notice = m_notices.format(m_loop.now(), event)) {
            m_inbox.put(*std::move(notice));
        }
    }
    m_joiner->handleEvent(event);
    using Kind = MemberChange::Kind;
    if (auto* joined = std::get_if<swim::NodeJoined>(&event)) {
        enqueue(Kind::Join, m_config.onJoin, joined->member);
    } else if (auto* arrived = std::get_if<swim::NodeJoinBatch>(&event)) {
        if (m_config.onJoin) {
            m_inbox.put(std::move(*arrived));
        }
    } else if (auto* died = std::get_if<swim::NodeDied>(&event)) {
        enqueue(Kind::Leave, m_config.onLeave, died->member);
        m_sends.removeMember(died->member.name(), kMemberDead);
    } else if (auto* left = std::get_if<swim::NodeLeft>(&event)) {
        enqueue(Kind::Leave, m_config.onLeave, left->member);
        m_sends.removeMember(left->member.name(), kMemberLeft);
    } else if (auto* updated = std::get_if<swim::NodeUpdated>(&event)) {
        enqueue(Kind::Update, m_config.onUpdate, updated->member);
    } else if (auto* message = std::get_if<swim::MessageReceived>(&event)) {
        if (m_config.onMessage) {
            m_inbox.put(std::move(*message));
        }
    } else if (const auto* result = std::get_if<swim::CommandResult>(&event)) {
        completeCommand(*result);
    } else if (const auto* ack = std::get_if<swim::ProbeAnswered>(&event)) {
        handleAck(*ack);
    } else if (const auto* conflict = std::get_if<swim::NodeNameConflict>(&event)) {
        if (m_config.onConflict) {
            m_inbox.put(*conflict);
        }
    } else if (const auto* pushPull = std::get_if<swim::PushPullDone>(&event)) {
        handlePushPull(*pushPull);
    }
}

void MemberThread::handleAck(const swim::ProbeAnswered& ack) {
    if (!m_config.onPingComplete || ack.kind != swim::ProbeKind::Direct || !ack.rtt) {
        return;
    }
    if (const auto member = m_node->find(ack.node)) {
        m_inbox.put(CompletedPing{*member, *ack.rtt, std::string(base::asText(ack.payload))});
    }
}

void MemberThread::handlePushPull(const swim::PushPullDone& pushPull) {
    // The peer responds only after it has read the whole request. A join may have begun earlier.
    if (pushPull.initiated && !pushPull.join) {
        endHandover(Handover::Delivered);
    }
    std::string state = std::exchange(m_delegate.remoteState, {});
    if (m_config.onRemoteState && !state.empty()) {
        m_inbox.put(RemoteState{std::move(state), pushPull.join});
    }
}

void MemberThread::completeCommand(const swim::CommandResult& result) {
    if (result.final) {
        if (const auto waiting = m_callbacks.extract(result.id)) {
            waiting.mapped()(result);
        }
    }
}

void MemberThread::enqueue(MemberChange::Kind kind,
                           const std::function<void(const Member&)>& handler,
                           const swim::Member& member) {
    if (handler) {
        m_inbox.put(MemberChange{member.identity, member.state, kind});
    }
}

void MemberThread::postNotice(NoticeLevel level, std::string text) {
    if (m_config.onNotice) {
        m_inbox.put(Notice{level, std::move(text)});
    }
}

}  // namespace swimscope::library
