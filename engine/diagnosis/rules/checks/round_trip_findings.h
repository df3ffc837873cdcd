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

/// Round trips far from what the same members need otherwise, or from what Serf estimates.
///
/// A pair is compared with the slower of its two members' own usual round trips, so that a distant
/// site is no oddity, and only by the quickest of several measurements, so that a busy moment is
/// none either.
class RoundTripFindings {
public:
    void handleLinkProbe(const poller::LinkProbed& probe);
    void handlePing(const poller::PingCompleted& ping);

    void find(std::vector<Finding>& out) const;

    /// The round trip that Serf's coordinates promise; nothing when one of the two is not known.
    std::optional<base::Duration> estimateRtt(const std::string& a, const std::string& b) const;

private:
    /// The quickest of the last few measurements: of this block of them and the block before.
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
    /// The median round trip of each member that has links enough.
    using MedianRtts = std::map<std::string, base::Duration>;

    static base::Duration clusterMedian(const MedianRtts& typical);
    static base::Duration slowThreshold(const MedianRtts& typical);
    std::vector<Link> measuredLinks() const;
    MedianRtts computeMedianRtts(const std::vector<Link>& links) const;
    void findSlowPairs(const std::vector<Link>& links, const MedianRtts& typical,
                       const std::set<std::string>& slowByPing, std::vector<Finding>& out) const;
    void findSlowMembers(const MedianRtts& typical, std::vector<Finding>& out) const;
    /// Returns whom it tells.
    std::set<std::string> findSlowPings(std::vector<Finding>& out) const;
    void reportSlowLink(const Link& link, base::Duration typical, std::vector<Finding>& out) const;
    void reportEstimateMismatch(const Link& link, base::Duration estimate,
                                std::vector<Finding>& out) const;

    std::map<std::pair<std::string, std::string>, WindowedMin> m_links;
    std::map<std::string, WindowedMin> m_pings;
    std::map<std::string, apps::Coordinate, std::less<>> m_coordinates;
};

}  // namespace swimscope::diagnosis
