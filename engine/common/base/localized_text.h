#pragma once

#include <ostream>
#include <string>
#include <string_view>
#include <utility>

#include "engine/common/base/phrase.h"

namespace swimscope::base {

/// A user-facing message that stores both a translatable Phrase and its English rendering, and
/// converts implicitly to the English string. It can be built only from a Phrase, so untranslatable
/// English cannot slip in. Use verbatim() for text from the system, a peer or the user.
class LocalizedText {
public:
    LocalizedText() noexcept;
    LocalizedText(Phrase source);
    // The special members are defined out of line, because inlining them at every call site would
    // increase code size.
    LocalizedText(const LocalizedText&);
    LocalizedText(LocalizedText&&) noexcept;
    LocalizedText& operator=(const LocalizedText&);
    LocalizedText& operator=(LocalizedText&&) noexcept;
    ~LocalizedText();

    const Phrase& phrase() const { return m_phrase; }
    const std::string& text() const { return m_text; }
    operator const std::string&() const { return m_text; }
    operator std::string_view() const { return m_text; }
    bool empty() const { return m_text.empty(); }
    std::size_t find(std::string_view part) const { return m_text.find(part); }

    bool operator==(const LocalizedText& other) const = default;
    bool operator==(std::string_view text) const { return m_text == text; }
    friend std::string operator+(std::string_view left, const LocalizedText& right) {
        return std::string(left) + right.m_text;
    }
    friend std::string operator+(const LocalizedText& left, std::string_view right) {
        return left.m_text + std::string(right);
    }
    friend std::ostream& operator<<(std::ostream& out, const LocalizedText& value) {
        return out << value.m_text;
    }

private:
    std::string m_text;
    Phrase m_phrase;
};

inline ArgumentView::ArgumentView(const LocalizedText& value) : ArgumentView(value.phrase()) {}

}  // namespace swimscope::base
