#include "engine/payload/field_path.h"

#include <algorithm>
#include <span>
#include <utility>

namespace swimscope::payload {

namespace {

constexpr std::string_view kKeyDelimiters = " \t\r\n().[]\":=~<>|!";
/// Bounds the recursion of a search.
constexpr std::size_t kMaxPathSteps = 200;

bool takePathCharacter(std::string_view& text, char wanted) {
    const bool isNext = text.starts_with(wanted);
    if (isNext) {
        text.remove_prefix(1);
    }
    return isNext;
}

std::optional<std::string> takePathWord(std::string_view& text, std::string_view delimiters) {
    if (text.starts_with('"')) {
        return takeQuoted(text);
    }
    const std::string_view word = text.substr(0, text.find_first_of(delimiters));
    text.remove_prefix(word.size());
    return word.empty() ? std::nullopt : std::optional(std::string(word));
}

/// Consumes `KEY.KEY=VALUE]`.
std::optional<FieldPath::Step> takeSelector(std::string_view& text) {
    FieldPath::Step step;
    do {
        std::optional<std::string> key = takePathWord(text, kKeyDelimiters);
        if (!key || step.selector.size() == kMaxPathSteps) {
            return std::nullopt;
        }
        step.selector.push_back({*std::move(key)});
    } while (takePathCharacter(text, '.'));
    const auto value = takePathCharacter(text, '=') ? takePathWord(text, " ]") : std::nullopt;
    if (!value || !takePathCharacter(text, ']')) {
        return std::nullopt;
    }
    step.text = *value;
    return step;
}

std::string formatPathSteps(std::span<const FieldPath::Step> steps) {
    std::string text;
    for (const FieldPath::Step& step : steps) {
        const bool isPlain =
            !step.text.empty() && step.text.find_first_of(kKeyDelimiters) == text.npos;
        const std::string word = isPlain ? step.text : addQuotes(step.text);
        if (!step.selector.empty()) {
            text += '[' + formatPathSteps(step.selector) + '=' + word + ']';
        } else {
            text += (text.empty() ? "" : ".") + word;
        }
    }
    return text;
}

}  // namespace

std::optional<FieldPath> FieldPath::take(std::string_view& text) {
    FieldPath path;
    while (path.steps.size() < kMaxPathSteps) {
        std::optional<Step> step;
        if (takePathCharacter(text, '[')) {
            step = takeSelector(text);
        } else if (!path.steps.empty() && !takePathCharacter(text, '.')) {
            return path;
        } else if (std::optional<std::string> key = takePathWord(text, kKeyDelimiters)) {
            step = Step{*std::move(key)};
        }
        if (!step) {
            break;
        }
        path.steps.push_back(*std::move(step));
    }
    return std::nullopt;
}

std::optional<FieldPath> FieldPath::parse(std::string_view text) {
    std::optional<FieldPath> path = take(text);
    return text.empty() ? path : std::nullopt;
}

std::string FieldPath::toString() const {
    return formatPathSteps(steps);
}

std::string addQuotes(std::string_view text) {
    std::string quoted = "\"";
    for (const char letter : text) {
        quoted.append(letter == '"' ? 2 : 1, letter);
    }
    return quoted + '"';
}

std::optional<std::string> takeQuoted(std::string_view& text) {
    std::string content;
    while (true) {
        const std::size_t end = text.find('"', 1);
        if (end == text.npos) {
            text = {};
            return std::nullopt;
        }
        content += text.substr(1, end - 1);
        text.remove_prefix(end + 1);
        if (!text.starts_with('"')) {
            return content;
        }
        content += '"';
    }
}

}  // namespace swimscope::payload
