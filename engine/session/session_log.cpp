#include "engine/session/session_log.h"

#include <cstdlib>
#include <set>
#include <sstream>
#include <system_error>

#include <cxxabi.h>

#include "engine/base/format.h"
#include "engine/base/redactor.h"
#include "engine/diagnosis/cluster_status.h"
#include "engine/logging/log.h"
#include "engine/session/settings.h"

namespace swimscope::session {

namespace {

constexpr const char* kLogComponent = "session";

using events::EventDescription;
using logging::Level;

/// Limits repeatable events, so that a flood does not displace the other recent lines.
constexpr base::Duration kRepeatableLogInterval = std::chrono::seconds(1);

bool isSystemErrorText(const std::string& text) {
    static const std::set<std::string> texts = [] {
        constexpr int kMaxErrno = 150;
        std::set<std::string> result;
        for (int code = 1; code <= kMaxErrno; ++code) {
            result.insert(std::generic_category().message(code));
        }
        return result;
    }();
    return texts.contains(text);
}

bool isModeOrStateName(const std::string& text) {
    using Kind = events::ConnectionState::Kind;
    for (int kind = 0; kind <= static_cast<int>(Kind::Left); ++kind) {
        if (text == events::connectionStateName(static_cast<Kind>(kind))) {
            return true;
        }
    }
    return events::parseAccessMode(text).has_value();
}

bool isLoggableArgument(const std::string& text, const diagnosis::ClusterStatus* status) {
    // A key in hex can consist of digits only, but it has at least 32 of them.
    constexpr std::size_t kMaxNumberLength = 12;
    const bool isNumber = text.size() <= kMaxNumberLength &&
                          text.find_first_not_of("0123456789.-") == std::string::npos;
    const bool isAddress = base::Endpoint::parse(text) || base::IpAddress::parse(text);
    if (isNumber || isAddress) {
        return true;
    }
    const bool isNodeName = status != nullptr && status->find(text) != nullptr;
    return isNodeName || isSystemErrorText(text) || isModeOrStateName(text);
}

std::string formatAck(const std::optional<base::Duration>& rtt) {
    return rtt ? "ack after " +
                     base::formatDuration(*rtt, base::DurationStyle::Milliseconds).english()
               : "no ack";
}

/// Formats the measurements that have no EventDescription. Returns "" for other events.
struct MeasurementFormatter {
    template <typename Event>
    std::string operator()(const Event&) const {
        return {};
    }
    template <typename... Events>
    std::string operator()(const std::variant<Events...>& event) const {
        return std::visit(*this, event);
    }
    std::string operator()(const swim::ProbeAnswered& event) const {
        return "probe " + event.node + ": " + (event.rtt ? formatAck(event.rtt) : "ack");
    }
    std::string operator()(const poller::PingCompleted& event) const {
        return (event.viaTcp ? "TCP ping " : "ping ") + event.node + ": " + formatAck(event.rtt);
    }
    std::string operator()(const poller::LinkProbed& event) const {
        const bool isReachable = event.verdict == poller::LinkProbed::Verdict::Reachable;
        return "indirect probe " + event.from + " to " + event.to +
               (isReachable ? ": ack" : ": no ack");
    }
    std::string operator()(const poller::FetchSucceeded& event) const {
        const poller::MemberView& view = *event.view;
        return "poll " + base::printableName(view.observer) + " at " + view.address.toString() +
               ": " + std::to_string(view.rows.size()) + " nodes in " +
               std::to_string(view.wireBytes) + (view.partial ? " bytes, incomplete" : " bytes");
    }
    std::string operator()(const poller::PollProgress& event) const {
        if (!event.done) {
            return "";
        }
        return "poll round " + std::to_string(event.round) + ": " + std::to_string(event.answered) +
               " of " + std::to_string(event.requested) + " nodes responded in " +
               base::formatDuration(event.elapsed).english();
    }
};

Level logLevelOf(const EventDescription& description) {
    if (description.category == EventDescription::Category::Traffic ||
        description.category == EventDescription::Category::Messages) {
        return Level::Debug;
    }
    switch (description.severity) {
        case EventDescription::Severity::Error:
            return Level::Error;
        case EventDescription::Severity::Warning:
            return Level::Warning;
        default:
            return Level::Info;
    }
}

}  // namespace

void SessionLog::logCommandType(swim::CommandId id, const std::type_info& type) const {
    const std::unique_ptr<char, void (*)(void*)> demangled(
        abi::__cxa_demangle(type.name(), nullptr, nullptr, nullptr), std::free);
    const std::string name = demangled ? demangled.get() : type.name();
    logging::write(Level::Info, kLogComponent,
                   "command #" + std::to_string(id) + " " + name.substr(name.rfind(':') + 1));
}

template <typename Result>
void SessionLog::logResult(const Result& result) const {
    const char* word = " failed: ";
    Level level = Level::Warning;
    if (result.ok) {
        word = result.final ? " done: " : " in progress: ";
        level = result.final ? Level::Info : Level::Debug;
    }
    logging::write(level, kLogComponent,
                   "command #" + std::to_string(result.id) + word +
                       redact(result.text.phrase(), m_status.get()));
}

void SessionLog::logEvent(const events::EventRecord& record) {
    const auto* nodeEvent = std::get_if<swim::Event>(&record.event);
    const auto* pollerEvent = std::get_if<poller::PollerEvent>(&record.event);
    if (const auto* update = std::get_if<events::StatusUpdated>(&record.event)) {
        m_status = update->status;
    } else if (const auto* result = std::get_if<swim::CommandResult>(nodeEvent)) {
        logResult(*result);
    } else if (const auto* pollerResult = std::get_if<poller::PollerResult>(pollerEvent)) {
        logResult(*pollerResult);
    } else if (std::holds_alternative<events::MessageSent>(record.event)) {
        // The recipient and the event name are unchecked input, which can be a misplaced payload.
        // The command and its result are logged instead.
        return;
    } else if (auto description = events::describeEvent(record)) {
        logDescription(record, *std::move(description));
    } else if (logging::isEnabled(Level::Debug)) {
        if (const std::string text = MeasurementFormatter()(record.event); !text.empty()) {
            logging::write(Level::Debug, kLogComponent, text);
        }
    }
    if (const auto* event = std::get_if<diagnosis::FindingEvent>(&record.event)) {
        for (const std::string& line : event->trace) {
            logging::write(Level::Debug, kLogComponent,
                           base::printable("finding " + event->finding->id + ": " + line));
        }
    }
}

void SessionLog::logDescription(const events::EventRecord& record, EventDescription description) {
    Level level = logLevelOf(description);
    if (description.isRepeatable && record.instant < m_nextRepeatable) {
        level = Level::Debug;
    } else if (description.isRepeatable && level != Level::Debug) {
        m_nextRepeatable = record.instant + kRepeatableLogInterval;
    }
    if (!logging::isEnabled(level)) {
        return;
    }
    const auto* change = std::get_if<diagnosis::Change>(&record.event);
    if (change != nullptr && change->kind == diagnosis::Change::Kind::TagsChanged) {
        // redact() would keep the tag values that are numbers or addresses.
        description.message = {};
    } else if (change != nullptr && !change->newcomers.empty()) {
        description.summary = base::counted(change->newcomers.size(), "{0} node", "{0} nodes");
    }
    const std::string subject = description.subject();
    std::string line = description.kind.english() + (subject.empty() ? "" : " " + subject);
    for (const std::string& part :
         {description.summary.english(), redact(description.message, m_status.get())}) {
        if (!part.empty()) {
            line += ": " + part;
        }
    }
    logging::write(level, kLogComponent, line);
}

void SessionLog::logStartError(const base::Phrase& error) const {
    logging::write(Level::Error, kLogComponent, redact(error, nullptr));
}

void SessionLog::logStep(std::string_view step) const {
    logging::write(Level::Info, kLogComponent, step);
}

std::string redact(const base::Phrase& phrase, const diagnosis::ClusterStatus* status) {
    std::string text;
    for (const char* at = phrase.empty() ? "" : phrase.englishTemplate(); *at != '\0'; ++at) {
        if (*at != '{') {
            text += *at;
            continue;
        }
        const base::Argument& argument = phrase.arguments()[static_cast<std::size_t>(at[1] - '0')];
        if (!argument.nested.empty()) {
            text += redact(argument.nested, status);
        } else {
            text += isLoggableArgument(argument.text, status) ? argument.text : "[redacted]";
        }
        at += 2;
    }
    return text;
}

std::string describeSettings(const LiveSettings& settings) {
    std::ostringstream out;
    out << std::boolalpha << "mode=" << events::accessModeName(settings.mode);
    for (const std::string& seed : settings.seeds) {
        out << " seed=" << seed;
    }
    out << " bind=" << settings.bind << " advertise=" << settings.advertise
        << " name=" << settings.name << " app=" << settings.app << " label=" << settings.label
        << " protocol=" << int{settings.protocolVersion}
        << " timing=" << (settings.timing ? timingName(*settings.timing) : "auto")
        << " interval=" << base::toSeconds(settings.pollInterval) << "s"
        << " keys=" << settings.keys.size() << " verifyIncoming=" << settings.verifyIncoming
        << " verifyOutgoing=" << settings.verifyOutgoing << " tags=" << settings.tags.size()
        << " metaBytes=" << (settings.meta ? settings.meta->size() : 0);
    return base::printable(base::maskPossibleKeys(out.str()));
}

}  // namespace swimscope::session
