#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "engine/common/base/time.h"
#include "engine/node/swim/event.h"
#include "engine/simulator/sim/cluster/fault.h"
#include "engine/simulator/sim/cluster/ground_truth.h"
#include "engine/simulator/sim/ids.h"
#include "engine/simulator/sim/network/message_view.h"

namespace swimscope::sim {

/// One violation of an invariant.
struct Violation {
    const char* invariant = "";
    HostId observer = kNoHost;
    base::Instant instant{};
    /// One-sentence description.
    std::string text;
};

/// Collects violations. Stores the first 100 and only counts the rest.
class Violations {
public:
    void add(Violation violation) {
        ++m_count;
        if (m_stored.size() < kMaxStored) {
            m_stored.push_back(std::move(violation));
        }
    }
    const std::vector<Violation>& stored() const { return m_stored; }
    std::uint64_t count() const { return m_count; }

private:
    static constexpr std::size_t kMaxStored = 100;
    std::vector<Violation> m_stored;
    std::uint64_t m_count = 0;
};

/// An entry of a node's member list, as reconstructed from the node's events.
struct TrackedRow {
    swim::State state = swim::State::Dead;
    std::uint32_t incarnation = 0;
    /// Hash of the address.
    std::uint32_t address = 0;

    bool operator==(const TrackedRow&) const = default;
};

/// A node event and the member list change that it caused. The references are valid only during the
/// call.
struct RowChange {
    const GroundTruth& truth;
    HostId observer = kNoHost;
    base::Instant now{};
    const swim::Event& event;
    /// The host that the event is about, or kNoHost if it is not about a member.
    HostId subject = kNoHost;
    /// The member carried by the event, or null.
    const swim::Member* member = nullptr;
    /// The entry before and after the event; nullopt if the member is not listed.
    std::optional<TrackedRow> before;
    std::optional<TrackedRow> after;
    /// True if the invariant checker has received every event of the observer's current process.
    /// False if that process started before checking began, so earlier events for this entry may
    /// have been missed.
    bool hasFullHistory = true;
};

/// A node's externally visible state after an input.
struct NodeSample {
    base::Instant now{};
    /// True if this step was triggered by a timer, through a call to the node's expire().
    bool expired = false;
    std::optional<base::Instant> deadline;
    /// Number of queued broadcasts. Measuring the queue is expensive, so it is done only
    /// occasionally, and the value is 0 in all other samples.
    std::uint64_t queued = 0;
};

/// A rule that must hold in every run. Receives the events of the run and keeps its own state.
class Invariant {
public:
    virtual ~Invariant() = default;
    /// Returns the short name that identifies the invariant in a violation.
    virtual const char* name() const = 0;
    virtual void onEvent(const RowChange&, Violations&) {}
    virtual void onSample(const GroundTruth&, HostId, const NodeSample&, Violations&) {}
    /// Called for each message that a host sends, even if the network drops the message.
    virtual void onMessage(const MessageView&) {}
    virtual void onFaultApplied(const GroundTruth&, base::Instant, const Fault&, Violations&) {}
    /// Compares a node's full member list with the entries reconstructed from its events. Both are
    /// sorted by name.
    virtual void auditMemberList(const GroundTruth&, HostId, base::Instant,
                                 std::span<const swim::Member>,
                                 std::span<const std::optional<TrackedRow>>, Violations&) {}
    /// Called once at the end of the run.
    virtual void onRunEnded(const GroundTruth&, base::Instant, Violations&) {}
};

}  // namespace swimscope::sim
