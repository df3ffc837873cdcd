#pragma once

#include <concepts>
#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <vector>

#include "engine/common/base/ref.h"
#include "engine/common/base/time.h"

/// Translatable engine messages. A message is stored as a template with arguments, so that the
/// front end can translate it when it is displayed. The English template is the translation key.
/// The lint in `tests/lint` finds every `phrase("...")`, `plural("...", "...")` and `counted(n,
/// "...", "...")` and compares them with resources/translations.
namespace swimscope::base {

/// Longer arguments are truncated, so that text from a peer cannot flood a message.
constexpr std::size_t kMaxArgumentBytes = 4096;
/// Limits of Phrase::restore(): levels of nesting, and bytes of templates and arguments when all
/// placeholders are expanded.
constexpr std::size_t kMaxRestoredPhraseDepth = 64;
constexpr std::size_t kMaxRestoredPhraseBytes = std::size_t{256} * 1024;

struct Argument;
class ArgumentView;

/// An English string literal with placeholders {0} to {9}. Compilation fails unless it contains
/// each of the `Count` placeholders and no other brace.
template <std::size_t Count>
class Template {
public:
    template <std::size_t Size>
    consteval Template(const char (&text)[Size]) : m_text(text) {
        static_assert(Count <= 10);
        bool found[10] = {};
        for (std::size_t i = 0; i + 1 < Size; ++i) {
            if (text[i] == '{') {
                const bool isClosed = i + 3 < Size && text[i + 2] == '}';
                if (!isClosed || text[i + 1] < '0' ||
                    static_cast<std::size_t>(text[i + 1] - '0') >= Count) {
                    throw "placeholder has no matching argument";
                }
                found[text[i + 1] - '0'] = true;
                i += 2;
            }
        }
        for (std::size_t i = 0; i < Count; ++i) {
            if (!found[i]) {
                throw "argument has no matching placeholder";
            }
        }
    }
    const char* text() const { return m_text; }

private:
    const char* m_text;
};

/// A translatable message: an English template and its arguments. Copies share their data. A
/// default-constructed Phrase is empty.
/// Construction, copying and destruction are out of line to limit code size, because there are
/// thousands of call sites.
class Phrase {
public:
    Phrase() noexcept;
    /// `singular` is the English template for a count of 1, and `pluralForm` for all other counts.
    /// Both must have static storage duration.
    Phrase(const char* singular, const char* pluralForm, std::uint64_t count,
           std::initializer_list<ArgumentView> arguments);
    Phrase(const Phrase&) noexcept;
    Phrase(Phrase&&) noexcept;
    Phrase& operator=(const Phrase&) noexcept;
    Phrase& operator=(Phrase&&) noexcept;
    ~Phrase();

    /// Recreates a stored phrase from untrusted values of singular(), key(), count() and
    /// arguments(). An empty `singular` selects a phrase without plural forms. The phrase owns its
    /// templates. Returns nothing if the placeholders do not match the arguments, a text is not
    /// printable, or the phrase exceeds kMaxRestoredPhraseDepth or kMaxRestoredPhraseBytes.
    static std::optional<Phrase> restore(std::string singular, std::string key, std::uint64_t count,
                                         std::vector<Argument> arguments);

    bool empty() const { return !m_data; }
    std::string english() const;

    /// Returns the translation key: the plural template if there is one, otherwise the singular.
    const char* key() const;
    /// Returns the English template for a count of 1, or "" unless isPlural().
    const char* singular() const;
    /// Returns the English template that matches count().
    const char* englishTemplate() const;
    bool isPlural() const;
    /// Returns the count that selects the plural form. Meaningful only if isPlural().
    std::uint64_t count() const;
    const std::vector<Argument>& arguments() const;

    bool operator==(const Phrase& other) const;

private:
    struct Data;
    const Data& data() const;

    Ref<Data> m_data;
};

class LocalizedText;

/// A Phrase argument: either untranslated text (a name, a number, text from a peer) or a nested
/// Phrase. Empty text is rendered as "(no name)" unless its placeholder is quoted.
struct Argument {
    std::string text;
    bool isEmptyText = false;
    /// A translatable argument. If it is not empty, it is used instead of `text`.
    Phrase nested;

    bool operator==(const Argument&) const = default;
};

/// Non-owning form of Argument, valid until the Phrase is constructed.
class ArgumentView {
public:
    ArgumentView(std::string_view text) : m_kind(Kind::Text), m_text(text) {}
    /// Deleted because a string literal argument would never be translated. Pass a Phrase for
    /// translatable text, or a std::string for a protocol term that must stay untranslated.
    ArgumentView(const char*) = delete;
    ArgumentView(const Phrase& nested) : m_kind(Kind::Nested), m_nested(&nested) {}
    ArgumentView(const LocalizedText& text);
    template <std::integral Number>
        requires(!std::same_as<Number, bool> && !std::same_as<Number, char>)
    ArgumentView(Number number)
        : m_kind(std::is_signed_v<Number> ? Kind::Signed : Kind::Unsigned),
          m_number(static_cast<std::uint64_t>(number)) {}

    Argument toArgument() const;

private:
    enum class Kind : std::uint8_t { Text, Nested, Signed, Unsigned };

    Kind m_kind;
    union {
        std::string_view m_text;
        const Phrase* m_nested;
        std::uint64_t m_number;
    };
};

template <typename... Arguments>
Phrase phrase(std::type_identity_t<Template<sizeof...(Arguments)>> text,
              const Arguments&... arguments) {
    return {text.text(), text.text(), 0, {ArgumentView(arguments)...}};
}

/// Creates a phrase with singular and plural forms selected by `count`, such as "{0} is down" and
/// "{0} are down".
template <typename... Arguments>
Phrase plural(std::uint64_t count, std::type_identity_t<Template<sizeof...(Arguments)>> singular,
              std::type_identity_t<Template<sizeof...(Arguments)>> pluralForm,
              const Arguments&... arguments) {
    return {singular.text(), pluralForm.text(), count, {ArgumentView(arguments)...}};
}

/// Creates a phrase such as "{0} member" or "{0} members", where {0} is the count.
inline Phrase counted(std::uint64_t count, Template<1> singular, Template<1> pluralForm) {
    return plural(count, singular, pluralForm, count);
}

/// Wraps text from a peer, the operating system or the user, which is never translated.
Phrase verbatim(const std::string& text);

/// Formats a list as "a", "a and b", "a, b and c" or "a, b, c and 9 more". Returns an empty phrase
/// for an empty list. Pass `total` if `names` contains only the first entries.
Phrase formatList(const std::vector<std::string>& names, std::size_t maxShown = 4,
                  std::size_t total = 0);
Phrase formatList(std::vector<Phrase> items);

/// Renders each line in English, for terminal and JSON output.
std::vector<std::string> english(const std::vector<Phrase>& lines);

}  // namespace swimscope::base
