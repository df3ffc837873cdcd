#include "engine/diagnosis/state_file.h"

#include <array>
#include <charconv>
#include <chrono>
#include <optional>
#include <utility>

#include "engine/diagnosis/limits.h"

namespace swimscope::diagnosis {

namespace {

using WallTime = std::chrono::system_clock::time_point;

constexpr std::string_view kHeader = "swimscope record 1";
constexpr std::string_view kDigits = "0123456789abcdef";

/// Escapes control characters and backslashes as \xNN, because names are untrusted bytes.
std::string formatField(std::string_view name) {
    std::string text;
    for (const char c : name) {
        const auto byte = static_cast<unsigned char>(c);
        if (byte < 0x20 || byte == 0x7f || c == '\\') {
            text += {'\\', 'x', kDigits[byte >> 4], kDigits[byte & 15]};
        } else {
            text += c;
        }
    }
    return text;
}

std::string unescapeName(std::string_view text) {
    std::string name;
    for (std::size_t i = 0; i < text.size(); ++i) {
        unsigned byte = 0;
        const char* const end = text.data() + std::min(i + 4, text.size());
        if (text.substr(i, 2) == "\\x" && i + 4 <= text.size() &&
            std::from_chars(text.data() + i + 2, end, byte, /*base=*/16).ptr == end) {
            name += static_cast<char>(byte);
            i += 3;
        } else {
            name += text[i];
        }
    }
    return name;
}

/// Placeholder for an unknown address. It is used for a member that appears only in an
/// application's list, such as Serf's.
constexpr std::string_view kNoAddress = "-";

std::string formatField(const base::Endpoint& address) {
    return address.ip.empty() ? std::string(kNoAddress) : address.toString();
}

std::optional<base::Endpoint> parseAddress(std::string_view field) {
    return field == kNoAddress ? base::Endpoint{} : base::Endpoint::parse(field);
}

std::int64_t toMilliseconds(WallTime time) {
    return std::chrono::duration_cast<std::chrono::milliseconds>(time.time_since_epoch()).count();
}

/// Removes and returns the text before the next `delimiter`. The delimiter is removed too.
std::string_view takeUntil(std::string_view& text, char delimiter) {
    const std::size_t at = text.find(delimiter);
    const std::string_view field = text.substr(0, at);
    text.remove_prefix(at == std::string_view::npos ? text.size() : at + 1);
    return field;
}

std::optional<Verdict> parseVerdict(std::string_view field) {
    for (const Verdict verdict :
         {Verdict::Unknown, Verdict::Alive, Verdict::Suspect, Verdict::Dead, Verdict::Left}) {
        if (field == verdictName(verdict)) {
            return verdict;
        }
    }
    return std::nullopt;
}

std::optional<WallTime> parseTime(std::string_view field) {
    /// The year 2100: late enough for any real clock and far from overflowing a time_point.
    constexpr std::int64_t kLatest = 4'102'444'800'000;
    std::int64_t number = 0;
    const auto read = std::from_chars(field.data(), field.data() + field.size(), number);
    if (read.ec != std::errc() || read.ptr != field.data() + field.size() || number < 0 ||
        number > kLatest) {
        return std::nullopt;
    }
    return WallTime(std::chrono::milliseconds(number));
}

std::optional<SavedMember> parseMember(std::string_view line) {
    const auto verdict = parseVerdict(takeUntil(line, ' '));
    const auto address = parseAddress(takeUntil(line, ' '));
    std::string_view time = takeUntil(line, ' ');
    const bool before = time.starts_with('<');
    time.remove_prefix(before ? 1 : 0);
    const auto since = parseTime(time);
    const auto confirmed = parseTime(takeUntil(line, ' '));
    if (!verdict || !address || !since || !confirmed || line.empty()) {
        return std::nullopt;
    }
    return SavedMember{unescapeName(line), *address, *verdict, *since, *confirmed, before};
}

}  // namespace

std::string serializeStateFile(const std::vector<SavedMember>& members) {
    std::string text = std::string(kHeader) + "\n";
    for (const SavedMember& member : members) {
        text += std::string(verdictName(member.verdict)) + " " + formatField(member.address) + " " +
                (member.isStartTimeEstimated ? "<" : "") +
                std::to_string(toMilliseconds(member.since)) + " " +
                std::to_string(toMilliseconds(member.confirmed)) + " " + formatField(member.name) +
                "\n";
    }
    return text;
}

base::Result<std::vector<SavedMember>> parseStateFile(std::string_view text) {
    if (takeUntil(text, '\n') != kHeader) {
        return base::Error{base::phrase("unrecognized state file format")};
    }
    std::vector<SavedMember> members;
    while (!text.empty() && members.size() < kMaxTracked) {
        if (auto member = parseMember(takeUntil(text, '\n'))) {
            members.push_back(*std::move(member));
        }
    }
    return members;
}

}  // namespace swimscope::diagnosis
