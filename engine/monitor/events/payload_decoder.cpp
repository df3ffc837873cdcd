#include "engine/monitor/events/payload_decoder.h"

#include "engine/monitor/diagnosis/product/product_list.h"
#include "engine/payload/gossip_keys.h"
#include "engine/payload/limits.h"

namespace swimscope::events {

payload::DecodedPayload decodeMessage(base::BytesView bytes, std::string_view productId) {
    const diagnosis::Product& product = diagnosis::knownProducts().find(productId);
    const bool isDecodable =
        bytes.size() <= payload::kMaxDecodedBytes && !payload::containsKeys(bytes);
    const auto message = isDecodable ? product.describeMessage(bytes) : std::nullopt;
    if (!message) {
        return payload::decodePayload(bytes);
    }
    const auto json = product.convertToJson(bytes);
    if (!json || json->size() > payload::findDecodingBudget(bytes.size())) {
        return payload::decodePayload(bytes);
    }
    payload::DecodedPayload payload = payload::decodePayload(base::asBytes(*json));
    payload.productFormat = message->format;
    return payload;
}

}  // namespace swimscope::events
