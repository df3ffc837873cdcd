#include "engine/base/sentence.h"

#include <algorithm>
#include <cmath>
#include <cstdio>
#include <cstring>

#include "engine/base/bytes.h"

namespace swimscope::base {

namespace {

bool sameText(const char* a, const char* b) {
    return a == b || (a != nullptr && b != nullptr && std::strcmp(a, b) == 0);
}

/// Below ten a digit after the point tells something, above it does not; 1.0 is 1.
std::string rounded(double value) {
    const double tenths = std::round(value * 10) / 10;
    const bool whole = tenths >= 10 || tenths == std::floor(tenths);
    char text[48];
    std::snprintf(text, sizeof(text), whole ? "%.0f" : "%.1f", tenths);
    return text;
}

}  // namespace

Argument ArgumentView::kept() const {
    Argument argument;
    switch (m_kind) {
        case Kind::Text:
            argument.isEmptyText = m_text.empty();
            argument.text = m_text.empty() ? "" : printableName(clipped(m_text, kMaxArgumentBytes));
            break;
        case Kind::Nested:
            argument.nested = *m_nested;
            break;
        case Kind::Signed:
            argument.text = std::to_string(static_cast<std::int64_t>(m_number));
            break;
        case Kind::Unsigned:
            argument.text = std::to_string(m_number);
            break;
    }
    return argument;
}

struct Sentence::Said {
    const char* one = nullptr;
    const char* many = nullptr;
    std::uint64_t count = 0;
    std::vector<Argument> arguments;
};

Sentence::Sentence(const char* one, const char* many, std::uint64_t count,
                   std::initializer_list<ArgumentView> arguments)
    : m_said(Ref<Said>::make(Said{one, many, count, {}})) {
    std::vector<Argument>& kept = m_said.edit().arguments;
    kept.reserve(arguments.size());
    for (const ArgumentView& argument : arguments) {
        kept.push_back(argument.kept());
    }
    // A name that is empty would leave a hole; between quotation marks everybody sees it.
    for (const char* at = many; *at != '\0'; ++at) {
        if (*at == '{' && (at == many || at[-1] != '"')) {
            Argument& argument = kept[static_cast<std::size_t>(at[1] - '0')];
            if (argument.isEmptyText) {
                argument.nested = sentence("(no name)");
            }
        }
    }
}

Sentence::Sentence() noexcept = default;
Sentence::Sentence(const Sentence&) noexcept = default;
Sentence::Sentence(Sentence&&) noexcept = default;
Sentence& Sentence::operator=(const Sentence&) noexcept = default;
Sentence& Sentence::operator=(Sentence&&) noexcept = default;
Sentence::~Sentence() = default;

const Sentence::Said& Sentence::said() const {
    static const Said kNothing;
    return m_said ? *m_said : kNothing;
}

const char* Sentence::key() const {
    return said().many;
}

const char* Sentence::form() const {
    return count() == 1 ? said().one : said().many;
}

bool Sentence::isPlural() const {
    return said().one != said().many;
}

std::uint64_t Sentence::count() const {
    return said().count;
}

const std::vector<Argument>& Sentence::arguments() const {
    return said().arguments;
}

std::string Sentence::english() const {
    std::string said;
    for (const char* at = empty() ? "" : form(); *at != '\0'; ++at) {
        if (*at != '{') {
            said += *at;
            continue;
        }
        const Argument& argument = arguments()[static_cast<std::size_t>(at[1] - '0')];
        said += argument.nested.empty() ? argument.text : argument.nested.english();
        at += 2;
    }
    return said;
}

bool Sentence::operator==(const Sentence& other) const {
    return m_said == other.m_said ||
           (sameText(key(), other.key()) && sameText(said().one, other.said().one) &&
            count() == other.count() && arguments() == other.arguments());
}

Sentence verbatim(const std::string& text) {
    return text.empty() ? Sentence() : sentence("{0}", text);
}

Sentence listed(const std::vector<std::string>& names, std::size_t most, std::size_t of) {
    const std::size_t all = std::max(names.size(), of);
    const std::size_t shown = std::min(names.size(), most);
    std::vector<Sentence> things;
    for (std::size_t i = 0; i < shown; ++i) {
        things.push_back(sentence("{0}", names[i]));
    }
    if (shown < all) {
        things.push_back(sentence("{0} more", all - shown));
    }
    return listed(std::move(things));
}

Sentence listed(std::vector<Sentence> things) {
    Sentence list;
    for (std::size_t i = 0; i < things.size(); ++i) {
        Sentence& thing = things[i];
        list = i == 0                   ? std::move(thing)
               : i + 1 == things.size() ? sentence("{0} and {1}", list, thing)
                                        : sentence("{0}, {1}", list, thing);
    }
    return list;
}

Sentence inWords(Duration duration) {
    const double seconds = std::max(0.0, toSeconds(duration));
    if (seconds < 0.9995) {
        return sentence("{0} ms", rounded(seconds * 1000));
    }
    return seconds < 120 ? sentence("{0} s", rounded(seconds))
                         : sentence("{0} min", rounded(seconds / 60));
}

Sentence inMilliseconds(Duration duration) {
    char text[32];
    std::snprintf(text, sizeof(text), "%.1f", toMilliseconds(duration));
    return sentence("{0} ms", std::string(text));
}

std::vector<std::string> english(const std::vector<Sentence>& lines) {
    std::vector<std::string> said;
    said.reserve(lines.size());
    for (const Sentence& line : lines) {
        said.push_back(line.english());
    }
    return said;
}

}  // namespace swimscope::base
