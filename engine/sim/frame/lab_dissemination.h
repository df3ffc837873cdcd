#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "engine/base/time.h"
#include "engine/sim/frame/mark.h"
#include "engine/sim/ids.h"

/// How one update spread, as immutable values.
namespace swimscope::sim {

enum class UpdateKind : std::uint8_t { Alive, Suspect, Dead, Left, Text, Meta };

/// So long after the update began so many of the nodes that ran then knew it.
struct CoverageSample {
    base::Duration elapsed{};
    std::uint32_t informed = 0;
    std::uint32_t members = 0;

    double coverage() const {
        return members == 0 ? 0 : static_cast<double>(informed) / static_cast<double>(members);
    }
    bool operator==(const CoverageSample&) const = default;
};

/// What the logistic curve of a dissemination is made from, and what it says.
struct SpreadTheory {
    std::size_t members = 0;
    double fanOut = 0;
    base::Duration interval{};
    /// Of one datagram, from 0 to 1.
    double loss = 0;
    /// How often one node retells one update.
    std::uint32_t retransmitLimit = 0;
    base::Duration timeToHalf{};
    base::Duration timeTo99Percent{};
    /// Seconds and the share that knows.
    std::vector<std::pair<double, double>> curve;
};

struct LabDissemination {
    /// Grows with every change.
    std::uint64_t revision = 0;
    Mark mark;
    UpdateKind kind = UpdateKind::Text;
    /// Whom it is about; kNoHost for a text. And who knew it first.
    HostId subject = kNoHost;
    HostId origin = kNoHost;
    std::uint32_t incarnation = 0;
    std::string text;

    /// Its beginning is still being looked for: how far that is, from 0 to 1.
    std::optional<double> searchProgress;
    /// On the present branch nothing began at that mark that could be followed.
    bool notFound = false;
    /// It is followed no further: all know it, or it has had its time.
    bool finished = false;
    base::Instant startedAt{};
    /// Up to here.
    base::Instant until{};

    /// Steps, oldest first; the share holds until the next one.
    std::shared_ptr<const std::vector<CoverageSample>> samples;
    std::uint32_t informed = 0;
    std::uint32_t members = 0;
    /// Those that know it, by number.
    std::shared_ptr<const std::vector<HostId>> informedHosts;
    /// Of those that do not know it: how many have newer news of the same node instead.
    std::uint32_t supersededCount = 0;
    /// When half, 99 of 100 and all of them knew.
    std::optional<base::Duration> timeToHalf;
    std::optional<base::Duration> timeTo99Percent;
    std::optional<base::Duration> timeToAll;
    /// How often it was told in a datagram, probes that carried it included; not counted where
    /// datagrams are encrypted.
    std::optional<std::uint64_t> transmissions;
    SpreadTheory theory;
};

}  // namespace swimscope::sim
