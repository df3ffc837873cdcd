#include "engine/common/base/config_scanner.h"

#include <algorithm>
#include <utility>

namespace swimscope::base {

namespace {

class ConfigScanner {
public:
    explicit ConfigScanner(std::string_view text) : m_rest(text) {}

    ScannedConfig scan() && {
        for (skipBlanks(); !m_rest.empty(); skipBlanks()) {
            if (isAtScope()) {
                openScope(m_scopes.back());
            } else if (isAtAnyOf("}]")) {
                closeScope();
            } else if (isAtAnyOf(",=:")) {
                take(1);
            } else {
                scanStatement();
            }
        }
        return {std::move(m_entries), m_scopes.size() == 1 && !m_hasExtraEnd};
    }

private:
    static constexpr std::size_t kMaxPath = 128;

    bool isAtAnyOf(std::string_view characters) const {
        return !m_rest.empty() && characters.find(m_rest.front()) != characters.npos;
    }
    bool isAtTemplate() const { return m_rest.starts_with("{{") || m_rest.starts_with("${"); }
    bool isAtScope() const { return isAtAnyOf("{[") && !isAtTemplate(); }

    std::string_view take(std::size_t size) {
        const std::string_view taken = m_rest.substr(0, size);
        m_rest.remove_prefix(taken.size());
        return taken;
    }

    std::string_view takeThrough(std::string_view end) {
        return take(std::min(m_rest.find(end), m_rest.size()) + end.size());
    }

    /// Skips whitespace and comments.
    void skipBlanks() {
        while (true) {
            take(m_rest.find_first_not_of(" \t\r\n"));
            if (m_rest.starts_with('#') || m_rest.starts_with("//")) {
                takeThrough("\n");
            } else if (m_rest.starts_with("/*")) {
                takeThrough("*/");
            } else {
                return;
            }
        }
    }

    /// Reads up to one of `ends`. A template may contain these characters.
    std::string takeText(std::string_view ends) {
        std::string text;
        while (!m_rest.empty()) {
            if (isAtTemplate()) {
                text += take(m_rest.find_first_of("}\n"));
                text += take(m_rest.starts_with("}}") ? 2 : std::size_t{isAtAnyOf("}")});
            } else if (isAtAnyOf(ends)) {
                break;
            } else {
                if (isAtAnyOf("\\")) {
                    take(1);
                }
                text += take(1);
            }
        }
        return text;
    }

    /// Reads a quoted string, or else a word up to one of `ends`.
    std::string takeWord(std::string_view ends) {
        if (!isAtAnyOf("\"'")) {
            return takeText(ends);
        }
        std::string text = takeText(std::string(take(1)) + "\n");
        take(1);
        return text;
    }

    std::string takeHeredoc() {
        take(m_rest.find_first_not_of("<-"));
        const std::string marker = takeWord(" \r\n");
        std::string text;
        while (!m_rest.empty()) {
            take(m_rest.find_first_not_of(" \t\r\n"));
            const std::string_view line = take(m_rest.find_first_of("\r\n"));
            if (line == marker) {
                break;
            }
            text.append(line).append("\n");
        }
        return text;
    }

    void scanStatement() {
        const std::string word = takeWord(" \t\r\n,{}[]=:\"");
        const std::string scope = m_scopes.back();
        const std::string path = (scope + word).substr(0, kMaxPath);
        skipBlanks();
        if (isAtAnyOf("=:")) {
            take(1);
            scanValue(path);
        } else if (isAtScope()) {
            openScope(path);
        } else {
            m_entries.push_back({scope, word});
        }
    }

    void scanValue(const std::string& path) {
        take(m_rest.find_first_not_of(" \t"));
        const bool isAtLineEnd = isAtAnyOf("\r\n#");
        // An unquoted base64 key can start with two slashes.
        if (!m_rest.starts_with("//")) {
            skipBlanks();
        }
        if (isAtScope()) {
            openScope(path);
        } else if (m_rest.starts_with("<<")) {
            m_entries.push_back({path, takeHeredoc()});
        } else if (!isAtLineEnd || isAtAnyOf("\"0123456789")) {
            // Any other word in the next line is a nested name in YAML.
            m_entries.push_back({path, takeWord(" \t\r\n,}]#")});
        }
    }

    void openScope(std::string path) {
        if (take(1) == "{") {
            if (!path.empty() && !path.ends_with('.')) {
                path += '.';
            }
            m_entries.push_back({path, {}});
        }
        m_scopes.push_back(std::move(path));
    }

    void closeScope() {
        take(1);
        if (m_scopes.size() > 1) {
            m_scopes.pop_back();
        } else {
            m_hasExtraEnd = true;
        }
    }

    std::string_view m_rest;
    /// Paths of the file and of the open blocks and lists.
    std::vector<std::string> m_scopes{std::string()};
    std::vector<ConfigEntry> m_entries;
    bool m_hasExtraEnd = false;
};

}  // namespace

ScannedConfig scanConfig(std::string_view text) {
    return ConfigScanner(text).scan();
}

}  // namespace swimscope::base
