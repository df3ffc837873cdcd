#include "engine/monitor/diagnosis/state/app_state_tracker.h"

#include <algorithm>
#include <utility>

#include "engine/monitor/diagnosis/limits.h"
#include "engine/payload/comparison.h"
#include "engine/payload/limits.h"

namespace swimscope::diagnosis {

std::optional<StateVersion> identifyState(const poller::MemberView& view) {
    // The poller digests the bytes of a dropped state, but a smaller state is compared by value.
    if (view.omitted.isRestored ||
        (view.partial && view.omitted.size <= payload::kMaxDecodedBytes)) {
        return std::nullopt;
    }
    if (view.omitted.size > 0) {
        return StateVersion{view.omitted.size, view.omitted.digest, view.receivedAt};
    }
    return StateVersion{view.userState.size(), payload::digestByValue(view.userState),
                        view.receivedAt};
}

bool haveDifferentStateBytes(const std::vector<poller::MemberViewRef>& views) {
    const base::Bytes* previous = nullptr;
    for (const poller::MemberViewRef& view : views) {
        if (view->state || view->partial || view->userState.empty()) {
            continue;
        }
        if (previous != nullptr && *previous != view->userState) {
            return true;
        }
        previous = &view->userState;
    }
    return false;
}

void AppStateTracker::updateVersion(const poller::MemberView& view) {
    std::optional<StateVersion> version = identifyState(view);
    const ObserverKey observer(view);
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
        if (const auto known = m_versions.find(ObserverKey(*view)); known != m_versions.end()) {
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

void AppStateTracker::handleView(const poller::MemberView& view, bool isLocal) {
    const ObserverKey observer(view);
    m_undecoded.erase(observer.text());
    if (view.state || !(view.partial || isLocal)) {
        updateProduct(view);
    }
    if (!view.state) {
        updateVersion(view);
        const std::size_t size = std::max(view.userState.size(), view.omitted.size);
        if (size > 0 && !view.partial) {
            m_undecoded[observer.text()] = {{"", size}};
        }
        // An earlier state is either outdated or no longer has its share of the memory budget.
        for (const auto& [application, tracker] : m_trackers) {
            if (tracker && (!view.partial || view.userState.empty())) {
                tracker->removeView(view.observer);
            }
        }
        return;
    }
    m_versions.erase(observer);
    if (!view.state->undecoded.empty() && !view.partial) {
        m_undecoded[observer.text()] = view.state->undecoded;
    }
    const std::string_view application = m_products.findProduct(view.state).traits().application;
    for (const auto& [other, tracker] : m_trackers) {
        if (tracker && other != application) {
            tracker->removeView(view.observer);
        }
    }
    if (ProductTracker* tracker = findOrAddTracker(application)) {
        tracker->handleView(view);
    }
}

ProductTracker* AppStateTracker::findOrAddTracker(std::string_view application) {
    const auto [entry, isNew] = m_trackers.try_emplace(application);
    if (isNew) {
        entry->second = m_products.find(application).makeTracker();
    }
    return entry->second.get();
}

void AppStateTracker::trackServers(const Product& product) {
    constexpr std::string_view kServerTrackerKey = "servers";
    if (!m_trackers.contains(kServerTrackerKey)) {
        // The tags identify such a product even if its state is not decoded.
        findOrAddTracker(product.traits().application);
        m_trackers.emplace(kServerTrackerKey, product.makeServerTracker());
    }
}

void AppStateTracker::update(const Observations& observed, Evidence& evidence,
                             std::vector<Change>& changes) {
    for (const auto& [application, tracker] : m_trackers) {
        if (tracker) {
            tracker->update(observed, evidence, changes);
        }
    }
}

void AppStateTracker::updateProduct(const poller::MemberView& view) {
    const Product* reported = &m_products.findProduct(view.state);
    const poller::ViewRow* sender = view.find(view.observer);
    if (sender && app_protocols::isSwimscope(*sender->identity)) {
        if (&product() != &m_products.plain() || !m_votes.empty()) {
            return;
        }
        m_product = reported;
    } else {
        removeVote(ObserverKey(view));
        m_votes[ObserverKey(view)] = reported;
        ++m_voteCounts[reported];
        // The first product of the list wins a tie.
        m_product = *std::ranges::max_element(
            m_products, {}, [this](const Product* each) { return m_voteCounts[each]; });
    }
    if (m_product == reported) {
        m_programName = view.state ? view.state->programName : "";
    }
}

void AppStateTracker::removeVote(const ObserverKey& observer) {
    if (const auto vote = m_votes.extract(observer)) {
        --m_voteCounts[vote.mapped()];
    }
}

void AppStateTracker::handleLookup(base::Instant now,
                                   const app_protocols::SerfMemberAddress& member) {
    if (RetainedMembers* retained = findRetainedMembers()) {
        retained->handleLookup(now, member, m_products.describeMember(member.meta));
    }
}

void AppStateTracker::handleRestoredRole(const app_protocols::MemberRole& role) {
    if (!m_product && !role.productId.empty()) {
        m_product = &m_products.find(role.productId);
        m_programName = role.product;
    }
}

void AppStateTracker::remove(const ObserverKey& observer) {
    for (const auto& [application, tracker] : m_trackers) {
        if (tracker) {
            tracker->removeView(observer.text());
        }
    }
    removeVote(observer);
    m_undecoded.erase(observer.text());
    m_versions.erase(observer);
}

bool AppStateTracker::hasDetected(const Product& product) const {
    return m_trackers.contains(product.traits().application);
}

std::vector<const ProductTracker*> AppStateTracker::trackers() const {
    std::vector<const ProductTracker*> all;
    for (const auto& [application, tracker] : m_trackers) {
        if (tracker) {
            all.push_back(tracker.get());
        }
    }
    return all;
}

RetainedMembers* AppStateTracker::findRetainedMembers() const {
    for (const auto& [application, tracker] : m_trackers) {
        if (RetainedMembers* retained = tracker ? tracker->retainedMembers() : nullptr) {
            return retained;
        }
    }
    return nullptr;
}

InstanceRegistry* AppStateTracker::findInstances() const {
    for (const auto& [application, tracker] : m_trackers) {
        if (InstanceRegistry* registry = tracker ? tracker->instanceRegistry() : nullptr) {
            return registry;
        }
    }
    return nullptr;
}

const app_protocols::Tags& AppStateTracker::registryTags(std::string_view node) const {
    static const app_protocols::Tags kNone;
    const InstanceRegistry* registry = findInstances();
    return registry ? registry->nodeTags(node) : kNone;
}

std::optional<app_protocols::MemberRole> AppStateTracker::refineRole(
    std::string_view node, const app_protocols::MemberRole& role) const {
    for (const auto& [application, tracker] : m_trackers) {
        if (auto refined = tracker ? tracker->refineRole(node, role) : std::nullopt) {
            return refined;
        }
    }
    return std::nullopt;
}

}  // namespace swimscope::diagnosis
