#include "engine/service/findings_page.h"

#include <sstream>

namespace swimscope::service {

namespace {

std::string escapeHtml(const std::string& text) {
    std::string escaped;
    for (const char c : text) {
        switch (c) {
            case '<':
                escaped += "&lt;";
                break;
            case '&':
                escaped += "&amp;";
                break;
            default:
                escaped += c;
        }
    }
    return escaped;
}

}  // namespace

std::string renderFindingsPage() {
    std::ostringstream page;
    page << "<!DOCTYPE html>\n<html lang=\"en\"><title>Swimscope findings</title>\n"
            "<style>pre { white-space: pre-wrap }</style>\n<pre>";
    std::istringstream lines(escapeHtml(kFindingsMarkdown));
    for (std::string line; std::getline(lines, line);) {
        if (!line.starts_with('#')) {
            page << line << '\n';
            continue;
        }
        const std::size_t level = line.find(' ');
        const std::string title = line.substr(level + 1);
        const bool isCode = title.find(' ') == std::string::npos;
        page << "</pre><h" << level << (isCode ? " id=\"" + title + "\">" : ">") << title << "</h"
             << level << "><pre>";
    }
    page << "</pre></html>\n";
    return page.str();
}

}  // namespace swimscope::service
