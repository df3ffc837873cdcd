#include "engine/monitor/events/payload_decoder.h"

#include "engine/node/app_protocols/limits.h"
#include "engine/node/app_protocols/message_kind.h"
#include "engine/products/products.h"

namespace swimscope::events {

app_protocols::DecodedPayload decodeMessage(base::BytesView bytes, std::string_view productId) {
    const diagnosis::Product& product = products::all().find(productId);
    const bool isDecodable =
        bytes.size() <= app_protocols::kMaxDecodedBytes && !app_protocols::containsKeys(bytes);
    const auto message = isDecodable ? product.describeMessage(bytes) : std::nullopt;
    if (!message) {
        return app_protocols::decodePayload(bytes);
    }
    const auto json = product.convertToJson(bytes);
    if (!json || json->size() > app_protocols::findDecodingBudget(bytes.size())) {
        return app_protocols::decodePayload(bytes);
    }
    app_protocols::DecodedPayload payload = app_protocols::decodePayload(base::asBytes(*json));
    payload.productFormat = message->format;
    return payload;
}

}  // namespace swimscope::events
