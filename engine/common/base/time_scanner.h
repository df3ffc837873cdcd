#pragma once

#include <chrono>
#include <optional>
#include <string_view>

namespace swimscope::base {

/// Consumes the fields of an ISO 8601 time. An invalid field makes isComplete() return false.
class TimeScanner {
public:
    explicit TimeScanner(std::string_view text) : m_rest(text) {}

    bool skip(std::string_view prefix) {
        const bool isFound = m_rest.starts_with(prefix);
        m_rest.remove_prefix(isFound ? prefix.size() : 0);
        return isFound;
    }
    void require(bool condition) { m_isValid = m_isValid && condition; }
    std::string_view rest() const { return m_rest; }
    bool isComplete() const { return m_isValid && m_rest.empty(); }

    std::chrono::sys_days readDate() {
        const std::chrono::year year(readNumber(4, 9999));
        require(skip("-"));
        const std::chrono::year_month month = year / readNumber(2, 12);
        require(skip("-"));
        const std::chrono::year_month_day date = month / readNumber(2, 31);
        require(date.ok());
        return m_isValid ? std::chrono::sys_days(date) : std::chrono::sys_days();
    }

    /// Seconds are optional. Digits below a nanosecond are ignored.
    std::chrono::nanoseconds readTimeOfDay() {
        std::chrono::nanoseconds time = std::chrono::hours(readNumber(2, 23));
        require(skip(":"));
        time += std::chrono::minutes(readNumber(2, 59));
        if (skip(":")) {
            time += std::chrono::seconds(readNumber(2, 59));
            if (skip(".")) {
                require(hasDigit());
                for (int scale = 100'000'000; hasDigit(); scale /= 10) {
                    time += std::chrono::nanoseconds(scale * readNumber(1, 9));
                }
            }
        }
        return time;
    }

    /// Returns the offset from UTC, or nothing if the text has no time zone.
    std::optional<std::chrono::minutes> readZone() {
        const bool isUtc = skip("Z") || skip(" UTC");
        const int sign = skip("-") ? -1 : 1;
        if (sign > 0 && !skip("+")) {
            return isUtc ? std::optional(std::chrono::minutes(0)) : std::nullopt;
        }
        const int hours = readNumber(2, 23);
        const int minutes = skip(":") || hasDigit() ? readNumber(2, 59) : 0;
        return std::chrono::minutes(sign * (hours * 60 + minutes));
    }

private:
    bool hasDigit() const { return !m_rest.empty() && m_rest[0] >= '0' && m_rest[0] <= '9'; }
    int readNumber(int digits, int max) {
        int value = 0;
        for (; digits > 0 && hasDigit(); --digits, m_rest.remove_prefix(1)) {
            value = value * 10 + (m_rest[0] - '0');
        }
        require(digits == 0 && value <= max);
        return value;
    }

    std::string_view m_rest;
    bool m_isValid = true;
};

}  // namespace swimscope::base
