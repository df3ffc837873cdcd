#include "engine/simulator/lab/run/saved_run.h"

#include <charconv>
#include <cstdio>
#include <optional>
#include <utility>

#include "engine/common/base/format.h"
#include "engine/simulator/lab/lesson/lesson_reader.h"
#include "engine/simulator/lab/limits.h"
#include "engine/simulator/sim/script/fault_text.h"
#include "engine/simulator/sim/script/script_options.h"

namespace swimscope::lab {

namespace {

constexpr std::string_view kRunPrefix = "swimscope run ";
constexpr std::string_view kFirstLine = "swimscope run 2";

std::string formatTime(base::Instant time) {
    return sim::formatScriptDuration(time.time_since_epoch());
}

std::uint64_t readHash(sim::TokenReader& reader) {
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
        const std::string_view first = nextLine();
        if (!isSavedRun(first)) {
            return makeError(
                base::phrase("not a saved run: expected \"{0}\" as the first line", kFirstLine));
        }
        if (first != kFirstLine) {
            return makeError(base::phrase("another version of Swimscope saved this run"));
        }
        while (!m_rest.empty()) {
            const std::string_view line = nextLine();
            if (line == "script") {
                return finish();
            }
            sim::TokenReader reader(line, m_names);
            if (!reader.atEnd() && !reader.peek().starts_with('#')) {
                readStatement(reader);
            }
            if (reader.error()) {
                return makeError(*reader.error());
            }
        }
        return makeError(base::phrase("missing \"script\" section"));
    }

private:
    base::Error makeError(const base::Phrase& description) const {
        return {sim::addLinePrefix(m_line, description)};
    }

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

    void readStatement(sim::TokenReader& reader) {
        if (reader.tryConsume("action")) {
            readAction(reader);
        } else if (reader.tryConsume("protocol")) {
            m_run.protocol = sim::readProtocol(reader);
        } else if (reader.tryConsume("nodes")) {
            m_overrides.nodes = reader.readNumber(base::phrase("a node count"));
            if (*m_overrides.nodes < 1 || *m_overrides.nodes > kMaxNodes) {
                reader.fail(base::phrase("the node count must be between 1 and {0}", kMaxNodes));
            }
        } else if (reader.tryConsume("seed")) {
            m_overrides.seed = reader.readNumber(base::phrase("a random seed"));
        } else if (reader.tryConsume("end")) {
            m_end = base::Instant(reader.readDuration());
            if (m_end > base::Instant(kMaxRunTime)) {
                reader.fail(
                    base::phrase("a run lasts at most {0}", base::formatDuration(kMaxRunTime)));
            }
        } else if (reader.tryConsume("hash")) {
            m_hash = readHash(reader);
        } else {
            reader.fail(base::phrase("unknown keyword \"{0}\"", reader.peek()));
        }
        reader.expectEnd();
    }

    void readAction(sim::TokenReader& reader) {
        const base::Instant at(reader.readDuration());
        if (!m_run.actions.empty() && at < m_run.actions.back().at) {
            reader.fail(base::phrase("actions must be in chronological order"));
        }
        for (sim::Fault& fault : sim::readFaults(reader)) {
            m_run.actions.push_back({at, std::move(fault)});
        }
        if (m_run.actions.size() > kMaxActions) {
            reader.fail(base::phrase("a run supports at most {0} actions", kMaxActions));
        }
    }

    base::Result<SavedRun> finish() {
        if (!m_end) {
            return makeError(base::phrase("missing \"end\" line before the script"));
        }
        if (!m_hash) {
            return makeError(base::phrase("missing \"hash\" line before the script"));
        }
        // Pad with empty lines so that error line numbers count from the top of the file.
        auto lesson = readRecordedLesson(std::string(m_line, '\n').append(m_rest), m_overrides);
        if (!lesson) {
            return lesson.error();
        }
        if (countNodes(lesson->script) > kMaxNodes) {
            return makeError(base::phrase("the lab supports at most {0} nodes", kMaxNodes));
        }
        m_run.lesson = *std::move(lesson);
        m_run.lesson.source = m_rest;
        m_run.end = *m_end;
        m_run.hash = *m_hash;
        return std::move(m_run);
    }

    const sim::HostNames m_names{kMaxNodes};
    std::string_view m_rest;
    std::size_t m_line = 0;
    SavedRun m_run;
    sim::ScriptOverrides m_overrides;
    std::optional<base::Instant> m_end;
    std::optional<std::uint64_t> m_hash;
};

}  // namespace

std::string writeRun(const Run& run) {
    const Lesson& lesson = run.lesson();
    std::string text = std::string(kFirstLine) + "\nprotocol " +
                       std::string(sim::protocolKeyword(run.protocol())) + "\n";
    if (lesson.overrides.nodes) {
        text += "nodes " + std::to_string(*lesson.overrides.nodes) + "\n";
    }
    if (lesson.overrides.seed) {
        text += "seed " + std::to_string(*lesson.overrides.seed) + "\n";
    }
    // Default host names can be parsed without the script.
    for (const Action& action : run.appliedActions()) {
        text += "action " + formatTime(action.at) + " " +
                sim::formatFault(action.fault, sim::defaultHostName) + "\n";
    }
    char hash[17];
    std::snprintf(hash, sizeof hash, "%016llx",
                  static_cast<unsigned long long>(run.cluster().traceHash()));
    return text + "end " + formatTime(run.now()) + "\nhash " + hash + "\nscript\n" + lesson.source;
}

bool isSavedRun(std::string_view text) {
    return text.starts_with(kRunPrefix);
}

base::Result<SavedRun> readRun(std::string_view text) {
    // Swimscope writes line feeds, so only an editor can have replaced all of them.
    const std::string lines =
        text.contains('\n') ? std::string(text) : convertLoneCarriageReturns(text);
    return RunReader(lines).read();
}

}  // namespace swimscope::lab
