#include "engine/payload/notation.h"

#include <algorithm>
#include <set>
#include <string>
#include <utility>

#include "engine/payload/notation_parser.h"

namespace swimscope::payload {

namespace {

ParsedNotation parseWithSpans(std::string_view text, NotationParser::Grammar grammar) {
    using enum NotationParser::Output;
    // A value needs about 150 bytes of memory, but only two of text.
    if (text.size() > json::kMaxValues) {
        if (ParsedNotation checked = NotationParser(text, grammar, Limits).parse();
            checked.exceedsLimits) {
            return checked;
        }
    }
    return NotationParser(text, grammar, ValuesAndSpans).parse();
}

/// Pairs the children of two containers. Each step considers only those that have no partner yet.
class ChildMatcher {
public:
    ChildMatcher(const json::Value& edited, const json::Value& original)
        : m_edited(edited.children),
          m_original(original.children),
          m_origins(m_edited.size()),
          m_isTaken(m_original.size()) {}

    std::vector<ChildOrigin> matchMembers() {
        matchByName([](const json::Value& member) { return member.key; });
        // A member with a new key is a renamed one, unless it is another scalar.
        for (std::size_t i = 0; i < std::min(m_edited.size(), m_original.size()); ++i) {
            const bool isScalar = m_edited[i].children.empty();
            if (!isScalar || json::haveSameContent(m_edited[i], m_original[i])) {
                link(i, i);
            }
        }
        return std::move(m_origins);
    }

    std::vector<ChildOrigin> matchElements() {
        const std::size_t common = std::min(m_edited.size(), m_original.size());
        std::size_t matched = 0;
        while (matched < common && linkIfEqual(matched, matched)) {
            ++matched;
        }
        for (std::size_t back = 1; back <= common - matched; ++back) {
            linkIfEqual(m_edited.size() - back, m_original.size() - back);
        }
        if (std::ranges::count(m_isTaken, false) > 1 || m_edited.size() != m_original.size()) {
            matchByName([](const json::Value& element) { return json::write(element); });
        }
        matchInOrder();
        return std::move(m_origins);
    }

private:
    void link(std::size_t edited, std::size_t original) {
        if (!m_origins[edited].index && !m_isTaken[original]) {
            m_origins[edited].index = original;
            m_isTaken[original] = true;
        }
    }

    bool linkIfEqual(std::size_t edited, std::size_t original) {
        const bool isEqual = m_edited[edited] == m_original[original];
        if (isEqual) {
            link(edited, original);
        }
        return isEqual;
    }

    void matchByName(std::string (*nameOf)(const json::Value&)) {
        std::set<std::pair<std::string, std::size_t>> candidates;
        for (std::size_t i = 0; i < m_original.size(); ++i) {
            if (!m_isTaken[i]) {
                candidates.emplace(nameOf(m_original[i]), i);
            }
        }
        for (std::size_t i = 0; i < m_edited.size() && !candidates.empty(); ++i) {
            if (m_origins[i].index) {
                continue;
            }
            const std::pair<std::string, std::size_t> first(nameOf(m_edited[i]), 0);
            const auto found = candidates.lower_bound(first);
            if (found != candidates.end() && found->first == first.first) {
                link(i, found->second);
                candidates.erase(found);
            }
        }
    }

    void matchInOrder() {
        std::size_t next = 0;
        std::size_t previous = 0;
        for (std::size_t i = 0; i < m_edited.size() && !m_original.empty(); ++i) {
            while (next < m_original.size() && m_isTaken[next]) {
                ++next;
            }
            if (next < m_original.size()) {
                link(i, next);
            }
            if (!m_origins[i].index) {
                m_origins[i] = {previous, /*isAdded=*/true};
            }
            previous = *m_origins[i].index;
        }
    }

    const std::vector<json::Value>& m_edited;
    const std::vector<json::Value>& m_original;
    std::vector<ChildOrigin> m_origins;
    std::vector<bool> m_isTaken;
};

}  // namespace

ParsedNotation parseNotation(std::string_view text) {
    return parseWithSpans(text, NotationParser::Grammar::Notation);
}

ParsedNotation parseJsonDocument(std::string_view text) {
    return parseWithSpans(text, NotationParser::Grammar::Json);
}

std::size_t findInvalidUtf8(std::string_view text) {
    for (std::size_t offset = 0; offset < text.size();) {
        const base::BytesView rest = base::asBytes(text.substr(offset));
        const std::size_t length = rest.front() < 0x80 ? 1 : base::utf8SequenceLength(rest);
        if (length == 0) {
            return offset;
        }
        offset += length;
    }
    return text.npos;
}

bool isContainer(const json::Value& value) {
    return value.type == json::Type::Object || value.type == json::Type::Array;
}

bool isCall(const json::Value& value, std::string_view name) {
    return value.type == json::Type::Call && value.text == name;
}

void replaceContent(json::Value& value, json::Value content) {
    value.type = content.type;
    value.text = std::move(content.text);
    value.children = std::move(content.children);
}

json::Value makeBytesCall(std::string_view name, base::BytesView bytes) {
    return json::makeCall(name, json::makeString(base::asText(bytes)));
}

json::Value wrapInTypeByteCall(std::optional<std::uint8_t> typeByte, json::Value content) {
    if (!typeByte) {
        return content;
    }
    json::Value call = json::makeCall(kTypeByteCall, json::makeNumber(std::to_string(*typeByte)));
    call.add({}, std::move(content));
    return call;
}

std::optional<base::BytesView> findCallArgument(const json::Value& value, std::string_view name) {
    if (!isCall(value, name) || value.children.size() != 1 ||
        value.children.front().type != json::Type::String) {
        return std::nullopt;
    }
    return base::asBytes(value.children.front().text);
}

std::vector<ChildOrigin> matchChildren(const json::Value& edited, const json::Value& original) {
    if (edited.type != original.type) {
        return std::vector<ChildOrigin>(edited.children.size());
    }
    ChildMatcher matcher(edited, original);
    return edited.type == json::Type::Object ? matcher.matchMembers() : matcher.matchElements();
}

}  // namespace swimscope::payload
