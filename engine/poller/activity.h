#pragma once

#include <functional>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "engine/base/random.h"
#include "engine/io/exchange_id.h"
#include "engine/io/failure.h"
#include "engine/poller/command.h"
#include "engine/poller/event.h"
#include "engine/poller/known_members.h"
#include "engine/poller/options.h"
#include "engine/poller/probe/indirect_probe_limiter.h"
#include "engine/poller/sender.h"
#include "engine/wire/security.h"

namespace swimscope::poller {

/// A node of ours beside the watcher, which gives its table without a stream.
struct LocalNodeSource {
    base::Endpoint address;
    /// As an answer from `at`; nothing when it has none. Empty: there is no such node.
    std::function<MemberViewRef(base::Instant)> read = {};
};

/// What the activities of a watcher share. It outlives them.
struct PollerContext {
    PollerContext(PollerOptions initialOptions, wire::Security initialSecurity, std::uint64_t seed)
        : options(initialOptions),
          security(std::move(initialSecurity)),
          random(seed),
          sender(security, options.compression, random.next()),
          knownMembers(options.defaultPort) {}
    PollerContext(const PollerContext&) = delete;
    PollerContext& operator=(const PollerContext&) = delete;

    /// Says what was learnt, in order.
    void emitEvent(PollerEvent event) { events.push_back(std::move(event)); }
    /// The last word on a command; each activity says it exactly once for every command that it
    /// took.
    void completeCommand(PollerCommandId id, bool ok, base::LocalizedText text) {
        emitEvent(PollerResult{id, /*final=*/true, ok, std::move(text)});
    }

    /// But for `self`, as given.
    PollerOptions options;
    /// The cluster's keys may change while it is read.
    wire::Security security;
    base::Random random;
    Sender sender;
    KnownMembers knownMembers;
    LocalNodeSource localNode;
    IndirectProbeLimiter probeLimiter{options};
    std::vector<PollerEvent> events;
    // Counted by whoever does it.
    std::uint64_t fetches = 0;
    std::uint64_t failed = 0;
    std::uint64_t pings = 0;
    std::uint64_t indirectProbes = 0;
    std::uint64_t gossip = 0;
    std::uint64_t rejected = 0;
};

/// One activity of a watcher: peeks and sweeps, the tap, links, pulses, the doctor. The watcher
/// offers every input to its activities in turn until one says that it was meant for it; activities
/// know nothing of each other. What an activity wants to be told back it recognises by the numbers
/// that the sender gave it: sequence numbers of pings, ids of streams and look-ups, all of them
/// unique within a watcher. A number that is no longer waited for is nobody's.
///
/// `now` never goes backwards; early or repeated expire() is harmless; no input throws.
class Activity {
public:
    explicit Activity(PollerContext& context) : m_context(context) {}
    virtual ~Activity() = default;
    Activity(const Activity&) = delete;
    Activity& operator=(const Activity&) = delete;

    /// True when the command is of this activity; it then says how it ended in its own time.
    virtual bool handleCommand(base::Instant now, PollerCommandId id,
                               const PollerCommand& handleCommand) = 0;
    /// Ends what goes on, and settles its commands.
    virtual void stop(base::Instant now) = 0;

    virtual bool handleAck(base::Instant, const base::Endpoint&, const wire::Ack&) { return false; }
    virtual bool handleNack(base::Instant, const base::Endpoint&, const wire::Nack&) {
        return false;
    }
    virtual bool handlePing(base::Instant, const base::Endpoint&, const wire::Ping&) {
        return false;
    }
    /// Alive, suspect, dead and user messages: `body` is without the type byte and borrowed for the
    /// call. They come before the ack of the same datagram or after it, as the sender packed them.
    virtual bool handleGossip(base::Instant, const base::Endpoint&, wire::MessageType,
                              base::BytesView) {
        return false;
    }
    /// The network did not take a datagram of ours.
    virtual bool handleSendError(base::Instant, const base::Endpoint&, const io::NetworkError&) {
        return false;
    }

    virtual bool handleOpened(base::Instant, io::ExchangeId) { return false; }
    virtual bool handleData(base::Instant, io::ExchangeId, base::BytesView) { return false; }
    virtual bool handleEnded(base::Instant, io::ExchangeId) { return false; }
    virtual bool onRoundFetchFailed(base::Instant, io::ExchangeId, const io::NetworkError&) {
        return false;
    }
    virtual bool handleResolved(base::Instant, io::ResolveId, std::span<const base::Endpoint>,
                                const base::LocalizedText&) {
        return false;
    }

    /// Does everything that is due at `now`.
    virtual void expire(base::Instant) {}
    virtual std::optional<base::Instant> deadline() const { return std::nullopt; }

protected:
    PollerContext& context() { return m_context; }
    const PollerContext& context() const { return m_context; }

private:
    PollerContext& m_context;
};

}  // namespace swimscope::poller
