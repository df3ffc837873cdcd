#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>
#include <string>

#include "engine/monitor/diagnosis/product/recipient.h"
#include "engine/monitor/events/message_record.h"
#include "engine/monitor/events/session_update.h"
#include "engine/node/app_protocols/app_protocol.h"

namespace swimscope::events {

/// A message, user event or query that the user wants to send.
struct MessageRequest {
    Delivery delivery = Delivery::Reliable;
    base::BytesView payload{};
    /// The addressees of a direct message, or all peers for gossip.
    std::set<diagnosis::Recipient> recipients{};
    bool envelope = false;
    /// The content type in the envelope.
    std::string contentType{};
    /// The name and the coalesce flag of a user event.
    std::string eventName{};
    bool coalesce = false;
    /// Replaces `payload` for Delivery::Query.
    app_protocols::UserQuery query{};
};

/// The state of a session that decides which messages it can send.
struct SendContext {
    /// The application of the cluster. Null if it is unknown.
    const diagnosis::Product* cluster = nullptr;
    /// Zero while they are unknown. The size of a message is then not checked.
    PayloadLimitsByKind limits{};
    std::string localName{};
    bool isMember = true;

    bool usesSerfProtocol() const { return cluster && cluster->traits().usesSerfProtocol(); }
    bool operator==(const SendContext&) const = default;
};

/// Supplies the IDs, the Lamport time and the timestamp of a message that is about to be sent.
struct MessageEncoder {
    app_protocols::AppProtocol& protocol;
    std::uint64_t seed = 0;
    base::WallTime now{};
};

struct PreparedMessage {
    /// The code is Rejected if a recipient accepts no message of this kind, and TooLarge if the
    /// size is the reason.
    base::Status status{};
    /// In bytes. The size of a user event or query includes its name and the largest header. A
    /// best-effort message can exceed `limit`, and may then be fragmented.
    std::size_t size = 0;
    std::size_t limit = 0;
    /// The user event, which may be in the envelope of a product.
    app_protocols::UserEvent event{};
    /// The user message. Empty without an encoder, and for a query, which the protocol encodes
    /// when it starts to collect the responses.
    swim::Broadcast encoded{};
};

/// Returns the content type for the envelope of `payload`.
const char* selectContentType(base::BytesView payload);

/// Checks that every recipient accepts `request` and that it fits, and then encodes it.
///
/// The engine passes an encoder. The CLI and the composer omit it to get the engine's answer in
/// advance, which therefore does not depend on the encoder. Thread-safe without an encoder.
PreparedMessage prepareMessage(const MessageRequest& request, const SendContext& context,
                               const std::optional<MessageEncoder>& encoder = std::nullopt);

}  // namespace swimscope::events
