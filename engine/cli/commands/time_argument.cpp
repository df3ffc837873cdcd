#include "engine/cli/commands/time_argument.h"

#include <string_view>

#include "engine/base/duration_parser.h"
#include "engine/base/format.h"

namespace swimscope::cli {

namespace {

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
    bool isComplete() const { return m_isValid && m_rest.empty(); }

    std::chrono::sys_days readDate() {
        const std::chrono::year year(readNumber(4, 2199));
        require(skip("-"));
        const std::chrono::year_month month = year / readNumber(2, 12);
        require(skip("-"));
        const std::chrono::year_month_day date = month / readNumber(2, 31);
        require(date.ok() && year >= std::chrono::year(1970));
        return m_isValid ? std::chrono::sys_days(date) : std::chrono::sys_days();
    }

    std::chrono::milliseconds readTimeOfDay() {
        std::chrono::milliseconds time = std::chrono::hours(readNumber(2, 23));
        require(skip(":"));
        time += std::chrono::minutes(readNumber(2, 59));
        if (skip(":")) {
            time += std::chrono::seconds(readNumber(2, 59));
            if (skip(".")) {
                require(hasDigit());
                for (int scale = 100; hasDigit(); scale /= 10) {
                    time += std::chrono::milliseconds(scale * readNumber(1, 9));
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

/// Converts a local clock reading, given as if it were UTC. The second lookup corrects the offset
/// near a change of daylight saving time.
base::WallTime fromLocalTime(base::WallTime local) {
    return local - base::utcOffsetAt(local - base::utcOffsetAt(local));
}

}  // namespace

std::optional<TimeArgument> TimeArgument::parse(const std::string& text) {
    if (text.starts_with('+') || text.starts_with('-')) {
        const auto duration = base::parseDuration(text.substr(1));
        if (!duration) {
            return std::nullopt;
        }
        const auto distance = std::chrono::floor<std::chrono::milliseconds>(*duration);
        return text[0] == '+' ? TimeArgument{Origin::Start, distance}
                              : TimeArgument{Origin::End, -distance};
    }
    TimeScanner scanner(text);
    TimeArgument result{Origin::LocalMidnight, {}};
    if (text.find('-') == 4) {
        result.offset = scanner.readDate().time_since_epoch();
        scanner.require(scanner.skip("T") || scanner.skip(" "));
        result.offset += scanner.readTimeOfDay();
        const auto zone = scanner.readZone();
        result.origin = zone ? Origin::Epoch : Origin::LocalEpoch;
        result.offset -= zone.value_or(std::chrono::minutes(0));
    } else {
        result.offset = scanner.readTimeOfDay();
    }
    return scanner.isComplete() ? std::optional(result) : std::nullopt;
}

base::WallTime TimeArgument::resolve(recording::TimeRange extent) const {
    switch (origin) {
        case Origin::Epoch:
            return base::WallTime(offset);
        case Origin::LocalEpoch:
            return fromLocalTime(base::WallTime(offset));
        case Origin::Start:
            return extent.from + offset;
        case Origin::End:
            return extent.until + offset;
        case Origin::LocalMidnight:
            break;
    }
    const auto lastDay =
        std::chrono::floor<std::chrono::days>(extent.until + base::utcOffsetAt(extent.until));
    const auto onDay = [&](int day) {
        return fromLocalTime(lastDay + std::chrono::days(day) + offset);
    };
    const int day = onDay(0) <= extent.until ? 0 : -1;
    const bool isNextNearer = extent.from - onDay(day) > onDay(day + 1) - extent.until;
    return onDay(isNextNearer ? day + 1 : day);
}

}  // namespace swimscope::cli
