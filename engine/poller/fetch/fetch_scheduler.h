#pragma once

#include <deque>
#include <map>
#include <optional>

#include "engine/poller/fetch/identity_cache.h"
#include "engine/poller/fetch/member_fetch.h"
#include "engine/poller/fetch/poll_round.h"
#include "engine/poller/fetch/throttle.h"

namespace swimscope::poller {

/// Who is being read at the moment, and who waits for it. Each is read on its own: whoever says
/// nothing for a while gives its place to the next and is waited for beside them. At one address
/// only one reading goes on.
class FetchScheduler {
public:
    /// Somebody to read, for a person's own request, or for whatever round goes on.
    struct Request {
        PollTarget target;
        std::optional<PollerCommandId> commandId;
        /// Everybody holds it dead or has forgotten it.
        bool presumedDown = false;
    };
    /// Is not to call back into Readings, except for add().
    class Listener {
    public:
        virtual ~Listener() = default;
        /// Whom the tables place at an address; "" nobody.
        virtual std::string nameAtAddress(const base::Endpoint& address) const = 0;
        /// A table; once more when its observer was found later.
        virtual void onFetchSucceeded(base::Instant now, const Request& request,
                                      const MemberViewRef& view) = 0;
        /// Nothing seems to come. An answer may still follow.
        virtual void onFetchFailed(base::Instant now, const Request& request,
                                   const MemberFetch::FailureInfo& failure) = 0;
        /// All that is to be learnt of it for a round has been told.
        virtual void onRoundFetchFailed(base::Instant now, const Request& request,
                                        const MemberFetch::FailureInfo& failure) = 0;
        /// Nothing will come, and a person waits for it.
        virtual void onCommandFailed(base::Instant now, PollerCommandId request,
                                     const MemberFetch::FailureInfo& failure) = 0;
    };

    FetchScheduler(PollerContext& context, Listener& listener)
        : m_context(context), m_listener(listener), m_throttle(context.options) {}

    void add(Request request);
    /// Ends whatever nobody asked for.
    void cancelRound();
    /// Somebody held gone waits or is asked.
    bool hasDownNodeFetches() const;

    /// Who answers at an address, as far as known; "" nobody.
    std::string responderName(const base::Endpoint& address) const;

    /// The conversation on that stream; call attend() after it was told something.
    TcpRequest* findRequest(io::ExchangeId id);
    bool handleAck(base::Instant now, const wire::Ack& handleAck);
    bool handleSendError(const base::Endpoint& to, const io::NetworkError& error);
    /// To be called when bytes have come: cuts the longest answer when all are too long.
    void enforceBufferLimit(base::Instant now);
    /// Does what is due, tells the news, and starts who may start.
    void process(base::Instant now);
    std::optional<base::Instant> deadline() const;

private:
    struct ActiveFetch {
        Request request;
        std::unique_ptr<MemberFetch> fetch;
        /// A round waits for it.
        bool inRound = false;
        bool hasSlot = true;
        /// Nothing becomes of it before, unless something comes for it: then this is the past.
        base::Instant due = base::Instant::min();
    };

    static base::Instant nextDeadline(const ActiveFetch& running);
    void dispatchUpdates(base::Instant now, ActiveFetch& running);
    void finish(base::Instant now, const ActiveFetch& running);
    void startAll(base::Instant now);
    void schedule(base::Instant now, Request request);
    void start(base::Instant now, Request request);

    PollerContext& m_context;
    Listener& m_listener;
    IdentityCache m_identities;
    Throttle m_throttle;
    std::map<base::Endpoint, ActiveFetch> m_running;
    std::map<base::Endpoint, ResponderHistory> m_responders;
    /// Who may be read as soon as there is a slot; who is held gone comes after all others.
    std::deque<Request> m_ready;
    std::deque<Request> m_presumedDown;
    std::multimap<base::Instant, Request> m_deferred;
    /// When the next slot comes, while somebody waits for one.
    std::optional<base::Instant> m_nextSlot;
};

}  // namespace swimscope::poller
