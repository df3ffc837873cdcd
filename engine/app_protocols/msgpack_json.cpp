#include "engine/app_protocols/msgpack_json.h"

#include <charconv>
#include <cmath>
#include <iterator>
#include <map>
#include <utility>

#include "engine/app_protocols/limits.h"
#include "engine/app_protocols/serf/msgpack.h"
#include "engine/json/json.h"
#include "engine/wire/msgpack_scanner.h"

namespace swimscope::app_protocols {

namespace {

enum class MsgpackType { Nil, Bool, Unsigned, Signed, Float, String, Extension, Array, Map };

bool isFloatLiteral(std::string_view literal) {
    return literal.find_first_of(".eE") != literal.npos;
}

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
            if (value.type == json::Type::Number && !isFloatLiteral(value.text)) {
                value.text += ".0";
            }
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

/// Larger integers have a signed and an unsigned form.
constexpr std::uint64_t kMaxFixint = 0x7f;

std::optional<std::uint64_t> parseUnsignedLiteral(std::string_view literal) {
    std::uint64_t number = 0;
    const auto parsed = std::from_chars(literal.data(), literal.data() + literal.size(), number);
    return parsed.ec == std::errc() ? std::optional(number) : std::nullopt;
}

/// Walks the result of decodeMsgpack() along with its input, and restores the number types that the
/// conversion dropped. Each step returns false for a value that JSON cannot represent.
class MsgpackTypeRestorer {
public:
    explicit MsgpackTypeRestorer(base::BytesView bytes) : m_rest(bytes) {}

    bool restore(MsgpackDocument& document) {
        if (!restoreValue(document.value, m_integerTypes[""])) {
            return false;
        }
        for (const auto& [key, type] : m_integerTypes) {
            if (type == MsgpackType::Signed) {
                document.signedKeys.insert(key);
            }
        }
        return true;
    }

private:
    /// The form of the integers above kMaxFixint under one key. Unset until the first such integer.
    using IntegerType = std::optional<MsgpackType>;

    bool restoreValue(json::Value& value, IntegerType& integerType) {
        const MsgpackType type = msgpackTypeOf(m_rest.front());
        if (isMsgpackContainer(type)) {
            return restoreContainer(value, integerType);
        }
        if (type == MsgpackType::String) {
            return takeString(value.text);
        }
        const bool isFloat64 = m_rest.front() == 0xcb;
        Unpacker reader(m_rest);
        if (type == MsgpackType::Extension || !reader.skip()) {
            return false;
        }
        m_rest = reader.remainingBytes();
        if (type == MsgpackType::Float) {
            return isFloat64 && value.type == json::Type::Number;
        }
        if (parseUnsignedLiteral(value.text).value_or(0) <= kMaxFixint) {
            return true;
        }
        if (!integerType) {
            integerType = type;
        }
        return integerType == type;
    }

    bool restoreContainer(json::Value& container, IntegerType& integerType) {
        wire::MsgpackReader reader(m_rest);
        wire::MsgpackReader::StructForm form{};
        std::uint32_t count = 0;
        if (!reader.readStruct(form, count)) {
            return false;
        }
        m_rest = m_rest.last(reader.remaining());
        const bool isMap = container.type == json::Type::Object;
        for (json::Value& child : container.children) {
            if (isMap) {
                if (!takeString(child.key)) {
                    return false;
                }
            }
            if (!restoreValue(child, isMap ? m_integerTypes[child.key] : integerType)) {
                return false;
            }
        }
        return true;
    }

    bool takeString(std::string_view expected) {
        const std::uint8_t first = m_rest.front();
        const bool isBinary = first >= 0xc4 && first <= 0xc6;
        if (isBinary || msgpackTypeOf(first) != MsgpackType::String) {
            return false;
        }
        Unpacker reader(m_rest);
        std::string_view text;
        const bool ok = reader.read(text);
        m_rest = reader.remainingBytes();
        return ok && text == expected;
    }

    base::BytesView m_rest;
    std::map<std::string, IntegerType> m_integerTypes;
};

void packJsonNumber(Packer& packer, const json::Value& number, bool isSigned) {
    const std::optional<std::int64_t> integer = number.toInteger();
    if (isFloatLiteral(number.text)) {
        packer.writeDouble(number.toDouble().value_or(0));
    } else if (!integer) {
        packer.writeUint(parseUnsignedLiteral(number.text).value_or(0));
    } else if (isSigned && std::cmp_greater(*integer, kMaxFixint)) {
        packer.writeSignedForm(*integer);
    } else {
        packer.writeInt(*integer);
    }
}

void packJsonValue(Packer& packer, const json::Value& value,
                   const std::set<std::string>& signedKeys, bool isSigned) {
    switch (value.type) {
        case json::Type::Null:
            packer.writeNil();
            break;
        case json::Type::Bool:
            packer.writeBool(value.text == "true");
            break;
        case json::Type::Number:
            packJsonNumber(packer, value, isSigned);
            break;
        case json::Type::String:
            packer.writeString(value.text);
            break;
        case json::Type::Array:
            packer.writeArrayHeader(value.children.size());
            for (const json::Value& child : value.children) {
                packJsonValue(packer, child, signedKeys, isSigned);
            }
            break;
        case json::Type::Object:
            packer.writeMapHeader(value.children.size());
            for (const json::Value& child : value.children) {
                packer.writeString(child.key);
                packJsonValue(packer, child, signedKeys, signedKeys.contains(child.key));
            }
            break;
    }
}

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

std::optional<MsgpackDocument> decodeMsgpackLosslessly(base::BytesView bytes) {
    std::optional<json::Value> value = decodeMsgpack(bytes);
    if (!value) {
        return std::nullopt;
    }
    MsgpackDocument document{*std::move(value), {}};
    if (!MsgpackTypeRestorer(bytes).restore(document)) {
        return std::nullopt;
    }
    return document;
}

const json::Value* findOversizedInteger(const json::Value& value) {
    if (value.type == json::Type::Number && !isFloatLiteral(value.text)) {
        const bool fits = value.toInteger() || parseUnsignedLiteral(value.text);
        return fits ? nullptr : &value;
    }
    for (const json::Value& child : value.children) {
        if (const json::Value* found = findOversizedInteger(child)) {
            return found;
        }
    }
    return nullptr;
}

void appendMsgpack(base::Bytes& out, const MsgpackDocument& document) {
    Packer packer(out);
    packJsonValue(packer, document.value, document.signedKeys, document.signedKeys.contains(""));
}

}  // namespace swimscope::app_protocols
