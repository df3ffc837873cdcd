#include "engine/diagnosis/state/app_state_tracker.h"

#include <algorithm>
#include <utility>

#include "engine/apps/display_tags.h"
#include "engine/apps/limits.h"
#include "engine/diagnosis/limits.h"

namespace swimscope::diagnosis {

namespace {

/// Maximum number of records of all replicas. A record of 6 bytes takes about 500 after decoding.
constexpr std::size_t kMaxReplicaRecords = 16 * kMaxStateRecords;

}  // namespace

std::optional<StateVersion> identifyState(const poller::MemberView& view) {
    // The poller digests the bytes of a dropped state, but a smaller state is compared by value.
    if (view.omitted.isRestored || (view.partial && view.omitted.size <= apps::kMaxDecodedBytes)) {
        return std::nullopt;
    }
    if (view.omitted.size > 0) {
        return StateVersion{view.omitted.size, view.omitted.digest, view.receivedAt};
    }
    return StateVersion{view.userState.size(), apps::digestByValue(view.userState),
                        view.receivedAt};
}

void AppStateTracker::updateVersion(const poller::MemberView& view) {
    std::optional<StateVersion> version = identifyState(view);
    const std::string observer = observerKey(view);
    const auto known = m_versions.find(observer);
    if (!version) {
        m_versions.erase(observer);
    } else if (known == m_versions.end()) {
        if (version->size > 0 && m_versions.size() < kMaxTracked) {
            m_versions.emplace(observer, *version);
        }
    } else if (known->second.digest != version->digest) {
        version->hasChanged = true;
        known->second = *version;
    }
}

void AppStateTracker::compareVersions(base::Instant now,
                                      const std::vector<poller::MemberViewRef>& views) {
    std::set<std::uint32_t> digests;
    base::Instant oldestPoll = now;
    base::Instant lastChange{};
    for (const poller::MemberViewRef& view : views) {
        oldestPoll = std::min(oldestPoll, view->receivedAt);
        if (const auto known = m_versions.find(observerKey(*view)); known != m_versions.end()) {
            digests.insert(known->second.digest);
            lastChange = std::max(lastChange, known->second.since);
        } else if (!view->partial) {
            digests.insert(StateVersion().digest);
        }
    }
    // A value that moves from node to node can evade polls in turn, so only simultaneous copies
    // prove equality.
    if (digests.size() > 1) {
        m_differsSince = m_differsSince.value_or(now);
    } else if (lastChange <= oldestPoll + std::chrono::seconds(1)) {
        m_differsSince.reset();
    }
}

void AppStateTracker::handleView(const poller::MemberView& view) {
    if (view.partial && view.userState.empty()) {
        // Data decoded from an earlier state must not outlive its share of the memory budget.
        m_serf.remove(view.observer);
        m_replicas.erase(view.observer);
        m_infos.erase(view.observer);
        updateVersion(view);
        return;
    }
    AppStateInfo info = decodeState(view);
    if (view.partial || (info.undecoded.empty() && info.product.empty())) {
        m_infos.erase(view.observer);
    } else {
        m_infos[view.observer] = std::move(info);
    }
}

AppStateInfo AppStateTracker::decodeState(const poller::MemberView& view) {
    if (const auto serf = apps::summarizeSerfPushPull(view.userState)) {
        m_serf.handleView(view, *serf);
        return {};
    }
    const apps::UserState state = apps::decodeUserState(view.userState);
    AppStateInfo info{{}, apps::undecodedParts(state, view.userState)};
    if (view.omitted.size > 0) {
        info.undecoded = {{"", view.omitted.size}};
    }
    if (std::holds_alternative<std::monostate>(state)) {
        updateVersion(view);
    } else if (const auto* rings = std::get_if<apps::RingState>(&state)) {
        m_rings.handleView(view, *rings);
    } else if (const auto* replica = std::get_if<apps::AlertmanagerState>(&state)) {
        info.product = replica->product;
        if (!view.partial && !view.observer.empty() &&
            (m_replicas.size() < kMaxTracked || m_replicas.contains(view.observer))) {
            m_replicas[view.observer].update(view, *replica);
            std::size_t records = 0;
            for (const auto& entry : m_replicas) {
                records += entry.second.records.size();
            }
            if (records > kMaxReplicaRecords) {
                m_replicas.erase(view.observer);
                info.undecoded = {{"", view.userState.size()}};
            }
        }
    }
    return info;
}

std::vector<std::string> AppStateTracker::undecodedRings() const {
    std::set<std::string> keys;
    for (const auto& [observer, info] : m_infos) {
        for (const apps::UndecodedPart& part : info.undecoded) {
            // The products gossip the ID for their usage reports in the same store.
            if (!part.name.empty() && !part.name.ends_with("usagestats_token")) {
                keys.insert(part.name);
            }
        }
    }
    return {keys.begin(), keys.end()};
}

void AppStateTracker::remove(const std::string& observer) {
    m_serf.remove(observer);
    m_replicas.erase(observer);
    m_infos.erase(observer);
    m_versions.erase(observer);
}

}  // namespace swimscope::diagnosis
