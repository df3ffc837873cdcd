#include "engine/monitor/session/session_log.h"

#include <cstdlib>
#include <set>
#include <sstream>
#include <system_error>

#include <cxxabi.h>

#include "engine/common/base/format.h"
#include "engine/common/base/redactor.h"
#include "engine/common/logging/log.h"
#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "engine/monitor/session/settings/settings.h"

namespace swimscope::session {

namespace {

constexpr const char* kLogComponent = "session";

using logging::Level;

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

bool isEnumeratorName(const std::string& text) {
    using Kind = events::ConnectionState::Kind;
    for (int kind = 0; kind <= static_cast<int>(Kind::Left); ++kind) {
        if (text == events::connectionStateName(static_cast<Kind>(kind))) {
            return true;
        }
    }
    for (const swim::Timing timing : {swim::Timing::Lan, swim::Timing::Wan, swim::Timing::Local}) {
        if (text == timingName(timing)) {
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
    return isNodeName || isSystemErrorText(text) || isEnumeratorName(text);
}

std::string formatAck(const std::optional<base::Duration>& rtt) {
    return rtt ? "ack after " +
                     base::formatDuration(*rtt, base::DurationStyle::Milliseconds).english()
               : "no ack";
}

/// Formats the measurements of polls and probes. Returns "" for the others.
struct MeasurementFormatter {
    template <typename Event>
    std::string operator()(const Event&) const {
        return {};
    }
    std::string operator()(const events::Ping& ping) const {
        if (ping.kind == events::Ping::Kind::Result && !ping.result.rtt) {
            return {};
        }
        const char* kind =
            ping.kind == events::Ping::Kind::Tcp || ping.result.viaTcp ? "TCP ping " : "ping ";
        return kind + ping.result.node + ": " +
               (ping.hasResponse() && !ping.result.rtt ? "ack" : formatAck(ping.result.rtt));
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

std::string formatTraffic(const events::FeedRecord& record) {
    if (const auto* measurement = record.as<events::Measurement>()) {
        return std::visit(MeasurementFormatter(), *measurement);
    }
    const auto* message = record.as<events::MessageRecord>();
    if (!message || message->isUpdate) {
        return {};
    }
    // The recipients and the name are unchecked input, which can be a misplaced payload.
    return std::string("message ") + messageDirectionName(message->direction) + " " +
           deliveryName(message->delivery) + ": " + std::to_string(message->size()) + " bytes";
}

Level logLevelOf(const events::JournalEntry& entry) {
    if (entry.isRoutine) {
        return Level::Debug;
    }
    switch (entry.severity) {
        case events::JournalSeverity::Error:
            return Level::Error;
        case events::JournalSeverity::Warning:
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

void SessionLog::logResult(const events::CommandResult& result) const {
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

void SessionLog::logRecord(const events::FeedRecord& record) {
    if (const auto* update = record.as<events::StatusUpdate>()) {
        m_status = update->status;
        for (const diagnosis::FindingEvent& event : update->findingEvents) {
            for (const std::string& line : event.trace) {
                logging::write(Level::Debug, kLogComponent,
                               base::printable("finding " + event.finding->id + ": " + line));
            }
        }
    } else if (const auto* result = record.as<events::CommandResult>()) {
        logResult(*result);
    } else if (const auto* entry = record.as<events::JournalEntry>()) {
        logEntry(*entry);
    } else if (const auto* session = record.as<events::SessionUpdate>()) {
        logSession(*session);
    } else if (logging::isEnabled(Level::Debug)) {
        if (const std::string text = formatTraffic(record); !text.empty()) {
            logging::write(Level::Debug, kLogComponent, text);
        }
    }
}

void SessionLog::logEntry(const events::JournalEntry& entry) const {
    const Level level = logLevelOf(entry);
    // A failed command is logged with its result.
    if (!logging::isEnabled(level) || entry.kind == events::JournalKind::CommandFailed) {
        return;
    }
    const std::string subject = entry.subject();
    std::string line =
        describeKind(entry.kind).label.english() + (subject.empty() ? "" : " " + subject);
    // redact() would keep the tag values that are numbers or addresses.
    if (entry.kind != events::JournalKind::Updated) {
        line += ": " + redact(entry.text, m_status.get());
    }
    logging::write(level, kLogComponent, line);
}

void SessionLog::logSession(const events::SessionUpdate& update) const {
    using Part = events::SessionUpdate::Part;
    if (update.changed == Part::Start) {
        const events::SessionStarted& started = *update.started;
        logStep(base::printable("started: name=" + started.name +
                                " address=" + started.address.toString() + " app=" + started.app));
    } else if (update.changed == Part::Connection) {
        logStep(std::string("connection: ") + connectionStateName(update.connection.kind) + ": " +
                redact(update.connection.text, m_status.get()));
    } else if (update.changed == Part::End) {
        logStep("ended: " + redact(*update.endReason, m_status.get()));
    }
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
