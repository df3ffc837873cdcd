#include "engine/app_protocols/payload/msgpack_json.h"

#include <bit>
#include <cfloat>
#include <charconv>
#include <cmath>
#include <iterator>
#include <map>
#include <utility>
#include <vector>

#include "engine/app_protocols/limits.h"
#include "engine/app_protocols/payload/json_scalars.h"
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
    MsgpackConverter(base::BytesView bytes, const FieldReader& fields)
        : m_rest(bytes), m_fields(fields) {}

    bool readValue(json::Value& value) {
        const MsgpackType type = msgpackTypeOf(m_rest.front());
        return isMsgpackContainer(type) ? readContainer(value) : readScalar(value, m_fields);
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
            if ((isMap && !readScalar(key, /*fields=*/{})) || !readValue(child)) {
                return false;
            }
            container.add(key.type == json::Type::String ? key.text : json::write(key),
                          std::move(child));
        }
        return true;
    }

    bool readScalar(json::Value& value, const FieldReader& fields) {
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
            value = readStringField(fields, bytes)
                        .value_or(base::isPrintableUtf8(bytes) ? json::makeString(text)
                                                               : makeHexString(bytes));
        } else if (type == MsgpackType::Extension) {
            ok = reader.skip();
            const base::BytesView bytes =
                m_rest.first(m_rest.size() - reader.remainingBytes().size());
            value = readField(fields, bytes, FieldKind::Opaque).value_or(makeHexString(bytes));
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
    const FieldReader& m_fields;
};

/// Larger integers have a signed and an unsigned form.
constexpr std::uint8_t kMaxFixint = 0x7f;
constexpr std::uint8_t kFloat32Marker = 0xca;
constexpr std::uint8_t kBin8Marker = 0xc4;
constexpr std::uint8_t kBin16Marker = 0xc5;
constexpr std::uint8_t kBin32Marker = 0xc6;
/// An array up to this length can be a struct, in which each position has its own type.
constexpr std::size_t kMaxStructFields = 64;

bool isWholeMsgpackValue(base::BytesView bytes) {
    wire::MsgpackScanner scanner;
    return scanner.advance(bytes) == wire::MsgpackScanner::State::Done &&
           scanner.length() == bytes.size();
}

/// The scalars that a sample has in one role, such as the values of one key.
struct ScalarSamples {
    void add(const json::Value& displayed, base::BytesView bytes) {
        const auto known = encodings.emplace(json::write(displayed), bytes).first;
        if (!base::equal(known->second, bytes)) {
            known->second = {};
        }
        const std::uint8_t first = bytes.front();
        const MsgpackType type = msgpackTypeOf(first);
        if (type == MsgpackType::Float) {
            (first == kFloat32Marker ? hasFloat32 : hasFloat64) = true;
        } else if (type == MsgpackType::Extension) {
            hasExtension = true;
        } else if (type == MsgpackType::String) {
            (first >= kBin8Marker && first <= kBin32Marker ? hasBin : hasStr) = true;
            if (!base::asText(bytes).ends_with(displayed.text)) {
                hasHex = true;
            }
        } else if (type == MsgpackType::Signed || type == MsgpackType::Unsigned) {
            hasInteger = true;
            if (type == MsgpackType::Signed) {
                hasSigned = true;
            }
        }
    }

    /// The bytes of each scalar, by its JSON text. Empty if that text has several encodings.
    std::map<std::string, base::BytesView> encodings;
    bool hasInteger = false;
    bool hasSigned = false;
    bool hasFloat32 = false;
    bool hasFloat64 = false;
    bool hasStr = false;
    bool hasBin = false;
    bool hasHex = false;
    bool hasExtension = false;
};

class MsgpackEncoder {
public:
    explicit MsgpackEncoder(base::BytesView sample) : m_rest(sample) {
        if (const std::optional<json::Value> decoded = decodeMsgpack(sample)) {
            collect(*decoded, m_fields[""]);
        }
    }

    EncodedValue encode(const json::Value& value) {
        write(value, m_fields[""]);
        return std::move(m_result);
    }

private:
    struct FieldSamples {
        ScalarSamples values;
        /// The keys of the maps that are values of the field.
        ScalarSamples keys;
        /// The elements of the arrays that can be structs, by their length and position.
        std::map<std::size_t, std::vector<ScalarSamples>> positions;
    };

    /// Walks the result of decodeMsgpack() along with its input.
    void collect(const json::Value& value, FieldSamples& field) {
        if (!isMsgpackContainer(msgpackTypeOf(m_rest.front()))) {
            m_allEncodings.emplace(json::write(value), collectScalar(value, field.values));
            return;
        }
        wire::MsgpackReader reader(m_rest);
        wire::MsgpackReader::StructForm form{};
        std::uint32_t count = 0;
        reader.readStruct(form, count);
        m_rest = m_rest.last(reader.remaining());
        const bool isMap = value.type == json::Type::Object;
        for (std::size_t i = 0; i < count; ++i) {
            const json::Value& child = value.children[i];
            if (isMap) {
                collectScalar(json::makeString(child.key), field.keys);
                collect(child, m_fields[child.key]);
                continue;
            }
            const base::BytesView start = m_rest;
            collect(child, field);
            if (count <= kMaxStructFields && !isMsgpackContainer(msgpackTypeOf(start.front()))) {
                field.positions[count].resize(count);
                field.positions[count][i].add(child, start.first(start.size() - m_rest.size()));
            }
        }
    }

    base::BytesView collectScalar(const json::Value& displayed, ScalarSamples& samples) {
        wire::MsgpackReader reader(m_rest);
        reader.skip();
        const base::BytesView bytes = m_rest.first(m_rest.size() - reader.remaining());
        m_rest = m_rest.subspan(bytes.size());
        samples.add(displayed, bytes);
        return bytes;
    }

    /// `position` has the samples of the same position in an array, or is null.
    void write(const json::Value& value, const FieldSamples& field,
               const ScalarSamples* position = nullptr) {
        if (value.type == json::Type::Array) {
            m_packer.writeArrayHeader(value.children.size());
            const auto positions = field.positions.find(value.children.size());
            for (std::size_t i = 0; i < value.children.size(); ++i) {
                write(value.children[i], field,
                      positions == field.positions.end() ? nullptr : &positions->second[i]);
            }
        } else if (value.type == json::Type::Object) {
            m_packer.writeMapHeader(value.children.size());
            for (const json::Value& child : value.children) {
                writeKey(child, field.keys);
                write(child, m_fields[child.key]);
            }
        } else if (position == nullptr || !copySample(value, position->encodings)) {
            // A new key can be a renamed one.
            const bool isNewKey = field.values.encodings.empty();
            if (!copySample(value, isNewKey ? m_allEncodings : field.values.encodings)) {
                checkScalar(value, writeScalar(value, position ? *position : field.values));
            }
        }
    }

    void writeKey(const json::Value& member, const ScalarSamples& samples) {
        json::Value key = json::makeString(member.key);
        if (copySample(key, samples.encodings)) {
            return;
        }
        const json::Value number = json::makeNumber(member.key);
        const bool isInteger = number.toInteger() || readUnsignedValue(number);
        if (isInteger && samples.hasInteger && !samples.hasStr) {
            key = number;
        }
        checkScalar(member, writeScalar(key, samples));
    }

    bool copySample(const json::Value& value,
                    const std::map<std::string, base::BytesView>& encodings) {
        if (encodings.empty()) {
            return false;
        }
        const auto binary = findCallArgument(value, kBytesCall);
        const auto found = encodings.find(json::write(binary ? makeHexString(*binary) : value));
        if (found == encodings.end()) {
            return false;
        }
        if (found->second.empty()) {
            m_result.error = base::phrase("Invalid sample: one value has several msgpack types");
        } else if (binary && !base::asText(found->second).ends_with(base::asText(*binary))) {
            // The sample has the hex digits as text.
            return false;
        }
        append(found->second);
        return true;
    }

    void checkScalar(const json::Value& value, const base::Phrase& expected) {
        if (!expected.empty() && m_result.error.empty()) {
            m_result.error = base::phrase("Invalid value: expected {0}", expected);
            m_result.invalid = &value;
        }
    }

    /// These return what is expected instead, or an empty phrase if the value is valid.
    base::Phrase writeScalar(const json::Value& value, const ScalarSamples& samples) {
        if (value.type == json::Type::Number) {
            return writeNumber(value, samples);
        }
        if (value.type == json::Type::String) {
            return writeText(value.text, samples);
        }
        if (const auto binary = findCallArgument(value, kBytesCall)) {
            // Older Go libraries send a byte slice as a string.
            writeBinary(*binary, /*isBin=*/samples.hasBin || !samples.hasStr);
        } else if (value.type == json::Type::Bool) {
            m_packer.writeBool(value.text == "true");
        } else {
            m_packer.writeNil();
        }
        return {};
    }

    base::Phrase writeNumber(const json::Value& value, const ScalarSamples& samples) {
        const bool hasOnlyFloats =
            (samples.hasFloat32 || samples.hasFloat64) && !samples.hasInteger;
        if (isFloatLiteral(value.text) || hasOnlyFloats) {
            const double number = value.toDouble().value_or(0);
            if (!samples.hasFloat32 || samples.hasFloat64) {
                m_packer.writeDouble(number);
            } else if (std::abs(number) <= FLT_MAX) {
                appendHeader(kFloat32Marker,
                             std::bit_cast<std::uint32_t>(static_cast<float>(number)), 4);
            } else {
                return base::phrase("a number that fits {0}", base::verbatim("float32"));
            }
        } else if (const std::optional<std::int64_t> integer = value.toInteger()) {
            // Go decodes a signed form into an interface as int64, and any other as uint64.
            if (samples.hasSigned && *integer > kMaxFixint) {
                m_packer.writeSignedForm(*integer);
            } else {
                m_packer.writeInt(*integer);
            }
        } else if (const std::optional<std::uint64_t> large = readUnsignedValue(value)) {
            m_packer.writeUint(*large);
        } else {
            return base::phrase("an integer of at most 64 bits");
        }
        return {};
    }

    base::Phrase writeText(std::string_view text, const ScalarSamples& samples) {
        const bool isHex = text.starts_with("0x") && (samples.hasHex || samples.hasExtension);
        base::Bytes bytes = base::toBytes(text);
        if (isHex && !base::fromHex(text.substr(2), bytes)) {
            return base::phrase("pairs of hex digits");
        }
        const bool isExtension =
            isHex && !bytes.empty() && msgpackTypeOf(bytes.front()) == MsgpackType::Extension;
        if (samples.hasExtension && isExtension && isWholeMsgpackValue(bytes)) {
            append(bytes);
        } else if (samples.hasExtension && !samples.hasStr && !samples.hasBin) {
            return base::phrase("a msgpack extension in hex");
        } else {
            writeBinary(bytes, /*isBin=*/samples.hasBin && (!samples.hasStr || isHex));
        }
        return {};
    }

    void writeBinary(base::BytesView bytes, bool isBin) {
        if (!isBin) {
            m_packer.writeBytes(bytes);
            return;
        }
        if (bytes.size() <= UINT8_MAX) {
            appendHeader(kBin8Marker, bytes.size(), 1);
        } else if (bytes.size() <= UINT16_MAX) {
            appendHeader(kBin16Marker, bytes.size(), 2);
        } else {
            appendHeader(kBin32Marker, bytes.size(), 4);
        }
        append(bytes);
    }

    void appendHeader(std::uint8_t marker, std::uint64_t number, int width) {
        m_result.bytes.push_back(marker);
        for (int shift = 8 * (width - 1); shift >= 0; shift -= 8) {
            m_result.bytes.push_back(static_cast<std::uint8_t>(number >> shift));
        }
    }

    void append(base::BytesView bytes) {
        m_result.bytes.insert(m_result.bytes.end(), bytes.begin(), bytes.end());
    }

    base::BytesView m_rest;
    /// By key. The top-level value has the empty key.
    std::map<std::string, FieldSamples> m_fields;
    std::map<std::string, base::BytesView> m_allEncodings;
    EncodedValue m_result;
    Packer m_packer{m_result.bytes};
};

}  // namespace

std::optional<json::Value> decodeMsgpack(base::BytesView bytes, const FieldReader& fields) {
    if (bytes.empty() || bytes.size() > kMaxDecodedBytes ||
        !isMsgpackContainer(msgpackTypeOf(bytes.front()))) {
        return std::nullopt;
    }
    if (!isWholeMsgpackValue(bytes)) {
        return std::nullopt;
    }
    json::Value value;
    return MsgpackConverter(bytes, fields).readValue(value) ? std::optional(std::move(value))
                                                            : std::nullopt;
}

std::optional<std::string> msgpackToJson(base::BytesView bytes) {
    const std::optional<json::Value> value = decodeMsgpack(bytes);
    return value ? std::optional(json::write(*value)) : std::nullopt;
}

EncodedValue encodeMsgpack(const json::Value& value, base::BytesView sample) {
    return MsgpackEncoder(sample).encode(value);
}

}  // namespace swimscope::app_protocols
