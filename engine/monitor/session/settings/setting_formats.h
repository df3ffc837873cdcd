#pragma once

#include <charconv>
#include <cmath>
#include <cstdint>
#include <filesystem>
#include <string>
#include <utility>
#include <vector>

#include "engine/common/base/duration_parser.h"
#include "engine/common/base/seed.h"
#include "engine/common/base/text_list.h"
#include "engine/monitor/session/settings/raft_url.h"
#include "engine/monitor/session/settings/setting.h"
#include "engine/monitor/session/settings/settings.h"

/// A format converts between one text and a value. parse() returns false for an invalid text, and
/// describeError() then gives the reason.
namespace swimscope::session::setting_rows {

using Type = Setting::Type;

/// Returns the decimal number that base::parseBillionths() accepts.
inline std::string formatBillionths(std::int64_t count) {
    constexpr std::int64_t kBillion = 1'000'000'000;
    std::string text = std::to_string(count / kBillion);
    if (const std::int64_t fraction = count % kBillion; fraction != 0) {
        text += "." + std::to_string(kBillion + fraction).substr(1);
    }
    return text;
}

struct TextFormat {
    Type type = Type::Text;
    /// Set this if an unset shell variable must not select the default.
    bool isRequired = false;

    bool parse(const std::string& text, std::string& value) const {
        value = text;
        return !isRequired || !text.empty();
    }
    std::string format(const std::string& value) const { return value; }
    base::Phrase describeError(const std::string& name) const {
        return base::phrase("Invalid {0}: expected a value that is not empty", name);
    }
};

/// A path that stays valid in a profile, which can start in another working directory.
struct AbsolutePathFormat : TextFormat {
    bool parse(const std::string& text, std::string& value) const {
        std::error_code error;
        value = std::filesystem::absolute(text, error).lexically_normal().string();
        return !text.empty() && !error;
    }
};

struct BytesFormat : TextFormat {
    bool parse(const std::string& text, base::Bytes& value) const {
        value = base::toBytes(std::string_view(text));
        return true;
    }
    std::string format(const base::Bytes& value) const { return std::string(base::asText(value)); }
};

struct RaftApiFormat : TextFormat {
    bool parse(const std::string& text, std::string& value) const {
        value = text;
        return text == kRaftApiAuto || text == kRaftApiOff || parseRaftUrl(text);
    }
    base::Phrase describeError(const std::string& name) const {
        return base::phrase(
            "Invalid {0}: expected auto, off or http://HOST:PORT. For HTTPS, use a local proxy.",
            name);
    }
};

struct EndpointFormat {
    Type type = Type::Text;

    bool parse(const std::string& text, base::Endpoint& value) const {
        const auto endpoint = base::parseIpPort(text, {});
        if (!endpoint || endpoint->ip.empty()) {
            return false;
        }
        value = *endpoint;
        return true;
    }
    std::string format(const base::Endpoint& value) const {
        return value.ip.empty() ? std::string() : value.toString();
    }
    base::Phrase describeError(const std::string& name) const {
        return base::phrase("Invalid {0}: expected IP:PORT", name);
    }
};

struct FlagFormat {
    bool isInverted = false;
    Type type = Type::Flag;

    bool parse(const std::string& text, bool& value) const {
        value = (text == "true") != isInverted;
        return text == "true" || text == "false";
    }
    std::string format(bool value) const { return value != isInverted ? "true" : "false"; }
    base::Phrase describeError(const std::string& name) const {
        return base::phrase("Invalid {0}: expected true or false", name);
    }
};

struct IntegerFormat {
    std::uint64_t minimum = 0;
    std::uint64_t maximum = 0;
    Type type = Type::Integer;

    template <typename Number>
    bool parse(const std::string& text, Number& value) const {
        const char* end = text.data() + text.size();
        const auto result = std::from_chars(text.data(), end, value);
        const bool isInteger = result.ec == std::errc() && result.ptr == end;
        return isInteger && value >= minimum && value <= maximum;
    }
    std::string format(std::uint64_t value) const { return std::to_string(value); }
    base::Phrase describeError(const std::string& name) const {
        return base::phrase("Invalid {0}: expected an integer from {1} to {2}", name,
                            std::to_string(minimum), std::to_string(maximum));
    }
};

struct DurationFormat {
    Type type = Type::Text;

    bool parse(const std::string& text, base::Duration& value) const {
        const auto duration = base::parseDuration(text, base::kLongestAge);
        value = duration.value_or(value);
        return duration.has_value();
    }
    std::string format(base::Duration value) const {
        constexpr std::chrono::hours kHour(1);
        if (value % kHour == base::Duration::zero()) {
            return std::to_string(value / kHour) + "h";
        }
        return formatBillionths(value.count()) + "s";
    }
    base::Phrase describeError(const std::string& name) const {
        return base::phrase("Invalid {0}: expected a duration such as 500ms, 5s or 1m", name);
    }
};

/// Requests per second.
struct RequestRateFormat {
    Type type = Type::Text;

    bool parse(const std::string& text, double& value) const {
        const auto billionths = base::parseBillionths(text);
        value = static_cast<double>(billionths.value_or(0)) / 1e9;
        return billionths.has_value();
    }
    std::string format(double value) const { return formatBillionths(std::llround(value * 1e9)); }
    base::Phrase describeError(const std::string& name) const {
        return base::phrase("Invalid {0}: expected a number", name);
    }
};

struct ByteRateFormat {
    Type type = Type::Text;

    bool parse(const std::string& text, std::uint64_t& value) const {
        value = parseByteRate(text).value_or(0);
        return static_cast<bool>(checkRateLimit(value));
    }
    std::string format(std::uint64_t value) const {
        return value % 1000 == 0 ? std::to_string(value / 1000) + "k" : std::to_string(value);
    }
    base::Phrase describeError(const std::string& name) const {
        return base::phrase(
            "Invalid {0}: expected 1k to 100G bytes per second, such as 64k or 1.5M", name);
    }
};

template <typename Value>
struct ChoiceFormat {
    std::vector<std::pair<std::string, Value>> choices;
    Type type = Type::Text;
    /// Further names that are accepted, but not listed.
    std::vector<std::pair<std::string, Value>> aliases{};

    bool parse(const std::string& text, Value& value) const {
        for (const auto* names : {&choices, &aliases}) {
            for (const auto& choice : *names) {
                if (choice.first == text) {
                    value = choice.second;
                    return true;
                }
            }
        }
        return false;
    }
    std::string format(const Value& value) const {
        for (const auto& choice : choices) {
            if (choice.second == value) {
                return choice.first;
            }
        }
        return {};
    }
    base::Phrase describeError(const std::string& name) const {
        std::string list;
        for (const auto& choice : choices) {
            base::appendItem(list, ", ", choice.first);
        }
        return base::phrase("Invalid {0}: expected one of {1}", name, list);
    }
};

struct TagFormat {
    using Tag = std::pair<std::string, std::string>;

    bool parse(const std::string& text, Tag& tag) const {
        const std::size_t equals = text.find('=');
        if (equals == std::string::npos || equals == 0) {
            return false;
        }
        tag = {text.substr(0, equals), text.substr(equals + 1)};
        return true;
    }
    std::string format(const Tag& tag) const { return tag.first + "=" + tag.second; }
    base::Phrase describeError(const std::string& name) const {
        return base::phrase("Invalid {0}: expected KEY=VALUE", name);
    }
};

}  // namespace swimscope::session::setting_rows
