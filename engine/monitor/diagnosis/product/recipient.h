#pragma once

#include <string_view>
#include <vector>

#include "engine/common/base/result.h"
#include "engine/monitor/diagnosis/product/product_list.h"

namespace swimscope::diagnosis {

/// The application that receives a node's user messages (protocol.md 9.1). The CLI and the GUI
/// refuse a message that the node is known to discard or to misread. Callable from any thread.
struct Recipient {
    /// Null for a node about which nothing is known. It is assumed to accept every payload.
    const Product* product = nullptr;
    /// True for a Swimscope node. `product` is then the cluster's product.
    bool isSwimscope = false;
    bool isInServerPool = false;

    /// Returns an error if Swimscope sends no user message of any kind to the nodes of `product`.
    /// That includes the Swimscope nodes among them, which can relay a message.
    base::Status checkWritable() const;
    /// Returns true unless the node accepts only the messages of its own protocol.
    bool acceptsAnyPayload() const;
    /// Returns an error if the node would discard or misread this payload. `envelope` is true if
    /// the payload will be sent in Swimscope's envelope.
    base::Status checkMessage(base::BytesView payload, bool envelope) const;
    /// Returns an error unless the node accepts messages from a non-member.
    base::Status checkNonMemberMessage() const;
    /// Returns an error if the node ignores user events.
    base::Status checkUserEvent() const;

    auto operator<=>(const Recipient&) const = default;
};

/// Returns true if a member's message to `peers` has the envelope by default. It names the sender,
/// and Swimscope nodes relay no other broadcast. Other programs cannot decode it.
bool prefersEnvelope(const std::vector<Recipient>& peers);

/// Returns the recipient for the node `name` in a cluster that runs `cluster`. The role can select
/// another product only within the cluster's application.
Recipient findRecipient(const ProductList& products, const Product& cluster, std::string_view name,
                        const app_protocols::MemberRole& role);

}  // namespace swimscope::diagnosis
