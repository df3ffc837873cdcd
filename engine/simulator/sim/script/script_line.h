#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/common/base/bytes.h"
#include "engine/common/base/result.h"
#include "engine/node/swim/member.h"
#include "engine/simulator/sim/ids.h"
#include "engine/simulator/sim/network/latency.h"

namespace swimscope::sim {

/// The host names that a script may use.
class HostNames {
public:
    /// Creates `count` default names, starting with "n-0001".
    explicit HostNames(std::size_t count) : m_count(count) {}
    void add(const std::string& name, HostId id) { m_named[name] = id; }
    std::size_t count() const { return m_count; }
    /// Returns the host with this name, or kNoHost.
    HostId find(std::string_view name) const;

private:
    std::size_t m_count;
    std::map<std::string, HostId, std::less<>> m_named;
};

/// Prefixes an error with its line number, as in "line 12: there is no node "n-0900"".
base::Phrase addLinePrefix(std::size_t line, const base::Phrase& description);

/// Tokenizes one script line and parses it from left to right. A failed read records an error and
/// returns a harmless default, so callers can check once at the end. Only the first error is
/// stored.
class TokenReader {
public:
    TokenReader(std::string_view line, const HostNames& names);

    bool atEnd() const { return m_next >= m_tokens.size(); }
    /// Returns the number of unread tokens.
    std::size_t remaining() const { return m_tokens.size() - std::min(m_next, m_tokens.size()); }
    /// If the next token equals `expected`, consumes the token and returns true.
    bool tryConsume(std::string_view expected);
    std::string_view peek() const { return atEnd() ? std::string_view() : m_tokens[m_next]; }
    /// Consumes and returns the next token. `description` names the expected value in the error
    /// message.
    std::string_view readToken(const base::Phrase& description);
    /// Consumes and returns the rest of the line verbatim.
    std::string readRest();

    base::Duration readDuration();
    double readProbability();
    std::uint64_t readNumber(const base::Phrase& description);
    /// Parses "5ms", "1ms..5ms" (uniform) or "5ms~40%" (lognormal).
    Latency readLatency();
    HostId readHost();
    /// Parses one or more hosts: "n-0001", "n-0003..n-0006" or "all". Stops at the first token that
    /// is not a host.
    std::vector<HostId> readHosts();
    bool isNextTokenHost() const;
    base::Bytes readHex();
    std::optional<swim::State> readState();

    void fail(base::Phrase message);
    /// Records an error if unread tokens remain.
    void expectEnd();
    const std::optional<base::Phrase>& error() const { return m_error; }

private:
    bool appendHosts(std::string_view expected, std::vector<HostId>& into) const;

    std::string_view m_line;
    const HostNames& m_names;
    std::vector<std::string_view> m_tokens;
    std::size_t m_next = 0;
    std::optional<base::Phrase> m_error;
};

}  // namespace swimscope::sim
