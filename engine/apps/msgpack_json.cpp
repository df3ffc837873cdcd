#include "engine/apps/msgpack_json.h"

#include <charconv>
#include <cmath>
#include <iterator>

#include "engine/apps/limits.h"
#include "engine/apps/serf/msgpack.h"
#include "engine/wire/msgpack_scanner.h"

namespace swimscope::apps {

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

/// Converts a value that MsgpackScanner has accepted, which limits the depth of the recursion.
class MsgpackJsonWriter {
public:
    explicit MsgpackJsonWriter(base::BytesView bytes) : m_rest(bytes) {}

    bool writeValue() {
        const MsgpackType type = msgpackTypeOf(m_rest.front());
        return isMsgpackContainer(type) ? writeContainer() : writeScalar(type);
    }
    std::string take() { return std::move(m_json); }

private:
    bool writeContainer() {
        wire::MsgpackReader reader(m_rest);
        wire::MsgpackReader::StructForm form{};
        std::uint32_t count = 0;
        if (!reader.readStruct(form, count)) {
            return false;
        }
        m_rest = m_rest.last(reader.remaining());
        const bool isMap = form == wire::MsgpackReader::StructForm::Map;
        m_json += isMap ? '{' : '[';
        for (std::uint32_t i = 0; i < count; ++i) {
            m_json += i == 0 ? "" : ",";
            if ((isMap && !writeKey()) || !writeValue()) {
                return false;
            }
        }
        m_json += isMap ? '}' : ']';
        return true;
    }

    bool writeKey() {
        const MsgpackType type = msgpackTypeOf(m_rest.front());
        const char* quote =
            type == MsgpackType::String || type == MsgpackType::Extension ? "" : "\"";
        m_json += quote;
        const bool ok = writeScalar(type);
        m_json.append(quote).append(":");
        return ok;
    }

    bool writeScalar(MsgpackType type) {
        Unpacker reader(m_rest);
        bool ok = false;
        if (type == MsgpackType::Unsigned) {
            ok = writeNumber<std::uint64_t>(reader);
        } else if (type == MsgpackType::Signed) {
            ok = writeNumber<std::int64_t>(reader);
        } else if (type == MsgpackType::Float) {
            ok = writeNumber<double>(reader);
        } else if (type == MsgpackType::String) {
            std::string_view text;
            ok = reader.read(text);
            writeString(base::asBytes(text));
        } else if (type == MsgpackType::Extension) {
            ok = reader.skip();
            writeHex(m_rest.first(m_rest.size() - reader.remainingBytes().size()));
        } else if (!isMsgpackContainer(type)) {
            ok = reader.skip();
            if (type == MsgpackType::Nil) {
                m_json += "null";
            } else {
                m_json += m_rest.front() == 0xc3 ? "true" : "false";
            }
        }
        m_rest = reader.remainingBytes();
        return ok;
    }

    template <typename Number>
    bool writeNumber(Unpacker& reader) {
        Number value{};
        const bool ok = reader.read(value);
        char digits[32];
        m_json += std::isfinite(static_cast<double>(value))
                      ? std::string(digits, std::to_chars(digits, std::end(digits), value).ptr)
                      : "null";
        return ok;
    }

    /// The content decides between text and hex, because Go encodes byte slices as strings.
    void writeString(base::BytesView bytes) {
        if (!base::isPrintableUtf8(bytes)) {
            return writeHex(bytes);
        }
        m_json += '"';
        for (const char letter : base::asText(bytes)) {
            const std::size_t escape = std::string_view("\"\\\n\r\t").find(letter);
            if (escape == std::string_view::npos) {
                m_json += letter;
            } else {
                m_json += {'\\', "\"\\nrt"[escape]};
            }
        }
        m_json += '"';
    }

    void writeHex(base::BytesView bytes) {
        m_json.append("\"0x").append(base::toHex(bytes)).append("\"");
    }

    base::BytesView m_rest;
    std::string m_json;
};

}  // namespace

std::optional<std::string> msgpackToJson(base::BytesView bytes) {
    wire::MsgpackScanner scanner;
    if (bytes.empty() || bytes.size() > kMaxDecodedBytes ||
        !isMsgpackContainer(msgpackTypeOf(bytes.front())) ||
        scanner.advance(bytes) != wire::MsgpackScanner::State::Done ||
        scanner.length() != bytes.size()) {
        return std::nullopt;
    }
    MsgpackJsonWriter writer(bytes);
    return writer.writeValue() ? std::optional(writer.take()) : std::nullopt;
}

}  // namespace swimscope::apps
