#include "engine/monitor/diagnosis/state/link_tracker.h"

#include "engine/monitor/diagnosis/limits.h"

namespace swimscope::diagnosis {

base::Instant PeerLink::firstFailure() const {
    return std::min(forward.failures > 0 ? forward.firstFailure : base::Instant::max(),
                    back.failures > 0 ? back.firstFailure : base::Instant::max());
}

const LinkResults* PeerLink::findOnlyFailedDirection() const {
    const auto failsAlone = [](const LinkResults& failed, const LinkResults& other) {
        return other.failures > 0 ? failed.oneWayDelivered == false && other.oneWayDelivered == true
                                  : other.lastSuccess >= failed.firstFailure;
    };
    if (forward.failures > 0 && failsAlone(forward, back)) {
        return &forward;
    }
    return back.failures > 0 && failsAlone(back, forward) ? &back : nullptr;
}

void LinkTracker::handleLinkProbe(base::Instant now, const poller::LinkProbed& probe) {
    const bool isSuccess = probe.verdict == poller::LinkProbed::Verdict::Reachable;
    if (!isSuccess && !probe.isLinkFailure()) {
        return;
    }
    if (m_links.size() >= kMaxLinks && !find(probe.from, probe.to)) {
        return;
    }
    PeerLink& link = m_links[std::minmax(probe.from, probe.to)];
    LinkResults& results = probe.from < probe.to ? link.forward : link.back;
    if (isSuccess) {
        if (results.failures > 0) {
            if (link.failures() > 1) {
                link.repairedAt = now;
            } else {
                link.briefLossAt = now;
            }
        }
        results.failures = 0;
        results.lastSuccess = now;
        results.oneWayDelivered.reset();
        return;
    }
    if (results.failures == 0) {
        results.firstFailure = now;
    }
    results.lastFailure = now;
    results.isOneWayTestPending = probe.isOneWayTestPending;
    if (probe.oneWayDelivered) {
        // A one-way test repeats the result of the failed probe, which must not count twice.
        results.oneWayDelivered = probe.oneWayDelivered;
        results.failures = std::max(results.failures, 1u);
    } else {
        ++results.failures;
    }
}

void LinkTracker::prune(base::Instant now) {
    std::erase_if(m_links, [now](const auto& entry) {
        return std::max(entry.second.lastFailure(), entry.second.lastSuccess()) <
               now - kLinkRetention;
    });
}

const PeerLink* LinkTracker::find(const std::string& a, const std::string& b) const {
    const auto known = m_links.find(std::minmax(a, b));
    return known == m_links.end() ? nullptr : &known->second;
}

base::Instant LinkTracker::findLastFailure(std::string_view node) const {
    base::Instant last = base::Instant::min();
    for (const auto& [names, link] : m_links) {
        if (names.first == node || names.second == node) {
            last = std::max(last, link.lastFailure());
        }
    }
    return last;
}

LinkCoverage LinkTracker::coverage(std::size_t possible) const {
    std::size_t tested = 0;
    for (const auto& [names, link] : m_links) {
        if (link.forward.hasResult()) {
            ++tested;
        }
        if (link.back.hasResult()) {
            ++tested;
        }
    }
    return {std::min(tested, possible), possible};
}

}  // namespace swimscope::diagnosis
