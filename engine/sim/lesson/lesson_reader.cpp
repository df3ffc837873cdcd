#include "engine/sim/lesson/lesson_reader.h"

#include <algorithm>
#include <span>

namespace swimscope::sim {

namespace {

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
    constexpr std::string_view kKinds[] = {"ping",   "ping-req", "ack",      "nack",
                                           "gossip", "message",  "push-pull"};
    PacketMoment moment;
    moment.isReply = isReply;
    moment.isLost = reader.tryConsume("lost");
    moment.isTcp = reader.tryConsume("tcp");
    moment.kind = tryReadEnum<LessonPacket::Kind>(reader, kKinds);
    moment.from = reader.tryConsume("any") ? kNoHost : reader.readHost();
    moment.to = reader.tryConsume("any") ? kNoHost : reader.readHost();
    if (!reader.tryConsume("carrying")) {
        return moment;
    }
    if (reader.isNextTokenHost()) {
        moment.update =
            LessonEntry{reader.readHost(), reader.readState().value_or(swim::State::Unknown)};
    } else {
        moment.data = reader.readToken(base::phrase("a name"));
    }
    return moment;
}

}  // namespace

bool LessonReader::read(std::string_view keyword, const std::string& language, std::size_t line,
                        TokenReader& reader) {
    const bool isStep = keyword == "caption" || keyword == "question";
    const bool isChoice = keyword == "choice" || keyword == "correct";
    if (keyword == "show") {
        readDisplay(reader);
        return true;
    }
    if (!isStep && !isChoice && keyword != "explanation") {
        return false;
    }
    if (isStep && language.empty()) {
        readStep(line, reader);
    }
    if (m_steps.empty()) {
        reader.fail(base::phrase("this statement must follow a caption or a question"));
        return true;
    }
    LessonStep& step = m_steps.back();
    if (!isChoice) {
        (isStep ? step.text : step.explanation)[language] = reader.readRest();
        return true;
    }
    if (language.empty() || step.choices.empty()) {
        step.choices.push_back({{}, keyword == "correct"});
    }
    step.choices.back().text[language] = reader.readRest();
    return true;
}

void LessonReader::readDisplay(TokenReader& reader) {
    constexpr std::string_view kItems[] = {
        "lists", "incarnation", "timer",      "meta",   "health",     "keys", "data",
        "queue", "ack-payload", "heartbeats", "probes", "suspicions", "time"};
    m_display = {};
    while (!reader.atEnd() && !reader.error()) {
        if (const auto item = tryReadEnum<LessonDisplay::Item>(reader, kItems)) {
            m_display.items.insert(*item);
        } else {
            m_display.subjects.insert(reader.readHost());
        }
    }
}

void LessonReader::readStep(std::size_t line, TokenReader& reader) {
    LessonStep& step = m_steps.emplace_back();
    step.line = line;
    step.display = m_display;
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

}  // namespace swimscope::sim
