#pragma once

#include "engine/products/product_api.h"

namespace swimscope::products {

/// Serf (protocol.md 8), and the base of the products that embed it.
class SerfProduct : public Product {
public:
    /// Adds the traits that all products with Serf's protocol share.
    explicit SerfProduct(ProductTraits traits);

    std::optional<app_protocols::MemberRole> describeMember(base::BytesView meta) const override;
    bool decodeState(const poller::MemberView& view, StateBuilder& out) const override;
    std::optional<MessageDescription> describeMessage(base::BytesView bytes) const override;
    std::optional<std::string> convertToJson(base::BytesView message) const override;
    void describeState(const StateCopies& copies, StateReport& report) const override;
    std::unique_ptr<ProductTracker> makeTracker() const override;
    std::vector<Rule> makeRules() const override;
    std::string formatForceLeave(std::string_view name,
                                 const app_protocols::MemberRole& role) const override;
    std::string formatJoin(std::string_view address) const override;
    std::optional<std::uint64_t> findLookupClock(const poller::DecodedState& state,
                                                 std::string_view node) const override;
    std::vector<std::string_view> listMemberNames(const poller::DecodedState& state) const override;
    std::unique_ptr<app_protocols::AppProtocol> makeProtocol(
        app_protocols::AppOptions options) const override;

protected:
    /// Returns true if describeMember() recognizes the sender of `view`, or else the first node
    /// that it lists. Swimscope nodes are skipped. The states of all Serf products look the same.
    bool runsOnSender(const poller::MemberView& view) const;
    /// Reads the tags that the agents of HashiCorp's products have in common.
    static app_protocols::MemberRole readAgentTags(app_protocols::Tags& tags, std::string role);
};

}  // namespace swimscope::products
