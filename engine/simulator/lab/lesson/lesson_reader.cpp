#include "engine/simulator/lab/lesson/lesson_reader.h"

#include <algorithm>
#include <functional>
#include <ranges>
#include <span>
#include <utility>

#include "engine/simulator/sim/script/assertion_text.h"
#include "engine/simulator/sim/script/fault_text.h"
#include "engine/simulator/sim/script/script_options.h"

namespace swimscope::lab {

namespace {

using sim::TokenReader;

/// Consumes the next token if it is one of `names`, which are in the order of the enumerators.
template <typename Enum>
std::optional<Enum> tryReadEnum(TokenReader& reader, std::span<const std::string_view> names) {
    const auto found = std::ranges::find(names, reader.peek());
    if (found == names.end()) {
        return std::nullopt;
    }
    reader.tryConsume(*found);
    return static_cast<Enum>(found - names.begin());
}

PacketMoment readPacketMoment(TokenReader& reader, bool isReply) {
    constexpr std::string_view kKinds[] = {"ping",   "ping-req", "ack",       "nack",
                                           "gossip", "message",  "push-pull", "connect"};
    PacketMoment moment;
    moment.isReply = isReply;
    moment.includesAll = reader.tryConsume("each");
    moment.isLost = reader.tryConsume("lost");
    moment.isRetransmission = reader.tryConsume("retransmitted");
    moment.isTcp = reader.tryConsume("tcp");
    moment.kind = tryReadEnum<Packet::Kind>(reader, kKinds);
    moment.from = reader.tryConsume("any") ? kNoHost : reader.readHost();
    moment.to = reader.tryConsume("any") ? kNoHost : reader.readHost();
    if (!reader.tryConsume("carrying")) {
        return moment;
    }
    if (reader.isNextTokenHost()) {
        moment.update = Entry{reader.readHost(), reader.readState().value_or(swim::State::Unknown)};
    } else {
        moment.data = reader.readToken(base::phrase("a name"));
    }
    return moment;
}

Display readDisplay(TokenReader& reader) {
    constexpr std::string_view kItems[] = {
        "lists",  "incarnation", "timer",   "meta",     "health",      "keys",
        "data",   "versions",    "queue",   "messages", "ack-payload", "heartbeats",
        "probes", "suspicions",  "sources", "links",    "time"};
    Display display;
    while (!reader.atEnd() && !reader.error()) {
        if (const auto item = tryReadEnum<Display::Item>(reader, kItems)) {
            display.items.insert(*item);
        } else if (reader.tryConsume("period")) {
            display.prober = reader.readHost();
        } else {
            display.subjects.insert(reader.readHost());
        }
    }
    return display;
}

sim::Fault readSingleFault(TokenReader& reader) {
    std::vector<sim::Fault> faults = sim::readFaults(reader);
    if (faults.size() != 1) {
        reader.fail(base::phrase("an action can target only one node"));
        return {};
    }
    return std::move(faults.front());
}

/// Parses the statements that a lesson adds to a script.
class LessonParser {
public:
    explicit LessonParser(Lesson& lesson) : m_lesson(lesson) {}

    /// Implements sim::StatementReader. A keyword can have a language tag, as in "caption[zh_CN]".
    bool read(std::string_view keyword, std::size_t line, TokenReader& reader) {
        m_language.clear();
        if (const auto bracket = keyword.find('[');
            bracket != std::string_view::npos && keyword.ends_with(']')) {
            m_language = keyword.substr(bracket + 1, keyword.size() - bracket - 2);
            keyword = keyword.substr(0, bracket);
        }
        if (keyword == "title") {
            readText(m_lesson.title, reader);
        } else if (keyword == "part") {
            readText(m_lesson.part, reader);
        } else if (keyword == "show") {
            m_display = readDisplay(reader);
        } else if (keyword == "replay") {
            m_replay = sim::readProtocol(reader);
        } else if (keyword == "caption" || keyword == "question") {
            readStep(line, reader);
        } else if (keyword == "choice" || keyword == "correct") {
            readChoice(keyword == "correct", reader);
        } else if (keyword == "explanation") {
            readExplanation(reader);
        } else if (keyword == "experiment") {
            readExperiment(reader);
        } else if (keyword == "task") {
            readTask(reader);
        } else if (!readExerciseStatement(keyword, reader)) {
            return false;
        }
        reader.expectEnd();
        return true;
    }

private:
    void readText(Translations& text, TokenReader& reader) const {
        text[m_language] = reader.readRest();
    }

    Step* requireStep(TokenReader& reader) {
        if (m_lesson.steps.empty()) {
            reader.fail(base::phrase("this statement must follow a caption or a question"));
            return nullptr;
        }
        return &m_lesson.steps.back();
    }

    void readStep(std::size_t line, TokenReader& reader) {
        if (m_language.empty()) {
            Step& step = m_lesson.steps.emplace_back();
            step.line = line;
            step.display = m_display;
            step.replay = std::exchange(m_replay, std::nullopt);
            readMoment(step, reader);
            m_explanation = &step.explanation;
        }
        if (Step* step = requireStep(reader)) {
            readText(step->text, reader);
        }
    }

    static void readMoment(Step& step, TokenReader& reader) {
        if (reader.tryConsume("at")) {
            step.moment = TimeMoment{reader.readDuration()};
        } else if (reader.tryConsume("after")) {
            step.moment = TimeMoment{reader.readDuration(), /*isRelative=*/true};
        } else if (reader.tryConsume("on")) {
            step.moment = readPacketMoment(reader, /*isReply=*/false);
        } else if (reader.tryConsume("reply")) {
            step.moment = readPacketMoment(reader, /*isReply=*/true);
        } else if (reader.tryConsume("when")) {
            StateMoment moment{{}, reader.readHost(), reader.readState()};
            reader.tryConsume("for");
            moment.observers = reader.readHosts();
            step.moment = std::move(moment);
        } else {
            step.moment = TimeMoment{{}, /*isRelative=*/true};
        }
        if (!reader.tryConsume(":")) {
            reader.fail(
                base::phrase("expected a colon before the text, as in \"caption at 5s : TEXT\""));
        }
    }

    void readChoice(bool isCorrect, TokenReader& reader) {
        Step* step = requireStep(reader);
        if (!step) {
            return;
        }
        if (m_language.empty() || step->choices.empty()) {
            step->choices.push_back({{}, isCorrect});
        }
        readText(step->choices.back().text, reader);
    }

    void readExplanation(TokenReader& reader) {
        if (!m_explanation) {
            reader.fail(base::phrase(
                "an explanation must follow \"question\", \"wrong\", \"fail\" or \"done\""));
            return;
        }
        readText(*m_explanation, reader);
    }

    void readExperiment(TokenReader& reader) {
        m_lesson.experiment = tryReadEnum<ExperimentKind>(reader, kExperimentKeywords);
        if (!m_lesson.experiment) {
            reader.fail(base::phrase(
                "invalid experiment: expected spread-time, false-positives or detection-time"));
        }
    }

    void readTask(TokenReader& reader) {
        if (!m_lesson.exercise) {
            m_lesson.exercise.emplace().display = m_display;
        }
        readText(m_lesson.exercise->text, reader);
    }

    bool readExerciseStatement(std::string_view keyword, TokenReader& reader) {
        constexpr std::string_view kKeywords[] = {"hint", "speed", "offer", "wrong",
                                                  "fail", "done",  "solve"};
        if (std::ranges::count(kKeywords, keyword) == 0) {
            return false;
        }
        if (!m_lesson.exercise) {
            reader.fail(base::phrase("this statement must follow a \"task\" statement"));
            return true;
        }
        Exercise& exercise = *m_lesson.exercise;
        m_explanation = nullptr;
        if (keyword == "hint") {
            readText(exercise.hint, reader);
        } else if (keyword == "speed") {
            exercise.speed = readSpeed(reader);
        } else if (keyword == "offer") {
            exercise.offers.push_back({readSingleFault(reader)});
        } else if (keyword == "wrong") {
            const base::Duration delay =
                reader.tryConsume("after") ? reader.readDuration() : base::Duration();
            exercise.offers.push_back({readSingleFault(reader), delay});
            m_explanation = &exercise.offers.back().explanation;
        } else if (keyword == "fail") {
            exercise.failures.push_back({sim::readAssertion(reader)});
            m_explanation = &exercise.failures.back().explanation;
        } else if (keyword == "done") {
            readGoal(exercise, reader);
            m_explanation = &exercise.explanation;
        } else {
            readSolution(exercise, reader);
        }
        return true;
    }

    static void readGoal(Exercise& exercise, TokenReader& reader) {
        if (reader.tryConsume("failed-probe")) {
            exercise.failedProbe = {reader.readHost(), reader.readHost()};
        } else {
            exercise.goals.push_back(sim::readAssertion(reader));
        }
    }

    static std::uint32_t readSpeed(TokenReader& reader) {
        const std::uint64_t speed = reader.readNumber(base::phrase("a number"));
        if (std::ranges::count(kSpeeds, speed) == 0) {
            reader.fail(base::phrase("invalid speed: expected 1, 5 or 20"));
        }
        return static_cast<std::uint32_t>(speed);
    }

    static void readSolution(Exercise& exercise, TokenReader& reader) {
        if (!reader.tryConsume("at")) {
            reader.fail(base::phrase(
                "expected \"solve at TIME ACTION\", such as \"solve at 5s kill n-0003\""));
            return;
        }
        const base::Instant at{reader.readDuration()};
        exercise.solution.push_back({at, readSingleFault(reader)});
    }

    Lesson& m_lesson;
    /// The language tag of the current statement.
    std::string m_language;
    /// The last "show" statement, and a "replay" statement that no step has followed yet.
    Display m_display;
    std::optional<sim::Protocol> m_replay;
    /// The text that the next "explanation" statement sets, or null.
    Translations* m_explanation = nullptr;
};

bool hasStatement(std::string_view text) {
    for (const auto line : std::views::split(text, '\n')) {
        const std::string_view content(line);
        const std::size_t start = content.find_first_not_of(" \t\r");
        if (start != content.npos && content[start] != '#') {
            return true;
        }
    }
    return false;
}

}  // namespace

std::string convertLoneCarriageReturns(std::string_view text) {
    std::string converted(text);
    for (std::size_t i = 0; i < text.size(); ++i) {
        if (text[i] == '\r' && !text.substr(i).starts_with("\r\n")) {
            converted[i] = '\n';
        }
    }
    return converted;
}

base::Result<Lesson> readLesson(std::string_view text, const sim::ScriptOverrides& overrides) {
    const std::string lines = convertLoneCarriageReturns(text);
    if (!hasStatement(lines)) {
        return base::Error{sim::addLinePrefix(
            1, base::phrase("the script is empty: expected a statement such as \"nodes 5\""))};
    }
    return readRecordedLesson(lines, overrides);
}

base::Result<Lesson> readRecordedLesson(std::string_view text,
                                        const sim::ScriptOverrides& overrides) {
    Lesson lesson;
    LessonParser parser(lesson);
    auto script = sim::readScript(text, overrides, std::bind_front(&LessonParser::read, &parser));
    if (!script) {
        return script.error();
    }
    lesson.source = text;
    lesson.overrides = overrides;
    lesson.script = *std::move(script);
    if (lesson.exercise) {
        std::ranges::stable_sort(lesson.exercise->solution, {}, &Action::at);
        for (Action& action : lesson.exercise->solution) {
            action.at += lesson.script.duration;
        }
    }
    return lesson;
}

}  // namespace swimscope::lab
