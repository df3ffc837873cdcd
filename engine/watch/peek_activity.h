#pragma once

#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>

#include "engine/watch/activity.h"
#include "engine/watch/former_members.h"
#include "engine/watch/readings.h"
#include "engine/watch/sweep.h"

namespace swimscope::watch {

/// Peeks and sweeps: who is to be read, and what is told of it. In each round of a sweep everybody
/// is asked whom somebody calls living; then, beside the rounds and with little patience, whoever
/// is held dead, has left or is named no more, because what answers is not dead.
class PeekActivity final : public Activity, private Readings::Owner {
public:
    explicit PeekActivity(Context& context) : Activity(context), m_readings(context, *this) {}

    bool command(base::Instant now, CommandId id, const Command& command) override;
    void stop(base::Instant now) override;
    bool ack(base::Instant now, const base::Endpoint& from, const wire::Ack& ack) override;
    bool undelivered(base::Instant now, const base::Endpoint& to,
                     const machine::NetworkError& error) override;
    bool opened(base::Instant now, machine::ExchangeId id) override;
    bool data(base::Instant now, machine::ExchangeId id, base::BytesView bytes) override;
    bool ended(base::Instant now, machine::ExchangeId id) override;
    bool failed(base::Instant now, machine::ExchangeId id,
                const machine::NetworkError& error) override;
    bool resolved(base::Instant now, machine::ResolveId id,
                  std::span<const base::Endpoint> addresses, const base::Words& why) override;
    void expire(base::Instant now) override;
    std::optional<base::Instant> deadline() const override;

private:
    /// A Peek command: the addresses of one name are tried until one answers.
    struct Request {
        std::string at;
        std::string name;
        std::deque<base::Endpoint> places;
        base::Words why;
    };
    /// A Sweep command, from round to round.
    struct Standing {
        CommandId id = 0;
        Sweep sweep;
        std::uint64_t rounds = 0;
        /// Of the round that goes on; seeds that are still being looked up keep it open.
        std::unique_ptr<SweepRound> round;
        std::size_t lookups = 0;
        /// Of this round, outside of the seeds' networks.
        std::size_t strangersAsked = 0;
        /// Everybody else has been asked, and whoever is held gone is next.
        bool lookedForTheGone = false;
        /// KnownMembers::version() after the last round.
        std::optional<std::uint64_t> known;
        std::size_t quietRounds = 0;
        /// Until the next round.
        base::Duration every{};
        /// The last time that a round had anything to do but wait for the silent.
        base::Instant lastWork{};
        std::optional<base::Instant> nextRound;
        bool everAnswered = false;

        SweepProgress progress(base::Instant now, const KnownMembers& contacts) const;
    };
    /// A name that is being looked up, for a request or for the round.
    struct Lookup {
        std::optional<CommandId> request;
        std::string text;
        std::string name;
    };

    std::string placedAt(const base::Endpoint& place) const override;
    void answered(base::Instant now, const Readings::Request& request,
                  const ViewRef& view) override;
    void unanswered(base::Instant now, const Readings::Request& request,
                    const MemberReading::Trouble& trouble) override;
    void failed(base::Instant now, const Readings::Request& request,
                const MemberReading::Trouble& trouble) override;
    void requestFailed(base::Instant now, CommandId request,
                       const MemberReading::Trouble& trouble) override;

    void begin(CommandId id, const Peek& peek);
    void begin(base::Instant now, CommandId id, const Sweep& sweep);
    void tryNextPlace(CommandId id);
    void endStanding(const std::string& how);
    void startRound(base::Instant now);
    void addSeed(const std::string& text);
    void proceed(base::Instant now);
    bool feedRound();
    bool lookFor(const std::string& name, const base::Endpoint& place);
    bool lookForTheGone();
    void endRoundIfComplete(base::Instant now);
    bool roundComplete() const;
    void tellProgress(base::Instant now);

    Readings m_readings;
    FormerMembers m_former;
    std::map<machine::ResolveId, Lookup> m_lookups;
    std::map<CommandId, Request> m_requests;
    std::optional<Standing> m_standing;
    /// Somebody answered at a loopback address, so the cluster is on this computer.
    bool m_local = false;
};

}  // namespace swimscope::watch
