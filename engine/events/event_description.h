#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "engine/events/event_record.h"

namespace swimscope::events {

/// The text for an event, shared by the GUI, the CLI and the diagnostic log. Each consumer selects
/// the events that it shows and lays out the parts.
struct EventDescription {
    enum class Severity : std::uint8_t { Info, Notice, Warning, Error };
    /// Traffic covers single probes, polls and push/pulls.
    enum class Category : std::uint8_t { Other, Members, Findings, Messages, Traffic };

    /// One or two lowercase words, such as "suspect".
    base::Phrase kind{};
    Severity severity = Severity::Info;
    Category category = Category::Other;
    /// Unescaped name of the node that the event is about. Empty if there is none.
    std::string node{};
    /// Address of the peer that caused the event, if known.
    base::Endpoint peer{};
    /// The state that `node` entered, if the event is a state change.
    std::optional<swim::State> state{};
    /// Origin of the information, such as "gossip from db-1".
    base::Phrase source{};
    /// What happened. Never contains keys, payloads or metadata.
    base::Phrase summary{};
    /// Text that the event carries, such as the reason for a failure. May quote any input.
    base::Phrase message{};
    /// Escaped application data, such as tags. Follows text().
    std::string content{};
    /// Raw application data. Follows text(). Points into the described record.
    std::optional<base::BytesView> payload{};
    /// True for events that peers can repeat at any rate.
    bool isRepeatable = false;

    /// Returns `summary` and `message` as one phrase.
    base::Phrase text() const;
    /// Returns the escaped name of the node, or else the peer's address, or else an empty string.
    std::string subject() const;
};

/// Describes an event. `reporter` is the name of the node that emitted it, or empty if unknown.
/// Returns nullopt for events that only carry data, such as metrics, member lists and RTT samples,
/// and for events that repeat an earlier one.
std::optional<EventDescription> describeEvent(const EventRecord& record,
                                              std::string_view reporter = {});

/// Formats a node's metadata as "key=value" pairs, or else as text or hex. The result is escaped.
std::string formatMetadata(base::BytesView meta);

}  // namespace swimscope::events
