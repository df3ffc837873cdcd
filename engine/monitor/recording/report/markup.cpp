#include "engine/monitor/recording/report/markup.h"

#include "engine/common/base/bytes.h"
#include "engine/common/base/redactor.h"

namespace swimscope::recording::report {

Markup::Markup(std::string_view text) {
    for (const char c : base::printable(base::maskKnownKeys(text))) {
        switch (c) {
            case '&':
                m_source += "&amp;";
                break;
            case '<':
                m_source += "&lt;";
                break;
            case '>':
                m_source += "&gt;";
                break;
            case '"':
                m_source += "&quot;";
                break;
            default:
                m_source += c;
        }
    }
}

Markup Markup::element(const char* tag, Attributes attributes, const Markup& content) {
    Markup result;
    std::string& source = result.m_source;
    source.append("<").append(tag);
    for (const auto& [name, value] : attributes) {
        source.append(" ").append(name).append("=\"").append(Markup(value).m_source).append("\"");
    }
    source.append(">").append(content.m_source).append("</").append(tag).append(">");
    return result;
}

Markup& Markup::operator+=(const Markup& other) {
    m_source += other.m_source;
    return *this;
}

}  // namespace swimscope::recording::report
