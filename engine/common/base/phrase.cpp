#include "engine/common/base/phrase.h"

#include <algorithm>
#include <cstring>
#include <memory>

#include "engine/common/base/bytes.h"
#include "engine/common/base/rewording.h"

namespace swimscope::base {

namespace {

bool isSameText(const char* a, const char* b) {
    return a == b || std::strcmp(a, b) == 0;
}

/// Returns whether `text` is printable and contains exactly the first `count` placeholders.
bool isValidTemplate(std::string text, std::size_t count) {
    unsigned found = 0;
    for (std::size_t at = text.find('{'); at != std::string::npos; at = text.find('{', at + 1)) {
        const bool isClosed = at + 2 < text.size() && text[at + 2] == '}';
        if (!isClosed || text[at + 1] < '0' || text[at + 1] > '9') {
            return false;
        }
        found |= 1U << (text[at + 1] - '0');
    }
    std::erase(text, '\n');
    return count <= 10 && found == (1U << count) - 1 && printable(text) == text;
}

/// Adds the expanded size of `phrase` to `bytes`. Returns false as soon as a limit is exceeded.
bool isWithinLimits(const Phrase& phrase, std::size_t depth, std::size_t& bytes) {
    if (phrase.empty()) {
        return true;
    }
    bytes += std::strlen(phrase.key()) + std::strlen(phrase.singular());
    if (depth > kMaxRestoredPhraseDepth) {
        return false;
    }
    for (const char* at = phrase.englishTemplate(); *at != '\0'; ++at) {
        if (*at == '{') {
            const Argument& argument = phrase.arguments()[static_cast<std::size_t>(at[1] - '0')];
            bytes += argument.text.size();
            if (!isWithinLimits(argument.nested, depth + 1, bytes)) {
                return false;
            }
        }
    }
    return bytes <= kMaxRestoredPhraseBytes;
}

}  // namespace

Argument ArgumentView::toArgument() const {
    Argument argument;
    switch (m_kind) {
        case Kind::Text:
            argument.isEmptyText = m_text.empty();
            argument.text =
                m_text.empty() ? "" : printableName(truncateText(m_text, kMaxArgumentBytes));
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

struct Phrase::Data {
    /// Never null, so that an empty phrase needs no special handling.
    const char* singular = "";
    const char* pluralForm = singular;
    std::uint64_t count = 0;
    std::vector<Argument> arguments;
    /// Storage of the singular and plural templates of a restored phrase.
    std::shared_ptr<const std::pair<std::string, std::string>> templates = nullptr;
};

Phrase::Phrase(const char* singular, const char* pluralForm, std::uint64_t count,
               std::initializer_list<ArgumentView> arguments)
    : m_data(Ref<Data>::make(Data{singular, pluralForm, count, {}})) {
    std::vector<Argument>& stored = m_data.edit().arguments;
    stored.reserve(arguments.size());
    for (const ArgumentView& argument : arguments) {
        stored.push_back(argument.toArgument());
    }
    // An empty argument would leave a gap in the sentence, so replace it with "(no name)". A
    // placeholder in quotation marks needs no replacement, because it is displayed as "".
    for (const char* at = pluralForm; *at != '\0'; ++at) {
        if (*at == '{' && (at == pluralForm || at[-1] != '"')) {
            Argument& argument = stored[static_cast<std::size_t>(at[1] - '0')];
            if (argument.isEmptyText) {
                argument.nested = phrase("(no name)");
            }
        }
    }
}

std::optional<Phrase> Phrase::restore(std::string singular, std::string key, std::uint64_t count,
                                      std::vector<Argument> arguments) {
    const auto isPrintable = [](const Argument& each) { return printable(each.text) == each.text; };
    const bool hasValidTemplates =
        isValidTemplate(key, arguments.size()) &&
        (singular.empty() || isValidTemplate(singular, arguments.size()));
    if (!hasValidTemplates || !std::all_of(arguments.begin(), arguments.end(), isPrintable)) {
        return std::nullopt;
    }
    const auto owned = std::make_shared<const std::pair<std::string, std::string>>(
        std::move(singular), std::move(key));
    const char* pluralForm = owned->second.c_str();
    Phrase result;
    result.m_data = Ref<Data>::make(Data{owned->first.empty() ? pluralForm : owned->first.c_str(),
                                         pluralForm, count, std::move(arguments), owned});
    std::size_t bytes = 0;
    return isWithinLimits(result, 1, bytes) ? std::optional(result) : std::nullopt;
}

Phrase::Phrase() noexcept = default;
Phrase::Phrase(const Phrase&) noexcept = default;
Phrase::Phrase(Phrase&&) noexcept = default;
Phrase& Phrase::operator=(const Phrase&) noexcept = default;
Phrase& Phrase::operator=(Phrase&&) noexcept = default;
Phrase::~Phrase() = default;

const Phrase::Data& Phrase::data() const {
    static const Data kEmpty;
    return m_data ? *m_data : kEmpty;
}

const char* Phrase::key() const {
    return data().pluralForm;
}

const char* Phrase::singular() const {
    return isPlural() ? data().singular : "";
}

const char* Phrase::englishTemplate() const {
    return count() == 1 ? data().singular : data().pluralForm;
}

bool Phrase::isPlural() const {
    return data().singular != data().pluralForm;
}

std::uint64_t Phrase::count() const {
    return data().count;
}

const std::vector<Argument>& Phrase::arguments() const {
    return data().arguments;
}

std::string Phrase::english() const {
    const std::string pattern = reword(englishTemplate());
    std::string result;
    std::size_t done = 0;
    for (std::size_t at = pattern.find('{'); at != std::string::npos;
         at = pattern.find('{', done)) {
        const Argument& argument = arguments()[static_cast<std::size_t>(pattern[at + 1] - '0')];
        result.append(pattern, done, at - done);
        result +=
            argument.nested.empty() ? std::string_view(argument.text) : argument.nested.english();
        done = at + 3;
    }
    result.append(pattern, done);
    return result;
}

bool Phrase::operator==(const Phrase& other) const {
    if (m_data == other.m_data) {
        return true;
    }
    const bool hasSameTemplates =
        isSameText(key(), other.key()) && isSameText(data().singular, other.data().singular);
    return hasSameTemplates && count() == other.count() && arguments() == other.arguments();
}

Phrase verbatim(const std::string& text) {
    return text.empty() ? Phrase() : phrase("{0}", text);
}

Phrase formatList(const std::vector<std::string>& names, std::size_t maxShown, std::size_t total) {
    const std::size_t all = std::max(names.size(), total);
    const std::size_t shownCount = std::min(names.size(), maxShown);
    std::vector<Phrase> items;
    for (std::size_t i = 0; i < shownCount; ++i) {
        items.push_back(phrase("{0}", names[i]));
    }
    if (shownCount < all) {
        items.push_back(phrase("{0} more", all - shownCount));
    }
    return formatList(std::move(items));
}

Phrase formatList(std::vector<Phrase> items) {
    if (items.size() < 2) {
        return items.empty() ? Phrase() : items.front();
    }
    // Joining pairs keeps the nesting logarithmic, so that Phrase::restore() accepts a long list.
    const std::size_t last = items.size() - 1;
    for (std::size_t step = 1; step < last; step *= 2) {
        for (std::size_t i = 0; i + step < last; i += 2 * step) {
            items[i] = phrase("{0}, {1}", items[i], items[i + step]);
        }
    }
    return phrase("{0} and {1}", items.front(), items.back());
}

std::vector<std::string> english(const std::vector<Phrase>& lines) {
    std::vector<std::string> result;
    result.reserve(lines.size());
    for (const Phrase& line : lines) {
        result.push_back(line.english());
    }
    return result;
}

}  // namespace swimscope::base
