#include "engine/payload/protobuf_scalars.h"

#include <bit>
#include <charconv>
#include <cmath>
#include <cstdlib>
#include <iterator>
#include <string>
#include <type_traits>
#include <utility>

#include "engine/common/base/duration_parser.h"
#include "engine/payload/go_time.h"
#include "engine/payload/json_scalars.h"

namespace swimscope::payload {

namespace {

/// The bits of Go's math.NaN(), and of its conversion to float32.
constexpr std::uint64_t kGoNan64 = 0x7ff8000000000001;
constexpr std::uint32_t kGoNan32 = 0x7fc00000;
constexpr std::int64_t kNanosecondsPerSecond = 1'000'000'000;

/// Plain extends the sign to 64 bits, and Fixed does not.
enum class IntegerEncoding : std::uint8_t { Plain, ZigZag, Fixed };

template <IntegerEncoding kEncoding, typename Integer>
std::uint64_t toIntegerBits(Integer number) {
    if constexpr (kEncoding == IntegerEncoding::ZigZag) {
        const auto wide = static_cast<std::int64_t>(number);
        return static_cast<std::uint64_t>(wide) << 1 ^ static_cast<std::uint64_t>(wide >> 63);
    } else if constexpr (kEncoding == IntegerEncoding::Fixed) {
        return static_cast<std::make_unsigned_t<Integer>>(number);
    } else {
        return static_cast<std::uint64_t>(number);
    }
}

template <typename Integer, IntegerEncoding kEncoding>
std::optional<json::Value> formatInteger(std::uint64_t bits) {
    const auto number = static_cast<Integer>(
        kEncoding == IntegerEncoding::ZigZag ? (bits >> 1) ^ (0 - (bits & 1)) : bits);
    if (toIntegerBits<kEncoding>(number) != bits) {
        return std::nullopt;
    }
    return json::makeNumber(std::to_string(number));
}

/// Also accepts a string of digits, which is how protobuf's JSON writes 64 bits.
template <typename Integer, IntegerEncoding kEncoding>
std::optional<std::uint64_t> parseInteger(const json::Value& value) {
    Integer number = 0;
    const char* end = value.text.data() + value.text.size();
    const auto parsed = std::from_chars(value.text.data(), end, number);
    if (parsed.ec != std::errc() || parsed.ptr != end) {
        return std::nullopt;
    }
    return toIntegerBits<kEncoding>(number);
}

template <typename Integer, IntegerEncoding kEncoding = IntegerEncoding::Plain>
constexpr NumberCodec makeIntegerCodec(std::string_view name) {
    WireType wireType = WireType::Varint;
    if (kEncoding == IntegerEncoding::Fixed) {
        wireType = sizeof(Integer) == 8 ? WireType::Fixed64 : WireType::Fixed32;
    }
    return {name, wireType, formatInteger<Integer, kEncoding>, parseInteger<Integer, kEncoding>};
}

std::optional<std::uint64_t> parseDoubleBits(const json::Value& value) {
    const std::optional<double> number = readFloatValue(value);
    if (!number) {
        return std::nullopt;
    }
    return std::isnan(*number) ? kGoNan64 : std::bit_cast<std::uint64_t>(*number);
}

std::optional<json::Value> formatDoubleBits(std::uint64_t bits) {
    const auto number = std::bit_cast<double>(bits);
    if (std::isnan(number) && bits != kGoNan64) {
        return std::nullopt;
    }
    return makeFloatValue(number);
}

std::optional<std::uint64_t> parseFloatBits(const json::Value& value) {
    // From here on, a double rounds to infinity.
    constexpr double kFloatOverflow = 0x1.ffffffp127;
    const std::optional<double> number = readFloatValue(value);
    if (!number || (std::isfinite(*number) && std::abs(*number) >= kFloatOverflow)) {
        return std::nullopt;
    }
    return std::isnan(*number) ? kGoNan32
                               : std::bit_cast<std::uint32_t>(static_cast<float>(*number));
}

std::optional<json::Value> formatFloatBits(std::uint64_t bits) {
    const auto number = std::bit_cast<float>(static_cast<std::uint32_t>(bits));
    json::Value value = makeFloatValue(number);
    if (parseFloatBits(value) == bits) {
        return value;
    }
    // The parser rounds twice, first to a double, which changes a few numbers.
    return std::isnan(number) ? std::nullopt : std::optional(makeFloatValue(double{number}));
}

std::optional<json::Value> formatBoolBits(std::uint64_t bits) {
    return bits <= 1 ? std::optional(json::makeBool(bits == 1)) : std::nullopt;
}

std::optional<std::uint64_t> parseBoolBits(const json::Value& value) {
    if (value.type != json::Type::Bool) {
        return std::nullopt;
    }
    return value.text == "true" ? 1u : 0u;
}

/// In the order of FieldKind.
constexpr NumberCodec kNumberCodecs[] = {
    {"double", WireType::Fixed64, formatDoubleBits, parseDoubleBits},
    {"float", WireType::Fixed32, formatFloatBits, parseFloatBits},
    makeIntegerCodec<std::int32_t>("int32"),
    makeIntegerCodec<std::int64_t>("int64"),
    makeIntegerCodec<std::uint32_t>("uint32"),
    makeIntegerCodec<std::uint64_t>("uint64"),
    makeIntegerCodec<std::int32_t, IntegerEncoding::ZigZag>("sint32"),
    makeIntegerCodec<std::int64_t, IntegerEncoding::ZigZag>("sint64"),
    makeIntegerCodec<std::uint32_t, IntegerEncoding::Fixed>("fixed32"),
    makeIntegerCodec<std::uint64_t, IntegerEncoding::Fixed>("fixed64"),
    makeIntegerCodec<std::int32_t, IntegerEncoding::Fixed>("sfixed32"),
    makeIntegerCodec<std::int64_t, IntegerEncoding::Fixed>("sfixed64"),
    {"bool", WireType::Varint, formatBoolBits, parseBoolBits},
    makeIntegerCodec<std::int32_t>("enum"),
};
static_assert(std::size(kNumberCodecs) == std::to_underlying(FieldKind::Enum) + 1);

base::Bytes encodeSecondsAndNanos(UnixTime time) {
    base::Bytes bytes;
    for (const auto& [number, value] :
         {std::pair(1u, time.seconds), std::pair(2u, time.nanoseconds)}) {
        if (value != 0) {
            appendTag(bytes, number, WireType::Varint);
            appendWireNumber(bytes, WireType::Varint, static_cast<std::uint64_t>(value));
        }
    }
    return bytes;
}

std::optional<UnixTime> parseDurationText(std::string_view text) {
    const std::int64_t sign = text.starts_with('-') ? -1 : 1;
    const auto duration = base::parseDuration(text.substr(sign < 0 ? 1 : 0), base::kLongestAge);
    if (!duration) {
        return std::nullopt;
    }
    return UnixTime{sign * duration->count() / kNanosecondsPerSecond,
                    sign * duration->count() % kNanosecondsPerSecond};
}

/// The result is wrong for invalid input, which the caller detects by parsing it.
std::string formatDurationText(UnixTime time) {
    const auto formatMagnitude = [](std::int64_t number) {
        const std::string digits = std::to_string(number);
        return digits.substr(number < 0 ? 1 : 0);
    };
    std::string text = time.seconds < 0 || time.nanoseconds < 0 ? "-" : "";
    text += formatMagnitude(time.seconds);
    if (time.nanoseconds != 0) {
        const std::string fraction = "00000000" + formatMagnitude(time.nanoseconds);
        text += '.' + fraction.substr(fraction.size() - 9);
        text.erase(text.find_last_not_of('0') + 1);
    }
    return text + 's';
}

}  // namespace

const NumberCodec* findNumberCodec(FieldKind kind) {
    return kind <= FieldKind::Enum ? &kNumberCodecs[std::to_underlying(kind)] : nullptr;
}

std::optional<json::Value> formatTimeMessage(const MessageType& type, base::BytesView bytes,
                                             PayloadForm form) {
    const bool isTimestamp = type.kind == MessageType::Kind::Timestamp;
    WireFields fields;
    if ((!isTimestamp && type.kind != MessageType::Kind::Duration) ||
        !splitFields(bytes, 2, fields)) {
        return std::nullopt;
    }
    UnixTime time;
    for (const WireField& field : fields) {
        (field.number == 1 ? time.seconds : time.nanoseconds) =
            static_cast<std::int64_t>(field.bits);
    }
    if (!base::equal(encodeSecondsAndNanos(time), bytes)) {
        return std::nullopt;
    }
    if (!isTimestamp) {
        const std::string text = formatDurationText(time);
        return parseDurationText(text) == time ? std::optional(json::makeString(text))
                                               : std::nullopt;
    }
    return formatUtcTime(time).transform([form](const std::string& text) {
        json::Value value = json::makeString(text);
        return form == PayloadForm::Typed ? json::makeCall(kTimeCall, std::move(value)) : value;
    });
}

std::optional<base::Bytes> encodeTimeMessage(const MessageType& type, const json::Value& value) {
    if (type.kind == MessageType::Kind::Duration && value.type == json::Type::String) {
        return parseDurationText(value.text).transform(encodeSecondsAndNanos);
    }
    if (type.kind != MessageType::Kind::Timestamp) {
        return std::nullopt;
    }
    const std::optional<base::BytesView> argument = findCallArgument(value, kTimeCall);
    return parseUnixTime(argument ? base::asText(*argument) : std::string_view(value.text))
        .transform(encodeSecondsAndNanos);
}

}  // namespace swimscope::payload
