#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <variant>
#include <vector>

#include "engine/sim/cluster/cluster.h"
#include "engine/sim/ids.h"

/// What a script says must be so at a moment of its run.
namespace swimscope::sim {

/// Every running host (that does not leave) lists exactly those hosts; or not so.
struct Converged {
    bool expected = true;
};
/// What the observers (none named: all that run, `subject` aside) believe of a host. Nothing as the
/// state: they have no row of it.
struct StateReported {
    HostId subject = kNoHost;
    std::optional<swim::State> state;
    std::vector<HostId> observers;
};
/// Whether any of the observers ever reported this of a host, up to now.
struct StateEverReported {
    HostId subject = kNoHost;
    swim::State state = swim::State::Suspect;
    bool expected = true;
    std::vector<HostId> observers;
};
/// The observers know these metadata of a host.
struct MetaKnown {
    HostId subject = kNoHost;
    std::string meta;
    std::vector<HostId> observers;
};
/// At most, or at least, so many deaths were declared of hosts that ran.
struct FalseDeathsAtMost {
    std::uint64_t count = 0;
};
struct FalseDeathsAtLeast {
    std::uint64_t count = 0;
};
/// The observers know a host at this incarnation.
struct IncarnationKnown {
    HostId subject = kNoHost;
    std::uint32_t incarnation = 0;
    std::vector<HostId> observers;
};
/// The first node whose own probe of the subject failed was `by`.
struct FirstSuspectedBy {
    HostId subject = kNoHost;
    HostId by = kNoHost;
};
/// When a probe of the subject failed last, so many of the helpers asked had sent a nack.
struct NacksReceived {
    HostId subject = kNoHost;
    std::uint32_t received = 0;
    std::uint32_t expected = 0;
};
/// The host's own health score, which is 0 when it is well, is at least `least` and at most `most`.
struct HealthWithin {
    HostId subject = kNoHost;
    std::uint32_t min = 0;
    std::uint32_t max = 0;
};
/// Its process runs, and is not stopped.
struct Running {
    HostId subject = kNoHost;
};
/// The hosts got this user message (none named: all that run).
struct MessageReached {
    std::string text;
    std::vector<HostId> hosts;
};

using ScriptAssertion =
    std::variant<Converged, StateReported, StateEverReported, MetaKnown, FalseDeathsAtMost,
                 FalseDeathsAtLeast, IncarnationKnown, FirstSuspectedBy, NacksReceived,
                 HealthWithin, Running, MessageReached>;

/// Whether it can only be checked by whoever remembered the run.
bool needsHistory(const ScriptAssertion& assertion);

/// Remembers what claims about the past need.
class AssertionHistory : public RunListener {
public:
    void onEvent(const events::EventRecord& report) override;

    void clear();

    bool wasEverReported(HostId observer, const std::string& subject, swim::State state) const {
        return m_reportedStates.contains({observer, subject, state});
    }
    bool hasReceived(HostId host, const std::string& text) const {
        return m_received.contains({host, text});
    }
    /// Whose own probe of the subject failed first; kNoHost when none did.
    HostId firstSuspecter(const std::string& subject) const;
    /// The last probe of the subject that failed; null when none did.
    const swim::ProbeFailed* lastFailure(const std::string& subject) const;

private:
    std::set<std::tuple<HostId, std::string, swim::State>> m_reportedStates;
    std::set<std::pair<HostId, std::string>> m_received;
    /// By subject.
    std::map<std::string, HostId> m_firstSuspecters;
    std::map<std::string, swim::ProbeFailed> m_failures;
};

/// Nothing when the claim holds; else one sentence that says what is so instead.
std::optional<base::Phrase> checkAssertion(const Cluster& cluster, const AssertionHistory& history,
                                           const ScriptAssertion& assertion);

}  // namespace swimscope::sim
