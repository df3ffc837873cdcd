#pragma once

#include <initializer_list>
#include <string>
#include <string_view>
#include <utility>

namespace swimscope::recording::report {

/// A fragment of HTML or SVG. Text enters only through the escaping constructor, so text from a
/// peer cannot become markup.
class Markup {
public:
    using Attributes = std::initializer_list<std::pair<const char*, std::string>>;

    Markup() = default;
    /// Escapes markup characters, and also everything that base::printable() escapes.
    explicit Markup(std::string_view text);
    /// Wraps a string literal without escaping.
    template <std::size_t Size>
    static Markup literal(const char (&source)[Size]) {
        Markup markup;
        markup.m_source = source;
        return markup;
    }
    /// Creates an element with an end tag. The attribute values are escaped.
    static Markup element(const char* tag, Attributes attributes, const Markup& content);

    Markup& operator+=(const Markup& other);
    friend Markup operator+(Markup left, const Markup& right) { return std::move(left += right); }
    bool empty() const { return m_source.empty(); }
    const std::string& source() const { return m_source; }

private:
    std::string m_source;
};

inline Markup element(const char* tag, Markup::Attributes attributes, const Markup& content = {}) {
    return Markup::element(tag, attributes, content);
}
inline Markup element(const char* tag, const Markup& content) {
    return Markup::element(tag, {}, content);
}

}  // namespace swimscope::recording::report
