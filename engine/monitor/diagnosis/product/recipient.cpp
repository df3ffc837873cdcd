#include "engine/monitor/diagnosis/product/recipient.h"

#include <algorithm>

#include "engine/node/app_protocols/serf/serf_message.h"

namespace swimscope::diagnosis {

base::Status Recipient::checkWritable() const {
    if (product && product->traits().messages == AcceptedMessages::StateUpdates) {
        return base::Error{base::phrase(
            "Cannot send: {0} is read-only in Swimscope, because gossip bypasses its validation.",
            product->traits().name)};
    }
    return {};
}

bool Recipient::acceptsAnyPayload() const {
    return !product || isSwimscope || product->traits().messages == AcceptedMessages::Any;
}

base::Status Recipient::checkMessage(base::BytesView payload, bool envelope) const {
    if (base::Status status = checkWritable(); !status) {
        return status;
    }
    const bool usesSerf = product && product->traits().usesSerfProtocol();
    if (acceptsAnyPayload()) {
        // memberlist does not deliver an empty TCP message.
        if (!envelope && payload.empty()) {
            return base::Error{base::phrase("Cannot send: the message is empty.")};
        }
        if (!envelope && usesSerf &&
            payload.front() <= static_cast<std::uint8_t>(app_protocols::SerfType::Relay)) {
            return base::Error{
                base::phrase("Cannot send: the first byte would be read as a Serf message "
                             "type. Use the Swimscope envelope.")};
        }
        return {};
    }
    // NOLINTNEXTLINE(clang-analyzer-core.CallAndMessage): an unknown product accepts any payload.
    const std::string_view name = product->traits().name;
    if (isInServerPool) {
        return base::Error{
            base::phrase("Cannot send: {0} servers parse every message as a Serf message.", name)};
    }
    return base::Error{
        base::phrase("Cannot send: {0} agents parse every message as a Serf message. Send a "
                     "user event instead.",
                     name)};
}

base::Status Recipient::checkNonMemberMessage() const {
    if (base::Status status = checkWritable(); !status || acceptsAnyPayload()) {
        return status;
    }
    if (isInServerPool) {
        return checkMessage({}, /*envelope=*/false);
    }
    return base::Error{base::phrase(
        "Cannot send: {0} agents accept only user events and queries, which require Join mode.",
        product->traits().name)};
}

base::Status Recipient::checkUserEvent() const {
    if (isInServerPool) {
        return base::Error{base::phrase("Cannot send: {0} servers ignore user events in this pool.",
                                        product->traits().name)};
    }
    return {};
}

bool prefersEnvelope(const std::vector<Recipient>& peers) {
    return !peers.empty() && std::ranges::all_of(peers, &Recipient::isSwimscope);
}

Recipient findRecipient(const ProductList& products, const Product& cluster, std::string_view name,
                        const app_protocols::MemberRole& role) {
    const Product& own = products.find(role.productId);
    if (role.isSwimscope || own.traits().application != cluster.traits().application) {
        return {&cluster, role.isSwimscope};
    }
    return {&own, false, own.isInServerPool(name, role)};
}

}  // namespace swimscope::diagnosis
