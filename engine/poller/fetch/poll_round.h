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
#include "engine/poller/event.h"
#include "engine/poller/limits.h"
#include "engine/poller/member_view.h"

namespace swimscope::poller {

/// Somebody to ask, and who is probably there; "" when nobody knows.
struct PollTarget {
    base::Endpoint address;
    std::string name;

    auto operator<=>(const PollTarget&) const = default;
};

/// One round of a sweep as bookkeeping: who is to be asked, who was, who answered. Everybody whom
/// an answer calls alive or suspect is asked once; at another address that somebody names only when
/// the first one failed. Whoever was given up and answers after all has answered. It asks nobody
/// itself.
class PollRound {
public:
    using AddressFilter = std::function<bool(const base::Endpoint&)>;

    /// Whom answers name where nobody may be asked is no part of the round; nothing: all may be.
    PollRound(PollerCommandId id, std::uint64_t number, base::Instant startedAt,
              base::Duration interval = {}, AddressFilter filter = {});

    PollerCommandId id() const { return m_progress.id; }
    std::uint64_t number() const { return m_progress.round; }

    /// A seed. False when it is known already, or one too many.
    bool add(PollTarget target);
    /// Somebody known from before, unless its name is being asked elsewhere.
    void addKnown(const PollTarget& target);
    /// A seed whose text or name brought no address.
    void addUnusable(std::string_view seed, const base::LocalizedText& reason);

    /// Somebody to ask now; false when nobody is left for the moment.
    bool next(PollTarget& out);
    /// An answer, also of somebody whom this round did not mean to ask; who can not be asked
    /// although it names them is told in `unusable`.
    void recordResponse(const PollTarget& target, const MemberView& view,
                        std::vector<FetchFailed>& unusable);
    void recordFailure(const PollTarget& target, const base::LocalizedText& reason);
    /// It was given by next(), and is not asked after all.
    void skip(const PollTarget& target);

    /// True when everybody has been asked and has answered or failed.
    bool isComplete() const {
        return m_waiting.empty() && m_progress.answered + m_progress.failed == m_progress.known;
    }
    /// `done` and `leftAlone` are left to whoever knows what else is awaited, and who is nowhere
    /// asked.
    PollProgress progress(base::Instant now) const;
    bool hasAnyResponse() const { return m_progress.answered > 0; }
    bool hasResponseFrom(const base::Endpoint& address) const;
    /// Nobody's answer sent us to this member: only its own word says that it lives.
    bool wasMissed(const std::string& name, const base::Endpoint& address) const;
    /// "3 of 3 members answered in 12 ms", or why nobody did.
    base::Phrase summary(base::Instant now) const;

private:
    enum class AddressState : std::uint8_t { Waiting, Requested, Responded, Failed, Unusable };
    struct NodeProgress {
        bool responded = false;
        bool pending = false;
        std::vector<base::Endpoint> alternateAddresses;
    };

    /// Behind a forward or a load balancer: where others answer at their own addresses, it is
    /// looked for at its own too.
    void queueAdvertisedAddress(const MemberView& view);
    void consider(const ViewRow& row, const MemberView& view, std::vector<FetchFailed>& unusable);
    bool isFull() const { return m_progress.known >= kMaxHosts; }
    bool isFiltered(const ViewRow& row, const MemberView& view) const;
    void countResponse(const PollTarget& target);

    PollProgress m_progress;
    AddressFilter m_filter;
    base::Instant m_startedAt;
    std::deque<PollTarget> m_waiting;
    std::unordered_map<base::Endpoint, AddressState, base::EndpointHash> m_addresses;
    std::unordered_map<std::string, NodeProgress> m_names;
    /// Identities looked at: most rows of a sweep say what an earlier one said.
    std::unordered_map<const wire::Identity*, wire::IdentityRef> m_considered;
    /// Somebody answered where it says that it is.
    bool m_advertisedAddressReached = false;
    /// Where those say that they are who answered somewhere else.
    std::vector<PollTarget> m_advertisedTargets;
    /// Who failed, and why.
    std::map<std::string, base::LocalizedText> m_failures;
};

}  // namespace swimscope::poller
