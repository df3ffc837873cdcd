#include "engine/payload/exact_number.h"

#include <algorithm>
#include <charconv>
#include <tuple>

#include "engine/common/json/json.h"

namespace swimscope::payload {

namespace {

std::string_view takeDecimalDigits(std::string_view& text) {
    const auto end = std::ranges::find_if(text, [](char c) { return c < '0' || c > '9'; });
    const std::string_view digits(text.begin(), end);
    text.remove_prefix(digits.size());
    return digits;
}

int takeDecimalSign(std::string_view& text) {
    const bool isNegative = text.starts_with('-');
    if (isNegative || text.starts_with('+')) {
        text.remove_prefix(1);
    }
    return isNegative ? -1 : 1;
}

}  // namespace

std::optional<ExactNumber> ExactNumber::parse(std::string_view text) {
    ExactNumber number;
    number.m_sign = takeDecimalSign(text);
    number.m_digits = takeDecimalDigits(text);
    number.m_exponent = std::ssize(number.m_digits);
    if (text.starts_with('.')) {
        text.remove_prefix(1);
        number.m_digits += takeDecimalDigits(text);
    }
    if (text.starts_with('e') || text.starts_with('E')) {
        text.remove_prefix(1);
        const std::int64_t sign = takeDecimalSign(text);
        const std::string_view digits = takeDecimalDigits(text);
        std::int32_t exponent = 0;
        if (std::from_chars(digits.data(), digits.data() + digits.size(), exponent).ec !=
            std::errc()) {
            return std::nullopt;
        }
        number.m_exponent += sign * exponent;
    }
    if (number.m_digits.empty() || !text.empty()) {
        return std::nullopt;
    }
    const std::size_t leadingZeros = number.m_digits.find_first_not_of('0');
    if (leadingZeros == std::string::npos) {
        return ExactNumber();
    }
    number.m_digits.erase(number.m_digits.find_last_not_of('0') + 1).erase(0, leadingZeros);
    number.m_exponent -= static_cast<std::int64_t>(leadingZeros);
    return number;
}

std::optional<double> ExactNumber::toDouble() const {
    return json::makeNumber((m_sign < 0 ? "-0." : "0.") + m_digits + "0e" +
                            std::to_string(m_exponent))
        .toDouble();
}

std::strong_ordering ExactNumber::operator<=>(const ExactNumber& other) const {
    if (m_sign != other.m_sign) {
        return m_sign <=> other.m_sign;
    }
    const auto magnitude =
        std::tie(m_exponent, m_digits) <=> std::tie(other.m_exponent, other.m_digits);
    return m_sign < 0 ? 0 <=> magnitude : magnitude;
}

}  // namespace swimscope::payload
