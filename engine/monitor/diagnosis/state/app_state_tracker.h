#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "engine/monitor/diagnosis/product/product_list.h"
#include "engine/monitor/diagnosis/product/product_tracker.h"
#include "engine/monitor/diagnosis/status/observer_key.h"
#include "engine/monitor/diagnosis/status/state_version.h"

namespace swimscope::diagnosis {

/// The undecoded parts of each observer's state. Observers without any are omitted.
using UndecodedParts = std::map<std::string, std::vector<poller::UndecodedPart>, std::less<>>;

/// Returns the size and digest of an opaque state, or nullopt if the state cannot be compared.
std::optional<StateVersion> identifyState(const poller::MemberView& view);
/// Returns true if the opaque states in `views` have different bytes. Ignores a view without them.
bool haveDifferentStateBytes(const std::vector<poller::MemberViewRef>& views);

/// Determines the cluster's product, passes each decoded state to the tracker of its application,
/// and compares opaque states by their digests.
///
/// The cluster's product is the one in most of the stored responses. It stays the same while no
/// response is stored, so it survives an outage. The state of a Swimscope node only imitates the
/// application, so it counts only until another product is known.
class AppStateTracker {
public:
    /// `products` must outlive the tracker.
    explicit AppStateTracker(const ProductList& products) : m_products(products) {}

    /// Stores the application state of `view`, which has been decoded if a product recognizes it.
    /// `isLocal` is true for the view of the local node.
    void handleView(const poller::MemberView& view, bool isLocal);
    void handleLookup(base::Instant now, const app_protocols::SerfMemberAddress& member);
    /// Takes the product of a member from the history until a node responds.
    void handleRestoredRole(const app_protocols::MemberRole& role);
    void remove(const ObserverKey& observer);
    /// Adds the server tracker of a product whose pool has servers. Later calls do nothing.
    void trackServers(const Product& product);
    /// Calls ProductTracker::update().
    void update(const Observations& observed, Evidence& evidence, std::vector<Change>& changes);

    const ProductList& products() const { return m_products; }
    /// Returns the cluster's product, or plain memberlist if none is known.
    const Product& product() const { return m_product ? *m_product : m_products.plain(); }
    /// Returns false until a node has responded or the history has named a product.
    bool isProductKnown() const { return m_product != nullptr; }
    /// Returns the program name from the latest response of the cluster's product.
    const std::string& programName() const { return m_programName; }
    /// Returns true if any response has belonged to the product's application.
    bool hasDetected(const Product& product) const;

    /// Returns the trackers of the detected applications.
    std::vector<const ProductTracker*> trackers() const;
    /// Returns the tracker of this type, or null if its application has not been detected.
    template <typename Tracker>
    const Tracker* find() const {
        for (const auto& entry : m_trackers) {
            if (const auto* tracker = dynamic_cast<const Tracker*>(entry.second.get())) {
                return tracker;
            }
        }
        return nullptr;
    }
    /// Return the capability of any detected application, or null.
    const RetainedMembers* retainedMembers() const { return findRetainedMembers(); }
    const InstanceRegistry* instances() const { return findInstances(); }
    InstanceRegistry* instances() { return findInstances(); }
    /// Returns InstanceRegistry::nodeTags(), or no tags without that capability.
    const app_protocols::Tags& registryTags(std::string_view node) const;
    /// Returns the first result of ProductTracker::refineRole().
    std::optional<app_protocols::MemberRole> refineRole(
        std::string_view node, const app_protocols::MemberRole& role) const;

    const UndecodedParts& undecodedParts() const { return m_undecoded; }
    const StateVersions& versions() const { return m_versions; }
    /// Compares the opaque states in the current `views`.
    void compareVersions(base::Instant now, const std::vector<poller::MemberViewRef>& views);
    /// Returns the time since which every comparison has found a difference.
    std::optional<base::Instant> differsSince() const { return m_differsSince; }

private:
    ProductTracker* findOrAddTracker(std::string_view application);
    RetainedMembers* findRetainedMembers() const;
    InstanceRegistry* findInstances() const;
    void updateProduct(const poller::MemberView& view);
    void removeVote(const ObserverKey& observer);
    void updateVersion(const poller::MemberView& view);

    const ProductList& m_products;
    const Product* m_product = nullptr;
    std::string m_programName;
    /// The product of each observer's latest response, and the number of observers of each product.
    std::map<ObserverKey, const Product*> m_votes;
    std::map<const Product*, std::size_t> m_voteCounts;
    /// By application, except for the server tracker. Null for a detected application that has no
    /// tracker.
    std::map<std::string_view, std::unique_ptr<ProductTracker>> m_trackers;
    UndecodedParts m_undecoded;
    StateVersions m_versions;
    std::optional<base::Instant> m_differsSince;
};

}  // namespace swimscope::diagnosis
