#include "engine/sim/timeline/run_text.h"

#include <charconv>
#include <cstdio>
#include <optional>
#include <utility>

#include "engine/sim/limits.h"
#include "engine/sim/script/script_line.h"

namespace swimscope::sim {

namespace {

constexpr std::string_view kFirstLine = "swimscope run 1";

std::string formatPosition(const RunPosition& position) {
    return std::to_string(position.steps) + " " +
           formatExactSeconds(position.at.time_since_epoch());
}

RunPosition readPosition(TokenReader& reader) {
    RunPosition position;
    position.steps = reader.readNumber(base::phrase("an event count"));
    position.at = base::Instant{reader.readDuration()};
    return position;
}

std::uint64_t readHash(TokenReader& reader) {
    const std::string_view text = reader.readToken(base::phrase("a trace hash"));
    std::uint64_t hash = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), hash, 16);
    if (text.size() != 16 || error != std::errc{} || end != text.data() + text.size()) {
        reader.fail(base::phrase("invalid trace hash: expected 16 hexadecimal digits"));
    }
    return hash;
}

class RunReader {
public:
    explicit RunReader(std::string_view text) : m_rest(text) {}

    base::Result<SavedRun> read() {
        if (m_rest.size() > kMaxRunBytes) {
            return base::Error{
                addLinePrefix(1, base::phrase("the saved run exceeds the size limit of 4 MiB"))};
        }
        if (nextLine() != kFirstLine) {
            return base::Error{addLinePrefix(
                1,
                base::phrase("not a saved run: expected \"{0}\" as the first line", kFirstLine))};
        }
        while (!m_rest.empty()) {
            const std::string_view line = nextLine();
            if (line == "script") {
                return finish();
            }
            if (auto error = readHeaderLine(line)) {
                return base::Error{addLinePrefix(m_line, *error)};
            }
        }
        return base::Error{addLinePrefix(m_line, base::phrase("missing \"script\" section"))};
    }

private:
    std::string_view nextLine() {
        const auto end = m_rest.find('\n');
        std::string_view line = m_rest.substr(0, end);
        m_rest.remove_prefix(end == std::string_view::npos ? m_rest.size() : end + 1);
        ++m_line;
        if (line.ends_with('\r')) {
            line.remove_suffix(1);
        }
        return line;
    }

    std::optional<base::Phrase> readHeaderLine(std::string_view line) {
        const HostNames names(kMaxHosts);
        TokenReader reader(line, names);
        if (reader.atEnd() || reader.peek().starts_with('#')) {
            return std::nullopt;
        }
        if (reader.tryConsume("action")) {
            return readRecordedAction(reader);
        }
        if (reader.tryConsume("name")) {
            m_run.name = reader.readRest();
        } else if (reader.tryConsume("nodes")) {
            m_run.overrides.nodes = reader.readNumber(base::phrase("a node count"));
            if (*m_run.overrides.nodes < 1 || *m_run.overrides.nodes > kMaxHosts) {
                reader.fail(base::phrase("the node count must be between 1 and {0}", kMaxHosts));
            }
        } else if (reader.tryConsume("seed")) {
            m_run.overrides.seed = reader.readNumber(base::phrase("a random seed"));
        } else if (reader.tryConsume("compare")) {
            const std::string option(reader.readToken(base::phrase("an option name")));
            m_run.comparison[option] = reader.readRest();
        } else if (reader.tryConsume("end")) {
            m_run.end = readPosition(reader);
            m_hasEnd = true;
        } else if (reader.tryConsume("hash")) {
            m_run.hash = readHash(reader);
            m_hasHash = true;
        } else {
            return base::phrase("unknown keyword \"{0}\"", reader.peek());
        }
        reader.expectEnd();
        return reader.error();
    }

    std::optional<base::Phrase> readRecordedAction(TokenReader& reader) {
        const RunPosition position = readPosition(reader);
        const std::string text = reader.readRest();
        if (reader.error()) {
            return reader.error();
        }
        if (m_run.actions.size() >= kMaxLabActions) {
            return base::phrase("a run supports at most {0} actions", kMaxLabActions);
        }
        if (!m_run.actions.empty() && (position.steps < m_run.actions.back().position.steps ||
                                       position.at < m_run.actions.back().position.at)) {
            return base::phrase("actions must be in chronological order");
        }
        auto action = readAction(text);
        if (!action) {
            return action.error().phrase();
        }
        m_run.actions.push_back({position, *std::move(action)});
        return std::nullopt;
    }

    base::Result<SavedRun> finish() {
        if (!m_hasEnd || !m_hasHash) {
            return base::Error{addLinePrefix(
                m_line, m_hasEnd ? base::phrase("missing \"hash\" line before the script")
                                 : base::phrase("missing \"end\" line before the script"))};
        }
        m_run.script = std::string(m_rest);
        // Pad with empty lines so that error line numbers count from the top of the file.
        const std::string padded = std::string(m_line, '\n') + m_run.script;
        const auto script = readScript(padded, m_run.overrides);
        if (!script) {
            return base::Error{script.error()};
        }
        return std::move(m_run);
    }

    std::string_view m_rest;
    std::size_t m_line = 0;
    SavedRun m_run;
    bool m_hasEnd = false;
    bool m_hasHash = false;
};

}  // namespace

std::string formatHash(std::uint64_t hash) {
    char text[20];
    std::snprintf(text, sizeof text, "%016llx", static_cast<unsigned long long>(hash));
    return text;
}

std::string writeRun(const SavedRun& run) {
    std::string text = std::string(kFirstLine) + "\nname " + run.name + "\n";
    if (run.overrides.nodes) {
        text += "nodes " + std::to_string(*run.overrides.nodes) + "\n";
    }
    if (run.overrides.seed) {
        text += "seed " + std::to_string(*run.overrides.seed) + "\n";
    }
    for (const auto& [option, value] : run.comparison) {
        text += "compare " + option + " " + value + "\n";
    }
    for (const RecordedAction& action : run.actions) {
        text +=
            "action " + formatPosition(action.position) + " " + formatAction(action.action) + "\n";
    }
    text += "end " + formatPosition(run.end) + "\nhash " + formatHash(run.hash) + "\nscript\n";
    return text + run.script;
}

base::Result<SavedRun> readRun(std::string_view text) {
    return RunReader(text).read();
}

base::Result<std::shared_ptr<const Script>> parseSavedScript(const SavedRun& run) {
    auto script = readScript(run.script, run.overrides);
    if (!script) {
        return base::Error{script.error()};
    }
    return std::shared_ptr<const Script>(std::make_shared<Script>(*std::move(script)));
}

SavedRun makeSavedRun(const Execution& run, std::string name, std::string script,
                      const ScriptOverrides& overrides) {
    SavedRun saved;
    saved.name = std::move(name);
    saved.overrides = overrides;
    saved.script = std::move(script);
    saved.actions.assign(run.actions().begin(),
                         run.actions().begin() + static_cast<std::ptrdiff_t>(run.appliedCount()));
    saved.end = run.position();
    saved.hash = run.cluster().traceHash();
    return saved;
}

}  // namespace swimscope::sim
