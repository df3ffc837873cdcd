#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace swimscope::payload {

/// The place of a field in a payload of any format, as in `reading.temp`, `3.1`, `labels."a b"` or
/// `items[key="a"].value`. Two quotation marks within quotes stand for one.
struct FieldPath {
    struct Step {
        /// A key, or the value that `selector` must have.
        std::string text;
        /// If not empty, the step selects those entries of a list in which this field is `text`.
        std::vector<Step> selector{};

        bool operator==(const Step&) const = default;
    };

    /// Consumes the path at the start of `text`. It ends before a space, a parenthesis or one of
    /// the characters `:=~<>|!`. Returns nullopt if it is empty or malformed.
    static std::optional<FieldPath> take(std::string_view& text);
    /// Like take(), for all of `text`.
    static std::optional<FieldPath> parse(std::string_view text);
    std::string toString() const;
    bool operator==(const FieldPath&) const = default;

    std::vector<Step> steps;
};

/// Returns `text` in quotation marks, as a path and a filter have it.
std::string addQuotes(std::string_view text);
/// Consumes the quoted text at the start of `text`. Returns nullopt if its end is missing.
std::optional<std::string> takeQuoted(std::string_view& text);

}  // namespace swimscope::payload
