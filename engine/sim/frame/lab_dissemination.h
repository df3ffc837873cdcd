#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "engine/base/time.h"
#include "engine/sim/frame/timeline_mark.h"
#include "engine/sim/ids.h"

/// Immutable values that describe how one update spread.
namespace swimscope::sim {

enum class UpdateKind : std::uint8_t { Alive, Suspect, Dead, Left, Text, Meta };

/// The number of nodes that have received a gossip update, and the number of running nodes, at a
/// given time after the update started.
struct CoverageSample {
    base::Duration elapsed{};
    std::uint32_t informed = 0;
    std::uint32_t members = 0;

    double coverage() const {
        return members == 0 ? 0 : static_cast<double>(informed) / static_cast<double>(members);
    }
    bool operator==(const CoverageSample&) const = default;
};

/// Parameters and predictions of the logistic dissemination model.
struct DisseminationPrediction {
    std::size_t members = 0;
    double fanOut = 0;
    base::Duration interval{};
    /// Packet loss probability, from 0 to 1.
    double loss = 0;
    /// Number of times each node transmits an update.
    std::uint32_t retransmitLimit = 0;
    base::Duration timeToHalf{};
    base::Duration timeTo99Percent{};
    /// Pairs of elapsed seconds and informed fraction.
    std::vector<std::pair<double, double>> curve;
};

struct LabDissemination {
    /// Increases with every change.
    std::uint64_t revision = 0;
    TimelineMark mark;
    UpdateKind kind = UpdateKind::Text;
    /// `subject` is the node that the update is about, or kNoHost for a user message. `origin` is
    /// the node where the update originated.
    HostId subject = kNoHost;
    HostId origin = kNoHost;
    std::uint32_t incarnation = 0;
    std::string text;

    /// Progress from 0 to 1 while the simulation is being replayed to find the moment at which the
    /// update originated; nullopt afterward.
    std::optional<double> searchProgress;
    /// True if replaying the current timeline branch found no gossip update (state change,
    /// broadcast or metadata update) that starts at the selected timeline event `mark`.
    bool notFound = false;
    /// True once the spread of the update has been followed for the maximum time, so the results
    /// are final.
    bool finished = false;
    base::Instant startedAt{};
    /// Time up to which the update has been tracked.
    base::Instant until{};

    /// Coverage samples, oldest first. Each value holds until the next sample.
    std::shared_ptr<const std::vector<CoverageSample>> samples;
    std::uint32_t informed = 0;
    std::uint32_t members = 0;
    /// Hosts that have the update, sorted by ID.
    std::shared_ptr<const std::vector<HostId>> informedHosts;
    /// Number of hosts that missed the update but have a newer one about the same node.
    std::uint32_t supersededCount = 0;
    /// Time until 50%, 99% and 100% of the nodes had the update.
    std::optional<base::Duration> timeToHalf;
    std::optional<base::Duration> timeTo99Percent;
    std::optional<base::Duration> timeToAll;
    /// Number of UDP packets that carried the update, including probes on which it was piggybacked.
    /// Unset if packets are encrypted.
    std::optional<std::uint64_t> transmissions;
    DisseminationPrediction prediction;
};

}  // namespace swimscope::sim
