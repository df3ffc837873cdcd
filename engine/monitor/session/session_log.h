#pragma once

#include <string>
#include <typeinfo>
#include <variant>

#include "engine/common/base/variant.h"
#include "engine/monitor/events/feed.h"
#include "engine/monitor/session/session.h"

namespace swimscope::session {

/// Writes the commands and the feed of one session to the diagnostic log. Engine thread only.
///
/// Keys and payloads cannot reach the log, because this class selects what is written instead of
/// filtering it. Of a command it logs the type. Of a journal entry it logs the kind, the subject,
/// and the text after redact(). It logs no metadata.
class SessionLog {
public:
    template <typename Command>
    void logCommand(swim::CommandId id, const Command& command) const {
        if constexpr (base::Variant<Command>) {
            std::visit([&](const auto& inner) { this->logCommand(id, inner); }, command);
        } else {
            logCommandType(id, typeid(Command));
        }
    }
    void logRecord(const events::FeedRecord& record);
    void logStartError(const base::Phrase& error) const;
    /// Logs a step of the session's life cycle. Thread-safe.
    void logStep(std::string_view step) const;

private:
    void logCommandType(swim::CommandId id, const std::type_info& type) const;
    void logResult(const events::CommandResult& result) const;
    void logEntry(const events::JournalEntry& entry) const;
    void logSession(const events::SessionUpdate& update) const;

    /// Provides the node names that redact() keeps.
    diagnosis::ClusterStatusRef m_status;
};

/// Renders a phrase in English without the input that it may quote. An argument is kept only if it
/// is a short number, an address, an error text of the operating system, the name of a mode or
/// connection state, or the name of a node in `status`, which may be null.
std::string redact(const base::Phrase& phrase, const diagnosis::ClusterStatus* status);

/// Formats the settings as one line. Keys, tags and metadata appear only as counts, and a value
/// that resembles a key is redacted.
std::string describeSettings(const LiveSettings& settings);

}  // namespace swimscope::session
