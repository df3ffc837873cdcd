#pragma once

#include <deque>
#include <map>
#include <optional>

#include "engine/watch/identity_cache.h"
#include "engine/watch/member_reading.h"
#include "engine/watch/sweep.h"
#include "engine/watch/throttle.h"

namespace swimscope::watch {

/// Who is being read at the moment, and who waits for it. Each is read on its own: whoever says
/// nothing for a while gives its place to the next and is waited for beside them. At one address
/// only one reading goes on.
class Readings {
public:
    /// Somebody to read, for a person's own request, or for whatever round goes on.
    struct Request {
        Target target;
        std::optional<CommandId> request;
        /// Everybody holds it dead or has forgotten it.
        bool heldGone = false;
    };
    /// Is not to call back into Readings, except for add().
    class Owner {
    public:
        virtual ~Owner() = default;
        /// Whom the tables place at an address; "" nobody.
        virtual std::string placedAt(const base::Endpoint& place) const = 0;
        /// A table; once more when its observer was found later.
        virtual void answered(base::Instant now, const Request& request, const ViewRef& view) = 0;
        /// Nothing seems to come. An answer may still follow.
        virtual void unanswered(base::Instant now, const Request& request,
                                const MemberReading::Trouble& trouble) = 0;
        /// All that is to be learnt of it for a round has been told.
        virtual void failed(base::Instant now, const Request& request,
                            const MemberReading::Trouble& trouble) = 0;
        /// Nothing will come, and a person waits for it.
        virtual void requestFailed(base::Instant now, CommandId request,
                                   const MemberReading::Trouble& trouble) = 0;
    };

    Readings(Context& context, Owner& owner)
        : m_context(context), m_owner(owner), m_throttle(context.options) {}

    void add(Request request);
    /// Ends whatever nobody asked for.
    void dropRound();
    /// Somebody held gone waits or is asked.
    bool asksTheGone() const;

    /// Who answers at an address, as far as known; "" nobody.
    std::string residentOf(const base::Endpoint& place) const;

    /// The conversation on that stream; call attend() after it was told something.
    Conversation* on(machine::ExchangeId id);
    bool ack(base::Instant now, const wire::Ack& ack);
    bool undelivered(const base::Endpoint& to, const machine::NetworkError& error);
    /// To be called when bytes have come: cuts the longest answer when all are too long.
    void keepMemoryBounded(base::Instant now);
    /// Does what is due, tells the news, and starts who may start.
    void attend(base::Instant now);
    std::optional<base::Instant> deadline() const;

private:
    struct Running {
        Request request;
        std::unique_ptr<MemberReading> reading;
        /// A round waits for it.
        bool ofRound = false;
        bool holdsSlot = true;
        /// Nothing becomes of it before, unless something comes for it: then this is the past.
        base::Instant due = base::Instant::min();
    };

    static base::Instant dueOf(const Running& running);
    void tellNews(base::Instant now, Running& running);
    void finish(base::Instant now, const Running& running);
    void startAll(base::Instant now);
    void consider(base::Instant now, Request request);
    void start(base::Instant now, Request request);

    Context& m_context;
    Owner& m_owner;
    IdentityCache m_identities;
    Throttle m_throttle;
    std::map<base::Endpoint, Running> m_running;
    std::map<base::Endpoint, Resident> m_residents;
    /// Who may be read as soon as there is a slot; who is held gone comes after all others.
    std::deque<Request> m_ready;
    std::deque<Request> m_gone;
    std::multimap<base::Instant, Request> m_later;
    /// When the next slot comes, while somebody waits for one.
    std::optional<base::Instant> m_nextSlot;
};

}  // namespace swimscope::watch
