#pragma once

#include <optional>
#include <string>

#include "engine/monitor/events/event_record.h"

namespace swimscope::events {

struct JournalContext {
    base::Instant now{};
    /// Empty without a local node.
    const std::string& localName;
    const diagnosis::ClusterStatus& status;
};

/// Returns the entry for an event, without its ID and time, or nullopt if the event only carries
/// data. JournalWriter decides whether the entry repeats another one.
std::optional<JournalEntry> describeEvent(const SessionEvent& event, const JournalContext& context);

/// Returns the text for a node that has entered the state Dead or Left.
base::Phrase formatDeparture(swim::State state);

JournalSeverity toJournalSeverity(diagnosis::Severity severity);
/// Returns true if the fault of an ended symptom persists under another finding.
bool isSuperseded(const diagnosis::Finding& finding, const diagnosis::ClusterStatus& status);

JournalEntry describeJoin(const swim::Member& member);
JournalEntry describeRefutation(const swim::Member& member);
JournalEntry describeNotice(const SessionNotice& notice);

/// An alive, suspect or dead message that a non-member has received or captured.
struct StateGossip {
    std::string node;
    swim::State state = swim::State::Alive;
    std::uint32_t incarnation = 0;
    /// The author of a suspect or dead message.
    std::string from{};
    /// The address in an alive message.
    base::Endpoint address{};
    /// The name or address of the packet's sender.
    std::string sender{};
};

/// Returns a routine entry of the kind Gossip.
JournalEntry describeGossip(const StateGossip& gossip);
/// Returns the name of the only current node at `address`, or else the address. Takes linear time.
std::string namePeer(const diagnosis::ClusterStatus& status, const base::Endpoint& address);
/// Masks all arguments that resemble a gossip key.
base::Phrase maskKeys(const base::Phrase& text);

}  // namespace swimscope::events
