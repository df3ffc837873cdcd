#include "engine/events/payload_decoder.h"

#include "engine/app_protocols/limits.h"
#include "engine/app_protocols/message_kind.h"
#include "engine/app_protocols/message_schema.h"
#include "engine/products/products.h"

namespace swimscope::events {

app_protocols::DecodedPayload decodeMessage(base::BytesView bytes, std::string_view productId) {
    const diagnosis::Product& product = products::all().find(productId);
    const bool isDecodable =
        bytes.size() <= app_protocols::kMaxDecodedBytes && !app_protocols::containsKeys(bytes);
    const auto message = isDecodable ? product.describeMessage(bytes) : std::nullopt;
    const auto json = message ? product.convertToJson(bytes) : std::nullopt;
    app_protocols::DecodedPayload payload =
        app_protocols::decodePayload(json ? base::asBytes(*json) : bytes);
    if (json) {
        payload.productFormat = message->format;
    }
    return payload;
}

std::optional<app_protocols::PayloadSource> toJsonSource(base::BytesView bytes) {
    const diagnosis::Product* product = bytes.size() <= app_protocols::kMaxDecodedBytes
                                            ? products::all().findByMessage(bytes)
                                            : nullptr;
    const app_protocols::MessageSchema* schema =
        product ? product->describeMessage(bytes)->schema : nullptr;
    const std::optional<json::Value> value = schema ? schema->decode(bytes) : std::nullopt;
    if (!value) {
        return app_protocols::toJsonSource(bytes);
    }
    return app_protocols::PayloadSource{.syntax = app_protocols::PayloadSource::Syntax::Product,
                                        .text = json::write(*value),
                                        .sample = base::toBytes(bytes),
                                        .schema = schema};
}

app_protocols::PayloadSource toReadableSource(base::BytesView bytes) {
    if (auto source = toJsonSource(bytes)) {
        return *std::move(source);
    }
    if (auto source = app_protocols::toTextSource(bytes)) {
        return *std::move(source);
    }
    return app_protocols::toHexSource(bytes);
}

}  // namespace swimscope::events
