#include "engine/programs/cli/commands/time_argument.h"

#include <string_view>

#include "engine/common/base/duration_parser.h"
#include "engine/common/base/format.h"
#include "engine/common/base/time_scanner.h"

namespace swimscope::cli {

namespace {

/// Converts a local clock reading, given as if it were UTC. The second lookup corrects the offset
/// near a change of daylight saving time.
base::WallTime fromLocalTime(base::WallTime local) {
    return local - base::utcOffsetAt(local - base::utcOffsetAt(local));
}

}  // namespace

std::optional<TimeArgument> TimeArgument::parse(const std::string& text) {
    if (text.starts_with('+') || text.starts_with('-')) {
        const auto duration = base::parseDuration(text.substr(1), base::kLongestAge);
        if (!duration) {
            return std::nullopt;
        }
        const auto distance = std::chrono::floor<std::chrono::milliseconds>(*duration);
        return text[0] == '+' ? TimeArgument{Origin::Start, distance}
                              : TimeArgument{Origin::End, -distance};
    }
    // The hour of a time of day may have one digit.
    const std::string padded = text.find(':') == 1 ? '0' + text : text;
    base::TimeScanner scanner(padded);
    TimeArgument result{Origin::LocalMidnight, {}};
    if (text.find('-') == 4) {
        const std::chrono::sys_days date = scanner.readDate();
        const std::chrono::year year = std::chrono::year_month_day(date).year();
        scanner.require(year >= std::chrono::year(1970) && year <= std::chrono::year(2199));
        result.offset = date.time_since_epoch();
        scanner.require(scanner.skip("T") || scanner.skip(" "));
        result.offset += std::chrono::floor<std::chrono::milliseconds>(scanner.readTimeOfDay());
        const auto zone = scanner.readZone();
        result.origin = zone ? Origin::Epoch : Origin::LocalEpoch;
        result.offset -= zone.value_or(std::chrono::minutes(0));
    } else {
        result.offset = std::chrono::floor<std::chrono::milliseconds>(scanner.readTimeOfDay());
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
