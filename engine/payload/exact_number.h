#pragma once

#include <compare>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace swimscope::payload {

/// A decimal number that compares without rounding.
class ExactNumber {
public:
    /// Accepts a sign, digits with a decimal point, and an exponent.
    static std::optional<ExactNumber> parse(std::string_view text);

    /// Returns nullopt beyond the range of a double.
    std::optional<double> toDouble() const;
    std::strong_ordering operator<=>(const ExactNumber& other) const;
    bool operator==(const ExactNumber&) const = default;

private:
    /// The value is `m_sign` × 0.`m_digits` × 10^`m_exponent`. Neither end of the digits is a zero.
    int m_sign = 0;
    std::int64_t m_exponent = 0;
    std::string m_digits;
};

}  // namespace swimscope::payload
