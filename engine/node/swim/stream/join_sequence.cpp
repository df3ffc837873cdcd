#include "engine/node/swim/stream/join_sequence.h"

#include <algorithm>
#include <utility>

#include "engine/common/base/text_list.h"
#include "engine/node/swim/limits.h"

namespace swimscope::swim {

JoinSequence::JoinSequence(std::vector<std::string> seeds, std::uint16_t defaultPort,
                           base::Endpoint self, bool requireNames)
    : m_seeds(std::move(seeds)),
      m_defaultPort(defaultPort),
      m_self(self),
      m_requireNames(requireNames) {
    if (m_seeds.size() > kMaxSeeds) {
        m_failures.push_back({{},
                              {base::phrase("{0} seeds skipped (at most {1} per join)",
                                            m_seeds.size() - kMaxSeeds, kMaxSeeds),
                               base::ErrorCode::InvalidArgument}});
        m_seeds.resize(kMaxSeeds);
    }
}

JoinSequence::Step JoinSequence::next() {
    for (;;) {
        if (!m_targets.empty()) {
            const base::Endpoint to = m_targets.front();
            m_targets.pop_front();
            return Dial{to, m_currentNode};
        }
        finishSeedAttempt();
        if (m_nextSeed >= m_seeds.size()) {
            return Finished{};
        }
        std::optional<Lookup> lookup;
        startSeed(m_seeds[m_nextSeed++], lookup);
        if (lookup) {
            return *lookup;
        }
    }
}

void JoinSequence::startSeed(const std::string& text, std::optional<Lookup>& lookup) {
    m_current = text;
    m_currentAnswered = false;
    m_currentError = {};
    const auto seed = base::parseSeed(text, m_defaultPort);
    m_currentNode = seed ? seed->name : std::string();
    if (!seed) {
        m_currentError = {seed.error().text, base::ErrorCode::InvalidArgument};
    } else if (m_requireNames && seed->name.empty()) {
        m_currentError = {base::phrase("a node name is required (use NAME/HOST:PORT)"),
                          base::ErrorCode::InvalidArgument};
    } else if (seed->ip) {
        addTarget(base::Endpoint{*seed->ip, seed->port});
    } else {
        lookup = Lookup{seed->host, seed->port};
    }
}

void JoinSequence::addTarget(const base::Endpoint& to) {
    if (to.isSameAddress(m_self)) {
        m_currentError = {base::phrase("the address belongs to the local node"),
                          base::ErrorCode::LocalAddress};
    } else if (m_targets.size() < kMaxAddressesPerSeed) {
        m_targets.push_back(to);
    }
}

void JoinSequence::finishSeedAttempt() {
    if (m_current.empty() && m_currentError.text.empty()) {
        return;
    }
    if (m_currentAnswered) {
        m_answered.push_back(m_current);
    } else {
        m_failures.push_back(
            {m_current, m_currentError.text.empty()
                            ? base::Error{base::phrase("the seed did not resolve to an address"),
                                          base::ErrorCode::Unreachable}
                            : m_currentError});
    }
    m_current.clear();
    m_currentError = {};
}

void JoinSequence::dialSucceeded(std::size_t nodes) {
    m_currentAnswered = true;
    ++m_succeeded;
    m_nodes = std::max(m_nodes, nodes);
}

void JoinSequence::dialFailed(base::Error reason) {
    m_currentError = std::move(reason);
}

void JoinSequence::lookupFinished(std::span<const base::Endpoint> addresses,
                                  const base::LocalizedText& reason) {
    if (addresses.empty()) {
        m_currentError = {
            reason.empty() ? base::phrase("the host name did not resolve to an address") : reason,
            base::ErrorCode::Unreachable};
        return;
    }
    for (const auto& address : addresses) {
        addTarget(address);
    }
}

base::Phrase JoinSequence::describeFailure(const Failure& failure) {
    const base::LocalizedText& reason = failure.reason.text;
    // Most reasons already contain the seed address, so avoid repeating it.
    const bool includesSeed = failure.seed.empty() || reason.text().contains(failure.seed);
    return includesSeed ? reason.phrase() : base::phrase("{0}: {1}", failure.seed, reason);
}

base::Error JoinSequence::cause() const {
    base::Phrase failures;
    for (const Failure& failure : m_failures) {
        failures = failures.empty() ? describeFailure(failure)
                                    : base::phrase("{0}; {1}", failures, describeFailure(failure));
    }
    return {failures,
            m_failures.empty() ? base::ErrorCode::InvalidArgument : m_failures.back().reason.code};
}

base::Phrase JoinSequence::summary() const {
    const base::Phrase failures = cause().text.phrase();
    if (!ok()) {
        return m_failures.empty() ? base::phrase("Cannot join: no seed specified")
                                  : base::phrase("Cannot join any seed: {0}", failures);
    }
    std::string seedList;
    for (const std::string& answered : m_answered) {
        base::appendItem(seedList, ", ", answered);
    }
    const base::Phrase joined = base::phrase("Joined through {0} (member list has {1})", seedList,
                                             base::counted(m_nodes, "{0} node", "{0} nodes"));
    return failures.empty() ? joined : base::phrase("{0}. Failed seeds: {1}", joined, failures);
}

}  // namespace swimscope::swim
