#include "engine/diagnosis/state/ring_tracker.h"

#include <algorithm>

#include "engine/diagnosis/limits.h"
#include "engine/diagnosis/thresholds.h"

namespace swimscope::diagnosis {

namespace {

/// Returns the instance's clock minus the monotonic clock of this host. The result is too low by
/// the age that the heartbeat had when it was first seen.
base::Duration measureClockOffset(const RingTracker::Instance& instance) {
    return std::chrono::seconds(instance.entry.heartbeat) -
           (instance.heartbeatSince - base::Instant{});
}

}  // namespace

void RingTracker::handleView(const poller::MemberView& view, const apps::RingState& state,
                             std::optional<apps::WallTime> wallTime) {
    const base::Duration sinceLastResponse =
        m_rings.empty() ? base::Duration::max() : view.receivedAt - m_updatedAt;
    m_updatedAt = view.receivedAt;
    for (const apps::RingState::Ring& ring : state.rings) {
        merge(view, ring, sinceLastResponse);
    }
    // A node that has just started lacks instances, so one response does not prove a removal.
    for (auto& [key, ring] : m_rings) {
        m_instanceCount -= std::erase_if(ring.instances, [this](const auto& entry) {
            return m_updatedAt > entry.second.listedAt + kHeartbeatWatchTime;
        });
    }
    std::erase_if(m_rings, [](const auto& entry) { return entry.second.instances.empty(); });

    const std::optional<base::Duration> reference = estimateClockOffset(wallTime);
    std::set<std::string> forgotten = std::exchange(m_orphans, {});
    m_membership = {};
    for (auto& [key, ring] : m_rings) {
        for (auto& [id, instance] : ring.instances) {
            const base::Duration offset = measureClockOffset(instance);
            instance.skew = offset - reference.value_or(offset);
            instance.age = m_updatedAt - instance.heartbeatSince;
            if (!instance.hasAdvanced) {
                instance.age -= std::min(instance.skew, base::Duration{});
            }
            instance.heartbeat = classify(ring, instance);
            if (instance.heartbeat == Heartbeat::Stopped && !instance.liveAddress) {
                m_orphans.insert(instance.node);
            }
            if (instance.entry.state != "LEFT") {
                forgotten.erase(instance.node);
            }
            m_membership.add(instance.node, key, instance.entry);
        }
    }
    m_forgotten.merge(forgotten);
}

void RingTracker::merge(const poller::MemberView& view, const apps::RingState::Ring& reported,
                        base::Duration sinceLastResponse) {
    Ring& ring = m_rings[reported.key];
    const std::vector<const poller::ViewRow*> rows = matchRingInstances(view, reported);
    for (std::size_t i = 0; i < rows.size(); ++i) {
        const apps::RingInstance& entry = reported.instances[i];
        const bool isNew = !ring.instances.contains(entry.id);
        if (isNew && m_instanceCount >= kMaxStateRecords) {
            continue;
        }
        m_instanceCount += isNew ? 1 : 0;
        Instance& instance = ring.instances[entry.id];
        instance.listedAt = m_updatedAt;
        if (isNew && entry.registered > 0) {
            // Both timestamps are from the instance's clock, so clock skew has no effect.
            const std::chrono::seconds age(std::int64_t{entry.heartbeat} - entry.registered);
            instance.isFromOtherRing = age - kRingPropagationTime > sinceLastResponse;
        }
        if (rows[i]) {
            instance.node = rows[i]->name();
        } else if (isNew) {
            instance.node = entry.id;
        }
        instance.liveAddress.reset();
        if (rows[i] && wire::isLiveState(rows[i]->state)) {
            instance.liveAddress = rows[i]->identity->address();
        }
        // The later heartbeat wins, and a tombstone wins a tie (dskit, ring/model.go, Merge).
        const std::uint32_t last = instance.entry.heartbeat;
        if (!isNew && entry.heartbeat <= last &&
            (entry.heartbeat < last || entry.state != "LEFT")) {
            continue;
        }
        if (entry.state != instance.entry.state) {
            instance.stateSince = m_updatedAt;
        } else if (entry.heartbeat > last && entry.state != "LEFT") {
            const base::Duration step = std::chrono::seconds(entry.heartbeat - last);
            ring.period = std::min(ring.period.value_or(step), step);
            instance.hasAdvanced = true;
        }
        instance.heartbeatSince = m_updatedAt;
        instance.entry = entry;
    }
}

/// Returns the median clock offset of the live instances, or that of this host if there are none.
std::optional<base::Duration> RingTracker::estimateClockOffset(
    std::optional<apps::WallTime> wallTime) const {
    std::optional<base::Duration> local;
    if (wallTime) {
        local = std::chrono::duration_cast<base::Duration>(wallTime->time_since_epoch()) -
                (m_updatedAt - base::Instant{});
    }
    std::vector<base::Duration> offsets;
    for (const auto& [key, ring] : m_rings) {
        for (const auto& [id, instance] : ring.instances) {
            if (instance.liveAddress && instance.entry.state != "LEFT") {
                offsets.push_back(measureClockOffset(instance));
            }
        }
    }
    if (offsets.empty()) {
        return local;
    }
    std::sort(offsets.begin(), offsets.end());
    const base::Duration lower = offsets[(offsets.size() - 1) / 2];
    const base::Duration upper = offsets[offsets.size() / 2];
    return local && *local - lower < upper - *local ? lower : upper;
}

RingTracker::Heartbeat RingTracker::classify(const Ring& ring, const Instance& instance) const {
    if (instance.entry.state == "LEFT") {
        return Heartbeat::Current;
    }
    // The period is capped so that the arithmetic cannot overflow.
    const base::Duration period =
        std::min<base::Duration>(ring.period.value_or(base::Duration{}), std::chrono::hours(24));
    const base::Duration missed = kMissedHeartbeats * period + kHeartbeatSlack;
    const base::Duration unchanged = m_updatedAt - instance.heartbeatSince;
    const bool isOffset = std::chrono::abs(instance.skew) >= std::max(kMinClockSkew, missed);
    if (instance.hasAdvanced && instance.liveAddress && isOffset && unchanged <= missed) {
        return Heartbeat::Skewed;
    }
    const bool isOrphan = !instance.liveAddress && instance.entry.state == "ACTIVE";
    const base::Duration timeout = isOrphan ? kRingOrphanTimeout : kRingHeartbeatTimeout;
    // A running node with an old heartbeat may have a slow clock, or heartbeats may be disabled.
    if (instance.entry.tokenCount > 0 && instance.age > std::max(timeout, missed) &&
        (!instance.liveAddress || (ring.period && unchanged > missed))) {
        return Heartbeat::Stopped;
    }
    return instance.liveAddress && isOffset && unchanged < kHeartbeatWatchTime
               ? Heartbeat::Undecided
               : Heartbeat::Current;
}

}  // namespace swimscope::diagnosis
