#include "engine/app_protocols/msgpack_json.h"

#include <charconv>
#include <cmath>
#include <iterator>

#include "engine/app_protocols/limits.h"
#include "engine/app_protocols/serf/msgpack.h"
#include "engine/json/json.h"
#include "engine/wire/msgpack_scanner.h"

namespace swimscope::app_protocols {

namespace {

enum class MsgpackType { Nil, Bool, Unsigned, Signed, Float, String, Extension, Array, Map };

MsgpackType msgpackTypeOf(std::uint8_t first) {
    const auto isIn = [first](int low, int high) { return first >= low && first <= high; };
    if (isIn(0x00, 0x7f) || isIn(0xcc, 0xcf)) {
        return MsgpackType::Unsigned;
    }
    if (isIn(0xe0, 0xff) || isIn(0xd0, 0xd3)) {
        return MsgpackType::Signed;
    }
    if (isIn(0x80, 0x8f) || isIn(0xde, 0xdf)) {
        return MsgpackType::Map;
    }
    if (isIn(0x90, 0x9f) || isIn(0xdc, 0xdd)) {
        return MsgpackType::Array;
    }
    if (isIn(0xc7, 0xc9) || isIn(0xd4, 0xd8)) {
        return MsgpackType::Extension;
    }
    if (isIn(0xca, 0xcb)) {
        return MsgpackType::Float;
    }
    if (isIn(0xc2, 0xc3)) {
        return MsgpackType::Bool;
    }
    return first == 0xc0 ? MsgpackType::Nil : MsgpackType::String;
}

bool isMsgpackContainer(MsgpackType type) {
    return type == MsgpackType::Array || type == MsgpackType::Map;
}

json::Value makeHexString(base::BytesView bytes) {
    return json::makeString("0x" + base::toHex(bytes));
}

/// Converts a value that MsgpackScanner has accepted, which limits the depth of the recursion.
class MsgpackConverter {
public:
    explicit MsgpackConverter(base::BytesView bytes) : m_rest(bytes) {}

    bool readValue(json::Value& value) {
        const MsgpackType type = msgpackTypeOf(m_rest.front());
        return isMsgpackContainer(type) ? readContainer(value) : readScalar(value);
    }

private:
    bool readContainer(json::Value& container) {
        wire::MsgpackReader reader(m_rest);
        wire::MsgpackReader::StructForm form{};
        std::uint32_t count = 0;
        if (!reader.readStruct(form, count)) {
            return false;
        }
        m_rest = m_rest.last(reader.remaining());
        const bool isMap = form == wire::MsgpackReader::StructForm::Map;
        container.type = isMap ? json::Type::Object : json::Type::Array;
        for (std::uint32_t i = 0; i < count; ++i) {
            json::Value key = json::makeString("");
            json::Value child;
            if ((isMap && !readScalar(key)) || !readValue(child)) {
                return false;
            }
            container.add(key.type == json::Type::String ? key.text : json::write(key),
                          std::move(child));
        }
        return true;
    }

    bool readScalar(json::Value& value) {
        const MsgpackType type = msgpackTypeOf(m_rest.front());
        Unpacker reader(m_rest);
        bool ok = false;
        if (type == MsgpackType::Unsigned) {
            ok = readNumber<std::uint64_t>(reader, value);
        } else if (type == MsgpackType::Signed) {
            ok = readNumber<std::int64_t>(reader, value);
        } else if (type == MsgpackType::Float) {
            ok = readNumber<double>(reader, value);
        } else if (type == MsgpackType::String) {
            std::string_view text;
            ok = reader.read(text);
            // The content decides between text and hex, because Go encodes byte slices as strings.
            const base::BytesView bytes = base::asBytes(text);
            value = base::isPrintableUtf8(bytes) ? json::makeString(text) : makeHexString(bytes);
        } else if (type == MsgpackType::Extension) {
            ok = reader.skip();
            value = makeHexString(m_rest.first(m_rest.size() - reader.remainingBytes().size()));
        } else if (!isMsgpackContainer(type)) {
            ok = reader.skip();
            value = type == MsgpackType::Nil ? json::Value{} : json::makeBool(m_rest[0] == 0xc3);
        }
        m_rest = reader.remainingBytes();
        return ok;
    }

    template <typename Number>
    static bool readNumber(Unpacker& reader, json::Value& value) {
        Number number{};
        const bool ok = reader.read(number);
        char digits[32];
        const std::string literal(digits, std::to_chars(digits, std::end(digits), number).ptr);
        value =
            std::isfinite(static_cast<double>(number)) ? json::makeNumber(literal) : json::Value{};
        return ok;
    }

    base::BytesView m_rest;
};

}  // namespace

std::optional<json::Value> decodeMsgpack(base::BytesView bytes) {
    if (bytes.empty() || bytes.size() > kMaxDecodedBytes ||
        !isMsgpackContainer(msgpackTypeOf(bytes.front()))) {
        return std::nullopt;
    }
    wire::MsgpackScanner scanner;
    if (scanner.advance(bytes) != wire::MsgpackScanner::State::Done ||
        scanner.length() != bytes.size()) {
        return std::nullopt;
    }
    json::Value value;
    return MsgpackConverter(bytes).readValue(value) ? std::optional(std::move(value))
                                                    : std::nullopt;
}

std::optional<std::string> msgpackToJson(base::BytesView bytes) {
    const std::optional<json::Value> value = decodeMsgpack(bytes);
    return value ? std::optional(json::write(*value)) : std::nullopt;
}

}  // namespace swimscope::app_protocols
