#pragma once

#include <cstdint>
#include <unordered_map>

#include "tests/studies/checks/invariant.h"

/// Invariants on individual member list entries.
namespace swimscope::sim {

/// The incarnation of an alive or suspect member never decreases. A dead member returns only with a
/// higher incarnation or at a different address.
class MonotonicIncarnations : public Invariant {
public:
    const char* name() const override { return "monotonic incarnations"; }
    void onEvent(const RowChange& change, Violations& violations) override;
};

/// The only legal transitions are alive to suspect, suspect to alive, alive or suspect to dead or
/// left, and dead or left to alive or reaped.
class LegalTransitions : public Invariant {
public:
    const char* name() const override { return "legal state transitions"; }
    void onEvent(const RowChange& change, Violations& violations) override;
};

/// Checks that all nodes list the same address, metadata and protocol versions for a given member
/// and incarnation number. Restarted members are exempt, because a new process starts at
/// incarnation 1 again and may reuse a number with different data.
class OneMetaPerIncarnation : public Invariant {
public:
    const char* name() const override { return "unique metadata per incarnation"; }
    void onEvent(const RowChange& change, Violations& violations) override;

private:
    std::unordered_map<std::uint64_t, std::uint64_t> m_seen;
};

/// A running node that is not leaving never lists itself as suspect, dead or left.
class SelfAlwaysAlive : public Invariant {
public:
    const char* name() const override { return "self always alive"; }
    void onEvent(const RowChange& change, Violations& violations) override;
};

/// Every member list change emits exactly one event, so the list always matches the events.
class OneEventPerChange : public Invariant {
public:
    const char* name() const override { return "one event per change"; }
    void onEvent(const RowChange& change, Violations& violations) override;
    void auditMemberList(const GroundTruth& truth, HostId observer, base::Instant now,
                         std::span<const swim::Member> table,
                         std::span<const std::optional<TrackedRow>> expected,
                         Violations& violations) override;
};

}  // namespace swimscope::sim
