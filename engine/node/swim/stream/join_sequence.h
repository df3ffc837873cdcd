#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <span>
#include <string>
#include <variant>
#include <vector>

#include "engine/common/base/address.h"
#include "engine/common/base/result.h"
#include "engine/common/base/seed.h"

namespace swimscope::swim {

/// Tracks one join command. Tries every address of every seed in turn, and allows partial success
/// (protocol.md 6.2). Call next(), perform the step, report its result and repeat.
class JoinSequence {
public:
    struct Dial {
        base::Endpoint to;
        /// The seed's node name, or empty if none was given.
        std::string node = {};
    };
    struct Lookup {
        std::string host;
        std::uint16_t port = 0;
    };
    struct Finished {};
    using Step = std::variant<Dial, Lookup, Finished>;

    /// `self` is the advertised address, which is never dialed. `requireNames` rejects seeds
    /// without a node name.
    JoinSequence(std::vector<std::string> seeds, std::uint16_t defaultPort, base::Endpoint self,
                 bool requireNames = false);

    Step next();
    /// Report the result of the last Dial step.
    void dialSucceeded(std::size_t nodes);
    void dialFailed(base::Error reason);
    /// Reports the result of the last Lookup step.
    void lookupFinished(std::span<const base::Endpoint> addresses,
                        const base::LocalizedText& reason);

    bool ok() const { return m_succeeded > 0; }
    /// Returns a sentence that lists the seeds that responded and the reason for each failure.
    base::Phrase summary() const;
    /// Returns the reason for each failed seed, with the code of the last one.
    base::Error cause() const;

private:
    struct Failure {
        std::string seed;
        base::Error reason;
    };

    void startSeed(const std::string& text, std::optional<Lookup>& lookup);
    void addTarget(const base::Endpoint& to);
    void finishSeedAttempt();
    static base::Phrase describeFailure(const Failure& failure);

    std::vector<std::string> m_seeds;
    std::uint16_t m_defaultPort;
    base::Endpoint m_self;
    bool m_requireNames;
    std::size_t m_nextSeed = 0;
    std::string m_current;
    bool m_currentAnswered = false;
    base::Error m_currentError;
    std::string m_currentNode;
    std::deque<base::Endpoint> m_targets;
    std::vector<std::string> m_answered;
    std::vector<Failure> m_failures;
    std::size_t m_succeeded = 0;
    std::size_t m_nodes = 0;
};

}  // namespace swimscope::swim
