#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/common/base/result.h"
#include "engine/monitor/diagnosis/product/state_builder.h"
#include "engine/monitor/diagnosis/product/traits.h"
#include "engine/monitor/poller/member_view.h"
#include "engine/node/app_protocols/app_protocol.h"
#include "engine/node/app_protocols/member_role.h"

namespace swimscope::diagnosis {

class ProductTracker;
struct Rule;
struct StateCopies;
struct StateReport;

struct MessageDescription {
    /// Name of the format, such as "Alertmanager silence".
    std::string format;
    /// One line about the content, or empty.
    base::Phrase summary = {};
    /// True if the message of another program cannot have this form by chance.
    bool identifiesProduct = false;
};

/// Everything that Swimscope knows about one program that embeds memberlist, or one family of such
/// programs. The defaults describe plain memberlist. products.md explains how to add one.
///
/// Instances are immutable and live until the process ends. All functions are callable from any
/// thread. Their input is untrusted.
class Product {
public:
    explicit Product(ProductTraits traits) : m_traits(std::move(traits)) {}
    virtual ~Product() = default;

    const ProductTraits& traits() const { return m_traits; }

    // Detection and decoding

    /// Returns the role if the metadata has all tags that the product always sets. The caller sets
    /// MemberRole::productId.
    virtual std::optional<app_protocols::MemberRole> describeMember(base::BytesView meta) const;
    /// Decodes the user state of `view` into `out`. Returns false, and `out` is discarded, unless
    /// the response has all mandatory fields of the product.
    virtual bool decodeState(const poller::MemberView& view, StateBuilder& out) const;
    /// Returns the tags in metadata that has the product's own format.
    virtual app_protocols::Tags decodeTags(base::BytesView meta) const;
    /// Returns nullopt unless `bytes` is one of the product's user messages.
    virtual std::optional<MessageDescription> describeMessage(base::BytesView bytes) const;
    /// Converts a message that describeMessage() accepts to compact JSON, with at most
    /// payload::findMaxDecodedRecords() records. The message has at most
    /// payload::kMaxDecodedBytes.
    virtual std::optional<std::string> convertToJson(base::BytesView message) const;
    /// Adds the product's tables for the Application state page and the `members` command.
    virtual void describeState(const StateCopies& copies, StateReport& report) const;

    // Diagnosis

    /// Returns null if the product needs no state between evaluations.
    virtual std::unique_ptr<ProductTracker> makeTracker() const;
    /// Returns the further tracker that all products with ServerTraits share. It receives no views.
    virtual std::unique_ptr<ProductTracker> makeServerTracker() const;
    /// Returns the product's own finding codes. Their rules run once the product has been detected.
    virtual std::vector<Rule> makeRules() const;
    /// Returns the shell command that removes the failed node `name`, or an empty string.
    virtual std::string formatForceLeave(std::string_view name,
                                         const app_protocols::MemberRole& role) const;
    /// Returns the shell command that makes an agent join `address`, or an empty string.
    virtual std::string formatJoin(std::string_view address) const;
    /// Returns true if the node `name` belongs to a gossip pool that has only servers.
    virtual bool isInServerPool(std::string_view name, const app_protocols::MemberRole& role) const;
    /// If the agent with this state answers lookups (app_protocols::encodeAddressQuery()) and lists
    /// `node` in any status, returns the agent's query clock.
    virtual std::optional<std::uint64_t> findLookupClock(const poller::DecodedState& state,
                                                         std::string_view node) const;
    /// Returns the names of the current and former members that the state records. The views refer
    /// to `state`.
    virtual std::vector<std::string_view> listMemberNames(const poller::DecodedState& state) const;

    // The local node

    /// Returns the protocol with which a local node joins.
    virtual std::unique_ptr<app_protocols::AppProtocol> makeProtocol(
        app_protocols::AppOptions options) const;
    /// Returns the reason why a node with the role `peer` would ignore these local tags.
    virtual std::optional<base::Phrase> checkTags(const app_protocols::Tags& tags,
                                                  const app_protocols::MemberRole& peer) const;
    /// Returns the lasting effect that a local node with these tags has on the cluster.
    virtual std::optional<base::Phrase> describeTagRisk(const app_protocols::Tags& tags) const;
    /// Puts the name and the payload of a user event into the product's envelope, if it has one,
    /// and sets `event.envelope`. `seed` determines the ID.
    virtual void wrapEvent(app_protocols::UserEvent& event, std::uint64_t seed) const;
    /// The reverse of wrapEvent(). Leaves an event without a valid envelope unchanged.
    virtual void unwrapEvent(app_protocols::UserEvent& event) const;

private:
    const ProductTraits m_traits;
};

}  // namespace swimscope::diagnosis
