#pragma once

#include <concepts>
#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <vector>

#include "engine/base/ref.h"
#include "engine/base/time.h"

/// What the engine says to people, kept as a template and its arguments until it is shown, so that
/// whoever shows it can say it in another language. The English template is the key of its
/// translations: `tests/lint` finds every `sentence("...")`, `plural("...", "...")` and
/// `counted(n, "...", "...")` and compares them with resources/translations.
namespace swimscope::base {

/// Longer arguments are clipped: a peer's words do not flood a sentence.
constexpr std::size_t kMaxArgumentBytes = 4096;

struct Argument;
class ArgumentView;

/// An English text with {0} to {9}, as a literal. It does not compile unless it holds each of the
/// `Count` placeholders and no other brace.
template <std::size_t Count>
class Template {
public:
    template <std::size_t Size>
    consteval Template(const char (&text)[Size]) : m_text(text) {
        static_assert(Count <= 10);
        bool found[10] = {};
        for (std::size_t i = 0; i + 1 < Size; ++i) {
            if (text[i] == '{') {
                if (i + 3 >= Size || text[i + 1] < '0' || text[i + 2] != '}' ||
                    static_cast<std::size_t>(text[i + 1] - '0') >= Count) {
                    throw "a placeholder without an argument";
                }
                found[text[i + 1] - '0'] = true;
                i += 2;
            }
        }
        for (std::size_t i = 0; i < Count; ++i) {
            if (!found[i]) {
                throw "an argument without a placeholder";
            }
        }
    }
    const char* text() const { return m_text; }

private:
    const char* m_text;
};

/// One thing said, as a value that its copies share. Empty: nothing is said.
///
/// Thousands of places say something, and most events carry a sentence. So that the compiler has
/// only a call to make there, whatever makes, copies or ends one is not inline.
class Phrase {
public:
    Phrase() noexcept;
    /// `one` is the English for a count of 1, and `many` for others; both live as long as the
    /// program.
    Phrase(const char* singular, const char* pluralForm, std::uint64_t count,
           std::initializer_list<ArgumentView> arguments);
    Phrase(const Phrase&) noexcept;
    Phrase(Phrase&&) noexcept;
    Phrase& operator=(const Phrase&) noexcept;
    Phrase& operator=(Phrase&&) noexcept;
    ~Phrase();

    bool empty() const { return !m_data; }
    std::string english() const;

    /// The key of its translations: the English template, for several where there are two.
    const char* key() const;
    /// The template that English uses.
    const char* englishTemplate() const;
    bool isPlural() const;
    /// What the form of the template depends on; without a meaning unless isPlural().
    std::uint64_t count() const;
    const std::vector<Argument>& arguments() const;

    bool operator==(const Phrase& other) const;

private:
    struct Data;
    const Data& data() const;

    Ref<Data> m_data;
};

class LocalizedText;

/// A name, a peer's words or a number, which no language changes; or a sentence, which it does. A
/// sentence says of an empty one that it has no name, unless it quotes it.
struct Argument {
    std::string text;
    bool isEmptyText = false;
    /// Counts when it is not empty.
    Phrase nested;

    bool operator==(const Argument&) const = default;
};

/// The same, borrowed until the sentence is made.
class ArgumentView {
public:
    ArgumentView(std::string_view text) : m_kind(Kind::Text), m_text(text) {}
    /// A literal is English: make it a sentence, or a std::string when it is a word of the wire.
    ArgumentView(const char*) = delete;
    ArgumentView(const Phrase& nested) : m_kind(Kind::Nested), m_nested(&nested) {}
    ArgumentView(const LocalizedText& text);
    template <std::integral Number>
    requires(!std::same_as<Number, bool> && !std::same_as<Number, char>) ArgumentView(Number number)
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

/// Two English forms, by `count`: "{0} still holds it", "{0} still hold it".
template <typename... Arguments>
Phrase plural(std::uint64_t count, std::type_identity_t<Template<sizeof...(Arguments)>> singular,
              std::type_identity_t<Template<sizeof...(Arguments)>> pluralForm,
              const Arguments&... arguments) {
    return {singular.text(), pluralForm.text(), count, {ArgumentView(arguments)...}};
}

/// A counted noun: "{0} member", "{0} members", where {0} is the count.
inline Phrase counted(std::uint64_t count, Template<1> singular, Template<1> pluralForm) {
    return plural(count, singular, pluralForm, count);
}

/// Words of a peer, of the system or of a person: said as they are in every language.
Phrase verbatim(const std::string& text);

/// "a", "a and b", "a, b and c", "a, b, c and 9 more"; empty when there are no names. `of` is how
/// many there are in all, where `names` are only the first.
Phrase formatList(const std::vector<std::string>& names, std::size_t maxShown = 4,
                  std::size_t total = 0);
Phrase formatList(std::vector<Phrase> items);
/// "0.4 ms", "85 ms", "1.5 s", "12 s", "3 min".
Phrase formatDuration(Duration duration);
/// "12.3 ms", whatever its length.
Phrase formatMilliseconds(Duration duration);

/// The lines, as a terminal and JSON want them.
std::vector<std::string> english(const std::vector<Phrase>& lines);

}  // namespace swimscope::base
