#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "engine/apps/serf/coordinate.h"
#include "engine/diagnosis/finding.h"
#include "engine/poller/event.h"

namespace swimscope::diagnosis {

/// Detects round-trip times that differ greatly from the typical time of the nodes involved or from
/// Serf's estimate.
/// Each node has a median round-trip time. A link is compared with the higher median of its two
/// nodes, so that links to a remote site are not reported. Only the minimum of several samples is
/// used, so that a load spike is not reported either.
class RttChecker {
public:
    void handleLinkProbe(const poller::LinkProbed& probe);
    void handlePing(const poller::PingCompleted& ping);

    void collectFindings(std::vector<Finding>& out) const;

    /// Returns the round-trip time estimated from Serf's network coordinates, or nullopt if a
    /// coordinate is unknown.
    std::optional<base::Duration> estimateRtt(const std::string& a, const std::string& b) const;

private:
    /// The minimum round-trip time over the current and the previous block of samples.
    struct WindowedMin {
        base::Duration current = base::Duration::max();
        base::Duration previous = base::Duration::max();
        std::uint32_t samples = 0;

        void add(base::Duration rtt);
        bool hasEnoughSamples() const;
        base::Duration value() const { return current < previous ? current : previous; }
    };
    struct Link {
        const std::string* from = nullptr;
        const std::string* to = nullptr;
        const WindowedMin* rtt = nullptr;
    };
    /// The median round-trip time of each node that has enough measured links.
    using MedianRtts = std::map<std::string, base::Duration>;

    static base::Duration clusterMedianRtt(const MedianRtts& typical);
    static base::Duration slowThreshold(const MedianRtts& typical);
    std::vector<Link> measuredLinks() const;
    MedianRtts computeMedianRtts(const std::vector<Link>& links) const;
    void detectSlowLinks(const std::vector<Link>& links, const MedianRtts& typical,
                         const std::set<std::string>& slowByPing, std::vector<Finding>& out) const;
    void detectSlowNodes(const MedianRtts& typical, std::vector<Finding>& out) const;
    /// Reports the nodes that are slow to answer pings from this host, and returns their names.
    std::set<std::string> detectSlowPings(std::vector<Finding>& out) const;
    void reportSlowLink(const Link& link, base::Duration typical, std::vector<Finding>& out) const;
    void reportEstimateMismatch(const Link& link, base::Duration estimate,
                                std::vector<Finding>& out) const;

    std::map<std::pair<std::string, std::string>, WindowedMin> m_links;
    std::map<std::string, WindowedMin> m_pings;
    std::map<std::string, apps::Coordinate, std::less<>> m_coordinates;
};

}  // namespace swimscope::diagnosis
