#include "engine/payload/json_scalars.h"

#include <charconv>
#include <cmath>
#include <iterator>
#include <limits>
#include <string>

#include "engine/payload/limits.h"

namespace swimscope::payload {

namespace {

template <typename Float>
json::Value formatFloatValue(Float number) {
    if (std::isnan(number)) {
        return json::makeString("NaN");
    }
    if (std::isinf(number)) {
        return json::makeString(number > 0 ? "Infinity" : "-Infinity");
    }
    char digits[32];
    const std::string literal(digits, std::to_chars(digits, std::end(digits), number).ptr);
    return json::makeNumber(literal.find_first_of(".e") == literal.npos ? literal + ".0" : literal);
}

}  // namespace

json::Value makeFloatValue(double number) {
    return formatFloatValue(number);
}

json::Value makeFloatValue(float number) {
    return formatFloatValue(number);
}

std::optional<double> readFloatValue(const json::Value& value) {
    using Limits = std::numeric_limits<double>;
    if (value.text == "NaN") {
        return Limits::quiet_NaN();
    }
    if (value.text == "Infinity") {
        return Limits::infinity();
    }
    if (value.text == "-Infinity") {
        return -Limits::infinity();
    }
    return value.toDouble();
}

std::optional<std::uint64_t> readUnsignedValue(const json::Value& value) {
    std::uint64_t number = 0;
    const char* end = value.text.data() + value.text.size();
    const auto parsed = std::from_chars(value.text.data(), end, number);
    if (value.type != json::Type::Number || parsed.ec != std::errc() || parsed.ptr != end) {
        return std::nullopt;
    }
    return number;
}

std::optional<base::Bytes> readHexValue(const json::Value& value) {
    base::Bytes bytes;
    if (value.type != json::Type::String || !base::fromHex(value.text, bytes)) {
        return std::nullopt;
    }
    return bytes;
}

void appendUtf8(std::string& out, std::uint32_t code) {
    constexpr std::uint32_t kLeadingBits[] = {0x00, 0xc0, 0xe0, 0xf0};
    const int continuations = int{code >= 0x80} + int{code >= 0x800} + int{code >= 0x10000};
    out += static_cast<char>(kLeadingBits[continuations] | code >> (6 * continuations));
    for (int shift = 6 * (continuations - 1); shift >= 0; shift -= 6) {
        out += static_cast<char>(0x80 | (code >> shift & 0x3f));
    }
}

base::Error makeValueError(std::string_view field, const base::Phrase& expected) {
    return {base::phrase("Invalid value of \"{0}\": expected {1}",
                         base::printable(field.substr(0, kMaxQuotedName)), expected)};
}

}  // namespace swimscope::payload
