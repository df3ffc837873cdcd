#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

#include "engine/base/address.h"
#include "engine/base/endpoint_hash.h"
#include "engine/base/time.h"
#include "engine/watch/event.h"
#include "engine/watch/limits.h"
#include "engine/watch/view.h"

namespace swimscope::watch {

/// Somebody to ask, and who is probably there; "" when nobody knows.
struct Target {
    base::Endpoint at;
    std::string name;

    auto operator<=>(const Target&) const = default;
};

/// One round of a sweep as bookkeeping: who is to be asked, who was, who answered. Everybody whom
/// an answer calls alive or suspect is asked once; at another address that somebody names only when
/// the first one failed. Whoever was given up and answers after all has answered. It asks nobody
/// itself.
class SweepRound {
public:
    using MayBeAsked = std::function<bool(const base::Endpoint&)>;

    /// Whom answers name where nobody may be asked is no part of the round; nothing: all may be.
    SweepRound(CommandId id, std::uint64_t number, base::Instant startedAt,
               base::Duration every = {}, MayBeAsked mayBeAsked = {});

    CommandId id() const { return m_progress.id; }
    std::uint64_t number() const { return m_progress.round; }

    /// A seed. False when it is known already, or one too many.
    bool add(Target target);
    /// Somebody known from before, unless its name is being asked elsewhere.
    void addKnown(const Target& target);
    /// A seed whose text or name brought no address.
    void addUnusable(std::string_view seed, const base::Words& why);

    /// Somebody to ask now; false when nobody is left for the moment.
    bool next(Target& out);
    /// An answer, also of somebody whom this round did not mean to ask; who can not be asked
    /// although it names them is told in `unusable`.
    void answered(const Target& asked, const View& view, std::vector<Unanswered>& unusable);
    void failed(const Target& asked, const base::Words& why);
    /// It was given by next(), and is not asked after all.
    void leaveAlone(const Target& target);

    /// True when everybody has been asked and has answered or failed.
    bool complete() const {
        return m_waiting.empty() && m_progress.answered + m_progress.failed == m_progress.known;
    }
    /// `done` and `leftAlone` are left to whoever knows what else is awaited, and who is nowhere
    /// asked.
    SweepProgress progress(base::Instant now) const;
    bool anybodyAnswered() const { return m_progress.answered > 0; }
    bool answeredAt(const base::Endpoint& place) const;
    /// Nobody's answer sent us to this member: only its own word says that it lives.
    bool passedOver(const std::string& name, const base::Endpoint& place) const;
    /// "3 of 3 members answered in 12 ms", or why nobody did.
    base::Sentence summary(base::Instant now) const;

private:
    enum class Place : std::uint8_t { Waiting, Asked, Answered, Failed, Unusable };
    struct Known {
        bool answered = false;
        bool asking = false;
        std::vector<base::Endpoint> others;
    };

    /// Behind a forward or a load balancer: where others answer at their own addresses, it is
    /// looked for at its own too.
    void lookElsewhere(const View& view);
    void consider(const Row& row, const View& view, std::vector<Unanswered>& unusable);
    bool full() const { return m_progress.known >= kMaxHosts; }
    bool leavesAlone(const Row& row, const View& view) const;
    void countAnswer(const Target& asked);

    SweepProgress m_progress;
    MayBeAsked m_mayBeAsked;
    base::Instant m_startedAt;
    std::deque<Target> m_waiting;
    std::unordered_map<base::Endpoint, Place, base::EndpointHash> m_places;
    std::unordered_map<std::string, Known> m_names;
    /// Identities looked at: most rows of a sweep say what an earlier one said.
    std::unordered_map<const wire::Identity*, wire::IdentityRef> m_considered;
    /// Somebody answered where it says that it is.
    bool m_someAtHome = false;
    /// Where those say that they are who answered somewhere else.
    std::vector<Target> m_elsewhere;
    /// Who failed, and why.
    std::map<std::string, base::Words> m_failures;
};

}  // namespace swimscope::watch
