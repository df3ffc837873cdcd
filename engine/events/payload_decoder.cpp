#include "engine/events/payload_decoder.h"

#include "engine/apps/limits.h"
#include "engine/apps/message_kind.h"
#include "engine/products/products.h"

namespace swimscope::events {

apps::DecodedPayload decodeMessage(base::BytesView bytes, std::string_view productId) {
    const diagnosis::Product& product = products::all().find(productId);
    const bool isDecodable = bytes.size() <= apps::kMaxDecodedBytes && !apps::containsKeys(bytes);
    const auto message = isDecodable ? product.describeMessage(bytes) : std::nullopt;
    const auto json = message ? product.convertToJson(bytes) : std::nullopt;
    apps::DecodedPayload payload = apps::decodePayload(json ? base::asBytes(*json) : bytes);
    if (json) {
        payload.productFormat = message->format;
    }
    return payload;
}

}  // namespace swimscope::events
