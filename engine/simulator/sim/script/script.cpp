#include "engine/simulator/sim/script/script.h"

#include <algorithm>
#include <functional>
#include <utility>

#include "engine/simulator/sim/limits.h"
#include "engine/simulator/sim/script/assertion_text.h"
#include "engine/simulator/sim/script/fault_text.h"
#include "engine/simulator/sim/script/script_line.h"
#include "engine/simulator/sim/script/script_options.h"

namespace swimscope::sim {

namespace {

struct SourceLine {
    std::size_t number = 0;
    std::string_view text;
};

class ScriptParser {
public:
    ScriptParser(const ScriptOverrides& overrides, const StatementReader& extension)
        : m_overrides(overrides), m_extension(extension) {
        m_script.cluster.node = ClusterOptions::defaultNodeOptions(swim::Timing::Lan);
    }

    base::Result<Script> read(std::string_view text) {
        if (text.size() > kMaxScriptBytes) {
            return base::Error{
                addLinePrefix(1, base::phrase("the script exceeds the size limit of 1 MiB"))};
        }
        splitLines(text);
        // Parse in three passes, because any line may refer to a host that a later line defines:
        // first the host count, then the names of added hosts, and then everything else.
        if (!runPass(&ScriptParser::readHeader)) {
            return base::Error{m_error};
        }
        m_script.cluster.nodes = m_overrides.nodes.value_or(m_script.cluster.nodes);
        m_script.cluster.seed = m_overrides.seed.value_or(m_script.cluster.seed);
        m_names = HostNames(m_script.cluster.nodes);
        for (HostId id = 1; m_script.cluster.hasShortNames && id <= m_names.count(); ++id) {
            m_names.add(m_script.cluster.hostName(id), id);
        }
        if (!runPass(&ScriptParser::readAddedHosts)) {
            return base::Error{m_error};
        }
        nameAddedHosts();
        if (!runPass(&ScriptParser::readBody)) {
            return base::Error{m_error};
        }
        std::stable_sort(m_script.entries.begin(), m_script.entries.end(),
                         [](const ScriptEntry& a, const ScriptEntry& b) { return a.at < b.at; });
        if (auto status = checkOptions(); !status) {
            return base::Error{addLinePrefix(m_optionLine, status.error().phrase())};
        }
        return std::move(m_script);
    }

private:
    using LineHandler = void (ScriptParser::*)(const SourceLine&, TokenReader&);

    base::Status checkOptions() const {
        std::vector<swim::Options> all{m_script.cluster.node};
        for (const auto& [host, options] : m_script.cluster.nodeOverrides) {
            all.push_back(options);
        }
        for (swim::Options& options : all) {
            options.name = defaultHostName(1);
            options.advertise = makeSimAddress(1);
            if (auto status = options.validate(); !status) {
                return status;
            }
        }
        return {};
    }

    void splitLines(std::string_view text) {
        std::size_t number = 0;
        while (!text.empty()) {
            const auto end = text.find('\n');
            const std::string_view line = text.substr(0, end);
            text.remove_prefix(end == std::string_view::npos ? text.size() : end + 1);
            ++number;
            const auto first = line.find_first_not_of(" \t\r");
            if (first != std::string_view::npos && line[first] != '#') {
                m_lines.push_back({number, line});
            }
        }
    }

    bool runPass(LineHandler handler) {
        for (const SourceLine& line : m_lines) {
            TokenReader reader(line.text, m_names);
            (this->*handler)(line, reader);
            if (reader.error()) {
                m_error = addLinePrefix(line.number, *reader.error());
                return false;
            }
        }
        return true;
    }

    void readHeader(const SourceLine&, TokenReader& reader) {
        const std::string_view keyword = reader.readToken(base::phrase("a keyword"));
        if (keyword == "nodes") {
            const std::uint64_t count = reader.readNumber(base::phrase("a node count"));
            if (count < 1 || count > kMaxHosts) {
                reader.fail(base::phrase("the node count must be between 1 and {0}", kMaxHosts));
            }
            m_script.cluster.nodes = count;
        } else if (keyword == "seed") {
            m_script.cluster.seed = reader.readNumber(base::phrase("a random seed"));
        } else if (keyword == "timing") {
            readTiming(reader);
        } else if (keyword == "protocol") {
            m_script.cluster.protocol = readProtocol(reader);
        } else if (keyword == "start") {
            m_script.cluster.converged = reader.tryConsume("converged");
            if (!m_script.cluster.converged && !reader.tryConsume("cold")) {
                reader.fail(base::phrase("expected \"cold\" or \"converged\" after \"start\""));
            }
        } else if (keyword == "short-names") {
            m_script.cluster.hasShortNames = true;
        } else if (keyword == "key-value-store") {
            m_script.cluster.hasKeyValueStore = true;
        } else if (keyword == "run") {
            m_script.duration = reader.readDuration();
        } else {
            return;
        }
        reader.expectEnd();
    }

    void readTiming(TokenReader& reader) {
        if (reader.tryConsume("lan")) {
            m_script.cluster.node = ClusterOptions::defaultNodeOptions(swim::Timing::Lan);
        } else if (reader.tryConsume("wan")) {
            m_script.cluster.node = ClusterOptions::defaultNodeOptions(swim::Timing::Wan);
        } else if (reader.tryConsume("local")) {
            m_script.cluster.node = ClusterOptions::defaultNodeOptions(swim::Timing::Local);
        } else {
            reader.fail(base::phrase("invalid timing preset: expected lan, wan or local"));
        }
    }

    /// Collects the hosts that the script adds during the run. Their IDs follow the order in which
    /// they are added at run time.
    void readAddedHosts(const SourceLine&, TokenReader& reader) {
        if (!reader.tryConsume("at")) {
            return;
        }
        const base::Duration at = reader.readDuration();
        if (reader.tryConsume("add")) {
            m_addedHosts.emplace_back(
                at, reader.atEnd() ? std::string()
                                   : std::string(reader.readToken(base::phrase("a name"))));
        }
    }

    void nameAddedHosts() {
        std::stable_sort(m_addedHosts.begin(), m_addedHosts.end(),
                         [](const auto& a, const auto& b) { return a.first < b.first; });
        auto id = static_cast<HostId>(m_script.cluster.nodes);
        for (const auto& [at, name] : m_addedHosts) {
            ++id;
            m_names.add(name.empty() ? m_script.cluster.hostName(id) : name, id);
        }
    }

    void readBody(const SourceLine& line, TokenReader& reader) {
        const std::string_view keyword = reader.readToken(base::phrase("a keyword"));
        static constexpr std::string_view kHeaderKeywords[] = {
            "nodes", "seed", "timing",      "protocol",
            "start", "run",  "short-names", "key-value-store"};
        if (std::ranges::count(kHeaderKeywords, keyword) > 0) {
            return;
        }
        if (keyword == "at") {
            readTimedEntry(line, reader);
        } else if (keyword == "expect") {
            readExpect(line, reader);
        } else if (keyword == "option") {
            readOption(line, reader);
        } else if (keyword == "link") {
            readLink(reader);
        } else if (keyword == "gossip-key") {
            m_script.cluster.security.keys.push_back(reader.readHex());
            reader.expectEnd();
        } else if (keyword == "label") {
            m_script.cluster.security.label = reader.readRest();
        } else if (!m_extension || !m_extension(keyword, line.number, reader)) {
            reader.fail(base::phrase("unknown keyword \"{0}\"", keyword));
        }
    }

    void readTimedEntry(const SourceLine& line, TokenReader& reader) {
        const base::Instant at{reader.readDuration()};
        for (Fault& fault : readFaults(reader)) {
            m_script.entries.push_back({at, line.number, std::move(fault)});
        }
    }

    void readOption(const SourceLine& line, TokenReader& reader) {
        const std::string_view name = reader.readToken(base::phrase("an option name"));
        swim::Options changed = m_script.cluster.node;
        if (!readOptionValue(changed, name, reader)) {
            reader.fail(base::phrase("unknown option \"{0}\"", name));
            return;
        }
        m_optionLine = line.number;
        if (!reader.tryConsume("for")) {
            m_script.cluster.node = std::move(changed);
            reader.expectEnd();
            return;
        }
        // Parse the value again for each host, so that it applies on top of that host's earlier
        // overrides.
        for (const HostId host : reader.readHosts()) {
            TokenReader again(line.text, m_names);
            again.tryConsume("option");
            again.tryConsume(name);
            const auto [options, isNew] =
                m_script.cluster.nodeOverrides.try_emplace(host, m_script.cluster.node);
            readOptionValue(options->second, name, again);
        }
        reader.expectEnd();
    }

    void readLink(TokenReader& reader) {
        Link& link = m_script.cluster.link;
        if (reader.tryConsume("latency")) {
            link.latency = reader.readLatency();
        } else if (reader.tryConsume("loss")) {
            link.loss = reader.readProbability();
        } else if (reader.tryConsume("duplicate")) {
            link.duplicate = reader.readProbability();
        } else if (reader.tryConsume("reorder")) {
            link.reorder = reader.readProbability();
            if (reader.tryConsume("by")) {
                link.reorderBy = reader.readDuration();
            }
        } else {
            reader.fail(base::phrase(
                "expected \"latency\", \"loss\", \"duplicate\" or \"reorder\" after \"link\""));
        }
        reader.expectEnd();
    }

    void readExpect(const SourceLine& line, TokenReader& reader) {
        const bool timed = reader.tryConsume("at");
        const base::Instant at{timed ? reader.readDuration() : base::Duration{}};
        ScriptEntry entry{at, line.number, readAssertion(reader)};
        reader.expectEnd();
        (timed ? m_script.entries : m_script.finalAssertions).push_back(std::move(entry));
    }

    ScriptOverrides m_overrides;
    const StatementReader& m_extension;
    Script m_script;
    HostNames m_names{0};
    std::vector<SourceLine> m_lines;
    std::vector<std::pair<base::Duration, std::string>> m_addedHosts;
    std::size_t m_optionLine = 0;
    base::Phrase m_error;
};

}  // namespace

base::Result<Script> readScript(std::string_view text, const ScriptOverrides& overrides,
                                const StatementReader& extension) {
    return ScriptParser(overrides, extension).read(text);
}

}  // namespace swimscope::sim
