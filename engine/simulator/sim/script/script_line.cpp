#include "engine/simulator/sim/script/script_line.h"

#include <cmath>
#include <utility>

#include "engine/common/base/duration_parser.h"
#include "engine/common/base/key_parser.h"
#include "engine/node/wire/cipher.h"
#include "engine/simulator/sim/script/script_values.h"

namespace swimscope::sim {

namespace {

constexpr char kBlanks[] = " \t\r";

}  // namespace

base::Phrase addLinePrefix(std::size_t line, const base::Phrase& description) {
    return base::phrase("line {0}: {1}", line, description);
}

HostId HostNames::find(std::string_view name) const {
    if (const auto found = m_named.find(name); found != m_named.end()) {
        return found->second;
    }
    if (!name.starts_with("n-") || name.size() < 6) {
        return kNoHost;
    }
    const auto number = parseScriptNumber(name.substr(2));
    // Accept only the exact spelling of a default host name: "n-0003", but not "n-03" or "n-00003".
    const bool canonical = name.size() == 6 || name[2] != '0';
    const bool exists = number && *number >= 1 && *number <= m_count;
    return canonical && exists ? static_cast<HostId>(*number) : kNoHost;
}

TokenReader::TokenReader(std::string_view line, const HostNames& names)
    : m_line(line), m_names(names) {
    std::size_t start = line.find_first_not_of(kBlanks);
    while (start != std::string_view::npos) {
        const std::size_t end = line.find_first_of(kBlanks, start);
        m_tokens.push_back(line.substr(start, end - start));
        start = line.find_first_not_of(kBlanks, end);
    }
}

bool TokenReader::tryConsume(std::string_view expected) {
    if (peek() != expected || atEnd()) {
        return false;
    }
    ++m_next;
    return true;
}

std::string_view TokenReader::readToken(const base::Phrase& description) {
    if (atEnd()) {
        fail(base::phrase("unexpected end of line: expected {0}", description));
        return {};
    }
    return m_tokens[m_next++];
}

std::string TokenReader::readRest() {
    if (atEnd()) {
        fail(base::phrase("unexpected end of line: expected text"));
        return {};
    }
    const auto from = static_cast<std::size_t>(m_tokens[m_next].data() - m_line.data());
    const auto& last = m_tokens.back();
    const auto end = static_cast<std::size_t>(last.data() - m_line.data()) + last.size();
    m_next = m_tokens.size();
    return std::string(m_line.substr(from, end - from));
}

base::Duration TokenReader::readDuration() {
    const std::string_view text = readToken(base::phrase("a duration"));
    const auto read = base::parseDuration(text);
    if (!read) {
        fail(base::phrase("invalid duration \"{0}\": expected a value such as 500ms, 90s or 5m",
                          text));
    }
    return read.value_or(base::Duration{});
}

double TokenReader::readProbability() {
    const std::string_view text = readToken(base::phrase("a percentage"));
    const auto read = parseProbability(text);
    if (!read) {
        fail(base::phrase("invalid percentage \"{0}\": expected a value from 0% to 100%", text));
    }
    return read.value_or(0);
}

std::uint64_t TokenReader::readNumber(const base::Phrase& description) {
    const std::string_view text = readToken(description);
    const auto read = parseScriptNumber(text);
    if (!read) {
        fail(base::phrase("invalid value \"{0}\": expected {1}", text, description));
    }
    return read.value_or(0);
}

Latency TokenReader::readLatency() {
    const std::string_view text = readToken(base::phrase("a latency"));
    const auto dots = text.find("..");
    const auto tilde = text.find('~');
    if (dots != std::string_view::npos) {
        const auto from = base::parseDuration(text.substr(0, dots));
        const auto to = base::parseDuration(text.substr(dots + 2));
        if (from && to) {
            return Latency::uniform(*from, *to);
        }
    } else if (tilde != std::string_view::npos) {
        const auto median = base::parseDuration(text.substr(0, tilde));
        const auto sigma = parseProbability(text.substr(tilde + 1));
        if (median && sigma) {
            return Latency::lognormal(*median,
                                      static_cast<std::uint32_t>(std::lround(*sigma * 100)));
        }
    } else if (const auto value = base::parseDuration(text)) {
        return Latency::constant(*value);
    }
    fail(base::phrase("invalid latency \"{0}\": expected a value such as 5ms, 1ms..5ms or 5ms~40%",
                      text));
    return {};
}

HostId TokenReader::readHost() {
    const std::string_view text = readToken(base::phrase("a node name"));
    const HostId id = m_names.find(text);
    if (id == kNoHost) {
        fail(base::phrase("unknown node \"{0}\"", text));
        return 1;
    }
    return id;
}

bool TokenReader::appendHosts(std::string_view text, std::vector<HostId>& into) const {
    if (text == "all") {
        for (HostId id = 1; id <= m_names.count(); ++id) {
            into.push_back(id);
        }
        return true;
    }
    const auto dots = text.find("..");
    const HostId first = m_names.find(text.substr(0, dots));
    const HostId last =
        dots == std::string_view::npos ? first : m_names.find(text.substr(dots + 2));
    if (first == kNoHost || last == kNoHost || last < first) {
        return false;
    }
    for (HostId id = first; id <= last; ++id) {
        into.push_back(id);
    }
    return true;
}

bool TokenReader::isNextTokenHost() const {
    std::vector<HostId> ignored;
    return !atEnd() && appendHosts(peek(), ignored);
}

std::vector<HostId> TokenReader::readHosts() {
    std::vector<HostId> all;
    while (!atEnd() && appendHosts(peek(), all)) {
        ++m_next;
    }
    if (all.empty()) {
        fail(atEnd() ? base::phrase("unexpected end of line: expected a node name")
                     : base::phrase("unknown node \"{0}\"", peek()));
        all.push_back(1);
    }
    return all;
}

base::Bytes TokenReader::readHex() {
    const std::string_view text = readToken(base::phrase("a hexadecimal key"));
    base::Bytes bytes;
    if (!base::fromHex(text, bytes) || !base::isValidKeyLength(bytes.size())) {
        fail(base::phrase("invalid key: expected 16, 24 or 32 bytes in hexadecimal"));
    } else if (const auto cipher = wire::Cipher::create(bytes); !cipher) {
        // The course for the browser has no AES-192.
        fail(cipher.error().phrase());
    }
    return bytes;
}

std::optional<swim::State> TokenReader::readState() {
    const std::string_view text = readToken(base::phrase("a state"));
    for (const swim::State state :
         {swim::State::Alive, swim::State::Suspect, swim::State::Dead, swim::State::Left}) {
        if (text == swim::stateName(state)) {
            return state;
        }
    }
    if (text != "unlisted") {
        fail(base::phrase("invalid state \"{0}\": expected alive, suspect, dead, left or unlisted",
                          text));
    }
    return std::nullopt;
}

void TokenReader::fail(base::Phrase message) {
    if (!m_error) {
        m_error = std::move(message);
    }
}

void TokenReader::expectEnd() {
    if (!atEnd()) {
        fail(base::phrase("unexpected argument \"{0}\"", peek()));
    }
}

}  // namespace swimscope::sim
