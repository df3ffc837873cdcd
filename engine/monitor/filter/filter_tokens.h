#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/common/base/phrase.h"
#include "engine/payload/field_path.h"

/// The words of a filter expression. All functions are thread-safe.
namespace swimscope::filter {

/// Precedes the path of a field of a payload.
inline constexpr std::string_view kPathPrefix = "field.";

/// A term has a field, a comparison and a value, or only a value (free text).
struct FilterToken {
    enum class Kind : std::uint8_t { Open, Close, Or, Not, Term };
    Kind kind = Kind::Term;
    /// Lowercase, apart from a path.
    std::string field{};
    /// ":", "=", "~", "<", ">", "<=", ">="; empty for free text.
    std::string comparison{};
    std::string value{};
    /// Set for `field.PATH`. Without a comparison, that word is also `value`.
    std::optional<payload::FieldPath> path{};
};

struct FilterError {
    /// Empty if the filter is valid.
    base::Phrase message{};
    /// True if more typing could make the filter valid.
    bool isIncomplete = false;
};

struct FilterTokens {
    /// Empty after an error.
    std::vector<FilterToken> tokens;
    FilterError error;
};

/// The words that can precede `=` as a field, apart from "tag.NAME" and "field.PATH".
enum class FieldSyntax : std::uint8_t {
    Letters,
    TagKeys,  ///< Also keys such as raft_vsn and http.port.
};

/// Splits a filter expression into tokens. Spaces and operators inside quotes are literal, and two
/// quotation marks stand for one. A member of a JSON object such as `"room":"a b"` is one free text
/// with its quotation marks.
FilterTokens tokenizeFilter(std::string_view text, FieldSyntax syntax = FieldSyntax::Letters);

/// Returns `value` in quotes if it contains a delimiter or a quotation mark.
std::string quoteFilterValue(std::string_view value);
/// Builds a term that tokenizeFilter() parses back to these arguments, adding quotes if needed.
/// Returns an empty string if there is no such term.
std::string makeFilterTerm(const std::string& field, const std::string& comparison,
                           const std::string& value);
/// Returns a filter expression that requires both `text` and `term` to match.
std::string appendFilterTerm(std::string_view text, std::string_view term);

}  // namespace swimscope::filter
