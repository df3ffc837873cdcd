#include "engine/monitor/events/payload_decoder.h"

#include <optional>
#include <string>
#include <utility>

#include "engine/common/base/redactor.h"
#include "engine/monitor/diagnosis/product/product_list.h"
#include "engine/monitor/diagnosis/product/recipient.h"
#include "engine/payload/compressed_payload.h"
#include "engine/payload/field_values.h"
#include "engine/payload/gossip_keys.h"
#include "engine/payload/limits.h"
#include "engine/payload/payload_tree.h"

namespace swimscope::events {

namespace {

std::optional<payload::DecodedPayload> decodeProductMessage(base::BytesView bytes,
                                                            std::string_view productId,
                                                            payload::PayloadForm form) {
    const diagnosis::Product& product = diagnosis::knownProducts().find(productId);
    const bool isDecodable =
        bytes.size() <= payload::kMaxDecodedBytes && !payload::containsKeys(bytes);
    const auto message = isDecodable ? product.describeMessage(bytes) : std::nullopt;
    const auto json = message ? product.convertToJson(bytes) : std::nullopt;
    if (!json || json->size() > payload::findDecodingBudget(bytes.size())) {
        return std::nullopt;
    }
    payload::DecodedPayload payload = payload::decodePayload(base::asBytes(*json), form);
    payload.productFormat = message->format;
    return payload;
}

/// `decode` converts bytes that are neither a product's message nor compressed.
template <typename Decode>
payload::DecodedPayload decodeMessageWith(base::BytesView bytes, std::string_view productId,
                                          payload::PayloadForm form, const Decode& decode) {
    if (std::optional<payload::DecodedPayload> product =
            decodeProductMessage(bytes, productId, form)) {
        return *std::move(product);
    }
    if (!payload::isCompressed(bytes)) {
        return decode(bytes);
    }
    const std::optional<base::Bytes> content = payload::decompressPayload(bytes);
    if (!content) {
        return {.isOpaque = true};
    }
    // The output cannot mask a key that it has not seen in the payload's own bytes.
    const std::string masked = base::maskKnownKeys(base::asText(*content));
    payload::DecodedPayload decoded = decode(base::asBytes(masked));
    if (decoded.format == payload::DecodedPayload::Format::Text) {
        decoded.value = json::makeString(std::string_view(masked).substr(decoded.typeByte ? 1 : 0));
    }
    if (decoded.value.type != json::Type::Null) {
        const payload::MessageType* unfitType = std::exchange(decoded.unfitType, nullptr);
        decoded.productFormat = "zstd (" + decoded.describeFormat().english() + ")";
        decoded.unfitType = unfitType;
    }
    return decoded;
}

/// The output cannot mask a key once its bytes are part of a string or a number.
bool canBeConverted(base::BytesView bytes) {
    return !base::containsKnownKey(base::asText(bytes));
}

json::Value toNamedObject(payload::DecodedPayload decoded) {
    const payload::MessageType* type = decoded.type != nullptr ? decoded.type : decoded.unfitType;
    if (type == nullptr) {
        return {};
    }
    json::Value object{json::Type::Object};
    object.add("type", json::makeString(type->name));
    object.add("fits", json::makeBool(decoded.type != nullptr));
    if (decoded.type != nullptr) {
        object.add("value", std::move(decoded.value));
    }
    return object;
}

}  // namespace

payload::DecodedPayload decodeMessage(base::BytesView bytes, std::string_view productId,
                                      const payload::PayloadSchema& schema,
                                      payload::PayloadForm form) {
    return decodeMessageWith(bytes, productId, form, [&](base::BytesView content) {
        return payload::decodePayload(content, form, schema);
    });
}

payload::DecodedPayload decodeMessageAlong(base::BytesView bytes, std::string_view productId,
                                           const payload::FieldPath& path,
                                           const payload::PayloadSchema& schema) {
    return decodeMessageWith(bytes, productId, payload::PayloadForm::Typed,
                             [&](base::BytesView content) {
                                 return payload::decodePayloadAlong(content, path, schema);
                             });
}

payload::DecodedPayload decodeMessageTree(base::BytesView bytes, std::string_view productId,
                                          const payload::PayloadSchema& schema) {
    return decodeMessageWith(
        bytes, productId, payload::PayloadForm::Outer,
        [&](base::BytesView content) { return payload::decodePayloadTree(content, schema); });
}

base::Phrase describeUnfitType(const MessageRecord& message, const payload::SchemaRef& schema) {
    if (!schema || message.omitted > 0) {
        return {};
    }
    const payload::MessageType* type =
        decodeMessage(*message.payload, message.header->productId, {schema}).unfitType;
    return type != nullptr ? base::phrase("Does not fit {0}", type->name) : base::Phrase();
}

json::Value makeDecodedObject(const MessageRecord& message) {
    const base::Bytes& bytes = *message.payload;
    if (message.omitted > 0 || base::isPrintableUtf8(bytes) || !canBeConverted(bytes)) {
        return {};
    }
    json::Value object{json::Type::Object};
    // A message can arrive before the first member list has identified the product.
    const diagnosis::Product* product = &diagnosis::knownProducts().find(message.header->productId);
    if (message.header->productId.empty() && bytes.size() <= payload::kMaxDecodedBytes) {
        product = diagnosis::knownProducts().findByMessage(bytes);
    }
    if (!diagnosis::Recipient{product}.checkWritable()) {
        const auto decoded =
            decodeProductMessage(bytes, product->traits().id, payload::PayloadForm::Outer);
        if (decoded && decoded->isStructured()) {
            object.add("format", json::makeString("product"));
            object.add("text", json::makeString(json::write(decoded->value)));
            return object;
        }
    }
    const auto source = payload::toOuterSource(bytes);
    if (!source) {
        return {};
    }
    object.add("format", json::makeString(payload::syntaxName(source->syntax)));
    object.add("text", json::makeString(source->text));
    if (source->typeByte) {
        object.add("typeByte", json::makeNumber(std::to_string(*source->typeByte)));
    }
    return object;
}

json::Value makeNamedObject(const MessageRecord& message, const payload::SchemaRef& schema) {
    if (!schema || message.omitted > 0 || !canBeConverted(*message.payload)) {
        return {};
    }
    return toNamedObject(decodeMessage(*message.payload, message.header->productId, {schema}));
}

json::Value makeNamedObject(base::BytesView bytes, const payload::PayloadSchema& schema) {
    if (!schema.schema || !canBeConverted(bytes)) {
        return {};
    }
    return toNamedObject(payload::decodePayload(bytes, payload::PayloadForm::Outer, schema));
}

}  // namespace swimscope::events
