#include "engine/payload/msgpack_json.h"

#include <algorithm>
#include <bit>
#include <cfloat>
#include <cmath>
#include <utility>
#include <vector>

#include "engine/common/json/json.h"
#include "engine/common/msgpack/scanner.h"
#include "engine/common/msgpack/unpacker.h"
#include "engine/common/msgpack/writer.h"
#include "engine/payload/go_time.h"
#include "engine/payload/json_scalars.h"
#include "engine/payload/limits.h"

namespace swimscope::payload {

namespace {

constexpr std::string_view kIntCall = "int";
constexpr std::string_view kUintCall = "uint";
constexpr std::string_view kFloat32Call = "float32";
constexpr std::string_view kFloat64Call = "float64";

/// Go decodes a fixint or a signed form into an interface as int64, and any other form as uint64.
constexpr std::uint8_t kMaxFixint = 0x7f;
constexpr std::uint8_t kUint8Marker = 0xcc;
constexpr std::uint8_t kFloat32Marker = 0xca;
constexpr std::uint8_t kFixExt1Marker = 0xd4;
/// Each of these has a length of one byte. The next two markers have two and four bytes.
constexpr std::uint8_t kBin8Marker = 0xc4;
constexpr std::uint8_t kExt8Marker = 0xc7;
constexpr std::uint8_t kStr8Marker = 0xd9;
constexpr std::int8_t kTimestampExtension = -1;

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

bool hasLengthMarker(std::uint8_t first, std::uint8_t shortestMarker) {
    return first >= shortestMarker && first <= shortestMarker + 2;
}

bool isWholeMsgpackValue(base::BytesView bytes) {
    msgpack::Scanner scanner;
    return scanner.advance(bytes) == msgpack::Scanner::State::Done &&
           scanner.length() == bytes.size();
}

/// `bytes` must be one valid scalar of that type, as for the following functions.
template <typename Scalar>
Scalar unpackScalar(base::BytesView bytes) {
    Scalar scalar{};
    msgpack::Unpacker(bytes).read(scalar);
    return scalar;
}

json::Value makeHexString(base::BytesView bytes) {
    return json::makeString("0x" + base::toHex(bytes));
}

json::Value convertMsgpackInteger(base::BytesView bytes, PayloadForm form) {
    if (msgpackTypeOf(bytes.front()) == MsgpackType::Signed) {
        const auto number = unpackScalar<std::int64_t>(bytes);
        json::Value value = json::makeNumber(std::to_string(number));
        if (form == PayloadForm::Typed && number > kMaxFixint) {
            return json::makeCall(kIntCall, std::move(value));
        }
        return value;
    }
    const auto number = unpackScalar<std::uint64_t>(bytes);
    json::Value value = json::makeNumber(std::to_string(number));
    if (form == PayloadForm::Typed && number <= kMaxFixint && bytes.size() > 1) {
        return json::makeCall(kUintCall, std::move(value));
    }
    return value;
}

json::Value convertMsgpackFloat(base::BytesView bytes, PayloadForm form) {
    const auto number = unpackScalar<double>(bytes);
    if (form == PayloadForm::Typed && bytes.front() == kFloat32Marker) {
        // The encoder rounds twice, first to a double. That changes the shortest form of one float.
        const auto single = static_cast<float>(number);
        const bool isMisrounded = std::bit_cast<std::uint32_t>(std::abs(single)) == 0x15ae43fd;
        return json::makeCall(kFloat32Call,
                              isMisrounded ? makeFloatValue(number) : makeFloatValue(single));
    }
    if (std::isfinite(number)) {
        return makeFloatValue(number);
    }
    return form == PayloadForm::Typed ? json::makeCall(kFloat64Call, makeFloatValue(number))
                                      : json::Value();
}

/// Keeps the key of `out`.
void convertMsgpackString(std::uint8_t marker, base::BytesView content, PayloadForm form,
                          json::Value& out) {
    if (form == PayloadForm::Typed && hasLengthMarker(marker, kBin8Marker)) {
        replaceContent(out, makeBytesCall(kBytesCall, content));
    } else if (base::isPrintableUtf8(content)) {
        // The content decides between text and binary, because Go encodes byte slices as strings.
        out.type = json::Type::String;
        out.text = base::asText(content);
    } else {
        replaceContent(out, form == PayloadForm::Typed ? makeBytesCall(kStringCall, content)
                                                       : makeHexString(content));
    }
}

json::Value convertMsgpackExtension(base::BytesView bytes, PayloadForm form) {
    if (form == PayloadForm::Outer) {
        return makeHexString(bytes);
    }
    const std::size_t lengthBytes =
        bytes.front() >= kFixExt1Marker ? 0 : std::size_t{1} << (bytes.front() - kExt8Marker);
    const auto type = static_cast<std::int8_t>(bytes[1 + lengthBytes]);
    const base::BytesView content = bytes.subspan(2 + lengthBytes);
    if (const auto time = type == kTimestampExtension ? formatTimestamp(content) : std::nullopt) {
        return json::makeCall(kTimeCall, json::makeString(*time));
    }
    json::Value call = json::makeCall(kExtensionCall, json::makeNumber(std::to_string(type)));
    call.add({}, json::makeString(base::asText(content)));
    return call;
}

/// Converts any scalar except a string.
json::Value convertMsgpackScalar(base::BytesView bytes, PayloadForm form) {
    switch (msgpackTypeOf(bytes.front())) {
        case MsgpackType::Unsigned:
        case MsgpackType::Signed:
            return convertMsgpackInteger(bytes, form);
        case MsgpackType::Float:
            return convertMsgpackFloat(bytes, form);
        case MsgpackType::Extension:
            return convertMsgpackExtension(bytes, form);
        case MsgpackType::Bool:
            return json::makeBool(bytes.front() == 0xc3);
        default:
            return {};
    }
}

/// Converts a value that msgpack::Scanner has accepted, which limits the depth of the recursion.
class MsgpackConverter {
public:
    MsgpackConverter(base::BytesView bytes, PayloadForm form, std::size_t maxValues)
        : m_bytes(bytes), m_reader(bytes), m_form(form), m_remainingValues(maxValues) {}

    /// Also fills `span`, unless it is null. A span requires an empty projection.
    bool readValue(json::Value& value, ValueSpan* span, Projection projection) {
        const std::size_t begin = offset();
        const bool isValid =
            isAtContainer() ? readContainer(value, span, projection) : readScalar(value);
        if (span != nullptr) {
            span->begin = begin;
            span->end = offset();
        }
        return isValid;
    }

private:
    std::size_t offset() const { return m_bytes.size() - m_reader.remaining(); }
    bool isAtContainer() const { return isMsgpackContainer(msgpackTypeOf(m_bytes[offset()])); }
    bool isAtString() const { return msgpackTypeOf(m_bytes[offset()]) == MsgpackType::String; }

    bool readContainer(json::Value& container, ValueSpan* span, Projection projection) {
        msgpack::Reader::StructForm form{};
        std::uint32_t count = 0;
        if (!m_reader.readStruct(form, count)) {
            return false;
        }
        const bool isMap = form == msgpack::Reader::StructForm::Map;
        container.type = isMap ? json::Type::Object : json::Type::Array;
        if (isMap && projection.selectsOneField()) {
            return readProjectedMembers(container, count, projection);
        }
        // The scanner has found that many values in the input.
        container.children.reserve(std::min<std::size_t>(count, m_remainingValues));
        for (; count > 0 && m_remainingValues > 0; --count) {
            --m_remainingValues;
            json::Value& child = container.children.emplace_back();
            ValueSpan* childSpan = nullptr;
            if (span != nullptr) {
                childSpan = &span->children.emplace_back();
                childSpan->keyBegin = offset();
            }
            if ((isMap && !readKey(child)) ||
                !readValue(child, childSpan, isMap ? Projection() : projection)) {
                return false;
            }
        }
        return skipChildren(count, isMap);
    }

    bool readProjectedMembers(json::Value& object, std::uint32_t count, Projection projection) {
        json::Value member;
        for (std::uint32_t i = 0; i < count; ++i) {
            if (!readKey(member)) {
                return false;
            }
            const bool isValid =
                member.key == projection.steps.front().text
                    ? readValue(object.children.emplace_back(member), nullptr, projection.enter())
                    : skipValue();
            if (!isValid) {
                return false;
            }
        }
        return true;
    }

    /// Fails for the same values as readValue().
    bool skipValue() {
        if (!isAtContainer()) {
            std::string_view text;
            return isAtString() ? m_reader.readText(text) : m_reader.skip();
        }
        msgpack::Reader::StructForm form{};
        std::uint32_t count = 0;
        return m_reader.readStruct(form, count) &&
               skipChildren(count, form == msgpack::Reader::StructForm::Map);
    }

    bool skipChildren(std::uint32_t count, bool isMap) {
        for (; count > 0; --count) {
            const bool hasValidKey = !isMap || (!isAtContainer() && skipValue());
            if (!hasValidKey || !skipValue()) {
                return false;
            }
        }
        return true;
    }

    bool readKey(json::Value& member) {
        json::Value key;
        if (isAtContainer() || !readScalar(key)) {
            return false;
        }
        const bool isText = key.type == json::Type::String;
        member.key = isText ? std::move(key.text) : json::write(key);
        member.hasLiteralKey = !isText && m_form == PayloadForm::Typed;
        return true;
    }

    bool readScalar(json::Value& value) {
        const std::size_t begin = offset();
        const std::uint8_t first = m_bytes[begin];
        const bool isString = isAtString();
        std::string_view text;
        if (!(isString ? m_reader.readText(text) : m_reader.skip())) {
            return false;
        }
        if (isString) {
            convertMsgpackString(first, base::asBytes(text), m_form, value);
            return true;
        }
        replaceContent(value,
                       convertMsgpackScalar(m_bytes.subspan(begin, offset() - begin), m_form));
        return true;
    }

    const base::BytesView m_bytes;
    msgpack::Reader m_reader;
    const PayloadForm m_form;
    std::size_t m_remainingValues;
};

std::optional<json::Value> convertMsgpack(base::BytesView bytes, PayloadForm form, ValueSpan* span,
                                          Projection projection = {}) {
    const bool isContainerType = !bytes.empty() && isMsgpackContainer(msgpackTypeOf(bytes.front()));
    if (!isContainerType || bytes.size() > kMaxDecodedBytes || !isWholeMsgpackValue(bytes)) {
        return std::nullopt;
    }
    json::Value value;
    if (!MsgpackConverter(bytes, form, projection.maxValues).readValue(value, span, projection)) {
        return std::nullopt;
    }
    return value;
}

/// Writes scalars. Each function returns what is expected instead, or an empty phrase if the value
/// is valid. `replaced` is the encoding of the value in the same place of the sample, or empty.
class MsgpackScalarWriter {
public:
    explicit MsgpackScalarWriter(base::Bytes& out) : m_out(out), m_writer(out) {}

    base::Phrase writeTyped(const json::Value& value, base::BytesView replaced) {
        if (value.type == json::Type::Call) {
            return writeCall(value, replaced);
        }
        if (value.type == json::Type::Number) {
            return isFloatLiteral(value.text) ? writeFloat64(value) : writeInteger(value);
        }
        if (value.type == json::Type::String) {
            writeString(base::asBytes(value.text), replaced);
        } else if (value.type == json::Type::Bool) {
            m_writer.writeBool(value.text == "true");
        } else {
            m_writer.writeNil();
        }
        return {};
    }

    /// Gives `value` the type of `replaced`, if the outer form shows that type in the same way.
    base::Phrase writeOuter(const json::Value& value, base::BytesView replaced) {
        const MsgpackType type = replaced.empty() ? MsgpackType::Nil : msgpackTypeOf(replaced[0]);
        const bool isText = value.type == json::Type::String;
        const std::optional<base::BytesView> binary = findCallArgument(value, kBytesCall);
        if (type == MsgpackType::Float && value.type == json::Type::Number) {
            return replaced.front() == kFloat32Marker ? writeFloat32(value) : writeFloat64(value);
        }
        if (type == MsgpackType::Signed && value.toInteger()) {
            return writeSigned(value);
        }
        base::Bytes bytes = base::toBytes(binary.value_or(base::asBytes(value.text)));
        const bool hasHexPrefix = isText && value.text.starts_with("0x");
        if (type == MsgpackType::Extension && isText) {
            const bool isHex = hasHexPrefix && base::fromHex(value.text.substr(2), bytes);
            if (!isHex || !isWholeMsgpackValue(bytes) || msgpackTypeOf(bytes.front()) != type) {
                return base::phrase("a msgpack extension in hex");
            }
            append(bytes);
            return {};
        }
        if (type != MsgpackType::String || !(isText || binary)) {
            return writeTyped(value, {});
        }
        const bool wasHex =
            !base::isPrintableUtf8(base::asBytes(unpackScalar<std::string_view>(replaced)));
        if (wasHex && hasHexPrefix && !base::fromHex(value.text.substr(2), bytes)) {
            return base::phrase("pairs of hex digits");
        }
        if (hasLengthMarker(replaced.front(), kBin8Marker)) {
            writeBinary(bytes, {});
        } else {
            writeString(bytes, {});
        }
        return {};
    }

private:
    base::Phrase writeCall(const json::Value& call, base::BytesView replaced) {
        if (const auto bytes = findCallArgument(call, kBytesCall)) {
            writeBinary(*bytes, replaced);
            return {};
        }
        if (const auto bytes = findCallArgument(call, kStringCall)) {
            writeString(*bytes, replaced);
            return {};
        }
        const json::Value& argument = call.children.front();
        if (call.text == kExtensionCall && call.children.size() == 2 &&
            call.children.back().type == json::Type::String) {
            const std::optional<std::int64_t> type = argument.toInteger();
            if (!type || !std::in_range<std::int8_t>(*type)) {
                return describeNumber("int8");
            }
            writeExtension(static_cast<std::int8_t>(*type), base::asBytes(call.children[1].text));
            return {};
        }
        const std::string_view name = call.children.size() == 1 ? call.text : std::string_view();
        if (name == kTimeCall) {
            const std::optional<base::Bytes> timestamp = encodeTimestamp(argument.text);
            if (!timestamp) {
                return describeTimeSyntax();
            }
            writeExtension(kTimestampExtension, *timestamp);
            return {};
        }
        if (name == kIntCall) {
            return writeSigned(argument);
        }
        if (name == kUintCall) {
            return writeUnsigned(argument);
        }
        if (name == kFloat32Call) {
            return writeFloat32(argument);
        }
        if (name == kFloat64Call) {
            return writeFloat64(argument);
        }
        return base::phrase("bytes, string, ext, time, int, uint, float32 or float64");
    }

    static base::Phrase describeNumber(const std::string& type) {
        return base::phrase("a number that fits {0}", base::verbatim(type));
    }

    base::Phrase writeInteger(const json::Value& value) {
        if (const std::optional<std::int64_t> integer = value.toInteger()) {
            m_writer.writeInt(*integer);
        } else if (const std::optional<std::uint64_t> large = readUnsignedValue(value)) {
            m_writer.writeUint(*large);
        } else {
            return base::phrase("an integer of at most 64 bits");
        }
        return {};
    }

    base::Phrase writeSigned(const json::Value& value) {
        const std::optional<std::int64_t> number = value.toInteger();
        if (!number) {
            return describeNumber("int64");
        }
        if (*number > kMaxFixint) {
            m_writer.writeSignedForm(*number);
        } else {
            m_writer.writeInt(*number);
        }
        return {};
    }

    base::Phrase writeUnsigned(const json::Value& value) {
        const std::optional<std::uint64_t> number = readUnsignedValue(value);
        if (!number) {
            return describeNumber("uint64");
        }
        if (*number > kMaxFixint) {
            m_writer.writeUint(*number);
        } else {
            m_writer.writeMarked(kUint8Marker, *number, 1);
        }
        return {};
    }

    base::Phrase writeFloat32(const json::Value& value) {
        // The shortest form of FLT_MAX is slightly larger than FLT_MAX.
        constexpr double kMaxFloat32 = 3.4028235e38;
        std::optional<double> number = readFloatValue(value);
        if (!number || (std::isfinite(*number) && std::abs(*number) > kMaxFloat32)) {
            return describeNumber("float32");
        }
        if (std::isfinite(*number)) {
            number = std::clamp<double>(*number, -FLT_MAX, FLT_MAX);
        }
        m_writer.writeMarked(kFloat32Marker,
                             std::bit_cast<std::uint32_t>(static_cast<float>(*number)), 4);
        return {};
    }

    base::Phrase writeFloat64(const json::Value& value) {
        const std::optional<double> number = readFloatValue(value);
        if (!number) {
            return describeNumber("float64");
        }
        m_writer.writeDouble(*number);
        return {};
    }

    void writeString(base::BytesView bytes, base::BytesView replaced) {
        if (!replaced.empty() && hasLengthMarker(replaced.front(), kStr8Marker)) {
            appendLength(kStr8Marker, replaced.front(), bytes.size());
            append(bytes);
        } else {
            m_writer.writeBytes(bytes);
        }
    }

    void writeBinary(base::BytesView bytes, base::BytesView replaced) {
        const bool wasBinary = !replaced.empty() && hasLengthMarker(replaced.front(), kBin8Marker);
        appendLength(kBin8Marker, wasBinary ? replaced.front() : kBin8Marker, bytes.size());
        append(bytes);
    }

    void writeExtension(std::int8_t type, base::BytesView content) {
        constexpr std::size_t kMaxFixExtBytes = 16;
        if (std::has_single_bit(content.size()) && content.size() <= kMaxFixExtBytes) {
            m_out.push_back(
                static_cast<std::uint8_t>(kFixExt1Marker + std::countr_zero(content.size())));
        } else {
            appendLength(kExt8Marker, kExt8Marker, content.size());
        }
        m_out.push_back(static_cast<std::uint8_t>(type));
        append(content);
    }

    /// Uses `marker`, or a wider one of the family of `shortestMarker` if `length` needs it.
    void appendLength(std::uint8_t shortestMarker, std::uint8_t marker, std::size_t length) {
        const int needed = int{length > UINT8_MAX} + int{length > UINT16_MAX};
        const int step = std::max(marker - shortestMarker, needed);
        m_writer.writeMarked(static_cast<std::uint8_t>(shortestMarker + step), length, 1 << step);
    }

    void append(base::BytesView bytes) { m_out.insert(m_out.end(), bytes.begin(), bytes.end()); }

    base::Bytes& m_out;
    msgpack::Writer m_writer;
};

/// Walks an edited tree along with the tree of the sample.
class MsgpackEncoder {
public:
    MsgpackEncoder(base::BytesView sample, PayloadForm form) : m_sample(sample), m_form(form) {}

    EncodedValue encode(const json::Value& value) {
        ValueSpan span;
        if (const std::optional<json::Value> original = convertMsgpack(m_sample, m_form, &span)) {
            write(value, *original, span);
        } else {
            write(value, {}, {});
        }
        return std::move(m_result);
    }

private:
    base::BytesView slice(std::size_t begin, std::size_t end) const {
        return m_sample.subspan(begin, end - begin);
    }

    void append(base::BytesView bytes) {
        m_result.bytes.insert(m_result.bytes.end(), bytes.begin(), bytes.end());
    }

    /// `span` is empty if the sample has no value in this place.
    void write(const json::Value& value, const json::Value& original, const ValueSpan& span) {
        const base::BytesView replaced = slice(span.begin, span.end);
        if (!replaced.empty() && json::haveSameContent(value, original)) {
            append(replaced);
        } else if (isContainer(value)) {
            writeContainer(value, original, span);
        } else {
            writeScalar(value, replaced, value);
        }
    }

    void writeContainer(const json::Value& value, const json::Value& original,
                        const ValueSpan& span) {
        const bool isMap = value.type == json::Type::Object;
        const std::size_t count = value.children.size();
        if (value.type == original.type && count > 0 && count == span.children.size()) {
            append(slice(span.begin, span.children.front().keyBegin));
        } else if (isMap) {
            msgpack::Writer(m_result.bytes).writeMapHeader(count);
        } else {
            msgpack::Writer(m_result.bytes).writeArrayHeader(count);
        }
        const std::vector<ChildOrigin> origins = matchChildren(value, original);
        for (std::size_t i = 0; i < count; ++i) {
            const std::optional<std::size_t> origin = origins[i].index;
            if (isMap) {
                writeKey(value.children[i], original, span, origin.value_or(0));
            }
            if (origin) {
                write(value.children[i], original.children[*origin], span.children[*origin]);
            } else {
                write(value.children[i], {}, {});
            }
        }
    }

    /// Writes the key of `member` in place of the key `index` of `map`.
    void writeKey(const json::Value& member, const json::Value& map, const ValueSpan& span,
                  std::size_t index) {
        base::BytesView replaced;
        if (map.type == json::Type::Object && index < map.children.size()) {
            replaced = slice(span.children[index].keyBegin, span.children[index].begin);
            if (map.children[index].key == member.key &&
                map.children[index].hasLiteralKey == member.hasLiteralKey) {
                append(replaced);
                return;
            }
        }
        json::Value key = json::makeString(member.key);
        if (member.hasLiteralKey) {
            key = parseNotation(member.key).value.value_or(key);
        } else if (m_form == PayloadForm::Outer && !replaced.empty()) {
            const MsgpackType type = msgpackTypeOf(replaced.front());
            const json::Value number = json::makeNumber(member.key);
            const bool wasInteger = type == MsgpackType::Signed || type == MsgpackType::Unsigned;
            if (wasInteger && (number.toInteger() || readUnsignedValue(number))) {
                key = number;
            }
        }
        writeScalar(key, replaced, member);
    }

    /// `place` is the value at which an error is reported.
    void writeScalar(const json::Value& value, base::BytesView replaced, const json::Value& place) {
        MsgpackScalarWriter writer(m_result.bytes);
        const base::Phrase expected = m_form == PayloadForm::Outer
                                          ? writer.writeOuter(value, replaced)
                                          : writer.writeTyped(value, replaced);
        if (!expected.empty() && m_result.error.empty()) {
            m_result.error = base::phrase("Invalid value: expected {0}", expected);
            m_result.invalid = &place;
        }
    }

    const base::BytesView m_sample;
    const PayloadForm m_form;
    EncodedValue m_result;
};

}  // namespace

std::optional<json::Value> decodeMsgpack(base::BytesView bytes, PayloadForm form,
                                         Projection projection) {
    return convertMsgpack(bytes, form, /*span=*/nullptr, projection);
}

std::optional<std::string> msgpackToJson(base::BytesView bytes) {
    const std::optional<json::Value> value = decodeMsgpack(bytes);
    return value ? std::optional(json::write(*value)) : std::nullopt;
}

EncodedValue encodeMsgpack(const json::Value& value, base::BytesView sample, PayloadForm form) {
    return MsgpackEncoder(sample, form).encode(value);
}

}  // namespace swimscope::payload
