#include "engine/events/payload_decoder.h"

#include "engine/apps/limits.h"
#include "engine/apps/message_kind.h"
#include "engine/apps/msgpack_json.h"
#include "engine/products/products.h"

namespace swimscope::events {

std::optional<DecodedPayload> decodePayload(base::BytesView bytes, std::string_view productId) {
    if (bytes.size() > apps::kMaxDecodedBytes || apps::containsKeys(bytes)) {
        return std::nullopt;
    }
    const diagnosis::Product& product = products::all().find(productId);
    const std::optional<diagnosis::MessageDescription> message = product.describeMessage(bytes);
    std::optional<std::string> json =
        message ? product.convertToJson(bytes) : apps::msgpackToJson(bytes);
    if (!json) {
        return std::nullopt;
    }
    return DecodedPayload{message ? message->format : "msgpack", *std::move(json)};
}

}  // namespace swimscope::events
