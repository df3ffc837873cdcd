#pragma once

#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <set>

#include "engine/monitor/poller/fetch/identity_cache.h"
#include "engine/monitor/poller/fetch/member_fetch.h"
#include "engine/monitor/poller/fetch/poll_round.h"
#include "engine/monitor/poller/fetch/throttle.h"

namespace swimscope::poller {

/// Schedules and runs concurrent member list fetches, at most one per address. A fetch that has
/// been idle for a while releases its slot to the next queued fetch but continues to wait for a
/// response.
class FetchScheduler {
public:
    /// A fetch for a FetchMembers command, for a PollMembers command or for the current poll round.
    struct Request {
        PollTarget target;
        /// Set for a FetchMembers command.
        std::optional<PollerCommandId> commandId;
        /// True if every fetched member list shows the node as dead or no longer lists it.
        bool presumedDown = false;
        /// True for a PollMembers command.
        bool isUrgent = false;

        /// Returns true if the poll round waits for the result.
        bool isInRound() const { return !commandId && !presumedDown && !isUrgent; }
    };
    /// Receives fetch results. The callbacks must not call into FetchScheduler, except for add().
    class Listener {
    public:
        virtual ~Listener() = default;
        /// Called from a task when a fetch has progressed. Must schedule a call of process().
        virtual void onFetchChanged() = 0;
        /// Returns the name of the node listed at `address`, or an empty string.
        virtual std::string nameAtAddress(const base::Endpoint& address) const = 0;
        /// Called with a fetched member list. A push/pull response does not name its sender, so the
        /// sender is identified by pings. If that finishes after the first call, this function is
        /// called again with the name set.
        virtual void onFetchSucceeded(base::Instant now, const Request& request,
                                      const MemberViewRef& view) = 0;
        /// Called when a fetch fails or stalls. A response may still follow.
        virtual void onFetchFailed(base::Instant now, const Request& request,
                                   const FetchFailure& failure) = 0;
        /// Called when a fetch that belongs to the poll round has failed and the follow-up pings to
        /// the node are done. The round then stops waiting for the node.
        virtual void onRoundFetchFailed(base::Instant now, const Request& request,
                                        const FetchFailure& failure) = 0;
        /// Called when the fetch for a FetchMembers command has finally failed.
        virtual void onCommandFailed(base::Instant now, PollerCommandId request,
                                     const FetchFailure& failure) = 0;
    };

    FetchScheduler(PollerContext& context, Listener& listener)
        : m_context(context), m_listener(listener), m_throttle(context.options) {}

    void add(Request request);
    /// Cancels all fetches that do not belong to a FetchMembers command.
    void cancelRound();
    /// Returns true while a fetch that rechecks a dead, left or reaped node is still queued or has
    /// no result yet.
    bool hasDownNodeFetches() const;
    /// Returns true if the list that `request` fetches is subject to SavedNodes::canAccept.
    bool isSavedNode(const Request& request) const;

    /// Returns the name of the node that last responded at `address`, or an empty string.
    std::string responderName(const base::Endpoint& address) const;

    /// Passes results to the listener and starts queued fetches.
    void process(base::Instant now);
    std::optional<base::Instant> deadline() const;

private:
    struct ActiveFetch {
        Request request;
        std::unique_ptr<MemberFetch> fetch;
        /// True if the poll round is waiting for this fetch.
        bool inRound = false;
        bool hasSlot = true;
        /// The share of this fetch in `m_bufferedBytes`.
        std::size_t bufferedBytes = 0;
    };

    void handleChange(base::Instant now, const base::Endpoint& address);
    void dispatchUpdates(base::Instant now, ActiveFetch& running);
    void finish(base::Instant now, const ActiveFetch& running);
    /// Truncates the largest incomplete response if the total exceeds kMaxBufferedBytes.
    void enforceBufferLimit();
    bool hasEligibleFetch() const;
    void startQueuedFetches(base::Instant now);
    void schedule(base::Instant now, Request request);
    /// Completes a request with `failure` without contacting the node.
    void omit(base::Instant now, const Request& request, const FetchFailure& failure);
    void start(base::Instant now, Request request);

    PollerContext& m_context;
    Listener& m_listener;
    IdentityCache m_identities;
    Throttle m_throttle;
    std::map<base::Endpoint, ActiveFetch> m_running;
    /// Addresses of the fetches that have progressed since process().
    std::set<base::Endpoint> m_changed;
    std::size_t m_bufferedBytes = 0;
    std::map<base::Endpoint, ResponderHistory> m_responders;
    /// Fetches waiting for a free concurrency slot. Fetches that only recheck dead, left or reaped
    /// nodes have the lowest priority.
    std::deque<Request> m_ready;
    std::deque<Request> m_presumedDown;
    /// Fetches for commands. They alternate with those in `m_ready`, so that neither queue starves.
    std::deque<Request> m_urgent;
    bool m_wasLastUrgent = false;
    std::multimap<base::Instant, Request> m_deferred;
    /// Time at which the rate limit allows the next queued fetch.
    std::optional<base::Instant> m_nextSlot;
};

}  // namespace swimscope::poller
