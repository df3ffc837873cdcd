#include "engine/app_protocols/protobuf_json.h"

#include <map>
#include <vector>

#include <google/protobuf/io/coded_stream.h>

#include "engine/app_protocols/limits.h"

namespace swimscope::app_protocols {

namespace {

using google::protobuf::io::CodedInputStream;

constexpr int kMaxProtobufDepth = 16;
/// Schemas number their fields from 1, whereas random bytes mostly give huge numbers.
constexpr std::uint32_t kMaxFieldNumber = 2047;

/// The low three bits of a tag.
enum WireType : std::uint32_t { Varint = 0, Fixed64 = 1, LengthDelimited = 2, Fixed32 = 5 };

std::optional<json::Value> readProtobufMessage(base::BytesView bytes, int depth);

json::Value readDelimitedValue(base::BytesView bytes, int depth) {
    if (base::isPrintableUtf8(bytes)) {
        return json::makeString(base::asText(bytes));
    }
    std::optional<json::Value> nested = readProtobufMessage(bytes, depth + 1);
    return nested ? *std::move(nested) : json::makeString("0x" + base::toHex(bytes));
}

/// `input` reads `message`, and is positioned after a tag.
std::optional<json::Value> readFieldValue(CodedInputStream& input, std::uint32_t wireType,
                                          base::BytesView message, int depth) {
    std::uint64_t number = 0;
    if (wireType == Varint && input.ReadVarint64(&number)) {
        return json::makeNumber(std::to_string(number));
    }
    if (wireType == Fixed64 && input.ReadLittleEndian64(&number)) {
        return json::makeNumber(std::to_string(number));
    }
    if (std::uint32_t small = 0; wireType == Fixed32 && input.ReadLittleEndian32(&small)) {
        return json::makeNumber(std::to_string(small));
    }
    if (int length = 0; wireType == LengthDelimited && input.ReadVarintSizeAsInt(&length)) {
        const auto start = static_cast<std::size_t>(input.CurrentPosition());
        if (input.Skip(length)) {
            return readDelimitedValue(message.subspan(start, static_cast<std::size_t>(length)),
                                      depth);
        }
    }
    return std::nullopt;
}

std::optional<json::Value> readProtobufMessage(base::BytesView bytes, int depth) {
    if (bytes.empty() || depth > kMaxProtobufDepth) {
        return std::nullopt;
    }
    const int size = static_cast<int>(bytes.size());
    CodedInputStream input(bytes.data(), size);
    std::map<std::uint32_t, std::vector<json::Value>> fields;
    while (input.CurrentPosition() < size) {
        const std::uint32_t tag = input.ReadTag();
        const std::uint32_t field = tag >> 3;
        if (field == 0 || field > kMaxFieldNumber) {
            return std::nullopt;
        }
        std::optional<json::Value> value = readFieldValue(input, tag & 7, bytes, depth);
        if (!value) {
            return std::nullopt;
        }
        fields[field].push_back(*std::move(value));
    }
    json::Value message{json::Type::Object};
    for (auto& [field, values] : fields) {
        message.add(std::to_string(field),
                    values.size() == 1 ? std::move(values.front())
                                       : json::Value{json::Type::Array, {}, std::move(values)});
    }
    return message;
}

}  // namespace

std::optional<json::Value> decodeProtobuf(base::BytesView bytes) {
    return bytes.size() <= kMaxDecodedBytes ? readProtobufMessage(bytes, 0) : std::nullopt;
}

}  // namespace swimscope::app_protocols
